"""Checks and locks that a server needs before it starts."""

import errno
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from filelock import FileLock, Timeout

from bot.config import TELEGRAM
from bot.system.refusals import AlreadyServed, OlderVersionRunning, PortTaken, WebhookUnusable

if TYPE_CHECKING:
    from bot.database import Database

SERVED_SUFFIX = "-served"
WEBHOOK_PORTS = {80, 88, 443, 8443}


def require_free_port(place: str, setting: str) -> None:
    """Check that host:port can be bound. Raises PortTaken, OSError."""
    from bot.network.web_server import bind_socket

    try:
        bind_socket(place).close()
    except OSError as error:
        if error.errno == errno.EADDRINUSE:
            raise PortTaken(int(place.rpartition(":")[2]), setting) from None
        raise


def require_usable_webhook_url(url: str, api_url: str) -> None:
    """Check that Telegram would accept the URL as a webhook. Raises WebhookUnusable.

    A self-hosted Bot API server accepts any address if it was started with `--local`.
    """
    parts = urlsplit(url)
    try:
        port = parts.port or 443
    except ValueError:
        raise WebhookUnusable(url) from None
    good = parts.scheme == "https" and port in WEBHOOK_PORTS
    if not parts.hostname or not (good or api_url != TELEGRAM):
        raise WebhookUnusable(url)


@contextmanager
def lock_sqlite_file(path: Path | None) -> Iterator[None]:
    """Hold the lock that lets only one process serve a SQLite file.

    A second process would treat the first one's claimed work as abandoned. The system releases the
    lock however the process ends. Raises AlreadyServed.
    """
    if path is None:
        yield
        return
    path.parent.mkdir(0o700, parents=True, exist_ok=True)
    try:
        held = FileLock(f"{path}{SERVED_SUFFIX}", blocking=False).acquire()
    except Timeout:
        raise AlreadyServed(path) from None
    with held:
        yield


def migrate_unless_served(database: Database, path: Path | None) -> None:
    """Migrate a database whose SQLite file, if any, is `path`. Raises OlderVersionRunning."""
    try:
        with lock_sqlite_file(path):
            database.upgrade()
    except AlreadyServed:
        raise OlderVersionRunning from None
