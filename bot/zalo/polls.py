"""Keeps several polls of a Zalo bot open, so that a message need not wait for the next one.

How Zalo treats overlapping polls is undocumented. At any sign that it does not share the messages
among them, one poll is kept, and more are tried only after a while. No poll is cancelled for that,
since Zalo may be answering it.
"""

import asyncio
import math
from collections import deque
from collections.abc import AsyncGenerator
from dataclasses import dataclass
from typing import Protocol

from bot.system.logs import LOG
from models.shared.connection_trial import PollOverlap

POLL_SECONDS = (30, 27, 23)
"""How long each of the polls waits. They differ, so that idle ones do not end together."""
STAGGER = 1.0
"""Seconds for which a poll must have stayed open before another one joins it."""
LISTENING_AFTER = 7.0
"""A poll that stays open for so many seconds listens. Broken ones reportedly fail after five."""
FIRST_PAUSE, LONGEST_PAUSE = 0.25, 10.0
"""Seconds from a failed call to the next one; the pause doubles each time."""
FRUITLESS_POLLS = 3
"""After so many in a row, polls are spaced: Zalo has been seen to answer all at once, alike."""
FIRST_RETRY, LONGEST_RETRY = 60.0, 3600.0
"""Seconds until several polls are tried again; each trouble makes the wait four times as long."""
REMEMBERED_UPDATES = 20


class PolledBot(Protocol):
    """The calls and the state of the bot that is polled."""

    poll_pause: float

    async def prepare_polling(self) -> None:
        """Delete any webhook, which would keep the messages from the polls."""

    async def fetch_update(self, seconds: int) -> object:
        """Poll once, and return what Zalo hands out."""

    def note_listening(self) -> None:
        """Note that messages reach us."""

    def note_failure(self, error: BaseException, *, has_open_poll: bool) -> None:
        """Note that a poll has failed. The bot still listens if it has another."""


@dataclass(frozen=True, slots=True)
class _Poll:
    number: int
    began: float
    seconds: int


