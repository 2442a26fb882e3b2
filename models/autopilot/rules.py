"""When self-scoring opens by itself, and when the head hears of it."""

from datetime import datetime, timedelta

from models.shared.dates import (
    add_working_days,
    convert_to_local,
    find_working_day_by,
    find_working_day_from,
    get_local_date,
    is_working,
)
from models.year.rules.steps import make_moment_at_hour

UNITS_SCORE = timedelta(days=14)
"""The time that units need for self-scoring; a period opens this long before its deadline."""
NOTICE = timedelta(days=7)
"""How long before an opening the head and the deputy hear of it."""
SHORTEST_PERIOD = timedelta(hours=8)
"""With less time left until a deadline that the head chose, the clock opens nothing."""
SHORTEST_EXPECTED_PERIOD = timedelta(days=3)
"""The same for last year's deadline, which the units have not been told."""
DAYS_TO_REPLY = 5
"""Working days in which the head can name a successor before the units hear that there is none."""
ACTIVE_HOURS = range(8, 20)
NOON = 12


def is_active_time(now: datetime) -> bool:
    """Say whether the calendar may act: by day, and not on a day off."""
    return is_working(get_local_date(now)) and convert_to_local(now).hour in ACTIVE_HOURS


def find_next_run(now: datetime) -> datetime:
    """Return the next working morning, on which the calendar does its daily work."""
    morning = make_moment_at_hour(find_working_day_from(get_local_date(now)))
    return (
        morning if morning > now else make_moment_at_hour(add_working_days(get_local_date(now), 1))
    )


def find_morning_before(at: datetime, span: timedelta) -> datetime:
    """Return the morning of the last working day that lies at least `span` before a moment."""
    return make_moment_at_hour(find_working_day_by(get_local_date(at - span)))


def find_earliest_opening(told_at: datetime) -> datetime:
    """Return the first morning that leaves the head a working day to object."""
    days = 1 if convert_to_local(told_at).hour < NOON else 2
    return make_moment_at_hour(add_working_days(get_local_date(told_at), days))


def propose_postponement(opens_at: datetime, due_at: datetime) -> datetime | None:
    """Return an opening up to a week later; None if the deadline allows no later one."""
    in_a_week = make_moment_at_hour(find_working_day_from(get_local_date(opens_at + NOTICE)))
    later = min(in_a_week, find_morning_before(due_at, SHORTEST_EXPECTED_PERIOD))
    return later if opens_at < later <= due_at - SHORTEST_EXPECTED_PERIOD else None
