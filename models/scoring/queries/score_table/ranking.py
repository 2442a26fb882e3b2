"""Build the score table for a reader, take its snapshot, and load objections to it."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from decimal import Decimal
from fractions import Fraction
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement
from sqlmodel import Session, col

from models.criteria.rules.settings import Layer
from models.criteria.rules.table import CriteriaTable, Item
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster, Person
from models.scoring.queries.period import build_period_state, is_of_periods, parse_agreed_table
from models.scoring.queries.progress_board import find_item_label, find_period_item
from models.scoring.queries.score_table.departures import map_departures
from models.scoring.queries.score_table.scores import (
    PeriodGap,
    PeriodScores,
    Points,
    Results,
    ScoreTable,
    TableItem,
    TableRow,
    gather_scores,
)
from models.scoring.rules.final_points import (
    UnitScores,
    aggregate_scores,
    apply_median_polish,
    can_polish,
    compute_layer_total,
    do_methods_disagree,
)
from models.scoring.rules.ranking import Ranking, Standing, rank_cluster
from models.scoring.tables import (
    Exchange,
    ExchangeKind,
    Period,
    PeriodCode,
    ScoreChange,
    Sheet,
    SheetState,
    TableVersion,
)
from models.scoring.visibility import Reader
from models.shared.dates import get_local_date
from models.shared.points import round_half_up
from models.shared.shared_reads import read_version_once
from models.shared.tables import copy_fields, select_columns
from models.shared.topic_names import make_cluster_topic
from models.shared.topic_versions import count_changes

Changed = Mapping[tuple[int, str], Decimal]
"""Hypothetical agreed points for a preview: (sheet id, item code) -> points."""
NOTHING_CHANGED: Changed = {}
PEERS_COUNT = frozenset({"mean_cross", "weighted"})


def load_score_table(
    session: Session,
    period: Period,
    reader: Reader,
    now: datetime,
    today: date,
    changed: Changed = NOTHING_CHANGED,
    results: Results | None = None,
) -> ScoreTable:
    """Build the period's score table as this reader may see it.

    Hidden layers are dropped before anything is added up or ranked. `changed` previews other points
    without saving them, and `results` other results of computed items.
    """
    scores = gather_scores(session, period, results)
    seen = {
        sheet.id: frozenset(layer for layer in Layer if reader.sees(sheet, layer))
        for sheet in scores.declared.sheets
    }
    units = [
        _build_unit_scores(scores, sheet, seen[sheet.id], changed)
        for sheet in scores.declared.sheets
    ]
    table = scores.declared.loaded.table
    with_honours = _suggests_honours(session, period)
    ranking = rank_cluster(table, units, with_honours=with_honours, memo=scores.declared.memo)
    whole = all(_list_needed_layers(table, scores) <= layers for layers in seen.values())
    names = map_unit_names(session, [unit.unit_id for unit in units], today)
    sheets = {sheet.unit_id: sheet for sheet in scores.declared.sheets}
    by_unit = {unit.unit_id: unit for unit in units}
    rows = tuple(
        _build_row(
            scores,
            table,
            sheets[standing.unit_id],
            by_unit[standing.unit_id],
            standing,
            names[standing.unit_id],
            is_cross_closed=reader.cross_closed,
        )
        for standing in ranking.standings
    )
    # A unit that has lost its rank already is marked before its last day.
    departures = map_departures(session, period, [row.unit_id for row in rows if row.unranked])
    rows = tuple(
        replace(row, left_on=left_on)
        if (left_on := departures.get(row.unit_id))
        and (row.unranked or left_on <= get_local_date(now))
        else row
        for row in rows
    )
    ranks = is_ranked(table, period)
    if not ranks:  # a review without places proposes nobody
        rows = tuple(replace(row, honour="", decided_by="") for row in rows)
    cluster = session.get_one(Cluster, period.cluster_id)
    made = ScoreTable(
        period=build_period_state(period, cluster.name, now),
        stage=period.stage,
        table=table,
        rows=rows,
        layers=_list_shown_layers(seen, scores),
        version=period.version,
        ranked=whole and ranks,
        sensitive=whole and with_honours and _is_sensitive(table, scores, units, ranking),
        undecided=ranking.undecided if whole and ranks else (),
        asked_of_peers=scores.asked,
        keeps_self_scores=period.keeps_self_scores,
    )
    return made if whole else _remove_places(made, scores, seen)


def compute_unfiltered_score_table(
    session: Session, period: Period, results: Results | None = None
) -> tuple[PeriodScores, list[UnitScores], Ranking]:
    """Compute all scores and the ranking with no layer hidden. Show it only once published."""
    scores = gather_scores(session, period, results)
    every = frozenset(Layer)
    units = [
        _build_unit_scores(scores, sheet, every, NOTHING_CHANGED)
        for sheet in scores.declared.sheets
    ]
    with_honours = _suggests_honours(session, period)
    table = scores.declared.loaded.table
    ranking = rank_cluster(table, units, with_honours=with_honours, memo=scores.declared.memo)
    return scores, units, ranking


class RankedScores(NamedTuple):
    """A period's criteria table, and its units' scores and ranking with no layer hidden."""

    table: CriteriaTable
    units: Sequence[UnitScores]
    ranking: Ranking


def rank_open_table(session: Session, period: Period) -> RankedScores:
    """Rank a table that is open to the units. The letters about one version rank it once."""

    def rank_units() -> RankedScores:
        scores, units, ranking = compute_unfiltered_score_table(session, period)
        return RankedScores(scores.declared.loaded.table, units, ranking)

    # Each change of an open table begins a version. The cluster's count also covers the targets of
    # a table that an earlier release has opened without freezing them.
    changes = count_changes(session, [make_cluster_topic(period.cluster_id)])
    version = ("ranking", period.id, period.stage, period.version, changes)
    return read_version_once(session, version, rank_units)


def _suggests_honours(session: Session, period: Period) -> bool:
    """Say whether a period's table suggests the year's honours, as only the year-end's does.

    A table that an earlier release has locked with such suggestions stays as it was agreed.
    """
    if period.code is PeriodCode.YEAR_END:
        return True
    agreed = session.get(TableVersion, (period.id, period.version))
    if agreed is None:
        return False
    content = parse_agreed_table(agreed.content)
    return bool(content.get("undecided")) or any(unit.get("honour") for unit in content["units"])


def _list_needed_layers(table: CriteriaTable, scores: PeriodScores) -> frozenset[Layer]:
    """Return the layers that ranks depend on. A reader who cannot see them all gets no ranks."""
    peers = {Layer.CROSS} if scores.asked and table.final_score.method in PEERS_COUNT else set()
    return frozenset({Layer.SELF, Layer.STANDING} | peers)


def is_ranked(table: CriteriaTable, period: Period) -> bool:
    """Say whether the criteria give the units places in this period."""
    return next(
        (period_rule.ranked for period_rule in table.periods if period_rule.code == period.code),
        True,
    )


def _has_agreed(scores: PeriodScores) -> bool:
    """Return whether the conference has changed an item or agreed the whole table."""
    changed = any(layers.get(Layer.AGREED) for layers in scores.layers.values())
    return changed or scores.declared.period.stage.is_fixed


def _list_shown_layers(
    seen: Mapping[int, frozenset[Layer]], scores: PeriodScores
) -> tuple[Layer, ...]:
    """Return the layers in use that the reader may see for at least one unit."""
    everything = frozenset[Layer]().union(*seen.values())
    hidden = set() if _has_agreed(scores) else {Layer.AGREED}
    if not scores.asked:
        hidden.add(Layer.CROSS)
    return tuple(layer for layer in Layer if layer in everything and layer not in hidden)


def _build_unit_scores(
    scores: PeriodScores, sheet: Sheet, seen: frozenset[Layer], changed: Changed
) -> UnitScores:
    declared = scores.declared
    sheet_id = sheet.id
    own = scores.layers.get(sheet_id, {})
    layers = {layer: points for layer, points in own.items() if layer in seen}
    imagined = {
        code: points
        for (changed_sheet_id, code), points in changed.items()
        if changed_sheet_id == sheet_id
    }
    if imagined:
        layers[Layer.AGREED] = {**layers.get(Layer.AGREED, {}), **imagined}
    table = declared.get_criteria(sheet).table
    # Only the cross-scores received count, so that silent peers leave nobody without a total.
    asked = scores.asked.intersection(own.get(Layer.CROSS, ()), table.codes)
    return UnitScores(
        sheet.unit_id,
        layers,
        not_assigned=scores.not_assigned.get(sheet_id, frozenset()),
        late_points=declared.compute_fine(sheet),
        grounds=scores.grounds.get(sheet.unit_id, ()),
        submitted=sheet.state == SheetState.SUBMITTED,
        asked_of_peers=asked,
        blank_parts=declared.list_blank_parts(sheet),
        collapsed=None if table is declared.loaded.table else table,
        unranked=sheet.unranked,
        uncounted=scores.uncounted.get(sheet_id, frozenset()),
        keeps_self_scores=declared.period.keeps_self_scores,
    )


def _build_row(
    scores: PeriodScores,
    table: CriteriaTable,
    sheet: Sheet,
    unit: UnitScores,
    standing: Standing,
    names: tuple[str, str],
    *,
    is_cross_closed: bool,
) -> TableRow:
    was_cross_scored = is_cross_closed and bool(scores.asked)
    entry = scores.declared.entries.get(sheet.id)
    totals = scores.declared.memo.compute(sheet.id, _sum_layers, unit.collapsed or table, unit)
    kept = {layer: total for layer, total in totals.items() if total is not None}
    if _has_agreed(scores) and Layer.AGREED in unit.layers and standing.final is not None:
        kept[Layer.AGREED] = standing.sums.final
    return TableRow(
        sheet.id,
        sheet.unit_id,
        *names,
        submitted=unit.submitted,
        items=_RowItems(scores, sheet, unit, standing),
        by_part=standing.sums.by_part,
        layers=kept,
        late_points=unit.late_points,
        final=standing.final,
        grade=standing.grade if table.has_grades else "",
        rank=standing.rank,
        tied=standing.tied,
        honour=standing.honour,
        decided_by=standing.decided_by,
        grounds=unit.grounds,
        held_back=standing.held_back,
        proxy=entry.proxy if entry else None,
        collapsed=unit.collapsed,
        further_honours=(),
        withheld=False,
        unranked=sheet.unranked,
        left_on=None,
        lacks_cross_scores=was_cross_scored and unit.submitted and not unit.asked_of_peers,
        of_periods=is_of_periods(scores.declared.period),
    )


def _sum_layers(table: CriteriaTable, unit: UnitScores) -> Mapping[Layer, Decimal | None]:
    return {layer: _compute_total_of_layer(table, unit, layer) for layer in unit.layers}


def _compute_total_of_layer(table: CriteriaTable, unit: UnitScores, layer: Layer) -> Decimal | None:
    """Return a layer's total on the table's scale.

    Peers are asked for some items only: their total is the unit's own, with their points in place
    of the declared ones, so that the two can be compared.
    """
    if layer is not Layer.CROSS:
        return compute_layer_total(table, unit, layer)
    declared = unit.layers.get(Layer.SELF)
    if declared is None or compute_layer_total(table, unit, layer) is None:
        return None
    together = {Layer.SELF: {**declared, **unit.layers[layer]}}
    return compute_layer_total(table, replace(unit, layers=together), Layer.SELF)


@dataclass(frozen=True, slots=True)
class _ItemFacts:
    """What a row's items are built from. A paper reads it after the transaction has ended."""

    sheet_id: int
    unit: UnitScores
    finals: Mapping[str, Decimal]
    agreed: Mapping[str, Decimal]
    last_reasons: Mapping[str, str]
    layer_reasons: Mapping[tuple[int, str], Mapping[Layer, str]]
    gaps: Mapping[str, PeriodGap | None]

    def build_item(self, code: str) -> TableItem:
        layers = {x: points[code] for x, points in self.unit.layers.items() if code in points}
        if code in self.agreed:
            layers[Layer.AGREED] = self.agreed[code]
        return TableItem(
            layers=layers,
            final=self.finals.get(code),
            not_assigned=code in self.unit.not_assigned,
            why=self.last_reasons.get(code, ""),
            reasons=self.layer_reasons.get((self.sheet_id, code), {}),
            gap=self.gaps.get(code),
        )


