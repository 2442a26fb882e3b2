"""Tells whether a Zalo bot's webhook works, with few of the tests that Zalo allows each day."""

import asyncio
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session, col, select

from bot.sending.channel import ChannelError
from bot.system.logs import log_error
from bot.zalo.incoming import Doorway
from bot.zalo.zalo_bot import NO_ANSWER, WEBHOOK_OK, ZaloBot
from models.people.tables import AddressKind, NotificationAddress
from models.shared.channel_status import load_proof
from models.shared.messaging_tables import ZaloGroup

TEST_EVERY = timedelta(hours=6)
TEST_AFTER_SENDING = timedelta(hours=1)
"""People answer what the bot sends, so a webhook that is unproven for this long is tested then."""


class ZaloSource:
    """The `Source` of a Zalo bot. A message that arrives proves the webhook as well as a test."""

    def __init__(self, bot: ZaloBot, door: Doorway, url: str) -> None:
        self._bot = bot
        self._door = door
        self._url = url
        self._checked_at = door.clock()
        self._fault = ""

    async def register(self) -> str:
        """Set the webhook, and return the fault that Zalo's trial call has found."""
        return self._note(await self._bot.register_webhook(self._url))

    async def check(self) -> str | None:
        """Have Zalo test the webhook if there is a reason to."""
        if self._fault == NO_ANSWER:
            return await self.register()
        since = self._checked_at
        now = self._door.clock()
        run = self._door.database.run
        proof = await run(partial(load_proof, channel=AddressKind.ZALO_BOT.value))
        if self._bot.receiving and proof.heard_at is not None and since < proof.heard_at <= now:
            return self._note("")
        has_sent = proof.sent_at is not None and proof.sent_at > since
        is_recent = timedelta() <= now - since < (TEST_AFTER_SENDING if has_sent else TEST_EVERY)
        is_working = self._bot.receiving is not None  # a test before a count may have failed
        if is_recent and is_working and not await run(partial(_has_lost_code, since, now)):
            return None
        try:
            outcome = await self._bot.test_webhook()
        except ChannelError as error:  # polling would not reach Zalo either
            log_error("zalo-bot", error)
            return None
        if not outcome:  # the webhook is gone, or the day's tests are: setting it tests it too
            return await self.register()
        return self._note("" if outcome == WEBHOOK_OK else outcome)

    async def poll(self, stop: asyncio.Event) -> None:
        """Delete the webhook, and poll until told to stop."""
        await self._bot.poll(self._door, stop)

    def _note(self, fault: str) -> str:
        self._checked_at = self._door.clock()
        self._fault = fault
        return fault


def _has_lost_code(since: datetime, now: datetime, session: Session) -> bool:
    """Say whether a code that was to be sent to the bot has run out unused in this time."""
    personal = col(NotificationAddress.code_until)
    of_group = col(ZaloGroup.code_until)
    unused = (
        select(NotificationAddress.person_id).where(
            NotificationAddress.kind == AddressKind.ZALO_BOT, personal > since, personal <= now
        ),
        select(ZaloGroup.cluster_id).where(of_group > since, of_group <= now),
    )
    return any(session.exec(query).first() for query in unused)
