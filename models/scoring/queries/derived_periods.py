"""Load the results of the shorter periods from which a longer period is derived."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from sqlmodel import Session, col, select

from models.criteria.queries import find_current, get_cached_table
from models.criteria.rules.derived_periods import is_averaged, parts_by_period
from models.criteria.rules.settings import AVERAGE, SUM
from models.scoring.queries.period import find_period, is_of_periods, load_agreed_units
from models.scoring.queries.period_units import list_period_units
from models.scoring.queries.progress_board import sheets_in, table_for
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import local_date
from models.shared.points import ZERO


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
    units: Mapping[PeriodCode, frozenset[int]] = field(default_factory=dict)
    """The units that owed a sheet in each agreed period."""

    @property
    def is_complete(self) -> bool:
        """Whether there are results to combine, and none is missing."""
        return bool(self.agreed) and not self.missing

    @property
    def highest(self) -> Decimal:
        """The best total that any unit has in any of them."""
        totals = (points for given in self.agreed.values() for points in given.values())
        return max(totals, default=ZERO)

    def has_result(self, unit_id: int) -> bool:
        """Say whether a unit has a total in at least one of them."""
        return any(unit_id in totals for totals in self.agreed.values())

    def list_unsubmitted(self, unit_id: int) -> list[PeriodCode]:
        """List the periods in which a unit owed a sheet and has no total."""
        owed = (part for part, units in self.units.items() if unit_id in units)
        return [part for part in owed if unit_id not in self.agreed[part]]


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
    agreed = []
    missing = []
    left_out = []
    for part in map(PeriodCode, named[code]):
        period = find_period(session, cluster_id, year, part)
        if period is not None and period.stage.is_fixed:
            agreed.append(period)
        elif period is None and part.is_week:
            left_out.append(part)
        else:
            missing.append(part)
    parts = _load_parts(session, how, agreed)
    return replace(parts, missing=tuple(missing), left_out=tuple(left_out))


def reload_source_periods(session: Session, derived: Period) -> PeriodParts:
    """Load the newest agreed results of the periods that a derived one was made of."""
    table = table_for(session, derived).table
    periods = (
        find_period(session, derived.cluster_id, derived.year, PeriodCode(code))
        for code in table.codes
    )
    how = AVERAGE if is_averaged(table) else SUM
    return _load_parts(session, how, [period for period in periods if period])


def _load_parts(session: Session, how: str, periods: Sequence[Period]) -> PeriodParts:
    return PeriodParts(
        how=how,
        agreed={period.code: load_agreed_totals(session, period.id) for period in periods},
        worth={period.code: table_for(session, period).table.scale.base_max for period in periods},
        missing=(),
        units={period.code: _load_owing_units(session, period) for period in periods},
    )


def _load_owing_units(session: Session, period: Period) -> frozenset[int]:
    """Return those of a period's units that have a sheet, and joined before it was closed.

    A membership may be entered later with an earlier date, and such a unit was never asked.
    """
    closed_on = local_date(period.closed_at or period.due_at)
    with_sheet = frozenset(sheet.unit_id for sheet in sheets_in(session, period))
    return with_sheet.intersection(list_period_units(session, period, closed_on))


def find_derived_periods(session: Session, part: Period) -> list[Period]:
    """Find the periods that were derived from this one, cancelled ones too."""
    query = select(Period).filter_by(cluster_id=part.cluster_id, year=part.year)
    return [
        period
        for period in session.exec(query.order_by(col(Period.id))).all()
        if is_of_periods(period) and part.code in table_for(session, period).items
    ]


def load_agreed_totals(session: Session, period_id: int) -> dict[int, Decimal]:
    """Map unit ids to their final points in the period's newest agreed table."""
    units = load_agreed_units(session, period_id)
    return {unit["unit"]: Decimal(unit["final"]) for unit in units if unit["final"] is not None}
