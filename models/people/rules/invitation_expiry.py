"""How long an invitation code is valid."""

from datetime import date, datetime, timedelta

from models.shared.dates import get_local_date

VALID_FOR = timedelta(days=14)


def get_last_valid_day(until: datetime) -> date:
    """Return the last full day of validity of a code that expires at `until`."""
    return get_local_date(until) - timedelta(days=1)
