"""The job that brings forward stored waiting times after the clock has stepped back.

Leases and holds need no repair: their readers ignore one that ends too far ahead. Deadlines and
messages for a stated moment keep their time on the clock, as people were told.
"""

from datetime import datetime, timedelta
from functools import partial

from sqlalchemy import update
from sqlmodel import Session, col, select

from bot.database import Database
from bot.notifications.queue import LONGEST_PAUSE
from bot.sending.cards import SKEW
from bot.timing.clock import Clock
from models.people.outbox import recheck_reminders
from models.people.tables import NotificationAddress, PushSubscription
from models.shared.messaging_tables import IS_WAITING, Alarm, Card, Letter, PendingNotification

PAUSE_AFTER_STEP = timedelta(seconds=20)
"""A step makes leases and holds look expired; this pause lets their holders finish or renew."""


class ClockRepair:
    """Runs after each step, and at the start, since a clock is often corrected while booting."""

    def __init__(self, database: Database, clock: Clock) -> None:
        self._database = database
        self._clock = clock
        self._requested = 1
        self._done = 0

    def request(self) -> None:
        """Have the next run repair the waiting times."""
        self._requested += 1

    async def run_if_requested(self) -> None:
        """Repair the waiting times; after a failure the request remains."""
        if (requested := self._requested) == self._done:
            return
        # One transaction each, so that their locks cannot wait for a turn's in a circle.
        for repair in (_release_cards, _release_letters, _release_notifications, _recheck_alarms):
            await self._database.run(partial(repair, now=self._clock()))
        self._done = requested


def _release_cards(session: Session, now: datetime) -> None:
    waiting = update(Card).where(col(Card.not_before) > now + LONGEST_PAUSE)
    session.execute(waiting.values(not_before=None))


def _release_letters(session: Session, now: datetime) -> None:
    waiting = select(Letter).where(IS_WAITING, col(Letter.not_before) > now + SKEW)
    for letter in session.exec(waiting.order_by(col(Letter.not_before)).with_for_update()):
        if _waits_for_old_clock(letter, now):
            letter.not_before = now


def _waits_for_old_clock(letter: Letter, now: datetime) -> bool:
    """Say whether a letter was to be sent or retried soon, rather than at a stated moment."""
    if "slot" in letter.params and datetime.fromisoformat(letter.params["slot"]) > now:
        return False  # sent before its step, a reminder would be dropped as having nothing to say
    if letter.attempts:
        return letter.not_before > now + LONGEST_PAUSE
    return letter.made_at > now and letter.not_before <= letter.made_at + LONGEST_PAUSE


def _release_notifications(session: Session, now: datetime) -> None:
    """Make far-off notifications due. Their sender postpones them again during quiet hours."""
    for table in (PendingNotification, NotificationAddress, PushSubscription):
        waiting = update(table).where(col(table.due_at) > now + LONGEST_PAUSE)
        session.execute(waiting.values(due_at=now))


def _recheck_alarms(session: Session, now: datetime) -> None:
    """Replan the reminders that ran ahead of the clock; a letter's key prevents repeats."""
    ahead = select(Alarm.cluster_id).where(col(Alarm.ran_until) > now + SKEW)
    for cluster_id in session.exec(ahead.order_by(col(Alarm.cluster_id))).all():
        recheck_reminders(session, cluster_id, now)
