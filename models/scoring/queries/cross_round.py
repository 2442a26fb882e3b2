"""Load a cross-scoring round's set-up and progress for the head, and its scores for appraisers."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from sqlalchemy import Select
from sqlmodel import Session, col

from models.criteria.queries import LoadedCriteria
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.people.access import Actor
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.queries.cross_scores import list_asked_codes
from models.scoring.queries.period import PeriodState, build_period_state
from models.scoring.queries.progress_board import (
    PeriodSheets,
    list_sheets,
    load_period_criteria,
    load_period_sheets,
)
from models.scoring.refusals import CrossBlind
from models.scoring.rules.cross_assignment import count_most_reviewers, list_peer_items
from models.scoring.rules.final_points import (
    Aggregate,
    aggregate_cross_score,
    find_outliers,
    measure_disagreement,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    CrossConflict,
    CrossRound,
    CrossScore,
    CrossTask,
    Entry,
    Period,
    PeriodCode,
    Sheet,
    SheetState,
)
from models.scoring.visibility import build_reader
from models.shared.points import ZERO
from models.shared.tables import select_columns

# -- set-up and progress ---------------------------------------------------------------------------
# These hold no points, because the head is a competitor too.


Names = Mapping[int, tuple[str, str]]


@dataclass(frozen=True, slots=True)
class Conflict:
    """Two units that may not score each other, by their ids in order, and why."""

    unit_a: int
    unit_b: int
    name_a: str
    name_b: str
    why: str


@dataclass(frozen=True, slots=True)
class SetUp:
    """The units, conflicts and limits from which a cross-scoring round is set up."""

    period: PeriodState
    units: tuple[int, ...]
    """The units that take part, by id: those that have handed in."""
    names: Names
    """Unit id -> (name, short name), of every unit of the period."""
    absent: tuple[str, ...]
    """Short names of the units without a sheet handed in."""
    conflicts: tuple[Conflict, ...]
    asked: int
    usual: int
    """How many reviewers the criteria table gives a unit, as far as that is possible."""
    most: int

    @property
    def barred(self) -> frozenset[frozenset[int]]:
        """The pairs that may not score each other."""
        return frozenset(
            frozenset((conflict.unit_a, conflict.unit_b)) for conflict in self.conflicts
        )


@dataclass(frozen=True, slots=True)
class TaskRow:
    """One unit's progress in scoring another: `done` of `whole` items."""

    task_id: int
    sheet_id: int
    rater_id: int
    rater: str
    unit_id: int
    unit: str
    done: int
    whole: int
    submitted: bool


@dataclass(frozen=True, slots=True)
class RoundProgress:
    """The progress of a cross-scoring round, task by task."""

    period: PeriodState
    per_unit: int
    due_at: datetime
    closed_at: datetime | None
    rows: tuple[TaskRow, ...]
    conflicts: tuple[Conflict, ...]
    units: Mapping[int, str]
    """Unit id -> short name, of every unit of the period."""

    @property
    def owing(self) -> tuple[TaskRow, ...]:
        """Tasks that are not handed in."""
        return tuple(row for row in self.rows if not row.submitted)

    @property
    def missing(self) -> dict[str, int]:
        """Rater unit -> how many tasks it has not handed in."""
        return dict(Counter(row.rater for row in self.owing))

    @property
    def unscored(self) -> tuple[str, ...]:
        """The units for which none of their raters has handed in."""
        scored = {row.unit_id for row in self.rows if row.submitted}
        return tuple(dict.fromkeys(row.unit for row in self.rows if row.unit_id not in scored))


def load_round_setup(session: Session, period: Period, now: datetime, today: date) -> SetUp:
    """Load the participants, conflicts and limits of a round that would be opened now."""
    sheets = list_sheets(session, period)
    names = map_unit_names(session, [sheet.unit_id for sheet in sheets], today)
    units = tuple(sheet.unit_id for sheet in sheets if sheet.state == SheetState.SUBMITTED)
    table = load_period_criteria(session, period).table
    most = count_most_reviewers(len(units))
    return SetUp(
        period=_load_period_state(session, period, now),
        units=units,
        names=names,
        absent=tuple(names[sheet.unit_id][1] for sheet in sheets if sheet.unit_id not in units),
        conflicts=list_conflicts(session, period, names),
        asked=len(list_peer_items(table)),
        usual=max(1, min(table.final_score.reviewers_per_unit, most)),
        most=most,
    )


