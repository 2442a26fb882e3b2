"""What callers rely on when they load, lock and change rows, on both databases."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import bindparam, event, text
from sqlalchemy.exc import OperationalError
from sqlalchemy.orm.exc import StaleDataError
from sqlmodel import col, select

from bot.database import Database
from models.people.tables import Unit
from models.shared.messaging_tables import Lease
from models.shared.tables import put_row
from tests.statements import record_statements

NOW = datetime(2026, 11, 9, 1, 30, tzinfo=UTC)


@pytest.fixture
def database(either_url):
    new_database = Database(either_url)
    yield new_database
    new_database.close()


def put_lease(session, owner, name="job"):
    """Write a row without the ORM noticing."""
    put_row(session, Lease, name=name, owner=owner, until=NOW)


@pytest.mark.parametrize(
    ("lock", "clause"), [(None, ""), (True, "UPDATE"), ({"read": True}, "SHARE")]
)
def test_a_row_is_read_with_the_lock_that_was_asked_for(pg_flat, lock, clause):
    with record_statements(pg_flat.database.engine) as statements:
        unit = pg_flat.do(lambda session: session.get(Unit, 2, with_for_update=lock))

    assert unit.id == 2
    assert [statement.partition(" FOR ")[2] for statement in statements] == [clause]


def test_a_lock_refreshes_a_row_that_was_written_past_the_orm(database):
    def work(session):
        put_lease(session, "first")
        lease = session.get(Lease, "job", with_for_update=True)
        put_lease(session, "second")
        assert session.get(Lease, "job") is lease
        assert session.get(Lease, "job", with_for_update=True) is lease
        return lease.owner

    assert database.do(work) == "second"


def test_a_row_that_nobody_holds_is_read_again_after_a_write_past_the_orm(database):
    def work(session):
        put_lease(session, "first")
        assert session.get(Lease, "job").owner == "first"
        put_lease(session, "second")
        return session.get(Lease, "job").owner

    assert database.do(work) == "second"


def test_a_lock_refreshes_a_row_after_a_savepoint_was_rolled_back(database):
    def work(session):
        put_lease(session, "first")
        savepoint = session.begin_nested()
        put_lease(session, "second")
        lease = session.get(Lease, "job")
        savepoint.rollback()
        assert session.get(Lease, "job", with_for_update=True) is lease
        return lease.owner

    assert database.do(work) == "first"


def test_a_lock_refreshes_a_row_that_another_transaction_changed_and_holds_it(postgresql_url):
    database = Database(postgresql_url)

    def try_lock(session):
        return session.get(Lease, "job", with_for_update={"nowait": True})

    def work(session):
        lease = session.get(Lease, "job")
        database.do(lambda other: put_lease(other, "second"))
        assert session.get(Lease, "job", with_for_update=True) is lease
        with pytest.raises(OperationalError, match="could not obtain lock"):
            database.do(try_lock)
        return lease.owner

    try:
        database.do(lambda session: put_lease(session, "first"))
        assert database.do(work) == database.do(try_lock).owner == "second"
    finally:
        database.close()


@pytest.mark.parametrize("option", ["with_for_update", "populate_existing"])
def test_a_refresh_keeps_changes_that_were_not_flushed(database, option):
    def work(session):
        session.get(Unit, 1).code = "changed"
        return session.get(Unit, 1, **{option: True}).code

    assert database.do(work) == "changed"
    assert database.do(lambda session: session.get(Unit, 1).code) == "changed"


def test_sqlite_reads_a_row_once_and_postgresql_for_each_lock(database):
    def work(session):
        session.get(Unit, 1)
        session.get(Unit, 1, with_for_update=True)
        session.get(Unit, 1, with_for_update=True, populate_existing=True)

    with record_statements(database.engine) as statements:
        database.do(work)

    locks = ["FOR UPDATE" in statement for statement in statements]
    assert locks == ([False] if database.is_sqlite else [False, True, True])


@pytest.mark.parametrize("step", [1, -1])
def test_updates_are_ordered_by_table_and_key_to_avoid_deadlocks(database, step):
    updates = []

    def record(_connection, _cursor, sql, parameters, _context, many):
        if sql.startswith("UPDATE"):
            for row in parameters if many else [parameters]:
                values = row.values() if isinstance(row, dict) else row
                updates.append(next(iter(values)))

    def work(session):
        keys = [(Lease, "a"), (Lease, "b"), (Unit, 1), (Unit, 2)][::step]
        for key, row in [(key, session.get(table, key)) for table, key in keys]:
            setattr(row, "code" if isinstance(row, Unit) else "owner", f"new {key}")

    database.do(lambda session: [put_lease(session, "old", name) for name in "ab"])
    event.listen(database.engine, "before_cursor_execute", record)
    database.do(work)

    assert updates == ["new 1", "new 2", "new a", "new b"]


def test_a_row_is_found_by_its_key_as_the_session_has_left_it(database):
    def work(session):
        assert session.get(Lease, "mine") is None
        lease = Lease(name="mine", owner="me", until=NOW)
        session.add(lease)
        assert session.get(Lease, "mine") is lease
        unit = session.get(Unit, 1)
        assert session.get_one(Unit, 1) is unit
        unit.code = "changed"
        session.flush()
        session.expunge(unit)
        assert session.get(Unit, 1).code == "changed"
        session.delete(lease)
        session.flush()
        return session.get(Lease, "mine")

    assert database.do(work) is None


UNITS_OF = select(Unit).where(col(Unit.code) != bindparam("session")).order_by(col(Unit.id))


def test_objects_that_are_asked_for_by_a_constant_are_the_sessions(database):
    def work(session):
        first = session.get(Unit, 1)
        first.code = "changed"
        units = session.scalars(UNITS_OF, {"session": "nobody"}).all()
        assert units[0] is first
        assert units == session.scalars(UNITS_OF.where(col(Unit.id) > 0), {"session": "x"}).all()
        assert session.scalars(UNITS_OF, {"session": "changed"}).first() is units[1]
        units[1].code = "too"
        return len(units)

    known = database.do(lambda session: len(session.exec(select(Unit.id)).all()))

    assert database.do(work) == known > 1
    assert database.do(lambda session: session.get(Unit, 2).code) == "too"


def test_only_a_row_that_is_not_at_hand_is_asked_for(database):
    asked = []
    event.listen(database.engine, "before_cursor_execute", lambda *told: asked.append(told[2]))

    def work(session):
        unit = session.get(Unit, 1)
        return unit is session.get(Unit, 1)

    assert database.do(work)
    assert [statement.split()[0] for statement in asked if "unit" in statement] == ["SELECT"]


def test_rows_that_have_only_changed_are_written_once_and_stay_the_orms(database):
    statements = []
    event.listen(database.engine, "before_cursor_execute", lambda *told: statements.append(told[2]))

    def work(session):
        lease, unit = session.get(Lease, "a"), session.get(Unit, 1)
        lease.owner, unit.code = "you", "new"
        session.flush()
        assert not session.dirty
        lease.owner = "you"
        lease.until = Lease.until
        session.flush()
        gone = session.get(Lease, "b")
        session.connection().execute(text("DELETE FROM lease WHERE name = 'b'"))
        gone.owner = "nobody"

    for name in "ab":
        database.do(lambda s, name=name: s.add(Lease(name=name, owner="me", until=NOW)))
    with pytest.raises(StaleDataError):
        database.do(work)
    assert [statement.split()[1] for statement in statements if statement.startswith("UPDATE")] == [
        *("unit", "lease", "lease", "lease")
    ]
    assert database.do(lambda session: session.get(Lease, "a").owner) == "me"
