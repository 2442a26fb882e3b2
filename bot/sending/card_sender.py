"""Brings cards up to date in their chats: sends or edits until what is wanted is shown."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import timedelta

from bot.channel import Away, Barred, Channel, Gone, Lost, Moved, Refused, Trouble, Wait
from bot.clock import Clock
from bot.logs import log_trouble
from bot.sending.batch import Batch
from bot.sending.cards import HOLD, Showing, Shown
from models.people.queries.reach import Bar
from models.people.tables import channel_of

FIRST_PAUSE = timedelta(seconds=1)
LONGEST_PAUSE = timedelta(seconds=60)
BARRED_PAUSE = timedelta(hours=1)
"""Until a group where we may not write is tried again: nobody tells us when all may once more."""
LATELY = HOLD.total_seconds() / 2
"""Seconds; so long nobody else can have shown anything that the database does not know of."""
GIVE_UP_AFTER = 3
"""Tries at a screen that a channel finds ill-formed: a bug of ours, not to be repeated for ever."""


@dataclass(slots=True)
class _Message:
    """What this process knows of a chat's card before the database does."""

    message_id: int | None
    made: int


@dataclass(frozen=True, slots=True)
class _Lately:
    """What this process has shown in a chat, as which version, and when."""

    reads: int
    version: int
    at: float


def _reads(showing: Showing) -> int | None:
    """What a message in Telegram says and offers, as one number; none for what is told to nobody.

    A page is told of everything: it waits for its answer.
    """
    stored = showing.stored
    if channel_of(showing.chat_id) != "telegram" or "veiled" in stored:
        return None
    return hash((stored["text"], repr(stored["rows"])))


