from datetime import UTC, date, datetime, time, timedelta

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from models.shared.dates import (
    ZONE,
    compute_day_end,
    count_days_between,
    get_local_date,
    parse_moment,
    parse_next_moment,
)
from models.shared.refusals import DateInPast, DateTooFar, NoSuchDay, NotADate, Refusal

FRIDAY_MORNING = datetime(2026, 11, 6, 3, tzinfo=UTC)  # 10:00 in Vietnam
DAYS = st.dates(date(2000, 1, 1), date(2090, 12, 31))
MOMENTS = st.datetimes(datetime(2000, 1, 1), datetime(2090, 12, 31), timezones=st.just(UTC))  # noqa: DTZ001
AHEAD = st.integers(1, 700)


def read(text, now=FRIDAY_MORNING, **options):
    return parse_moment(text, now, **options).astimezone(ZONE).replace(tzinfo=None)


def at(day, month, year=2026, hour=23, minute=59, second=59):
    return datetime(year, month, day, hour, minute, second)  # noqa: DTZ001


@pytest.mark.parametrize(
    "text",
    [
        *(
            "15/11",
            "15-11",
            "15.11",
            "15.11.2026",
            "15/11/2026",
            "15/11/26",
            "15 / 11",
            "2026-11-15",
        ),
        *("ngày 15/11", "hết ngày 15/11/2026", "ngày 15 tháng 11 năm 2026", "15 thang 11"),
        *(
            "chủ nhật 15/11",
            "Chủ nhật, ngày 15/11",
            "Sun 15/11",
            "CN 15/11",
        ),
        *(
            "24h 15/11",
            "24:00 ngày 15/11",
            "+9",
            "+9 ngày",
            "9 ngày nữa",
            "sau 9 ngày",
            "in 9 days",
        ),
        *("chủ nhật tuần sau", "chu nhat tuan toi"),
    ],
)
def test_a_day_ends_with_its_last_second(text):
    assert read(text) == at(15, 11)


@pytest.mark.parametrize(
    "text",
    [
        *("15/11/2026 17:30", "17:30 15/11", "17h30 15/11/2026", "17h30, 15/11", "17g30 15-11"),
        *("17:30 ngày 15/11/2026", "trước 17 giờ 30 ngày 15 tháng 11", "2026-11-15T17:30"),
        *("17 giờ 30 phút, Chủ nhật, ngày 15/11/2026", "17h30' 15/11", "17:30:00 on 15/11/2026"),
        *("17h30 - 15/11", "15.11.2026 lúc 17h30", "17H30 CHỦ NHẬT TUẦN SAU"),
    ],
)
def test_a_day_and_an_hour_are_read_in_either_order(text):
    assert read(text) == at(15, 11, hour=17, minute=30, second=0)


@pytest.mark.parametrize("text", ["17h 15/11", "17h15-11", "17h 2026-11-15", "17h 15 tháng 11"])
def test_the_digits_of_a_date_are_not_taken_for_minutes(text):
    assert read(text) == at(15, 11, hour=17, minute=0, second=0)


@pytest.mark.parametrize(
    ("text", "day"),
    [
        *[
            (text, 6)
            for text in ("hôm nay", "today", "thứ Sáu", "thứ 6", "thu sau", "t6", "friday")
        ],
        *[(text, 7) for text in ("ngày mai", "mai", "tomorrow", "thứ bảy", "thứ 7", "sat")],
        *[
            (text, 8)
            for text in ("ngày kia", "Chủ nhật", "CN", "chủ nhật này", "chủ nhật tuần này")
        ],
        *[(text, 13) for text in ("thứ 6 tới", "thu sau toi", "thứ Sáu sau", "thứ 6 tuần sau")],
        *[(text, 13) for text in ("next friday", "1 tuần nữa", "+7", "7 ngày nữa")],
        *[(text, 9) for text in ("thứ Hai", "thứ 2 tới", "thứ hai tuần sau", "t2", "next monday")],
        *[(text, 12) for text in ("thứ Năm", "thu nam toi", "thursday", "Thu 12/11")],
    ],
)
def test_weekdays_and_nearness_are_read(text, day):
    assert read(text) == at(day, 11)


@pytest.mark.parametrize(
    ("text", "hour"),
    [
        *[(text, 17) for text in ("5h chiều 15/11", "5 giờ chiều ngày 15/11", "17h chiều 15/11")],
        *[(text, 8) for text in ("8h sáng 15/11", "sáng 15/11, 8h", "8h am 15/11")],
        *[("1h trưa 15/11", 13), ("12h trưa 15/11", 12), ("7h tối 15/11", 19), ("2h đêm 15/11", 2)],
    ],
)
def test_the_part_of_the_day_tells_which_hour_is_meant(text, hour):
    assert read(text) == at(15, 11, hour=hour, minute=0, second=0)


