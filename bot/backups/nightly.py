"""This installation's nightly backups in BACKUP_DIR, and which of them are deleted.

The folder is the only record of them, so what is reported is what could be restored.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from bot.backups.ownership import MARK_LENGTH, Owner
from bot.config import Config
from bot.database import Database
from bot.settings.installation_folder import is_in_installation
from bot.storage.disk_space import measure_free
from bot.system.logs import LOG
from models.shared.dates import ZONE, convert_to_local

_START = "nightly-%Y-%m-%d-%H%M%S"
_NAME = re.compile(
    r"(?P<start>nightly-\d{4}-\d\d-\d\d-\d{6})"
    rf"(-(?P<mark>[0-9a-f]{{{MARK_LENGTH}}}))?(?P<incomplete>-incomplete)?\.tar"
)
"""Up to version 0.9.5, names had no mark."""


@dataclass(frozen=True, slots=True)
class NightlyBackup:
    """A verified backup. It is not `complete` if files were missing from FILES_DIR."""

    path: Path
    made_at: datetime
    mark: str
    complete: bool


def name_backup(mark: str, now: datetime, *, complete: bool) -> str:
    """Return the file name of a nightly backup."""
    ending = "" if complete else "-incomplete"
    return f"{convert_to_local(now).strftime(_START)}-{mark}{ending}.tar"


def list_backups(config: Config, database: Database, now: datetime) -> list[NightlyBackup]:
    """List our nightly backups, newest first, without any that a wrong clock has dated ahead."""
    return list(_select_own(config, database, now))


def find_newest_backup(config: Config, database: Database, now: datetime) -> NightlyBackup | None:
    """Return our newest nightly backup, if there is any."""
    return next(_select_own(config, database, now), None)


def find_only_owners_newest(config: Config) -> NightlyBackup | None:
    """Return the newest backup without asking the database, if no other installation can own it."""
    backups = list(_read_names(config.backup_dir))
    marks = {backup.mark for backup in backups if backup.mark}
    if len(marks) > 1 or not is_in_installation(config.backup_dir):
        return None
    return max(backups, key=lambda backup: backup.made_at, default=None)


def delete_surplus_backups(config: Config, database: Database, now: datetime) -> None:
    """Delete those beyond BACKUP_KEEP, but not the newest complete one: it may hold a lost file."""
    backups = list_backups(config, database, now)
    dispensable = _list_dispensable(backups)
    for backup in backups[config.backup_keep :]:
        if backup in dispensable:
            backup.path.unlink()


def make_room(config: Config, database: Database, now: datetime, needed: int) -> bool:
    """Delete the oldest backups until `needed` bytes are free; tell whether any was deleted.

    The newest complete one stays, and none is deleted if the others together are too small.
    """
    dispensable = _list_dispensable(list_backups(config, database, now))
    lacking = needed - measure_free(config.backup_dir)
    if not 0 < lacking <= sum(backup.path.stat().st_size for backup in dispensable):
        return False
    while lacking > 0:
        oldest = dispensable.pop()
        lacking -= oldest.path.stat().st_size
        oldest.path.unlink()
        LOG.warning("backup deleted for lack of room name=%s", oldest.path.name)
    return True


def _list_dispensable(backups: list[NightlyBackup]) -> list[NightlyBackup]:
    """List all but the newest complete backup; if none is complete, all but the newest."""
    best = max(backups, key=lambda backup: (backup.complete, backup.made_at), default=None)
    return [backup for backup in backups if backup is not best]


def _select_own(config: Config, database: Database, now: datetime) -> Iterator[NightlyBackup]:
    """Yield one backup at a time, because one without a mark has to be opened."""
    backups = [backup for backup in _read_names(config.backup_dir) if backup.made_at <= now]
    if not backups:
        return
    owner = database.read(lambda session: Owner(session, config))
    for backup in sorted(backups, key=lambda backup: backup.made_at, reverse=True):
        if owner.has_made(backup.path, backup.mark):
            yield backup


def _read_names(folder: Path) -> Iterator[NightlyBackup]:
    for path in folder.glob("nightly-*.tar"):
        if name := _NAME.fullmatch(path.name):
            with suppress(ValueError):  # not a date
                made_at = datetime.strptime(name["start"], _START).replace(tzinfo=ZONE)
                mark = name["mark"] or ""
                yield NightlyBackup(path, made_at, mark, complete=not name["incomplete"])
