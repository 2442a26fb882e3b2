"""The types that the program shares with its Telegram channel. Importing them loads no library."""

import socket
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Any

from bot.jobs.webhook_watch import Report
from bot.sending.channel import Channel
from bot.timing.clock import Clock

if TYPE_CHECKING:
    from bot.jobs.receiver_lease import ReceiverLease

Accept = Callable[[list[Mapping[str, Any]]], Awaitable[None]]


class TokenUnknownError(Exception):
    """Telegram does not know the token. Has no message, because the library's holds the token."""


@dataclass(frozen=True, slots=True)
class Callbacks:
    """What the channel calls when updates arrive or its state changes."""

    accept: Accept
    on_alive: Callable[[], None]
    is_ready: Callable[[], Awaitable[bool]]
    on_telegram: Callable[[Channel | None], None]
    """Given the channel once Telegram has answered, or None if it has not."""
    on_token: Callable[[bool], None]
    """Told whether Telegram has accepted the token."""
    on_receiving: Report
    clock: Clock
    lease: ReceiverLease


@dataclass(frozen=True, slots=True)
class WebhookEndpoint:
    """The URL to which Telegram posts updates, and the socket on which they arrive."""

    url: str
    listener: socket.socket


@dataclass(frozen=True, slots=True)
class WebhookState:
    """What Telegram knows of a webhook. Its last error stays, even after later deliveries."""

    url: str
    pending: int
    error_at: datetime | None
    error: str