@pytest.mark.parametrize(
    ("text", "day"),
    [
        *[(text, at(30, 11)) for text in ("cuối tháng", "hết tháng này", "cuối tháng 11")],
        *[(text, at(31, 12)) for text in ("cuối tháng sau", "hết quý IV", "cuối năm")],
        ("17h cuối tháng 12", at(31, 12, hour=17, minute=0, second=0)),
        ("cuối tháng 2", at(28, 2, 2027)),
        ("cuối tháng 2 năm 2028", at(29, 2, 2028)),
        ("cuối năm sau", at(31, 12, 2027)),
    ],
)
def test_the_end_of_a_month_a_quarter_or_a_year_is_its_last_day(text, day):
    assert read(text) == day


def test_an_hour_alone_is_todays():
    assert read("17h") == at(6, 11, hour=17, minute=0, second=0)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("6/11", at(6, 11)),
        ("5/8", at(5, 8, 2027)),
        ("1/1", at(1, 1, 2027)),
        ("29/2", at(29, 2, 2028)),
    ],
)
def test_without_a_year_it_is_the_next_such_day(text, expected):
    assert read(text) == expected


def test_today_is_vietnams_day():
    just_after_midnight = datetime(2026, 11, 5, 17, 30, tzinfo=UTC)

    assert read("hôm nay", just_after_midnight) == at(6, 11)
    with pytest.raises(DateInPast):
        read("5/11", just_after_midnight)


@pytest.mark.parametrize(
    ("text", "passed"),
    [
        ("4/1", date(2027, 1, 4)),
        ("14h thứ Hai 4/1", date(2027, 1, 4)),
        ("28/12", date(2026, 12, 28)),
    ],
)
def test_a_date_that_has_lately_passed_does_not_become_next_years(text, passed):
    now = datetime(2027, 1, 6, 3, tzinfo=UTC)

    with pytest.raises(DateInPast) as refusal:
        read(text, now)

    assert get_local_date(refusal.value.moment) == passed
    assert read("4/1/2028", now) == at(4, 1, 2028)
    assert read("thứ Ba 4/1", now) == at(4, 1, 2028)
    assert read("1/11", now) == at(1, 11, 2027)


def test_beginnings_are_read_as_the_start_of_the_day_and_today_as_now():
    assert read("15/11", end_of_day_default=False) == at(15, 11, hour=0, minute=0, second=0)
    assert parse_moment("hôm nay", FRIDAY_MORNING, end_of_day_default=False) == FRIDAY_MORNING
    assert read("17h hôm nay", end_of_day_default=False).hour == 17


@pytest.mark.parametrize(
    "text",
    [
        *("", "  ", "ngày", "lúc", "abc", "thứ", "15", "15/11 - 20/11", "tháng 11"),
        *("25h 15/11", "17:60", "17h60 15/11", "+99999", "-3", "15/11/0001", "15/11/9999", "٣/٤"),
        *("thứ 8", "15//11", "17h 18h 15/11", "15/11 hoặc 16/11", "1" * 500, "15/11/202"),
    ],
)
def test_nonsense_is_refused(text):
    with pytest.raises(NotADate) as refusal:
        read(text)

    assert len(refusal.value.shown) <= 61


@pytest.mark.parametrize(
    "text",
    [
        "31/02",
        "31/4",
        "0/1",
        "1/0",
        "32/1",
        "1/13",
        "99/99",
        "29/02/2027",
        "2027-02-29",
        "Sat 15/11",
    ],
)
def test_days_that_no_calendar_has_are_refused(text):
    with pytest.raises(NoSuchDay) as refusal:
        read(text)

    assert refusal.value.shown == text


@pytest.mark.parametrize("text", ["5/11/2026", "9h", "9:59 hôm nay", "thứ 2 tuần này", "1/1/2020"])
def test_the_past_is_refused(text):
    with pytest.raises(DateInPast) as refusal:
        read(text)

    assert refusal.value.moment < FRIDAY_MORNING


def test_two_years_ahead_is_the_farthest():
    assert read("6/11/2028") == at(6, 11, 2028)

    with pytest.raises(DateTooFar) as refusal:
        read("7/11/2028")
    assert refusal.value.moment == compute_day_end(date(2028, 11, 7))
    with pytest.raises(DateTooFar):
        read("9999 tuần nữa")


def test_the_farthest_day_from_a_leap_day_exists():
    leap_day = datetime(2028, 2, 29, 3, tzinfo=UTC)

    assert read("28/02/2030", leap_day) == at(28, 2, 2030)
    with pytest.raises(DateTooFar):
        read("1/3/2030", leap_day)


