"""Moves an installation to another folder, on any disk. Killed at any line, it can be repeated.

1. Everything is copied into a hidden folder of the target, and compared. Until here the source is
   the installation, and another attempt begins afresh.
2. A journal is written into the target. While it is there, no other command uses the target.
3. The copies get their places, and the originals are deleted, the database first.
4. The journal is deleted.
"""

import filecmp
import os
import re
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path

from filelock import FileLock, Timeout
from pydantic import BaseModel

from bot.backups.archive import is_damage
from bot.backups.database_copy import Told
from bot.commands.startup_checks import SERVED_SUFFIX, lock_sqlite_file
from bot.config import STORAGE, Config, read_config
from bot.database import Database
from bot.files.store import sync_folder, write_durably
from bot.settings.installation_folder import DATABASE, RELOCATION_JOURNAL, is_lived_in
from bot.storage.postgresql_checks import is_any_running
from bot.system.refusals import (
    AlreadyServed,
    FolderOccupied,
    SettingStaysBehind,
    SourceChanged,
    StillRunning,
    UnsafeFolder,
)
from bot.system.tool_folders import is_tool_folder

_INCOMING = ".thidua-relocating"
_LOCK = ".thidua-relocating.lock"
_ENV = Path(".env")
_BALLOT_KEY = re.compile(r"[0-9a-f]{32}\.(key|veil)")


class Journal(BaseModel):
    """What is moved: these top-level `parts` of `source`, with the SQLite `database` if inside."""

    source: Path
    parts: list[Path]
    database: Path | None

    @property
    def anchor(self) -> Path:
        """The file without which nobody can work with the source's data."""
        return self.database or _ENV


def relocate_installation(source: Path, target: Path, told: Told) -> None:
    """Move `.env` and what its relative paths lead to, or finish a move into `target`.

    Raises UnsafeFolder, FolderOccupied, SettingStaysBehind, StillRunning, SourceChanged,
    ConfigError.
    """
    if is_tool_folder(target):
        raise UnsafeFolder(target)
    journal_path = target / RELOCATION_JOURNAL
    with _lock_target(target):
        if journal_path.exists():
            journal = Journal.model_validate_json(journal_path.read_bytes())
            if is_lived_in(source) and source not in (journal.source, target):
                raise FolderOccupied(target)
            with _hold_database(journal.database and journal.source / journal.database):
                _refuse_if_changed(journal, target)
                _replace_originals(journal, target)
        else:
            config = read_config(source, STORAGE)
            journal = _plan(config, source, target)
            _refuse_if_postgresql_is_served(config)
            with _hold_database(config.resolve_paths(source).sqlite_path):
                _copy_originals(journal, target / _INCOMING, told)
                write_durably(journal_path, journal.model_dump_json().encode())
                _replace_originals(journal, target)
        for part in journal.parts:
            _remove_if_empty(journal.source / part)
        journal_path.unlink()
        sync_folder(target)


def _plan(config: Config, source: Path, target: Path) -> Journal:
    """Decide what moves. Every setting must lead to the same data afterwards."""
    parts = {_ENV}
    for name in sorted(STORAGE):
        path = config.sqlite_path if name == "database_url" else getattr(config, name)
        if path is None:
            continue
        place = (source / path).resolve()
        if path.is_absolute() and not place.is_relative_to(source):
            continue
        if not path.parts or place != source / path or path.is_absolute():  # also `..` and links
            raise SettingStaysBehind(name.upper(), place)
        parts.add(Path(path.parts[0]))
    if any(target.is_relative_to(source / part) for part in parts):
        raise UnsafeFolder(target)
    needed = [part for part in parts if part != _ENV or (source / part).exists()]
    if any(_list_files(target, [*needed, Path(DATABASE)])):
        raise FolderOccupied(target)
    database = config.sqlite_path
    if database is None or database.is_absolute():
        return Journal(source=source, parts=sorted(needed), database=None)
    if len(database.parts) == 1:  # SQLite's own files lie beside it, and so in no other part
        needed += [Path(f"{database}{end}") for end in ("-wal", "-shm")]
    return Journal(source=source, parts=sorted(needed), database=database)


@contextmanager
def _lock_target(target: Path) -> Iterator[None]:
    target.mkdir(0o700, parents=True, exist_ok=True)
    try:
        held = FileLock(target / _LOCK, blocking=False).acquire()
    except Timeout:
        raise FolderOccupied(target) from None
    with held:
        yield
    with suppress(OSError):
        (target / _LOCK).unlink()


def _refuse_if_postgresql_is_served(config: Config) -> None:
    if config.sqlite_path is None:
        with closing(Database(config.database_url)) as database:
            if database.read(is_any_running):
                raise StillRunning


