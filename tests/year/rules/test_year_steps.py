from datetime import UTC, date, datetime, timedelta
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.shared.dates import compute_day_end, count_days_between, get_local_date
from models.shared.refusals import DateInPast
from models.shared.years import YearKind
from models.year.rules.steps import (
    FOLLOWERS,
    LATER,
    StepMove,
    YearStep,
    apply_moves,
    build_usual_plan,
    compute_allowed_days,
    compute_usual_moment,
    find_disorder,
    list_move_changes,
    parse_in_year,
)

PLAN = build_usual_plan(2026, year_kind=YearKind.CALENDAR)
STEPS = st.sampled_from(list(YearStep))


def later(step, days):
    return PLAN[step] + timedelta(days=days)


def test_the_usual_year_is_in_order_and_inside_its_days():
    first, last = compute_allowed_days(2026, YearStep.HANDOVER, YearKind.CALENDAR)

    assert find_disorder(PLAN, list(YearStep)) is None
    assert all(first <= get_local_date(at) <= last for at in PLAN.values())
    assert all(earlier <= after for earlier, after in pairwise(PLAN.values()))


@given(st.integers(-20, 70), STEPS)
def test_a_usual_date_is_the_end_of_the_same_day_in_any_year(years_later, step):
    day = get_local_date(compute_usual_moment(step, 2026))

    assert compute_usual_moment(step, 2026 + years_later) == compute_day_end(
        day.replace(year=day.year + years_later)
    )


def test_no_step_follows_itself():
    assert all(step not in LATER[step] for step in YearStep)
    assert LATER[YearStep.YEAR_REPORT] == {
        YearStep.APPRAISAL,
        YearStep.CROSS,
        YearStep.PREPARATORY,
        YearStep.DOSSIER,
        YearStep.YEAR_REVIEW,
        YearStep.HANDOVER,
    }
    assert YearStep.YEAR_REVIEW in LATER[YearStep.MID_REVIEW]


def test_the_report_moved_a_week_moves_the_rest_of_the_year_a_week():
    changes = list_move_changes(
        PLAN, YearStep.YEAR_REPORT, later(YearStep.YEAR_REPORT, 7), year_kind=YearKind.CALENDAR
    )

    assert [change.step for change in changes] == list(YearStep)[6:]
    assert all(change.new - change.old == timedelta(days=7) for change in changes)


def test_room_that_there_was_is_used_up_first():
    roomy = PLAN | {YearStep.SIGNING: later(YearStep.SIGNING, 30)}
    roomy[YearStep.REGISTRATION] = later(YearStep.REGISTRATION, 30)
    changes = list_move_changes(
        roomy, YearStep.PLAN, later(YearStep.PLAN, 20), year_kind=YearKind.CALENDAR
    )

    assert [change.step for change in changes] == [YearStep.PLAN]


def test_a_step_moved_earlier_moves_alone():
    at = later(YearStep.YEAR_REPORT, -5)
    change = StepMove(YearStep.YEAR_REPORT, PLAN[YearStep.YEAR_REPORT], at)

    assert list_move_changes(PLAN, YearStep.YEAR_REPORT, at, year_kind=YearKind.CALENDAR) == (
        change,
    )


def test_another_hour_of_the_same_day_moves_nothing_along():
    at = PLAN[YearStep.PLAN] - timedelta(hours=7)

    assert [
        change.step
        for change in list_move_changes(PLAN, YearStep.PLAN, at, year_kind=YearKind.CALENDAR)
    ] == [YearStep.PLAN]


def test_the_same_moment_is_no_change():
    assert (
        list_move_changes(PLAN, YearStep.PLAN, PLAN[YearStep.PLAN], year_kind=YearKind.CALENDAR)
        == ()
    )


def test_a_fixed_step_stays_and_holds_up_its_followers():
    changes = list_move_changes(
        PLAN,
        YearStep.PREPARATORY,
        later(YearStep.PREPARATORY, 4),
        {YearStep.YEAR_REVIEW},
        year_kind=YearKind.CALENDAR,
    )

    assert [change.step for change in changes] == [YearStep.PREPARATORY, YearStep.DOSSIER]


