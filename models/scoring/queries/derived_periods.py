"""Load the results of the shorter periods from which a longer period is derived."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from sqlmodel import Session, col, select

from models.criteria.queries import find_current, get_cached_table
from models.criteria.rules.derived_periods import (
    Weights,
    is_averaged,
    is_shorter,
    list_averaged_parts,
    map_period_parts,
    read_scale,
    read_weight,
    weigh_parts,
)
from models.criteria.rules.settings import AVERAGE, SUM, Layer
from models.people.queries.year_kind import load_year_kind
from models.scoring.queries.period import find_period, is_of_periods, load_agreed_units
from models.scoring.queries.period_units import list_period_units
from models.scoring.queries.progress_board import list_sheets, load_period_criteria
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import get_local_date
from models.shared.points import ZERO, round_points


@dataclass(frozen=True, slots=True, kw_only=True)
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
    units: Mapping[PeriodCode, frozenset[int]]
    """The units that owed a sheet in each agreed period."""
    weights: Weights = field(default_factory=dict)
    corrected: Mapping[PeriodCode, frozenset[int]]
    """The units whose total in `agreed` was changed in a longer period's table, by part."""

    def weigh(self, code: str, points: Decimal) -> Decimal:
        """Multiply points by the weight of a part."""
        return points * self.weights.get(code, 1)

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
    named = map_period_parts((period.code, period.from_periods) for period in periods)
    codes = list_averaged_parts(named, code) if how == AVERAGE else list(named[code])
    agreed = []
    missing = []
    left_out = []
    for part in map(PeriodCode, codes):
        period = find_period(session, cluster_id, year, part)
        if period is not None and period.stage.is_fixed:
            agreed.append(period)
        elif period is None and part.is_week:
            left_out.append(part)
        else:
            missing.append(part)

    between = _find_periods_between(session, agreed, code)
    missing += [period.code for period in between if not period.stage.is_fixed]
    parts = _load_parts(session, how, agreed, between)
    if how == AVERAGE:
        parts = replace(
            parts, weights=weigh_parts(codes, year, load_year_kind(session, cluster_id))
        )
    return replace(parts, missing=tuple(missing), left_out=tuple(left_out))


def reload_source_periods(session: Session, derived: Period) -> PeriodParts:
    """Load the newest agreed results of the periods that a derived one was made of."""
    table = load_period_criteria(session, derived).table
    periods = (
        find_period(session, derived.cluster_id, derived.year, PeriodCode(code))
        for code in table.codes
    )
    how = AVERAGE if is_averaged(table) else SUM
    sources = [period for period in periods if period]
    parts = _load_parts(
        session, how, sources, _find_periods_between(session, sources, derived.code)
    )
    weights = {part.value: read_weight(table, part, worth) for part, worth in parts.worth.items()}
    return replace(parts, weights=weights)


def _find_periods_between(
    session: Session, parts: Sequence[Period], code: PeriodCode
) -> list[Period]:
    """Find the periods that are derived from any of these parts, and are shorter than `code`."""
    if not parts:
        return []
    codes = {part.code for part in parts}
    return [
        period
        for period in _list_derived_in_year(session, parts[0])
        if period.stage is not Stage.CANCELLED
        and period.code not in codes
        and is_shorter(period.code, code)
        and not codes.isdisjoint(load_period_criteria(session, period).items)
    ]


def _load_parts(
    session: Session, how: str, periods: Sequence[Period], between: Sequence[Period]
) -> PeriodParts:
    """Load the periods' totals, as the agreed tables of the periods `between` have changed them."""
    agreed = {}
    corrected = {}
    for period in periods:
        changes: dict[int, Decimal] = {}
        for derived in between:
            changes |= _load_changed_totals(session, derived, period)
        agreed[period.code] = load_agreed_totals(session, period.id) | changes
        corrected[period.code] = frozenset(changes)

    return PeriodParts(
        how=how,
        agreed=agreed,
        worth={
            period.code: load_period_criteria(session, period).table.scale.base_max
            for period in periods
        },
        missing=(),
        units={period.code: _load_owing_units(session, period) for period in periods},
        corrected=corrected,
    )


def _load_changed_totals(session: Session, derived: Period, part: Period) -> dict[int, Decimal]:
    """Map unit ids to the totals of a part that were entered or corrected in a derived table."""
    table = load_period_criteria(session, derived).table
    if part.code not in table.by_code:
        return {}

    scale = read_scale(table, part.code, load_period_criteria(session, part).table.scale.base_max)
    totals = {}
    for unit in load_agreed_units(session, derived.id):
        counted = unit["points"].get(part.code)
        copied = unit["layers"].get(Layer.SELF, {}).get(part.code, ZERO)
        if counted is not None and Decimal(counted) != Decimal(copied):
            totals[unit["unit"]] = round_points(Decimal(counted) / scale)
    return totals


def _load_owing_units(session: Session, period: Period) -> frozenset[int]:
    """Return those of a period's units that have a sheet, and joined before it was closed.

    A membership may be entered later with an earlier date, and such a unit was never asked.
    """
    closed_on = get_local_date(period.closed_at or period.due_at)
    with_sheet = frozenset(sheet.unit_id for sheet in list_sheets(session, period))
    return with_sheet.intersection(list_period_units(session, period, closed_on))


def find_derived_periods(session: Session, part: Period) -> list[Period]:
    """Find the longer periods that were derived from this one or its parts, cancelled ones too."""
    codes = {part.code.value}
    if is_of_periods(part):
        codes.update(load_period_criteria(session, part).items)
    return [
        period
        for period in _list_derived_in_year(session, part)
        if is_shorter(part.code, period.code)
        and not codes.isdisjoint(load_period_criteria(session, period).items)
    ]


def _list_derived_in_year(session: Session, period: Period) -> list[Period]:
    query = select(Period).filter_by(cluster_id=period.cluster_id, year=period.year)
    return list(filter(is_of_periods, session.exec(query.order_by(col(Period.id))).all()))


def load_agreed_totals(session: Session, period_id: int) -> dict[int, Decimal]:
    """Map unit ids to their final points in the period's newest agreed table."""
    units = load_agreed_units(session, period_id)
    return {unit["unit"]: Decimal(unit["final"]) for unit in units if unit["final"] is not None}
