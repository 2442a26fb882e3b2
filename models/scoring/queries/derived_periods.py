"""Load the results of the shorter periods from which a longer period is derived."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal

from sqlmodel import Session, col, select

from models.criteria.queries import find_current, get_cached_table
from models.criteria.rules.derived_periods import parts_by_period
from models.scoring.queries.period import find_period
from models.scoring.queries.progress_board import table_for
from models.scoring.tables import PeriodCode, TableVersion


@dataclass(frozen=True, slots=True)
class PeriodParts:
    """The shorter periods that make up a longer one.

    `how` (one of settings.ADDED_UP) says how they are combined. `agreed`: period code -> unit id ->
    final points.
    """

    how: str
    agreed: Mapping[PeriodCode, Mapping[int, Decimal]]
    worth: Mapping[PeriodCode, Decimal]
    """The full score of each shorter period."""
    missing: tuple[PeriodCode, ...]
    """Parts whose score table is not agreed yet."""
    left_out: tuple[PeriodCode, ...] = ()
    """Weeks that nobody opened: holidays, or weeks to come. They count nothing."""

    @property
    def is_complete(self) -> bool:
        """Whether there are results to combine, and none is missing."""
        return bool(self.agreed) and not self.missing


def load_source_periods(
    session: Session, cluster_id: int, year: int, code: PeriodCode
) -> PeriodParts | None:
    """Load the periods that this one is derived from; return None if it is scored by itself."""
    row = find_current(session, cluster_id, year)
    if row is None:
        return None
    periods = get_cached_table(session, row.id, row.content_hash).table.periods
    how = next((period.from_periods for period in periods if period.code == code), "")
    if not how:
        return None
    named = parts_by_period((period.code, period.from_periods) for period in periods)
    agreed: dict[PeriodCode, Mapping[int, Decimal]] = {}
    worth: dict[PeriodCode, Decimal] = {}
    missing = []
    left_out = []
    for part in map(PeriodCode, named[code]):
        period = find_period(session, cluster_id, year, part)
        if period is not None and period.stage.is_fixed:
            agreed[part] = load_agreed_totals(session, period.id)
            worth[part] = table_for(session, period).table.scale.base_max
        elif period is None and part.is_week:
            left_out.append(part)
        else:
            missing.append(part)
    return PeriodParts(how, agreed, worth, tuple(missing), tuple(left_out))


def load_agreed_totals(session: Session, period_id: int) -> dict[int, Decimal]:
    """Map unit ids to their final points in the period's newest agreed table."""
    kept = session.exec(
        select(TableVersion.content)
        .where(TableVersion.period_id == period_id)
        .order_by(col(TableVersion.version).desc())
    ).first()
    units = json.loads(kept)["units"] if kept else []
    return {unit["unit"]: Decimal(unit["final"]) for unit in units if unit["final"] is not None}
