"""Which units a period scores."""

from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import func
from sqlmodel import Session, select

from models.people.queries.members import MemberUnit, list_member_units, load_units
from models.people.queries.year_kind import load_year_kind
from models.people.tables import OfficeTerm
from models.scoring.queries.period import is_of_periods
from models.scoring.rules.periods import compute_usual_deadline
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import get_local_date
from models.shared.grammar.period_days import find_last_day


class PlannedPeriod(NamedTuple):
    """A period that has not been opened yet."""

    cluster_id: int
    year: int
    code: PeriodCode
    due_at: datetime


def list_period_units(session: Session, period: Period | PlannedPeriod, today: date) -> list[int]:
    """List the ids of a period's units: the members on its last day, or today if that is earlier.

    They are in the order in which they became members.
    """
    day = min(find_membership_day(session, period), today)
    return [unit.unit_id for unit in list_member_units(session, period.cluster_id, day)]


def plan_review(cluster_id: int, year: int, code: PeriodCode) -> PlannedPeriod:
    """Describe the mid-year or year-end period, whether it has been opened or not."""
    return PlannedPeriod(
        cluster_id=cluster_id, year=year, code=code, due_at=compute_usual_deadline(code, year)
    )


def list_year_units(session: Session, cluster_id: int, year: int, today: date) -> list[MemberUnit]:
    """List the units that can be proposed for a year's honours, under today's names."""
    review = plan_review(cluster_id, year, PeriodCode.YEAR_END)
    return load_units(session, list_period_units(session, review, today), today)


def find_membership_day(session: Session, period: Period | PlannedPeriod) -> date:
    """Return the day whose members a period scores in the end.

    That is its last day. A period that ended before the cluster began, with its first offices, has
    the units with which it began.
    """
    year_kind = load_year_kind(session, period.cluster_id)
    last_day = find_last_day(period.code, period.year, year_kind, period.due_at)
    began_on = select(func.min(OfficeTerm.from_on)).filter_by(cluster_id=period.cluster_id)
    return max(last_day, session.scalar(began_on) or last_day)


def find_joining_deadline(session: Session, period: Period) -> date | None:
    """Return the day by which a unit must be a member to get a sheet; None if none gets one.

    A review may be held before its period ends. Its closed self-scoring is then not opened again
    for a unit that joins later.
    """
    if not period.stage.is_running or is_of_periods(period):
        return None
    day = find_membership_day(session, period)
    return min(day, get_local_date(period.closed_at)) if period.closed_at else day
