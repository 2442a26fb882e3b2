"""Makes and verifies backups. They hold everything but the keys of secret ballots."""

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

from bot.backups.archive import (
    DATABASE,
    Contents,
    is_damage,
    open_sqlite,
    read_archive,
    write_archive,
)
from bot.backups.copying import Told, copy_rows
from bot.backups.scratch import make_scratch
from bot.config import Config
from bot.database import Database
from bot.disk import FULL_BELOW
from bot.files.store import Store, sync_folder
from bot.refusals import BackupExists, DamagedDatabase, NoRoomForBackup
from models.schema import known_files
from models.shared.refusals import FileLost


def back_up(
    config: Config, database: Database, path: Path, told: Told, reserve: int = FULL_BELOW
) -> tuple[int, int]:
    """Write a backup while the program runs on; return how many files it holds and lacks.

    It gets its name only after it has been read back and checked, and it leaves `reserve` bytes
    of the disk free. Raises BackupExists, DamagedDatabase, NoRoomForBackup, DamagedBackup.
    """
    if path.exists():
        raise BackupExists(path)
    store = Store(config.files_dir)
    with make_scratch(path.parent) as folder:
        copy, unfinished = folder / DATABASE, folder / "unfinished.tar"
        _copy_database(database, copy, told)  # first: a file is stored before a row refers to it
        with open_sqlite(copy) as copied:
            files = _list_intact(store, sorted(copied.do(known_files)), told)
        size = copy.stat().st_size + sum(store.path_of(each).stat().st_size for each in files)
        if shutil.disk_usage(folder).free < size + reserve:
            raise NoRoomForBackup(path.parent, (size + reserve) // 10**6 + 1)
        write_archive(unfinished, copy, store, files, told)
        contents = read_archive(unfinished, copy, told)
        unfinished.rename(path)
    sync_folder(path.parent)
    return len(contents.files), len(contents.missing)


def verify_backup(path: Path, told: Told) -> Contents:
    """Check a backup as restoring it would. Raises NotABackup, DamagedBackup, NewerDatabase."""
    with make_scratch(None) as folder:
        return read_archive(path, folder / DATABASE, told)


def _copy_database(database: Database, path: Path, told: Told) -> None:
    if not database.is_sqlite:
        with open_sqlite(path) as copied:
            copied.upgrade()
            copy_rows(database.engine, copied.engine, told)
        return
    source = Path(str(database.engine.url.database))
    try:
        with closing(sqlite3.connect(source)) as running:
            running.execute("VACUUM INTO ?", [str(path)])  # others write on meanwhile
    except sqlite3.DatabaseError as error:
        if is_damage(error):
            raise DamagedDatabase(source) from None
        raise OSError(f"{path.parent.parent}: {error}") from None


def _list_intact(store: Store, hashes: list[str], told: Told) -> list[str]:
    """Leave out files that are gone or damaged: one of them must not spoil the whole backup."""
    intact = []
    for done, each in enumerate(hashes, 1):
        told(done, len(hashes))
        try:
            store.get(each)
        except FileLost:
            continue
        intact.append(each)
    return intact
