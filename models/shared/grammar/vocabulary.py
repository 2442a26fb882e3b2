"""The words for yes and no, and the polite words around them. Every reader takes them from here.

A list is a pattern of alternatives with diacritics, so that it can be part of a reader's own.
"""

import re
from enum import Flag, auto
from functools import reduce
from operator import or_
from unicodedata import normalize

from models.shared.text import allow_bare_letters, fold_text, match_any

OPENING = "dạ|vâng"
ENDING = "ạ|nhé"
CLOSING = f"{ENDING}|nha|nhá|nghen"
"""With the regional endings. Only where no name can follow, since “nha” also begins “Nha Trang”."""
PARTICLES = f"{OPENING}|{ENDING}|nhe"
COURTESIES = f"{PARTICLES}|tôi|toi|em|cháu"
PERSON = "tôi|mình|em|anh|chị|cô|chú|bác|cháu|bạn|bot|đồng chí"
POLITE = f",|;|{ENDING}|em|cháu|anh|chị|bot|thế|vậy|đấy|đó|cứ|đi|luôn|giúp|cho|tôi|mình|please"
"""All that may stand beside a short answer or order, and changes nothing."""
PLEASE = "làm ơn|vui lòng|please|kindly"
VIETNAMESE_THANKS = "cảm ơn|cám ơn"
THANKS = f"{VIETNAMESE_THANKS}|thanks|thank you"
ONLY_THANKS = "(ok |vâng |xin )?cảm ơn( nhiều| bot| em| bạn| đồng chí)?|thanks?( you)?|tks"
"""A whole message that thanks."""
BESIDE_COMMAND = f"{COURTESIES}|vang|ừ|ok|đi|di|luôn"
"""All that may stand beside a word which presses a button."""
OK = "ok|oke|okay|ừ"
MILD = f"{OPENING}|{OK}|ừm|uh|ờ|được|rồi|yes|yeah|yep"
PLAIN_YES = "có|yes"
PLAIN_NO = "không|no"
FIRM_YES = "đồng ý|đúng|xác nhận"
APPROVING = "đồng ý|nhất trí|tán thành"
AGREEING = f"{APPROVING}|thống nhất"
"""With a word that also names many communes and schools."""
_RIGHT = "đúng|phải|chuẩn|chính xác"
_NO = "(?:không|ko)(?: phải| đúng)?|chưa đúng|sai(?: rồi)?|no"
_NONE = "(?:không|ko) có|none"

# For readers that compare single words, and have removed the diacritics.
BARE_YES = frozenset(fold_text(PLAIN_YES).split("|"))
BARE_NO = frozenset(fold_text(f"{PLAIN_NO}|ko|chưa").split("|"))
BARE_OPENINGS = frozenset({"da", "alo", "oi", "a", "bot", "hey", "vay", "u", "um"})
BARE_ENDINGS = frozenset(
    {"a", "ah", "ak", "nhe", "nha", "nhi", "voi", "vay", "ha", "ne", "oi", "di"}
)


class Grade(Flag):
    """What the words of a short answer say. Each question decides which grades answer it."""

    NONE = auto()
    """“Không có” (there is none), which may also be a result."""
    NO = auto()
    RIGHT = auto()
    """“Đúng” (right): what was read back is correct."""
    UNSURE = auto()
    """It may also be another word: “dung” is “đúng” (right) or “đừng” (don't)."""
    OK = auto()
    """“Vâng” or “ok”, which may only say that a message has arrived."""
    AGREED = auto()
    """“Đồng ý” (agreed) or “có” (yes), which may also be the choice on a ballot."""
    IN_FAVOUR = auto()
    """“Tán thành” (in favour), which is said of a proposal, and saves nothing."""

    ACKNOWLEDGING = OK | UNSURE
    CONFIRMING = ACKNOWLEDGING | RIGHT | AGREED
    YES = CONFIRMING | IN_FAVOUR

    def is_only(self, allowed: Grade) -> bool:
        """Say whether there is an answer, and all its words are of these grades."""
        return bool(self) and self in allowed


