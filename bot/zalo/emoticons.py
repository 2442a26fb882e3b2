"""Read the codes in which Zalo sends the emoticons of its own panel, such as `/-strong` for 👍."""

import re

_NAMED = {
    "/-bad": "👎",
    "/-bd": "🎂",
    "/-beer": "🍺",
    "/-bome": "💣",
    "/-break": "💔",
    "/-cake": "🍰",
    "/-coffee": "☕",
    "/-fade": "🥀",
    "/-flag": "🚩",
    "/-heart": "❤️",
    "/-li": "⚡",
    "/-loveu": "🤟",
    "/-no": "🙅",
    "/-ok": "👌",
    "/-punch": "👊",
    "/-rose": "🌹",
    "/-share": "🤝",
    "/-shit": "💩",
    "/-showlove": "🥰",
    "/-strong": "👍",
    "/-thanks": "🙏",
    "/-v": "✌️",
    "/-weak": "👎",
    ":-bye": "👋",
    ":handclap": "👏",
    "_()_": "🙏",
}
"""No ordinary text has these, so they count even where they touch a word."""
_FACES = {":d": "😃", ";-d": "😃", ":o": "😮", ":-h": "😡", ":p": "😛"}
"""These count only between spaces. “:)” reads as it stands, and “:3” may be points."""
_EMOJI = _NAMED | _FACES
_LINK_OR_CODE = re.compile(
    r"https?://\S+"
    rf"|(?:{'|'.join(map(re.escape, _NAMED))})(?![^\W_])"
    rf"|(?<!\S)(?:{'|'.join(map(re.escape, _FACES))})(?!\S)",
    re.IGNORECASE,
)


def decode_emoticons(text: str) -> str:
    """Replace Zalo's emoticon codes with their emoji. Links stay as they are."""
    return _LINK_OR_CODE.sub(lambda match: _EMOJI.get(match[0].lower(), match[0]), text)
