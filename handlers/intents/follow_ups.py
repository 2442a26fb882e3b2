"""What the last exchange was about, so that “còn Kho bạc?” and “nhắc họ đi” are understood.

The card's route says it all, so it needs no state and is right in every browser tab.
"""

from dataclasses import dataclass

from handlers.intents.definitions import load_intents
from handlers.intents.facts import Facts
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.periods import PERIOD
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.on import is_about
from models.shared.grammar.vocabulary import ENDING, OK

FILLERS = (
    f"thì sao|thế nào|ra sao|đơn vị|thế|vậy|còn|thì|sao|bên|của|với|và|nữa|rồi|so|{ENDING}|nhỉ|à"
    r"|hả|cơ|ơi|em|anh|chị"
    rf"|cháu|bạn|ờ|dạ|{OK}|hồi|kỳ|đợt|năm|cái|xem|cho|,|;|\?|what about|how about|and"
)
"""Words that carry nothing in an elliptical sentence."""
_OWN = r"(?:đơn vị|cơ quan|bên|của|chúng|nhà) (?:tôi|mình|em|ta)|tôi|mình"
OWN_UNIT = r"(?:đơn vị|cơ quan|trường|viện|bên|của|chúng) (?:tôi|mình|em|ta|anh|chị|cô|chú)"
"""The writer's unit, as distinct from the writer."""
_QUESTION_OF_SCREEN = {
    "board.show": "late",
    "ranking.show": "leaders",
    "voting.show": "turnout",
    "meeting.answers": "replies",
    "meeting.show": "meeting",
    "invited.show": "meeting",
}
_INTENT_OF_QUESTION = {
    "appraising": "missing",
    "meeting": "next_meeting",
    "objecting": "objection_deadline",
    "reporting": "report_deadline",
    "proven": "evidence_sent",
    "rule-item": "rule_item",
    "rule-if": "what_if",
    "rule-evidence": "rule_evidence",
    "rule-changed": "why_changed",
}
_ELLIPTIC_WORDS = 3


@dataclass(frozen=True, slots=True)
class LastQuestion:
    """The question that was answered last, and what it named."""

    question: str = ""
    units: tuple[int, ...] = ()
    period: str = ""
    item: int = 0
    answered: int = 0
    """The number of the item that was answered just before."""
    appraised_sheet: int = 0
    """The id of another unit's sheet that is being appraised on the screen."""
    dispute: int = 0
    """The id of the explanation or the objection on the screen."""
    beside: int = 0
    """The number of an item of the own sheet's part that is in view."""

    @property
    def corrected(self) -> int:
        """The number of the item that “nhầm rồi” is about."""
        return self.answered or self.item

    @property
    def intent(self) -> str:
        """The intent that asks the same question again; empty if there is none."""
        intent = _INTENT_OF_QUESTION.get(self.question, self.question)
        return intent if intent in load_intents() and intent != "item" else ""

    def list_units(self, facts: Facts) -> list[int]:
        """Return the units that “they” are."""
        return (
            list(self.units)
            or self.list_judged_units(facts)
            or (facts.owing if self.question == "late" else [])
        )

    def list_judged_units(self, facts: Facts) -> list[int]:
        """Return the unit whose points are being decided on the screen, if any."""
        if not (self.appraised_sheet or self.dispute):
            return []
        waiting = facts.waiting
        names = [x.short_name for x in waiting.explanations if x.exchange_id == self.dispute]
        return [
            row.unit_id
            for row in waiting.sheets
            if row.sheet_id == self.appraised_sheet or row.short_name in names
        ] or [x.by_unit_id for x in waiting.objections if x.exchange_id == self.dispute]


def recall_exchange(route: str) -> LastQuestion:
    """Return what a screen is about."""
    name, *args = route.split(":")
    if name == "ask.answer" and args:
        question, unit, period, *others = (*args, "", "")
        units = tuple(int(word) for word in (unit, *others) if word.isdecimal() and int(word))
        return LastQuestion(question, units, period)
    if name == "ask.rule" and args:
        subject = "".join(args[1:2])
        is_of_item = subject.isdecimal() and args[0] not in ("regulation", "agreement")
        units = tuple(int(word) for word in args[4:5] if word.isdecimal())
        return LastQuestion(f"rule-{args[0]}", units, item=int(subject) if is_of_item else 0)
    numbers = [int(word) if word.isdecimal() else 0 for word in (*args, "", "", "")]
    return LastQuestion(
        _QUESTION_OF_SCREEN.get(name, ""),
        item=numbers[1] if is_about(name, "item") else 0,
        answered=numbers[2] if name == "sheet.item" else 0,
        appraised_sheet=numbers[0] if is_about(name, "appraisal") else 0,
        dispute=numbers[0] if is_about(name, "dispute") else 0,
    )


def find_follow_up(sentence: Sentence, last: LastQuestion) -> str:
    """Return the last question's intent if a sentence names only another unit, period or item."""
    is_of_rules = last.question.startswith("rule")
    names = rf"{ITEM}|{PERIOD}" if is_of_rules else rf"{_OWN}|{UNIT}|{PERIOD}"
    if not last.question or not sentence.find(names) or sentence.drop(rf"{names}|{FILLERS}").tokens:
        return ""
    if last.question in ("late", "leaders", "unit") and sentence.find(rf"{_OWN}|{UNIT}"):
        return "points" if last.question == "leaders" else "status"
    return last.intent


def continues_last(sentence: Sentence, last: LastQuestion) -> bool:
    """Say whether a sentence is like “còn giải ngân?”, which names a subject and asks nothing."""
    rest = sentence.drop(rf"{FILLERS}|mục|tiêu chí|phần")
    asks_for_subject = last.question == "rule-item" and not last.item
    is_linked = sentence.find("^(?:thế|vậy|còn|với|rồi)|nữa(?= ,|$)")
    names_another = last.question.startswith("rule") or (
        last.question in ("status", "points", "deadline") and sentence.find(UNIT)
    )
    return bool(
        names_another
        and (asks_for_subject or is_linked)
        and len(rest.tokens) <= 2 * _ELLIPTIC_WORDS + 1
        and not sentence_types.asks_for_facts(rest)
    )


def keeps_previous_period(sentence: Sentence) -> bool:
    """Say whether a question is so short that it keeps the last one's period."""
    is_linked = sentence.find("^(?:thế|vậy|còn|rồi)|(?:kỳ|đợt|năm|lúc|hồi) (?:đó|đấy|ấy)")
    return bool(is_linked) or len(sentence.drop(FILLERS).tokens) <= _ELLIPTIC_WORDS


def speaks_of_self(sentence: Sentence) -> bool:
    """Say whether a sentence is about the writer's own unit."""
    return bool(
        sentence.drop(r"(?:cho|giúp|hộ) (?:tôi|mình)|(?:tôi|mình) (?:muốn|hỏi|cần)").find(_OWN)
    )
