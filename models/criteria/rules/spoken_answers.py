"""Reduce an answer that is worded as people speak to the figures that the kinds of items read."""

import re
from unicodedata import normalize

from models.criteria.rules.kinds import RuleKind
from models.shared.grammar.vocabulary import CLOSING, OPENING
from models.shared.text import allow_bare_letters, fold_text

_COUNTED = (RuleKind.SUBTRACT, RuleKind.DEDUCTION, RuleKind.BONUS, RuleKind.COUNT)
_NONE = re.compile(
    r"(khong|ko|chua)( co| bi| de xay ra| xay ra)?"
    r"( vi pham| sai pham| loi| lan| truong hop| vu| viec)?( nao| gi)?|none|no violations?"
)
_LEAD_IN = (
    r"^((don vi|chung toi|toi|ket qua|ty le|ti le|tu cham|thuc hien|hoan thanh|vi pham"
    r"|da|dat|duoc|dc|la|co|bi|we|got|reached|achieved):? )+(?=[0-9])"
)
_PARTICLES = f"{CLOSING}|à|rồi|thôi|ơi|cháu|em|anh|chị|đồng chí"
"""Closing words that change nothing. Not “đâu” or “chưa”: “đạt đâu” denies, “đạt chưa” asks."""
_CLOSING = re.compile(rf"(,? ({allow_bare_letters(_PARTICLES)}))+[.!]?$")
_MAY_COUNT_PHOTOS = re.compile(r"(?<![0-9,.])[0-9]{1,2} anh\b")
"""Without marks, “2 anh” may be two photos."""
_OPENING = re.compile(
    f"^({OPENING}|{fold_text(OPENING)}|đã),? "
    "(?=[0-9]|(?:[đd][ãa] )?[đd][ạa]t|c[óo]|ch[ưu]a|kh[ôo]ng)"
)
_REWRITES = tuple(
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        (r"[.!]$", ""),
        (_LEAD_IN, ""),
        (r"(?<=[0-9]) ?(phan tram|per ?cent)\b", "%"),
        (r"(?<=[0-9]) phay (?=[0-9])", ","),
        (r"(?<=[0-9]) (tren( tong so)?|out of|of) (?=[0-9])", "/"),
        (r"(?<=%) (so voi )?(ke hoach|chi tieu|du toan)( giao| nam)?$", ""),
        (r"(?<=[0-9]) (lan )?vi pham$", ""),
    )
)


def strip_wording(line: str) -> str:
    """Return “95%” for “đạt 95 phần trăm ạ”, “12/15” for “12 trên 15”; the marks are dropped.

    Words that change the meaning (“chưa đạt 95%”, “trên 95%”, “khoảng”) stay, and are refused.
    """
    text = fold_text(_strip_particles(line))
    for pattern, replacement in _REWRITES:
        text = pattern.sub(replacement, text)
    return text


def _strip_particles(line: str) -> str:
    """Drop the polite words, while their marks still tell “anh” from “ảnh” (photo)."""
    text = _OPENING.sub("", " ".join(normalize("NFC", line).lower().split()))
    if text.isascii() and _MAY_COUNT_PHOTOS.search(text):
        return text
    return _CLOSING.sub("", text)


def read_spoken(kind: RuleKind, line: str) -> str:
    """Return the figures of an answer; “không vi phạm” is 0 only where events are counted."""
    text = strip_wording(line)
    return "0" if kind in _COUNTED and _NONE.fullmatch(text) else text
