"""Counting at its edges: once, whole, in time, whoever else is at it, whatever was touched."""

import json
from collections import Counter
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import psycopg
import pytest
from sqlalchemy import event
from sqlalchemy.exc import DBAPIError

from bot.jobs.vote_counting import VoteCounter
from models.record.tables import RecordEntry
from models.shared.messaging_tables import Inbox, Letter
from models.voting.actions.counting import close_due
from models.voting.actions.open_votes import extend_vote
from models.voting.actions.restored_votes import stop_restored_votes
from models.voting.queries.running import open_votes
from models.voting.refusals import KeysUnavailable, VoteClosed, VotesMissing
from models.voting.rules.motion import Absent, MotionKind, MotionTerms, QuorumOn, VotingForm
from models.voting.tables import RESTORED, Ballot, Elector, Envelope, MotionState, Turnout
from tests.databases import POSTGRES
from tests.secrecy.processes import at_once
from tests.secrecy.town import HALF, MORNING, VotingInstallation, letters
from tests.voting.room import Room
from tests.voting.sessions import USUAL, SessionDriver

UNITS = 9
TWO_THIRDS = MotionTerms(HALF.thresholds, quorum=(2, 3), quorum_on=QuorumOn.CAST)


@pytest.fixture
def town(either_url, tmp_path):
    new_town = VotingInstallation(either_url, tmp_path / "keys", units=UNITS)
    yield new_town
    new_town.close()


@pytest.fixture
def pg(postgresql_url, tmp_path):
    new_town = VotingInstallation(postgresql_url, tmp_path / "keys", units=UNITS)
    yield new_town
    new_town.close()


def voted(town, count=UNITS, **more):
    """A vote that so many units have cast in; its id."""
    motion_id = town.poll(letters(3), **more)
    for number in range(count):
        town.cast(motion_id, number, f"o{number % 3}")
    return motion_id


def entries(town, kind):
    return [entry for entry in town.rows(RecordEntry) if entry.kind == kind]


# -- once -----------------------------------------------------------------------------------------


async def test_it_is_counted_when_its_time_is_over_and_only_once(town):
    motion_id = voted(town)
    town.now = town.motion(motion_id).closes_at - timedelta(microseconds=1)
    assert await town.tick() == 0
    town.now += timedelta(microseconds=1)
    assert await town.tick() == 1
    assert await town.tick() == 0
    assert not town.count(motion_id)
    town.close_early(motion_id)

    assert town.motion(motion_id).state is MotionState.CLOSED
    assert len(entries(town, "closed")) == 1
    assert len(town.rows(Ballot)) == len(town.rows(Turnout)) == UNITS
    assert town.rows(Envelope) == []


def test_a_missing_vote_prevents_an_early_count(town):
    motion_id = voted(town, UNITS - 2)
    with pytest.raises(VotesMissing) as caught:
        town.close_early(motion_id)
    assert caught.value.missing == 2
    for number in range(UNITS - 2, UNITS):
        town.cast(motion_id, number, "o1")
    town.close_early(motion_id)
    assert town.motion(motion_id).state is MotionState.CLOSED


def test_an_absent_unit_does_not_delay_a_count_among_those_present(town):
    motion_id = voted(town, UNITS - 1)

    def absent(session):
        motion = session.get_one(type(town.motion(motion_id)), motion_id)
        motion.terms = {**motion.terms, "absent": Absent.NONE.value}
        for number, (_, unit) in enumerate(town.leaders):
            session.get_one(Elector, (motion_id, unit)).present = number < UNITS - 1

    town.do(absent)
    town.close_early(motion_id)
    assert town.motion(motion_id).state is MotionState.CLOSED


async def test_too_few_make_it_void_and_what_they_cast_stays_unread(town):
    motion_id = voted(town, 5, terms=TWO_THIRDS)
    town.now += timedelta(minutes=61)
    await town.tick()

    motion = town.motion(motion_id)
    assert (motion.state, motion.void_why) == (MotionState.VOID, "no_quorum")
    assert town.rows(Ballot) == town.rows(Turnout) == town.rows(Envelope) == []
    assert town.keys.list_seals() == []
    assert len(entries(town, "void")) == 1


