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
_LEADS_TO_NAME = f"{_LEAD_IN}(?:địa điểm(?: là)?|ở|tại)[ :]+"


def resembles_venue(text: str) -> bool:
    """Say whether a text begins with a kind of place, or leads to a name: “ở Sầm Sơn”.

    Capitals alone say nothing, since people also write “Cảm Ơn” and their own names so.
    """
    typed = normalize("NFC", text).strip()
    if _match_start(_BEGINS_WITH_PLACE, typed):
        return True

    lead_in = _match_start(_LEADS_TO_NAME, typed)
    name = typed[lead_in.end() :] if lead_in else ""
    return " " in name and name.istitle()


def _match_start(pattern: str, typed: str) -> re.Match[str] | None:
    return re.match(fold_text(pattern) if typed.isascii() else pattern, typed, re.IGNORECASE)
