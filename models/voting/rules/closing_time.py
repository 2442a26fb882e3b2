"""When a remote vote closes, unless the head names a time."""

from datetime import UTC, datetime, time

from models.shared.dates import ZONE, add_working_days, get_local_date

_CLOSING_HOUR = time(16)
"""An hour before offices close: the result is read that day, and the office's PC is still on."""


def choose_closing_time(now: datetime, working_days: int = 1) -> datetime:
    """Return 16:00 on the next working day, or so many working days ahead."""
    day = add_working_days(get_local_date(now), working_days)
    return datetime.combine(day, _CLOSING_HOUR, ZONE).astimezone(UTC)
