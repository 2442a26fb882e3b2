"""Tell a code from a member's ordinary message.

A stranger has nothing else to send, so anything that may be a code is tried for her. A member's
“December” and “makes sense” consist of a code's letters too. Only the text's shape decides: looking
it up first would allow guesses that are not counted as wrong tries.
"""

import re

from models.people.actions.signing_in.invitation_codes import extract_invitation_code
from models.people.actions.signing_in.logins import extract_sign_in_code

_AS_ISSUED = re.compile(r"[A-Z0-9]{4,5}-[A-Z0-9]{4,5}")
_CODE_IN_LINK = re.compile(r"(?:/vao#|\?start=)[A-Z0-9]{4,5}-?[A-Z0-9]{4,5}\b", re.IGNORECASE)
_WORD = r"(?=.*[AEIOUY])(?!.*[^AEIOUY]{4})[A-Z]+"
"""Letters that can be spoken: with a vowel, and without four consonants in a row."""
_FIGURE = r"[0-9]+(?:[HG][0-9]*P?|[AP]M)?"


def is_meant_as_code(text: str) -> bool:
    """Say whether a member's message is a sign-in code, or holds its link or an invitation."""
    if _CODE_IN_LINK.search(text):
        return True

    bare = text.strip(" \n.“”\"'")
    is_sign_in_code = extract_sign_in_code(bare) == bare.upper()
    code = bare if is_sign_in_code else extract_invitation_code(bare)
    if not code:
        return False
    return code in _AS_ISSUED.findall(text) or not _reads_as_words(code)


def _reads_as_words(code: str) -> bool:
    """Say whether what may be a code is rather some words, a time or a document's number."""
    if "%" in code or "/" in code:
        return True
    pieces = re.findall(r"\w+", code.upper())
    return all(re.fullmatch(f"{_WORD}|{_FIGURE}", piece) for piece in pieces)
