"""The database engine, units of work that each run in one transaction, and schema upgrades."""

import asyncio
import os
import sqlite3
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sqlalchemy import Engine, event, inspect, make_url, text
from sqlalchemy.exc import InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from sqlalchemy.pool import QueuePool
from sqlmodel import Session, create_engine

from bot.storage.database_session import WorkSession
from bot.storage.group_commit import GroupCommitter, SavepointConnection
from bot.storage.postgresql_checks import is_any_running, require_right_to_create, require_utf8
from bot.storage.sqlite_dialect import SQLITE_DRIVER
from bot.storage.topic_relay import Relay
from bot.system.refusals import NewerDatabase, OlderVersionRunning, OldSqlite
from models.shared.topic_versions import get_changed

if TYPE_CHECKING:
    from alembic.config import Config as AlembicConfig


TRANSIENT = (OperationalError, InterfaceError, PoolTimeout, OSError)
"""Errors of a database or disk that is unreachable, locked or full. The work is retried."""

OLDEST_SQLITE = (3, 35)
"""The first version that supports RETURNING."""
MIGRATIONS = Path(__file__).parent.parent / "models" / "migrations"
NEWEST = max(path.name.partition("_")[0] for path in (MIGRATIONS / "versions").glob("0*.py"))
"""The schema revision that this program works with."""
POSTGRES_THREADS = 4
"""Enough to overlap waits for the server; more only compete for Python's interpreter lock."""
POSTGRES_POOL = 8
"""Backups, the readiness check and other callers of `read` connect beside those threads."""
POSTGRES_LIMITS = {
    "connect_timeout": "10",
    "keepalives_idle": "10",
    "keepalives_interval": "5",
    "keepalives_count": "4",
    "tcp_user_timeout": "30000",
}
"""With these, libpq gives up a dead line after 30 seconds. The system alone may take hours."""
BUSY_MILLISECONDS = 5_000
"""How long SQLite waits for a lock that another program holds."""
CACHED_STATEMENTS = 400
"""Compiled statements that a SQLite connection keeps; a busy minute needs more than 128."""
_PRIVATE = 0o600


def make_engine(url: str, *, durable: bool = True) -> Engine:
    """Create the engine: SQLite in WAL mode, or PostgreSQL through psycopg 3.

    Without `durable`, SQLite does not wait for commits to reach the disk; that is for tests.
    """
    if make_url(url).get_backend_name() != "sqlite":
        engine = create_engine(
            url,
            connect_args=choose_time_limits(url),
            pool_size=POSTGRES_POOL,
            max_overflow=2,
            hide_parameters=True,
            pool_pre_ping=True,  # or the first request after the server's restart would fail
        )
        # First, because SQLAlchemy's own listener crashes on a database in SQL_ASCII.
        event.listen(engine, "connect", require_utf8, insert=True)
        return engine
    if sqlite3.sqlite_version_info < OLDEST_SQLITE:
        raise OldSqlite(sqlite3.sqlite_version, ".".join(map(str, OLDEST_SQLITE)))
    # Parameters hold what people typed: no error message may show them.
    engine = create_engine(
        make_url(url).set(drivername=SQLITE_DRIVER),
        connect_args={"factory": SavepointConnection, "cached_statements": CACHED_STATEMENTS},
        poolclass=QueuePool,
        pool_size=2,
        max_overflow=2,
        hide_parameters=True,
    )
    engine.url = make_url(url)  # as given: it is shown, and scripts hand it to other programs
    event.listen(engine, "connect", _keep_to_ourselves)
    event.listen(engine, "connect", _set_pragmas)
    if not durable:
        event.listen(engine, "connect", _let_the_system_write)
    return engine


def choose_time_limits(url: str) -> dict[str, str]:
    """Return the keepalives and time limits for libpq that the operator has not set herself."""
    address = make_url(url)
    if address.get_backend_name() != "postgresql":
        return {}
    already_set = set(address.query)
    if "PGCONNECT_TIMEOUT" in os.environ:
        already_set.add("connect_timeout")
    return {name: value for name, value in POSTGRES_LIMITS.items() if name not in already_set}


def _keep_to_ourselves(connection: Any, _record: Any) -> None:
    """Make the SQLite file private to its owner; its WAL files inherit that mode."""
    _, _, path = connection.execute("PRAGMA database_list").fetchone()
    if path:
        with suppress(OSError):  # only its owner can change a file's mode
            Path(path).chmod(_PRIVATE)


def _set_pragmas(connection: Any, _record: Any) -> None:
    connection.isolation_level = None  # the driver must not begin on its own
    # busy_timeout first: the change to WAL itself needs a lock.
    for pragma in (
        f"busy_timeout={BUSY_MILLISECONDS}",
        "journal_mode=WAL",
        "synchronous=FULL",  # what people were told is saved survives a power cut
        "foreign_keys=ON",
    ):
        connection.execute(f"PRAGMA {pragma}")


def _let_the_system_write(connection: Any, _record: Any) -> None:
    connection.execute("PRAGMA synchronous=OFF")