class _RowItems(Mapping[str, TableItem]):  # noqa: PLW1641 - no mapping has a hash
    """A row's items, each built at its first use: most screens show only the totals."""

    def __init__(
        self, scores: PeriodScores, sheet: Sheet, unit: UnitScores, standing: Standing
    ) -> None:
        is_told = Layer.STANDING in unit.layers
        is_agreed = _has_agreed(scores) and Layer.AGREED in unit.layers
        has_gaps = is_of_periods(scores.declared.period) and unit.submitted
        codes = (unit.collapsed or scores.declared.loaded.table).codes
        self._items: dict[str, TableItem | None] = dict.fromkeys(codes)
        self._facts = _ItemFacts(
            sheet_id=sheet.id,
            unit=unit,
            finals=standing.points,
            agreed=standing.points if is_agreed else {},
            last_reasons=scores.reasons.get(sheet.id, {}) if is_told else {},
            layer_reasons=scores.layer_reasons if is_told else {},
            gaps={x: _find_gap(scores, sheet, x) for x in codes} if has_gaps else {},
        )

    def __getitem__(self, code: str) -> TableItem:
        item = self._items[code]
        if item is None:
            item = self._facts.build_item(code)
            self._items[code] = item
        return item

    def __contains__(self, code: object) -> bool:
        return code in self._items

    def __iter__(self) -> Iterator[str]:
        return iter(self._items)

    def __len__(self) -> int:
        return len(self._items)

    def __eq__(self, other: object) -> bool:
        """Build no item if the facts are the same: each of an officer's acts compares all rows."""
        if isinstance(other, _RowItems) and (self._facts, [*self]) == (other._facts, [*other]):
            return True
        return super().__eq__(other)


