"""Load a rater unit's cross-scoring tasks for its screens."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal

from sqlalchemy import bindparam
from sqlmodel import Session, col

from models.criteria.queries import LoadedCriteria
from models.criteria.rules.kinds.rule import Working
from models.people.access import Actor, Right, list_own_unit_ids, may_in_review
from models.people.queries.features import load_features
from models.people.queries.members import map_unit_names
from models.people.rules.features import Feature
from models.people.tables import Person
from models.scoring.access import OpenTask, require_own_cross_task
from models.scoring.queries.period import PeriodState, build_period_state, is_of_periods
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.sheets.sheet import ItemState, load_sheet_details
from models.scoring.refusals import NotAsked, OwnUnit, UnknownItem
from models.scoring.rules.cross_assignment import list_peer_items
from models.scoring.rules.final_points import counts_cross_scores, needs_comment
from models.scoring.rules.proxy import Proxy
from models.scoring.rules.stages import Stage
from models.scoring.tables import CrossRound, CrossScore, CrossTask, Period, Sheet, SheetState
from models.shared.points import ZERO
from models.shared.refusals import UnknownButton
from models.shared.tables import fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class CrossScoreEntry:
    """The rater unit's score for an item, and the person who entered it."""

    points: Decimal
    comment: str
    version: int
    by: str
    at: datetime


@dataclass(frozen=True, slots=True)
class CrossItem:
    """An item to cross-score: what the scored unit declared, and the rater's points."""

    state: ItemState
    working: Working
    given: CrossScoreEntry | None

    @property
    def code(self) -> str:
        """The item's code."""
        return self.state.item.code

    @property
    def label(self) -> str:
        """The item's code as people read it."""
        return self.state.item.label

    @property
    def declared(self) -> Decimal:
        """The points that the scored unit declared, or zero without any."""
        return self.working.points or ZERO

    @property
    def stale(self) -> bool:
        """Whether the scored unit has changed its answer since the item was scored."""
        given = self.given
        at = self.state.at
        return given is not None and at is not None and at > given.at

    @property
    def done(self) -> bool:
        """Whether the item is scored and its answer has not changed since."""
        return self.given is not None and not self.stale

    @property
    def version(self) -> int:
        """The score's version, which buttons carry; 0 until the item is first scored."""
        return self.given.version if self.given else 0

    def needs_comment(self, points: Decimal) -> bool:
        """Return whether these points are so far from the declared ones as to need a comment."""
        return needs_comment(points, self.declared, self.state.item.max)


@dataclass(frozen=True, slots=True)
class TaskDetails:
    """A cross-scoring task as the rater unit may see it, with only the items asked of peers."""

    task_id: int
    sheet_id: int
    period: PeriodState
    unit_name: str
    short_name: str
    rater_name: str
    loaded: LoadedCriteria
    items: Mapping[str, CrossItem]
    due_at: datetime
    closed_at: datetime | None
    submitted_at: datetime | None
    submitted_by: str
    readable: bool
    """The sheet is handed in; while it is being corrected nothing of it is shown."""
    now: datetime
    proxy: Proxy | None = None

    @property
    def over_at(self) -> datetime | None:
        """When cross-scoring ended, or None while scores are accepted."""
        if self.closed_at is not None:
            return min(self.closed_at, self.due_at)
        return self.due_at if self.now > self.due_at else None

    @property
    def is_open(self) -> bool:
        """Whether cross-scores are still accepted."""
        return self.over_at is None and self.period.stage is Stage.APPRAISAL

    @property
    def editable(self) -> bool:
        """Whether items can be scored now."""
        return self.is_open and self.readable and self.submitted_at is None

    @property
    def missing(self) -> tuple[CrossItem, ...]:
        """The items that are not scored yet, or have changed since, in order."""
        return tuple(item for item in self.items.values() if not item.done)

    @property
    def done(self) -> int:
        """How many items are scored."""
        return len(self.items) - len(self.missing)

    @property
    def seal(self) -> int:
        """A number that changes with any score, to check that what is submitted was on screen."""
        return sum(item.version for item in self.items.values())

    def list_in_part(self, part: str) -> tuple[CrossItem, ...]:
        """Return the task's items in a top-level part, in order."""
        return tuple(item for item in self.items.values() if item.state.part == part)

    def get_by_number(self, number: int) -> CrossItem:
        """Return the task's item with this displayed number. Raises UnknownButton."""
        item = self.loaded.find_item_by_number(number)
        if item is None or item.code not in self.items:
            raise UnknownButton
        return self.items[item.code]

    def get_by_key(self, key: str) -> CrossItem:
        """Return the task's item with this number or code. Raises UnknownItem, NotAsked."""
        item = self.loaded.find_item(key)
        if item is None:
            raise UnknownItem(key)
        if item.code not in self.items:
            raise NotAsked(item.label)
        return self.items[item.code]

    def find_next_item(self, code: str) -> CrossItem | None:
        """Return the next item after `code` that needs a score, wrapping around."""
        order = list(self.items)
        start = order.index(code) + 1
        items = (self.items[next_code] for next_code in order[start:] + order[:start])
        return next((item for item in items if not item.done), None)


def list_asked_codes(
    loaded: LoadedCriteria, workings: Mapping[str, Working], answered: Collection[str], period: str
) -> tuple[str, ...]:
    """Return the codes of the items of one sheet that peers score, in order.

    Leaves out unassigned items, and optional parts that the unit left wholly blank.
    """
    blank = loaded.table.get_optional_parts(period) - {loaded.part_of[code] for code in answered}
    asked = list_peer_items(loaded.table)
    return tuple(
        code
        for code in loaded.items
        if code in asked and not workings[code].not_assigned and loaded.part_of[code] not in blank
    )


