"""Notices absences: times in which no process could receive or store anything.

All processes renew one stored heartbeat, so a gap in it is an absence of all. Whichever process
ends the gap makes up for it, in the same transaction.
"""

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from functools import partial

from sqlalchemy.exc import SQLAlchemyError
from sqlmodel import Session, col, select

from bot.clock import Clock
from bot.database import TRANSIENT, Database
from bot.logs import LOG, log_error
from models.people.tables import Account
from models.reminders.actions.absence import make_up_for_absence, tell_of_absence
from models.shared.messaging_tables import HEARTBEAT, Card, Lease
from models.shared.tables import insert_new

HEARTBEAT_EVERY = timedelta(seconds=10)
ABSENT_AFTER = timedelta(seconds=30)
"""A shorter gap is a restart, and no absence unless storing has failed in it."""
RETRIES_END = timedelta(seconds=15)
"""After a failure to store, the channels need this long to bring their updates again."""
OUTAGE = timedelta(seconds=150)
"""After this long Telegram has discarded waiting presses, and people are warned of losses."""
AFTER_OUTAGE = timedelta(days=3)
"""Only cards drawn within this time before an outage get that warning."""
_DRAFT_ROUTES = ("ask.reminder", "ask.command")
"""These hold a typed request that its writer has yet to complete or confirm."""
_DUTY_ROUTES = ("ballot.", "rollcall.", "hands.")
"""These, like any dialog, are an open question only while their reader has a duty."""


class Presence:
    """Keeps the heartbeat, and makes up for the gaps in it.

    Gaps are measured by `machine`, so that moving the demo's `clock` is no absence, and limited by
    `steady`, so that setting the machine's time is none either.
    """

    def __init__(
        self,
        database: Database,
        clock: Clock,
        machine: Clock,
        steady: Clock,
        on_outage: Callable[[datetime, datetime], None],
    ) -> None:
        self._database, self._clock, self._machine = database, clock, machine
        self._on_outage, self.absent_after = on_outage, ABSENT_AFTER
        self._steady, self._beat_at = steady, machine()
        self._steady_beat_at: datetime | None = None
        self._failed_at: datetime | None = None

    @asynccontextmanager
    async def attend(self, *, beats: bool = False) -> AsyncIterator[None]:
        """Make up for any absence before a block, and note if the database fails."""
        try:
            if beats or self._failed_at or self._machine() - self._beat_at > self.absent_after:
                await self._beat()
            yield
        except SQLAlchemyError:
            self._failed_at = self._machine()
            raise

    async def _beat(self) -> None:
        now, steady_now = self._machine(), self._steady()
        # On a full disk the heartbeat's row can still be rewritten, so that proves nothing.
        if self._failed_at and abs(now - self._failed_at) < RETRIES_END:
            await self._database.run(partial(self._close_gap, now=now, renews=False))
            return
        since = await self._database.run(partial(self._close_gap, now=now, renews=True))
        self._beat_at, self._steady_beat_at, self._failed_at = now, steady_now, None
        if now - since > OUTAGE:
            self._on_outage(since, now)

    def _close_gap(self, session: Session, now: datetime, *, renews: bool) -> datetime:
        """Make up for the time since the last heartbeat if it was an absence; return its start."""
        lease = session.get(Lease, HEARTBEAT, with_for_update=True)
        if lease is None:
            insert_new(session, Lease, name=HEARTBEAT, owner="", until=now)
            return now
        since, lease.until = lease.until, now if renews else lease.until
        has_failed_alone = self._failed_at and since <= self._beat_at + HEARTBEAT_EVERY
        if self._steady_beat_at:  # what a step of the clock has skipped was no time away
            since = max(since, now - (self._steady() - self._steady_beat_at) - timedelta(seconds=1))
        if has_failed_alone or now - since > self.absent_after:
            LOG.warning("absent since=%s", since.isoformat(timespec="seconds"))
            until = self._clock()
            try:
                with session.begin_nested():
                    make_up_for_absence(session, until - (now - since), until)
                    _warn_zalo_chats(session, until - (now - since), until)
            except TRANSIENT:
                raise
            except Exception as error:  # noqa: BLE001 - a bug here must not keep the bot away
                log_error("absence", error)
        return since


def _warn_zalo_chats(session: Session, since: datetime, now: datetime) -> None:
    """Warn those with an open question, once until they write again: Zalo keeps no messages."""
    chats = select(Account.person_id, Card).join(Card, col(Card.chat_id) == Account.user_id)
    recent = chats.where(Account.channel == "zalo", col(Card.drawn_at) > since - AFTER_OUTAGE)
    for person_id, card in session.exec(recent).all() if now - since > OUTAGE else ():
        awaits_reply = bool(card.asks) or card.route.startswith(_DRAFT_ROUTES)
        if awaits_reply or card.route.startswith(_DUTY_ROUTES) or card.screen.get("dialog"):
            key = f"zalo:{card.screen.get('zalo', {}).get('heard')}"
            tell_of_absence(session, since, now, key, [person_id], awaits_reply=awaits_reply)
