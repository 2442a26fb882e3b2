"""The interface of the key store (in `bot/key_places`), and the sealing of secret ballots."""

import hashlib
import json
import re
from collections.abc import Collection, Mapping, Sequence
from enum import Enum, auto
from random import Random
from typing import Any, Protocol

from nacl.encoding import HexEncoder
from nacl.public import PublicKey, SealedBox

# -- keys -----------------------------------------------------------------------------------------


class KeyLost(Exception):  # noqa: N818 - a state of the store, not an error
    """The key of this ballot is gone for good: its envelopes can never be opened."""


class StoreAway(Exception):  # noqa: N818 - a state of the store, not an error
    """The key store cannot be reached just now (not mounted, no permission): nothing is lost."""


class KeyState(Enum):
    """Whether a vote's key can be read just now, may come back, or is gone for good."""

    HERE = auto()
    AWAY = auto()
    LOST = auto()


class Keys(Protocol):
    """The key store of open secret votes. A vote is identified by its random `seal`."""

    def create(self, seal: str) -> str:
        """Create and store a vote's key; return the public key in hexadecimal.

        Raises OSError if it cannot be stored.
        """

    def find_state(self, seal: str) -> KeyState:
        """Look for a vote's key, without reading it."""

    def unseal(self, seal: str, envelopes: Sequence[bytes]) -> list[bytes | None]:
        """Decrypt envelopes, in order; None for one that this vote's key does not open.

        Raises KeyLost, StoreAway.
        """

    def destroy(self, seal: str) -> None:
        """Delete a vote's key; doing so twice is harmless. Raises StoreAway."""

    def make_tokens(self, seal: str, about: str, choices: Collection[str]) -> Mapping[str, str]:
        """Map each choice to an opaque token for its button.

        The same key, `about` and choice always give the same token. Raises KeyLost, StoreAway.
        """

    def encrypt_choice(self, seal: str, plain: bytes) -> bytes:
        """Pad and encrypt a screen that shows an uncast choice. Raises KeyLost, StoreAway.

        Under several seals joined by `+`, it is lost with the first of their keys.
        """

    def decrypt_choice(self, seal: str, encrypted: bytes) -> bytes:
        """Undo `encrypt_choice`. Raises KeyLost, StoreAway; ValueError for other data."""


class NoKeys:
    """A placeholder for turns without a key store: every use raises StoreAway."""

    def __getattr__(self, name: str) -> Any:
        raise StoreAway


# -- envelope -------------------------------------------------------------------------------------
# Sealed envelopes (*phong bì niêm phong*): a ballot that only the opener can read.
#
# A libsodium sealed box (X25519, XSalsa20-Poly1305) to the ballot's public key. The sender's key is
# thrown away at once, so that whoever sealed it cannot open it again either. Every envelope of
# every ballot has the same length.


PLAIN = 512
"""The padded size of a ballot in bytes; a ranking of thirty units fits."""
RID_BITS = 96
"""The size of the random id under which an opened ballot is stored."""
_RID = re.compile(f"[0-9a-f]{{{RID_BITS // 4}}}")


def seal_envelope(public_key: str, marks: Sequence[str], rng: Random) -> bytes:
    """Encrypt marks into an envelope, with a random ballot id drawn from `rng`."""
    content = {"marks": list(marks), "rid": f"{rng.getrandbits(RID_BITS):024x}"}
    plain = json.dumps(content, separators=(",", ":")).encode()
    if len(plain) > PLAIN:
        raise ValueError("these marks fit into no envelope")

    key = PublicKey(public_key.encode(), HexEncoder)
    return SealedBox(key).encrypt(plain.ljust(PLAIN))


def read_ballot(plain: bytes) -> tuple[str, tuple[str, ...]]:
    """Parse an opened envelope into its random id and marks. Raises ValueError."""
    try:
        content = json.loads(plain)
        rid = content["rid"]
        marks = tuple(content["marks"])
    except (ValueError, KeyError, TypeError) as error:
        raise ValueError("no ballot") from error

    if not (isinstance(rid, str) and _RID.fullmatch(rid)):
        raise ValueError("no ballot")
    if not all(isinstance(mark, str) for mark in marks):
        raise ValueError("no ballot")
    return rid, marks


def fingerprint_envelope(sealed: bytes) -> str:
    """Return the hash that identifies an envelope in the record; it reveals no choice."""
    return hashlib.sha256(sealed).hexdigest()
