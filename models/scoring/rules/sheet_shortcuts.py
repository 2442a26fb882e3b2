"""Read the few sentences that mean a whole list of a sheet, or its last step: “đạt hết”."""

import re
from enum import Enum, auto
from unicodedata import normalize

from models.shared.grammar.vocabulary import CLOSING, OK, OPENING
from models.shared.text import fold_text

_LONGEST = 100


class SheetOrder(Enum):
    """What a sentence asks for."""

    ALL_MET = auto()
    NONE = auto()
    """There is no bonus or penalty, or no further one."""
    AS_MIDYEAR = auto()
    UNDO = auto()


# Without their accents “dạ”, “ạ” and “à” would be “đã” and each other, so they go first.
_COURTESY = re.compile(rf"\b(?:{OPENING}|{CLOSING}|{OK}|em|cháu|giúp|đi|luôn|thì|thế|vậy)\b")
_PART = re.compile(r"\bph[ầa]n ([ivx]{1,4}|[1-9]|[a-eđ])\b", re.IGNORECASE)
_ASKING = re.compile(r"\?|\b(?:à|hả|nhỉ|chứ|sao)\b")
_THIS_PART = r"(?:cua |trong |o )?phan nay"
_ALL = (
    rf"(?:tat ca|toan bo|ca (?:phan(?: nay)?|[0-9]+ muc)|{_THIS_PART}"
    r"|(?:cac|nhung|moi) (?:muc|tieu chi|noi dung)|(?:may|cac|nhung) (?:muc|cai) kia"
    r"|(?:(?:[0-9]+|hai|ba|bon|may|cac|nhung) )?(?:muc |cai |phan |tieu chi )?(?:con lai|khac))"
)
_MET = r"(?:dat|(?:cho )?du diem|(?:dat |cham |cho )?(?:diem |muc )?(?:toi da|cao nhat))"
_WE = r"(?:(?:don vi|ben|co quan|truong) (?:toi |minh )?)"
_SUBJECT = rf"(?:{_WE}|{_ALL} )*(?:deu |da |cung )*"
_THE_REST = (
    r"(?:(?:all )?(?:the )?(?:rest|others|(?:other|remaining) (?:items|criteria|ones))"
    r"|everything else)"
)
_TOP_MARKS = r"(?:full|top|max(?:imum)?)(?: marks| points| score)?"
_IS_MET = rf"(?:(?:is|are|gets?|has|have|all|at|fully) )*(?:achieved|met|{_TOP_MARKS})"
_REST_IS_MET = rf"(?:and )?(?:(?:give )?{_THE_REST} {_IS_MET}|{_TOP_MARKS} (?:for|on) {_THE_REST})"
_PATTERNS = {
    SheetOrder.ALL_MET: (
        rf"{_SUBJECT}{_MET} (?:het|ca|tat|tat ca)(?: {_ALL})*"
        rf"|(?:{_ALL} )+(?:deu |da |cung )*{_MET}|deu {_MET}"
        rf"|(?:all|everything) {_IS_MET}|(?:yes )?{_REST_IS_MET}"
    ),
    SheetOrder.NONE: (
        r"(?:khong|ko|k|chua)(?: co| con| phat sinh)?(?: gi| khoan nao| muc nao)?(?: ca| het| nua)?"
        r"|khong co (?:diem )?thuong (?:va |hay )?(?:diem )?(?:tru|phat)"
        r"|(?:khong co|het roi) tiep tuc|het|xong|no|none|nothing"
    ),
    SheetOrder.AS_MIDYEAR: (
        r"(?:(?:lay|giu|van|ghi|cham|de)(?: lai| nguyen)? )?(?:nhu|giong|theo)(?: ky| dot| luc)? "
        r"(?:so ket|(?:6|sau) thang(?: dau nam)?)|(?:same )?as (?:at )?mid ?year"
    ),
    SheetOrder.UNDO: r"hoan tac(?: lai)?(?: (?:buoc|muc|cau) vua roi)?|undo"
    r"|(?:thoi )?(?:bo|huy|xoa) (?:cai|buoc) vua (?:roi|nay|nhap)",
}
_ORDERS = {order: re.compile(rf"(?:{pattern})(?: roi)?") for order, pattern in _PATTERNS.items()}