def test_mid_year_after_year_end_is_out_of_order_and_both_are_named():
    at = later(YearStep.YEAR_REVIEW, 3)
    plan = apply_moves(
        PLAN, list_move_changes(PLAN, YearStep.MID_REVIEW, at, year_kind=YearKind.CALENDAR)
    )
    only = {**PLAN, YearStep.MID_REVIEW: at}
    for step in (YearStep.YEAR_REPORT, YearStep.APPRAISAL, YearStep.CROSS):
        only[step] = at
    for step in (YearStep.PREPARATORY, YearStep.DOSSIER, YearStep.HANDOVER):
        only[step] = at

    assert find_disorder(plan, [YearStep.MID_REVIEW]) is not None
    assert find_disorder(only, [YearStep.MID_REVIEW]) == (YearStep.MID_REVIEW, YearStep.YEAR_REVIEW)


def test_the_same_day_is_in_order_whatever_the_hour():
    plan = PLAN | {YearStep.MID_REVIEW: PLAN[YearStep.MID_REPORT] - timedelta(hours=12)}

    assert find_disorder(plan, [YearStep.MID_REVIEW]) is None


def test_a_finished_step_causes_no_disorder():
    plan = PLAN | {YearStep.PLAN: PLAN[YearStep.REGISTRATION]}

    assert find_disorder(plan, [YearStep.PLAN]) == (YearStep.PLAN, YearStep.SIGNING)
    assert find_disorder(plan, [YearStep.PLAN], [YearStep.SIGNING]) is None


@given(STEPS, st.integers(-120, 120), st.sets(STEPS))
def test_only_following_steps_move_and_they_keep_their_distance(step, days, fixed):
    changes = list_move_changes(
        PLAN, step, later(step, days), fixed - {step}, year_kind=YearKind.CALENDAR
    )
    moved = {change.step for change in changes}
    plan = apply_moves(PLAN, changes)

    assert moved <= {step} | LATER[step]
    assert not (moved - {step}) & fixed
    assert all(count_days_between(change.old, change.new) == days for change in changes)
    for before in moved:
        for after in FOLLOWERS.get(before, ()):
            if days > 0 and after not in fixed:
                assert plan[after] - plan[before] >= PLAN[after] - PLAN[before]


@given(STEPS, st.integers(1, 120))
def test_with_all_followers_moved_along_no_follower_is_passed(step, days):
    plan = apply_moves(
        PLAN, list_move_changes(PLAN, step, later(step, days), year_kind=YearKind.CALENDAR)
    )
    wrong = find_disorder(plan, [step])

    if wrong is not None:
        assert wrong[1] not in FOLLOWERS.get(wrong[0], ())


# -- typed days ------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("text", "year", "day"),
    [
        ("15/12", 2026, date(2026, 12, 15)),
        ("15/12", 2027, date(2027, 12, 15)),
        ("15/3", 2027, date(2027, 3, 15)),
        ("15/12/2026", 2027, date(2026, 12, 15)),
        ("+7", 2027, date(2026, 11, 28)),
    ],
)
def test_a_day_is_meant_in_the_year_that_is_planned(text, year, day):
    now = datetime(2026, 11, 21, 3, 0, tzinfo=UTC)

    assert get_local_date(parse_in_year(text, now, year, year_kind=YearKind.CALENDAR)) == day


def test_in_january_a_day_of_december_belongs_to_the_year_that_is_planned():
    now = datetime(2027, 1, 5, 3, 0, tzinfo=UTC)

    moment = parse_in_year("15/12", now, 2027, YearKind.CALENDAR)

    assert get_local_date(moment) == date(2027, 12, 15)
    with pytest.raises(DateInPast):
        parse_in_year("15/12", now, 2026, YearKind.CALENDAR)
