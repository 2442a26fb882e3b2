"""Counts the messages sent by Zalo, warns before they run out, and limits those to strangers."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlmodel import Session

from models.people.actions.channels.notification_addresses import resume_spent
from models.people.actions.channels.zalo_plan import report_nearly_spent
from models.people.tables import AddressKind
from models.shared.channel_status import record_traffic
from models.shared.dates import get_local_date
from models.shared.messaging_tables import ZaloUsage
from models.shared.tables import insert_new

FREE_PLAN = 3000
NEARLY_SPENT_FROM = 0.8
STRANGERS_SHARE = 0.1
PAUSES = tuple(timedelta(seconds=seconds) for seconds in (5, 20, 60, 240, 900))
"""How long sending rests after the first refusal in a row, the second, and so on."""


@dataclass(frozen=True, slots=True)
class Quota:
    """The bot's messages in a calendar month. An Official Account's replies cost nothing."""

    monthly: int = FREE_PLAN

    def is_nearly_spent(self, session: Session, kind: AddressKind, now: datetime) -> bool:
        """Say whether four fifths of the month's messages have been sent."""
        if kind is not AddressKind.ZALO_BOT:
            return False
        return count_sent(session, kind, now) >= self.monthly * NEARLY_SPENT_FROM

    def claim_reply_to_stranger(self, session: Session, kind: AddressKind, now: datetime) -> bool:
        """Count a reply to a stranger; False if the month has none left for strangers."""
        if kind is not AddressKind.ZALO_BOT:
            return True

        usage = lock_usage(session, kind, now)
        has_had_share = usage.to_strangers >= self.monthly * STRANGERS_SHARE
        if has_had_share or self.is_nearly_spent(session, kind, now):
            return False
        usage.to_strangers += 1
        return True

    def count_message(self, session: Session, kind: AddressKind, now: datetime) -> None:
        """Count a message that Zalo has taken, and warn once the month is nearly spent."""
        record_accepted(session, kind, now)
        if self.is_nearly_spent(session, kind, now):
            report_nearly_spent(session, now)

    def back_off(self, session: Session, kind: AddressKind, now: datetime) -> timedelta | None:
        """Pause sending because Zalo reports an exceeded quota, and return for how long.

        Zalo does not say whether it means the minute or the month. None means that it is the month,
        as far as one can tell: our own count agrees, or the refusals have lasted.
        """
        usage = lock_usage(session, kind, now)
        if pause := find_pause(session, kind, now):  # the call was under way when the pause began
            return pause
        usage.refusals += 1
        if usage.sent >= self.monthly or usage.refusals > len(PAUSES):
            return None
        pause = PAUSES[usage.refusals - 1]
        usage.paused_until = now + pause
        return pause


def pause_sending(session: Session, kind: AddressKind, now: datetime, seconds: float) -> None:
    """Pause sending without counting a refusal, so that it never ends as a spent quota."""
    usage = lock_usage(session, kind, now)
    if find_pause(session, kind, now) is None:
        usage.paused_until = now + timedelta(seconds=seconds)


def find_pause(session: Session, kind: AddressKind, now: datetime) -> timedelta | None:
    """Return how long sending is still paused; None if it is not, or the clock has stepped back."""
    usage = session.get(ZaloUsage, (kind.value, _name_month(now)))
    if usage is None or usage.paused_until is None:
        return None
    left = usage.paused_until - now
    return left if timedelta() < left <= max(PAUSES) else None


def record_accepted(session: Session, kind: AddressKind, now: datetime) -> None:
    """Count a message that Zalo has taken, which resumes the addresses that refusals suspended."""
    usage = lock_usage(session, kind, now)
    usage.sent += 1
    if usage.refusals:
        usage.refusals = 0
        resume_spent(session, kind)
    session.flush()  # the channel's shared row is locked last
    record_traffic(session, kind.value, "sent_at", now)


def count_sent(session: Session, kind: AddressKind, now: datetime) -> int:
    """Return how many messages have been sent in this month."""
    usage = session.get(ZaloUsage, (kind.value, _name_month(now)))
    return usage.sent if usage else 0


def lock_usage(session: Session, kind: AddressKind, now: datetime) -> ZaloUsage:
    """Return this month's row of a platform, locked; create it if there is none."""
    month = _name_month(now)
    insert_new(session, ZaloUsage, kind=kind.value, month=month, sent=0)
    return session.get_one(ZaloUsage, (kind.value, month), with_for_update=True)


def _name_month(now: datetime) -> str:
    return f"{get_local_date(now):%Y-%m}"
