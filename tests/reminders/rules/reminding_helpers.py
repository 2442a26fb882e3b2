"""Helpers and values that `test_reminding.py` shares with other tests."""

from datetime import UTC, date, datetime

from models.reminders.rules.plan import (
    Recipient,
    ReminderSnapshot,
)
from models.shared.dates import ZONE, compute_day_end
from models.shared.duties import Duty, DutyKind

DUE = compute_day_end(date(2026, 11, 13))
HEAD, UNIT, OTHER = 1, 2, 3


def person(number, unit, *, leader=False, zone=ZONE.key):
    return Recipient(number, unit, leader, zone, 21, 7, has_notifications=True)


HEAD_OFFICER = person(10, HEAD)
OFFICER, LEADER = person(20, UNIT), person(21, UNIT, leader=True)
LONELY_LEADER = person(31, OTHER, leader=True)
PEOPLE = (HEAD_OFFICER, OFFICER, LEADER, LONELY_LEADER)


def sheet(unit, due=DUE, cluster=1):
    about = {"code": "TK", "year": 2026, "done": 0, "all": 42}
    return Duty(DutyKind.SHEET, f"sheet:{cluster}", str(unit), cluster, unit, due, None, about)


def book(*duties, people=PEOPLE, held=frozenset(), cluster=1):
    return ReminderSnapshot(
        cluster,
        duties,
        people,
        frozenset({HEAD}),
        {},
        held,
        more_at=None,
        stand_ins=frozenset(),
        stranded=frozenset(),
    )


def at(day, hour, month=11):
    return datetime(2026, month, day, hour, tzinfo=ZONE).astimezone(UTC)


def who(found):
    return {recipient.person_id for recipient in found}
