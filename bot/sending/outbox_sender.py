"""Sends the outbox within the rate limits. A lease gives this job to one process at a time."""

import asyncio
import heapq
from collections import deque
from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import timedelta
from functools import partial
from random import Random

from sqlmodel import Session

from bot.database import Database
from bot.sending.channel import (
    Channel,
    ChannelError,
    ChannelUnavailable,
    ChatMoved,
    ChatUnreachable,
    MessageNotFound,
    MessageRejected,
    PermissionDenied,
    RateLimited,
)
from bot.sending.outbox import SENDING, LetterResult, OutgoingLetter, claim_due_letters, take_lease
from bot.sending.write_batch import BatchWriter
from bot.system.logs import log_error
from bot.timing.clock import Clock
from models.people.tables import identify_channel
from models.shared.messaging_tables import LetterState
from models.shared.shared_reads import share_reads

# -- rate limits ----------------------------------------------------------------------------------
# Messages to Telegram are limited to 25/s overall, 1/s per chat and 20/min per group.
#
# Telegram allows about 30/s, 1/s and 20/min; replies to a person are not counted. After a
# delay the sender catches up by five messages at most, so no second has more than 30.


OVERALL_PER_SECOND = 25
CATCH_UP_SECONDS = 0.2
CHAT_SECONDS = 1.0
GROUP_PER_MINUTE = 20
MINUTE = 60.0
FORGET_AFTER = 10_000


class RateLimiter:
    """Says when a chat's next message may be sent. Times are seconds of a monotonic clock."""

    def __init__(
        self, per_second: float = OVERALL_PER_SECOND, chat_seconds: float = CHAT_SECONDS
    ) -> None:
        self._step = 1.0 / per_second
        self._chat_seconds = chat_seconds
        self._next = 0.0
        self._chats: dict[int, float] = {}
        self._groups: dict[int, deque[float]] = {}
        self._paused: dict[int, float] = {}

    def get_chat_ready_time(self, chat_id: int, now: float) -> float:
        """Return the earliest time for this chat, ignoring the overall limit."""
        moments = [now, self._chats.get(chat_id, 0.0), self._paused.get(chat_id, 0.0)]
        sent = self._groups.get(chat_id)
        if sent and len(sent) >= GROUP_PER_MINUTE:
            moments.append(sent[0] + MINUTE)
        return max(moments)

    def get_overall_ready_time(self, now: float) -> float:
        """Return the earliest time for any message."""
        return max(now, self._next)

    def record_send(self, chat_id: int, now: float) -> None:
        """Count a message against the limits."""
        self._next = max(self._next, now - CATCH_UP_SECONDS) + self._step
        self._chats[chat_id] = now + self._chat_seconds
        if chat_id < 0:
            window = self._groups.setdefault(chat_id, deque(maxlen=GROUP_PER_MINUTE))
            window.append(now)
        if len(self._chats) > FORGET_AFTER:
            self._chats = {chat: at for chat, at in self._chats.items() if at > now}

    def pause_chat(self, chat_id: int, until: float) -> None:
        """Send nothing to this chat before `until`."""
        self._paused[chat_id] = until


# -- sending letters -------------------------------------------------------------------------------


IN_FLIGHT = 32
AT_ONCE = 25
"""Letters rendered in one transaction, which on SQLite blocks all other writes."""
LONGEST_BATCH = 6.0
"""Seconds for a batch: well within the job's lease and the hold on its letters."""
FIRST_PAUSE = timedelta(seconds=2)
LONGEST_PAUSE = timedelta(minutes=5)
NO_PERMISSION_PAUSE = timedelta(hours=6)
"""Until a group that forbids writing is retried; sooner if the bot's rights change."""
GIVE_UP_AFTER = 50
"""Unanswered attempts at a letter. It is never given up during an outage, which may last days."""
RECENT_SECONDS = 600.0
"""A channel that has answered within this time counts as working."""


