"""Group commit for SQLite, where one commit costs as much as half a turn.

Queued units of work run in one transaction, each in a savepoint, so an exception rolls back only
its own unit. Results are reported after the commit: nobody hears of what could still be lost.
"""

import asyncio
import sqlite3
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, cast

from sqlalchemy import Connection, Engine
from sqlalchemy.exc import OperationalError

MAX_GROUP_SECONDS = 0.05
"""No more work joins a group after this long, since its first unit waits for its last."""


SAVEPOINT = "SAVEPOINT part"
BEGIN = "BEGIN IMMEDIATE"
"""IMMEDIATE takes the write lock at once, so that nothing changes between a read and a write."""


class SavepointConnection(sqlite3.Connection):
    """A connection that turns transactions into savepoints inside `group_transactions`."""

    begin_statement = BEGIN
    """The SQL with which the next transaction begins."""

    @contextmanager
    def group_transactions(self) -> Iterator[None]:
        """Run the block's transactions as savepoints of one, and commit that at the end."""
        self.execute(BEGIN)
        self.begin_statement = SAVEPOINT
        try:
            yield
        finally:
            self.begin_statement = BEGIN
        if not self.in_transaction:
            raise sqlite3.OperationalError("the whole group was rolled back")
        self.commit()

    @contextmanager
    def begin_without_lock(self) -> Iterator[None]:
        """Let a transaction that begins in the block leave the write lock to others."""
        self.begin_statement = "BEGIN"
        try:
            yield
        finally:
            self.begin_statement = BEGIN

    def commit(self) -> None:
        """Commit the transaction, or release the savepoint inside a group."""
        if self.begin_statement == SAVEPOINT:
            self.execute("RELEASE part")
        else:
            super().commit()

    def rollback(self) -> None:
        """Roll back the transaction, or only the savepoint inside a group."""
        if self.begin_statement == BEGIN:
            super().rollback()
        elif self.in_transaction:
            self.execute("ROLLBACK TO part")
            self.execute("RELEASE part")


@dataclass(slots=True)
class _QueuedWork:
    """A unit of work, and the future that receives its outcome."""

    work: Callable[[], Any]
    future: asyncio.Future[Any]
    result: Any = None
    error: Exception | None = None

    def run(self) -> None:
        try:
            self.result = self.work()
        except Exception as error:  # noqa: BLE001 - raised in the caller, through its future
            self.error = error

    def resolve_future(self) -> None:
        if self.future.cancelled():
            return
        if self.error is None:
            self.future.set_result(self.result)
        else:
            self.future.set_exception(self.error)


class _ThreadState(threading.local):
    connection: Connection | None = None


class GroupCommitter:
    """Runs queued work in the writer thread, and commits it in groups."""

    def __init__(
        self, engine: Engine, visit: Callable[[Callable[[], Any]], asyncio.Future[Any]]
    ) -> None:
        self._engine = engine
        self._run_in_thread = visit
        self._queue: deque[_QueuedWork] = deque()
        self._thread = _ThreadState()
        self._is_running = False
        self._is_closed = False

    @property
    def connection(self) -> Connection | None:
        """The connection of the group that this thread is running; None outside a group."""
        return self._thread.connection

    def submit[T](self, work: Callable[[], T]) -> asyncio.Future[T]:
        """Queue work behind all earlier work; the future resolves after its commit.

        Raises RuntimeError after `close`, as an executor does after its shutdown.
        """
        if self._is_closed:
            raise RuntimeError("the database is closed")
        queued = _QueuedWork(work, asyncio.get_running_loop().create_future())
        self._queue.append(queued)
        if not self._is_running:
            self._start_group()
        return queued.future

    def close(self) -> None:
        """Refuse new work, and cancel the work that has not started."""
        self._is_closed = True
        self.cancel_queued()

    def cancel_queued(self) -> None:
        """Cancel the work that has not started."""
        while queued := self._take_next():
            queued.future.cancel()

    def _take_next(self) -> _QueuedWork | None:
        # Both threads take from the queue, so it may be empty just after a test for emptiness.
        try:
            return self._queue.popleft()
        except IndexError:
            return None

    def _start_group(self) -> None:
        self._run_in_thread(self._run_group).add_done_callback(self._finish_group)
        self._is_running = True

    def _finish_group(self, visit: asyncio.Future[list[_QueuedWork]]) -> None:
        self._is_running = False
        if self._queue:
            self._start_group()
        for queued in visit.result():
            queued.resolve_future()

    def _run_group(self) -> list[_QueuedWork]:
        """Run queued work, including what arrives meanwhile, in one transaction."""
        until = time.perf_counter() + MAX_GROUP_SECONDS
        if not (first := self._take_next()):
            return []
        done = [first]
        try:
            with self._open_group() as driver:
                first.run()
                # On a full disk SQLite rolls back the whole transaction, which ends the group.
                while (
                    time.perf_counter() < until
                    and driver.in_transaction
                    and (queued := self._take_next())
                ):
                    done.append(queued)
                    queued.run()
        except Exception as error:  # noqa: BLE001 - nothing is committed; every caller must hear it
            lost = OperationalError("", None, error) if isinstance(error, sqlite3.Error) else error
            for queued in done:
                queued.error = lost
        return done

    @contextmanager
    def _open_group(self) -> Iterator[SavepointConnection]:
        with self._engine.connect() as connection:
            driver = cast("SavepointConnection", connection.connection.driver_connection)
            with driver.group_transactions():
                self._thread.connection = connection
                try:
                    yield driver
                finally:
                    self._thread.connection = None
