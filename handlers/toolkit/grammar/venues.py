"""Tells the name of a place from other texts that are typed where a venue is asked for."""

import re
from unicodedata import normalize

from models.shared.grammar.vocabulary import OPENING
from models.shared.text import fold_text

_LEAD_IN = f"(?:(?:{OPENING}|họp|tổ chức|địa điểm|là|ở|tại)[ ,:]+)*"
_PLACE = (
    "hội trường|phòng|văn phòng|trụ sở|nhà|tòa nhà|toà nhà|tầng|khu|sân|thư viện|trung tâm"
    "|khách sạn|trường|sở|cục|chi cục|ban|kho bạc|bệnh viện|công ty|cơ quan|ubnd|ủy ban|uỷ ban"
    "|tỉnh|thành phố|tp|huyện|xã|phường|thôn|đường|số [0-9]+|trực tuyến|online|zoom|google meet"
    "|hall|room"
)
_BEGINS_WITH_PLACE = rf"{_LEAD_IN}(?:{_PLACE})\b"


def resembles_venue(text: str) -> bool:
    """Say whether a text begins with a kind of place, or is a name such as “Sầm Sơn”."""
    typed = normalize("NFC", text).strip()
    pattern = _BEGINS_WITH_PLACE
    if typed.isascii():
        pattern = fold_text(pattern)
    if re.match(pattern, typed, re.IGNORECASE):
        return True

    name = re.sub(rf"^{_LEAD_IN}", "", typed, flags=re.IGNORECASE)
    return " " in name and name.istitle()
