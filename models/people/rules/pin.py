"""A person's PIN: six digits, kept only as a slow salted hash."""

import hashlib
import re
from hmac import compare_digest
from itertools import pairwise

from models.people.refusals import EasyPin, NotSixDigits

DIGITS = 6
MOST_TRIES = 30
"""The limit of wrong PINs over all invitations, and separately over a person's new browsers."""
WARN_AFTER = 3
"""The number of wrong PINs after which their owner is warned."""
_COST = 15
"""The base-2 logarithm of scrypt's N for new PINs. Each hash ends with its own."""
_FIRST_COST = 15
"""The cost of older hashes, which do not name theirs."""
_FEW = 3
_EASY = re.compile(
    # Paths across a phone's keypad, and the most common entries in lists of PINs.
    "147258|159753|258456|789456|456789|123654|142536|147852|102030|246810|135790|520131|131452"
)


def read_pin(text: str) -> str:
    """Return the six digits of a typed PIN, ignoring spaces, dots and dashes.

    Raises NotSixDigits.
    """
    digits = re.sub(r"[\s.\-–]", "", text)
    if not re.fullmatch(rf"[0-9]{{{DIGITS}}}", digits):
        raise NotSixDigits
    return digits


def parse_new_pin(text: str) -> str:
    """Return the digits of a newly chosen PIN, unless it is easy to guess.

    Raises NotSixDigits, and EasyPin for few different digits, a sequence or a common pattern.
    """
    pin = read_pin(text)
    steps = {int(later) - int(one) for one, later in pairwise(pin)}
    if len(set(pin)) <= _FEW or steps in ({1}, {-1}) or _EASY.fullmatch(pin):
        raise EasyPin
    return pin


def hash_pin(pin: str, salt: bytes) -> str:
    """Hash a PIN with scrypt for storage. Slow on purpose: about a tenth of a second."""
    return f"{salt.hex()}:{_derive_key(pin, salt, _COST)}:{_COST}"


def verify_pin(pin: str, stored: str) -> bool:
    """Return whether a PIN matches a stored hash."""
    salt, key, *named = stored.split(":")
    cost = int(named[0]) if named else _FIRST_COST
    return compare_digest(_derive_key(pin, bytes.fromhex(salt), cost), key)


def _derive_key(pin: str, salt: bytes, cost: int) -> str:
    n = 2**cost
    memory = 2 * 1024 * n  # twice what it needs
    return hashlib.scrypt(pin.encode(), salt=salt, n=n, r=8, p=1, maxmem=memory, dklen=32).hex()
