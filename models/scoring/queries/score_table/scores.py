"""Load every layer of a period's scores, and define the score table that is built from them.

Nothing is hidden here, so never show these scores directly: `ranking.py` leaves out what its reader
may not see before anything is added up.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from decimal import Decimal
from enum import Enum, auto
from functools import lru_cache, partial
from typing import Any

from sqlalchemy import Text, bindparam, cast
from sqlmodel import Session, col

from models.criteria.rules.answers import Answer, parse_stored_answer
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.points import HeldBack, Totals
from models.criteria.rules.settings import FinalScore, Layer
from models.criteria.rules.table import CriteriaTable
from models.scoring.queries.period import PeriodState, load_agreed_units
from models.scoring.queries.progress_board import PeriodSheets, load_period_sheets
from models.scoring.rules.cross_assignment import list_peer_items
from models.scoring.rules.final_points import aggregate_cross_score
from models.scoring.rules.proxy import Proxy
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import (
    Agreed,
    Appraisal,
    CrossScore,
    CrossTask,
    Ineligible,
    Period,
    Sheet,
)
from models.shared.kept_reads import read_until_written
from models.shared.points import ZERO
from models.shared.tables import fetch_prepared, select_columns

Points = dict[str, Decimal]
"""Item code -> points."""


@dataclass(frozen=True, slots=True)
class Recognised:
    """What an appraiser has recognised for one item."""

    points: Decimal | None
    answer: Answer | None
    reason: str


Results = Mapping[tuple[int, str], Recognised]
"""(Sheet id, item code) -> a result."""


@dataclass(frozen=True, slots=True)
class PeriodScores:
    """All layers of all sheets of a period. A missing entry is no score, never a zero."""

    declared: PeriodSheets
    layers: Mapping[int, Mapping[Layer, Points]]
    """Sheet id -> layer -> item code -> points."""
    not_assigned: Mapping[int, frozenset[str]]
    reasons: Mapping[int, Mapping[str, str]]
    """Sheet id -> item code -> why it was last changed."""
    grounds: Mapping[int, tuple[str, ...]]
    """Unit id -> its grounds of ineligibility that are not lifted."""
    peers: Mapping[int, Mapping[str, Mapping[int, Decimal]]]
    """Sheet id -> item code -> rater unit id -> points, from submitted tasks."""
    asked: frozenset[str]
    """Items that peers were asked for; none without a round."""
    layer_reasons: Mapping[tuple[int, str], Mapping[Layer, str]]
    """(Sheet id, item code) -> the appraisal's reason and the agreed one, where there are any."""
    uncounted: Mapping[int, frozenset[str]]
    """Sheet id -> the appraised items that its locked table was agreed without."""

    def list_left_out(self, sheet: Sheet) -> frozenset[str]:
        """Return the items that do not count: unassigned, or in a blank optional part."""
        blank = self.declared.list_blank_parts(sheet)
        parts = (part.codes for part in self.declared.loaded.table.sections if part.code in blank)
        return self.not_assigned.get(sheet.id, frozenset()).union(*parts)


