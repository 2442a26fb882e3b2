"""Makes and verifies backups. They hold everything but the keys of secret ballots."""

import shutil
from contextlib import suppress
from pathlib import Path

from bot.backups.archive import DATABASE, Contents, open_sqlite, read_archive, write_archive
from bot.backups.database_copy import Told
from bot.backups.snapshot import copy_database, open_with_newest_schema
from bot.backups.temp_folders import make_scratch
from bot.config import Config
from bot.database import Database
from bot.disk_space import FULL_BELOW
from bot.files.store import Store, sync_folder
from bot.refusals import BackupExists, NoRoomForBackup
from models.schema import known_files
from models.shared.refusals import FileLost


def back_up(
    config: Config, database: Database, path: Path, told: Told, reserve: int = FULL_BELOW
) -> tuple[int, int]:
    """Write a backup while the program runs on; return how many files it holds and lacks.

    It keeps the schema that the database has, so the version that wrote that can restore it. It
    gets its name only after it has been read back and checked, and it leaves `reserve` bytes of the
    disk free. Raises BackupExists, DamagedDatabase, NewerDatabase, NoRoomForBackup, DamagedBackup.
    """
    if path.exists():
        raise BackupExists(path)
    store = Store(config.files_dir)
    with make_scratch(path.parent) as folder:
        copy = folder / DATABASE
        unfinished = folder / "unfinished.tar"
        copy_database(database, copy, told)  # first: a file is stored before a row refers to it
        with open_sqlite(copy) as copied, open_with_newest_schema(copied, path.parent) as current:
            known = current.do(known_files)
        files = _list_intact(store, sorted(known), told)
        size = copy.stat().st_size + sum(
            store.path_of(file_hash).stat().st_size for file_hash in files
        )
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


def _list_intact(store: Store, hashes: list[str], told: Told) -> list[str]:
    """Leave out files that are gone or damaged: one of them must not spoil the whole backup."""
    intact = []
    for done, file_hash in enumerate(hashes, 1):
        told(done, len(hashes))
        with suppress(FileLost):
            store.get(file_hash)
            intact.append(file_hash)
    return intact
