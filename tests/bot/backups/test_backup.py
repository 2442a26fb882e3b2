"""Everything in one file and back, and from one kind of database to the other."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import tarfile
import uuid
from contextlib import closing
from datetime import timedelta
from decimal import Decimal

import pytest
from sqlalchemy import select

from bot import verify
from bot.backups.create import back_up
from bot.backups.database_copy import move_into
from bot.backups.restore import restore_backup
from bot.database import Database
from bot.files.store import Store
from bot.jobs.vote_counting import VoteCounter
from bot.key_places.ballot_key_store import KeyStore
from bot.system.refusals import DatabaseInUse, NotABackup
from handlers.record.record import serialize_export
from handlers.toolkit.i18n import translator
from models.people.actions.roster import assign_target
from models.people.tables import Cluster, Unit
from models.shared.messaging_tables import HEARTBEAT, Lease
from models.voting.queries.outcome.record import export_record
from models.voting.tables import RESTORED, Envelope, Motion, MotionState
from tests.bot.backups.backup_helpers import ANNOUNCING, config_of, flat, rows_of, unheard, vote_on  # noqa: F401 - fixtures
from tests.databases import PostgresTemplate
from tests.stage import Stage


@pytest.fixture
def empty_postgresql(postgresql_template):
    name = f"thidua_{uuid.uuid4().hex[:8]}"
    PostgresTemplate._admin(f"CREATE DATABASE {name}")
    yield PostgresTemplate._url(name)
    PostgresTemplate._admin(f"DROP DATABASE {name} WITH (FORCE)")


def foreign_keys_of(database):
    query = "SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'f'"
    with database.engine.connect() as connection:
        return sorted(connection.exec_driver_sql(query))


async def test_a_backup_made_while_it_runs_is_restored_elsewhere(flat, tmp_path):
    (_, secret, named, paper), now = vote_on(flat), flat.clock()
    flat.store.put(b"sent, and then not taken")
    flat.do(lambda session: session.add(Lease(name=HEARTBEAT, owner="", until=now)))
    path = tmp_path / "thidua.tar"
    assert back_up(config_of(flat), flat.database, path, unheard) == (1, 0)

    assert path.stat().st_mode & 0o777 == 0o600
    with tarfile.open(path) as archive:
        assert archive.getnames() == ["manifest.json", "thidua.db", f"files/{paper[:2]}/{paper}"]
    there = config_of(flat, tmp_path / "there")
    assert restore_backup(there, path, now, unheard).stopped_votes == 2

    assert Store(there.files_dir).get(paper) == b"what is voted on"
    changed = ("motion", "envelope", "recordentry", "mark", "alarm", "audit", *ANNOUNCING)
    restored = Database(there.database_url)
    assert restored.do(lambda session: session.get(Lease, HEARTBEAT)) is None
    restored.close()
    assert rows_of(there.database_url, *changed) == rows_of(flat.url, *changed)
    with pytest.raises(DatabaseInUse):
        restore_backup(there, path, now, unheard)
    await the_clock_counts_no_restored_vote(there, secret, named, now, tmp_path)


def test_a_backup_holds_no_trace_of_an_envelope(flat, tmp_path):
    vote_on(flat)
    envelopes = [row.sealed for row in flat.rows(Envelope)]
    back_up(config_of(flat), flat.database, tmp_path / "a.tar", unheard)
    content = (tmp_path / "a.tar").read_bytes()

    assert [sealed[:32] in content for sealed in envelopes] == [False] * 8
    assert [row.sealed for row in flat.rows(Envelope)] == envelopes


async def the_clock_counts_no_restored_vote(there, secret, named, now, folder):
    """They wait for the head, and the record is still in order."""
    database = Database(there.database_url)
    before = database.do(lambda session: session.get(Motion, secret))
    later = before.closes_at + timedelta(seconds=150)
    counting = VoteCounter(database, KeyStore(there.keys_dir), lambda: later, presence=None)
    assert before.state is MotionState.OPEN
    assert await counting.count_due_votes() == 0
    motions = database.do(
        lambda session: [session.get(Motion, motion_id) for motion_id in (secret, named)]
    )
    (folder / "record.json").write_bytes(
        serialize_export(
            database.do(lambda s: export_record(s, s.get(Cluster, before.cluster_id), 2026, now))
        )
    )
    database.close()

    assert [motion.void_why for motion in motions] == [RESTORED, RESTORED]
    assert verify.main(["verify", str(folder / "record.json")]) == 0


def test_half_a_backup_changes_nothing_and_a_whole_one_needs_no_ballots(sqlite_url, tmp_path):
    stage = Stage(sqlite_url)
    there, whole, half = (
        config_of(stage, tmp_path / "there"),
        tmp_path / "a.tar",
        tmp_path / "b.tar",
    )
    back_up(config_of(stage), stage.database, whole, unheard)
    stage.database.close()
    for content in (b"no archive", whole.read_bytes()[:200_000]):
        half.write_bytes(content)
        with pytest.raises(NotABackup):
            restore_backup(there, half, stage.clock(), unheard)
    assert not there.sqlite_path.exists()

    assert restore_backup(there, whole, stage.clock(), unheard).stopped_votes == 0
    assert rows_of(there.database_url, *ANNOUNCING) == rows_of(sqlite_url, *ANNOUNCING)


def test_an_installation_moves_to_postgresql_and_goes_on(sqlite_url, empty_postgresql):
    stage = Stage(sqlite_url)
    sitting = vote_on(stage)[0]
    steps = []
    with closing(Database(empty_postgresql)) as target:
        target.upgrade()
        with target.engine.begin() as connection:  # as a migration or an operator may name one
            rename = "ALTER TABLE hallcode RENAME CONSTRAINT fk_hallcode_meeting_id TO another"
            connection.exec_driver_sql(rename)
        keys = foreign_keys_of(target)
    rows = move_into(stage.database, empty_postgresql, lambda *step: steps.append(step))

    assert steps[-1] == (rows, rows)
    assert rows_of(empty_postgresql) == rows_of(sqlite_url)
    with pytest.raises(DatabaseInUse) as told:
        move_into(stage.database, empty_postgresql, unheard)
    assert "postgres" in told.value.describe(translator("vi"))
    stage.database.close()
    stage.database = Database(empty_postgresql)
    assert foreign_keys_of(stage.database) == keys
    unit = stage.do(lambda s: s.exec(select(Unit.id).limit(1)).scalar_one())
    stage.do(lambda s: assign_target(s, sitting.cluster_id_in(s), 2031, unit, "I.1.2", Decimal(7)))
    stage.database.close()
