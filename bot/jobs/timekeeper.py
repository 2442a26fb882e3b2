"""Asks the chat services for the time, when their ordinary answers have not told it."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence

from bot.timing.service_clock import ServiceClock

WAIT_SECONDS = 4.0

Question = Callable[[], Awaitable[object]]
"""Makes any call to a service, whose client passes the answer's date on to the clock."""


class Timekeeper:
    """Keeps a process's clock in step with the services."""

    def __init__(self, clock: ServiceClock, questions: Sequence[Question]) -> None:
        self.clock = clock
        self._questions = questions
        self._asking = asyncio.Lock()

    async def settle_doubt(self) -> None:
        """Wait briefly for an answer, once after the start and after each step of the clock."""
        self.clock.read_pc()  # which notices a step
        async with self._asking:
            if self.clock.must_ask:
                await self._ask()
                self.clock.must_ask = False

    async def ask_if_stale(self) -> None:
        """Ask unless an answer is recent. A process that stands by makes no other calls."""
        if not self.clock.is_fresh:
            await self._ask()

    async def _ask(self) -> None:
        """Ask all services until one has told the time. Their failures are reported elsewhere."""
        calls = [asyncio.ensure_future(question()) for question in self._questions]
        pending = set(calls)
        try:
            async with asyncio.timeout(WAIT_SECONDS):
                while pending and not self.clock.is_fresh:
                    _, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
        except TimeoutError:
            return
        finally:
            for call in pending:
                call.cancel()
            await asyncio.gather(*calls, return_exceptions=True)