def gather_scores(session: Session, period: Period, results: Results | None = None) -> PeriodScores:
    """Gather every layer of a period.

    `results` are tried in place of the appraised ones, as if their units had been told them.
    """
    declared = load_period_sheets(session, period)
    load_appraisals = partial(load_period_appraisals, session, period)
    stored = read_until_written(session, ("appraisals", period.id), load_appraisals, Appraisal)
    recognised = dict(stored)
    for (sheet_id, code), result in (results or {}).items():
        recognised[sheet_id] = {**recognised.get(sheet_id, {}), code: result}
    peers = _load_peer_scores(session, period)
    agreed = _load_agreed_points(session, period)
    standing = _load_appraised_points(declared, recognised, results or {})
    layers: dict[int, dict[Layer, Points]] = {}
    not_assigned: dict[int, frozenset[str]] = {}
    for sheet in declared.handed_in:
        sheet_id = sheet.id
        totals = declared.compute_totals(sheet)
        own, not_assigned[sheet_id] = declared.memo.compute(sheet_id, _split_self_scores, totals)
        layers[sheet_id] = {
            Layer.SELF: own,
            Layer.CROSS: _aggregate_peer_scores(declared, peers.get(sheet_id, {})),
            Layer.STANDING: standing.get(sheet_id, {}),
            Layer.AGREED: {code: row.points for code, row in agreed.get(sheet_id, {}).items()},
        }
    layer_reasons = _map_layer_reasons(recognised, agreed)
    asked = (
        list_peer_items(declared.loaded.table) if _has_cross_tasks(session, period) else frozenset()
    )
    return PeriodScores(
        declared=declared,
        layers=layers,
        not_assigned=not_assigned,
        reasons=_pick_last_reasons([*recognised, *agreed], layer_reasons),
        grounds=_load_grounds(session, period),
        peers=peers,
        asked=asked,
        layer_reasons=layer_reasons,
        uncounted=_map_uncounted(session, declared, standing, asked),
    )


def _split_self_scores(totals: Totals) -> tuple[Points, frozenset[str]]:
    """Return a sheet's points by item, and the items that were not assigned to its unit."""
    workings = totals.workings.items()
    points = {code: x.points for code, x in workings if x.points is not None and not x.not_assigned}
    return points, frozenset(code for code, working in workings if working.not_assigned)


def _map_uncounted(
    session: Session, declared: PeriodSheets, standing: Mapping[int, Points], asked: frozenset[str]
) -> dict[int, frozenset[str]]:
    """Map the sheets of a locked table to their appraised items that have no points in it.

    Earlier releases left out an item that waited for cross-scores in a blank optional part.
    """
    if not (asked and declared.period.stage.is_fixed):
        return {}
    units = load_agreed_units(session, declared.period.id)
    counted = {unit["unit"]: unit["points"] for unit in units}
    return {
        sheet.id: asked.intersection(standing.get(sheet.id, ())).difference(counted[sheet.unit_id])
        for sheet in declared.handed_in
        if sheet.unit_id in counted
    }


_APPRAISALS = (
    select_columns(
        Appraisal.sheet_id,
        Appraisal.code,
        Appraisal.points,
        cast(col(Appraisal.answer), Text).label("answer"),
        Appraisal.reason,
    )
    .join(Sheet, col(Sheet.id) == Appraisal.sheet_id)
    .where(col(Sheet.period_id) == bindparam("period"))
)


def load_period_appraisals(session: Session, period: Period) -> dict[int, dict[str, Recognised]]:
    """Load a period's appraisals by sheet id and item code."""
    recognitions: dict[int, dict[str, Recognised]] = {}
    rows: Sequence[Any] = fetch_prepared(session, _APPRAISALS, period=period.id)
    for sheet_id, code, points, answer, reason in rows:
        recognitions.setdefault(sheet_id, {})[code] = _read_appraisal(points, answer, reason)
    return recognitions


@lru_cache(maxsize=5000)
def _read_appraisal(points: Decimal | None, answer: str | None, reason: str) -> Recognised:
    """Convert a stored appraisal. Cached, since most of a period's are alike."""
    return Recognised(points, parse_stored_answer(answer) if answer is not None else None, reason)


