"""Receives Zalo messages: a code links the address; after consent, others go to the inbox."""

import hashlib
from collections.abc import Awaitable, Callable, Mapping
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from sqlmodel import Session

from bot.clock import Clock
from bot.database import Database
from bot.logs import LOG
from bot.turns.inbox import KEEP_DONE
from bot.zalo.allowed_routes import invites_secret_choice
from bot.zalo.group_messages import handle_group_message
from bot.zalo.incoming_messages import ZaloMessage
from bot.zalo.quota import Quota, record_sent
from bot.zalo.text_menu import Prompt
from bot.zalo.turns import WORDS
from handlers.home import zalo_view
from handlers.home.account.notifications_view import (
    write_reply_to_unreadable_message,
    write_zalo_reply,
)
from handlers.i18n import translator
from models.people.actions.channels.notification_addresses import (
    link_zalo_address,
    unlink_zalo_address,
)
from models.people.queries.zalo_consent import find_link, is_bound, number_chat
from models.people.tables import AddressKind
from models.shared.channel_status import record_traffic
from models.shared.messaging_tables import Card, Inbox
from models.shared.tables import insert_new
from models.shared.text import fold_text

_FIRST_ID = 1 << 61
"""Between the ids of Telegram's updates and those of the page's."""
OLDEST = KEEP_DONE - timedelta(days=1)
"""An older message is ignored. The day is a margin between Zalo's clock and ours."""

Accept = Callable[[list[Mapping[str, Any]]], Awaitable[None]]


class Doorway:
    """Sorts incoming messages. Without a person's consent to work in Zalo, none is stored."""

    def __init__(
        self,
        database: Database,
        clock: Clock,
        page: str,
        accept: Accept | None = None,
        quota: Quota | None = None,
    ) -> None:
        self.database, self.clock, self._page = database, clock, page
        self._accept, self._quota = accept, quota or Quota()

    async def heard(self, kind: AddressKind, address: str, text: str, number: str = "") -> str:
        """Receive a plain text, and return the direct reply, if any."""
        return await self.receive(ZaloMessage(kind, address, number, text))

    async def receive(self, message: ZaloMessage) -> str:
        """Handle a message, ignoring repeats; return the direct reply, or empty for none."""
        outcome = await self.database.run(
            partial(self._sort_new, message=message, now=self.clock())
        )
        if isinstance(outcome, str):
            return outcome
        if self._accept is not None:
            await self._accept([outcome])
        return ""

    async def record_reply(self, kind: AddressKind) -> None:
        """Record that Zalo has taken a direct reply."""
        work = partial(record_traffic, channel=kind.value, direction="sent_at", now=self.clock())
        await self.database.run(work)

    async def left(self, kind: AddressKind, address: str) -> None:
        """Unlink an address whose owner has unfollowed the account or withdrawn consent."""
        work = partial(unlink_zalo_address, kind=kind, address=address, now=self.clock())
        await self.database.run(work)

    def _sort_new(
        self, session: Session, message: ZaloMessage, now: datetime
    ) -> Mapping[str, Any] | str:
        """Sort a message and count it as traffic, unless Zalo is replaying it."""
        if _is_replay(session, message, now):
            return ""
        is_trial = fold_text(message.text) == fold_text(zalo_view.TRIAL_WORDS)
        sort_private = self._answer_trial if is_trial else self._sort
        outcome = (self._sort_group_message if message.group else sort_private)(
            session, message, now
        )
        session.flush()  # the channel's shared row is locked last
        record_traffic(session, message.kind.value, "heard_at", now)
        return outcome

    def _sort_group_message(
        self, session: Session, message: ZaloMessage, now: datetime
    ) -> Mapping[str, Any] | str:
        """Return the update for the writer's private chat, or else the reply in the group."""
        group, number = number_chat(message.kind, message.group), message.number or now.isoformat()
        if not _is_first(session, _make_id(group, number), now):
            return ""
        has_quota = self._quota.allows_reply(session, message.kind, now)
        heard = handle_group_message(session, message, now, may_reply=has_quota)
        if heard.is_private:
            return _to_update(session, message, _make_id(group, f"private {number}"), now)
        minute = _make_id(group, f"minute {now:%F %R}")
        if not heard.reply or (heard.is_rationed and not _is_first(session, minute, now)):
            return ""
        record_sent(session, message.kind, now)
        return heard.reply

    def _sort(
        self, session: Session, message: ZaloMessage, now: datetime
    ) -> Mapping[str, Any] | str:
        """Return the update for the inbox, or else the reply."""
        kind, address, t = message.kind, message.address, translator("vi")
        chat, number = number_chat(kind, address), message.number or now.isoformat()
        was_code = link_zalo_address(session, kind, address, message.text, now)
        may_talk = self._accept is not None and find_link(session, chat) is not None
        is_known = is_bound(session, kind, address)
        if kind is AddressKind.ZALO_OA and not is_known:
            return ""  # a citizen, whom the public body's own staff answer
        has_quota = self._quota.allows_reply(session, kind, now)
        if may_talk and has_quota and not was_code:
            return _to_update(session, message, _make_id(chat, number), now)
        if not _is_first(session, _make_id(chat, number), now):
            return ""
        # Replies outside a conversation are rationed: they use up the month's messages, too.
        if was_code:
            reply, period = write_zalo_reply(self._page, t, bound=True), f"bound {number}"
        elif may_talk:
            reply, period = zalo_view.say_quota_spent(self._page, t), f"week {now:%G-%V}"
        elif has_quota and not (is_known or message.text or message.photo):
            reply, period = write_reply_to_unreadable_message(self._page, t), f"no text {now:%F %R}"
        elif has_quota:
            reply, period = write_zalo_reply(self._page, t, bound=False), f"minute {now:%F %R}"
        else:
            return ""
        if not _is_first(session, _make_id(chat, period), now):
            return ""
        record_sent(session, kind, now)
        if is_known and not may_talk and self._accept is not None:
            reply += "\n" + zalo_view.explain_zalo_chat_consent(self._page, t)
        return reply

    def _answer_trial(self, session: Session, message: ZaloMessage, now: datetime) -> str:
        chat = number_chat(message.kind, message.address)
        if message.number and not _is_first(session, _make_id(chat, message.number), now):
            return ""
        if not self._quota.allows_reply(session, message.kind, now):
            return ""
        if not _is_first(session, _make_id(chat, f"trial {now:%F %R}"), now):
            return ""
        record_sent(session, message.kind, now)
        return zalo_view.say_connection_works(translator("vi"))


