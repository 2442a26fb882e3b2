"""The years that a cluster is working on, has finished, or can browse."""

from collections.abc import Collection
from datetime import date, datetime

from sqlmodel import Session

from models.people.queries.year_kind import load_year_kind
from models.people.tables import EmulationYear
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.year.queries.calendar import build_calendar
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.current_review import find_current_review, pick_current_review
from models.year.queries.progress import find_coming_term
from models.year.rules.steps import (
    YearStep,
    compute_allowed_days,
)


def load_coming_term(
    session: Session, cluster_id: int, unit_ids: Collection[int], today: date
) -> date | None:
    """Load the day from which one of these units heads the cluster, if that lies ahead."""
    records = load_records(session, [cluster_id], [], today)
    return find_coming_term(records, unit_ids, today)


def is_calendar_in_force(session: Session, cluster_id: int, year: int) -> bool:
    """Return whether the year has dates of its own, chosen or inherited."""
    row = session.get(EmulationYear, (cluster_id, year))
    return row is not None and row.planned_at is not None


def find_working_year(session: Session, cluster_id: int, today: date) -> int:
    """Return the year that the cluster works on: last year until its final steps are over."""
    return find_current_review(session, cluster_id, today).year


def is_year_over(records: YearRecords, cluster_id: int, year: int, now: datetime) -> bool:
    """Say whether the year's closing review has ended, or the cluster has gone on without one."""
    calendar = build_calendar(records, cluster_id, year, now)
    if calendar.has_ended(PeriodCode.YEAR_END, now):
        return True
    if calendar.is_planned(YearStep.YEAR_REVIEW):
        return False

    current = pick_current_review(records, cluster_id, get_local_date(now))
    return calendar.get_state(YearStep.DOSSIER).done or year < current.year


def find_year_range(session: Session, cluster_id: int, today: date) -> tuple[int, int]:
    """Return the first and last year to browse; last year only if it was planned or may go on."""
    year_kind = load_year_kind(session, cluster_id)
    year = year_kind.get_year(today)
    planned = is_calendar_in_force(session, cluster_id, year - 1)
    going_on = today <= compute_allowed_days(year - 1, YearStep.HANDOVER, year_kind)[1]
    return year - (planned or going_on), year + 1