@contextmanager
def _hold_database(path: Path | None) -> Iterator[None]:
    """Keep `thidua run` away from a SQLite file that nobody has open; fold its log into it."""
    with ExitStack() as stack:
        if path is not None and path.exists():
            try:
                stack.enter_context(lock_sqlite_file(path))
                with closing(sqlite3.connect(path, timeout=0, isolation_level=None)) as connection:
                    connection.execute("PRAGMA locking_mode = EXCLUSIVE")
                    connection.execute("BEGIN EXCLUSIVE")
            except AlreadyServed:
                raise StillRunning from None
            except sqlite3.DatabaseError as error:
                if error.sqlite_errorcode == sqlite3.SQLITE_BUSY:
                    raise StillRunning from None
                if not is_damage(error):  # a damaged file is worth saving, too
                    raise OSError(f"{path}: {error}") from None
        yield


def _copy_originals(journal: Journal, incoming: Path, told: Told) -> None:
    _discard(incoming)
    # Ballots' keys come last: a kill should leave no copy of one that the count cannot destroy.
    names = sorted(_list_files(journal.source, journal.parts), key=_is_key)
    try:
        for done, name in enumerate(names, 1):
            _copy_file(journal.source / name, incoming, name)
            told(done, len(names))
        for folder, _, _ in os.walk(incoming):
            sync_folder(Path(folder))
        if not _is_copied(journal, incoming):  # a command has written meanwhile
            raise StillRunning  # noqa: TRY301
    except BaseException:
        _discard(incoming)
        raise


def _copy_file(original: Path, incoming: Path, name: Path) -> None:
    copy = incoming / name
    for folder in reversed(name.parents):
        (incoming / folder).mkdir(0o700, exist_ok=True)
    if original.is_symlink():
        copy.symlink_to(original.resolve())
        return
    with original.open("rb") as reading, copy.open("wb") as writing:
        shutil.copyfileobj(reading, writing)
        writing.flush()
        os.fsync(writing.fileno())
    shutil.copystat(original, copy)


def _is_copied(journal: Journal, *folders: Path) -> bool:
    """Tell whether each file of the source is in one of these folders, byte for byte."""
    filecmp.clear_cache()
    return all(
        any(_is_same(journal.source / name, folder / name) for folder in folders)
        for name in _list_files(journal.source, journal.parts)
    )


def _is_same(original: Path, copy: Path) -> bool:
    if original.is_symlink():
        return copy.is_symlink()
    return copy.is_file() and filecmp.cmp(original, copy, shallow=False)


def _refuse_if_changed(journal: Journal, target: Path) -> None:
    """Raise SourceChanged if the source was written to between two attempts."""
    is_usable = (journal.source / journal.anchor).exists()
    if is_usable and not _is_copied(journal, target / _INCOMING, target):
        raise SourceChanged(journal.source, target)


def _replace_originals(journal: Journal, target: Path) -> None:
    incoming = target / _INCOMING
    for part in journal.parts:
        if os.path.lexists(incoming / part):
            _remove_if_empty(target / part)
            (incoming / part).rename(target / part)
    _remove_if_empty(incoming)
    sync_folder(target)
    anchor = journal.source / journal.anchor
    with suppress(FileNotFoundError):
        anchor.unlink()
        sync_folder(anchor.parent)
    for name in _list_files(journal.source, journal.parts):
        _delete_file(journal.source / name)


def _list_files(folder: Path, parts: list[Path]) -> list[Path]:
    """List the files and links in these parts of a folder, relative to it, without lock files."""
    files = []
    waiting = list(parts)
    while waiting:
        path = folder / (name := waiting.pop())
        if path.is_dir() and not path.is_symlink():
            waiting += [name / child.name for child in path.iterdir()]
        elif os.path.lexists(path) and not name.name.endswith(SERVED_SUFFIX):
            files.append(name)
    return files


def _is_key(path: Path) -> bool:
    return bool(_BALLOT_KEY.fullmatch(path.name))


def _delete_file(path: Path) -> None:
    """Delete a file; overwrite a ballot's key first, as its count would."""
    if _is_key(path) and not path.is_symlink():
        with path.open("r+b") as file:
            file.write(os.urandom(path.stat().st_size))
            file.flush()
            os.fsync(file.fileno())
    path.unlink()


def _discard(incoming: Path) -> None:
    for name in _list_files(incoming, [Path()]):
        _delete_file(incoming / name)
    _remove_if_empty(incoming)


def _remove_if_empty(folder: Path) -> None:
    """Remove a folder that holds nothing but folders and lock files."""
    if folder.is_dir() and not _list_files(folder, [Path()]):
        shutil.rmtree(folder)
