"""Load the conference dates of reviews and the deadlines adopted for them."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from sqlmodel import Session, col

from models.meetings.tables import Meeting, MeetingKind
from models.scoring.queries.period import find_period
from models.scoring.queries.sheet_deadlines import accepted_until
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.tables import CLUSTERS, YEARS, fetch_prepared, select_columns
from models.year.queries.calendar_rows import Rows
from models.year.rules.review_deadlines import Milestone, Schedule
from models.year.rules.steps import YearStep, compute_meeting_start, is_usual
from models.year.tables import CalendarStep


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

_DATES = select_columns(
    CalendarStep.cluster_id,
    CalendarStep.year,
    CalendarStep.code,
    CalendarStep.at,
    CalendarStep.set_at,
    CalendarStep.is_chosen,
).where(col(CalendarStep.cluster_id).in_(CLUSTERS), col(CalendarStep.year).in_(YEARS))
_CALLED = (
    select_columns(Meeting.cluster_id, Meeting.year, Meeting.kind, Meeting.starts_at)
    .where(
        col(Meeting.cluster_id).in_(CLUSTERS),
        col(Meeting.year).in_(YEARS),
        col(Meeting.called_at).is_not(None),
        col(Meeting.cancelled_at).is_(None),
    )
    .order_by(col(Meeting.id))
)

Schedules = Mapping[tuple[int, int, PeriodCode], Schedule]
"""By cluster, year and period. A period without a conference has an empty schedule."""


def load_schedules(session: Session, cluster_ids: Sequence[int], years: Sequence[int]) -> Schedules:
    """Load the schedules of several clusters. A called meeting overrides the planned day."""
    where = {"clusters": cluster_ids, "years": years}
    return build_schedules(
        fetch_prepared(session, _DATES, **where), fetch_prepared(session, _CALLED, **where)
    )


def build_schedules(steps: Rows, meetings: Rows) -> Schedules:
    """Derive schedules from the calendars' chosen dates and the called meetings."""
    dates = {(row.cluster_id, row.year, row.code): row for row in steps}
    called = {(row.cluster_id, row.year, row.kind): row.starts_at for row in meetings}
    schedules: dict[tuple[int, int, PeriodCode], Schedule] = defaultdict(Schedule)
    for cluster_id, year in {key[:2] for key in (*dates, *called)}:
        preparatory_at = called.get((cluster_id, year, MeetingKind.PREPARATORY))
        dated = dates.get((cluster_id, year, YearStep.PREPARATORY.value))
        if preparatory_at is None and dated and dated.is_chosen:
            preparatory_at = compute_meeting_start(dated.at)
        for code, review in REVIEW_OF.items():
            planned = dates.get((cluster_id, year, review.conference.value))
            rows = {
                milestone: dates.get((cluster_id, year, review.get_code(milestone)))
                for milestone in Milestone
            }
            adopted = rows[Milestone.OBJECTIONS]  # the one deadline that every schedule has
            schedules[cluster_id, year, code] = Schedule(
                called.get((cluster_id, year, review.kind), planned.at if planned else None),
                {milestone: row.at for milestone, row in rows.items() if row and adopted},
                adopted.set_at if adopted else None,
                preparatory_at if code is PeriodCode.YEAR_END else None,
            )
    return schedules


def choose_review(schedules: Schedules, cluster_id: int, year: int, now: datetime) -> PeriodCode:
    """Return the mid-year review while a day entered for it lies ahead, else the year-end one."""
    mid_year = _find_entered_day(schedules, cluster_id, year, PeriodCode.MID_YEAR)
    return PeriodCode.MID_YEAR if mid_year and mid_year > now else PeriodCode.YEAR_END


def choose_conference(
    schedules: Schedules, cluster_id: int, year: int, now: datetime
) -> datetime | None:
    """Return the day that was entered for the conference of `choose_review`, if any."""
    code = choose_review(schedules, cluster_id, year, now)
    return _find_entered_day(schedules, cluster_id, year, code)


def _find_entered_day(
    schedules: Schedules, cluster_id: int, year: int, code: PeriodCode
) -> datetime | None:
    """Ignore a usual day: a calendar stores those too, when it moves them to a working day."""
    schedule = schedules[cluster_id, year, code]
    at = schedule.conference_at
    is_default = at and not schedule.adopted_at and is_usual(REVIEW_OF[code].conference, year, at)
    return None if is_default else at


def load_schedule(session: Session, cluster_id: int, year: int, code: PeriodCode) -> Schedule:
    """Load one period's schedule; it is empty if no conference is known."""
    return load_schedules(session, [cluster_id], [year])[cluster_id, year, code]


def load_current_schedule(
    session: Session, cluster_id: int, year: int, code: PeriodCode
) -> Schedule:
    """Load a schedule as it stands: without finished stages, and with the period's own limits."""
    schedule = load_schedule(session, cluster_id, year, code)
    return apply_period(schedule, find_period(session, cluster_id, year, code))


def apply_period(schedule: Schedule, period: Period | None) -> Schedule:
    """Drop the stages that the period has finished, and put in its own deadlines."""
    if period is None:
        return schedule
    remaining = FIRST_OPEN[period.stage].onwards if period.stage in FIRST_OPEN else ()
    running = {
        Milestone.SCORING: period.due_at,
        Milestone.LATE: accepted_until(period.due_at, period.grace_days, period.late_until),
        Milestone.EXPLANATIONS: period.explain_until,
        Milestone.OBJECTIONS: period.review_due_at,
    }
    dates = {
        milestone: running.get(milestone) or schedule.deadlines.get(milestone)
        for milestone in remaining
    }
    return replace(schedule, deadlines={milestone: at for milestone, at in dates.items() if at})