def test_everybody_is_told_once_that_it_is_counted(town):
    motion_id = voted(town)
    town.now += timedelta(minutes=61)
    for _ in range(2):
        town.count(motion_id)
    kinds = Counter(letter.kind for letter in town.rows(Letter))
    assert kinds["ballot-results"] == UNITS


# -- at one moment --------------------------------------------------------------------------------


def test_several_closers_at_one_moment_count_once(town):
    motion_id = voted(town)
    town.now += timedelta(minutes=61)
    town.database.engine.dispose()

    def close(number):
        here = VotingInstallation(town.url, town.keys.root, seed=number)
        here.now = town.now
        try:
            if number % 2:
                here.close_early(motion_id)
                return None
            return here.count(motion_id)
        finally:
            here.close()

    outcomes = at_once(6, close)

    assert not any(isinstance(outcome, type) for outcome in outcomes), outcomes
    assert outcomes.count(True) <= 1
    assert len(entries(town, "closed")) == 1
    assert len(town.rows(Ballot)) == UNITS


def test_a_count_that_races_with_votes_loses_none_that_was_acknowledged(town):
    for _ in range(3):
        motion_id = voted(town, 2)
        town.database.engine.dispose()

        def act(number, motion_id=motion_id):
            here = VotingInstallation(town.url, town.keys.root, seed=number + 50)
            here.now = town.now
            try:
                if number == UNITS:
                    here.now += timedelta(minutes=61)
                    return here.count(motion_id)
                told = []
                for _ in range(4):
                    try:
                        told.append(here.cast(motion_id, number, "o1"))
                    except VoteClosed:
                        break
                return told
            finally:
                here.close()

        outcomes = at_once(UNITS + 1, act)

        assert outcomes[-1] is True
        turnout = {turnout.unit_id: turnout for turnout in town.rows(Turnout, motion_id=motion_id)}
        for number, told in enumerate(outcomes[:-1]):
            assert not isinstance(told, type), told
            if told:
                assert turnout[town.leaders[number][1]].fingerprint == told[-1]
        assert len(town.rows(Ballot, motion_id=motion_id)) == len(turnout)
        town.now += timedelta(hours=2)


# -- in time --------------------------------------------------------------------------------------


async def test_midnight_of_the_last_day_of_the_year(town):
    """23:59:59 of 31 December in Vietnam, on a server that counts in UTC."""
    town.now = datetime(2026, 12, 31, 16, 0, tzinfo=UTC)
    motion_id = town.draft(letters(3))
    town.open(motion_id, minutes=60)

    def to_the_second(session):
        closes_at = datetime(2026, 12, 31, 16, 59, 59, tzinfo=UTC)
        session.get_one(type(town.motion(motion_id)), motion_id).closes_at = closes_at

    town.do(to_the_second)
    for number in range(UNITS):
        town.cast(motion_id, number, "o1", at=datetime(2026, 12, 31, 16, 59, 58, tzinfo=UTC))
    town.now = datetime(2026, 12, 31, 16, 59, 59, tzinfo=UTC)
    with pytest.raises(VoteClosed):
        town.cast(motion_id, 1, "o2")
    assert await town.tick() == 1

    entry = json.loads(entries(town, "closed")[0].body)
    assert entry["year"] == 2026
    assert entry["at"] == "2026-12-31T16:59:59+00:00"
    assert town.motion(motion_id).result["votes"]["o1"] == UNITS


async def test_a_clock_that_steps_back_reopens_nothing(town):
    motion_id = voted(town)
    town.now += timedelta(minutes=61)
    await town.tick()
    town.now -= timedelta(hours=5)

    with pytest.raises(VoteClosed):
        town.cast(motion_id, 1, "o2")
    with pytest.raises(VoteClosed):
        town.by_head(extend_vote, motion_id, town.now + timedelta(hours=9))
    assert await town.tick() == 0
    assert len(entries(town, "closed")) == 1