def _load_appraised_points(
    declared: PeriodSheets, recognised: Mapping[int, Mapping[str, Recognised]], tried: Results
) -> dict[int, Points]:
    """Return appraised points by sheet, comparing units by their appraised results where needed."""
    points_by_sheet = {
        sheet_id: {code: row.points for code, row in rows.items() if row.points is not None}
        for sheet_id, rows in recognised.items()
    }
    for code, item in declared.loaded.items.items():
        if not isinstance(item.rule, Compared):
            continue
        results = _map_results(declared, recognised, code, tried)
        compared = item.rule.compare(item, results, declared.map_targets(code))
        for sheet in declared.handed_in:
            sheet_id = sheet.id
            row = recognised.get(sheet_id, {}).get(code)
            if row is not None:
                leads = _is_counted(declared, sheet, code, row)
                stated = results.get(sheet.unit_id, Answer()).points or ZERO
                points_by_sheet[sheet_id][code] = (
                    compared.get(sheet.unit_id, stated) if leads else ZERO
                )
    return points_by_sheet


def _map_results(
    declared: PeriodSheets,
    recognised: Mapping[int, Mapping[str, Recognised]],
    code: str,
    tried: Results,
) -> dict[int, Answer]:
    """Map unit ids to an item's appraised result, or to the declared one if it is unchanged."""
    results: dict[int, Answer] = {}
    for sheet in declared.handed_in:
        # Not before its unit is told: the change in others' points would reveal it to the head.
        told = sheet.appraised_at is not None or declared.period.stage.is_open
        row = recognised.get(sheet.id, {}).get(code) if told else tried.get((sheet.id, code))
        given = row.answer if row and row.answer else declared.get_answers(sheet).get(code)
        if given is not None and _is_counted(declared, sheet, code, row):
            results[sheet.unit_id] = given
    return results


def _is_counted(declared: PeriodSheets, sheet: Sheet, code: str, row: Recognised | None) -> bool:
    """Return whether a result counts: it has its evidence, or was appraised with a reason."""
    return code not in declared.get_unproven(sheet) or bool(row and row.reason)


def _load_peer_scores(session: Session, period: Period) -> dict[int, dict[str, dict[int, Decimal]]]:
    """Load the submitted cross-scores by sheet, item and rater, ignoring a unit's own sheet."""
    points_by_sheet: dict[int, dict[str, dict[int, Decimal]]] = {}
    query = (
        select_columns(
            CrossTask.sheet_id, CrossScore.code, CrossTask.rater_unit_id, CrossScore.points
        )
        .join(CrossScore, col(CrossScore.task_id) == CrossTask.id)
        .join(Sheet, col(Sheet.id) == CrossTask.sheet_id)
        .where(
            col(CrossTask.period_id) == period.id,
            col(CrossTask.submitted_at).is_not(None),
            col(CrossTask.rater_unit_id) != col(Sheet.unit_id),
        )
        .order_by(col(CrossTask.rater_unit_id))
    )
    for sheet_id, code, rater, points in session.execute(query).all():
        points_by_sheet.setdefault(sheet_id, {}).setdefault(code, {})[rater] = points
    return points_by_sheet


def _aggregate_peer_scores(
    declared: PeriodSheets, given: Mapping[str, Mapping[int, Decimal]]
) -> Points:
    rule = declared.loaded.table.final_score
    scored = {
        code: aggregate_cross_score(list(points.values()), rule) for code, points in given.items()
    }
    return {code: score.points for code, score in scored.items() if score is not None}


def list_cross_scored(
    session: Session, period: Period, sheet_id: int, rule: FinalScore
) -> frozenset[str]:
    """List the items of a sheet that have received enough cross-scores to count."""
    given = _load_peer_scores(session, period).get(sheet_id, {})
    return frozenset(
        code for code, points in given.items() if aggregate_cross_score([*points.values()], rule)
    )


def _load_agreed_points(session: Session, period: Period) -> dict[int, dict[str, Agreed]]:
    rows_by_sheet: dict[int, dict[str, Agreed]] = {}
    query = (
        select_columns(Agreed)
        .join(Sheet, col(Sheet.id) == Agreed.sheet_id)
        .where(col(Sheet.period_id) == period.id)
    )
    for row in session.scalars(query).all():
        rows_by_sheet.setdefault(row.sheet_id, {})[row.code] = row
    return rows_by_sheet