_OTHERS = (
    r"(?:(?:con|va|tat ca|toan bo|cac|nhung|moi|may) |(?<=[,;] )[0-9]+ )*"
    r"(?:(?:muc|tieu chi|noi dung|phan|cai) (?:con lai|khac)|con lai)"
)
_FULL_MARKS = (
    r"(?:(?:thi|deu|da|cung|la|van|cu|cho|cham|ghi|duoc|dat|hoan thanh|xep|loai|muc|diem) )*"
    r"(?:dat|toi da|cao nhat|du|xuat sac|tot|100 ?%|ok)"
    f"(?: (?:het|ca|diem|toi da|roi|{fold_text(CLOSING)}))*"
)
_ITEM = r"(?:(?:muc|tieu chi) |[a-z]{1,4}\.[0-9])"
_EXCEPT = rf"[,;.]? (?:ngoai tru|tru|chi tru|rieng|chi co|chi|con) (?={_ITEM})"
_REST_CLAUSE = re.compile(
    rf"\b{_OTHERS}(?: {_THIS_PART})? {_FULL_MARKS}(?:{_EXCEPT}|(?= ?(?:$|[,;.!]|{_ITEM})))"
    rf"|^(?:(?:tat ca|toan bo|cac muc|ca phan) )*{_FULL_MARKS}{_EXCEPT}"
    rf"|^(?:phan (?:[ivx]+|[1-9]) )?{_SUBJECT}{_MET} (?:het|ca)[,;]? "
    r"(?:ngoai tru|chi tru|tru|rieng|chi co|chi) (?=[a-z])"
    rf"|(?:^|(?<=[,;.])|(?<=[0-9%,;.] )|\b(?=and )){_REST_IS_MET}(?= ?(?:$|[,;.!]))"
)
_FULL_REST = re.compile(
    rf"\b(?:{_THE_REST}|(?:cac|nhung|may) (?:muc|tieu chi) (?:con lai|khac|kia))\b"
    rf".*\b(?:{_TOP_MARKS}|toi da|du diem)\b"
)


def read_sheet_order(text: str) -> SheetOrder | None:
    """Return what a whole message asks for; None for a question, or if it says anything more."""
    typed = normalize("NFC", text).lower()
    if len(typed) > _LONGEST or _ASKING.search(typed):
        return None
    words = " ".join(re.findall(r"\w+|[%=/]", fold_text(_COURTESY.sub(" ", typed))))
    return next((order for order, pattern in _ORDERS.items() if pattern.fullmatch(words)), None)


def may_give_rest_full_marks(text: str) -> bool:
    """Say whether a statement without a figure speaks of the other items, then of full marks."""
    typed = normalize("NFC", text).lower()
    if len(typed) > _LONGEST or _ASKING.search(typed) or any(map(str.isdigit, typed)):
        return False
    return _FULL_REST.search(fold_text(typed)) is not None


def find_part_in_full(text: str) -> str:
    """Return the label or the position of the part in “phần IV đạt hết”; else nothing."""
    match = _PART.search(typed := normalize("NFC", text))
    order = match and read_sheet_order(typed.replace(match[0], "phần này"))
    return match[1].upper() if match and order is SheetOrder.ALL_MET else ""


def drop_rest_clause(text: str) -> str:
    """Return a text without its “các mục còn lại đều đạt tối đa”, if it says anything else.

    Left in, those words would be read as the answer of the item that falls short.
    """
    typed = re.sub(r"[^\S\n]+", " ", normalize("NFC", text)).strip()
    # Folded letter by letter, so that a match has the same place in both.
    plain = "".join(fold_text(letter)[:1] or " " for letter in typed.replace("\n", ";"))
    match = _REST_CLAUSE.search(plain)
    if match is None:
        return text
    halves = (half.strip(" \n,;.!") for half in (typed[: match.start()], typed[match.end() :]))
    return ", ".join(filter(None, halves)) or text
