"""Lets one process at a time poll a channel, or watch its webhook."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass

from bot.database import TRANSIENT, Database
from bot.sending.channel import ChannelError
from bot.sending.outbox import LEASE, take_lease
from bot.system.signals import sleep_unless_stopped
from bot.timing.clock import Clock, read_system_clock

RENEW_SECONDS = LEASE.total_seconds() / 3
Step = Callable[[], Awaitable[object]]


@dataclass(frozen=True, slots=True)
class ReceiverLease:
    """A process's claim to a channel. Only a process on PostgreSQL can have a rival."""

    database: Database | None = None
    channel: str = ""
    holder: str = ""
    clock: Clock = read_system_clock

    async def run(self, receive: Step, stand_by: Step, stop: asyncio.Event) -> None:
        """Run `receive` while the lease is ours, and else repeat `stand_by`, until told to stop."""
        if self.database is None or self.database.is_sqlite:
            await receive()
            return
        while not stop.is_set():
            if await self._take(self.database, was_held=False):
                task = asyncio.ensure_future(receive())
                try:
                    while await self._take(self.database, was_held=True):
                        await asyncio.wait([task], timeout=RENEW_SECONDS)
                        if task.done():
                            task.result()  # raises what has ended it
                            return
                finally:
                    task.cancel()
                    await asyncio.wait([task])
            with suppress(ChannelError):  # the holder reports the channel's faults
                await stand_by()
            await sleep_unless_stopped(stop, RENEW_SECONDS)

    async def _take(self, database: Database, *, was_held: bool) -> bool:
        """Take or renew the lease. An outage changes nothing, as Zalo may keep no message."""
        with suppress(*TRANSIENT):
            return await database.run(
                lambda session: take_lease(session, self.channel, self.holder, self.clock())
            )
        return was_held


UNRIVALLED = ReceiverLease()