@given(
    MOMENTS,
    AHEAD,
    st.sampled_from(["%d/%m/%Y", "%d-%m-%Y", "%d.%m.%Y", "%Y-%m-%d", "ngày %d/%m/%Y"]),
)
def test_a_written_day_is_read_back(now, ahead, shape):
    day = get_local_date(now) + timedelta(days=ahead)

    assert parse_moment(day.strftime(shape), now) == compute_day_end(day)


@given(MOMENTS, AHEAD, st.times())
def test_a_written_moment_is_read_back(now, ahead, hour):
    day = get_local_date(now) + timedelta(days=ahead)
    moment = datetime.combine(day, time(hour.hour, hour.minute), ZONE)

    assert parse_moment(f"{moment:%H:%M} ngày {moment:%d/%m/%Y}", now) == moment
    assert parse_moment(f"{moment:%Hh%M %d/%m/%Y}", now) == moment


@given(MOMENTS, st.integers(0, 364))
def test_a_day_without_a_year_is_the_next_one(now, ahead):
    day = get_local_date(now) + timedelta(days=ahead)
    assume((day.day, day.month) != (29, 2))

    assert parse_next_moment(f"{day:%d/%m}", now) == compute_day_end(day)
    if ahead <= 270:  # a later date would be one that has lately passed
        assert parse_moment(f"{day:%d/%m}", now) == compute_day_end(day)


@given(MOMENTS, st.integers(0, 600))
def test_counted_days_are_local_days(now, ahead):
    assert count_days_between(now, parse_moment(f"+{ahead}", now)) == ahead


@given(MOMENTS, st.sampled_from(["hai", "ba", "tư", "năm", "sáu", "bảy"]))
def test_a_weekday_is_within_a_week(now, name):
    on = parse_moment(f"thứ {name}", now)
    coming = parse_moment(f"thứ {name} tới", now)

    assert 0 <= count_days_between(now, on) <= 6
    assert 1 <= count_days_between(now, coming) <= 7
    assert get_local_date(on).weekday() == get_local_date(coming).weekday()


@given(DAYS)
def test_a_days_last_second_is_its_own(day):
    end = compute_day_end(day)

    assert end.tzinfo is UTC
    assert get_local_date(end) == day
    assert get_local_date(end + timedelta(seconds=1)) == day + timedelta(days=1)


@given(MOMENTS, MOMENTS)
def test_days_between_run_both_ways(one, other):
    assert count_days_between(one, other) == -count_days_between(other, one)


TYPED = st.one_of(
    st.text(max_size=30),
    st.text("0123456789/-.:hg +", max_size=16),
    st.lists(
        st.sampled_from(
            [
                "thứ",
                "hai",
                "2",
                "6",
                "sáu",
                "tới",
                "sau",
                "tuần",
                "ngày",
                "mai",
                "tháng",
                "11",
                "17h",
                "30",
                "15/11",
                "năm",
                "+",
            ]
        ),
        max_size=6,
    ).map(" ".join),
)


@given(TYPED, MOMENTS, st.booleans())
def test_any_text_is_parsed_as_a_near_moment_or_refused(text, now, end_of_day_default):
    try:
        moment = parse_moment(text, now, end_of_day_default)
    except Refusal:
        return

    assert moment.tzinfo is UTC
    assert now <= moment <= now + timedelta(days=2 * 366 + 1)


def test_a_moment_without_its_zone_is_a_mistake():
    with pytest.raises(ValueError, match="zone"):
        get_local_date(FRIDAY_MORNING.replace(tzinfo=None))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("5 giờ chiều ngày 8 tháng 1 nhé", at(8, 1, 2027, 17, 0, 0)),
        (
            "Dạ, vào lúc 5 giờ rưỡi chiều thứ Sáu ngày 8 tháng 1 năm 2027 ạ.",
            at(8, 1, 2027, 17, 30, 0),
        ),
        ("năm rưỡi chiều mùng 8 tháng giêng", at(8, 1, 2027, 17, 30, 0)),
        ("đến hết ngày 15/11 ạ", at(15, 11)),
        ("à nhầm, ngày 15/11 chứ", at(15, 11)),
        ("hạn chót là 15/11 nhé đồng chí", at(15, 11)),
        ("đổi sang 3h chiều nay đi", at(6, 11, 2026, 15, 0, 0)),
        ("tối mai 7h nha", at(7, 11, 2026, 19, 0, 0)),
        ("tám giờ sáng thứ hai", at(9, 11, 2026, 8, 0, 0)),
        ("8 tháng sáu", at(8, 6, 2027)),
    ],
)
def test_a_moment_may_be_said_as_to_a_colleague(text, expected):
    assert read(text) == expected


@pytest.mark.parametrize(
    "text", ["dạ", "nhé ạ", "rưỡi", "không phải 15/11 nhé", "tháng sau", "chiều nay", "15/11 à?"]
)
def test_courtesies_make_no_moment(text):
    with pytest.raises(NotADate):
        read(text)
