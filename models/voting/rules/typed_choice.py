"""Recognise a ballot's choice in a typed message."""

import re
import unicodedata
from collections.abc import Callable, Mapping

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
_NO_STATEMENT = re.compile(r"[?:=]|\b(?:bao nhieu|don vi nao|the nao|la gi|(?:tai|vi) sao)\b|^ai ")
_DOUBT = re.compile(r"\b(?:khong|ko|k|hong|chua|chang|cha|neu|huy|rut|not|don.t|if)\b")
_PREFERENCE = re.compile(
    rf"\b(?:{_AGREE}|chon|bau|bo phieu|ung ho|de nghi|thich|muon|nen|theo|duoc|hop ly|phu hop|tot"
    r"|hon|nhat|doi|sua|lai|sang|thanh|phuong an|don vi|chung|toi|em|minh|anh|chi|xin|cho|voi|vao"
    r"|thay|van|la|thi|y|co|di|thoi|vay|da|vang|a|nhe|i|we|choose|prefer|vote for|please)\b"
)
"""All that may stand beside a chosen option; the ways to reject one cannot be listed."""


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


def find_mentioned_opinion(text: str) -> str | None:
    """Return yes, no or abstain for a statement that holds exactly one of them."""
    return _find_only_mention(text, _OPINIONS, lambda rest: not _DOUBT.search(rest))


def find_mentioned_option(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the key of the only option that a statement names and favours."""
    names = {key: re.escape(fold_text(_normalize(label))) for key, label in labels.items()}
    return _find_only_mention(text, names, _states_preference)


def _states_preference(words: str) -> bool:
    return not any(map(str.isalnum, _PREFERENCE.sub("", words)))


def _find_only_mention(
    text: str, patterns: Mapping[str, str], affirms: Callable[[str], bool]
) -> str | None:
    """Return the key of the only pattern in a statement, if the rest of its clause affirms it."""
    words = fold_text(_normalize(text))
    mentions = [
        (key, match)
        for key, pattern in patterns.items()
        for match in re.finditer(rf"(?<!\w)(?:{pattern})(?!\w)", words)
    ]
    if not mentions or _NO_STATEMENT.search(words):
        return None
    key, longest = max(mentions, key=lambda mention: len(mention[1][0]))
    start, end = longest.span()
    for other, match in mentions:
        # “Đồng ý” within “không đồng ý” is no second choice.
        is_part = start <= match.start() and match.end() <= end and match[0] != longest[0]
        if other != key and not is_part:
            return None
    clause = re.split("[,.;!]", words[:start])[-1] + re.split("[,.;!]", words[end:])[0]
    return key if affirms(clause) else None


def _strip_lead_in(text: str) -> str:
    return _CHANGE_OF_MIND.sub("", fold_text(_COURTESIES.sub("", _normalize(text))))


def _normalize(text: str) -> str:
    return " ".join(unicodedata.normalize("NFC", text).casefold().split()).rstrip(".! ")
