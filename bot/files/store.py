"""Stores files on disk, outside the database, by the hash of their content."""

import hashlib
import os
import re
import sys
import tempfile
from collections.abc import Set as AbstractSet
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from models.shared.refusals import FileLost, StoreFull

_HASH = re.compile(r"[0-9a-f]{64}")
_PRIVATE = 0o700


class Store:
    """A content-addressed file store. It needs no lock, as storing twice writes the same file.

    Files lie at `root/ab/abcdef…`. Only the owner has access to folders (0700) and files (0600).
    """

    def __init__(self, root: Path, most: float = 0) -> None:
        """Limit the total size to `most` bytes; 0 means no limit."""
        self.root = root
        self._most = most
        self._taken: int | None = None

    def put(self, content: bytes) -> str:
        """Store the content durably and return its SHA-256 in hexadecimal.

        Raises StoreFull, or OSError if the disk is full or not writable.
        """
        name = hashlib.sha256(content).hexdigest()
        path = self.get_path(name)
        if _holds(path, content):
            os.utime(path)  # for `sweep` it is new again: its row may not be committed yet
            return name
        self._make_room(len(content))
        for folder in (self.root, path.parent):
            folder.mkdir(_PRIVATE, parents=True, exist_ok=True)
        try:
            write_durably(path, content)
        except PermissionError:
            # Another writer may have been faster, and Windows cannot replace a file that is open.
            if not _holds(path, content):
                raise
        return name

    def sum_sizes(self) -> int:
        """Return the total size of the stored files in bytes."""
        return sum(path.stat().st_size for path in self.root.glob("??/*"))

    def _make_room(self, size: int) -> None:
        """Count `size` against the limit. Raises StoreFull.

        The cached total is measured again before a refusal, because other processes add and delete
        files, too.
        """
        if not self._most:
            return
        if self._taken is None or self._taken + size > self._most:
            self._taken = self.sum_sizes()
        if self._taken + size > self._most:
            raise StoreFull
        self._taken += size

    def get(self, sha256: str) -> bytes:
        """Return a file's content. Raises FileLost if it is missing or damaged."""
        try:
            content = self.get_path(sha256).read_bytes()
        except FileNotFoundError:
            raise FileLost from None
        if hashlib.sha256(content).hexdigest() != sha256:
            raise FileLost
        return content

    def sweep(self, known: AbstractSet[str], older_than: datetime) -> int:
        """Delete files not in `known` and last stored before `older_than`; return how many.

        Read `known` first: a file stored after that is too new to be deleted.
        """
        swept = 0
        for path in sorted(self.root.glob("??/*")) + sorted(self.root.glob("??/.*")):
            with suppress(FileNotFoundError):  # another sweep was faster
                if path.name not in known and path.stat().st_mtime < older_than.timestamp():
                    path.unlink()
                    swept += 1
        return swept

    def get_path(self, sha256: str) -> Path:
        """Return the path for a hash. Raises FileLost if the hash is malformed."""
        if not _HASH.fullmatch(sha256):
            raise FileLost
        return self.root / sha256[:2] / sha256


def _holds(path: Path, content: bytes) -> bool:
    try:
        return path.read_bytes() == content
    except FileNotFoundError:
        return False


def write_durably(path: Path, content: bytes) -> None:
    """Write a file atomically, with mode 0600, so that it survives a power cut."""
    number, temporary = tempfile.mkstemp(prefix=".", dir=path.parent)
    try:
        with os.fdopen(number, "wb") as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        Path(temporary).replace(path)
    except BaseException:
        Path(temporary).unlink(missing_ok=True)
        raise
    sync_folder(path.parent)


def sync_folder(folder: Path) -> None:
    """Make a rename in this folder survive a power cut."""
    if sys.platform == "win32":  # which cannot open a folder
        return
    number = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(number)
    finally:
        os.close(number)
