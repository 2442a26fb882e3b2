"""Read the few sentences that mean a whole list of a sheet, or its last step: “đạt hết”."""

import re
from enum import Enum, auto
from unicodedata import normalize

from models.shared.text import fold

_LONGEST = 100


class SheetOrder(Enum):
    """What a sentence asks for."""

    ALL_MET = auto()
    NONE = auto()
    """There is no bonus or penalty, or no further one."""
    AS_MIDYEAR = auto()
    UNDO = auto()


# Without their accents “dạ”, “ạ” and “à” would be “đã” and each other, so they go first.
_COURTESY = re.compile(r"\b(?:dạ|vâng|ạ|nhé|nha|nhá|ok|oke|em|cháu|giúp|đi|luôn|thì|thế|vậy)\b")
_ASKING = re.compile(r"\?|\b(?:à|hả|nhỉ|chứ|sao)\b")
_ALL = (
    r"(?:tat ca|toan bo|ca (?:phan(?: nay)?|[0-9]+ muc)|phan nay"
    r"|(?:cac|nhung|moi) (?:muc|tieu chi|noi dung)"
    r"|(?:[0-9]+ |cac |nhung )?(?:muc |cai |phan |tieu chi )?(?:con lai|khac))"
)
_MET = r"(?:dat|du diem|(?:dat |cham |cho )?(?:diem |muc )?(?:toi da|cao nhat))"
_SUBJECT = rf"(?:(?:don vi|ben) (?:toi |minh )?)?(?:{_ALL} )*(?:deu |da |cung )*"
_PATTERNS = {
    SheetOrder.ALL_MET: (
        rf"{_SUBJECT}{_MET} (?:het|ca|tat|tat ca)(?: {_ALL})*"
        rf"|(?:{_ALL} )+(?:deu |da |cung )*{_MET}|deu {_MET}"
        r"|(?:all|(?:all )?the rest(?: is| are)?) (?:achieved|met)"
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
    SheetOrder.UNDO: r"hoan tac(?: lai)?(?: (?:buoc|muc|cau) vua roi)?|undo",
}
_ORDERS = {order: re.compile(rf"(?:{pattern})(?: roi)?") for order, pattern in _PATTERNS.items()}


def read_sheet_order(text: str) -> SheetOrder | None:
    """Return what a whole message asks for; None for a question, or if it says anything more."""
    typed = normalize("NFC", text).lower()
    if len(typed) > _LONGEST or _ASKING.search(typed):
        return None
    words = " ".join(re.findall(r"\w+|[%=/]", fold(_COURTESY.sub(" ", typed))))
    return next((order for order, pattern in _ORDERS.items() if pattern.fullmatch(words)), None)
