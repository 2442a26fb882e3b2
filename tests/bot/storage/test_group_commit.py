"""On SQLite what waits is committed together, and each unit of work stays a transaction."""

import asyncio
from collections import deque
from datetime import UTC, datetime
from threading import Event

import pytest
from sqlalchemy import event, text
from sqlalchemy.exc import DBAPIError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from sqlmodel import select

from bot.database import Database
from bot.storage import group_commit
from models.shared.messaging_tables import Lease

NOW = datetime(2026, 11, 9, 1, 30, tzinfo=UTC)


@pytest.fixture
def database(sqlite_url, monkeypatch):
    monkeypatch.setattr(group_commit, "MAX_GROUP_SECONDS", 60)
    new_database = Database(sqlite_url)
    yield new_database
    new_database.close()


def put(name):
    """Adds a row; a bad one fails after that."""

    def work(session):
        session.add(Lease(name=name, owner="me", until=NOW))
        session.flush()
        if name == "bad":
            raise ZeroDivisionError
        return name

    return work


def names(session):
    return list(session.exec(select(Lease.name).order_by(Lease.name)).all())


async def at_once(database, *works):
    """What comes of works that all wait at the same time."""
    held = Event()
    database._threads.submit(held.wait)
    asked = [asyncio.ensure_future(database.run(work)) for work in works]
    await asyncio.sleep(0)
    held.set()
    return await asyncio.gather(*asked, return_exceptions=True)


async def test_one_commit_keeps_all_but_what_failed(database):
    statements = []
    event.listen(
        database.engine, "connect", lambda driver, _: driver.set_trace_callback(statements.append)
    )

    told = await at_once(database, put("a"), put("bad"), put("b"), names, put("a"), put("c"))

    assert [told[0], told[2], told[3], told[5]] == ["a", "b", ["a", "b"], "c"]
    assert isinstance(told[1], ZeroDivisionError)
    assert isinstance(told[4], DBAPIError)  # the name is taken
    assert statements.count("COMMIT") == 1
    assert database.do(names) == ["a", "b", "c"]


async def test_a_full_disk_takes_back_everything_and_all_are_told(database):
    def full(session):
        # What SQLite does by itself when it cannot write any more.
        session.connection().connection.driver_connection.execute("ROLLBACK")
        session.execute(text("SELECT 1"))

    told = await at_once(database, put("a"), full, put("b"))

    assert [type(outcome) for outcome in told] == [OperationalError, OperationalError, str]
    assert database.do(names) == ["b"]


async def test_closing_the_database_cancels_queued_work(database):
    first = asyncio.ensure_future(database.run(put("a")))
    await asyncio.sleep(0)
    second = asyncio.ensure_future(database.run(put("b")))
    await asyncio.sleep(0)
    database.close()
    told = await asyncio.gather(first, second, return_exceptions=True)

    assert database.do(names) == [outcome for outcome in told if isinstance(outcome, str)]


@pytest.fixture
async def loop_errors():
    """The exceptions of callbacks, which the event loop would only log."""
    errors = []
    asyncio.get_running_loop().set_exception_handler(lambda _, context: errors.append(context))
    return errors


async def test_a_group_whose_work_was_cancelled_before_it_began_ends_quietly(database, loop_errors):
    held = Event()
    database.run_in_thread(held.wait)
    cancelled = database.run_soon(lambda: database.do(put("a")))
    database._committer.cancel_queued()
    held.set()
    await database.run_in_thread(list)

    assert await database.run(names) == []
    assert cancelled.cancelled()
    assert loop_errors == []


async def test_running_work_is_committed_when_the_rest_is_cancelled_under_it(database):
    class EmptiedAtTheLastMoment(deque):
        def popleft(self):
            if len(self) == 1:
                super().popleft().future.cancel()
            return super().popleft()

    database._committer._queue = EmptiedAtTheLastMoment()

    async with asyncio.timeout(30):
        first, second = await at_once(database, put("a"), put("b"))

    assert first == "a"
    assert isinstance(second, asyncio.CancelledError)
    assert database.do(names) == ["a"]


async def test_work_after_closing_is_refused_and_running_work_is_reported(database, loop_errors):
    started = Event()
    running = database.run_soon(lambda: started.set() or database.do(put("a")))
    started.wait()
    database.close()

    with pytest.raises(RuntimeError, match="closed"):
        database.run_soon(lambda: database.do(put("b")))
    assert await running == "a"
    assert loop_errors == []


async def test_a_caller_hears_that_no_connection_was_free(database, monkeypatch):
    def time_out():
        raise PoolTimeout

    with monkeypatch.context() as patch:
        patch.setattr(database.engine, "connect", time_out)
        with pytest.raises(PoolTimeout):
            await asyncio.wait_for(database.run(put("a")), 30)

    assert await database.run(put("b")) == "b"
    assert database.do(names) == ["b"]
