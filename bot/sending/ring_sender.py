"""Sends what rings at a pace of its own: kinds side by side, so that none waits for another."""

import asyncio
from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial
from random import Random

from sqlmodel import Session

from bot.channel import Away, Closed, Gone, NotSetUp, Ringer, Spent, Trouble, Wait
from bot.clock import Clock
from bot.database import TRANSIENT, Database
from bot.logs import LOG, log_trouble
from bot.sending.letters import take_lease
from bot.sending.rings import (
    Desk,
    Leaving,
    anything_due,
    put_off,
    record_fault,
    refused,
    sounded,
    unanswered,
)
from models.people.actions.bells import keep_up
from models.people.tables import BellKind, BellTrouble

RINGING = "bells"
"""The job as leases call it."""
AT_ONCE = 10
LONGEST_BATCH = 8.0
"""Seconds for a batch: well within the lease of the job."""
LONGEST_WAIT = 3600.0
FIRST_PAUSE, LONGEST_PAUSE = 0.1, 5.0
"""Seconds until something is written down again that the database did not take."""
LOOKED_EVERY = timedelta(minutes=5)
SPENT_FOR = timedelta(days=1)
"""Nobody says when a month's messages are counted anew: each day one text is tried."""
ASKED_TO_WAIT = "the server asks to try later"
NO_ANSWER = "the server does not answer"


class RingSender:
    """Claims what is owed to bells, sends it, records what came of each before the next leaves."""

    def __init__(
        self,
        database: Database,
        ringers: Mapping[BellKind, Ringer],
        clock: Clock,
        chance: Random,
        holder: str,
        address: str,
    ) -> None:
        self._database, self._ringers = database, ringers
        self._clock, self._holder = clock, holder
        self._desk = Desk(chance, address, ringers.keys())
        self._running = asyncio.Lock()
        self._stopping = False
        self._looked_at: datetime | None = None
        self._not_before = dict[BellKind, float]()

    async def take_up(self) -> None:
        """At start: bells of kinds that are not set up any more do not count as such."""
        now = self._looked_at = self._clock()
        await self._database.run(partial(keep_up, offered=list(self._ringers), now=now))

    def stop(self) -> None:
        """Begin no further text."""
        self._stopping = True

    async def send_due(self) -> int:
        """Send everything whose time has come; how many texts were taken."""
        if self._running.locked() or not self._ringers:
            return 0
        taken = 0
        async with self._running:
            now = self._clock()
            if (
                self._looked_at is None
                or not self._looked_at <= now < self._looked_at + LOOKED_EVERY
            ):
                await self.take_up()
            while not self._stopping and (batch := await self._database.run(self._claim)):
                taken += len(batch)
                await self._send(batch)
        return taken

    def _claim(self, session: Session) -> list[Leaving]:
        now = self._clock()
        if not anything_due(session, now) or not take_lease(session, RINGING, self._holder, now):
            return []
        return self._desk.claim(session, now, AT_ONCE)

    async def _send(self, batch: Sequence[Leaving]) -> None:
        by_kind = defaultdict[BellKind, list[Leaving]](list)
        for each in batch:
            by_kind[each.kind].append(each)
        until = asyncio.get_running_loop().time() + LONGEST_BATCH
        await asyncio.gather(*(self._in_turn(kind, each, until) for kind, each in by_kind.items()))

    async def _in_turn(self, kind: BellKind, batch: Sequence[Leaving], until: float) -> None:
        """One after the other; what would come too late is left for the next batch."""
        loop = asyncio.get_running_loop()
        for leaving in batch:
            ready = max(self._not_before.get(kind, 0.0), loop.time())
            if self._stopping or ready > until:
                later = self._clock() + timedelta(seconds=max(ready - loop.time(), 0.0))
                await self._database.run(partial(put_off, leaving=leaving, until=later))
                continue
            await asyncio.sleep(ready - loop.time())
            await self._noted(await self._came_of(leaving))
            self._not_before[kind] = loop.time() + self._ringers[kind].pause

    async def _noted(self, what: partial[None]) -> None:
        """Write it down, however long the database is away: else the text would leave again."""
        pause = FIRST_PAUSE
        while True:
            try:
                await self._database.run(what)
            except TRANSIENT as error:
                log_trouble("bells", error)
                await asyncio.sleep(pause)
                pause = min(pause * 2, LONGEST_PAUSE)
            else:
                return

    async def _came_of(self, leaving: Leaving) -> partial[None]:
        """Try it; what is to be written down then."""
        kind, now = leaving.kind, self._clock()
        silenced = partial(refused, leaving=leaving, now=now)
        fault, later = NO_ANSWER, None
        try:
            await self._ringers[kind].ring(leaving.sound)
        except Wait as error:
            later = now + timedelta(seconds=min(error.seconds, LONGEST_WAIT))
            fault = ASKED_TO_WAIT
        except Gone:
            return partial(silenced, trouble=BellTrouble.GONE, again_at=None)
        except Closed:
            return partial(silenced, trouble=BellTrouble.CLOSED, again_at=None)
        except Spent:
            return partial(silenced, trouble=BellTrouble.SPENT, again_at=now + SPENT_FOR)
        except NotSetUp as error:
            LOG.error("bells kind=%s: %s; see `thidua doctor`", kind.value, error.words)
            fault = error.words
        except Away:
            pass
        except Trouble as error:
            log_trouble("bells", error)
        except Exception as error:  # noqa: BLE001 - one text must not hold up the others
            log_trouble("bells", error)
        else:
            return partial(sounded, leaving=leaving, now=self._clock())
        return partial(_record_failure, leaving=leaving, now=now, fault=fault, until=later)


def _record_failure(
    session: Session, leaving: Leaving, now: datetime, fault: str, until: datetime | None
) -> None:
    if until is None:
        unanswered(session, leaving, now)
    else:
        put_off(session, leaving, until)
    record_fault(session, leaving, fault, now)