class CardSender:
    """One showing at a time per chat; a newer drawing replaces one that waits."""

    def __init__(
        self,
        channel: Channel,
        clock: Clock,
        results: Batch[Shown],
        on_gone: Callable[[int], Awaitable[None]],
        on_migrated: Callable[[int, int], Awaitable[None]],
        on_bar: Callable[[int, Bar], Awaitable[None]],
    ) -> None:
        self._channel = channel
        self._clock = clock
        self._results = results
        self._on_gone = on_gone
        self._on_migrated = on_migrated
        self._on_bar = on_bar
        self._waiting: dict[int, Showing] = {}
        self._known: dict[int, _Message] = {}
        self._lately: dict[int, _Lately] = {}
        self._busy: dict[int, asyncio.Task[None]] = {}
        self._failures: dict[int, int] = {}
        self._courtesies: set[asyncio.Task[None]] = set()

    def bring(self, showing: Showing) -> asyncio.Task[None]:
        """Show this, or what is newer by then; the task ends when the chat is up to date."""
        waiting = self._waiting.get(showing.chat_id)
        if waiting is None or waiting.wanted < showing.wanted:
            self._waiting[showing.chat_id] = showing
        task = self._busy.get(showing.chat_id)
        if task is None:
            task = asyncio.create_task(self._serve(showing.chat_id))
            self._busy[showing.chat_id] = task
        return task

    async def settle(self) -> None:
        """Wait until nothing is being shown or tidied up."""
        while self._busy or self._courtesies:
            tasks = [*self._busy.values(), *self._courtesies]
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _serve(self, chat_id: int) -> None:
        try:
            while showing := self._waiting.pop(chat_id, None):
                self._results.put(self._stands(showing) or await self._attempt(showing))
        except Exception as error:  # noqa: BLE001 - the sweep brings the card again
            log_trouble("cards", error)
        finally:
            del self._busy[chat_id]

    def _stands(self, showing: Showing) -> Shown | None:
        """What was shown a moment ago reads so already: who presses twice asks for it twice."""
        last, known = self._lately.get(showing.chat_id), self._current(showing)
        if (
            last is None
            or last.reads != _reads(showing)
            or last.version < showing.shown
            or asyncio.get_running_loop().time() - last.at > LATELY
            or known.message_id is None
            or known.made < showing.fresh_from
        ):
            return None
        return Shown(showing.chat_id, showing.wanted, known.message_id, known.made)

    async def _attempt(self, showing: Showing) -> Shown:
        """Show it once; every way in which that can end is a `Shown`."""
        self._lately.pop(showing.chat_id, None)
        try:
            message = await self._show(showing)
        except Wait as error:
            return self._later(showing, timedelta(seconds=error.seconds))
        except (Moved, Gone) as error:
            if isinstance(error, Moved):
                await self._on_migrated(showing.chat_id, error.chat)
            else:
                await self._on_gone(showing.chat_id)
            return self._end(showing)
        except Barred:
            await self._on_bar(showing.chat_id, "write")
            return self._later(showing, BARRED_PAUSE)
        except (Lost, Refused) as error:
            return self._refused(showing, error)
        except Away:
            return self._later(showing, self._pause(showing.chat_id))
        self._failures.pop(showing.chat_id, None)
        if (reads := _reads(showing)) is not None:
            at = asyncio.get_running_loop().time()
            self._lately[showing.chat_id] = _Lately(reads, showing.wanted, at)
        return Shown(showing.chat_id, showing.wanted, message.message_id, message.made)

    async def _show(self, showing: Showing) -> _Message:
        known = self._current(showing)
        if known.message_id is not None and known.made >= showing.fresh_from:
            try:
                await self._channel.edit(showing.chat_id, known.message_id, showing.stored)
            except Lost:
                pass  # a new one takes its place
            else:
                return known
        return await self._send(showing, known)

    async def _send(self, showing: Showing, old: _Message) -> _Message:
        covers = showing.stored.get("covers")
        if covers and old.message_id is not None:
            await self._cover(showing.chat_id, old.message_id, covers)
        message_id = await self._channel.send(showing.chat_id, showing.stored)
        fresh = _Message(message_id, showing.wanted)
        self._known[showing.chat_id] = fresh
        if old.message_id is not None and not covers:
            await self._put_away(showing.chat_id, old.message_id)
        if showing.pin:
            await self._pin(showing.chat_id, message_id)
        return fresh

    async def _put_away(self, chat_id: int, message_id: int) -> None:
        """A group has one status card; a person may want to read what stood on theirs."""
        if chat_id < 0:
            try:
                await self._channel.remove(chat_id, message_id)
            except Trouble:
                pass  # too old to be deleted
            else:
                return
        await self._quietly(self._channel.disarm(chat_id, message_id))

    async def _pin(self, chat_id: int, message_id: int) -> None:
        """And say whether we may, as somebody has to appoint us."""
        try:
            await self._channel.pin(chat_id, message_id)
        except Barred:
            await self._on_bar(chat_id, "pin")
        except Trouble as error:
            log_trouble("courtesy", error)
        else:
            await self._on_bar(chat_id, "")

    async def _cover(self, chat_id: int, message_id: int, text: str) -> None:
        """First of all: a choice that is not cast yet does not stay in the chat."""
        try:
            await self._channel.edit(chat_id, message_id, {"text": text, "rows": []})
        except Lost:
            return
        except Refused as error:
            log_trouble("cover", error)

    def _current(self, showing: Showing) -> _Message:
        """The newer of what the database said and what this process has sent since."""
        known = self._known.get(showing.chat_id)
        if known is None or known.made < showing.made:
            return _Message(showing.message_id, showing.made)
        return known

    def _refused(self, showing: Showing, error: Trouble) -> Shown:
        failures = self._failures.get(showing.chat_id, 0) + 1
        self._failures[showing.chat_id] = failures
        log_trouble("card", error)
        if failures >= GIVE_UP_AFTER:
            self._failures.pop(showing.chat_id, None)
            known = self._current(showing)
            return Shown(showing.chat_id, showing.wanted, known.message_id, known.made)
        return self._later(showing, FIRST_PAUSE)

    def _later(self, showing: Showing, pause: timedelta) -> Shown:
        known = self._current(showing)
        return Shown(showing.chat_id, 0, known.message_id, known.made, later=self._clock() + pause)

    def _end(self, showing: Showing) -> Shown:
        return Shown(showing.chat_id, 0, showing.message_id, showing.made, dead=True)

    def _pause(self, chat_id: int) -> timedelta:
        failures = self._failures.get(chat_id, 0) + 1
        self._failures[chat_id] = failures
        return min(FIRST_PAUSE * (1 << min(failures - 1, 6)), LONGEST_PAUSE)

    def forget(self, chat_id: int) -> None:
        """The chat is gone or has another id."""
        self._known.pop(chat_id, None)
        self._lately.pop(chat_id, None)

    @staticmethod
    async def _quietly(call: Awaitable[object]) -> None:
        """A courtesy: if it fails, nothing is lost."""
        try:
            await call
        except Trouble as error:
            log_trouble("courtesy", error)
