"""Restores an installation from a backup. Nothing is written until all of it is checked."""

from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path

from sqlalchemy import inspect
from sqlmodel import Session

from bot.backups.archive import DATABASE, extract_files, open_sqlite, read_archive
from bot.backups.database_copy import Told, is_empty, move_into
from bot.backups.sign_outs import repeat_sign_outs
from bot.backups.temp_folders import make_scratch
from bot.backups.zalo_codes import drop_expired_codes
from bot.config import Config
from bot.files.store import Store, sync_folder
from bot.system.refusals import DatabaseInUse, IncompleteBackup
from models.reminders.actions.absence import announce_restore, record_restore
from models.voting.actions.restored_votes import stop_restored_votes


@dataclass(frozen=True, slots=True)
class Restored:
    """What the operator must know after a restore."""

    stopped_votes: int
    sign_outs_until: datetime
    """Later sign-outs and handovers may have been undone."""


def restore_backup(
    config: Config, path: Path, now: datetime, told: Told, *, allow_missing_files: bool = False
) -> Restored:
    """Restore into an empty database.

    The database comes last and in one step, so a restore that is killed can simply be repeated.
    Raises NotABackup, DamagedBackup, IncompleteBackup, DatabaseInUse, NewerDatabase.
    """
    target = config.sqlite_path
    if target is not None and _is_in_use(target):
        raise DatabaseInUse(str(target))
    with make_scratch((target or config.files_dir).parent) as folder:
        copy = folder / DATABASE
        missing = read_archive(path, copy, told).missing
        if missing and not allow_missing_files:
            raise IncompleteBackup(path, len(missing))
        extract_files(path, Store(config.files_dir), told)
        with open_sqlite(copy) as copied:
            restored = copied.do(partial(_account_for_loss, config=config, backup=path, now=now))
            if target is None:
                move_into(copied, config.database_url, told)
        if target is not None:
            _put_in_place(copy, target)
    return restored


def _account_for_loss(session: Session, config: Config, backup: Path, now: datetime) -> Restored:
    """Record and announce the lost time, and stop what it may have changed."""
    restore = record_restore(session, now)
    sign_outs_until = repeat_sign_outs(session, config, backup, restore)
    announce_restore(session, restore)
    drop_expired_codes(session, restore)
    return Restored(len(stop_restored_votes(session, now)), sign_outs_until)


def _is_in_use(path: Path) -> bool:
    """Tell whether the database at `path` has clusters; one without any may be replaced."""
    if not path.exists():
        return False
    with open_sqlite(path) as there:
        return there.read(_has_clusters)


def _has_clusters(session: Session) -> bool:
    connection = session.connection()
    return inspect(connection).has_table("cluster") and not is_empty(connection)


def _put_in_place(copy: Path, target: Path) -> None:
    for end in ("-wal", "-shm"):
        target.with_name(target.name + end).unlink(missing_ok=True)
    copy.replace(target)
    sync_folder(target.parent)
