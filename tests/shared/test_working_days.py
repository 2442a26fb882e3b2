from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.shared.dates import (
    compute_day_end,
    compute_working_day_end,
    enter_days,
    get_local_date,
    is_working,
    name_holiday,
    read_days,
)

FIRST = datetime(2020, 1, 1, tzinfo=UTC)
FRIDAY_EVENING = datetime(2026, 11, 13, 16, 30, tzinfo=UTC)
"""23:30 in Vietnam."""


@pytest.mark.parametrize(
    ("told", "until"),
    [
        (datetime(2026, 11, 9, 1, 30, tzinfo=UTC), "2026-11-12"),
        (datetime(2026, 11, 11, 1, 30, tzinfo=UTC), "2026-11-16"),
        (FRIDAY_EVENING, "2026-11-18"),
        (FRIDAY_EVENING + timedelta(hours=1), "2026-11-18"),
        (datetime(2026, 11, 15, 3, 0, tzinfo=UTC), "2026-11-18"),
    ],
    ids=["monday", "wednesday", "friday night", "saturday", "sunday"],
)
def test_three_working_days_skip_the_weekend(told, until):
    assert compute_working_day_end(told, 3) == compute_day_end(datetime.fromisoformat(until).date())


@given(
    st.integers(0, 15 * 365 * 24).map(lambda hours: FIRST + timedelta(hours=hours)),
    st.integers(1, 30),
)
def test_the_end_is_a_working_day_with_so_many_of_them_in_between(told, days):
    until = get_local_date(compute_working_day_end(told, days))
    day, working_days = get_local_date(told), 0
    while day < until:
        day += timedelta(days=1)
        working_days += is_working(day)

    assert working_days == days
    assert is_working(until)


@pytest.mark.parametrize(
    ("day", "name"),
    [
        ("2026-02-17", "Tết Nguyên Đán"),
        ("2026-02-18", "Mùng hai Tết Nguyên Đán"),
        ("2026-09-02", "Quốc khánh"),
    ],
)
def test_public_holidays_are_no_working_days_and_are_called_by_their_names(day, name):
    holiday_date = date.fromisoformat(day)

    assert not is_working(holiday_date)
    assert name.casefold() in name_holiday(holiday_date).casefold()
    assert name_holiday(holiday_date, "en") != name_holiday(holiday_date)


def test_working_days_skip_tet():
    told = datetime(2026, 2, 13, 1, 30, tzinfo=UTC)  # the Friday before it

    assert compute_working_day_end(told, 1) == compute_day_end(date(2026, 2, 23))


@pytest.fixture
def entered():
    """What an operator enters is forgotten after the test."""
    yield enter_days
    enter_days({}, ())


def test_the_operator_can_enter_further_days_off(entered):
    eve, saturday, bridge = date(2027, 12, 31), date(2026, 1, 10), date(2026, 1, 2)
    typed = "31/12/2027  Nghỉ Tết - Dương lịch;\n2026-01-02;"

    assert read_days(typed) == {eve: "Nghỉ Tết - Dương lịch", bridge: ""}
    assert is_working(eve)

    entered(read_days(typed), read_days("10-1-2026"))

    assert [is_working(day) for day in (eve, saturday, bridge)] == [False, True, False]
    assert name_holiday(eve) == "Nghỉ Tết - Dương lịch"
    assert name_holiday(bridge) == "Ngày nghỉ"
    for wrong in ("27/13/2027", "27/07", "Tết", "1/1/20277"):
        with pytest.raises(ValueError, match="is no day such as"):
            read_days(wrong)


def test_27_july_is_a_holiday_from_2027_and_a_swapped_saturday_is_a_working_day():
    days = (date(2026, 7, 27), date(2027, 7, 27), date(2030, 7, 29), date(2026, 8, 22))

    assert [is_working(day) for day in days] == [True, False, False, True]


def test_the_bridge_day_after_new_year_2026_is_off():
    assert [is_working(date(2026, 1, day)) for day in (2, 5)] == [False, True]


def test_the_day_before_the_lunar_new_years_eve_is_given_no_lunar_date():
    the_28th = date(2027, 2, 4)

    assert name_holiday(the_28th) == "Nghỉ Tết Nguyên Đán"
    assert name_holiday(the_28th, "en") == "Lunar New Year holiday"
