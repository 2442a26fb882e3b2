"""What the last exchange was about, so that “còn Kho bạc?” and “nhắc họ đi” are understood.

The card's route says it all, so it needs no state and is right in every browser tab.
"""

from dataclasses import dataclass

from handlers.intents.facts import Facts
from handlers.intents.intents import UNIT, load_intents
from handlers.intents.periods import PERIOD
from handlers.intents.sentence import Sentence

FILLERS = (
    r"thì sao|thế nào|ra sao|đơn vị|thế|vậy|còn|thì|sao|bên|của|với|và|nữa|rồi|so|nhé|nhỉ|ạ|à"
    r"|hả|cơ|ơi|em|anh|chị"
    r"|cháu|bạn|ừ|ờ|dạ|ok|hồi|kỳ|đợt|năm|cái|xem|cho|,|;|\?|what about|how about|and"
)
"""Words that carry nothing in an elliptical sentence."""
_OWN = r"(?:đơn vị|cơ quan|bên|của|chúng|nhà) (?:tôi|mình|em|ta)|tôi|mình"
_QUESTION_OF_SCREEN = {
    "board.show": "late",
    "ranking.show": "leaders",
    "voting.show": "turnout",
    "meeting.answers": "replies",
    "meeting.show": "meeting",
    "invited.show": "meeting",
}
_INTENT_OF_QUESTION = {
    "meeting": "next_meeting",
    "objecting": "objection_deadline",
    "reporting": "report_deadline",
    "proven": "evidence_sent",
}
_SEQUELS = (
    (
        "meeting",
        r"ở (?:đâu|nào)|(?:chỗ|phòng|hôm|ngày|lúc|khi) nào|địa điểm|mấy giờ|thứ mấy",
        "next_meeting",
    ),
    ("meeting", r"ai|đơn vị nào|(?:mấy|bao nhiêu) (?:người|đơn vị)", "replies"),
    ("meeting", r"nội dung|chương trình|tài liệu|gì", "attend"),
    ("deadline", r"trễ|muộn|chậm|quá|không kịp", "lateness"),
    ("missing status", r"(?:nộp|gửi)(?! chưa| rồi)", "hand_in"),
    ("deadline", r"báo cáo", "report_deadline"),
    ("deadline", r"họp|hội nghị", "next_meeting"),
    ("deadline", r"mấy giờ|(?:mấy|bao nhiêu) (?:ngày|hôm)|bao lâu|thứ mấy", "deadline"),
    ("points", r"(?:tại|vì) sao|sao (?:lại|thấp|ít)", "explain"),
    ("points leaders", r"nhất|đầu|cuối|chót|nhì|thứ (?:hai|2)|xday", "leaders"),
    ("points leaders", r"file|tệp|excel|pdf|tải|in|xuất", "download_table"),
    ("late", r"ai|những|nào|tên|mấy|bao nhiêu", "late"),
    ("turnout", r"ai|những|nào|khi nào|mấy giờ", "turnout"),
    ("replies", r"ai|những|nào", "replies"),
    ("missing", r"(?:mục|cái) (?:nào|gì)|những", "missing"),
    ("missing status", r"^(?:\S+ ){0,2}(?:làm|điền|chấm|mở|khai)(?! xong)", "score"),
)
"""After these questions, a short sentence with these words has that intent."""
_SEQUEL_WORDS_AT_MOST = 4


@dataclass(frozen=True, slots=True)
class Exchange:
    """The question that was answered last, and what it named."""

    question: str = ""
    units: tuple[int, ...] = ()
    period: str = ""
    item: int = 0
    route: str = ""

    def list_units(self, facts: Facts) -> list[int]:
        """Return the units that “they” are."""
        return list(self.units) or (facts.owing if self.question == "late" else [])


def recall_exchange(route: str) -> Exchange:
    """Return what a screen is about."""
    name, *args = route.split(":")
    if name == "ask.answer" and args:
        question, unit, period, *others = (*args, "", "")
        units = tuple(int(word) for word in (unit, *others) if word.isdecimal() and int(word))
        return Exchange(question, units, period, route=route)
    if name == "ask.rule" and args:
        subject = "".join(args[1:2])
        is_of_item = subject.isdecimal() and args[0] not in ("regulation", "agreement")
        return Exchange(f"rule-{args[0]}", item=int(subject) if is_of_item else 0, route=route)
    is_item = (
        name in ("sheet.item", "sheet.doubt", "evidence.show", "explaining.item")
        and args[1:]
        and args[1].isdecimal()
    )
    return Exchange(
        _QUESTION_OF_SCREEN.get(name, ""), item=int(args[1]) if is_item else 0, route=route
    )


def find_follow_up(sentence: Sentence, last: Exchange) -> str:
    """Return the intent of a sentence that makes sense only after the last one; else nothing."""
    rest = sentence.drop(rf"{_OWN}|{UNIT}|{PERIOD}|{FILLERS}")
    if not last.question or len(rest.tokens) > _SEQUEL_WORDS_AT_MOST:
        return ""
    if not rest.tokens and sentence.find(rf"{_OWN}|{UNIT}|{PERIOD}"):
        names_somebody = sentence.find(rf"{_OWN}|{UNIT}")
        if last.question in ("late", "leaders", "unit") and names_somebody:
            return "points" if last.question == "leaders" else "status"
        intent = _INTENT_OF_QUESTION.get(last.question, last.question)
        return intent if intent in load_intents() else ""
    sequels = (
        intent
        for questions, words, intent in _SEQUELS
        if last.question in questions.split() and sentence.find(words)
    )
    return next(sequels, "")


def leans_on_last(sentence: Sentence) -> bool:
    """Say whether a question is so short that it keeps the last one's period."""
    is_linked = sentence.find("^(?:thế|vậy|còn|rồi)|(?:kỳ|đợt|năm|lúc|hồi) (?:đó|đấy|ấy)")
    return bool(is_linked) or len(sentence.drop(FILLERS).tokens) <= _SEQUEL_WORDS_AT_MOST - 1


def speaks_of_self(sentence: Sentence) -> bool:
    """Say whether a sentence is about the writer's own unit."""
    return bool(
        sentence.drop(r"(?:cho|giúp|hộ) (?:tôi|mình)|(?:tôi|mình) (?:muốn|hỏi|cần)").find(_OWN)
    )