def waiting(town, received_at):
    """A press that was written down then and is not served yet; how to serve it."""

    def work(session):
        session.add(Inbox(update_id=77, lane=5, received_at=received_at, body="{}"))

    def served(session):
        session.get_one(Inbox, 77).done_at = town.now

    town.do(work)
    return lambda: town.do(served)


async def test_a_press_that_came_in_time_is_served_before_the_count(town):
    motion_id = voted(town)
    town.now = town.motion(motion_id).closes_at
    serve = waiting(town, town.now - timedelta(seconds=1))
    assert await town.tick() == 0
    assert town.cast(motion_id, 3, "o2", at=town.now - timedelta(seconds=1))
    serve()
    assert await town.tick() == 1


async def test_a_press_that_came_too_late_holds_nothing_up(town):
    motion_id = voted(town)
    town.now = town.motion(motion_id).closes_at
    waiting(town, town.now)
    assert await town.tick() == 1


async def test_the_count_waits_for_pending_updates_only_for_a_limited_time(town):
    clock = VoteCounter(town.database, town.keys, town.clock, presence=None)
    motion_id = voted(town)
    town.now = town.motion(motion_id).closes_at
    waiting(town, town.now - timedelta(seconds=1))
    assert await clock.count_due_votes() == 0
    town.now += open_votes.LATE_UPDATES
    assert await clock.count_due_votes() == 1


async def test_after_an_outage_what_was_written_down_in_time_is_served_first(town):
    """The machine was off at closing time and for an hour; a press was in the inbox already."""
    motion_id = voted(town)
    town.now = town.motion(motion_id).closes_at + timedelta(hours=1)
    serve = waiting(town, town.motion(motion_id).closes_at - timedelta(seconds=1))
    clock = VoteCounter(town.database, town.keys, town.clock, presence=None)
    assert await clock.count_due_votes() == 0
    serve()
    assert await clock.count_due_votes() == 1


# -- keys -----------------------------------------------------------------------------------------


async def test_a_lost_key_makes_it_void_and_says_so(town):
    motion_id = voted(town)
    (town.keys.root / f"{town.motion(motion_id).seal}.key").unlink()
    town.now += timedelta(minutes=61)
    await town.tick()

    motion = town.motion(motion_id)
    assert (motion.state, motion.void_why) == (MotionState.VOID, "key_lost")
    assert town.rows(Envelope) == []
    assert json.loads(entries(town, "void")[0].body)["facts"]["why"] == "key_lost"


async def test_a_store_that_is_away_is_waited_for(town):
    motion_id = voted(town)
    town.now += timedelta(minutes=61)
    away = town.keys.root.rename(town.keys.root.with_name("away"))
    clock = VoteCounter(town.database, town.keys, town.clock, presence=None)

    with pytest.raises(KeysUnavailable):
        town.close_early(motion_id)
    assert await clock.count_due_votes() == 0
    assert town.motion(motion_id).state is MotionState.OPEN
    away.rename(town.keys.root)
    assert await clock.count_due_votes() == 1
    assert len(town.rows(Ballot)) == UNITS


async def test_a_key_that_could_not_be_destroyed_is_destroyed_later(town, monkeypatch):
    motion_id = voted(town)
    town.now += timedelta(minutes=61)

    def fails(*_):
        raise OSError(5, "no")

    with monkeypatch.context() as patched:
        patched.setattr("bot.key_places.ballot_key_store.shred", fails)
        assert await town.tick() == 1
    assert town.keys.list_seals() == [town.motion(motion_id).seal]
    await town.tick()
    assert town.keys.list_seals() == []


# -- meddling -------------------------------------------------------------------------------------


