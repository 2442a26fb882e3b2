"""Makes and verifies backups. They hold everything but secret ballots that are not counted yet."""

from contextlib import suppress
from pathlib import Path

from bot.backups.archive import DATABASE, Contents, open_sqlite, read_archive, write_archive
from bot.backups.database_copy import Told
from bot.backups.snapshot import (
    copy_database,
    erase_envelopes,
    measure_database,
    open_with_newest_schema,
)
from bot.backups.temp_folders import make_scratch, remove_leftovers
from bot.config import Config
from bot.database import Database
from bot.files.store import Store, sync_folder
from bot.storage.disk_space import FULL_BELOW, measure_folder, measure_free
from bot.system.refusals import BackupExists, NoRoomForBackup
from models.schema import list_known_files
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
    remove_leftovers(path.parent)
    estimate = measure_database(database)
    if measure_free(path.parent) < estimate:  # not even the database's copy would fit
        needed = 2 * estimate + measure_folder(config.files_dir) + reserve
        raise NoRoomForBackup(path.parent, _to_megabytes(needed))
    with make_scratch(path.parent) as folder:
        copy = folder / DATABASE
        unfinished = folder / "unfinished.tar"
        copy_database(database, copy, told)  # first: a file is stored before a row refers to it
        erase_envelopes(copy)
        with open_sqlite(copy) as copied, open_with_newest_schema(copied, path.parent) as current:
            known = current.read(list_known_files)
        files = _list_intact(store, sorted(known), told)
        size = copy.stat().st_size + sum(
            store.get_path(file_hash).stat().st_size for file_hash in files
        )
        if measure_free(folder) < size + reserve:
            needed = copy.stat().st_size + size + reserve
            raise NoRoomForBackup(path.parent, _to_megabytes(needed))
        write_archive(unfinished, copy, store, files, told)
        contents = read_archive(unfinished, copy, told)
        unfinished.rename(path)
    sync_folder(path.parent)
    return len(contents.files), len(contents.missing)


def verify_backup(path: Path, told: Told) -> Contents:
    """Check a backup as restoring it would. Raises NotABackup, DamagedBackup, NewerDatabase."""
    with make_scratch(None) as folder:
        return read_archive(path, folder / DATABASE, told)


def _to_megabytes(size: int) -> int:
    """Round up, and leave room for the archive's headers."""
    return size // 10**6 + 2


def _list_intact(store: Store, hashes: list[str], told: Told) -> list[str]:
    """Leave out files that are gone or damaged: one of them must not spoil the whole backup."""
    intact = []
    for done, file_hash in enumerate(hashes, 1):
        told(done, len(hashes))
        with suppress(FileLost):
            store.get(file_hash)
            intact.append(file_hash)
    return intact
