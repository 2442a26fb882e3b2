"""Invitation codes: recognising and hashing them, and limiting wrong tries."""

import hashlib
import re
from datetime import datetime, timedelta
from random import Random

from sqlmodel import Session

from models.people.refusals import (
    TooManyTries,
)
from models.people.tables import (
    WrongCode,
)

CODE_LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ"
"""No 0/O, 1/I/L, U: codes are read aloud and typed by hand."""


CODE_LENGTH = 10
_RUN = re.compile(f"[{CODE_LETTERS}]+")
_AS_ISSUED = re.compile(rf"(?<!\w)[{CODE_LETTERS}]{{5}}-[{CODE_LETTERS}]{{5}}(?!\w)")
_PRINTED = re.compile(rf"(?<!\w)[{CODE_LETTERS}]{{5}}\s?[-–—]?\s?[{CODE_LETTERS}]{{5}}(?!\w)")


MAX_TRIES = 5


TRY_WINDOW = timedelta(hours=1)


def draw_code(rng: Random) -> str:
    """Return a new random code, as it is printed."""
    code = "".join(rng.choice(CODE_LETTERS) for _ in range(CODE_LENGTH))
    return f"{code[:5]}-{code[5:]}"


def _normalize_code(code: str) -> str:
    return "".join(letter for letter in code.upper() if letter.isalnum())


def looks_like_code(text: str) -> bool:
    """Return whether a text may be meant as a code; a greeting must not count as a wrong try."""
    letters = _normalize_code(text)
    if len(letters) != CODE_LENGTH or not letters.isascii():
        return False
    if re.fullmatch(r"[A-Za-z0-9]{5}[-–—][A-Za-z0-9]{5}", text.strip()):
        return True
    # “xin chao ban” and “han nop 2026” have ten letters, too.
    is_one_word = len(text.split()) == 1
    if text.isupper() or not letters.isalpha():
        return is_one_word or set(letters) <= set(CODE_LETTERS)
    return bool(_PRINTED.search(text.upper()))


def extract_invitation_code(text: str) -> str:
    """Return the invitation code in a text, ignoring words around it; empty if there is none."""
    if looks_like_code(text):
        return text
    # In a forwarded invitation a name such as “Thanh Trang” comes before the code.
    match = _AS_ISSUED.search(text) or _PRINTED.search(text.upper())
    # Two five-letter words must not count as a wrong code.
    return match[0] if match and not match[0].replace(" ", "").isalpha() else ""


def hash_code(code: str) -> str:
    """Hash a code for storage, ignoring case, dashes and spaces."""
    return hashlib.sha256(_normalize_code(code).encode()).hexdigest()


def hash_possible_codes(text: str, length: int) -> set[str]:
    """Hash every stretch of a text that could be a code of this length.

    Codes are accepted whatever their case, dashes and spaces, so a reader is not held up by those.
    """
    runs = _RUN.findall(_normalize_code(text))
    return {hash_code(run[at : at + length]) for run in runs for at in range(len(run) - length + 1)}


def _is_current(tries: WrongCode, now: datetime) -> bool:
    """Say whether the tries still count; far ahead, they are from before the clock stepped back."""
    return abs(now - tries.since) < TRY_WINDOW


def check_wrong_code_limit(session: Session, user_id: int, now: datetime) -> None:
    """Raise TooManyTries if the account has offered too many wrong codes within an hour.

    Call it before looking a code up.
    """
    tries = session.get(WrongCode, user_id)
    if tries and tries.tries >= MAX_TRIES and _is_current(tries, now):
        raise TooManyTries(tries.since + TRY_WINDOW)


def count_wrong_code(session: Session, user_id: int, now: datetime) -> None:
    """Count a wrong code in the account's window of one hour.

    Call it outside the refused change, which is rolled back.
    """
    tries = session.get(WrongCode, user_id)
    if tries is None:
        session.add(WrongCode(user_id=user_id, since=now, tries=1))
    elif not _is_current(tries, now):
        tries.since = now
        tries.tries = 1
    else:
        tries.tries += 1