def _is_replay(session: Session, message: ZaloMessage, now: datetime) -> bool:
    """Say whether the inbox knows a message, or might have known and forgotten it."""
    if 0 < message.sent_at < (now - OLDEST).timestamp() * 1000:
        LOG.warning("a message from Zalo is over a week old and ignored; is the clock right?")
        return True
    chat = number_chat(message.kind, message.group or message.address)
    return bool(message.number) and session.get(Inbox, _make_id(chat, message.number)) is not None


def _make_id(chat: int, key: str) -> int:
    return _FIRST_ID | int.from_bytes(hashlib.sha256(f"{chat}/{key}".encode()).digest()[:7])


def _is_first(session: Session, update_id: int, now: datetime) -> bool:
    """Note an id in the inbox as done; say whether it is new to all processes."""
    done = {"lane": 0, "body": "", "received_at": now, "done_at": now}
    return insert_new(session, Inbox, update_id=update_id, **done)


def _to_update(
    session: Session, message: ZaloMessage, update_id: int, now: datetime
) -> Mapping[str, Any]:
    """Return a message in Telegram's shape, without what may be a choice in a secret vote."""
    chat = number_chat(message.kind, message.address)
    withheld = not message.group and _may_be_secret(session, chat, message.text)
    content: dict[str, Any] = {"text": "" if withheld else message.text}
    if message.file_name and not withheld:
        document = {"file_id": message.photo, "file_unique_id": "", "file_name": message.file_name}
        content = {"document": document}
    elif message.photo and not withheld:
        file = {"file_id": message.photo, "file_unique_id": "", "width": 0, "height": 0}
        content = {"photo": [file], "caption": message.text}
    elif not message.text and not withheld:
        content = {"voice": {}}  # any attachment that is no file of ours
    place = {
        "message_id": 0,
        "chat": {"id": chat, "type": "private"},
        "from": {"id": chat, "first_name": ""},
    }
    sent_at = message.sent_at or int(now.timestamp() * 1000)
    zalo = {"sent_at": sent_at, "withheld": withheld, "from_group": bool(message.group)}
    return {"update_id": update_id, "message": content | place, "zalo": zalo}


def _may_be_secret(session: Session, chat: int, text: str) -> bool:
    card = session.get(Card, chat)
    if card is None:
        return False
    prompt = Prompt.from_stored(card.screen)
    routes = [card.route, *(() if card.asks else prompt.ballots_linked)]
    if not any(invites_secret_choice(session, route) for route in routes):
        return False
    is_offered = prompt.find_key(text) in prompt.options or bool(prompt.find_marks(text))
    return fold_text(text) not in WORDS and not is_offered