def _map_layer_reasons(
    recognised: Mapping[int, Mapping[str, Recognised]], agreed: Mapping[int, Mapping[str, Agreed]]
) -> dict[tuple[int, str], dict[Layer, str]]:
    reasons = {
        (sheet_id, code): {Layer.STANDING: appraisal.reason}
        for sheet_id, appraisals in recognised.items()
        for code, appraisal in appraisals.items()
        if appraisal.reason
    }
    for sheet_id, rows in agreed.items():
        for code, row in rows.items():
            reasons.setdefault((sheet_id, code), {})[Layer.AGREED] = row.reason
    return reasons


def _pick_last_reasons(
    sheet_ids: Iterable[int], layer_reasons: Mapping[tuple[int, str], Mapping[Layer, str]]
) -> dict[int, dict[str, str]]:
    reasons: dict[int, dict[str, str]] = {sheet_id: {} for sheet_id in sheet_ids}
    for (sheet_id, code), by_layer in layer_reasons.items():
        last_layer = Layer.AGREED if Layer.AGREED in by_layer else Layer.STANDING
        reasons[sheet_id][code] = by_layer[last_layer]
    return reasons


def _load_grounds(session: Session, period: Period) -> dict[int, tuple[str, ...]]:
    query = select_columns(Ineligible.unit_id, Ineligible.ground).where(
        col(Ineligible.period_id) == period.id, col(Ineligible.lifted_at).is_(None)
    )
    grounds: dict[int, tuple[str, ...]] = {}
    for unit_id, ground in session.execute(query.order_by(col(Ineligible.ground))).all():
        grounds[unit_id] = (*grounds.get(unit_id, ()), ground)
    return grounds


# -- score table -----------------------------------------------------------------------------------


class PeriodGap(Enum):
    """Why a unit has no result of a period from which a longer one is derived."""

    NOT_SUBMITTED = auto()
    """It counts 0, unless points are entered for it."""
    NOT_COUNTED = auto()
    """It is left out of the unit's average."""


@dataclass(frozen=True, slots=True)
class TableItem:
    """One unit's item in the score table. A layer is absent if it is unscored or hidden.

    `final` is what counts by the table's method, and `why` the reason for the newest change.
    """

    layers: Mapping[Layer, Decimal]
    final: Decimal | None
    not_assigned: bool
    why: str
    reasons: Mapping[Layer, str] = field(hash=False)
    """Each layer's own reason: a later change may undo a part of an earlier one."""
    gap: PeriodGap | None
    """Only in a derived period, whose items are shorter periods."""

    @property
    def differs(self) -> bool:
        """Whether two layers give different points."""
        return len(set(self.layers.values())) > 1


@dataclass(frozen=True, slots=True)
class TableRow:
    """A unit's row in the score table. `final` is None while a score is missing or hidden.

    `by_part`: part code -> final points, with bonus and deductions both 0 or more. `layers`: each
    layer's total on the table's scale; the peers' total is the unit's own with their points in
    place of the declared ones. `rank` is shared by equals. `honour` is the code of the proposed
    honour, and `decided_by` the tie-breaker that decided it ("section:I"), if any. `grounds` are
    the codes of the unit's grounds of ineligibility.
    """

    sheet_id: int
    unit_id: int
    name: str
    short_name: str
    submitted: bool
    items: Mapping[str, TableItem]
    by_part: Mapping[str, Decimal]
    layers: Mapping[Layer, Decimal]
    late_points: Decimal
    final: Decimal | None
    grade: str
    rank: int | None
    tied: bool
    honour: str
    decided_by: str
    grounds: tuple[str, ...]
    held_back: HeldBack | None
    """Why the grade is lower than the total would give."""
    proxy: Proxy | None
    """Who entered the sheet on the unit's behalf."""
    collapsed: CriteriaTable | None
    """The table that `items` belong to, if only totals are known of the unit."""
    further_honours: tuple[str, ...]
    """What the unit is proposed for besides `honour`."""
    withheld: bool
    """The reader may not see the final points yet."""
    unranked: bool
    """The unit gets no rank because it leaves the cluster."""
    left_on: date | None
    """The unit's first day outside the cluster, if it has left."""
    lacks_cross_scores: bool
    """Cross-scoring is closed, and the unit has received no scores, or too few to count."""
    of_periods: bool
    """Its first layer is not self-scored, but comes from the tables of shorter periods."""

    @property
    def listed_name(self) -> str:
        """The short name, or the full one where the short one was only cut to fit a button."""
        return self.name if self.short_name.endswith("…") else self.short_name

    @property
    def honours(self) -> tuple[str, ...]:
        """The codes of everything that the unit is proposed for."""
        return (self.honour, *self.further_honours) if self.honour else ()