class LetterSender:
    """Claims due letters, sends them within the rate limits, and records each outcome."""

    def __init__(
        self,
        database: Database,
        channel: Channel,
        clock: Clock,
        rng: Random,
        holder: str,
        results: BatchWriter[LetterResult],
        on_gone: Callable[[int], Awaitable[None]],
        on_migrated: Callable[[int, int], Awaitable[None]],
        limiter: RateLimiter,
        address: str = "",
    ) -> None:
        self._database = database
        self._channel = channel
        self._clock = clock
        self._address = address
        self._rng = rng
        self._holder = holder
        self._results = results
        self._on_gone = on_gone
        self._on_migrated = on_migrated
        self._limiter = limiter
        self._running = asyncio.Lock()
        self._slots = asyncio.Semaphore(IN_FLIGHT)
        self._stopping = False
        self._answered_at = dict[str, float]()
        # Holds alone would not do: after a clock step they look expired.
        self._in_flight = set[int]()

    def stop(self) -> None:
        """Start no further letter; those in flight finish and are recorded."""
        self._stopping = True

    def note_recorded(self, results: list[LetterResult]) -> None:
        """Allow these letters to be claimed again, now that their results are stored."""
        self._in_flight -= {letter_result.letter_id for letter_result in results}

    async def send_due(self) -> int:
        """Send all letters that are due, and return how many were claimed."""
        if self._running.locked():
            return 0
        async with self._running:
            taken = await self._send_batches(await self._claim_batch())
            await self._results.flush()
            self._in_flight.clear()  # those without a result are retried when their hold ends
        return taken

    async def wait_until_idle(self) -> None:
        """Wait for the round of sending that is under way, if any."""
        async with self._running:
            return

    async def _send_batches(self, batch: list[OutgoingLetter]) -> int:
        """Send batch after batch, rendering the next one while the last is being sent."""
        taken = 0
        under_way = set[asyncio.Task[None]]()
        while batch:
            taken += len(batch)
            sending = asyncio.create_task(self._send_batch(batch))
            try:
                batch = await self._claim_batch()
            finally:
                under_way = {task for task in under_way | await sending if not task.done()}
        await asyncio.gather(*under_way)
        return taken

    async def _claim_batch(self) -> list[OutgoingLetter]:
        if self._stopping:
            return []
        batch = await self._database.run(partial(self._claim_with_lease, but=[*self._in_flight]))
        self._in_flight |= {letter.letter_id for letter in batch}
        return batch

    def _claim_with_lease(self, session: Session, but: list[int]) -> list[OutgoingLetter]:
        now = self._clock()
        if not take_lease(session, SENDING, self._holder, now):
            return []
        with share_reads(session):
            return claim_due_letters(
                session, now, self._rng, self._channel.username, AT_ONCE, self._address, but
            )

    async def _send_batch(self, batch: list[OutgoingLetter]) -> set[asyncio.Task[None]]:
        """Send a batch, and return the tasks that are still in flight."""
        to_pages = [letter for letter in batch if identify_channel(letter.chat_id) == "page"]
        others = [letter for letter in batch if identify_channel(letter.chat_id) != "page"]
        tasks, _ = await asyncio.gather(self._send_paced(others), self._send_to_pages(to_pages))
        return tasks

    async def _send_to_pages(self, letters: list[OutgoingLetter]) -> None:
        """Send without the limits of Telegram, but in order: a page lists letters as they came."""
        for letter in letters:
            if self._stopping:
                self._results.add(self._reschedule(letter, 0.0))
            else:
                await self._slots.acquire()
                await self._send_and_record(letter)

    async def _send_paced(self, batch: list[OutgoingLetter]) -> set[asyncio.Task[None]]:
        """Send within the limits, and reschedule letters that would hold up the batch."""
        loop = asyncio.get_running_loop()
        end = loop.time() + LONGEST_BATCH
        waiting = [
            (
                self._limiter.get_chat_ready_time(letter.chat_id, loop.time()),
                letter.letter_id,
                letter,
            )
            for letter in batch
        ]
        heapq.heapify(waiting)
        tasks = set[asyncio.Task[None]]()
        while waiting:
            _, number, letter = heapq.heappop(waiting)
            now = loop.time()
            ready = self._limiter.get_chat_ready_time(letter.chat_id, now)
            if self._stopping or max(ready, now) > end:
                self._results.add(self._reschedule(letter, ready - now))
            elif waiting and ready > max(waiting[0][0], now):
                heapq.heappush(waiting, (ready, number, letter))
            else:
                await asyncio.sleep(max(ready, self._limiter.get_overall_ready_time(now)) - now)
                self._limiter.record_send(letter.chat_id, loop.time())
                await self._slots.acquire()
                tasks.add(asyncio.create_task(self._send_and_record(letter)))
        return tasks

    def _reschedule(self, letter: OutgoingLetter, wait: float) -> LetterResult:
        later = self._clock() + timedelta(seconds=max(wait, 0.0))
        return LetterResult(
            letter.letter_id, letter.chat_id, LetterState.WAITING, later=later, tried=False
        )

    async def _send_and_record(self, letter: OutgoingLetter) -> None:
        try:
            self._results.add(await self._try_delivery(letter))
        except Exception as error:  # noqa: BLE001 - its hold ends, and it is tried again
            log_error("letters", error)
        finally:
            self._slots.release()

    async def _try_delivery(self, letter: OutgoingLetter) -> LetterResult:
        channel = identify_channel(letter.chat_id)
        result = partial(
            LetterResult,
            letter.letter_id,
            letter.chat_id,
            silent=letter.silent,
            on_page=channel == "page",
        )
        answered = self._answered_at.get(channel, -RECENT_SECONDS)
        channel_works = asyncio.get_running_loop().time() - answered < RECENT_SECONDS
        if letter.page_id:  # the page first: it ignores a repeated letter
            with suppress(ChannelError):
                await self._edit_or_send(letter, letter.page_id, letter.on_page)
        try:
            message_id = await self._edit_or_send(letter, letter.chat_id, letter.message_id)
        except RateLimited as error:
            until = asyncio.get_running_loop().time() + error.seconds
            self._limiter.pause_chat(letter.chat_id, until)  # the other chats go on
            return self._reschedule(letter, error.seconds)
        except ChatMoved as error:
            await self._on_migrated(letter.chat_id, error.chat)
            return result(LetterState.WAITING, later=self._clock())
        except ChatUnreachable:
            await self._on_gone(letter.chat_id)
            state = LetterState.WAITING if letter.page_id else LetterState.DEAD  # try the page
            return result(state, later=self._clock(), error="forbidden")
        except (PermissionDenied, MessageNotFound, MessageRejected) as error:
            return self._handle_rejection(letter, error)
        except ChannelUnavailable:
            return self._handle_no_answer(letter, channel_works=channel_works)
        self._answered_at[channel] = asyncio.get_running_loop().time()
        if letter.replaces and not letter.message_id:  # an edit finds it deleted already
            with suppress(ChannelError):  # at worst both messages stand in the chat
                await self._channel.delete_message(letter.chat_id, letter.replaces)
        is_edit = message_id == letter.message_id
        return result(LetterState.SENT, message_id=message_id, is_edit=is_edit)

    async def _edit_or_send(self, letter: OutgoingLetter, chat_id: int, message_id: int) -> int:
        """Put a letter into this message, or into a new one if it is gone; return its id."""
        if message_id:
            with suppress(MessageNotFound, MessageRejected):
                await self._channel.edit(chat_id, message_id, letter.stored)
                return message_id
        if letter.only_edits:
            return message_id
        return await self._channel.send(
            chat_id, letter.stored, silent=letter.silent, letter=letter.letter_id
        )

    def _handle_rejection(self, letter: OutgoingLetter, error: ChannelError) -> LetterResult:
        """Retry later if a group forbids writing; give up a malformed letter."""
        if isinstance(error, PermissionDenied) and letter.attempts < GIVE_UP_AFTER:
            later = self._clock() + NO_PERMISSION_PAUSE
            return LetterResult(letter.letter_id, letter.chat_id, LetterState.WAITING, later=later)
        log_error("letter", error)
        return LetterResult(letter.letter_id, letter.chat_id, LetterState.DEAD, error="bad request")

    def _handle_no_answer(self, letter: OutgoingLetter, *, channel_works: bool) -> LetterResult:
        """Retry with backoff: the letter may have arrived, but twice is better than never."""
        if letter.attempts >= GIVE_UP_AFTER and channel_works:
            return LetterResult(
                letter.letter_id, letter.chat_id, LetterState.DEAD, error="no answer"
            )
        pause = min(FIRST_PAUSE * (1 << min(letter.attempts, 8)), LONGEST_PAUSE)
        return LetterResult(
            letter.letter_id,
            letter.chat_id,
            LetterState.WAITING,
            later=self._clock() + pause,
            silent=letter.silent,
            on_page=letter.page_id > 0,
        )
