"""What both databases must do alike."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, timezone
from decimal import Decimal

import pytest
from sqlalchemy import Date, bindparam, text
from sqlalchemy.exc import DBAPIError, StatementError
from sqlmodel import Session, col, select

from bot.database import Database
from models.announcements.tables import Announcement
from models.people.actions.roster import assign_target
from models.people.tables import Cluster, Membership, Target, Unit
from models.shared.audit import Audit, write_audit_entry
from models.shared.messaging_tables import Inbox, Lease
from models.shared.tables import copy_fields, fetch_prepared, insert_new

NOW = datetime(2026, 11, 9, 1, 30, tzinfo=UTC)


@pytest.fixture
def database(either_url):
    new_database = Database(either_url)
    yield new_database
    new_database.close()


def update(number, lane=1):
    return {
        "update_id": number,
        "lane": lane,
        "body": "{}",
        "received_at": NOW,
        "done_at": None,
    }


def test_returning_commits_and_raising_rolls_back(database):
    def write(session, number):
        insert_new(session, Inbox, **update(number))
        if number == 2:
            raise ZeroDivisionError

    database.do(lambda session: write(session, 1))
    with pytest.raises(ZeroDivisionError):
        database.do(lambda session: write(session, 2))

    assert [row.update_id for row in database.do(lambda s: s.exec(select(Inbox)).all())] == [1]


def test_a_read_stores_nothing_and_leaves_its_connection_able_to_write(database):
    def add_update(session):
        return insert_new(session, Inbox, **update(1))

    if database.is_sqlite:
        database.read(add_update)
    else:
        with pytest.raises(DBAPIError, match="read-only transaction"):
            database.read(add_update)
    assert database.read(lambda session: session.get(Inbox, 1)) is None

    database.do(add_update)
    assert database.read(lambda session: session.get_one(Inbox, 1)).lane == 1


def test_a_read_keeps_the_prepared_statements_of_its_connection(postgresql_url):
    repeated = "SELECT count(*) FROM inbox"

    def repeat_query(session):
        for _ in range(10):  # psycopg prepares a statement after its fifth run
            session.execute(text(repeated))

    def list_prepared(session):
        return session.scalars(text("SELECT statement FROM pg_prepared_statements")).all()

    with closing(Database(postgresql_url)) as database:
        database.do(repeat_query)
        database.read(lambda session: session.get(Inbox, 1))

        assert repeated in database.do(list_prepared)


def test_a_row_with_a_known_key_is_not_inserted_again(database):
    def write(session):
        return [insert_new(session, Inbox, **update(7)) for _ in range(3)]

    assert database.do(write) == [True, False, False]


def test_many_writers_at_once_insert_a_key_once(database):
    with ThreadPoolExecutor(8) as threads:
        results = list(
            threads.map(
                lambda _: database.do(lambda session: insert_new(session, Inbox, **update(9))),
                range(24),
            )
        )

    assert sum(results) == 1


def test_points_come_back_exactly_and_a_third_decimal_is_refused(database):
    def write(session, value):
        unit = session.exec(select(Unit)).first()
        cluster = session.exec(select(Cluster)).first()
        assign_target(session, cluster.id, 2026, unit.id, "I.1.2", value)

    database.do(lambda session: write(session, Decimal("12.25")))
    stored = database.do(lambda s: s.exec(select(Target).where(Target.code == "I.1.2")).all())

    assert Decimal("12.25") in {row.value for row in stored}
    with pytest.raises(StatementError):
        database.do(lambda session: write(session, Decimal("1.005")))


def test_times_come_back_as_the_same_moment_in_utc(database):
    local = datetime(2026, 11, 9, 8, 30, tzinfo=timezone(timedelta(hours=7)))
    database.do(lambda session: session.add(Lease(name="x", owner="y", until=local)))

    found = database.do(lambda session: session.get(Lease, "x")).until

    assert found == local
    assert found.utcoffset() == timedelta(0)


def test_a_time_without_zone_is_refused(database):
    naive = datetime(2026, 11, 9)  # noqa: DTZ001 - that is the point
    with pytest.raises((StatementError, ValueError)):
        database.do(lambda session: session.add(Lease(name="x", owner="y", until=naive)))


def test_a_row_that_points_nowhere_is_refused(database):
    stray = Membership(cluster_id=99_999, unit_id=99_999, from_on=NOW.date())
    with pytest.raises(DBAPIError):
        database.do(lambda session: session.add(stray))


def test_kinds_are_stored_by_their_value(database):
    kinds = database.do(lambda session: session.execute(text("SELECT kind FROM cluster")).scalars())

    assert set(kinds) == {"cum", "khoi"}


def test_the_record_keeps_old_and_new_values_as_they_were(database):
    database.do(
        lambda session: write_audit_entry(session, NOW, "x", "y:1", old={"a": "ả"}, new=None)
    )
    row = database.do(lambda session: session.exec(select(Audit).where(Audit.verb == "x")).one())

    assert (row.old, row.new, row.at) == ({"a": "ả"}, None, NOW)


def test_reads_past_the_orm_see_what_the_session_has_changed(database):
    def work(session):
        session.add(Lease(name="mine", owner="me", until=NOW))
        return fetch_prepared(session, select(Lease.owner).where(Lease.name == "mine"))

    assert [row.owner for row in database.do(work)] == ["me"]


MEMBERS = select(Membership.unit_id, Membership.from_on, Unit.code).join(
    Unit, Unit.id == Membership.unit_id
)
SOME = MEMBERS.where(
    col(Membership.unit_id).in_(bindparam("units", expanding=True)),
    col(Membership.from_on) <= bindparam("today", type_=Date()),
    col(Unit.code).not_in(["nobody", "%s ? :x"]),
).order_by(Membership.unit_id)


@pytest.mark.parametrize("units", [[], [1], (3, 1), {1, 2, 3}, range(1, 200)], ids=repr)
def test_reads_past_the_orm_find_what_others_find(database, units):
    def work(session):
        given = {"units": units, "today": NOW.date()}
        return fetch_prepared(session, SOME, **given), session.execute(SOME, given).all()

    ours, others = database.do(work)

    assert [tuple(row) for row in ours] == [tuple(row) for row in others]
    assert [row.from_on for row in ours] == [row.from_on for row in others]


def test_a_read_past_the_orm_fails_as_others_do(database):
    gone = select(text("nothing")).select_from(text("nowhere"))

    for read in (fetch_prepared, Session.execute):
        with pytest.raises(DBAPIError) as error:
            database.do(lambda session, read=read: read(session, gone))
        assert type(error.value).__module__ == "sqlalchemy.exc"


def test_a_state_takes_from_its_row_only_what_means_the_same():
    @dataclass(frozen=True)
    class Told:
        said: str
        by: str  # what they are called; the row has their id
        at: datetime

    row = Announcement(said="Họp lúc 8 giờ", by=7, at=NOW)

    assert copy_fields(Told, row) == {"said": "Họp lúc 8 giờ", "at": NOW}
    with pytest.raises(TypeError, match="by"):
        Told(**copy_fields(Told, row))


def test_no_message_of_the_database_shows_what_was_stored(database):
    def write(session):
        for _ in range(2):
            session.connection().execute(
                text("INSERT INTO lease (name, owner, until) VALUES ('k', :secret, :until)"),
                {"secret": "bí mật", "until": "2026-11-09 00:00:00"},
            )

    with pytest.raises(DBAPIError) as caught:
        database.do(write)

    assert "bí mật" not in str(caught.value)


async def test_a_slow_transaction_does_not_hold_up_the_event_loop(database):
    slow = "SELECT pg_sleep(0.3)"
    if database.is_sqlite:
        slow = (
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2000000) "
            "SELECT count(*) FROM n"
        )
    task = asyncio.create_task(database.run(lambda s: s.execute(text(slow)).scalar()))
    beats = 0
    while not task.done():
        await asyncio.sleep(0.01)
        beats += 1

    assert beats >= 5


async def test_two_people_are_served_at_once_on_postgresql_and_in_turn_on_sqlite(database):
    if database.is_sqlite:
        assert database._threads._max_workers == 1
        return
    slow = text("SELECT pg_sleep(0.2)")
    loop = asyncio.get_running_loop()
    began = loop.time()
    await asyncio.gather(*(database.run(lambda s: s.execute(slow).scalar()) for _ in range(4)))

    assert loop.time() - began < 0.7
