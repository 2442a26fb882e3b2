"""What beginning a year would carry over from the last one."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from hashlib import sha256

from sqlmodel import Session

from models.consultation.queries import find_open_consultation
from models.consultation.rules.consultation import ConsultedKind
from models.criteria.queries import (
    Outline,
    find_current,
    find_previous_adopted_table,
    newest_version,
    summarize_version,
)
from models.criteria.tables import CriteriaSet, SetState
from models.year.queries.calendar import YearCalendar, propose_dates, year_calendar
from models.year.rules.steps import Plan


class TableSource(StrEnum):
    """Where the year's criteria table comes from."""

    IN_FORCE = "in_force"
    DRAFT = "draft"
    EARLIER = "earlier"


@dataclass(frozen=True, slots=True)
class CarryOver:
    """The table and the dates that a year would begin with."""

    calendar: YearCalendar
    dates: Plan
    source: TableSource
    table: Outline
    stamp: str
    """Identifies the table's content."""
    consultation_id: int | None
    """The open consultation on the table, if any; while it runs, the table is not adopted."""

    @property
    def adopts_table(self) -> bool:
        """Whether confirming adopts the table."""
        return self.source is not TableSource.IN_FORCE and self.consultation_id is None

    @property
    def issues_calendar(self) -> bool:
        """Whether confirming puts the calendar in force."""
        return self.calendar.planned_at is None

    @property
    def fingerprint(self) -> str:
        """A short hash, so that a button carries over only what was shown."""
        dates = sorted((step.value, at.timestamp()) for step, at in self.dates.items())
        return sha256(repr((self.stamp, self.adopts_table, dates)).encode()).hexdigest()[:8]


def plan_carry_over(
    session: Session, cluster_id: int, year: int, now: datetime
) -> CarryOver | None:
    """Work out how the year would begin; None if the cluster has never had a table."""
    source, table = _find_table(session, cluster_id, year)
    if table is None:
        return None
    calendar = year_calendar(session, cluster_id, year, now)
    dates = propose_dates(year_calendar(session, cluster_id, year - 1, now), calendar)
    consulted = find_open_consultation(session, cluster_id, year, ConsultedKind.CRITERIA, now)
    consultation_id = consulted[0] if consulted and source is not TableSource.IN_FORCE else None
    return CarryOver(
        calendar, dates, source, summarize_version(session, table), table.stamp, consultation_id
    )


def _find_table(
    session: Session, cluster_id: int, year: int
) -> tuple[TableSource, CriteriaSet | None]:
    if current := find_current(session, cluster_id, year):
        return TableSource.IN_FORCE, current
    newest = newest_version(session, cluster_id, year)
    if newest is not None and newest.state == SetState.DRAFT and not newest.put_to_vote_at:
        return TableSource.DRAFT, newest
    return TableSource.EARLIER, find_previous_adopted_table(session, cluster_id, year)
