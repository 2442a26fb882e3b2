"""The times of a series of reminders."""

from calendar import monthrange
from datetime import datetime, time, timedelta
from random import Random

import pytest

from models.reminders.rules.timing import Frequency, ReviewOffset, Rhythm
from models.shared.dates import ZONE, get_local_date, is_working
from models.year.rules.steps import YearStep
from tests.reminders.rules.reminding_helpers import at

WEEKLY, MONTHLY, QUARTERLY = Frequency
NINE = time(9)


def list_days(rhythm, after, count, **options):
    days = []
    for _ in range(count):
        after = rhythm.find_next(after, **options)
        days.append(get_local_date(after))
    return days


def is_day_of(rhythm, day):
    if rhythm.frequency is WEEKLY:
        return day.isoweekday() == rhythm.day
    is_month = rhythm.frequency is MONTHLY or day.month % 3 == rhythm.month % 3
    return is_month and day.day == min(rhythm.day, monthrange(day.year, day.month)[1])


def test_a_series_has_the_days_that_a_walk_through_the_calendar_finds():
    rng = Random(1)  # noqa: S311 - the same rhythms each time
    found = {}
    expected = {}
    for frequency in Frequency:
        for number in range(1, 8 if frequency is WEEKLY else 32):
            for month in (1, 2, 3):
                rhythm = Rhythm(frequency, number, time(rng.randrange(23), 30), month)
                start = datetime(2026, 9, 1, 23, tzinfo=ZONE) + timedelta(days=rng.randrange(500))
                walk = (start.date() + timedelta(days=count) for count in range(1, 600))
                expected[rhythm] = [day for day in walk if is_day_of(rhythm, day)][:6]
                found[rhythm] = list_days(rhythm, start, 6)

    assert found == expected


@pytest.mark.parametrize(
    ("rhythm", "after", "days"),
    [
        (Rhythm(MONTHLY, 25, NINE), "2027-04-01", "23/04 25/05 25/06"),  # a Sunday
        (Rhythm(MONTHLY, 1, NINE), "2026-12-02", "04/01 01/02 01/03"),  # not in December
        (Rhythm(WEEKLY, 1, NINE), "2026-04-19", "20/04 28/04 04/05"),  # not the week before
        (Rhythm(WEEKLY, 3, NINE), "2026-02-10", "11/02 25/02 04/03"),  # Tết takes a week
    ],
)
def test_a_series_for_others_moves_off_days_off(rhythm, after, days):
    start = datetime.fromisoformat(after).replace(tzinfo=ZONE)

    found = list_days(rhythm, start, 3, on_working_days=True)

    assert " ".join(f"{day:%d/%m}" for day in found) == days


@pytest.mark.parametrize("number", [1, 2, 8, 30, 31])
def test_a_monthly_series_has_one_working_day_in_every_month(number):
    start = datetime(2026, 1, 1, tzinfo=ZONE)

    days = list_days(Rhythm(MONTHLY, number, NINE), start, 36, on_working_days=True)

    assert [day.month for day in days if is_working(day)] == [*range(1, 13)] * 3


@pytest.mark.slow
@pytest.mark.parametrize(
    ("minutes", "moment"), [(120, at(13, 12)), (-60, at(13, 15)), (0, at(10, 9))]
)
def test_minutes_from_a_review_count_instead_of_days(minutes, moment):
    offset = ReviewOffset(1, 2026, YearStep.YEAR_REVIEW, 3, NINE, minutes)

    assert offset.count_from(at(13, 14)) == moment
