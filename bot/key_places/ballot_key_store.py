"""The key store, which decrypts secret ballots: the only code that ever holds a vote's key.

Each open secret vote has two files: `<seal>.key`, which is read only to decrypt its envelopes, and
`<seal>.veil`, with which buttons and screens hide a choice that is not cast yet. They belong
outside the database, its replicas and every backup (`docs/security.md`): see `bot/key_places`.

A missing key voids its vote, but if the whole key folder is missing, or the key was put outside it,
the vote waits. A key of an unknown vote may belong to another database, so it is kept for as long
as a vote can stay open.
"""

import base64
import hashlib
import hmac
import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import timedelta
from pathlib import Path
from typing import BinaryIO

from nacl.encoding import HexEncoder
from nacl.exceptions import CryptoError
from nacl.public import PrivateKey, SealedBox
from nacl.secret import SecretBox

from bot.files.store import write_durably
from bot.key_places.key_files import (
    KEY_BYTES,
    KINDS,
    PRIVATE,
    locate_note,
    locate_place,
    make_place,
    read_note,
    shred,
    write_note,
)
from bot.timing.clock import read_system_clock
from models.voting.ballot_sealing import KeyLost, KeyState, StoreAway

_SEAL = re.compile(r"[0-9a-f]{32}")
_HALF_WRITTEN = re.compile(r"\.[a-z0-9_]{8}")
"""The names of `write_durably`'s temporary files. No other hidden file may be removed."""
TOKEN_BYTES = 12
"""The length of the token that stands for a choice in a button: 96 bits cannot be guessed."""
PADDING_BLOCK = 2048
"""A screen is padded to a multiple of this before encryption, so its length reveals nothing."""
_END = b"\x80"
"""Marks the end of the plaintext; only the padding's zeros follow."""
MARKER = "key-store"
"""A file that shows that the folder is mounted. Without it a key is unavailable, not lost."""


