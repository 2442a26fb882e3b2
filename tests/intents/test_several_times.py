"""A request that names several times takes the first, and says what it has left out."""

from random import Random

import pytest

from handlers.intents.parsing.reminders import read_reminder_request
from handlers.toolkit.grammar.dates_and_times import REMINDER_TIMES


def read(text):
    request = read_reminder_request(text, list)
    when = " ".join(" ".join(request.when.list_typed(*REMINDER_TIMES)).split())
    return when, request.left_out, request.text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("remind me at 3pm and 5pm to call", ("3pm", "5pm", "call")),
        ("remind me tomorrow and on Friday to call", ("tomorrow", "on Friday", "call")),
        ("remind me Tuesday and Friday at 3pm to call", ("Tuesday 3pm", "Friday", "call")),
        ("remind me in 10 minutes and in 2 hours to call", ("10 minutes", "in 2 hours", "call")),
        ("thứ ba và thứ năm nhắc tôi gọi điện", ("thứ ba", "thứ năm", "gọi điện")),
        ("nhắc các đơn vị trước hạn 10 ngày và 2 ngày", ("trước hạn 10 ngày", "2 ngày", "")),
        ("nhắc các đơn vị 10 và 2 ngày trước hạn", ("10 ngày trước hạn", "2 ngày", "")),
        (
            "remind the units 10, 5 and 2 days before the deadline",
            ("10 days before the deadline", "5 and 2 days", ""),
        ),
        ("remind me in 1 hour and 30 minutes to call", ("1 hour 30 minutes", "", "call")),
        (
            "remind me tomorrow to book Tuesday and Friday for the hall",
            ("tomorrow", "", "book Tuesday and Friday for the hall"),
        ),
    ],
)
def test_the_first_time_counts_and_the_others_are_named(text, expected):
    assert read(text) == expected


def test_no_list_of_days_ends_up_in_the_message():
    rng = Random(1)  # noqa: S311 - must be repeatable
    days = ["Monday", "Tuesday", "Friday", "tomorrow", "the day after tomorrow"]
    for _ in range(60):
        first, *middle, last = rng.sample(days, rng.randint(2, 4))
        listed = f"{', '.join([first, *middle])} and {last}"
        whom = rng.choice(["me", "the units"])

        when, left_out, text = read(f"remind {whom} on {listed} to bring the seal")

        assert (when, text) == (first, "bring the seal")
        assert left_out == listed.removeprefix(first).removeprefix(",").removeprefix(" and").strip()


async def test_the_read_back_and_the_receipt_name_what_is_left_out(stage):
    head = await stage.head()
    stage.open_period(days=12)
    await head.tap_data("settings.language:en")

    await head.send("remind the units 10 days and 2 days before the deadline")
    assert "Remind at 09:00 Wed 11 Nov?" in head.card
    assert "“2 days” is left out" in head.card
    assert "Reminder: and" not in head.card

    await head.tap("Schedule the reminder")
    assert "will go out at 09:00 Wed 11 Nov" in head.card
    assert "“2 days” is left out" in head.card


async def test_hours_that_share_a_part_of_the_day_are_asked_for_one_by_one(stage):
    head = await stage.head()

    await head.send("nhắc tôi 8h và 10h tối gọi chị Lan")

    assert "“8h và 10h tối” có nhiều thời điểm" in head.card
