"""A ticket lets a tab wait for changes at any process, without its screen being read again.

It says which topics the tab follows. It is encrypted, and valid only for one browser and for what
that shows: nobody can use it to watch other topics. Without a valid one, the screen is read.

Skipping that read matters when a thousand tabs arrive from a process that has died.
"""

import json
import os
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Collection, Mapping, Sequence
from functools import cached_property
from pathlib import Path
from struct import Struct
from types import MappingProxyType
from typing import NamedTuple

from nacl.exceptions import CryptoError
from nacl.secret import Aead

from bot.system.logs import log_error
from bot.timing.clock import Clock

_NUMBERS = Struct(">Qdd")
"""Of fixed width, so that a ballot's page keeps its length from one choice to the next."""


class Watch(NamedTuple):
    """What a tab shows is true for `seconds`, unless its topics' count leaves `changes`."""

    topics: Collection[str]
    changes: int
    seconds: float
    own: Mapping[str, int] = MappingProxyType({})
    """A worksheet's counts of the topics that its own cells change."""


class Tickets:
    """Issues and redeems tickets. Processes that share the key's file accept each other's."""

    def __init__(self, key_file: Path, clock: Clock) -> None:
        self._key_file = key_file
        self._clock = clock

    def issue(self, watch: Watch, subject: Sequence[str]) -> str:
        """Return a ticket for a subject: the browser's token, and what names its screen."""
        numbers = _NUMBERS.pack(watch.changes, watch.seconds, self._clock().timestamp())
        content = numbers + _encode([sorted(watch.topics), dict(watch.own)])
        sealed = self._box.encrypt(content, _encode(subject))
        return urlsafe_b64encode(sealed).decode().rstrip("=")

    def redeem(self, ticket: str, subject: Sequence[str]) -> Watch | None:
        """Return a ticket's watch with the time that is left; None unless it is valid."""
        try:
            content = self._box.decrypt(urlsafe_b64decode(f"{ticket}=="), _encode(subject))
        except CryptoError, ValueError:
            return None
        changes, seconds, issued_at = _NUMBERS.unpack_from(content)
        topics, own = json.loads(content[_NUMBERS.size :])
        age = self._clock().timestamp() - issued_at
        # Another process's clock may be ahead, but a clock that was set back must prolong nothing.
        return Watch(topics, changes, seconds - max(age, 0), own) if abs(age) < seconds else None

    @cached_property
    def _box(self) -> Aead:
        try:
            return Aead(_load_or_create_key(self._key_file))
        except OSError as error:  # its tickets then hold only in this process
            log_error("tickets", error)
            return Aead(os.urandom(Aead.KEY_SIZE))


def _encode(values: Sequence[object]) -> bytes:
    return json.dumps(values, separators=(",", ":")).encode()


def _load_or_create_key(path: Path) -> bytes:
    """Return the file's first bytes. Processes that create it at once all append, and so agree."""
    path.parent.mkdir(0o700, parents=True, exist_ok=True)
    path.touch(0o600)
    with path.open("a+b", buffering=0) as file:
        if file.tell() < Aead.KEY_SIZE:
            file.write(os.urandom(Aead.KEY_SIZE))
            os.fsync(file.fileno())
        file.seek(0)
        return file.read(Aead.KEY_SIZE)