def _find_gap(scores: PeriodScores, sheet: Sheet, code: str) -> PeriodGap | None:
    """Say why a submitted sheet of a derived period has no result for one of its parts."""
    answer = scores.declared.get_answers(sheet).get(code)
    if answer is None:
        return PeriodGap.NOT_SUBMITTED
    return PeriodGap.NOT_COUNTED if answer.not_assigned else None


def _remove_places(
    made: ScoreTable, scores: PeriodScores, seen: Mapping[int, frozenset[Layer]]
) -> ScoreTable:
    """Remove ranks, proposals and the order by points, and finals that rest on hidden layers."""
    needed = _list_needed_layers(made.table, scores)
    order = {sheet.id: place for place, sheet in enumerate(scores.declared.sheets)}
    rows = sorted(made.rows, key=lambda row: order[row.sheet_id])
    return replace(
        made, rows=tuple(_remove_place(row, whole=needed <= seen[row.sheet_id]) for row in rows)
    )


def _remove_place(row: TableRow, *, whole: bool) -> TableRow:
    bare = replace(row, rank=None, tied=False, honour="", decided_by="")
    if whole:
        return bare
    items = {code: replace(item, final=None) for code, item in row.items.items()}
    return replace(
        bare, final=None, grade="", held_back=None, by_part={}, items=items, withheld=True
    )


