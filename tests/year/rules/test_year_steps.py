from datetime import UTC, date, datetime, timedelta
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.released.copied_dates import fit_unused_steps, shift_dates_to_year
from models.shared.dates import days_between, end_of_day, is_working, local_date
from models.year.rules.steps import (
    FOLLOWERS,
    LATER,
    USUAL,
    StepMove,
    YearStep,
    find_disorder,
    find_unordered,
    first_and_last_day,
    list_move_changes,
    moved_plan,
    parse_in_year,
    usual_moment,
    usual_plan,
)

PLAN = usual_plan(2026)
STEPS = st.sampled_from(list(YearStep))


def later(step, days):
    return PLAN[step] + timedelta(days=days)


def test_the_usual_year_is_in_order_and_inside_its_days():
    first, last = first_and_last_day(2026)

    assert find_disorder(PLAN, list(YearStep)) is None
    assert all(first <= local_date(at) <= last for at in PLAN.values())
    assert all(earlier <= after for earlier, after in pairwise(PLAN.values()))


@given(st.integers(2000, 2100), STEPS)
def test_a_usual_date_is_the_end_of_its_day_in_any_year(year, step):
    usual = USUAL[step]

    assert usual_moment(step, year) == end_of_day(date(year + usual.years, usual.month, usual.day))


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
    changes = list_move_changes(PLAN, YearStep.YEAR_REPORT, later(YearStep.YEAR_REPORT, 7))

    assert [change.step for change in changes] == list(YearStep)[6:]
    assert all(change.new - change.old == timedelta(days=7) for change in changes)


def test_room_that_there_was_is_used_up_first():
    roomy = PLAN | {YearStep.SIGNING: later(YearStep.SIGNING, 30)}
    roomy[YearStep.REGISTRATION] = later(YearStep.REGISTRATION, 30)
    changes = list_move_changes(roomy, YearStep.PLAN, later(YearStep.PLAN, 20))

    assert [change.step for change in changes] == [YearStep.PLAN]


def test_a_step_moved_earlier_moves_alone():
    at = later(YearStep.YEAR_REPORT, -5)
    change = StepMove(YearStep.YEAR_REPORT, PLAN[YearStep.YEAR_REPORT], at)

    assert list_move_changes(PLAN, YearStep.YEAR_REPORT, at) == (change,)


def test_another_hour_of_the_same_day_moves_nothing_along():
    at = PLAN[YearStep.PLAN] - timedelta(hours=7)

    assert [change.step for change in list_move_changes(PLAN, YearStep.PLAN, at)] == [YearStep.PLAN]


def test_the_same_moment_is_no_change():
    assert list_move_changes(PLAN, YearStep.PLAN, PLAN[YearStep.PLAN]) == ()


def test_a_fixed_step_stays_and_holds_up_its_followers():
    changes = list_move_changes(
        PLAN, YearStep.PREPARATORY, later(YearStep.PREPARATORY, 4), {YearStep.YEAR_REVIEW}
    )

    assert [change.step for change in changes] == [YearStep.PREPARATORY, YearStep.DOSSIER]


def test_mid_year_after_year_end_is_out_of_order_and_both_are_named():
    at = later(YearStep.YEAR_REVIEW, 3)
    plan = moved_plan(PLAN, list_move_changes(PLAN, YearStep.MID_REVIEW, at))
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
    changes = list_move_changes(PLAN, step, later(step, days), fixed - {step})
    moved = {change.step for change in changes}
    plan = moved_plan(PLAN, changes)

    assert moved <= {step} | LATER[step]
    assert not (moved - {step}) & fixed
    assert all(days_between(change.old, change.new) == days for change in changes)
    for before in moved:
        for after in FOLLOWERS.get(before, ()):
            if days > 0 and after not in fixed:
                assert plan[after] - plan[before] >= PLAN[after] - PLAN[before]


@given(STEPS, st.integers(1, 120))
def test_with_all_followers_moved_along_no_follower_is_passed(step, days):
    plan = moved_plan(PLAN, list_move_changes(PLAN, step, later(step, days)))
    wrong = find_disorder(plan, [step])

    if wrong is not None:
        assert wrong[1] not in FOLLOWERS.get(wrong[0], ())


# -- the year after --------------------------------------------------------------------------------


def test_usual_dates_are_not_copied():
    assert shift_dates_to_year(usual_plan(2025), 2026) == ()


