"""Days that lie behind are read in the same wordings as deadlines."""

from datetime import date, timedelta
from random import Random

import pytest

from models.shared.dates import parse_day, parse_past_day
from models.shared.refusals import DateInFuture, DateTooFar, NoSuchDay, NotADate

TUESDAY = date(2027, 1, 5)


@pytest.mark.parametrize(
    ("typed", "day"),
    [
        ("20/12/2026", date(2026, 12, 20)),
        ("20/12/26", date(2026, 12, 20)),
        ("20/12", date(2026, 12, 20)),
        ("2026-12-20", date(2026, 12, 20)),
        ("dạ ngày 28 tháng 12 ạ", date(2026, 12, 28)),
        ("5-1", TUESDAY),
        (" ngày 05.01.2027 ", TUESDAY),
        ("hôm nay", TUESDAY),
        ("hôm qua", date(2027, 1, 4)),
        ("hom kia", date(2027, 1, 3)),
        ("ngày 2 tháng này", date(2027, 1, 2)),
        ("thứ Hai tuần này", date(2027, 1, 4)),
    ],
)
def test_both_directions_read_a_past_day_alike(typed, day):
    assert parse_past_day(typed, TUESDAY) == day
    assert parse_day(typed, TUESDAY, days_back=270) == day


@pytest.mark.parametrize(
    ("typed", "day"),
    [
        ("thứ Sáu", date(2027, 1, 1)),
        ("thứ Ba", TUESDAY),
        ("ngày 28", date(2026, 12, 28)),
        ("6/1", date(2026, 1, 6)),
        ("20 - 12", date(2026, 12, 20)),
    ],
)
def test_an_open_wording_is_the_latest_such_day(typed, day):
    assert parse_past_day(typed, TUESDAY) == day


@pytest.mark.parametrize(
    ("typed", "refusal"),
    [
        ("", NotADate),
        ("1" * 500, NotADate),
        ("31/02/2026", NoSuchDay),
        ("29/02", DateInFuture),
        ("06/01/2027", DateInFuture),
        ("ngày mai", DateInFuture),
        ("thứ Hai tuần sau", DateInFuture),
    ],
)
def test_what_is_no_past_day_is_refused(typed, refusal):
    with pytest.raises(refusal):
        parse_past_day(typed, TUESDAY)


def test_a_day_out_of_reach_is_refused():
    with pytest.raises(DateInFuture):
        parse_past_day("6/1", TUESDAY, months_back=6)
    with pytest.raises(DateTooFar):
        parse_day("6/1/2072", TUESDAY, days_back=270)


def test_any_day_of_the_last_year_is_read_without_its_year():
    rng = Random(1)  # noqa: S311 - seeded test data
    for _ in range(300):
        today = TUESDAY + timedelta(days=rng.randrange(1500))
        day = today - timedelta(days=rng.randrange(365))
        typed = rng.choice(["{}/{}", "{}.{}", "ngày {} tháng {}"]).format(day.day, day.month)
        assert parse_past_day(typed, today) == day