def _is_sensitive(
    table: CriteriaTable, scores: PeriodScores, units: list[UnitScores], ranking: Ranking
) -> bool:
    """Return whether another fair way of combining the peers' scores would honour other units."""
    if not scores.asked or table.final_score.method not in PEERS_COUNT:
        return False
    sheets = {sheet.unit_id: sheet.id for sheet in scores.declared.sheets}
    ways = {"median": _compute_medians(scores)}
    polished = _polish_scores(scores)
    if polished is not None:
        ways["polish"] = polished
    winners = {"published": _list_winners(ranking)}
    for name, cross in ways.items():
        other = [
            replace(unit, layers={**unit.layers, Layer.CROSS: cross.get(sheets[unit.unit_id], {})})
            for unit in units
        ]
        winners[name] = _list_winners(rank_cluster(table, other))
    return do_methods_disagree(winners)


def _list_winners(ranking: Ranking) -> frozenset[tuple[int, str]]:
    return frozenset(
        (standing.unit_id, standing.honour) for standing in ranking.standings if standing.honour
    )


def _compute_medians(scores: PeriodScores) -> dict[int, Points]:
    return {
        sheet_id: {
            code: aggregate_scores(list(given.values()), "median", None).points
            for code, given in items.items()
        }
        for sheet_id, items in scores.peers.items()
    }


