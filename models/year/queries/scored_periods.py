"""The periods in which a cluster scores its units."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session

from models.criteria.queries import get_cached_table
from models.criteria.rules.derived_periods import map_period_parts
from models.criteria.rules.table import CriteriaTable
from models.people.tables import ScoringScope
from models.scoring.queries.period import list_table_periods
from models.scoring.tables import REVIEWS, PeriodCode
from models.year.queries.calendar_rows import YearRecords


def is_in_scope(scope: ScoringScope, code: PeriodCode) -> bool:
    """Say whether a cluster with this setting scores in that period."""
    if scope is ScoringScope.NOT_MID_YEAR:
        return code is not PeriodCode.MID_YEAR
    return scope is ScoringScope.ALL


def find_latest_table(session: Session, records: YearRecords, year: int) -> CriteriaTable | None:
    """Return the last table that one cluster has adopted up to that year, among its records."""
    tables = [row for row in records.criteria if row.year <= year]
    if not tables:
        return None
    newest = max(tables, key=lambda row: (row.year, row.version))
    return get_cached_table(session, newest.id, newest.content_hash).table


def list_scored_periods(session: Session, records: YearRecords, year: int) -> Sequence[PeriodCode]:
    """Return the periods that one cluster's setting leaves of its latest table up to that year.

    Without a table, both reviews are assumed.
    """
    table = find_latest_table(session, records, year)
    codes = list_table_periods(table, records.clusters[0].year_kind) if table else REVIEWS
    return tuple(code for code in codes if is_in_scope(records.clusters[0].scoring_scope, code))


def map_derived_periods(
    session: Session, records: YearRecords, year: int
) -> dict[PeriodCode, datetime | None]:
    """Map one cluster's derived periods to when their last part was locked; None until then."""
    table = find_latest_table(session, records, year)
    if table is None:
        return {}
    parts = map_period_parts((period.code, period.from_periods) for period in table.periods)
    return {PeriodCode(code): _find_last_lock(records, year, parts[code]) for code in parts}


def _find_last_lock(records: YearRecords, year: int, parts: Sequence[str]) -> datetime | None:
    opened = {row.period: row for row in records.periods if row.year == year}
    locks: list[datetime] = []
    for part in map(PeriodCode, parts):
        if part in opened and opened[part].stage.is_fixed:
            locks.append(opened[part].locked_at)
        elif part in opened or not part.is_week:  # a week that nobody has opened counts nothing
            return None
    return max(locks, default=None)
