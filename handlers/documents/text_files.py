"""Turns the bytes of a user's text file into text: UTF-8, UTF-16 or Windows-1258."""

import math
import re
import unicodedata
from typing import NamedTuple

UTF_8, UTF_16, WINDOWS_1258 = "utf_8", "utf_16", "cp1258"
_ENCODINGS = [UTF_8, UTF_16, WINDOWS_1258]
"""In order of preference. With more of them, the library misreads short Vietnamese texts."""

_LOST_LETTER = re.compile(r"\w\?\w(?!\w*=)|[\0\ufffd]")
"""Windows saves “?” for a letter that the code page lacks. The “?id=” of a link is no loss."""
_VOWEL = "[aăâeêioôơuưy]"
_TONE = "[\u0300\u0301\u0303\u0309\u0323]"
_TONED_VOWEL = re.compile(f"{_VOWEL}{_TONE}", re.IGNORECASE)
_MISSPELLING = re.compile(
    rf"""
    [äåæçëîïñöøûüßÿ]                  # a letter that Vietnamese lacks
    | [^\W\d][¡-¿] | [¡-¿][^\W\d]     # a sign within a word
    | [ae][àáâăèéê]                   # a vowel with one of VNI's accents
    | (?-i:[a-z][À-ÖØ-ÞĂĐƠƯ])         # a capital within a word, as TCVN3's letters look
    | (?<!{_VOWEL}){_TONE}            # a tone without its vowel
    | ă(?!{_TONE}?[cmnpt])            # the Western ã, where no ă can stand
    | \?\w(?!\w*=)                    # a word that has lost its first letter
    | \b[b-dđghk-np-tvx]{{1,3}}\?     # a word that has lost its only vowel
    """,
    re.IGNORECASE | re.VERBOSE,
)


class DecodedText(NamedTuple):
    """A file's text without its byte order mark, and the name of its codec."""

    text: str
    encoding: str


def decode_text(content: bytes) -> DecodedText | None:
    """Decode a text file; return None if it is in another encoding or has lost letters.

    Unicode is returned as it was written, and Windows-1258 with its accents composed.
    """
    from charset_normalizer import from_bytes  # a start without `.env` does not need it

    # No threshold and no declared encoding: valid UTF-8 must match, however odd its text looks.
    matches = from_bytes(
        content, cp_isolation=_ENCODINGS, threshold=math.inf, preemptive_behaviour=False
    )
    match = min(matches, key=lambda match: _ENCODINGS.index(match.encoding), default=None)
    if match is None:
        return None

    text = str(match)
    if match.encoding != WINDOWS_1258:
        return DecodedText(text, match.encoding)
    if has_lost_letters(text) or _is_garbled(text):
        return None
    return DecodedText(unicodedata.normalize("NFC", text), WINDOWS_1258)


def has_lost_letters(text: str) -> bool:
    """Say whether a text was saved in a code page that lacks some of its letters."""
    return _LOST_LETTER.search(text) is not None


def _is_garbled(text: str) -> bool:
    """Say whether a text in Windows-1258 has more misspellings than vowels with a tone mark.

    Nearly any bytes are valid in it, so the library also takes VNI and damaged UTF-8 for it.
    """
    return len(_MISSPELLING.findall(text)) > len(_TONED_VOWEL.findall(text))
