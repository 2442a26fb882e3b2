"""Nightly backups: when they are made, and which are kept."""

import asyncio
import os
import threading
from contextlib import closing
from datetime import datetime, timedelta

import pytest
from filelock import FileLock

from bot.backups import schedule
from bot.backups.create import verify_backup
from bot.backups.nightly import list_backups
from bot.backups.ownership import find_mark
from bot.backups.schedule import back_up_if_due, schedule_backups
from bot.database import Database
from bot.storage.disk_space import FULL_BELOW, LOW_BELOW, measure_folder
from bot.system.refusals import NoRoomForBackup
from models.shared.dates import ZONE
from tests.bot.backups.backup_damage_helpers import attach_papers
from tests.bot.backups.backup_helpers import config_of, unheard


@pytest.fixture
def config(flat, tmp_path):
    return config_of(flat).model_copy(update={"backup_dir": tmp_path / "night", "backup_keep": 2})


def at(day, hour, minute=0):
    return datetime(2026, 11, day, hour, minute, tzinfo=ZONE)


def run_at(stage, config, *moments):
    """Look for a due backup at these moments; return when the kept ones were made."""
    for now in moments:
        back_up_if_due(config, stage.database, now, unheard)
    return [backup.made_at for backup in list_backups(config, stage.database, moments[-1])]


def locate_own(stage, config, ending):
    """Return the installation's lock or its unfinished backup."""
    config.backup_dir.mkdir(exist_ok=True)
    return config.backup_dir / f".nightly-{stage.do(lambda s: find_mark(s, config))}.{ending}"


def limit_disk(monkeypatch, config, size):
    """Give BACKUP_DIR a disk with room for so many bytes beside the reserve."""

    def measure(_path):
        return LOW_BELOW + size - measure_folder(config.backup_dir)

    for module in ("create", "nightly"):
        monkeypatch.setattr(f"bot.backups.{module}.measure_free", measure)


def test_one_is_made_each_night_or_as_soon_as_the_machine_is_on_again(flat, config):
    assert list_backups(config, flat.database, at(9, 15)) == []
    assert run_at(flat, config, at(9, 15), at(9, 23), at(10, 1, 59)) == [at(9, 15)]
    assert run_at(flat, config, at(10, 2, 5), at(10, 2, 20)) == [at(10, 2, 5), at(9, 15)]
    by_hand = config.backup_dir / "nightly-before-the-upgrade.tar"
    by_hand.touch()

    assert run_at(flat, config, at(13, 8)) == [at(13, 8), at(10, 2, 5)]
    assert by_hand.exists()


def test_the_last_complete_backup_outlasts_the_incomplete_ones(flat, config):
    (paper,) = attach_papers(flat, 1)
    run_at(flat, config, at(9, 3))
    flat.store.get_path(paper).unlink()

    kept = run_at(flat, config, at(10, 3), at(11, 3), at(12, 3))
    assert kept == [at(12, 3), at(11, 3), at(9, 3)]
    assert [backup.complete for backup in list_backups(config, flat.database, at(12, 3))] == [
        False,
        False,
        True,
    ]


def test_on_a_tight_disk_the_oldest_make_room(flat, config, monkeypatch):
    config = config.model_copy(update={"backup_keep": 7})
    run_at(flat, config, at(9, 3), at(10, 3), at(11, 3))
    for day in (9, 10):
        grow(config, day, 20 * 10**6)
    limit_disk(monkeypatch, config, measure_folder(config.backup_dir))

    assert run_at(flat, config, at(12, 3)) == [at(12, 3), at(11, 3), at(10, 3)]


def test_room_is_made_even_if_the_databases_copy_would_not_fit(flat, config, monkeypatch):
    run_at(flat, config, at(9, 3), at(10, 3))
    grow(config, 9, LOW_BELOW + 10**8)
    limit_disk(monkeypatch, config, measure_folder(config.backup_dir) - LOW_BELOW)

    assert run_at(flat, config, at(11, 3)) == [at(11, 3), at(10, 3)]


