"""When ladders ring: by hand for one deadline, by property for all."""

from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.people.rules.quiet_hours import skip_quiet_hours
from models.reminders.rules.schedule import (
    OFFICERS,
    USUAL,
    ReminderSchedule,
    ReminderStep,
    Tone,
    find_last_due_reminder,
    find_next_time,
    list_reminder_times,
    parse_reminder_schedule,
)
from models.shared.dates import (
    compute_day_end,
    find_working_day_by,
    find_working_day_from,
    is_working,
)
from models.shared.duties import DutyKind

HANOI = "Asia/Ho_Chi_Minh"
SHEET = USUAL[DutyKind.SHEET]
DUE = compute_day_end(date(2026, 11, 13))
"""A Friday."""


def said(found, zone=HANOI):
    return [(slot.days, f"{slot.at.astimezone(ZoneInfo(zone)):%d/%m %H:%M}") for slot in found]


def test_the_usual_steps_of_a_sheet_before_and_after_its_deadline():
    steps = list_reminder_times(ReminderSchedule(SHEET.steps, 3), DUE, HANOI)

    assert said(steps) == [
        (14, "30/10 09:00"),
        (7, "06/11 09:00"),
        (3, "10/11 09:00"),
        (1, "12/11 09:00"),
        (0, "13/11 09:00"),
        (-3, "16/11 09:00"),
        (-5, "18/11 09:00"),
    ]
    assert steps[0].tone is Tone.CALM
    assert steps[0].audience == OFFICERS
    assert steps[-1].tone is Tone.URGENT


def test_a_step_on_a_closed_day_comes_on_the_working_day_before_and_two_become_the_later():
    monday = compute_day_end(date(2026, 11, 16))  # three days before is a Friday, one day a Sunday

    assert said(list_reminder_times(ReminderSchedule(SHEET.steps, 0), monday, HANOI))[-2:] == [
        (1, "13/11 09:00"),
        (0, "16/11 09:00"),
    ]


def test_no_reminder_falls_in_tet_for_a_deadline_right_after_it():
    due = compute_day_end(date(2027, 2, 12))  # 6 February 2027 is the first day of the year
    days = [day for day, _ in said(list_reminder_times(SHEET, due, HANOI)) if day >= 0]
    holidays = {date(2027, 2, day) for day in range(4, 11)}

    assert days == [14, 3, 1, 0]  # seven and three days before fall on one working day
    assert not holidays & {
        slot.at.astimezone(ZoneInfo(HANOI)).date()
        for slot in list_reminder_times(SHEET, due, HANOI)
    }


def test_a_step_after_the_hour_of_the_deadline_is_dropped():
    early = datetime(2026, 11, 13, 1, 0, tzinfo=UTC)  # 8:00

    assert [days for days, _ in said(list_reminder_times(SHEET, early, HANOI)) if days >= 0] == [
        14,
        7,
        3,
        1,
    ]


@pytest.mark.parametrize("zone", ["Europe/Berlin", "America/New_York", "Australia/Lord_Howe"])
def test_the_hour_stays_the_hour_over_the_change_of_clocks(zone):
    due = datetime(2026, 11, 2, 16, 0, tzinfo=UTC)  # clocks change in October and on 1 November
    schedule = ReminderSchedule(
        tuple(ReminderStep(days, 9, Tone.PLAIN, OFFICERS) for days in range(14, -1, -1)), 0
    )

    assert {
        f"{slot.at.astimezone(ZoneInfo(zone)):%H:%M}"
        for slot in list_reminder_times(schedule, due, zone)
    } == {"09:00"}


START = datetime(2024, 1, 1, tzinfo=UTC)
moments = st.integers(0, 6 * 365 * 24 * 60).map(lambda minutes: START + timedelta(minutes=minutes))
zones = st.sampled_from([HANOI, "Europe/Berlin", "America/New_York", "Pacific/Apia", "UTC"])
schedules = st.builds(
    ReminderSchedule,
    st.lists(
        st.builds(
            ReminderStep,
            st.integers(0, 60),
            st.integers(7, 20),
            st.just(Tone.PLAIN),
            st.just(OFFICERS),
        ),
        max_size=8,
        unique_by=lambda step: step.days,
    ).map(lambda steps: tuple(sorted(steps, key=lambda step: -step.days))),
    st.integers(0, 20),
)


@given(schedules, moments, zones)
def test_steps_stand_in_order_on_working_days_and_never_twice(schedule, due, zone):
    steps = list_reminder_times(schedule, due, zone)
    moments = [slot.at for slot in steps]

    assert moments == sorted(set(moments))
    assert all(is_working(at.astimezone(ZoneInfo(zone)).date()) for at in moments)
    assert all(slot.at < due for slot in steps if slot.days >= 0)


@given(schedules, moments, zones, moments)
def test_the_last_step_and_the_next_leave_none_between_them(schedule, due, zone, now):
    steps = list_reminder_times(schedule, due, zone)
    last, following = find_last_due_reminder(steps, now), find_next_time(steps, now)

    if last is not None:
        assert last.at <= now
    if following is not None:
        assert following > now
    assert len(steps) == sum(
        [
            sum(slot.at <= now for slot in steps),
            sum(following is not None and slot.at >= following for slot in steps),
        ]
    )


@given(schedules)
def test_a_schedule_reads_as_it_was_stored(schedule):
    assert parse_reminder_schedule(schedule.serialize(), schedule.after_days) == schedule


@given(moments, zones, st.integers(0, 23), st.integers(0, 23))
def test_nobody_is_disturbed_in_their_quiet_hours_and_nothing_waits_a_day(at, zone, start, end):
    later = skip_quiet_hours(at, zone, start, end)
    hour = later.astimezone(ZoneInfo(zone)).hour
    hours = {(start + step) % 24 for step in range((end - start) % 24)}

    if hour in hours:
        assert later.astimezone(ZoneInfo(zone)).time() == time(end)
    assert timedelta(0) <= later - at <= timedelta(hours=25)
    if later != at:
        assert at.astimezone(ZoneInfo(zone)).hour in hours


@given(st.dates(date(2020, 1, 1), date(2035, 1, 1)))
def test_working_days_are_found_on_both_sides(day):
    assert find_working_day_by(day) <= day <= find_working_day_from(day)
    assert is_working(find_working_day_by(day))
    assert is_working(find_working_day_from(day))