@dataclass(frozen=True, slots=True)
class TableCorrection:
    """A confirmed reopening of an agreed table; with `sheet_id`, for this one change."""

    day: date
    reason: str
    sheet_id: int | None
    code: str
    label: str
    old_points: Decimal | None
    new_points: Decimal | None
    at: datetime | None
    confirmer: str
    """Who confirmed it, unless the head had nobody to ask."""

    def is_after(self, moment: datetime | None) -> bool:
        """Tell whether it was confirmed after that moment, if there is one."""
        return self.at is not None and moment is not None and self.at > moment


@dataclass(frozen=True, slots=True, kw_only=True)
class ScoreTable:
    """The score table (*bảng tổng hợp điểm*) as one reader may see it, best first.

    Unranked units come last. `version` counts the table's changes. `layers` are those that the
    reader may see. `ranked` is False if the reader gets no ranks. `sensitive`: the winners depend
    on how peers' scores are combined. `undecided`: honours with a tie that a ballot must settle.
    """

    period: PeriodState
    stage: Stage
    table: CriteriaTable
    rows: tuple[TableRow, ...]
    layers: tuple[Layer, ...]
    version: int = 0
    ranked: bool = False
    sensitive: bool = False
    undecided: tuple[str, ...] = ()
    approval: TableApproval = TableApproval.NONE
    supporters: frozenset[int] = frozenset()
    """The units that are known to have voted for this version."""
    run_offs: frozenset[tuple[int, str]] = frozenset()
    """(unit id, honour code) of the honours that a vote gave to one of several equal units."""
    corrections: tuple[TableCorrection, ...] = ()
    """Loaded only for papers."""
    are_honours_decided: bool = False
    """The units have decided every honour in the rows; none only follows from a rank."""
    takes_objections_until_count: bool = False
    asked_of_peers: frozenset[str]
    """The items of the period's cross-scoring; none unless that has been opened."""
    keeps_self_scores: bool
    """See `Period.keeps_self_scores`."""

    def get_table(self, row: TableRow) -> CriteriaTable:
        """Return the criteria table that a row's items belong to."""
        return row.collapsed or self.table

    @property
    def awaits_new_vote(self) -> bool:
        """Whether it is locked, but a vote has rejected it or approved other points."""
        return self.stage.is_fixed and self.approval.needs_vote

    @property
    def is_agreed(self) -> bool:
        """Whether its points are final; otherwise they are shown as provisional."""
        return self.stage.is_fixed and not self.approval.needs_vote

    @property
    def is_graded(self) -> bool:
        """Whether the rows have grades to show."""
        return self.ranked and self.table.has_grades

    @property
    def differing(self) -> int:
        """How many items of all units have layers that differ."""
        return sum(item.differs for row in self.rows for item in row.items.values())


def _has_cross_tasks(session: Session, period: Period) -> bool:
    tasks = select_columns(CrossTask.sheet_id).where(col(CrossTask.period_id) == period.id)
    return session.scalar(tasks.limit(1)) is not None
