"""Sends or edits each chat's card until the chat shows its newest version."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta

from bot.sending.cards import HOLD, CardDelivery, CardResult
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
from bot.sending.write_batch import BatchWriter
from bot.system.logs import log_error
from bot.timing.clock import Clock
from models.people.queries.delivery_settings import Bar
from models.people.tables import identify_channel
from models.shared.stored_screen import is_encrypted

FIRST_PAUSE = timedelta(seconds=1)
LONGEST_PAUSE = timedelta(seconds=60)
NO_PERMISSION_PAUSE = timedelta(hours=1)
"""Telegram does not report that a group allows writing again, so it is retried this often."""
RECENT_SECONDS = HOLD.total_seconds() / 2
"""Within this time no other process can have shown a version that the database does not know."""
GIVE_UP_AFTER = 3
"""Attempts at a screen that the channel rejects as malformed."""


@dataclass(slots=True)
class _Message:
    """The message that holds a chat's card, and the version with which it was sent."""

    message_id: int | None
    made: int


@dataclass(frozen=True, slots=True)
class _RecentDelivery:
    """The content hash and version that this process last showed in a chat, and when."""

    content_hash: int
    version: int
    at: float


def _hash_content(delivery: CardDelivery) -> int | None:
    """Hash a Telegram card's text and buttons; None if the card must always be sent.

    A page waits for every answer, and an encrypted screen cannot be compared.
    """
    stored = delivery.stored
    if identify_channel(delivery.chat_id) != "telegram" or is_encrypted(stored):
        return None
    return hash((stored["text"], repr(stored["rows"])))