def _polish_scores(scores: PeriodScores) -> dict[int, Points] | None:
    """Median-polish the peers' scores item by item; return None if there are too few raters."""
    points_by_sheet: dict[int, Points] = {sheet_id: {} for sheet_id in scores.peers}
    for code in sorted(scores.asked):
        cells = {
            (rater, sheet_id): Fraction(points)
            for sheet_id, items in scores.peers.items()
            for rater, points in items.get(code, {}).items()
        }
        if not can_polish(cells):
            return None
        most = Fraction(scores.declared.loaded.items[code].highest)
        for sheet_id, value in apply_median_polish(cells).items():
            points_by_sheet[sheet_id][code] = round_half_up(min(max(value, Fraction(0)), most))
    return points_by_sheet


# -- snapshot --------------------------------------------------------------------------------------


def serialize_score_table(session: Session, period: Period, now: datetime) -> dict[str, Any]:
    """Return the whole score table as plain values for storing, with points as strings."""
    scores, units, ranking = compute_unfiltered_score_table(session, period)
    names = map_unit_names(session, [unit.unit_id for unit in units], get_local_date(now))
    by_unit = {unit.unit_id: unit for unit in units}
    entered = {
        sheet.unit_id: {
            "entered_by": entry.proxy.person_id,
            "received_on": entry.proxy.received_on.isoformat(),
        }
        for sheet in scores.declared.sheets
        if (entry := scores.declared.entries.get(sheet.id))
    }
    return {
        "period": {"id": period.id, "year": period.year, "code": period.code.value},
        "criteria": scores.declared.period.criteria_set_id,
        "version": period.version,
        "at": now.isoformat(),
        "units": [
            {
                "unit": standing.unit_id,
                "name": names[standing.unit_id][0],
                "submitted": by_unit[standing.unit_id].submitted,
                "layers": {
                    layer.value: {code: str(points[code]) for code in sorted(points)}
                    for layer, points in by_unit[standing.unit_id].layers.items()
                },
                "points": {code: str(standing.points[code]) for code in sorted(standing.points)},
                "parts": {code: str(value) for code, value in standing.sums.by_part.items()},
                "late_points": str(by_unit[standing.unit_id].late_points),
                "final": None if standing.final is None else str(standing.final),
                "grade": standing.grade,
                "rank": standing.rank,
                "honour": standing.honour,
                "decided_by": standing.decided_by,
                "grounds": list(by_unit[standing.unit_id].grounds),
                **entered.get(standing.unit_id, {}),
            }
            for standing in ranking.standings
        ],
        "undecided": list(ranking.undecided),
    }