async def test_an_envelope_that_was_damaged_is_an_invalid_ballot(town):
    motion_id = voted(town)

    def damage(session):
        session.get_one(Envelope, (motion_id, town.leaders[4][1])).sealed = b"x" * 560

    town.do(damage)
    town.now += timedelta(minutes=61)
    await town.tick()

    result = town.motion(motion_id).result
    assert (result["valid"], result["invalid"]) == (UNITS - 1, 1)
    numbers = {int(ballot.rid, 16) for ballot in town.rows(Ballot)}
    assert min(numbers) > 2**64  # the number of a damaged one does not tell its place


async def test_a_copied_envelope_counts_once(town):
    motion_id = voted(town)

    def copy(session):
        one = session.get_one(Envelope, (motion_id, town.leaders[4][1]))
        session.get_one(Envelope, (motion_id, town.leaders[5][1])).sealed = one.sealed

    town.do(copy)
    town.now += timedelta(minutes=61)
    await town.tick()

    result = town.motion(motion_id).result
    assert (result["valid"], result["invalid"]) == (UNITS - 1, 1)
    assert len(town.rows(Ballot)) == UNITS


# -- a database in trouble ------------------------------------------------------------------------


@pytest.mark.parametrize(
    "words", ["DELETE FROM envelope", "INSERT INTO ballot", "INSERT INTO recordentry", "commit"]
)
async def test_postgresql_gone_in_the_middle_of_a_count(pg, words):
    """Nothing is counted, or all of it; the next count begins anew."""
    town = pg
    motion_id = voted(town)
    town.now += timedelta(minutes=61)
    engine = town.database.engine

    ended = []

    def end(connection):
        ended.append(connection)
        pid = connection.connection.driver_connection.info.backend_pid
        with psycopg.connect(POSTGRES, autocommit=True) as admin:
            admin.execute("SELECT pg_terminate_backend(%s)", [pid])

    def die(connection, _cursor, statement, *_):
        if words in statement and not ended:
            end(connection)

    def die_at_commit(connection):
        if not ended:
            end(connection)

    if words == "commit":
        event.listen(engine, "commit", die_at_commit)
    else:
        event.listen(engine, "before_cursor_execute", die)
    with pytest.raises(DBAPIError):
        town.count(motion_id)

    assert town.motion(motion_id).state is MotionState.OPEN
    assert len(town.rows(Envelope)) == UNITS
    assert town.rows(Ballot) == []
    assert town.keys.list_seals() != []
    assert await town.tick() == 1
    assert len(town.rows(Ballot)) == UNITS
    assert town.keys.list_seals() == []


def test_a_named_vote_is_counted_by_name(town):
    motion_id = town.poll(kind=MotionKind.DOCUMENT, form=VotingForm.OPEN)
    for number in range(UNITS):
        town.cast(motion_id, number, "yes" if number else "no")
    town.now = MORNING + timedelta(minutes=61)
    assert town.count(motion_id)
    facts = json.loads(entries(town, "closed")[0].body)["facts"]
    assert [vote["marks"] for vote in facts["votes"].values()].count(["no"]) == 1


def test_a_vote_from_a_backup_is_void_although_every_unit_has_voted(flat):
    sitting = SessionDriver(flat)
    motion_id = sitting.add(form=VotingForm.OPEN)
    sitting.open()
    sitting.cast_all(motion_id, *["yes"] * 8)
    closes_at = sitting.motion(motion_id).closes_at
    flat.do(lambda session: stop_restored_votes(session, flat.clock()))

    flat.do(lambda session: close_due(session, flat.keys, motion_id, closes_at))

    motion = sitting.motion(motion_id)
    assert (motion.state, motion.void_why, motion.result) == (MotionState.VOID, RESTORED, {})


async def test_a_secret_vote_in_a_full_room_is_counted_without_a_single_ballot(flat):
    room = Room(flat)
    SessionDriver.everybody_joins(room)
    motion_id = room.add(terms=replace(USUAL, quorum_on=QuorumOn.PRESENCE))
    room.open()

    motion = await room.run_out(motion_id)

    assert motion.state is MotionState.CLOSED
    assert motion.result["votes"] == {"yes": 0, "no": 0, "abstain": 0}