def test_none_is_deleted_in_vain_and_never_the_newest_complete_one(flat, config, monkeypatch):
    (paper,) = attach_papers(flat, 1)
    run_at(flat, config, at(9, 3))
    flat.store.get_path(paper).unlink()
    run_at(flat, config, at(10, 3))
    grow(config, 9, 10**8)
    limit_disk(monkeypatch, config, measure_folder(config.backup_dir) - LOW_BELOW + FULL_BELOW)

    with pytest.raises(NoRoomForBackup):
        run_at(flat, config, at(11, 3))
    assert len(list_backups(config, flat.database, at(11, 3))) == 2

    grow(config, 10, 10**8)
    limit_disk(monkeypatch, config, measure_folder(config.backup_dir))
    assert run_at(flat, config, at(11, 3)) == [at(11, 3), at(9, 3)]


@pytest.mark.parametrize("free", [400 * 2**20, FULL_BELOW + 2 * 10**7])
def test_one_is_made_on_a_low_disk_that_pruning_cannot_help(flat, config, monkeypatch, free):
    config = config.model_copy(update={"backup_keep": 7})
    run_at(flat, config, at(9, 3), at(10, 3))
    limit_disk(monkeypatch, config, measure_folder(config.backup_dir) - LOW_BELOW + free)

    assert run_at(flat, config, at(11, 3)) == [at(11, 3), at(10, 3), at(9, 3)]


def grow(config, day, size):
    """Make a day's backup seem that large; the file is sparse."""
    (path,) = config.backup_dir.glob(f"nightly-2026-11-{day:02}-*")
    os.truncate(path, size)


def test_a_backup_dated_ahead_by_a_wrong_clock_stops_no_others(flat, config):
    assert run_at(flat, config, at(30, 3), at(9, 3)) == [at(9, 3)]


def test_none_is_made_if_switched_off_or_empty_or_made_by_another_process(flat, config, tmp_path):
    assert run_at(flat, config.model_copy(update={"backup_keep": 0}), at(9, 3)) == []
    with closing(Database(f"sqlite:///{tmp_path}/empty.db")) as empty:
        empty.upgrade()
        back_up_if_due(config, empty, at(9, 3), unheard)
    with FileLock(locate_own(flat, config, "lock")):
        assert run_at(flat, config, at(9, 3)) == []
    locate_own(flat, config, "tar").write_text("left by a killed process")

    assert run_at(flat, config, at(9, 3)) == [at(9, 3)]
    assert not locate_own(flat, config, "tar").exists()


async def test_the_scheduler_tries_again_after_a_failure(flat, config, monkeypatch, caplog):
    failures, finished = [OSError("the share is away")], threading.Event()

    def fail_once(*arguments):
        if failures:
            raise failures.pop()
        back_up_if_due(*arguments)
        finished.set()

    monkeypatch.setattr(schedule, "CHECK_EVERY", timedelta(seconds=0.2))
    monkeypatch.setattr(schedule, "back_up_if_due", fail_once)
    async with schedule_backups(config, flat.database, lambda: at(9, 3)):
        assert await asyncio.to_thread(finished.wait, 120)

    (made,) = list_backups(config, flat.database, at(9, 3))
    assert verify_backup(made.path, unheard).has_checksums
    assert "trouble where=backup" in caplog.text


async def test_stopping_gives_up_a_backup_under_way(flat, config, monkeypatch, caplog):
    began, pause = threading.Event(), threading.Event()

    def copy_for_ever(_config, _database, _path, told, reserve):
        began.set()
        while not pause.wait(0.02):
            told(0, 1)

    monkeypatch.setattr(schedule, "CHECK_EVERY", timedelta(seconds=0.2))
    monkeypatch.setattr(schedule, "back_up", copy_for_ever)
    async with schedule_backups(config, flat.database, lambda: at(9, 3)):
        assert await asyncio.to_thread(began.wait, 120)

    assert list_backups(config, flat.database, at(9, 3)) == []
    assert "trouble" not in caplog.text
    with FileLock(locate_own(flat, config, "lock"), blocking=False):
        pass