def _load_period_state(session: Session, period: Period, now: datetime) -> PeriodState:
    return build_period_state(period, session.get_one(Cluster, period.cluster_id).name, now)


def list_conflicts(session: Session, period: Period, names: Names) -> tuple[Conflict, ...]:
    """Return the conflicts of interest that are declared for a period."""
    query = (
        select_columns(CrossConflict)
        .where(col(CrossConflict.period_id) == period.id)
        .order_by(col(CrossConflict.unit_a), col(CrossConflict.unit_b))
    )
    return tuple(
        Conflict(row.unit_a, row.unit_b, names[row.unit_a][1], names[row.unit_b][1], row.why)
        for row in session.scalars(query).all()
        if row.unit_a in names and row.unit_b in names
    )


def find_round(session: Session, period: Period) -> CrossRound | None:
    """Return the period's cross-scoring round, if it has been opened."""
    return session.get(CrossRound, period.id)


def load_round_progress(
    session: Session, period: Period, crossing: CrossRound, now: datetime, today: date
) -> RoundProgress:
    """Load the progress of each task of a cross-scoring round."""
    declared = load_period_sheets(session, period)
    names = map_unit_names(session, [sheet.unit_id for sheet in declared.sheets], today)
    sheets = {sheet.id: sheet for sheet in declared.sheets}
    tasks = list_tasks(session, period)
    asked = {
        sheet_id: list_peer_scored_codes(declared, sheets[sheet_id])
        for sheet_id in {task.sheet_id for task in tasks}
    }
    done = _count_scored_items(session, period, asked)
    rows = tuple(
        TaskRow(
            task_id=task.id,
            sheet_id=task.sheet_id,
            rater_id=task.rater_unit_id,
            rater=names[task.rater_unit_id][1],
            unit_id=sheets[task.sheet_id].unit_id,
            unit=names[sheets[task.sheet_id].unit_id][1],
            done=done[task.id],
            whole=len(asked[task.sheet_id]),
            submitted=task.submitted_at is not None,
        )
        for task in tasks
    )
    return RoundProgress(
        period=_load_period_state(session, period, now),
        per_unit=crossing.per_unit,
        due_at=crossing.due_at,
        closed_at=crossing.closed_at,
        rows=rows,
        conflicts=list_conflicts(session, period, names),
        units={unit_id: short for unit_id, (_, short) in names.items()},
    )


def list_tasks(session: Session, period: Period) -> list[CrossTask]:
    """List a period's cross-scoring tasks in the order of the assignment."""
    return list(session.scalars(select_tasks(period)).all())


def select_tasks(period: Period) -> Select[Any]:
    """Build the query for a period's cross-scoring tasks, in the order of the assignment."""
    return select_columns(CrossTask).filter_by(period_id=period.id).order_by(col(CrossTask.id))


def list_peer_scored_codes(declared: PeriodSheets, sheet: Sheet) -> tuple[str, ...]:
    """Return the codes of the items of a sheet that peers score; empty unless it is submitted."""
    if sheet.state != SheetState.SUBMITTED:
        return ()
    workings = declared.compute_totals(sheet).workings
    period = declared.period.code
    return list_asked_codes(
        declared.get_criteria(sheet), workings, declared.get_answers(sheet), period
    )


def _count_scored_items(
    session: Session, period: Period, asked: Mapping[int, tuple[str, ...]]
) -> Counter[int]:
    """Count each task's scored items, leaving out those that the unit has changed since."""
    query = (
        select_columns(
            CrossScore.task_id,
            CrossTask.sheet_id,
            CrossScore.code,
            CrossScore.at,
            col(Entry.at).label("declared_at"),
        )
        .join(CrossTask, col(CrossTask.id) == CrossScore.task_id)
        .outerjoin(
            Entry,
            (col(Entry.sheet_id) == CrossTask.sheet_id) & (col(Entry.code) == CrossScore.code),
        )
        .where(col(CrossTask.period_id) == period.id)
    )
    return Counter(
        row.task_id
        for row in session.execute(query).all()
        if row.code in asked.get(row.sheet_id, ())
        and (row.declared_at is None or row.declared_at <= row.at)
    )


