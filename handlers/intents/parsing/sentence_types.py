"""Recognise control words, questions, commands and negations by their form alone."""

import re
from enum import Enum, auto

from handlers.toolkit.grammar.normalization import Words
from handlers.toolkit.grammar.sentence import Sentence
from models.shared.grammar.vocabulary import (
    FIRM_YES,
    MILD,
    ONLY_THANKS,
    OPENING,
    PERSON,
    PLAIN_NO,
    PLAIN_YES,
    POLITE,
    Grade,
    grade_answer,
)
from models.shared.text import fold_text

LONGEST_ANSWER = 60


class ControlWord(Enum):
    """A text that is about the conversation itself."""

    CANCEL = auto()
    BACK = auto()
    SKIP = auto()
    HELP = auto()
    HOME = auto()
    THANKS = auto()
    YES_OR_NO = auto()


_CONTROLS = {
    ControlWord.CANCEL: r"(thoi )?(huy( bo)?|thoat( ra)?|dung lai|khong (lam|nhap) nua)"
    r"|thoi( khoi)?"
    r"|cancel|stop|quit|exit|never ?mind",
    ControlWord.BACK: r"(quay|tro|lui) (lai|ve)( buoc truoc| trang truoc)?|lui|(go )?back",
    ControlWord.SKIP: r"(tam )?bo qua( muc nay| cau nay| buoc nay)?|(de|lam) sau"
    r"|(muc|cau) (tiep( theo)?|sau)|tiep( theo)?|skip( it| this)?|next|later",
    # A closing “giúp” has been dropped as a courtesy.
    ControlWord.HELP: r"tro( giup)?|giup( do| toi)?|huong dan|(toi )?khong hieu|help( me)?",
    ControlWord.HOME: r"(ve |quay ve )?(trang|man hinh) (chu|chinh|dau)|menu|(go )?home",
    ControlWord.THANKS: fold_text(f"{ONLY_THANKS}|tạm biệt|bye"),
    ControlWord.YES_OR_NO: fold_text(f"{MILD}|{PLAIN_YES}|{PLAIN_NO}|chưa|đúng rồi|{FIRM_YES}"),
}
_CONTROL = re.compile("|".join(f"(?P<{x.name}>{words})" for x, words in _CONTROLS.items()))
_QUESTION = re.compile(
    r"\b(khi nao|ngay nao|bao nhieu|bao lau|o dau|cho nao|lam sao|the nao|tai sao|vi sao|don vi nao"
    r"|may (gio|diem|ngay|muc|don vi)|(thu|hang|ngay) may|(la|lam|thieu|nhung|viec|co) gi)\b"
    r"|^(ai|con ai|nhung ai|sao|who|whos|what|whats|when|where|which|how|why|did|can i|is|are)\b"
    r"|^any(thing)?\b| (chua|khong|gi|nao|ai|sao)( em| anh| chi| bot| cua toi)?$"
)
_COMMAND = re.compile(
    r"^((toi|minh|em|anh|chi) )?(muon|cho (toi|minh|em|xem|xin|them))\b"
    r"|^[a-z]+ me\b(?= (in|out|up|to|the|a|my|our)\b)"
    r"|^(xem|tai(?! lieu| sao)|show|open|download|i (want|need|would))\b"
)
_IMPERATIVE = re.compile(
    r"^(nop|gui|nhac|mo(?! hinh)|tao|cham|sua|doi|xoa|rut|moi|in|xuat|them|huy|chot|khoa|vao|xin|ky"
    r"|nhap|thay(?! bang)|bo sung|bat dau"
    r"|bo phieu|bieu quyet|gia han|submit|send|remind|create|start|change|cancel|add|vote)\b"
)
_SUBJECT = r"^(?:(?:thoi|don vi|toi|minh|em|anh|chi|xin|i|we) )*"
_REFUSAL = re.compile(
    _SUBJECT + r"((dung|khoi) (co|can|voi|nhac|nop|gui|mo|xoa|nhan|bao|khoa|chot|huy|tao|cong|moi)"
    r"|khoan|(khong|chua) (can|muon|phai|voi|dinh)|dont|do not|no need|never)\b"
    r"|^(thoi |toi )*khong .* (nua|dau)$"
)
_POLITE_ORDER = (
    "(?:can|could|would|will) you(?: please)? (?:remind|extend|give|return|send|open|set|put)"
    "|(?:can|could|may) (?:we|i)(?: please)? (?:have|get) (?:until|till|xspan|an extension|more)"
)