def test_a_date_on_the_29th_of_february_becomes_a_day_that_there_is():
    last = usual_plan(2024) | {YearStep.PLAN: end_of_day(date(2024, 2, 29))}
    (copy,) = shift_dates_to_year(last, 2025)

    assert local_date(copy.at) == date(2025, 2, 28)


def test_a_date_on_a_day_off_is_put_on_the_working_day_before_and_said():
    last = usual_plan(2025) | {YearStep.PLAN: end_of_day(date(2025, 2, 18))}
    (copy,) = shift_dates_to_year(last, 2026)  # the second day of Tết

    assert local_date(copy.at) == date(2026, 2, 13)
    assert copy.instead_of == date(2026, 2, 18)


def test_a_deadline_stays_before_its_conference_when_both_fall_on_a_weekend():
    last = usual_plan(2027) | {
        YearStep.MID_REPORT: end_of_day(date(2027, 7, 8)),
        YearStep.MID_REVIEW: datetime(2027, 7, 9, 1, 0, tzinfo=UTC),
    }
    deadline, conference = shift_dates_to_year(last, 2028)

    assert deadline.at == end_of_day(date(2028, 7, 6))
    assert conference.at == datetime(2028, 7, 7, 1, 0, tzinfo=UTC)


def test_the_hour_of_a_date_is_kept():
    nine = datetime(2025, 7, 8, 2, 0, tzinfo=UTC)
    (copy,) = shift_dates_to_year(usual_plan(2025) | {YearStep.MID_REVIEW: nine}, 2026)

    assert copy.at == datetime(2026, 7, 8, 2, 0, tzinfo=UTC)


def test_a_working_day_before_that_would_pass_another_step_is_not_taken():
    # 28/02/2026 is a Saturday, and the plan's usual day: signing stays on or after it.
    last = usual_plan(2025) | {YearStep.SIGNING: end_of_day(date(2025, 2, 28))}
    copies = shift_dates_to_year(last, 2026)

    assert (
        find_disorder(usual_plan(2026) | {copy.step: copy.at for copy in copies}, YearStep) is None
    )
    assert [local_date(copy.at) for copy in copies] == [date(2026, 2, 28)]


def test_a_copied_date_fits_with_what_the_year_has_already():
    present = usual_plan(2026) | {YearStep.SIGNING: end_of_day(date(2026, 4, 15))}
    last = usual_plan(2025) | {YearStep.REGISTRATION: end_of_day(date(2025, 4, 10))}

    assert (
        shift_dates_to_year(
            last, 2026, present | {YearStep.REGISTRATION: end_of_day(date(2026, 5, 4))}
        )
        == ()
    )
    assert shift_dates_to_year(last, 2026) != ()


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

    assert local_date(parse_in_year(text, now, year)) == day


@given(st.dictionaries(STEPS, st.integers(-40, 40)), st.integers(2023, 2030))
def test_a_copied_year_is_always_in_order(days, year):
    last = {step: at + timedelta(days=days.get(step, 0)) for step, at in usual_plan(year).items()}
    copies = shift_dates_to_year(last, year + 1)
    plan = usual_plan(year + 1) | {copy.step: copy.at for copy in copies}

    assert find_disorder(plan, YearStep) is None
    assert all(is_working(local_date(copy.at)) for copy in copies if copy.instead_of)


@pytest.mark.parametrize(
    "days",
    [
        {YearStep.YEAR_REPORT: date(2026, 11, 5), YearStep.YEAR_REVIEW: date(2026, 11, 19)},
        {YearStep.YEAR_REPORT: date(2026, 12, 30), YearStep.YEAR_REVIEW: date(2027, 1, 7)},
        {YearStep.MID_REPORT: date(2026, 7, 15)},
    ],
    ids=["early", "late", "sheets after the usual conference"],
)
def test_dates_that_were_used_survive_the_steps_that_were_not(days):
    last = usual_plan(2026) | {step: end_of_day(day) for step, day in days.items()}
    last = fit_unused_steps(last, 2026)
    copies = {
        copy.step: copy.at for copy in shift_dates_to_year(last, 2027, None, find_unordered(last))
    }
    plan = usual_plan(2027) | copies

    for step, day in days.items():
        assert plan[step] == end_of_day(day.replace(year=day.year + 1))
    assert find_disorder(plan, list(YearStep), find_unordered(plan)) is None