def load_task_details(
    session: Session, open_task: OpenTask, now: datetime, today: date
) -> TaskDetails:
    """Load a cross-scoring task with the scores given so far."""
    task = open_task.task
    opened = open_task.found
    sheet = load_sheet_details(session, opened, now)
    readable = opened.sheet.state == SheetState.SUBMITTED
    answered = [code for code, item in sheet.items.items() if item.answer is not None]
    workings = sheet.totals.workings
    given = _map_given_scores(session, task.id)
    codes = (
        list_asked_codes(sheet.loaded, workings, answered, opened.period.code) if readable else ()
    )
    names = map_unit_names(session, [task.rater_unit_id, opened.sheet.unit_id], today)
    by = session.get(Person, task.submitted_by) if task.submitted_by else None
    return TaskDetails(
        task_id=task.id,
        sheet_id=task.sheet_id,
        period=sheet.status.period,
        unit_name=names[opened.sheet.unit_id][0],
        short_name=names[opened.sheet.unit_id][1],
        rater_name=names[task.rater_unit_id][0],
        loaded=sheet.loaded,
        items={
            code: CrossItem(sheet.items[code], workings[code], given.get(code)) for code in codes
        },
        due_at=open_task.crossing.due_at,
        closed_at=open_task.crossing.closed_at,
        submitted_at=task.submitted_at,
        submitted_by=by.name if by else "",
        readable=readable,
        now=now,
        proxy=sheet.status.proxy,
    )


_GIVEN = (
    select_columns(
        CrossScore.code,
        CrossScore.points,
        CrossScore.comment,
        CrossScore.version,
        col(Person.name).label("by"),
        CrossScore.at,
    )
    .join(Person, col(Person.id) == CrossScore.by)
    .where(col(CrossScore.task_id) == bindparam("task_id"))
)


def _map_given_scores(session: Session, task_id: int) -> dict[str, CrossScoreEntry]:
    rows = fetch_prepared(session, _GIVEN, task_id=task_id)
    return {
        row.code: CrossScoreEntry(row.points, row.comment, row.version, row.by, row.at)
        for row in rows
    }


# -- a unit's tasks --------------------------------------------------------------------------------


def list_own_tasks(
    session: Session, me: Actor, period: Period, now: datetime, today: date
) -> tuple[TaskDetails, ...]:
    """Load the cross-scoring tasks of the actor's units in a period, in assignment order."""
    own = list_own_unit_ids(me.add_period_seats(period.id), period.cluster_id)
    query = (
        select_columns(CrossTask.id)
        .where(
            col(CrossTask.period_id) == period.id,
            col(CrossTask.rater_unit_id).in_(own),
        )
        .order_by(col(CrossTask.id))
    )
    return _load_details_of_tasks(session, me, session.scalars(query).all(), now, today)


def _load_details_of_tasks(
    session: Session, me: Actor, task_ids: Sequence[int], now: datetime, today: date
) -> tuple[TaskDetails, ...]:
    views = []
    for task_id in task_ids:
        try:
            task = require_own_cross_task(session, me, task_id, today)
        except OwnUnit:
            continue  # a person who speaks for both units does not score the one for the other
        views.append(load_task_details(session, task, now, today))
    return tuple(views)


def find_own_cross_task(
    session: Session, me: Actor, sheet_id: int, now: datetime, today: date
) -> TaskDetails | None:
    """Load the task of one of the actor's units to cross-score this sheet, if there is one."""
    seats = me.add_period_seats(session.get_one(Sheet, sheet_id).period_id).seats
    units = [seat.unit_id for seat in seats if seat.unit_id is not None]
    query = select_columns(CrossTask.id).where(
        col(CrossTask.sheet_id) == sheet_id, col(CrossTask.rater_unit_id).in_(units)
    )
    tasks = _load_details_of_tasks(session, me, session.scalars(query).all(), now, today)
    return tasks[0] if tasks else None


@dataclass(frozen=True, slots=True)
class Crossing:
    """The summary of cross-scoring on the home screen."""

    period: PeriodState
    tasks: tuple[TaskDetails, ...]
    opened: bool
    closed: bool
    may_run: bool
    may_set_up: bool
    """The reader is the head, no round is opened yet, and the table has items for peers."""


def summarize_cross_scoring(
    session: Session, me: Actor, period: Period, name: str, now: datetime, today: date
) -> Crossing | None:
    """Summarise cross-scoring for the actor; return None outside appraisal or if it is off.

    It is never off where the final points depend on it.
    """
    if period.stage is not Stage.APPRAISAL or is_of_periods(period):
        return None
    table = load_period_criteria(session, period).table
    is_on = Feature.CROSS in load_features(session, period.cluster_id)
    if not (is_on or counts_cross_scores(table.final_score)):
        return None
    crossing = session.get(CrossRound, period.id)
    opened = crossing is not None
    closed = crossing is not None and crossing.closed_at is not None
    may_run = may_in_review(me, period, Right.RUN)
    return Crossing(
        build_period_state(period, name, now),
        list_own_tasks(session, me, period, now, today) if opened and not closed else (),
        opened,
        closed,
        may_run,
        may_set_up=may_run and not opened and bool(list_peer_items(table)),
    )
