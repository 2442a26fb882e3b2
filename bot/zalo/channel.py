"""Zalo chats as a channel: cards are sent as plain messages, and a reminder can offer a task."""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Protocol, runtime_checkable
from urllib.parse import unquote

from markupsafe import Markup
from sqlmodel import Session

from bot.channel import (
    BoldRuns,
    ChannelUnavailable,
    ChatUnreachable,
    ConversationClosed,
    MessageNotFound,
    MessageRejected,
    NotConfigured,
    Notification,
    Notifier,
    QuotaExhausted,
    RateLimited,
    StoredScreen,
    TextOnlyChannel,
)
from bot.clock import Clock
from bot.database import TRANSIENT, Database
from bot.logs import LOG, log_trouble
from bot.sending.cards import lock_or_create_card
from bot.zalo import scope
from bot.zalo.prompt import LETTERS, Prompt, strip_tags
from bot.zalo.quota import Quota, find_pause, record_accepted
from handlers.home import zalo_view as view
from handlers.i18n import translator
from models.people import access
from models.people.queries.zalo import ZaloLink, find_link, number_chat
from models.people.tables import BellKind
from models.shared.days import local_date

AT_WORK = timedelta(minutes=10)
"""A reminder does not close the open question of a person who has written within this time."""


@runtime_checkable
class Messenger(Notifier, Protocol):
    """One of Zalo's two platforms."""

    async def write(self, address: str, text: str, bold: BoldRuns = ()) -> int:
        """Send a text; return when Zalo took it in milliseconds, or 0 if it does not say."""

    async def fetch(self, url: str) -> bytes:
        """Download a photo that somebody has sent."""