class Polls:
    """Starts all polls of a bot, and so limits their calls together."""

    def __init__(self, bot: PolledBot) -> None:
        self.overlap = PollOverlap.UNTRIED
        """What Zalo was last seen to do with overlapping polls."""
        self._bot = bot
        self._now = asyncio.get_running_loop().time
        self._open: dict[asyncio.Task[object], _Poll] = {}
        self._newest = _Poll(0, -math.inf, 0)
        self._is_ending = False
        self._replace_at: float | None = None
        self._single_until = -math.inf
        self._retry_after = FIRST_RETRY
        self._may_have_webhook = True
        self._is_first = True
        self._pause = FIRST_PAUSE
        self._fruitless = 0
        self._recent = deque[tuple[object, int]](maxlen=REMEMBERED_UPDATES)
        """Each update, with the number of the newest poll when it came."""

    async def read_updates(self, stop: asyncio.Event) -> AsyncGenerator[object]:
        """Yield each new update. After `stop` or `finish`, the open polls are awaited."""
        self._is_ending = False
        self._replace_at = self._now()
        stopping = asyncio.create_task(stop.wait())
        try:
            while self._open or not self._is_ending:
                await self._wait_for_answer(stopping)
                self._is_ending |= stop.is_set()
                for task in [task for task in self._open if task.done()]:
                    if update := self._take_answer(task):
                        yield update
                    self._start_if_due()
                self._start_if_due()
        finally:
            tasks = [stopping, *self._open]
            self._open.clear()
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    def finish(self) -> None:
        """Start no further poll."""
        self._is_ending = True

    # -- starting ---------------------------------------------------------------------------------

    def _choose_next_start(self) -> float:
        if self._is_ending or len(self._open) == len(POLL_SECONDS):
            return math.inf
        if self._replace_at is not None:
            return self._replace_at
        return max(self._newest.began + STAGGER, self._single_until)

    async def _wait_for_answer(self, stopping: asyncio.Task[bool]) -> None:
        """Wait until a poll ends, the next one is due, or we are told to stop."""
        awaited = [*self._open] if self._is_ending else [*self._open, stopping]
        wait = self._choose_next_start() - self._now()
        timeout = None if wait == math.inf else max(wait, 0)
        await asyncio.wait(awaited, timeout=timeout, return_when=asyncio.FIRST_COMPLETED)

    def _start_if_due(self) -> None:
        if self._now() < self._choose_next_start():
            return
        taken = {poll.seconds for poll in self._open.values()}
        seconds = next(seconds for seconds in POLL_SECONDS if seconds not in taken)
        self._newest = _Poll(self._newest.number + 1, self._now(), seconds)
        self._open[asyncio.create_task(self._fetch(seconds))] = self._newest
        self._replace_at = None

    async def _fetch(self, seconds: int) -> object:
        if self._may_have_webhook:
            await self._bot.prepare_polling()
            self._may_have_webhook = False
        if self._is_first:  # later, a poll must prove itself
            self._is_first = False
            self._bot.note_listening()
        return await self._bot.fetch_update(seconds)

    # -- answers ----------------------------------------------------------------------------------

    def _take_answer(self, task: asyncio.Task[object]) -> object:
        """Decide when a poll that has ended is replaced, and return its update if that is new."""
        poll = self._open.pop(task)
        if error := task.exception():
            self._take_failure(poll, error)
            return None

        self._bot.note_listening()
        self._pause = FIRST_PAUSE
        update = task.result()
        if not update or any(update == known for known, _ in self._recent):
            self._take_fruitless(poll, update)
            return None

        self._note_taker(poll)
        self._recent.append((update, self._newest.number))
        self._fruitless = 0
        self._replace_at = self._now()
        return update

    def _note_taker(self, poll: _Poll) -> None:
        """Note what it shows that this poll has got a message. A newer one may be on its way."""
        newer = self._list_newer(poll)
        if any(self._now() - other.began >= STAGGER for other in newer):
            self.overlap = PollOverlap.SPLIT
        elif self._open and not newer and self.overlap is not PollOverlap.SPLIT:
            self.overlap = PollOverlap.NEWEST_ONLY

    def _take_fruitless(self, poll: _Poll, update: object) -> None:
        if update:
            was_open = any(update == known and poll.number <= n for known, n in self._recent)
            self.overlap = PollOverlap.COPIED if was_open else PollOverlap.REPEATED
            self._keep_one_poll()
        elif self._now() - poll.began < LISTENING_AFTER:
            self._note_early_end(poll)

        # While one poll is kept, that is the newest: Zalo may have forgotten the older ones.
        if self._now() >= self._single_until or not self._list_newer(poll):
            self._fruitless += 1
            pause = self._bot.poll_pause if self._fruitless >= FRUITLESS_POLLS else 0
            self._replace_at = poll.began + pause

    def _take_failure(self, poll: _Poll, error: BaseException) -> None:
        self._note_early_end(poll)
        self._bot.note_failure(error, has_open_poll=bool(self._open))
        if not self._open:
            # Sources differ on the error by which Zalo says that another program has set a webhook.
            self._may_have_webhook |= self._pause > FIRST_PAUSE

        if self._replace_at is None and not self._list_newer(poll):
            self._replace_at = poll.began + self._pause
            self._pause = min(self._pause * 2, LONGEST_PAUSE)

    def _note_early_end(self, poll: _Poll) -> None:
        """Keep one poll. If this one or its successor had only just begun, they have clashed."""
        is_just_begun = self._now() - self._newest.began < STAGGER
        if self._open and is_just_begun:
            self.overlap = PollOverlap.CUT if self._list_newer(poll) else PollOverlap.REFUSED
        self._keep_one_poll()

    def _list_newer(self, poll: _Poll) -> list[_Poll]:
        return [other for other in self._open.values() if other.number > poll.number]

    def _keep_one_poll(self) -> None:
        now = self._now()
        if now >= self._single_until:
            has_worked_long = now - self._single_until > LONGEST_RETRY
            longer = min(self._retry_after * 4, LONGEST_RETRY)
            self._retry_after = FIRST_RETRY if has_worked_long else longer
            LOG.info("Zalo: one poll for seconds=%.0f overlap=%s", self._retry_after, self.overlap)
        self._single_until = now + self._retry_after
