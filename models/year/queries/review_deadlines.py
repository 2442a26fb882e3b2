"""The conferences of reviews, the deadlines adopted for them, and the dates that bind."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, cast

from sqlalchemy import Row
from sqlmodel import Session, col

from models.meetings.tables import Meeting, MeetingKind
from models.scoring.queries.sheet_deadlines import compute_late_limit, get_sheet_deadline
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode, Sheet
from models.shared.dates import compute_working_day_end
from models.shared.tables import fetch_prepared
from models.shared.years import YearKind
from models.year.queries.calendar_rows import CALLED, DATES, Rows, load_records
from models.year.rules.review_deadlines import Milestone, Schedule
from models.year.rules.steps import (
    YearStep,
    compute_appraisal_deadline,
    compute_meeting_start,
    compute_usual_moment,
    is_usual,
)


@dataclass(frozen=True, slots=True)
class ReviewSteps:
    """Where a review keeps its dates in the year's calendar."""

    kind: MeetingKind
    conference: YearStep
    steps: Mapping[Milestone, YearStep]
    """The milestones that are steps of the calendar: both share one date."""

    def get_code(self, milestone: Milestone) -> str:
        """Return the `CalendarStep.code` under which a milestone's deadline is stored."""
        step = self.steps.get(milestone)
        return step.value if step else f"{self.kind.value.partition('_')[0]}:{milestone.value}"


REVIEW_OF: Mapping[PeriodCode, ReviewSteps] = {
    PeriodCode.MID_YEAR: ReviewSteps(
        MeetingKind.MID_YEAR, YearStep.MID_REVIEW, {Milestone.SCORING: YearStep.MID_REPORT}
    ),
    PeriodCode.YEAR_END: ReviewSteps(
        MeetingKind.YEAR_END,
        YearStep.YEAR_REVIEW,
        {Milestone.SCORING: YearStep.YEAR_REPORT, Milestone.APPRAISAL: YearStep.APPRAISAL},
    ),
}
FIRST_OPEN: Mapping[Stage, Milestone] = {
    Stage.SCORING: Milestone.SCORING,
    Stage.APPRAISAL: Milestone.APPRAISAL,
    Stage.REVIEW: Milestone.OBJECTIONS,
}
"""The first milestone that a period still has before it; an agreed one has none."""

_CALLED = CALLED.order_by(col(Meeting.id))

Schedules = Mapping[tuple[int, int, PeriodCode], Schedule]
"""By cluster, year and period. A period without a conference has an empty schedule."""


def load_schedules(session: Session, cluster_ids: Sequence[int], years: Sequence[int]) -> Schedules:
    """Load the schedules of several clusters. A called meeting overrides the planned day."""
    where = {"clusters": cluster_ids, "years": years}
    return build_schedules(
        fetch_prepared(session, DATES, **where), fetch_prepared(session, _CALLED, **where)
    )


def build_schedules(steps: Rows, meetings: Rows, in_force: Rows = ()) -> Schedules:
    """Derive schedules from the calendars' dates, the called meetings and the years in force."""
    usual = {
        (row.cluster_id, row.year): compute_usual_moment(
            YearStep.APPRAISAL, row.year, row.year_kind
        )
        for row in in_force
    }
    dates = {(row.cluster_id, row.year, row.code): row for row in steps}
    called = {(row.cluster_id, row.year, row.kind): row.starts_at for row in meetings}
    postponed = {(row.cluster_id, row.year, row.kind): row.postponed_at for row in meetings}
    schedules: dict[tuple[int, int, PeriodCode], Schedule] = defaultdict(Schedule)
    for cluster_id, year in {key[:2] for key in (*dates, *called, *usual)}:
        preparatory_at = called.get((cluster_id, year, MeetingKind.PREPARATORY))
        dated = dates.get((cluster_id, year, YearStep.PREPARATORY.value))
        if preparatory_at is None and dated and dated.is_chosen:
            preparatory_at = compute_meeting_start(dated.at)
        appraisal = dates.get((cluster_id, year, YearStep.APPRAISAL.value))
        appraisal_at = appraisal.at if appraisal else usual.get((cluster_id, year))
        for code, review in REVIEW_OF.items():
            planned = dates.get((cluster_id, year, review.conference.value))
            planned_at = planned.at if planned and not planned.cancelled_at else None
            put_off_at = planned.postponed_at if planned else None
            changes = (put_off_at, postponed.get((cluster_id, year, review.kind)))
            rows = {
                milestone: dates.get((cluster_id, year, review.get_code(milestone)))
                for milestone in Milestone
            }
            adopted = rows[Milestone.OBJECTIONS]  # the one deadline that every schedule has
            schedules[cluster_id, year, code] = Schedule(
                called.get((cluster_id, year, review.kind), planned_at),
                {milestone: row.at for milestone, row in rows.items() if row and adopted},
                adopted.set_at if adopted else None,
                preparatory_at if code is PeriodCode.YEAR_END else None,
                appraisal_at if code is PeriodCode.YEAR_END else None,
                rescheduled_at=max(filter(None, changes), default=None),
            )
    return schedules


