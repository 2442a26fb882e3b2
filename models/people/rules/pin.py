"""A person's PIN: six digits, kept only as a slow salted hash."""

import hashlib
import re
from hmac import compare_digest
from itertools import pairwise

from models.people.refusals import EasyPin, NotSixDigits

DIGITS = 6
MOST_TRIES = 30
"""Wrong PINs with all invitations together, and again in all of a person's new browsers."""
WARN_AFTER = 3
"""Wrong PINs after which their person is told."""
_COST = 15
"""The base-2 logarithm of scrypt's N for new PINs. Each hash ends with its own."""
_FIRST_COST = 15
"""That of the hashes which do not name one."""
_FEW = 3
_EASY = re.compile(
    # Ways over a telephone's keys, and what lists of PINs begin with.
    "147258|159753|258456|789456|456789|123654|142536|147852|102030|246810|135790|520131|131452"
)


def read_pin(text: str) -> str:
    """The digits of what was typed; spaces and dashes make no difference.

    Raises:
        NotSixDigits: there are more, fewer, or others.
    """
    found = re.sub(r"[\s.\-–]", "", text)
    if not re.fullmatch(rf"[0-9]{{{DIGITS}}}", found):
        raise NotSixDigits
    return found


def new_pin(text: str) -> str:
    """The digits of a PIN that nobody guesses in thirty tries.

    Raises:
        NotSixDigits: as `read_pin`.
        EasyPin: few different digits, a row, or a pattern that many people take.
    """
    pin = read_pin(text)
    steps = {int(later) - int(one) for one, later in pairwise(pin)}
    if len(set(pin)) <= _FEW or steps in ({1}, {-1}) or _EASY.fullmatch(pin):
        raise EasyPin
    return pin


def hashed(pin: str, salt: bytes) -> str:
    """What rests of a PIN. Slow on purpose: about a tenth of a second."""
    return f"{salt.hex()}:{_derive_key(pin, salt, _COST)}:{_COST}"


def fits(pin: str, stored: str) -> bool:
    """Whether it is the PIN of which this rests."""
    salt, key, *named = stored.split(":")
    cost = int(named[0]) if named else _FIRST_COST
    return compare_digest(_derive_key(pin, bytes.fromhex(salt), cost), key)


def _derive_key(pin: str, salt: bytes, cost: int) -> str:
    n = 2**cost
    memory = 2 * 1024 * n  # twice what it needs
    return hashlib.scrypt(pin.encode(), salt=salt, n=n, r=8, p=1, maxmem=memory, dklen=32).hex()
