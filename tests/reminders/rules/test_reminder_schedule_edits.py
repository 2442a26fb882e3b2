"""What a head may do to a ladder: typed days, hour, tone, audience, and what is refused."""

from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.reminders.refusals import ScheduleEmpty, ScheduleLimits
from models.reminders.rules.schedule import (
    LONGEST_AHEAD,
    MOST_AFTER,
    MOST_STEPS,
    USUAL,
    Audience,
    Tone,
    change_audience,
    change_days,
    change_hour,
    change_overdue_days,
    change_tone,
    parse_reminder_schedule,
    read_days,
)
from models.shared.duties import DutyKind
from models.shared.refusals import StaleCard, UnknownButton

SHEET = USUAL[DutyKind.SHEET]


def days_of(schedule):
    return [step.days for step in schedule.steps]


@pytest.mark.parametrize(
    ("typed", "days"),
    [
        ("14, 7, 3, 1, 0", (14, 7, 3, 1, 0)),
        ("0 1 3", (3, 1, 0)),
        ("7;7;07\n7", (7,)),
        (" 60. 0 ", (60, 0)),
    ],
    ids=["as shown", "the other way round", "doubles", "the furthest"],
)
def test_days_are_put_in_order_each_once(typed, days):
    assert read_days(typed) == days


@pytest.mark.parametrize(
    "last_day",
    [
        *("on the day", "on the day itself", "the same day", "on the day of the deadline"),
        *("on the deadline", "on the due date", "đúng ngày", "dung ngay", "vào đúng ngày đó"),
        *("vào ngày hết hạn", "ngày hạn nộp", "đúng hạn", "ngày cuối cùng", "vào ngày họp"),
    ],
)
def test_the_day_itself_and_its_eve_are_read_in_words(last_day):
    rng = Random(last_day)  # noqa: S311
    for _ in range(20):
        days = rng.randint(2, LONGEST_AHEAD)
        first = rng.choice([f"{days} days before", f"trước {days} ngày", f"trước hạn {days} ngày"])
        eve = rng.choice(["the day before", "on the day before", "hôm trước"])
        joint = rng.choice([" and ", " và ", ", "])

        assert read_days(joint.join([first, last_day])) == (days, 0)
        assert read_days(joint.join([first, eve, last_day])) == (days, 1, 0)


@pytest.mark.parametrize("typed", ["dừng ngay", "vào ngày 15", "vào ngày mai", "on the day after"])
def test_other_words_about_a_day_are_not_the_deadline(typed):
    with pytest.raises(ScheduleLimits):
        read_days(typed)


@pytest.mark.parametrize(
    "typed",
    ["61", "-3", "D-14", "một tuần", "1 2 3 4 5 6 7 8 9", "³", "1" * 4000],
    ids=["too far", "negative", "letters", "words", "too many", "superscript", "endless"],
)
def test_invalid_days_are_refused_with_the_limits(typed):
    with pytest.raises(ScheduleLimits) as refused:
        read_days(typed)

    assert (refused.value.rungs, refused.value.days) == (MOST_STEPS, LONGEST_AHEAD)


@pytest.mark.parametrize("typed", ["", "  ", ", ,"], ids=["nothing", "spaces", "commas"])
def test_an_empty_schedule_is_refused(typed):
    with pytest.raises(ScheduleEmpty):
        read_days(typed)


def test_steps_that_stay_are_as_they_were_and_a_new_one_is_like_its_nearest():
    changed = change_days(SHEET, (10, 3, 0))

    assert days_of(changed) == [10, 3, 0]
    assert changed.steps[1:] == (SHEET.steps[2], SHEET.steps[4])
    assert changed.steps[0].tone is SHEET.steps[1].tone, "that of seven days"


@given(st.sets(st.integers(0, LONGEST_AHEAD), min_size=1, max_size=MOST_STEPS))
def test_any_valid_days_make_a_schedule_that_reads_as_it_was_stored(days):
    changed = change_days(SHEET, read_days(", ".join(map(str, days))))

    assert days_of(changed) == sorted(days, reverse=True)
    assert parse_reminder_schedule(changed.serialize(), changed.after_days) == changed


def test_one_hour_holds_for_all_steps_within_the_day():
    assert {step.hour for step in change_hour(SHEET, 15).steps} == {15}
    for hour in (6, 21, -1):
        with pytest.raises(UnknownButton):
            change_hour(SHEET, hour)


def test_the_days_after_the_deadline_have_an_end():
    assert change_overdue_days(SHEET, 0).after_days == 0
    assert change_overdue_days(SHEET, MOST_AFTER).after_days == MOST_AFTER
    for days in (-1, MOST_AFTER + 1):
        with pytest.raises(UnknownButton):
            change_overdue_days(SHEET, days)


def test_a_step_changes_alone_and_twice_is_once():
    once = change_tone(SHEET, 7, Tone.URGENT)
    both = change_audience(once, 7, frozenset({Audience.HEAD}))

    assert change_tone(once, 7, Tone.URGENT) == once
    assert [step for step in both.steps if step not in SHEET.steps] == [both.steps[1]]


def test_a_step_for_nobody_is_refused_and_so_is_one_that_is_gone():
    with pytest.raises(ScheduleEmpty):
        change_audience(SHEET, 7, frozenset())
    with pytest.raises(StaleCard):
        change_audience(SHEET, 8, frozenset(Audience))
    with pytest.raises(StaleCard):
        change_tone(SHEET, 8, Tone.CALM)
