"""Tells every process which topics a committed transaction has changed.

Between processes it uses PostgreSQL's LISTEN and NOTIFY. A notification is sent after the commit:
a transaction that notifies holds a server-wide lock while it commits. One that is lost with its
process only delays a screen, since whoever waits also checks the database now and then.
"""

import threading
import time
from collections.abc import Callable, Collection
from contextlib import closing
from typing import TYPE_CHECKING, Any, cast

from sqlalchemy import Engine

from bot.system.logs import log_error

if TYPE_CHECKING:
    import psycopg

Subscriber = Callable[[Collection[str] | None], None]
"""Takes changed topics, or None if any topic may have changed unannounced."""

CHANNEL = "thidua_topics"
TOPICS_PER_NOTIFICATION = 49
"""A payload must stay below 8,000 bytes, and a topic has at most 40 characters of four bytes."""
LISTEN_SECONDS = 0.05
"""How long the relay listens before it sends the topics that were published meanwhile."""
PING_SECONDS = 30.0
"""A firewall forgets a connection that is silent for long, and tells neither end."""
RECONNECT_SECONDS = 0.5
STOP_SECONDS = 1.0


class Relay:
    """Passes topics to this process's subscribers and, once started, to all other processes."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._subscribers: list[Subscriber] = []
        self._unsent: set[str] = set()
        self._lock = threading.Lock()
        self._stopping = threading.Event()
        self._thread: threading.Thread | None = None

    def subscribe(self, subscriber: Subscriber) -> None:
        """Have a function called with changed topics, in any thread."""
        self._subscribers.append(subscriber)

    def publish(self, topics: Collection[str]) -> None:
        """Announce topics whose change is committed."""
        self._tell_subscribers(topics)
        if self._thread:
            with self._lock:
                self._unsent.update(topics)

    def start(self) -> None:
        """Exchange topics with the other processes; SQLite has none."""
        if self._engine.dialect.name == "postgresql" and self._thread is None:
            # A thread, because psycopg's asynchronous connection refuses Windows' event loop.
            self._thread = threading.Thread(target=self._run, name="relay", daemon=True)
            self._thread.start()

    def stop(self) -> None:
        """Send what is left, and close the connection."""
        self._stopping.set()
        if self._thread:
            self._thread.join(STOP_SECONDS)  # an unreachable server must not hold up the exit

    def _tell_subscribers(self, topics: Collection[str] | None) -> None:
        for subscriber in self._subscribers:
            subscriber(topics)

    def _run(self) -> None:
        while not self._stopping.is_set():
            try:
                with closing(self._connect()) as connection:
                    self._exchange(connection)
            except Exception as error:  # noqa: BLE001 - nobody would restart this thread
                log_error("relay", error)
                self._stopping.wait(RECONNECT_SECONDS)

    def _connect(self) -> psycopg.Connection[Any]:
        pooled = self._engine.raw_connection()
        connection = cast("psycopg.Connection[Any]", pooled.driver_connection)
        pooled.detach()  # a connection that listens must not go back to the pool
        return connection

    def _exchange(self, connection: psycopg.Connection[Any]) -> None:
        connection.autocommit = True
        # Asked for, because behind PgBouncer `connection.info.backend_pid` is made up.
        [(own_pid,)] = connection.execute("SELECT pg_backend_pid()")
        connection.execute(f"LISTEN {CHANNEL}")
        self._tell_subscribers(None)
        next_ping = time.monotonic() + PING_SECONDS
        while not self._stopping.is_set():
            for notification in connection.notifies(timeout=LISTEN_SECONDS):
                if notification.pid != own_pid:
                    self._tell_subscribers(notification.payload.split())
            self._send_unsent(connection)
            if time.monotonic() >= next_ping:
                connection.execute("SELECT 1")
                next_ping = time.monotonic() + PING_SECONDS
        self._send_unsent(connection)

    def _send_unsent(self, connection: psycopg.Connection[Any]) -> None:
        with self._lock:
            topics = list(self._unsent)
            self._unsent = set()
        try:
            for start in range(0, len(topics), TOPICS_PER_NOTIFICATION):
                payload = " ".join(topics[start : start + TOPICS_PER_NOTIFICATION])
                connection.execute("SELECT pg_notify(%s, %s)", (CHANNEL, payload))
        except Exception:
            with self._lock:
                self._unsent.update(topics)  # for the next connection
            raise