# -- results ---------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class PeerScore:
    """One unit's points for an item. `outlying`: far from the others; `trimmed`: left out."""

    rater: str
    points: Decimal
    comment: str
    outlying: bool
    trimmed: bool


@dataclass(frozen=True, slots=True)
class ItemResult:
    """The peers' scores for one item. `aggregate` is None if there are too few."""

    item: Item
    number: int
    part: str
    declared: Decimal
    expected: int
    scores: tuple[PeerScore, ...]
    aggregate: Aggregate | None
    disagreement: Decimal | None
    """The standard deviation in points (*mức bất đồng*); none without scores."""

    @property
    def remarkable(self) -> tuple[PeerScore, ...]:
        """The scores that are outliers or have a comment."""
        return tuple(score for score in self.scores if score.outlying or score.comment)


@dataclass(frozen=True, slots=True)
class SheetResults:
    """The peers' scores for a sheet, item by item."""

    sheet_id: int
    period_id: int
    year: int
    code: PeriodCode
    stage: Stage
    unit_name: str
    loaded: LoadedCriteria
    items: Mapping[str, ItemResult]

    def list_in_part(self, part: str) -> tuple[ItemResult, ...]:
        """Return the cross-scored items of a top-level part, in order."""
        return tuple(item for item in self.items.values() if item.part == part)


def load_peer_scores(session: Session, me: Actor, sheet_id: int, today: date) -> SheetResults:
    """Load a sheet's peer scores for its appraiser. Raises CrossBlind while they are hidden."""
    open_sheet = access.load_appraised_sheet(session, me, sheet_id, today)
    period = open_sheet.period
    if not build_reader(session, me, period, today).sees(open_sheet.sheet, Layer.CROSS):
        raise CrossBlind
    declared = load_period_sheets(session, period)
    workings = declared.compute_totals(open_sheet.sheet).workings
    given = _map_scores(session, open_sheet, today)
    expected = len(session.scalars(select_tasks(period).filter_by(sheet_id=sheet_id)).all())
    items = {
        code: _build_result(
            declared.loaded, code, workings[code].points or ZERO, given.get(code, []), expected
        )
        for code in list_peer_scored_codes(declared, open_sheet.sheet)
    }
    return SheetResults(
        sheet_id=sheet_id,
        period_id=period.id,
        year=period.year,
        code=period.code,
        stage=period.stage,
        unit_name=open_sheet.unit_name,
        loaded=declared.loaded,
        items=items,
    )


Rows = list[tuple[str, Decimal, str]]
"""Rater, points, comment."""


def _map_scores(session: Session, open_sheet: OpenSheet, today: date) -> dict[str, Rows]:
    """Map item codes to the scores that other units have submitted for the sheet."""
    query = (
        select_columns(
            CrossScore.code, CrossTask.rater_unit_id, CrossScore.points, CrossScore.comment
        )
        .join(CrossTask, col(CrossTask.id) == CrossScore.task_id)
        .where(
            col(CrossTask.sheet_id) == open_sheet.sheet.id,
            col(CrossTask.submitted_at).is_not(None),
            col(CrossTask.rater_unit_id) != open_sheet.sheet.unit_id,
        )
        .order_by(col(CrossTask.rater_unit_id))
    )
    rows = session.execute(query).all()
    names = map_unit_names(session, [row.rater_unit_id for row in rows], today)
    given: dict[str, Rows] = {}
    for code, rater, points, comment in rows:
        given.setdefault(code, []).append((names[rater][1], points, comment))
    return given


def _build_result(
    loaded: LoadedCriteria, code: str, declared: Decimal, given: Rows, expected: int
) -> ItemResult:
    item = loaded.items[code]
    points = [score for _, score, _ in given]
    aggregate = aggregate_cross_score(points, loaded.table.final_score)
    trimmed = aggregate.trimmed if aggregate else ()
    far = find_outliers(points, item.max)
    return ItemResult(
        item=item,
        number=loaded.number_of[code],
        part=loaded.part_of[code],
        declared=declared,
        expected=expected,
        scores=tuple(
            PeerScore(rater, score, comment, outlying=place in far, trimmed=place in trimmed)
            for place, (rater, score, comment) in enumerate(given)
        ),
        aggregate=aggregate,
        disagreement=measure_disagreement(points) if points else None,
    )
