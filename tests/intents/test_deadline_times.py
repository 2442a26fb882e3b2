"""A deadline takes the same times as a reminder."""

import random
from datetime import datetime, timedelta

import pytest

from handlers.toolkit.deadlines import parse_deadline
from models.shared.dates import ZONE, convert_to_local
from models.shared.refusals import DateInPast, NotADate

MONDAY = datetime(2026, 11, 9, 15, tzinfo=ZONE)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("in 20 minutes", "09/11 15:20:00"),
        ("in half an hour", "09/11 15:30:00"),
        ("in two hours", "09/11 17:00:00"),
        ("20 phút nữa", "09/11 15:20:00"),
        ("sau 2 tiếng rưỡi nhé", "09/11 17:30:00"),
        ("2 giờ nữa", "09/11 17:00:00"),
        ("tomorrow at noon", "10/11 12:00:00"),
        ("this afternoon", "09/11 17:00:00"),
        ("sáng mai", "10/11 11:30:00"),
        ("đầu giờ chiều mai", "10/11 13:30:00"),
        ("in a week", "16/11 23:59:59"),
        ("the day after tomorrow", "11/11 23:59:59"),
        ("15/11", "15/11 23:59:59"),
    ],
)
def test_words_give_their_deadline(text, expected):
    assert f"{convert_to_local(parse_deadline(text, MONDAY)):%d/%m %T}" == expected


@pytest.mark.parametrize(
    "text",
    [
        *("every Monday", "next week", "lát nữa", "15/11 hoặc 16/11", "không phải 15/11"),
        *("15/11 à?", "25h 15/11", "sáng", "23 tháng chạp", "15", ""),
    ],
)
def test_words_without_a_single_moment_are_refused(text):
    with pytest.raises(NotADate):
        parse_deadline(text, MONDAY)


def test_a_part_of_the_day_that_is_over_is_refused():
    with pytest.raises(DateInPast):
        parse_deadline("this morning", MONDAY)


def test_minutes_count_from_any_moment():
    rng = random.Random(1)  # noqa: S311 - must be repeatable
    for _ in range(100):
        now = MONDAY + timedelta(minutes=rng.randrange(100_000))
        minutes = rng.randrange(1, 999)
        text = rng.choice(["in {} minutes", "{} phút nữa", "sau {} phut"]).format(minutes)
        assert parse_deadline(text, now) == now + timedelta(minutes=minutes)


async def test_a_period_opens_for_twenty_minutes_and_an_order_moves_its_end(stage):
    head = await stage.head()
    now = stage.clock().replace(second=0, microsecond=0)
    await head.send("mở đợt tự chấm tổng kết")
    await head.send("in 20 minutes")
    await head.tap("Mở đợt")
    assert stage.period().due_at == now + timedelta(minutes=20)

    await head.send("đổi hạn nộp thành 2 tiếng nữa")
    assert f"{convert_to_local(now + timedelta(hours=2)):%H:%M}" in head.card
