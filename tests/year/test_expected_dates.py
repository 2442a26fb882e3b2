"""A year inherits its conferences and typed dates. All other dates follow from those."""

from datetime import date, timedelta
from random import Random

import pytest

from models.scoring.tables import Period
from models.shared.dates import compute_day_end, get_local_date
from models.shared.years import YearKind
from models.year.rules.expected_dates import GivenDates, carry_dates_over, derive_dates
from models.year.rules.steps import (
    DateSource,
    YearStep,
    build_usual_plan,
    find_disorder,
    make_moment_at_hour,
)
from tests.autopilot.calendar_helpers import call_conference, run_on, set_conference
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year
from tests.year.following import jump_to


def read_step(stage, step, year=2027):
    state = Year(stage, year).state(step)
    return get_local_date(state.at), state.source


def test_closing_the_scoring_in_the_hall_keeps_next_years_conference(flat):
    set_conference(flat, date(2026, 11, 26))
    period = PeriodDriver(flat)
    period.submit_all()
    jump_to(flat, 2026, 11, 26)
    period.close()

    assert read_step(flat, YearStep.YEAR_REVIEW) == (date(2027, 11, 26), DateSource.LAST_YEAR)
    assert read_step(flat, YearStep.YEAR_REPORT) == (date(2027, 11, 3), DateSource.DERIVED)


def test_the_hurry_of_a_late_start_is_not_inherited(flat):
    set_conference(flat, date(2026, 11, 17))

    assert read_step(flat, YearStep.YEAR_REPORT) == (date(2027, 10, 26), DateSource.DERIVED)


async def test_a_typed_date_lasts_from_year_to_year(either_stage):
    stage = either_stage
    set_conference(stage)
    Year(stage, 2026).moves(YearStep.YEAR_REPORT, compute_day_end(date(2026, 12, 1)), along=False)
    await run_on(stage, 2027, 2, 1)

    assert read_step(stage, YearStep.YEAR_REPORT, 2028) == (date(2028, 12, 1), DateSource.LAST_YEAR)


async def test_scoring_opens_in_time_for_an_earlier_invitation(stage):
    await stage.head()
    set_conference(stage, date(2027, 2, 24))
    await run_on(stage, 2027, 11, 1)
    call_conference(stage, date(2027, 12, 22))
    await run_on(stage, 2027, 11, 9)
    await run_on(stage, 2027, 11, 16)

    assert [(x.year, get_local_date(x.due_at)) for x in stage.rows(Period)] == [
        (2027, date(2027, 11, 30))
    ]


@pytest.mark.parametrize(
    ("last", "inherited"),
    [
        (date(2028, 2, 29), date(2029, 2, 28)),
        (date(2028, 3, 17), date(2029, 3, 16)),
        (date(2028, 1, 1), date(2029, 1, 2)),
    ],
    ids=["leap_day", "saturday", "new_year"],
)
def test_an_inherited_date_is_a_working_day_of_its_year(last, inherited):
    dates = carry_dates_over({YearStep.SIGNING: make_moment_at_hour(last)}, 2029, YearKind.CALENDAR)

    assert dates == {YearStep.SIGNING: make_moment_at_hour(inherited)}


@pytest.mark.parametrize(("day", "expected"), [(21, date(2027, 11, 30)), (15, date(2027, 12, 15))])
def test_an_inherited_deadline_leaves_time_for_the_appraisal(day, expected):
    inherited = {
        YearStep.YEAR_REPORT: compute_day_end(date(2027, 12, day)),
        YearStep.YEAR_REVIEW: make_moment_at_hour(date(2027, 12, 22)),
    }
    plan = build_usual_plan(2027, YearKind.CALENDAR) | inherited
    dates = plan | derive_dates(GivenDates(2027, YearKind.CALENDAR, plan, inherited=inherited))

    assert get_local_date(dates[YearStep.YEAR_REPORT]) == expected


def test_the_sheets_deadline_follows_the_conference_unless_it_was_chosen():
    conference, sheets = YearStep.YEAR_REVIEW, YearStep.YEAR_REPORT
    plan = build_usual_plan(2027, YearKind.CALENDAR) | {
        conference: make_moment_at_hour(date(2027, 12, 22))
    }

    def derive(*chosen):
        return derive_dates(GivenDates(2027, YearKind.CALENDAR, plan, fixed=chosen))

    assert get_local_date(derive(conference)[sheets]) == date(2027, 11, 30)
    assert sheets not in derive(conference, sheets)


@pytest.mark.parametrize("year_kind", YearKind)
def test_whatever_is_inherited_the_review_is_in_order_and_its_conference_stays(year_kind):
    rng = Random(1)  # noqa: S311 - the same dates each time
    first_day, last_day = year_kind.get_closing_season(2027)
    closing_steps = list(YearStep)[list(YearStep).index(YearStep.GUIDANCE) :]

    for _ in range(200):
        inherited = {
            step: make_moment_at_hour(
                first_day + timedelta(days=rng.randrange((last_day - first_day).days))
            )
            for step in (YearStep.YEAR_REVIEW, *rng.sample(closing_steps, 3))
        }
        plan = build_usual_plan(2027, year_kind) | inherited
        derived = derive_dates(GivenDates(2027, year_kind, plan, inherited=inherited))

        assert YearStep.YEAR_REVIEW not in derived
        # The dossier may follow the conference, and the others may be left out.
        unordered = {YearStep.DOSSIER, YearStep.PREPARATORY, YearStep.CROSS}
        assert find_disorder(plan | derived, closing_steps, unordered) is None
