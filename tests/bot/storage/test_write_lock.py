"""In the program only the queue writes, and whoever only looks needs no write lock."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import asyncio
import sqlite3
import time
from contextlib import closing, contextmanager

import pytest

from bot.backups.nightly import list_backups
from bot.backups.ownership import load_stored_mark
from bot.backups.schedule import back_up_if_due
from bot.backups.sign_outs import SignOutWatch
from bot.config import load_config
from bot.database import Database
from bot.jobs.unattended_votes import settle_unattended_votes
from tests.bot.cli_helpers import ROSTER, filled, place, run  # noqa: F401
from tests.databases import CLUSTER
from tests.stage import MONDAY


@pytest.fixture
def config(filled, monkeypatch):
    """An installation whose connections do not wait for the write lock."""
    monkeypatch.setattr("bot.database.BUSY_MILLISECONDS", 0)
    return load_config()


@pytest.fixture
def database(config):
    with closing(Database(config.database_url)) as opened:
        yield opened


@contextmanager
def hold_write_lock(config):
    with closing(sqlite3.connect(config.sqlite_path, isolation_level=None)) as other:
        other.execute("BEGIN IMMEDIATE")
        yield


def run_backup_jobs(config, database):
    SignOutWatch(config, database).check(MONDAY)
    back_up_if_due(config, database, MONDAY, lambda _done, _whole: None)


@pytest.mark.parametrize(
    "words",
    [
        ("status",),
        ("doctor",),
        ("person", "Sơn"),
        ("consent",),
        ("files", "report"),
        ("cluster", "export", CLUSTER, "--year", 2026),
        ("cluster", "import", ROSTER, "--check"),
        ("criteria", "export", "--cluster", CLUSTER, "--year", 2026),
    ],
    ids=lambda words: " ".join(map(str, words[:2])),
)
def test_a_command_that_looks_says_the_same_beside_a_writer(config, monkeypatch, words):
    monkeypatch.setattr("bot.storage.disk_space.measure_free", lambda _path: 10**10)
    with hold_write_lock(config):
        beside = run(*words)
    alone = run(*words)

    assert (beside.exit_code, beside.stdout) == (alone.exit_code, alone.stdout)
    assert alone.stdout


def test_a_backup_and_a_record_are_written_beside_a_writer(config):
    with hold_write_lock(config):
        results = [run("backup", "a.tar"), run("record", "export", CLUSTER, 2026)]

    assert [result.exit_code for result in results] == [0, 0]


def test_a_command_that_writes_says_that_the_database_is_locked(config):
    with hold_write_lock(config):
        refused = run("admin")

    assert refused.exit_code == 1
    assert "keeps the database locked" in refused.stderr
    assert run("admin").exit_code == 0


async def test_jobs_with_nothing_to_store_work_beside_a_writer(config, database):
    SignOutWatch(config, database).check(MONDAY)  # stores the installation's mark

    with hold_write_lock(config):
        run_backup_jobs(config, database)
        await settle_unattended_votes(database, lambda: MONDAY)

    assert len(list_backups(config, database, MONDAY)) == 1


async def test_the_mark_is_stored_however_busy_the_queue_is(config, database):
    jobs = asyncio.create_task(asyncio.to_thread(run_backup_jobs, config, database))

    async def keep_queue_busy():
        while not jobs.done():
            await database.run(lambda _session: time.sleep(0.02))

    await asyncio.gather(jobs, *(keep_queue_busy() for _ in range(6)))

    [backup] = list_backups(config, database, MONDAY)
    assert backup.mark == database.read(load_stored_mark).mark