# -- objections ------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class Objection:
    """A unit's objection to an item's points, and its answer if it has one."""

    exchange_id: int
    period_id: int
    sheet_id: int
    code: str
    label: str
    item: Item | None
    unit: str
    """The name of the unit whose points are in question."""
    by_unit: str
    by: str
    said: str
    at: datetime
    answer: str
    accepted: bool | None
    is_about_own_points: bool
    by_unit_id: int
    typed: str = ""
    """The proposed points or result; empty for none."""
    new_points: Decimal | None
    """The item's points by the change or the passed vote that has answered it."""
    voted_points: Decimal | None
    """The item's points by the passed vote that has answered it; None for any other answer."""

    @property
    def waits(self) -> bool:
        """Whether it has no answer yet."""
        return self.accepted is None


# An objection is answered at the moment of its change or vote, and with its reason. A sheet that is
# entered anew empties the reason.
_NEW_POINTS = (
    select_columns(ScoreChange.new_points)
    .where(col(ScoreChange.sheet_id) == Exchange.sheet_id, col(ScoreChange.code) == Exchange.code)
    .where(col(ScoreChange.at) == Exchange.answered_at)
    .where((col(ScoreChange.why) == Exchange.answer) | (col(ScoreChange.why) == ""))
    .order_by(col(ScoreChange.id).desc())
    .limit(1)
)
_VOTED_POINTS = _NEW_POINTS.where(col(ScoreChange.motion_id).is_not(None)).scalar_subquery()
_OBJECTION = (
    select_columns(
        Exchange, Sheet.unit_id, Person.name, _NEW_POINTS.scalar_subquery(), _VOTED_POINTS
    )
    .join(Sheet, col(Sheet.id) == Exchange.sheet_id)
    .join(Person, col(Person.id) == Exchange.by)
    .where(col(Exchange.kind) == ExchangeKind.OBJECTION)
)


def load_objections(session: Session, period_id: int, today: date) -> tuple[Objection, ...]:
    """Return a period's objections, unanswered ones first and otherwise oldest first."""
    objections = _load_objections(session, col(Exchange.period_id) == period_id, today)
    return tuple(sorted(objections, key=lambda objection: not objection.waits))


def find_objection(session: Session, exchange_id: int, today: date) -> Objection | None:
    """Return the objection with this id, if there is one."""
    return next(iter(_load_objections(session, col(Exchange.id) == exchange_id, today)), None)


def _load_objections(session: Session, which: ColumnElement[bool], today: date) -> list[Objection]:
    rows = session.execute(_OBJECTION.where(which).order_by(col(Exchange.id))).all()
    units = {unit_id for row, owner_id, *_ in rows for unit_id in (owner_id, row.unit_id)}
    names = map_unit_names(session, sorted(units), today) if rows else {}
    return [
        Objection(
            **copy_fields(Objection, row),
            exchange_id=row.id,
            label=find_item_label(session, row.period_id, row.code),
            item=find_period_item(session, row.period_id, row.code),
            by_unit_id=row.unit_id,
            unit=names[owner_id][0],
            by_unit=names[row.unit_id][1],
            by=author,
            is_about_own_points=row.unit_id == owner_id,
            new_points=new_points,
            voted_points=voted_points,
        )
        for row, owner_id, author, new_points, voted_points in rows
    ]


def count_waiting_objections(session: Session, sheet_id: int, code: str) -> int:
    """Count the unanswered objections to an item of a sheet."""
    query = select_columns(Exchange.id).where(
        col(Exchange.sheet_id) == sheet_id,
        col(Exchange.kind) == ExchangeKind.OBJECTION,
        col(Exchange.code) == code,
        col(Exchange.answered_at).is_(None),
    )
    return len(session.execute(query).all())
