"""Slows down the guessing of codes and PINs."""

import zlib
from collections import Counter
from collections.abc import Awaitable, Callable
from datetime import datetime
from functools import partial

from sqlmodel import Session

from bot.database import Database
from bot.timing.clock import Clock
from models.people.actions.signing_in.invitation_codes import count_wrong_code
from models.people.tables import WrongCode
from models.shared.tables import insert_new

SECONDS_PER_TRY = 0.5
LONGEST_DELAY = 10.0
MAX_WAITING = 20
"""Delayed requests of one address for which a process keeps connections open."""
BUCKETS = 2**16
"""Addresses share this many counters, so the table is bounded and holds nobody's address."""


class WrongTries:
    """Delays the answer to a wrong try by how many came from its address, to any process."""

    def __init__(
        self, database: Database, clock: Clock, sleep: Callable[[float], Awaitable[None]]
    ) -> None:
        self._database = database
        self._clock = clock
        self._sleep = sleep
        self._waiting: Counter[str] = Counter()

    async def count_wrong_try(self, address: str) -> bool:
        """Count a wrong try and wait; return False at once if too many are waiting already."""
        if self._waiting[address] >= MAX_WAITING:
            return False
        self._waiting[address] += 1
        try:
            tries = await self._database.run(partial(_count, address=address, now=self._clock()))
            await self._sleep(min(SECONDS_PER_TRY * (tries - 1), LONGEST_DELAY))
        finally:
            self._waiting -= Counter([address])
        return True


def _count(session: Session, address: str, now: datetime) -> int:
    bucket = -1 - zlib.crc32(address.encode()) % BUCKETS  # accounts have the positive numbers
    insert_new(session, WrongCode, user_id=bucket, since=now, tries=0)
    counter = session.get_one(WrongCode, bucket, with_for_update=True, populate_existing=True)
    count_wrong_code(session, bucket, now)
    return counter.tries
