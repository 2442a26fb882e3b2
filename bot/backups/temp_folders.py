"""Private folders for unfinished backups and restores; those of killed runs are removed.

A run holds a lock inside its folder, which the system releases when the process dies. The lock is
SQLite's, because that works on every system and between two threads of one process.
"""

import re
import shutil
import sqlite3
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from bot.timing.clock import read_system_clock

_PREFIX = ".thidua-"
_LOCK = "lock"
_OWN_FILE = re.compile(r"(lock|thidua\.db)(-journal|-wal|-shm)?|unfinished\.tar")
_SECONDS_TO_LOCK = 60
"""A younger folder without data may belong to a run that is about to take its lock."""


@contextmanager
def make_scratch(parent: Path | None) -> Iterator[Path]:
    """Make a private folder, from which a finished file is renamed into `parent` in one step."""
    if parent is not None:
        parent.mkdir(0o700, parents=True, exist_ok=True)
    remove_leftovers(parent or Path(tempfile.gettempdir()))
    scratch = tempfile.TemporaryDirectory(prefix=_PREFIX, dir=parent, ignore_cleanup_errors=True)
    with scratch as name, _lock(Path(name)):
        yield Path(name)


def remove_leftovers(parent: Path) -> None:
    """Remove the scratch folders in `parent` that no living run holds, and nothing else."""
    for folder in parent.glob(_PREFIX + "?" * 8):
        with suppress(OSError):  # in use, somebody else's, or removed by another run just now
            if _looks_abandoned(folder):
                with _lock(folder):
                    pass
                shutil.rmtree(folder)


def _looks_abandoned(folder: Path) -> bool:
    names = [path.name for path in folder.iterdir()]
    if folder.is_symlink() or not all(map(_OWN_FILE.fullmatch, names)):
        return False
    has_data = any(not name.startswith(_LOCK) for name in names)
    return has_data or read_system_clock().timestamp() - folder.stat().st_mtime > _SECONDS_TO_LOCK


@contextmanager
def _lock(folder: Path) -> Iterator[None]:
    """Hold a folder's lock. Raises OSError at once if another run has it, or the disk fails."""
    with ExitStack() as stack:
        try:
            connection = sqlite3.connect(folder / _LOCK, timeout=0, isolation_level=None)
            stack.callback(connection.close)
            connection.execute("PRAGMA journal_mode = OFF")
            connection.execute("BEGIN EXCLUSIVE")
        except sqlite3.Error as error:
            raise OSError(f"{folder.parent}: {error}") from None
        yield