class ZaloChats(TextOnlyChannel):
    """The channel of all Zalo chats. Every message to Zalo is counted here."""

    username = ""
    account = 0

    def __init__(
        self,
        database: Database,
        clock: Clock,
        page: str,
        bells: Mapping[BellKind, Notifier],
        quota: Quota,
    ) -> None:
        self._database, self._clock, self._page, self._quota = database, clock, page, quota
        self._messengers = {kind: x for kind, x in bells.items() if isinstance(x, Messenger)}
        self.bells: Mapping[BellKind, Notifier] = {
            **bells,
            **{kind: _Reminders(self, kind, each) for kind, each in self._messengers.items()},
        }
        """The notifiers for the app, with Zalo's wrapped so that they send through this channel."""

    async def send(
        self, chat: int, shown: StoredScreen, *, silent: bool = False, letter: int = 0
    ) -> int:
        """Send a card, and return as its message id the time at which Zalo accepted it."""
        del silent, letter  # letters stay on the page; Zalo gets notifications
        prompt = Prompt.from_stored(shown)
        return await self._reply(chat, prompt.text, tuple((run[0], run[1]) for run in prompt.bold))

    async def send_secret(self, chat: int, words: Markup) -> None:
        """Send a text that must not be stored."""
        await self._reply(chat, strip_tags(words))

    async def download_file(self, chat: int, file: str) -> bytes:
        """Download a photo or a document by its address."""
        return await self._messengers[(await self._find(chat)).kind].fetch(file)

    async def _find(self, chat: int) -> ZaloLink:
        link = await self._database.run(partial(find_link, chat=chat))
        if link is None or link.kind not in self._messengers:
            raise MessageRejected
        return link

    async def _reply(self, chat: int, text: str, bold: BoldRuns = ()) -> int:
        link = await self._find(chat)
        try:
            return await self._write(link.kind, link.address, text, bold)
        except (ConversationClosed, ChatUnreachable, QuotaExhausted):
            # Given up soon; the person's next message gets a new reply.
            raise MessageRejected from None
        except NotConfigured as error:
            LOG.error("bells kind=%s: %s; see `thidua doctor`", link.kind.value, error.words)
            raise ChannelUnavailable from None

    async def _write(self, kind: BellKind, address: str, text: str, bold: BoldRuns = ()) -> int:
        write = partial(self._messengers[kind].write, address, text)
        run = self._database.run
        if pause := await run(partial(find_pause, kind=kind, now=self._clock())):
            raise RateLimited(pause.total_seconds())
        try:
            taken_at = await (write(bold) if bold else write())  # a script's may take no styles
        except QuotaExhausted:
            # An Official Account's code names the quota, which concerns only some recipients.
            back_off = partial(self._quota.back_off, kind=kind, now=self._clock())
            if kind is BellKind.ZALO_BOT and (pause := await run(back_off)):
                raise RateLimited(pause.total_seconds()) from None
            raise
        now = self._clock()
        try:
            await run(partial(record_accepted, kind=kind, now=now))
        except TRANSIENT as error:  # better one uncounted than one sent twice
            log_trouble("zalo", error)
        return taken_at or int(now.timestamp() * 1000)

    async def remind(self, kind: BellKind, notification: Notification) -> None:
        """Send a reminder. A person who works in Zalo also gets an option that opens its task."""
        linked = re.search(
            rf"{re.escape(self._page.rstrip('/'))}/s/([\w.:%-]*\w)", notification.text
        )
        chat, route = number_chat(kind, notification.address), unquote(linked[1]) if linked else ""
        offer = await self._database.run(
            partial(self._begin_task, kind=kind, chat=chat, route=route)
        )
        text = f"{notification.text}\n{offer}".strip()
        await self._write(kind, notification.address, text, notification.bold)

    def _begin_task(self, session: Session, kind: BellKind, chat: int, route: str) -> str:
        """Close the chat's question, so that “ok” to a reminder answers nothing; offer the task.

        Recent work and a typed proposal stay open, but are shown again before a word confirms them.
        """
        now = self._clock()
        person = access.actor(session, chat, local_date(now))
        if person is None:
            return ""
        card, t = lock_or_create_card(session, chat), translator(person.locale)
        is_secret = scope.invites_secret_choice(session, route)
        is_recent = card.used_at is not None and card.used_at <= now < card.used_at + AT_WORK
        before = Prompt.from_stored(card.screen)
        is_at_work = is_recent and bool(card.asks or before.options)
        was_typed = bool(card.asks) or card.route.startswith("ask.command")
        if not is_secret and (is_at_work or (was_typed and before.awaits_confirmation)):
            card.screen = before.interrupt().store_in(card.screen)
            return ""
        can_reply = self._quota.allows_reply(session, kind, now)
        is_offered = can_reply and not is_secret and scope.is_offered(session, route)
        options = {LETTERS[0]: [route, "OK"]} if is_offered else {}
        prompt = replace(before, options=options, after_photo=False, was_interrupted=False)
        card.screen, card.person_id = prompt.store_in({"text": "", "rows": []}), person.person_id
        card.route = route if is_offered or is_secret else scope.HOME
        card.asks = card.takes = card.topic = ""
        card.shown = card.made = card.wanted  # a reply that never left is outdated now
        if is_secret:
            return view.warn_of_secrecy(t)
        return view.offer_task(LETTERS[0], t) if is_offered else ""

    # -- what Zalo lacks ----------------------------------------------------------------------

    async def edit(self, chat: int, message: int, shown: StoredScreen) -> None:
        """Raise MessageNotFound, so that a new message is sent instead."""
        del chat, message, shown
        raise MessageNotFound

    async def stop(self) -> None:
        """Do nothing: the connections belong to the notifiers."""


class _Reminders:
    """A platform's notifier that sends its notifications through `ZaloChats.remind`."""

    def __init__(self, chats: ZaloChats, kind: BellKind, messenger: Messenger) -> None:
        self._chats, self._kind, self._messenger = chats, kind, messenger
        self.pause, self.reports = messenger.pause, getattr(messenger, "reports", None)

    @property
    def contact(self) -> str:
        return self._messenger.contact

    @property
    def group_invitation(self) -> str:
        return str(getattr(self._messenger, "group_invitation", ""))

    async def notify(self, notification: Notification) -> None:
        await self._chats.remind(self._kind, notification)

    async def check_connection(self) -> str:
        return await self._messenger.check_connection()

    async def stop(self) -> None:
        await self._messenger.stop()