class Database:
    """Runs units of work. Returning commits, raising rolls back; nobody else commits."""

    def __init__(self, url: str, *, durable: bool = True) -> None:
        self.url = url
        self.engine = make_engine(url, durable=durable)
        self.is_sqlite = self.engine.dialect.name == "sqlite"
        threads = 1 if self.is_sqlite else POSTGRES_THREADS
        self._threads = ThreadPoolExecutor(threads, thread_name_prefix="database")
        self._committer = GroupCommitter(self.engine, self.run_in_thread)
        self.relay = Relay(self.engine)

    def do[T](self, work: Callable[[Session], T]) -> T:
        """Run `work` in one transaction in this thread (command line, tests, worker threads).

        SQLite gives its write lock to whoever asks at the right moment, so beside a busy queue
        this may never get it. Other threads of a running program call `read` or `run_and_wait`.
        """
        bind = self._committer.connection or self.engine
        with WorkSession(bind, expire_on_commit=False) as session, session.begin():
            result = work(session)
        if topics := get_changed(session):
            self.relay.publish(topics)
        return result

    def read[T](self, work: Callable[[Session], T]) -> T:
        """Run `work`, which only reads, in this thread. However long it takes, no writer waits."""
        with self.engine.connect() as connection:
            driver = connection.connection.driver_connection
            if isinstance(driver, SavepointConnection):
                with driver.begin_without_lock():
                    connection.begin()
            else:
                connection.execution_options(postgresql_readonly=True).begin()
            with Session(connection) as session:
                result = work(session)
            if not self.is_sqlite:
                # A rollback makes psycopg drop the connection's prepared statements. Jobs read
                # every second, so the server would keep planning each vote's queries anew.
                connection.commit()
            return result

    async def run[T](self, work: Callable[[Session], T]) -> T:
        """Run `work` in one transaction in a worker thread, so the event loop is not blocked."""
        return await self.run_soon(partial(self.do, work))

    def run_and_wait[T](self, work: Callable[[Session], T]) -> T:
        """Like `run`, for a thread that is neither the event loop's nor a worker."""
        return self._threads.submit(self.do, work).result()

    async def look[T](self, work: Callable[[Session], T]) -> T:
        """Run `read` in a worker thread. It does not wait for all work that is queued."""
        return await self.run_in_thread(partial(self.read, work))

    def run_soon[T](self, work: Callable[[], T]) -> asyncio.Future[T]:
        """Schedule a function that calls `do` in a worker thread, and return its future.

        On SQLite it runs after all earlier work, and may share a commit with other work. So it must
        change nothing but the database: only the resolved future says that it is committed.
        """
        return self._committer.submit(work) if self.is_sqlite else self.run_in_thread(work)

    def run_in_thread[T](self, work: Callable[[], T]) -> asyncio.Future[T]:
        """Run a function in a worker thread, outside any group commit."""
        return asyncio.get_running_loop().run_in_executor(self._threads, work)

    def upgrade(self) -> None:
        """Migrate the schema to the newest revision, completely or not at all.

        Raises NewerDatabase, and what `check_migration` does; nothing changes then.
        """
        revision = self.read_revision()
        if revision == NEWEST:
            return
        if revision > NEWEST:
            raise NewerDatabase(revision, NEWEST)
        self.check_migration()
        from alembic import command  # most starts have nothing to migrate

        command.upgrade(make_alembic_config(self.url), "head")

    def check_migration(self) -> None:
        """Check that PostgreSQL can be migrated now; a SQLite file has a lock of its own.

        Raises CannotCreateTables, OlderVersionRunning.
        """
        if self.is_sqlite:
            return
        with self.engine.connect() as connection:
            require_right_to_create(connection)
        # A process that started together with this one may have migrated meanwhile.
        if self.read(is_any_running) and not self.is_current():
            raise OlderVersionRunning

    def read_revision(self) -> str:
        """Return the schema's revision; empty if the database has never been migrated."""
        return self.read(_read_revision)

    def is_current(self) -> bool:
        """Say whether the schema has the newest revision that this program knows."""
        return self.read_revision() == NEWEST

    def purge_deleted(self) -> bool:
        """Rewrite a SQLite file and empty its log, so that neither holds deleted data.

        Returns False if another program or a full disk has prevented that.
        """
        if not self.is_sqlite:
            return True
        # VACUUM runs outside a transaction. Unlike `secure_delete`, it reaches older deletions too.
        with closing(self.engine.raw_connection()) as connection:
            cursor = connection.cursor()
            try:
                cursor.execute("VACUUM")
                cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")
            except sqlite3.OperationalError:
                return False
            [(is_busy, _, _)] = cursor.fetchall()
        return not is_busy

    def close(self) -> None:
        """Cancel queued work, wait for running work, and close the connections."""
        self._committer.close()
        self._threads.shutdown(wait=True)
        self.relay.stop()
        self.engine.dispose()


def _read_revision(session: Session) -> str:
    if not inspect(session.connection()).has_table("alembic_version"):
        return ""
    return session.scalar(text("SELECT version_num FROM alembic_version")) or ""


def make_alembic_config(url: str) -> AlembicConfig:
    """Build Alembic's configuration in code, so that no `alembic.ini` is needed."""
    from alembic.config import Config as AlembicConfig

    config = AlembicConfig(stdout=sys.stdout)  # the default, set at import, may be closed
    config.set_main_option("script_location", str(MIGRATIONS))
    config.attributes["url"] = url
    config.attributes["connect_args"] = choose_time_limits(url)
    return config