class CardSender:
    """Delivers one card at a time to each chat; a newer version replaces one that is queued."""

    def __init__(
        self,
        channel: Channel,
        clock: Clock,
        results: BatchWriter[CardResult],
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
        self._waiting: dict[int, CardDelivery] = {}
        self._known: dict[int, _Message] = {}
        self._recent: dict[int, _RecentDelivery] = {}
        self._busy: dict[int, asyncio.Task[None]] = {}
        self._failures: dict[int, int] = {}

    def deliver(self, delivery: CardDelivery) -> asyncio.Task[None]:
        """Queue a card. The task ends when it or a newer version was sent, or sending failed."""
        waiting = self._waiting.get(delivery.chat_id)
        if waiting is None or waiting.wanted < delivery.wanted:
            self._waiting[delivery.chat_id] = delivery
        task = self._busy.get(delivery.chat_id)
        if task is None:
            task = asyncio.create_task(self._deliver_queued(delivery.chat_id))
            self._busy[delivery.chat_id] = task
        return task

    async def wait_until_idle(self) -> None:
        """Wait until no card is being delivered."""
        while self._busy:
            await asyncio.gather(*self._busy.values(), return_exceptions=True)

    async def _deliver_queued(self, chat_id: int) -> None:
        try:
            while delivery := self._waiting.pop(chat_id, None):
                self._results.add(
                    self._skip_if_unchanged(delivery) or await self._try_delivery(delivery)
                )
        except Exception as error:  # noqa: BLE001 - the recovery job delivers it again
            log_error("cards", error)
        finally:
            del self._busy[chat_id]

    def _skip_if_unchanged(self, delivery: CardDelivery) -> CardResult | None:
        """Report success without sending if the same content was just shown, as on a double tap."""
        last = self._recent.get(delivery.chat_id)
        known = self._get_current_message(delivery)
        if (
            last is None
            or last.content_hash != _hash_content(delivery)
            or last.version < delivery.shown
            or asyncio.get_running_loop().time() - last.at > RECENT_SECONDS
            or known.message_id is None
            or known.made < delivery.fresh_from
        ):
            return None
        return CardResult(delivery.chat_id, delivery.wanted, known.message_id, known.made)

    async def _try_delivery(self, delivery: CardDelivery) -> CardResult:
        """Deliver once, and turn each expected failure into a result."""
        self._recent.pop(delivery.chat_id, None)
        try:
            message = await self._edit_or_send(delivery)
        except RateLimited as error:
            return self._retry_after(delivery, timedelta(seconds=error.seconds))
        except (ChatMoved, ChatUnreachable) as error:
            if isinstance(error, ChatMoved):
                await self._on_migrated(delivery.chat_id, error.chat)
            else:
                await self._on_gone(delivery.chat_id)
            return CardResult(delivery.chat_id, 0, delivery.message_id, delivery.made, dead=True)
        except PermissionDenied:
            await self._on_bar(delivery.chat_id, "write")
            return self._retry_after(delivery, NO_PERMISSION_PAUSE)
        except (MessageNotFound, MessageRejected) as error:
            return self._handle_rejection(delivery, error)
        except ChannelUnavailable:
            return self._retry_after(delivery, self._increase_backoff(delivery.chat_id))
        self._failures.pop(delivery.chat_id, None)
        if (reads := _hash_content(delivery)) is not None:
            at = asyncio.get_running_loop().time()
            self._recent[delivery.chat_id] = _RecentDelivery(reads, delivery.wanted, at)
        return CardResult(delivery.chat_id, delivery.wanted, message.message_id, message.made)

    async def _edit_or_send(self, delivery: CardDelivery) -> _Message:
        known = self._get_current_message(delivery)
        if known.message_id is not None and known.made >= delivery.fresh_from:
            with suppress(MessageNotFound):  # a new one takes its place
                await self._channel.edit(delivery.chat_id, known.message_id, delivery.stored)
                return known
        return await self._send_new_message(delivery, known)

    async def _send_new_message(self, delivery: CardDelivery, old: _Message) -> _Message:
        covers = delivery.stored.get("covers")
        if covers and old.message_id is not None:
            await self._hide_uncast_choice(delivery.chat_id, old.message_id, covers)
        message_id = await self._take_over_or_send(delivery, old)
        fresh = _Message(message_id, delivery.wanted)
        self._known[delivery.chat_id] = fresh
        if old.message_id is not None and old.message_id != delivery.message_above and not covers:
            await self._retire_old_message(delivery.chat_id, old.message_id)
        if delivery.pin:
            await self._pin_message(delivery.chat_id, message_id)
        return fresh

    async def _take_over_or_send(self, delivery: CardDelivery, old: _Message) -> int:
        """Write the card into the letter that it takes over, or send it; return the message."""
        letter = delivery.stored.get("into", 0)
        if letter > (old.message_id or 0):  # or else the card has been there, and moves on
            with suppress(MessageNotFound):
                await self._channel.edit(delivery.chat_id, letter, delivery.stored)
                return letter
        return await self._channel.send(delivery.chat_id, delivery.stored)

    async def _retire_old_message(self, chat_id: int, message_id: int) -> None:
        """Delete a group's old card. A person's stays readable, without its buttons."""
        if chat_id < 0:
            with suppress(ChannelError):  # too old to be deleted
                await self._channel.delete_message(chat_id, message_id)
                return
        try:
            await self._channel.remove_buttons(chat_id, message_id)
        except ChannelError as error:  # cosmetic, so it is only logged
            log_error("courtesy", error)

    async def _pin_message(self, chat_id: int, message_id: int) -> None:
        """Pin a group's card, and record whether the bot has the right to."""
        try:
            await self._channel.pin(chat_id, message_id)
        except PermissionDenied:
            await self._on_bar(chat_id, "pin")
        except ChannelError as error:
            log_error("courtesy", error)
        else:
            await self._on_bar(chat_id, "")

    async def _hide_uncast_choice(self, chat_id: int, message_id: int, text: str) -> None:
        """Overwrite the old message, so that an uncast ballot choice does not stay in the chat."""
        try:
            await self._channel.edit(chat_id, message_id, {"text": text, "rows": []})
        except MessageNotFound:
            return
        except MessageRejected as error:
            log_error("cover", error)

    def _get_current_message(self, delivery: CardDelivery) -> _Message:
        """Return the newer of the database's message and the one that this process has sent."""
        known = self._known.get(delivery.chat_id)
        if known is None or known.made < delivery.made:
            return _Message(delivery.message_id, delivery.made)
        return known

    def _handle_rejection(self, delivery: CardDelivery, error: ChannelError) -> CardResult:
        failures = self._failures.get(delivery.chat_id, 0) + 1
        self._failures[delivery.chat_id] = failures
        log_error("card", error)
        if failures >= GIVE_UP_AFTER:
            self._failures.pop(delivery.chat_id, None)
            known = self._get_current_message(delivery)
            return CardResult(delivery.chat_id, delivery.wanted, known.message_id, known.made)
        return self._retry_after(delivery, FIRST_PAUSE)

    def _retry_after(self, delivery: CardDelivery, pause: timedelta) -> CardResult:
        known = self._get_current_message(delivery)
        return CardResult(
            delivery.chat_id, 0, known.message_id, known.made, later=self._clock() + pause
        )

    def _increase_backoff(self, chat_id: int) -> timedelta:
        failures = self._failures.get(chat_id, 0) + 1
        self._failures[chat_id] = failures
        return min(FIRST_PAUSE * (1 << min(failures - 1, 6)), LONGEST_PAUSE)

    def forget_chat(self, chat_id: int) -> None:
        """Drop what is cached about a chat that is unreachable or has a new id."""
        self._known.pop(chat_id, None)
        self._recent.pop(chat_id, None)
