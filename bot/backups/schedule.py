"""Makes a backup each night, and keeps the notes of sign-outs beside the backups up to date."""

import asyncio
import threading
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import datetime, timedelta
from pathlib import Path

from filelock import FileLock, Timeout

from bot.backups.create import back_up
from bot.backups.database_copy import Told
from bot.backups.nightly import delete_surplus_backups, find_newest_backup, make_room, name_backup
from bot.backups.ownership import claim_mark
from bot.backups.sign_outs import SignOutWatch
from bot.config import Config
from bot.database import TRANSIENT, Database
from bot.storage.disk_space import LOW_BELOW
from bot.system.logs import LOG, log_error
from bot.system.refusals import NoRoomForBackup
from bot.timing.clock import Clock
from bot.timing.scheduler import Scheduler, repeat_every
from models.people.queries.members import has_any_cluster
from models.shared.dates import convert_to_local

NIGHT_HOUR = 2
CHECK_EVERY = timedelta(minutes=15)
"""Checked all day, because office computers are off at night and a failed backup is retried."""
SIGN_OUTS_EVERY = timedelta(seconds=1)
OVERDUE_AFTER = timedelta(hours=26)


def back_up_if_due(config: Config, database: Database, now: datetime, told: Told) -> None:
    """Make the backup of the last night, unless it exists or another process is making it."""
    if not config.backup_keep or not _is_due(config, database, now):
        return
    if not database.read(has_any_cluster):  # one begun by mistake must not displace real backups
        return
    mark = claim_mark(database, config, now)
    config.backup_dir.mkdir(0o700, parents=True, exist_ok=True)
    with suppress(Timeout), FileLock(config.backup_dir / f".nightly-{mark}.lock", blocking=False):
        if _is_due(config, database, now):
            _make_backup(config, database, mark, now, told)
            delete_surplus_backups(config, database, now)


@asynccontextmanager
async def run_backup_jobs(config: Config, database: Database, clock: Clock) -> AsyncIterator[None]:
    """Make nightly backups and note sign-outs for the length of a block."""
    async with schedule_backups(config, database, clock), watch_sign_outs(config, database, clock):
        yield


@asynccontextmanager
async def schedule_backups(config: Config, database: Database, clock: Clock) -> AsyncIterator[None]:
    """Make nightly backups for the length of a block; one under way at its end is given up."""
    stopping = threading.Event()

    def check_stop(_done: int, _whole: int) -> None:
        if stopping.is_set():
            raise InterruptedError

    async def run() -> None:
        with suppress(InterruptedError):
            await asyncio.to_thread(back_up_if_due, config, database, clock(), check_stop)

    scheduler = Scheduler()
    scheduler.add_job("backup", run, repeat_every(CHECK_EVERY))
    scheduler.start()
    try:
        yield
    finally:
        stopping.set()
        await scheduler.stop()


@asynccontextmanager
async def watch_sign_outs(config: Config, database: Database, clock: Clock) -> AsyncIterator[None]:
    """Note sign-outs for the length of a block, and once more at its end."""
    watch = SignOutWatch(config, database)
    with suppress(*TRANSIENT):  # then nobody can sign out either
        await asyncio.to_thread(watch.begin, clock())

    async def run() -> None:
        await asyncio.to_thread(watch.check_if_rested, clock())

    scheduler = Scheduler()
    scheduler.add_job("sign-outs", run, repeat_every(SIGN_OUTS_EVERY))
    scheduler.start()
    try:
        yield
    finally:
        await scheduler.stop()
        try:
            await asyncio.to_thread(watch.check, clock())
        except TRANSIENT as error:  # the next start notes them
            log_error("sign-outs", error)


def _is_due(config: Config, database: Database, now: datetime) -> bool:
    night = convert_to_local(now).replace(hour=NIGHT_HOUR, minute=0, second=0, microsecond=0)
    if night > now:
        night -= timedelta(days=1)
    newest = find_newest_backup(config, database, now)
    return newest is None or newest.made_at < night


def _make_backup(config: Config, database: Database, mark: str, now: datetime, told: Told) -> None:
    made = config.backup_dir / f".nightly-{mark}.tar"
    made.unlink(missing_ok=True)  # what a killed process has left
    files, missing = _prune_and_back_up(config, database, made, now, told)
    made.rename(config.backup_dir / name_backup(mark, now, complete=not missing))
    (LOG.error if missing else LOG.info)("backup files=%d missing=%d", files, missing)


def _prune_and_back_up(
    config: Config, database: Database, path: Path, now: datetime, told: Told
) -> tuple[int, int]:
    """Keep the disk from getting low if deleting old backups can; a new one matters more."""
    while True:
        try:
            return back_up(config, database, path, told, reserve=LOW_BELOW)
        except NoRoomForBackup as refusal:
            if not make_room(config, database, now, refusal.megabytes * 10**6):
                return back_up(config, database, path, told)
