"""Spaces the calls to a channel, and lets the most urgent go first."""

import asyncio
import itertools
from enum import IntEnum, auto

from bot.sending.cards import HOLD
from bot.sending.channel import RateLimited

LONGEST_WAIT = HOLD.total_seconds() / 4
"""A card that waited beyond its hold would be claimed again, and sent twice."""


class Urgency(IntEnum):
    """What a message is, in the order in which messages leave."""

    RECEIPT = auto()
    REPLY = auto()
    UNASKED = auto()


class PacedQueue:
    """Calls start one at a time and may overlap, so that a slow one holds up no other."""

    def __init__(self) -> None:
        self._tickets = set[tuple[Urgency, int]]()
        self._numbers = itertools.count()
        self._next_at = 0.0

    async def wait_for_turn(self, urgency: Urgency, gap: float) -> None:
        """Wait until a call may start, and keep the next one back for `gap` seconds.

        Raises RateLimited if its turn does not come soon.
        """
        now = asyncio.get_running_loop().time
        ticket = (urgency, next(self._numbers))
        self._tickets.add(ticket)
        try:
            async with asyncio.timeout(LONGEST_WAIT):
                while now() < self._next_at or ticket != min(self._tickets):  # noqa: ASYNC110
                    await asyncio.sleep(self._next_at - now())
        except TimeoutError:
            raise RateLimited(gap) from None
        finally:
            self._tickets.remove(ticket)
        self._next_at = now() + gap
