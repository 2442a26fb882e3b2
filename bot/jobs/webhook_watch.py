"""Watches a webhook for as long as the bot runs, and polls while it is broken."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import timedelta
from functools import partial
from typing import Protocol

from bot.database import TRANSIENT, Database
from bot.system.logs import LOG, log_error
from bot.system.signals import sleep_unless_stopped
from bot.system.supervisor import supervise
from bot.timing.clock import Clock
from models.shared.channel_status import Receiving, record_receiving

FAILURES = 2
"""So many in a row end a webhook; one may be a proxy that is restarting."""
FIRST_RETRY, LONGEST_RETRY = timedelta(minutes=15), timedelta(hours=6)
"""How long it polls before the webhook is tried again; twice as long each time."""
STEADY_AFTER = timedelta(days=1)
"""After a webhook has held for so long, its next failure starts with the shortest wait again."""

Report = Callable[[Receiving, str], Awaitable[None]]
"""Told how messages are received, and the webhook's fault if that is the reason for polling."""


class WebhookSource(Protocol):
    """A service that delivers by webhook or by polling. A fault is text that is safe to log."""

    async def register(self) -> str:
        """Set the webhook, and return its fault; empty if none is known."""

    async def check(self) -> str | None:
        """Return the webhook's fault; empty if it works, and None if there is no news."""

    async def poll(self, stop: asyncio.Event) -> None:
        """Delete the webhook, and poll until told to stop."""


class WebhookWatch:
    """Switches between a webhook and polling. Only `run` waits; `look` goes by the clock."""

    def __init__(self, name: str, source: WebhookSource, clock: Clock, report: Report) -> None:
        self._name = name
        self._source = source
        self._clock = clock
        self._report = report
        self._is_registered = False
        self._failures = 0
        self._fault = ""
        self._switched_at = clock()
        self._retry_after = timedelta()
        self._polling: asyncio.Task[None] | None = None
        self._stop_polling = asyncio.Event()

    async def run(self, stop: asyncio.Event, seconds: float) -> None:
        """Look every so many seconds, until told to stop or cancelled."""
        self._is_registered = False  # another process may have had its turn
        self._polling = None
        try:
            while not stop.is_set():
                try:
                    await self.look()
                except Exception as error:  # noqa: BLE001 - the watch must outlast any error
                    log_error(f"{self._name} webhook", error)
                await sleep_unless_stopped(stop, seconds)
            await self.end_polling()
        finally:
            if self._polling is not None:
                self._polling.cancel()
                await asyncio.gather(self._polling, return_exceptions=True)

    async def look(self) -> None:
        """Register or check the webhook; while polling, try it again once that is due."""
        if self._polling is not None:
            # Also if the clock has stepped back, which would put the next try off.
            if not timedelta() <= self._clock() - self._switched_at < self._retry_after:
                await self.end_polling()
                self._is_registered = False
        elif self._is_registered:
            self._judge(await self._source.check())
        if not self._is_registered:
            fault = await self._source.register()
            self._is_registered = True
            self._switched_at = self._clock()
            self._judge(fault)
        if self._polling is None:
            await self._report(Receiving.WEBHOOK, "")
        else:
            await self._report(Receiving.POLLING, self._fault)

    async def end_polling(self) -> None:
        """Let the source finish its poll; Zalo would not repeat the answer to a cancelled one."""
        if self._polling is not None:
            self._stop_polling.set()
            await asyncio.wait([self._polling])
            self._polling = None

    def _judge(self, fault: str | None) -> None:
        if fault is None:
            return
        self._failures = self._failures + 1 if fault else 0
        self._fault = fault
        if self._failures >= FAILURES:
            self._begin_polling()
        elif fault:
            LOG.warning("%s's webhook has failed once (%s)", self._name, fault)

    def _begin_polling(self) -> None:
        now = self._clock()
        if now - self._switched_at >= STEADY_AFTER:
            self._retry_after = timedelta()
        self._retry_after = min(max(self._retry_after * 2, FIRST_RETRY), LONGEST_RETRY)
        self._switched_at = now
        self._stop_polling = asyncio.Event()
        poll = partial(self._source.poll, self._stop_polling)
        self._polling = supervise(f"{self._name} polling", poll, self._stop_polling)
        LOG.warning(
            "%s's webhook keeps failing (%s): polling, and trying it again in %d minutes",
            self._name,
            self._fault,
            self._retry_after // timedelta(minutes=1),
        )


async def store_receiving(
    database: Database, clock: Clock, channel: str, receiving: Receiving, fault: str
) -> None:
    """Store for the operator how a channel receives. An unavailable database is only logged."""
    work = partial(record_receiving, channel=channel, receiving=receiving, fault=fault, now=clock())
    try:
        await database.run(work)
    except TRANSIENT as error:
        log_error("receiving", error)