class KeyStore:
    """Keeps keys in private files. Any number of processes on one machine may share the folder."""

    def __init__(self, root: Path, state: Path | None = None) -> None:
        """With a `state` folder, new keys go to the place that `root` has there."""
        self.root = root
        self._state = state
        self._folders = [locate_place(state, root), root] if state else [root]

    # -- a vote's keys ------------------------------------------------------------------------

    def create(self, seal: str) -> str:
        """Generate and store a vote's keys, and return the public key in hexadecimal.

        Raises OSError if they cannot be stored (disk full, not writable).
        """
        self.root.mkdir(PRIVATE, parents=True, exist_ok=True)
        if not (self.root / MARKER).exists():
            write_durably(self.root / MARKER, b"keys of secret ballots; never back this up\n")
        key_file = next(self._list_paths(seal, "key"))
        if self._state:
            make_place(self._state, self.root)
            write_note(self.root, seal, self._state)
        key = PrivateKey.generate()
        write_durably(key_file.with_suffix(".veil"), os.urandom(KEY_BYTES))
        write_durably(key_file, bytes(key))
        return key.public_key.encode(HexEncoder).decode()

    def find_state(self, seal: str) -> KeyState:
        """Look for a vote's key, without reading it."""
        try:
            self._open(seal, "key").close()
        except StoreAway:
            return KeyState.AWAY
        except KeyLost:
            return KeyState.LOST
        return KeyState.HERE

    def unseal(self, seal: str, envelopes: Sequence[bytes]) -> list[bytes | None]:
        """Decrypt envelopes in their order; None stands for one that the key does not open.

        Raises KeyLost, StoreAway.
        """
        box = SealedBox(PrivateKey(self._read(seal, "key")))
        return [_open_envelope(box, envelope) for envelope in envelopes]

    def destroy(self, seal: str) -> None:
        """Overwrite and delete a vote's keys. Repeating it is harmless. Raises StoreAway."""
        try:
            for kind in reversed(KINDS):
                for path in self._list_paths(seal, kind):
                    shred(path)
            locate_note(self.root, seal).unlink(missing_ok=True)
        except OSError as error:
            raise StoreAway from error

    def list_seals(self, aged: timedelta = timedelta(0)) -> list[str]:
        """List the seals whose keys are at least `aged` old; none if the folder is missing.

        Age is measured by the system clock, not by the bot's, which a demo may move.
        """
        before = read_system_clock().timestamp() - aged.total_seconds()
        seal_names = set[str]()
        with suppress(OSError):  # one that was just destroyed, or the folder is away
            for path in self._list_files("*.*"):
                young = aged and path.stat().st_mtime > before
                if _SEAL.fullmatch(path.stem) and not young:
                    seal_names.add(path.stem)
        return sorted(seal_names)

    def sweep(self, aged: timedelta) -> None:
        """Delete the partial key files, at least `aged` old, that a killed process left."""
        before = read_system_clock().timestamp() - aged.total_seconds()
        with suppress(OSError):
            for path in self._list_files(".*"):
                if _HALF_WRITTEN.fullmatch(path.name) and path.stat().st_mtime <= before:
                    shred(path)

    # -- hiding uncast choices ----------------------------------------------------------------

    def make_tokens(self, seal: str, about: str, choices: Collection[str]) -> Mapping[str, str]:
        """Map each choice to an opaque token for its button. Raises KeyLost, StoreAway."""
        key = self._read(seal, "veil")
        return {choice: _make_token(key, about, choice) for choice in choices}

    def encrypt_choice(self, seal: str, plain: bytes) -> bytes:
        """Pad and encrypt a screen that shows an uncast choice. Raises KeyLost, StoreAway."""
        length = -(-(len(plain) + 1) // PADDING_BLOCK) * PADDING_BLOCK
        padded = (plain + _END).ljust(length, b"\0")
        return bytes(SecretBox(self._read_veil(seal)).encrypt(padded))

    def decrypt_choice(self, seal: str, encrypted: bytes) -> bytes:
        """Decrypt what `encrypt_choice` has encrypted.

        Raises KeyLost, StoreAway, and ValueError if it was not encrypted with this vote's key.
        """
        try:
            padded = bytes(SecretBox(self._read_veil(seal)).decrypt(encrypted))
        except CryptoError as error:
            raise ValueError("not encrypted with this ballot's key") from error
        return padded.rstrip(b"\0").removesuffix(_END)

    def _read_veil(self, seal: str) -> bytes:
        """Return the key of uncast choices; for seals joined by `+`, one that needs all theirs."""
        keys = [self._read(part, "veil") for part in seal.split("+")]
        return hashlib.sha256(b"".join(keys)).digest() if len(keys) > 1 else keys[0]

    # -- files ------------------------------------------------------------------------------------

    def _list_files(self, pattern: str) -> list[Path]:
        return [path for folder in self._folders for path in folder.glob(pattern)]

    def _list_paths(self, seal: str, kind: str) -> Iterator[Path]:
        """Yield where a key file may lie, beginning where a new one is put."""
        if not _SEAL.fullmatch(seal):
            raise KeyLost
        for folder in self._folders:
            yield folder / f"{seal}.{kind}"
        if state := read_note(self.root, seal):
            yield locate_place(state, self.root) / f"{seal}.{kind}"

    def _read(self, seal: str, kind: str) -> bytes:
        try:
            with self._open(seal, kind) as file:
                content = file.read(KEY_BYTES + 1)
        except OSError as error:
            raise StoreAway from error
        if len(content) != KEY_BYTES:
            raise KeyLost
        return content

    def _open(self, seal: str, kind: str) -> BinaryIO:
        try:
            for path in self._list_paths(seal, kind):
                # Unbuffered: a vote reads twice, and each system call hands the interpreter over.
                with suppress(FileNotFoundError):
                    return path.open("rb", buffering=0)
            is_outside = read_note(self.root, seal) is not None
        except OSError as error:
            raise StoreAway from error
        if is_outside or not self._is_here():
            raise StoreAway
        raise KeyLost

    def _is_here(self) -> bool:
        try:
            return (self.root / MARKER).is_file()
        except OSError:
            return False


def _open_envelope(box: SealedBox[PrivateKey], envelope: bytes) -> bytes | None:
    try:
        return bytes(box.decrypt(envelope))
    except CryptoError, ValueError, TypeError:
        return None


def _make_token(key: bytes, about: str, choice: str) -> str:
    made = hmac.digest(key, f"{about}\n{choice}".encode(), hashlib.sha256)[:TOKEN_BYTES]
    return base64.urlsafe_b64encode(made).decode()
