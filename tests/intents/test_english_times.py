"""English days, hours and durations are read in any request."""

from datetime import UTC, date, datetime, timedelta
from random import Random

import pytest

from handlers.intents.commands.slot_filling import DEADLINE_HOURS, read_duration
from handlers.toolkit.grammar.dates_and_times import HOUR, SPAN, mark_times, read_moment
from handlers.toolkit.grammar.sentence import Sentence
from models.shared.dates import convert_to_local
from models.shared.refusals import NoSuchDay

TUESDAY = datetime(2026, 11, 10, 2, tzinfo=UTC)


def read(text):
    moment = read_moment(mark_times(Sentence.read(text)), TUESDAY, DEADLINE_HOURS)
    return f"{convert_to_local(moment):%d/%m %H:%M}"


@pytest.mark.parametrize(
    ("text", "moment"),
    [
        ("until Friday 20 November", "20/11 23:59"),
        ("by the 22nd at noon", "22/11 12:00"),
        ("on 2nd December, 3.30 p.m.", "02/12 15:30"),
        ("Friday next week at 9", "20/11 09:00"),
        ("this evening at 7", "10/11 19:00"),
        ("tomorrow morning", "11/11 11:30"),
        ("the day after tomorrow at six o'clock", "12/11 06:00"),
        ("by the end of the month", "30/11 23:59"),
    ],
)
def test_a_moment_is_read(text, moment):
    assert read(text) == moment


def test_a_weekday_must_fit_its_date():
    with pytest.raises(NoSuchDay):
        read("until Thursday 20 November")


@pytest.mark.parametrize(
    ("text", "minutes"),
    [("two more days", 2880), ("another week", 10080), ("half an hour", 30), ("2 hours", 120)],
)
def test_a_duration_is_read(text, minutes):
    assert read_duration(mark_times(Sentence.read(text))) == minutes


@pytest.mark.parametrize("text", ["thang 2 am lich", "ngay 10 am", "vang a day", "at 5 Mill Road"])
def test_lookalikes_are_no_hours_or_durations(text):
    assert mark_times(Sentence.read(text)).list_typed(HOUR, SPAN) == []


def test_any_written_moment_is_read_back():
    rng = Random(1)  # noqa: S311 - the same moments each time
    days = [date(2026, 11, 11) + timedelta(days=rng.randrange(200)) for _ in range(100)]
    hours = [rng.randrange(24) for _ in days]
    forms = ("{0.day} {0:%B}", "{0:%b} {0.day}", "{0:%A}, {0.day} {0:%b %Y}", "{0:%A %d/%m}")
    texts = [
        f"on {rng.choice(forms).format(day)} at {hour % 12 or 12}{'am' if hour < 12 else 'pm'}"
        for day, hour in zip(days, hours, strict=True)
    ]

    assert [*map(read, texts)] == [
        f"{day:%d/%m} {hour:02}:00" for day, hour in zip(days, hours, strict=True)
    ]