_WORDS_BY_GRADE = {
    Grade.NONE: _NONE,
    Grade.NO: f"(?<!được )(?<!dung )(?:{_NO})",
    Grade.RIGHT: f"(?!dung(?! roi| vay))(?:{_RIGHT})|xác nhận|confirm",
    Grade.UNSURE: "dung|vang|rồi",
    Grade.OK: MILD,
    Grade.AGREED: "đồng ý|nhất trí|có",
    Grade.IN_FAVOUR: f"{AGREEING}|agree|right",
}
_GROUPS = "|".join(f"(?P<{grade.name}>{words})" for grade, words in _WORDS_BY_GRADE.items())
_WORD = re.compile(allow_bare_letters(rf"(?<!\S)(?:{_GROUPS}|{POLITE})(?!\S)"), re.IGNORECASE)
_UNMISTAKABLE = re.compile(
    rf"(?:(?:{_RIGHT}|được)(?: rồi| vậy| thế)?|dung (?:roi|vay)|(?:{OK})(?: anh| chị)?|agree|right"
    rf"|{match_any(f'chính xác|xác nhận|{PLAIN_YES}|{AGREEING}')}"
    rf"|{allow_bare_letters(f'{_NO}|{_NONE}')})?"
)
_AGREEMENT = match_any(f"{AGREEING}|agreed?|approved?|in favou?r")
_BESIDE_AGREEMENT = match_any("chúng|xin|hoàn toàn|toàn bộ|i|we|fully|very much")
_CONSENT = re.compile("nhat tri(?: toan bo)?|dong y|thong nhat|i agree|agreed")
_GREETING = match_any(f"{THANKS}|đã rõ|đã nhận|xin chào|chào|{PERSON}|e|{CLOSING}")


def grade_answer(words: str) -> Grade:
    """Return the grades of a yes or no, given as words with spaces between them.

    The result is empty if there is any word beside the answer that is not merely polite.
    """
    if _WORD.sub("", words).strip():
        return Grade(0)

    grades = [Grade[match.lastgroup] for match in _WORD.finditer(words) if match.lastgroup]
    firm = [grade for grade in grades if grade not in Grade.ACKNOWLEDGING]
    if Grade.NO in firm or Grade.NONE in firm:  # “dạ không” is a no, and “không sai” is none
        return firm[0] if len(firm) == 1 else Grade(0)
    return reduce(or_, grades, Grade(0))


def list_words(text: str) -> list[str]:
    """Return a text's words in small letters, and its question marks."""
    return re.findall(r"\w+|\?", normalize("NFC", text).lower())


def is_unmistakable(answer: str) -> bool:
    """Say whether a yes or no is a single one, whose spelling could be no other word's."""
    words = (word for word in list_words(answer) if not re.fullmatch(COURTESIES, word))
    return bool(_UNMISTAKABLE.fullmatch(" ".join(words)))


def is_acknowledgement(text: str) -> bool:
    """Say whether a message only greets, thanks or agrees, as one does after a receipt."""
    words = re.sub(rf"{_GREETING}|\?", "", " ".join(list_words(text)))
    return grade_answer(f"ok {words}").is_only(Grade.YES)


def is_agreement(text: str) -> bool:
    """Say whether a message agrees, and adds nothing but courtesies."""
    rest, count = re.subn(_AGREEMENT, "", " ".join(list_words(text)))
    return count > 0 and "?" not in text and is_acknowledgement(re.sub(_BESIDE_AGREEMENT, "", rest))


def is_consent(text: str) -> bool:
    """Say whether a text is a bare “I agree”, which can be recorded without a read-back."""
    return bool(_CONSENT.fullmatch(fold_text(text).strip(" .!")))


def strip_courtesies(text: str, words: str = COURTESIES) -> str:
    """Return a text without the polite words before and after it."""
    return re.sub(rf"(?i)^(?:(?:{words})\b\W*)+|(?:[ ,.]+(?:{words}))+[ .!]*$", "", text)
