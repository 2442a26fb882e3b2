"""Helpers and values that `test_reminding.py` shares with other tests."""

from datetime import UTC, datetime, timedelta

from sqlmodel import func, select

from models.shared.messaging_tables import IS_WAITING, Alarm, Letter

DUE_IN = 14
"""Days from Monday 9 November 2026, 8:30: the deadline is the end of Monday the 23rd."""


def reminded(phone):
    """What a person has been reminded of, as the messages read now."""
    return [text for text in phone.texts if "Kính nhắc" in text or "hạn cuối" in text]


async def until(stage, day, hour, minute=0, month=11):
    """The clock moves to that hour of Vietnam, and the bot rings."""
    moment = datetime(2026, month, day, hour, minute, tzinfo=UTC) - timedelta(hours=7)
    await stage.later(seconds=(moment - stage.clock()).total_seconds())


def find_next_work(session):
    """Return when the first cluster's reminders are next checked, or any letter is due."""
    alarm = session.get_one(Alarm, 1).at
    letter = session.scalar(select(func.min(Letter.not_before)).where(IS_WAITING))
    return min(alarm, letter or alarm)