def choose_review(
    schedules: Schedules,
    cluster_id: int,
    year: int,
    now: datetime,
    year_kind: YearKind,
) -> PeriodCode:
    """Return the mid-year review while a day entered for it lies ahead, else the year-end one."""
    mid_year = _find_entered_day(schedules, cluster_id, year, PeriodCode.MID_YEAR, year_kind)
    return PeriodCode.MID_YEAR if mid_year and mid_year > now else PeriodCode.YEAR_END


def choose_conference(
    schedules: Schedules,
    cluster_id: int,
    year: int,
    now: datetime,
    year_kind: YearKind,
) -> datetime | None:
    """Return the day that was entered for the conference of `choose_review`, if any."""
    code = choose_review(schedules, cluster_id, year, now, year_kind)
    return _find_entered_day(schedules, cluster_id, year, code, year_kind)


def _find_entered_day(
    schedules: Schedules, cluster_id: int, year: int, code: PeriodCode, year_kind: YearKind
) -> datetime | None:
    """Ignore a usual day: a calendar stores those too, when it moves them to a working day."""
    schedule = schedules[cluster_id, year, code]
    at = schedule.conference_at
    is_default = (
        at and not schedule.adopted_at and is_usual(REVIEW_OF[code].conference, year, at, year_kind)
    )
    return None if is_default else at


def load_schedule(session: Session, cluster_id: int, year: int, code: PeriodCode) -> Schedule:
    """Load one period's schedule; it is empty if no conference is known."""
    return load_schedules(session, [cluster_id], [year])[cluster_id, year, code]


def load_current_schedule(
    session: Session, cluster_id: int, year: int, code: PeriodCode
) -> Schedule:
    """Load a schedule as it stands: without finished stages, and with the period's own limits."""
    records = load_records(session, [cluster_id], [year], date.max)  # it needs no members
    schedule = build_schedules(records.dates, records.meetings, records.planned)[
        cluster_id, year, code
    ]
    period = next((row for row in records.periods if row.period is code), None)
    return apply_period(schedule, period)


def apply_period(
    schedule: Schedule, period: Period | Row[Any] | None, sheet: Sheet | None = None
) -> Schedule:
    """Drop the stages that the period has finished, and give the others the dates that bind."""
    if period is None:
        return schedule
    remaining = FIRST_OPEN[period.stage].onwards if period.stage in FIRST_OPEN else ()
    dates = {stage: find_deadline(schedule, stage, period, sheet) for stage in remaining}
    return replace(schedule, deadlines={stage: at for stage, at in dates.items() if at})


def find_deadline(
    schedule: Schedule, stage: Milestone, period: Period | Row[Any], sheet: Sheet | None = None
) -> datetime | None:
    """Return the date that binds in a stage of a period; with `sheet`, the one of its unit.

    Until the stage begins, that is the published date. `Schedule.fit_deadline` then gives the limit
    that is stored, and that the actions check. The head's own stages count from the end of scoring.
    """
    planned = schedule.deadlines.get(stage)
    if stage is Milestone.SCORING or stage is Milestone.LATE:
        due_at: datetime = (
            get_sheet_deadline(sheet, cast("Period", period)) if sheet else period.due_at
        )
        is_late = stage is Milestone.LATE
        return (
            compute_late_limit(due_at, period.grace_days, period.late_until) if is_late else due_at
        )
    if stage is Milestone.EXPLANATIONS:
        return (sheet.explain_until if sheet else None) or period.explain_until or planned
    if stage is Milestone.OBJECTIONS:
        return period.review_due_at or planned
    if (since := period.closed_at) is None:
        return planned
    at = schedule.fit_deadline(
        stage, compute_appraisal_deadline(since, schedule.appraisal_at), since
    )
    explained_by = getattr(period, "explained_by", None)  # only a row knows its sheets' limits
    if stage is Milestone.TABLE and explained_by and at < explained_by:
        at = compute_working_day_end(explained_by, 1)  # opening sooner would cut that time short
        return min(at, schedule.find_next_meeting(since) or at)
    return at
