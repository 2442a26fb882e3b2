"""Lets requests wait for a topic to change, in whichever process that happens.

A request names its topics with their change counters, and ends when the counters in the database
differ. PostgreSQL's `NOTIFY` tells the other processes when to look. Only the counters decide, so a
lost notification merely causes a delay.
"""

import asyncio
from collections import Counter, OrderedDict
from collections.abc import Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass
from itertools import islice

from sqlmodel import Session
from starlette.requests import Request

from bot.database import Database
from bot.page.errors import SignedOutError
from bot.system.supervisor import supervise
from bot.timing.clock import Clock
from models.people.actions.signing_in.devices import select_signed_in
from models.shared.topic_versions import count_by_topic

LOOK_SECONDS = 0.2
"""The longest that a new waiter goes unchecked; those who arrive meanwhile share a query."""
SWEEP_SECONDS = 1.0
"""Between two steps of the sweep, each of which is one query."""
REST_SECONDS = 0.02
"""The pause after each check, so that commits in quick succession share the next one."""
COUNTED_AT_ONCE = 100
"""How many waiters' topics are counted in one query."""
WAIT_SECONDS = 50.0
"""Proxies give up after a minute."""
HELD_PER_BROWSER = 3
"""A browser opens six connections to a host; the others stay free for the person's requests."""


@dataclass(eq=False, slots=True)
class _Waiter:
    topics: frozenset[str]
    seen: int
    browser: str
    counts: asyncio.Future[Counter[str] | None]
    token: str | None
    """The browser's token, as long as it has to be checked."""

    def release(self, counts: Counter[str] | None = None) -> None:
        if not self.counts.done():
            self.counts.set_result(counts)

    def fail(self, error: Exception) -> None:
        if not self.counts.done():
            self.counts.set_exception(error)


class _Index:
    """Waiters by key, in the order of their arrival."""

    def __init__(self) -> None:
        self._waiters: dict[str, dict[_Waiter, None]] = {}

    def add(self, waiter: _Waiter, keys: Iterable[str]) -> None:
        for key in keys:
            self._waiters.setdefault(key, {})[waiter] = None

    def remove(self, waiter: _Waiter, keys: Iterable[str]) -> None:
        for key in keys:
            del self._waiters[key][waiter]
            if not self._waiters[key]:
                del self._waiters[key]

    def find(self, keys: Iterable[str]) -> list[_Waiter]:
        return [waiter for key in keys for waiter in self._waiters.get(key, ())]


class Changes:
    """Counts the topics of the waiters whom a commit may concern, and releases the outdated ones.

    A commit is only a hint: the counts in the database decide. So a false hint costs one query,
    and a lost one is made up for by a sweep, which takes all waiters in turn.
    """

    def __init__(self, database: Database, clock: Clock) -> None:
        self._database = database
        self._clock = clock
        self._waiters: OrderedDict[_Waiter, None] = OrderedDict()
        """In the order of the sweep."""
        self._by_topic = _Index()
        self._by_browser = _Index()
        self._due: dict[_Waiter, None] = {}
        """Those whose topics the next look counts."""
        self._hinted = asyncio.Event()
        self._watching: asyncio.Task[None] | None = None
        self._stopped = False
        database.relay.subscribe(self._hear)

    async def wait(
        self, topics: Collection[str], seen: int, request: Request, seconds: float = WAIT_SECONDS
    ) -> bool:
        """Wait until `count_changes` differs from `seen`; False if the client should ask again."""
        try:
            async with asyncio.timeout(seconds):
                return await self.wait_for_counts(topics, seen, request) is not None
        except TimeoutError:
            return False

    async def wait_for_counts(
        self, topics: Collection[str], seen: int, request: Request, token: str | None = None
    ) -> Counter[str] | None:
        """Return counts that include these topics', once their sum differs from `seen`.

        None if the client has left, has too many other requests waiting, or the program stops.
        A `token` is checked together with those of others who arrive. Raises SignedOutError.
        """
        if self._stopped:
            return None
        browser = request.headers.get("cookie", "")
        waiter = _Waiter(frozenset(topics), seen, browser, asyncio.Future(), token)
        self._add(waiter)
        leaving = asyncio.create_task(_release_on_disconnect(request, waiter))
        try:
            return await waiter.counts
        finally:
            leaving.cancel()
            self._remove(waiter)

    def _add(self, waiter: _Waiter) -> None:
        self._waiters[waiter] = None
        self._by_topic.add(waiter, waiter.topics)
        self._by_browser.add(waiter, [waiter.browser])
        if waiter.browser:
            for oldest in self._by_browser.find([waiter.browser])[:-HELD_PER_BROWSER]:
                oldest.release()
        self._due[waiter] = None  # something may have changed since its screen was drawn
        if self._watching is None or self._watching.done():
            self._watching = supervise("long polling", self._watch)

    def _remove(self, waiter: _Waiter) -> None:
        del self._waiters[waiter]
        self._by_topic.remove(waiter, waiter.topics)
        self._by_browser.remove(waiter, [waiter.browser])
        self._due.pop(waiter, None)

    def _hear(self, topics: Collection[str] | None) -> None:
        """Schedule a check of the waiters on these topics. May be called from any thread."""
        if (watching := self._watching) and not watching.done():
            with suppress(RuntimeError):  # the loop has closed meanwhile; the commit stands
                watching.get_loop().call_soon_threadsafe(self._mark_due, topics)

    def _mark_due(self, topics: Collection[str] | None) -> None:
        if waiters := self._waiters if topics is None else self._by_topic.find(topics):
            self._due.update(dict.fromkeys(waiters))
            self._hinted.set()

    async def _watch(self) -> None:
        now = asyncio.get_running_loop().time
        next_sweep = now() + SWEEP_SECONDS
        while self._waiters:
            with suppress(TimeoutError):
                async with asyncio.timeout(LOOK_SECONDS):
                    await self._hinted.wait()
            self._hinted.clear()
            if now() >= next_sweep:
                next_sweep = now() + SWEEP_SECONDS
                self._sweep()
            due = list(self._due)
            self._due = {}
            for start in range(0, len(due), COUNTED_AT_ONCE):
                await self._look(due[start : start + COUNTED_AT_ONCE])
            await asyncio.sleep(REST_SECONDS)

    def _sweep(self) -> None:
        for waiter in list(islice(self._waiters, COUNTED_AT_ONCE)):
            self._waiters.move_to_end(waiter)
            self._due[waiter] = None

    async def _look(self, waiters: list[_Waiter]) -> None:
        topics = {topic for waiter in waiters for topic in waiter.topics}
        tokens = {waiter.token for waiter in waiters if waiter.token is not None}

        def read(session: Session) -> tuple[set[str], Counter[str]]:
            signed_in = select_signed_in(session, tokens, self._clock()) if tokens else set()
            return signed_in, count_by_topic(session, topics)

        try:
            signed_in, counts = await self._database.run(read)
        except Exception as error:  # noqa: BLE001 - raised again in each waiting request
            for waiter in waiters:
                waiter.fail(error)
            return
        for waiter in waiters:
            if waiter.token is not None and waiter.token not in signed_in:
                waiter.fail(SignedOutError())
            elif sum(counts[topic] for topic in waiter.topics) != waiter.seen:
                waiter.release(counts)
            waiter.token = None

    def stop(self) -> None:
        """Release all waiting requests, and let no further one wait."""
        self._stopped = True
        if self._watching:
            self._watching.cancel()
        for waiter in self._waiters:
            waiter.release()


async def _release_on_disconnect(request: Request, waiter: _Waiter) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass
    waiter.release()
