"""Recognise a ballot's choice in a typed message."""

import re
import unicodedata
from collections.abc import Mapping

from models.shared.text import fold_text
from models.voting.rules.motion import ABSTAIN, NO, YES

_COURTESIES = re.compile(r"^(?:(?:dạ|vâng|tôi|toi|em)\b[\s,]*)+|(?:[\s,]+(?:ạ|nhé))+$")
_CHANGE_OF_MIND = re.compile(
    r"^(?:(?:a|thoi|xin loi|xin|cho|toi|em|muon)[ ,]+)*"
    r"(?:chon|nham(?: roi)?|(?:doi|sua)(?: y| lai)?)"
    r"(?: sang| thanh| la)?[ ,:]+(?:toi )?"
)
_AGREE = "(?:dong y|nhat tri|tan thanh)"
_OPINIONS = {
    YES: f"{_AGREE}|agree",
    NO: f"(?:khong|ko) {_AGREE}|disagree",
    ABSTAIN: "(?:khong|ko)(?: co)? y kien|no opinion",
}


def find_named_choice(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the key of the only choice whose own words a whole message is, courtesies aside."""
    typed = _normalize(text)
    if not any(map(str.isalpha, typed)):
        return None
    for words in (typed, _COURTESIES.sub("", typed)):
        keys = [
            key
            for key, label in labels.items()
            if words in (_normalize(label), fold_text(_normalize(label)))
        ]
        if keys:
            return keys[0] if len(keys) == 1 else None
    return None


def read_opinion(text: str) -> str | None:
    """Return yes, no or abstain for a message that says only that, in any of the usual words."""
    words = _strip_lead_in(text)
    return next((key for key, usual in _OPINIONS.items() if re.fullmatch(usual, words)), None)


def guess_option(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the key of the option that a message such as “tôi chọn Huế” probably means."""
    return find_named_choice(_strip_lead_in(text), labels)


def _strip_lead_in(text: str) -> str:
    return _CHANGE_OF_MIND.sub("", fold_text(_COURTESIES.sub("", _normalize(text))))


def _normalize(text: str) -> str:
    return " ".join(unicodedata.normalize("NFC", text).casefold().split()).rstrip(".! ")
