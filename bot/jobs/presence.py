"""Keeps the time until which the program and each chat channel were heard.

The times are stored, so all processes share them. Whichever process ends a gap makes up for it in
the same transaction, before anything that waited is read.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError
from sqlmodel import Session

from bot.database import TRANSIENT, Database
from bot.system.logs import LOG, log_error
from bot.timing.clock import Clock
from models.people.tables import AddressKind
from models.reminders.actions.absence import make_up_for_crash, make_up_for_gap
from models.shared.channel_status import Receiving, load_proof
from models.shared.hearing import (
    PROGRAM,
    Gap,
    choose_interval,
    find_last_heartbeat,
    lock_heard_until,
    map_heard_until,
    record_clean_stop,
    record_running,
)

if TYPE_CHECKING:
    from bot.jobs.timekeeper import Timekeeper

ABSENT_AFTER = timedelta(seconds=5)
"""A shorter gap is an ordinary delay."""
RETRIES_END = timedelta(seconds=15)
"""After a failure to store, the channels need this long to bring their updates again."""
ASK_AGAIN_AFTER = timedelta(seconds=5)
ANSWER_SECONDS = 6.0
LOSSY_CHANNEL = AddressKind.ZALO_BOT.value
"""When it is polled, it hands each message out once, before that can be stored."""

Probe = Callable[[bool], Awaitable[bool]]
"""Asks a service, and says whether its messages reach us. It is told if a count waits for that."""


class Presence:
    """Renews the times, and makes up for the gaps between them.

    Gaps are measured by `machine`, so that moving the demo's `clock` is none. A forward step of the
    machine's own time is one, unless a chat service denies it: on some systems, nothing else shows
    that it has slept. A correction by the service is none.
    """

    def __init__(self, database: Database, clock: Clock, machine: Clock, holder: str = "") -> None:
        self._database = database
        self._clock = clock
        self._machine = machine
        self._holder = holder
        self._has_stopped = False
        self.absent_after = ABSENT_AFTER
        self.probes: dict[str, Probe] = {}
        """The chat channels that are watched. No other one holds up a count."""
        self.timekeeper: Timekeeper | None = None
        """It keeps `machine` in step with the chat services, if there are any."""
        self.next_deadline: datetime | None = None
        self.back_at = clock()
        """When this process started, or last came back."""
        self._attended_at = machine()
        self._failed_at: datetime | None = None
        self._stored_at: dict[str, datetime] = {}
        self._asked_at: dict[str, datetime] = {}
        self.answered_at: dict[str, datetime] = {}
        self._storing = asyncio.Lock()

    # -- the program ------------------------------------------------------------------------------

    async def record_start(self) -> None:
        """Make up for the time in which no process ran, and begin to watch new channels."""
        await self._come_back()
        for channel in self.probes:
            await self._database.run(
                partial(lock_heard_until, channel=channel, now=self._machine())
            )

    async def record_heartbeat(self) -> None:
        """Record that the program is serving, if that is due."""
        async with self.attend():
            if not self._failed_at and self._is_due(PROGRAM):
                await self._store(PROGRAM, may_have_missed=False)

    async def record_stop(self) -> None:
        """Record a clean stop. Call it once the channels have stored what they have fetched."""
        self._has_stopped = True
        if LOSSY_CHANNEL not in self.probes:
            return
        try:
            await self._database.run(partial(record_clean_stop, holder=self._holder))
        except SQLAlchemyError as error:
            log_error("stop", error)

    def make_up_for_crash(self, session: Session, last_heartbeat: datetime) -> None:
        """Make up for what a process may have fetched, but not stored, before it died."""
        LOG.warning("unclean stop after=%s", last_heartbeat.isoformat(timespec="seconds"))
        if load_proof(session, LOSSY_CHANNEL).receiving == Receiving.POLLING:
            gap = self._measure_gap(LOSSY_CHANNEL, last_heartbeat, self._machine())
            self._run_guarded(make_up_for_crash, session, gap)

    @asynccontextmanager
    async def attend(self) -> AsyncIterator[None]:
        """Make up for any absence before a block, and note if the database fails.

        Jobs call this every second, so a pause means that the process was frozen or asleep.
        """
        await self.settle_time()
        try:
            if self._was_away():
                async with self._storing:
                    if self._was_away():
                        await self._come_back()
            self._attended_at = self._machine()
            yield
        except SQLAlchemyError:
            self._failed_at = self._machine()
            raise

    async def settle_time(self) -> None:
        """Ask the chat services for the time if it is in doubt."""
        if self.timekeeper:
            await self.timekeeper.settle_doubt()

    def _was_away(self) -> bool:
        is_paused = self._machine() - self._attended_at > self.absent_after
        return is_paused or self._failed_at is not None or PROGRAM not in self._stored_at

    async def _come_back(self) -> None:
        self.back_at = self._clock()  # whoever sees the new heartbeat must know of the absence
        # On a full disk the heartbeat's row can still be rewritten, so that proves nothing.
        if self._failed_at and abs(self._machine() - self._failed_at) < RETRIES_END:
            await self._database.run(self._make_up_since_heartbeat)
        else:
            await self._store(PROGRAM)
            self._failed_at = None
        self._attended_at = self._machine()
        self.back_at = self._clock()

    def _make_up_since_heartbeat(self, session: Session) -> None:
        now = self._machine()
        heartbeat = lock_heard_until(session, PROGRAM, now)
        self._make_up(session, self._measure_gap(PROGRAM, heartbeat.until, now))

    # -- chat channels ----------------------------------------------------------------------------

    async def hear(self, channel: str) -> None:
        """Record that a channel delivers. Call it before storing what the channel has brought."""
        if channel in self.probes and self._is_due(channel):
            async with self._storing:
                if self._is_due(channel):
                    await self._store(channel)

    def note_answer(self, channel: str) -> None:
        """Note that a service has just reported nothing waiting, which saves asking it."""
        self.answered_at[channel] = self._machine()

    async def ask_channel(self, channel: str) -> None:
        """Find out whether a channel delivers, unless it was heard or asked a moment ago."""
        pause = min(self._choose_interval(channel), ASK_AGAIN_AFTER)
        if not self._is_due(channel) or self.is_within(self._asked_at.get(channel), pause):
            return

        self._asked_at[channel] = self._machine()
        has_answered = self.is_within(self.answered_at.get(channel), timedelta(seconds=1))
        if has_answered or await self._probe(channel):
            async with self.attend():
                await self.hear(channel)

    async def _probe(self, channel: str) -> bool:
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                return await self.probes[channel](self._is_awaited(channel))
        except TimeoutError:
            return False

    def _is_awaited(self, channel: str) -> bool:
        """Say whether a vote has ended since the channel was last heard."""
        if self.next_deadline is None or self._clock() < self.next_deadline:
            return False
        return not self.is_within(self._stored_at.get(channel), self._clock() - self.next_deadline)

    def load_heard_until(self, session: Session) -> dict[str, datetime]:
        """Load the times of the watched channels, as `clock` would give them."""
        heard = map_heard_until(session, self.probes.keys())
        if self._failed_at:  # another process may be serving
            heard[PROGRAM] = find_last_heartbeat(session) or self._failed_at
        offset = self._clock() - self._machine()
        return {channel: until + offset for channel, until in heard.items()}

    # -- storing ----------------------------------------------------------------------------------

    def _choose_interval(self, channel: str) -> timedelta:
        time_left = self.next_deadline - self._clock() if self.next_deadline else None
        return choose_interval(channel, time_left)

    def _is_due(self, channel: str) -> bool:
        return not self.is_within(self._stored_at.get(channel), self._choose_interval(channel))

    def is_within(self, moment: datetime | None, time: timedelta) -> bool:
        """Say whether a moment is recent. One in the future is from before a step of the clock."""
        return moment is not None and timedelta() <= self._machine() - moment < time

    async def _store(self, channel: str, *, may_have_missed: bool = True) -> None:
        now = self._machine()

        def renew(session: Session) -> None:
            heard = lock_heard_until(session, channel, now)
            if may_have_missed:
                self._make_up(session, self._measure_gap(channel, heard.until, now))
            heard.until = now
            if channel == PROGRAM and LOSSY_CHANNEL in self.probes and not self._has_stopped:
                record_running(session, self._holder, now)

        await self._database.run(renew)
        self._stored_at[channel] = now

    def _measure_gap(self, channel: str, heard_until: datetime, now: datetime) -> Gap:
        since = self.timekeeper.clock.correct(heard_until) if self.timekeeper else heard_until
        return Gap(channel, since, now)

    def _make_up(self, session: Session, gap: Gap) -> None:
        if gap.length <= self.absent_after:
            return
        if gap.is_outage:
            since = gap.since.isoformat(timespec="seconds")
            LOG.warning("absent since=%s channel=%s", since, gap.channel)
        self._run_guarded(make_up_for_gap, session, gap)

    def _run_guarded(
        self, make_up: Callable[[Session, Gap], None], session: Session, gap: Gap
    ) -> None:
        """Call `make_up` with the gap in the times of `clock`, and only log a bug in it."""
        offset = self._clock() - self._machine()
        try:
            with session.begin_nested():
                make_up(session, Gap(gap.channel, gap.since + offset, gap.until + offset))
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - a bug here must not keep the bot away
            log_error("absence", error)
