"""Lets requests wait for a topic to change, in whichever process that happens."""

import asyncio
from collections.abc import Collection
from dataclasses import dataclass
from functools import partial

from starlette.requests import Request

from bot.database import Database
from models.shared.topics import count_by_topic

LOOK_SECONDS = 0.2
WAIT_SECONDS = 50.0
"""Proxies give up after a minute."""
HELD_PER_BROWSER = 3
"""A browser opens six connections to a host; the others stay free for what its person does."""


@dataclass(eq=False, slots=True)
class _Waiter:
    topics: frozenset[str]
    seen: int
    browser: str
    changed: asyncio.Future[bool]

    def release(self, *, changed: bool) -> None:
        if not self.changed.done():
            self.changed.set_result(changed)


class Changes:
    """One query serves all who wait, and none is made while nobody does."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._waiters: list[_Waiter] = []
        self._watching: asyncio.Task[None] | None = None
        self._stopped = False

    async def wait(
        self, topics: Collection[str], seen: int, request: Request, seconds: float = WAIT_SECONDS
    ) -> bool:
        """Wait until `count_changes` differs from `seen`; False if the client should ask again."""
        if self._stopped:
            return False
        browser = request.headers.get("cookie", "")
        waiter = _Waiter(frozenset(topics), seen, browser, asyncio.Future())
        self._waiters.append(waiter)
        held = [each for each in self._waiters if browser and each.browser == browser]
        for oldest in held[:-HELD_PER_BROWSER]:
            oldest.release(changed=False)
        if self._watching is None or self._watching.done():
            self._watching = asyncio.create_task(self._watch())
        leaving = asyncio.create_task(_release_on_disconnect(request, waiter))
        try:
            await asyncio.wait([waiter.changed], timeout=seconds)
            return waiter.changed.done() and waiter.changed.result()
        finally:
            leaving.cancel()
            self._waiters.remove(waiter)

    async def _watch(self) -> None:
        await asyncio.sleep(LOOK_SECONDS)
        while self._waiters:
            await self._look(list(self._waiters))
            await asyncio.sleep(LOOK_SECONDS)

    async def _look(self, waiters: list[_Waiter]) -> None:
        topics = {topic for each in waiters for topic in each.topics}
        try:
            counts = await self._database.run(partial(count_by_topic, topics=topics))
        except Exception as error:  # noqa: BLE001 - raised again in each waiting request
            for each in waiters:
                if not each.changed.done():
                    each.changed.set_exception(error)
            return
        for each in waiters:
            if sum(counts[topic] for topic in each.topics) != each.seen:
                each.release(changed=True)

    def stop(self) -> None:
        """Release all who wait, and hold nobody from now on."""
        self._stopped = True
        if self._watching:
            self._watching.cancel()
        for each in self._waiters:
            each.release(changed=False)


async def _release_on_disconnect(request: Request, waiter: _Waiter) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass
    waiter.release(changed=False)