def match_control_phrase(words: Words) -> ControlWord | None:
    """Return the control that these words are, as a whole."""
    match = _CONTROL.fullmatch(" ".join(words))
    return ControlWord[match.lastgroup] if match and match.lastgroup else None


def grade_reply(text: str) -> Grade:
    """Return the grades of a message that is only a yes or no, however it is spelt."""
    return grade_answer(Sentence.read(text).line) if len(text) <= LONGEST_ANSWER else Grade(0)


def begins_with_no(text: str) -> bool:
    """Say whether a text's first clause is a plain no: “không phải, tôi ở phòng khác”."""
    if grade_reply(text) is Grade.NO:
        return True
    clauses = Sentence.read(text[:LONGEST_ANSWER]).drop(OPENING).split(f"[,;:]|{PERSON}")
    first = next(clauses, None)
    return first is not None and grade_answer(first.line) is Grade.NO


def is_plain_yes(text: str) -> bool:
    """Say whether a text is only “có” or “yes”, apart from courtesies.

    “Ok” and “đồng ý” (agreed) do not count, because they may only accept what was said.
    """
    words = Sentence.read(text[:LONGEST_ANSWER]).drop(f"{POLITE}|{OPENING}")
    return bool(words.find(f"^(?:{PLAIN_YES})$"))


def is_question_or_command(text: str, words: Words) -> bool:
    """Say whether a text has the form of a question or of a command."""
    line = " ".join(words)
    return text.rstrip().endswith("?") or bool(_QUESTION.search(line) or _COMMAND.search(line))


def is_imperative(words: Words) -> bool:
    """Say whether the words begin with a verb for something that is done here."""
    return bool(_IMPERATIVE.search(" ".join(words)))


def is_refusal(words: Words) -> bool:
    """Say whether the words ask that something not be done: “đừng nhắc”, “chưa muốn nộp”."""
    return bool(_REFUSAL.search(" ".join(words)))


def asks_for_facts(sentence: Sentence) -> bool:
    """Say whether a sentence asks who, when, where, how or why, or whether something is done."""
    return bool(
        sentence.find(
            r"(?:khi|lúc|chừng|hôm|ngày|chỗ|thế|cách|mục|phòng|ở) nào|bao (?:giờ|nhiêu|lâu)"
            r"|ở đâu|(?:làm|tại|vì|thì|ra) sao"
            r"|^(?:\S+ ){0,1}(?<!nhắc )(?<!giục )(?<!hối )(?:ai|sao|đơn vị nào|bên nào)"
            r"|(?:có|những|còn) ai(?! chưa)|(?:là|làm|những|cần|có) gì|mấy (?:giờ|điểm)"
            r"|(?:chưa|sao|gì|ai|nào|là mấy)(?: (?:ạ|vậy|nhỉ|thế|em|cháu|anh|chị|rồi|\?))*$"
            r"|có (?:bị|phải|cần|sao|được (?!không))|^nếu(?! không có gì| được)"
            r"|^(?:whos?|whats?|when|where|which|how|why)"
        )
    )


def is_yes_no_question(sentence: Sentence) -> bool:
    """Say whether a sentence ends as a question; “… được không?” is a polite request instead."""
    ending = r"(?:(?<!được )không|à|hả|nhỉ|(?<!được không )\?)(?: (?:ạ|vậy|em|cháu|\?))*$"
    return bool(sentence.find(ending)) and not sentence.find(_POLITE_ORDER)


def is_question(sentence: Sentence) -> bool:
    """Say whether a sentence asks for facts, or for a yes or a no."""
    return asks_for_facts(sentence) or is_yes_no_question(sentence)


def denies_any(sentence: Sentence) -> bool:
    """Say whether a sentence states in a question's words that there was none: “không vụ nào”."""
    denial = r"(?:không|chưa)(?! biết| hiểu| rõ)(?: (?!thì|thế|là)\S+){0,5} (?:ai|nào|gì)|thì chưa"
    return bool(sentence.find(denial)) and not is_yes_no_question(sentence)


def expects_answer(sentence: Sentence) -> bool:
    """Say whether a sentence asks, and does not merely end like “không trừ gì”."""
    return is_question(sentence.drop("(?:nào|ai|gì)") if denies_any(sentence) else sentence)


def asks_how(sentence: Sentence) -> bool:
    """Say whether a sentence asks how or where something is done."""
    return bool(
        sentence.find(
            r"làm (?:sao|cách nào)|thế nào|ra sao|kiểu gì|^cách|(?:bằng|chỉ|xem|biết) cách"
            r"|hướng dẫn|(?:ở|vào) (?:đâu|chỗ nào)|nút nào|^how|^where"
        )
    )
