"""Collects results that arrive close together, and writes them in one transaction."""

import asyncio
from collections.abc import Awaitable, Callable

from bot.system.logs import log_error

GATHER_SECONDS = 0.01
"""How long items are collected before they are written."""


class BatchWriter[T]:
    """Passes all queued items to `write`, one call at a time.

    A failed call is retried with the same items, so `write` must be idempotent.
    """

    def __init__(
        self, write: Callable[[list[T]], Awaitable[None]], gather: float = GATHER_SECONDS
    ) -> None:
        self._write = write
        self._gather = gather
        self._waiting: list[T] = []
        self._task: asyncio.Task[None] | None = None

    def add(self, item: T) -> None:
        """Queue an item to be written soon."""
        self._waiting.append(item)
        if self._task is None:
            self._task = asyncio.create_task(self._write_queued())

    async def flush(self) -> None:
        """Wait until all items added so far are written."""
        while self._task is not None:
            await asyncio.shield(self._task)

    async def _write_queued(self) -> None:
        try:
            while self._waiting:
                await asyncio.sleep(self._gather)
                items = self._waiting
                self._waiting = []
                await self._write_with_retries(items)
        finally:
            self._task = None

    async def _write_with_retries(self, items: list[T]) -> None:
        pause = 0.1
        while True:
            try:
                await self._write(items)
            except Exception as error:  # noqa: BLE001 - the items must not be lost
                log_error("batch", error)
                await asyncio.sleep(pause)
                pause = min(pause * 2, 5.0)
            else:
                return
