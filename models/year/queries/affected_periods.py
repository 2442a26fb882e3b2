"""The scoring periods that a change of the cluster's units affects."""

from dataclasses import dataclass
from datetime import date

from sqlmodel import Session

from models.people.rules.year_head import has_time_to_finish
from models.scoring.queries.period import find_period
from models.scoring.queries.period_units import (
    PlannedPeriod,
    find_joining_deadline,
    find_membership_day,
    plan_review,
)
from models.scoring.queries.progress_board import list_cluster_periods
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.year.queries.calendar_rows import load_records
from models.year.queries.current_review import list_nearby_years, pick_current_review
from models.year.queries.scored_periods import list_scored_periods


@dataclass(frozen=True, slots=True)
class AffectedPeriod:
    """A period that is under way or next, with the days that decide which units it scores."""

    code: PeriodCode
    year: int
    membership_day: date
    """A unit that leaves after this day is still scored."""
    joining_deadline: date | None
    """A unit that is a member by this day gets a sheet; None if no unit gets one any more."""

    def takes_newcomer(self, first_day: date) -> bool:
        """Say whether a unit that is a member from that day on gets a sheet."""
        return self.joining_deadline is not None and first_day <= self.joining_deadline

    def keeps_leaver(self, left_on: date) -> bool:
        """Say whether a unit that is no member from that day on is still one of the period's."""
        return self.membership_day < left_on


def list_affected_periods(
    session: Session, cluster_id: int, day: date, today: date
) -> list[AffectedPeriod]:
    """List the periods that a change from `day` on bears on, in the order of their last days.

    These are the unfinished ones, and the next review. One that ended long before is left out.
    """
    periods = [
        _describe_period(session, period, find_joining_deadline(session, period))
        for period in list_cluster_periods(session, cluster_id)
        if not _is_finished(period)
    ]
    if planned := _find_unopened_review(session, cluster_id, today):
        periods.append(_describe_period(session, planned, find_membership_day(session, planned)))
    recent = (x for x in periods if has_time_to_finish(x.membership_day, day))
    return sorted(recent, key=lambda period: period.membership_day)


def _is_finished(period: Period) -> bool:
    if period.code is PeriodCode.YEAR_END:
        return period.stage is Stage.PUBLISHED
    return period.stage.is_fixed


def _find_unopened_review(session: Session, cluster_id: int, today: date) -> PlannedPeriod | None:
    """Find the review that the cluster comes to next, if it scores there and has not begun to."""
    records = load_records(session, [cluster_id], list_nearby_years(today), today)
    _, year, code = pick_current_review(records, cluster_id, today)
    is_scored = code in list_scored_periods(session, records, year)
    if not is_scored or find_period(session, cluster_id, year, code):
        return None
    return plan_review(cluster_id, year, code)


def _describe_period(
    session: Session, period: Period | PlannedPeriod, joining_deadline: date | None
) -> AffectedPeriod:
    return AffectedPeriod(
        code=period.code,
        year=period.year,
        membership_day=find_membership_day(session, period),
        joining_deadline=joining_deadline,
    )
