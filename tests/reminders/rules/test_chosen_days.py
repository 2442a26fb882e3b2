"""The days and the hour that the head has chosen are kept, and switch off no safeguard."""

from dataclasses import replace
from datetime import date, timedelta
from random import Random

import pytest

from models.reminders.rules.duty_times import list_duty_times
from models.reminders.rules.plan import plan_reminders
from models.reminders.rules.schedule import (
    EVERYBODY,
    OFFICERS,
    USUAL,
    Audience,
    Tone,
    change_audience,
    change_days,
    change_hour,
    change_tone,
    choose_days,
    list_last_call,
    list_reminder_times,
)
from models.shared.dates import ZONE, compute_day_end, find_working_day_by, get_local_date
from models.shared.duties import DutyKind
from tests.reminders.rules.reminding_helpers import UNIT, at, book, sheet

SHEET = USUAL[DutyKind.SHEET]
WITHOUT_HEAD = EVERYBODY - {Audience.HEAD}


def list_days(duty, schedule):
    times = list_duty_times(duty, {duty.kind: schedule}, ZONE.key)
    return [get_local_date(time.at) for time in times if time.days >= 0]


def test_every_chosen_day_after_the_opening_is_reminded():
    rng = Random(1)  # noqa: S311 - must be repeatable
    for _ in range(300):
        kind = rng.choice(list(DutyKind))
        opened_on = date(2026, 1, 1) + timedelta(days=rng.randrange(730))
        due_on = opened_on + timedelta(days=rng.randint(1, 20))
        days = {2, *rng.sample(range(20), rng.randrange(7))}
        duty = replace(
            sheet(UNIT, compute_day_end(due_on)),
            kind=kind,
            since=compute_day_end(opened_on),
            is_suggested=rng.choice([True, False]),
        )
        chosen = sorted({find_working_day_by(due_on - timedelta(days=count)) for count in days})

        reminded = list_days(duty, change_days(USUAL[kind], days))

        assert reminded == [day for day in chosen if day > opened_on]


def test_default_days_are_thinned_out_at_any_hour():
    duty = replace(sheet(UNIT), since=at(5, 10))
    usual = USUAL[DutyKind.SHEET]

    assert [x.day for x in list_days(duty, change_hour(usual, 8))] == [10, 12, 13]
    assert [x.day for x in list_days(duty, change_days(usual, [7, 2]))] == [6, 11]


@pytest.mark.parametrize(
    ("accepted_on", "days", "expected"),
    [(2, [7, 1], [6, 12]), (3, [7, 1], [12]), (11, [7, 1], [12]), (3, [7, 2], [6, 11])],
)
def test_a_unit_that_has_just_accepted_is_reminded_only_on_the_eve(accepted_on, days, expected):
    duty = replace(sheet(UNIT), kind=DutyKind.MEETING, accepted_at=at(accepted_on, 8))

    assert [x.day for x in list_days(duty, change_days(USUAL[duty.kind], days))] == expected


def test_nothing_is_planned_after_the_reminders_of_a_duty_have_ended():
    duty = replace(sheet(UNIT), quiet_after=at(17, 0))

    assert [x.at for x in plan_reminders(book(duty), at(13, 10))] == [at(16, 9)]


def choose(schedule, *days):
    steps = choose_days(schedule, days, SHEET).steps
    return [(step.tone, step.audience) for step in steps]


@pytest.mark.parametrize("days", [(10, 2), (10, 3), (7,)])
def test_the_last_chosen_day_rings_reaches_leaders_and_tells_the_head(days):
    early = [(Tone.CALM, OFFICERS)] * (len(days) - 1)

    assert choose(SHEET, *days) == [*early, (Tone.URGENT, EVERYBODY)]


def test_days_that_an_earlier_version_stored_get_their_safeguards_at_the_next_choice():
    assert choose(change_days(SHEET, [7]), 5) == [(Tone.URGENT, EVERYBODY)]


def test_any_series_of_choices_keeps_the_safeguards_and_can_end_at_the_default():
    rng = Random(2)  # noqa: S311 - must be repeatable
    for _ in range(200):
        usual = USUAL[rng.choice(list(DutyKind))]
        schedule = usual
        for _ in range(3):
            schedule = choose_days(schedule, rng.sample(range(20), rng.randint(1, 5)), usual)

        assert replace(schedule.steps[-1], days=usual.days[-1]) == usual.steps[-1]
        assert choose_days(schedule, usual.days, usual) == usual


def test_what_the_cluster_has_set_for_its_last_reminder_moves_with_it():
    chosen = choose_days(SHEET, [10, 2], SHEET)

    assert choose(change_audience(chosen, 2, WITHOUT_HEAD), 3) == [(Tone.URGENT, WITHOUT_HEAD)]
    assert choose(change_tone(SHEET, 0, Tone.CALM), 3) == [(Tone.CALM, EVERYBODY)]


def test_what_the_cluster_has_set_for_a_day_stays_when_that_becomes_the_last():
    without_leader = EVERYBODY - {Audience.LEADER}

    assert choose(change_tone(SHEET, 1, Tone.CALM), 1) == [(Tone.CALM, EVERYBODY)]
    assert choose(change_audience(SHEET, 1, OFFICERS), 1) == [(Tone.URGENT, without_leader)]
    assert choose(change_tone(SHEET, 7, Tone.PLAIN), 7, 2)[0] == (Tone.PLAIN, OFFICERS)


@pytest.mark.parametrize(
    ("hour", "due_hour", "expected"),
    [(18, 17, [9]), (17, 17, [9]), (16, 17, [16]), (14, 9, [8]), (8, 8, [7]), (14, 7, [])],
)
def test_a_chosen_hour_that_would_miss_the_deadline_comes_earlier(hour, due_hour, expected):
    times = list_reminder_times(change_hour(SHEET, hour), at(16, due_hour), ZONE.key)

    assert [time.at for time in times if time.days == 0] == [at(16, x) for x in expected]
    assert [time.at for time in times if time.days == 1] == [at(13, hour)]


def test_the_last_call_for_late_sheets_keeps_a_late_hour():
    assert [time.at for time in list_last_call(at(19, 23), ZONE.key, 18)] == [at(18, 18)]
