"""Text as Windows saves it."""

import re
import unicodedata

TONES = "([\u0300\u0301\u0303\u0309\u0323])"


def encode_windows_1258(text):
    """Encode a text, with a separate tone mark wherever the code page lacks the whole letter."""
    return b"".join(map(_encode_letter, text))


def _encode_letter(letter):
    if whole := letter.encode("cp1258", "ignore"):
        return whole
    before, tone, after = re.split(TONES, unicodedata.normalize("NFD", letter))
    return (unicodedata.normalize("NFC", before + after) + tone).encode("cp1258")
