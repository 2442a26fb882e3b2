"""English dates that name their month are read wherever a date is typed, and are read back so."""

import calendar
from datetime import UTC, date, datetime, time, timedelta
from random import Random

import pytest

from handlers.toolkit.grammar.dates_and_times import (
    mark_reminder_times,
    mark_times,
    read_moment,
    read_reminder_time,
)
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.i18n import translator
from models.movements.rules import parse_days
from models.people.rules.unit_change import read_effective_day
from models.shared.dates import (
    ZONE,
    compute_day_end,
    get_local_date,
    parse_moment,
    parse_next_moment,
    parse_past_day,
)
from models.shared.refusals import NoSuchDay, NotADate
from tests.tiers import list_seeds

NOW = datetime(2026, 11, 6, 3, tzinfo=UTC)
ENGLISH = translator("en")


def spell_date(day, rng, *, with_year):
    month = rng.choice([calendar.month_name, calendar.month_abbr])[day.month]
    ending = "th" if 10 < day.day < 14 else {1: "st", 2: "nd", 3: "rd"}.get(day.day % 10, "th")
    number = rng.choice([f"{day.day}", f"{day.day:02}", f"{day.day}{ending}"])
    text = rng.choice([f"{month} {number}", f"{number} {month}", f"the {number} of {month}"])
    if with_year:
        text += rng.choice([", ", " "]) + str(day.year)
    weekday = rng.choice(["", f"{day:%a} ", f"{day:%A}, "])
    return rng.choice([str, str.lower, str.upper])(weekday + text)


@pytest.mark.parametrize(
    ("text", "hour"),
    [
        ("Friday 22nd January at 2pm", time(14)),
        ("9 AM Jan 22", time(9)),
        ("22 January 12 pm", time(12)),
        ("22 Jan 2:10pm", time(14, 10)),
    ],
)
def test_an_english_hour_needs_no_minutes(text, hour):
    assert parse_moment(text, NOW) == datetime.combine(date(2027, 1, 22), hour, ZONE)


@pytest.mark.parametrize("text", ["15/1 am", "15 thang 1 am", "mùng 5 âm"])
def test_a_lunar_date_is_not_taken_for_a_morning(text):
    with pytest.raises(NotADate):
        parse_moment(text, NOW)


@pytest.mark.parametrize("seed", list_seeds(20))
def test_a_date_is_read_in_any_spelling_and_so_is_its_read_back(seed):
    rng = Random(seed)  # noqa: S311
    for _ in range(200):
        now = NOW + timedelta(days=rng.randrange(3000))
        day = get_local_date(now) + timedelta(days=rng.randrange(1, 360))
        text = spell_date(day, rng, with_year=rng.random() < 0.5)
        hour = time(rng.randrange(24), rng.randrange(60))
        timed = rng.choice([f"{hour:%H:%M} {text}", f"{text} {hour:%H:%M}"])
        moment = datetime.combine(day, hour, ZONE)

        assert parse_next_moment(text, now) == compute_day_end(day), text
        assert parse_next_moment(timed, now) == moment, timed
        assert parse_moment(ENGLISH.moment(moment), now) == moment
        assert parse_moment(ENGLISH.day(day), now) == compute_day_end(day)


def test_among_numbers_the_day_is_first_and_the_read_back_names_the_month():
    moment = parse_moment("01/02/2027", NOW)

    assert ENGLISH.moment(moment) == "23:59 on 1 Feb 2027"
    assert translator("vi").date(moment) == "01/02/2027"
    assert ENGLISH.keep_dates_numeric().moment(moment) == "23:59 on 01/02/2027"


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        ("February 30", NoSuchDay),
        ("Monday 20 Jan 2027", NoSuchDay),
        ("1/20", NoSuchDay),
        ("January", NotADate),
        ("January 2027", NotADate),
        ("20 Jan 21 Feb", NotADate),
        ("ngày 20 mấy", NotADate),
        ("ngay 20 may", NotADate),
    ],
)
def test_what_is_no_single_day_is_refused(text, refusal):
    with pytest.raises(refusal):
        parse_moment(text, NOW)


def test_past_days_and_lists_of_days_may_name_their_months():
    year = (date(2027, 1, 1), date(2027, 12, 31))

    assert parse_past_day("October 20", get_local_date(NOW)) == date(2026, 10, 20)
    assert read_effective_day("1 Oct", NOW) == date(2026, 10, 1)
    assert parse_days("Jan 20, 2027, 30 June", NOW, *year) == (date(2027, 1, 20), date(2027, 6, 30))


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("move the deadline to January 20", date(2027, 1, 20)),
        ("move the deadline to 20 Jan", date(2027, 1, 20)),
        ("move the deadline to Jan 20, 2028", date(2028, 1, 20)),
        ("move the deadline to the 3rd of May", date(2027, 5, 3)),
        ("ngay 20 may gio hop", date(2026, 11, 20)),
        ("ngay 20 sep di hop", date(2026, 11, 20)),
    ],
)
def test_a_request_may_name_a_month(text, day):
    assert read_moment(mark_times(Sentence.read(text)), NOW, {}) == compute_day_end(day)


def test_a_reminder_for_the_twentieth_of_another_month_is_not_for_this_one():
    when = mark_reminder_times(Sentence.read("January 20th at 9:30"))

    assert read_reminder_time(when, NOW) == datetime(2027, 1, 20, 9, 30, tzinfo=ZONE)
