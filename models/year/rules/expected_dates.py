"""The dates that nobody chose for a year: last year's, and those that follow from a conference."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta

from models.shared.dates import (
    compute_working_day_end,
    count_days_between,
    find_working_day_by,
    find_working_day_from,
    get_local_date,
)
from models.shared.years import YearKind
from models.year.rules.review_deadlines import USUAL_DAYS, Milestone, Schedule, propose_deadlines
from models.year.rules.steps import (
    DAYS_TO_APPRAISE,
    Plan,
    YearStep,
    compute_allowed_days,
    compute_meeting_start,
    compute_usual_working_moment,
    is_usual,
    place_dossier,
)

_AMPLE_TIME = timedelta(days=50)
"""Enough for every stage of a review to get its usual days, even around Tết."""


def carry_dates_over(last: Plan, year: int, year_kind: YearKind) -> dict[YearStep, datetime]:
    """Return last year's dates as dates of `year`: the same day, or the working day before it."""
    dates = {}
    for step, at in last.items():
        first_day, last_day = compute_allowed_days(year, step, year_kind)
        day = add_a_year(get_local_date(at))

        if is_usual(step, year - 1, at, year_kind):
            dates[step] = compute_usual_working_moment(step, year, year_kind)
        elif first_day <= day <= last_day:
            working_day = max(find_working_day_by(day), find_working_day_from(first_day))
            dates[step] = at + (working_day - get_local_date(at))
    return dates


def add_a_year(day: date) -> date:
    """Return the same day a year later; 29 February becomes the 28th."""
    try:
        return day.replace(year=day.year + 1)
    except ValueError:
        return day.replace(year=day.year + 1, day=day.day - 1)


@dataclass(frozen=True, slots=True)
class GivenDates:
    """A year's dates before any is derived. Those neither fixed nor inherited are defaults."""

    year: int
    year_kind: YearKind
    plan: Plan
    fixed: Collection[YearStep] = ()
    """The steps whose dates were chosen for this year."""
    inherited: Collection[YearStep] = ()
    known_since: Mapping[YearStep, datetime] = field(default_factory=dict)
    """When a meeting got its day, if that was not expected all along."""

    def has_date(self, step: YearStep) -> bool:
        """Say whether a step has a date of the cluster's own."""
        return step in self.fixed or step in self.inherited

    def keeps_date(self, step: YearStep, *, fits: bool) -> bool:
        """Say whether a step keeps its date: a chosen one always, an inherited one if it fits."""
        return step in self.fixed or (step in self.inherited and fits)

    def precedes(self, step: YearStep, other: YearStep) -> bool:
        """Say whether a step lies on an earlier day than another."""
        return count_days_between(self.plan[step], self.plan[other]) > 0


def derive_dates(given: GivenDates) -> dict[YearStep, datetime]:
    """Return the dates that follow from the conferences, which themselves never move."""
    dates = _derive_sheets_due(given, YearStep.MID_REPORT, YearStep.MID_REVIEW)
    if not given.has_date(YearStep.YEAR_REVIEW) and YearStep.YEAR_REPORT not in given.inherited:
        return dates

    prepares = given.has_date(YearStep.PREPARATORY) and given.precedes(
        YearStep.PREPARATORY, YearStep.YEAR_REVIEW
    )
    meeting = YearStep.PREPARATORY if prepares else YearStep.YEAR_REVIEW
    dates |= _derive_sheets_due(given, YearStep.YEAR_REPORT, meeting)

    due_at = dates.get(YearStep.YEAR_REPORT, given.plan[YearStep.YEAR_REPORT])
    dates |= _derive_scoring_steps(given, due_at, meeting)
    return dates | _derive_closing_steps(given, prepares=prepares)


def _derive_sheets_due(
    given: GivenDates, sheets: YearStep, meeting: YearStep
) -> dict[YearStep, datetime]:
    """Count the sheets' deadline back from the meeting that agrees their scores.

    Last year's deadline stays only if it leaves the usual days for the appraisal.
    """
    appraised_by = compute_working_day_end(given.plan[sheets], USUAL_DAYS[Milestone.APPRAISAL])
    leaves_time = count_days_between(appraised_by, given.plan[meeting]) >= 0
    if not given.has_date(meeting) or given.keeps_date(sheets, fits=leaves_time):
        return {}

    starts_at = compute_meeting_start(given.plan[meeting])
    earliest = starts_at - _AMPLE_TIME
    since = max(earliest, given.known_since.get(meeting, earliest))
    deadlines = propose_deadlines(starts_at, since) or propose_deadlines(starts_at, earliest)
    return {sheets: deadlines[Milestone.SCORING]}


def _derive_scoring_steps(
    given: GivenDates, due_at: datetime, meeting: YearStep
) -> dict[YearStep, datetime]:
    """Put the guidance before the sheets' deadline, and the appraisal after it."""
    plan = given.plan
    schedule = Schedule(compute_meeting_start(plan[meeting]))
    usual_end = compute_working_day_end(due_at, DAYS_TO_APPRAISE)
    appraised_by = schedule.fit_deadline(Milestone.APPRAISAL, usual_end, due_at)

    dates = {
        step: appraised_by
        for step in (YearStep.APPRAISAL, YearStep.CROSS, YearStep.PREPARATORY)
        if not given.keeps_date(step, fits=due_at < plan[step] <= plan[meeting])
    }
    if YearStep.GUIDANCE not in given.fixed and plan[YearStep.GUIDANCE] > due_at:
        dates[YearStep.GUIDANCE] = due_at
    return dates


def _derive_closing_steps(given: GivenDates, *, prepares: bool) -> dict[YearStep, datetime]:
    """Put the dossier after the meeting whose minutes it holds, and the handover last."""
    plan = given.plan
    meeting = YearStep.PREPARATORY if prepares else YearStep.YEAR_REVIEW

    dates = {}
    if not given.keeps_date(YearStep.DOSSIER, fits=given.precedes(meeting, YearStep.DOSSIER)):
        dates[YearStep.DOSSIER] = place_dossier(
            plan, given.year, has_preparatory=prepares, year_kind=given.year_kind
        )

    is_early = given.precedes(YearStep.HANDOVER, YearStep.YEAR_REVIEW)
    if is_early and YearStep.HANDOVER not in given.fixed:
        dossier_at = dates.get(YearStep.DOSSIER, plan[YearStep.DOSSIER])
        dates[YearStep.HANDOVER] = max(dossier_at, plan[YearStep.YEAR_REVIEW])
    return dates
