"""Load movements with their dates, participating units and progress."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from itertools import groupby
from operator import attrgetter
from typing import Any

from sqlalchemy import Row, bindparam
from sqlmodel import Session, col

from models.movements.rules import (
    STILL_TAKEN,
    MovementPlan,
    deserialize_plan,
    find_current_report_day,
    find_next_report_day,
)
from models.movements.tables import Movement, MovementReport, MovementUnit
from models.people import access
from models.people.access import Actor, Right, holds_right, list_own_unit_ids, make_draft_key
from models.people.queries.members import MemberUnit, list_member_units
from models.people.refusals import NotYourCluster
from models.people.tables import Cluster, Person
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.shared.tables import TODAY, fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class MovementState:
    """A movement as everybody of its cluster sees it."""

    movement_id: int
    cluster_id: int
    cluster_name: str
    year: int
    name: str
    goal: str
    theme: str
    starts_on: date
    ends_on: date
    register_by: date
    report_on: tuple[date, ...]
    at: datetime
    ended_at: datetime | None = None
    ended_why: str = ""

    @property
    def withdrawn(self) -> bool:
        """Whether the movement was ended before it began."""
        return self.ended_at is not None and get_local_date(self.ended_at) < self.starts_on

    def is_running(self, today: date) -> bool:
        """Return whether the movement has not ended, so that units may register."""
        return self.ended_at is None and today <= self.ends_on

    def takes_reports(self, today: date) -> bool:
        """Return whether units may report, which they can until some weeks after the end."""
        return self.ended_at is None and today <= self.ends_on + STILL_TAKEN


@dataclass(frozen=True, slots=True)
class Report:
    """A unit's progress report on a movement."""

    due_on: date
    percent: int
    said: str
    by: str
    at: datetime


@dataclass(frozen=True, slots=True)
class UnitProgress:
    """A unit in a movement. `registered_at` is none as long as it does not take part."""

    unit_id: int
    name: str
    short_name: str
    registered_at: datetime | None = None
    pledge: str = ""
    reports: tuple[Report, ...] = ()
    """The unit's reports, the oldest first; the last one counts."""

    @property
    def last(self) -> Report | None:
        """The unit's latest report, if any."""
        return self.reports[-1] if self.reports else None

    def find_report_day(self, report_on: Sequence[date], today: date) -> date | None:
        """Return the report day that a report made today is for; None if none is near yet."""
        if self.registered_at is None:
            return None
        return find_current_report_day(report_on, get_local_date(self.registered_at), today)

    def find_next_report_day(self, report_on: Sequence[date], today: date) -> date | None:
        """Return the unit's next report day; None if it is not registered or none is left."""
        if self.registered_at is None:
            return None
        reported = frozenset(report.due_on for report in self.reports)
        return find_next_report_day(report_on, get_local_date(self.registered_at), today, reported)


@dataclass(frozen=True, slots=True)
class MovementOnHome:
    """A movement under way as a unit's home card shows it; `percent`: none before a report."""

    movement_id: int
    name: str
    registered: bool
    register_by: date
    percent: int | None
    next_report: date | None


_COLUMNS = select_columns(
    col(Movement.id).label("movement_id"),
    Movement.cluster_id,
    col(Cluster.name).label("cluster_name"),
    Movement.year,
    Movement.name,
    Movement.goal,
    Movement.theme,
    Movement.starts_on,
    Movement.ends_on,
    Movement.register_by,
    Movement.report_on,
    Movement.at,
    Movement.ended_at,
    Movement.ended_why,
).join(Cluster, col(Cluster.id) == Movement.cluster_id)
_ONE = _COLUMNS.where(col(Movement.id) == bindparam("movement"))
_ALL = _COLUMNS.where(col(Movement.cluster_id) == bindparam("cluster")).order_by(
    col(Movement.ends_on).desc(), col(Movement.id).desc()
)


def load_movement(session: Session, me: Actor, movement_id: int) -> MovementState:
    """Load a movement; raise NotYourCluster unless the actor has a seat in its cluster."""
    rows = fetch_prepared(session, _ONE, movement=movement_id)
    if not rows:
        raise NotYourCluster
    movement = _build_state(rows[0])
    access.get_seat(me, movement.cluster_id)
    return movement


def list_cluster_movements(session: Session, cluster_id: int) -> tuple[MovementState, ...]:
    """List the cluster's movements, the one that ends last first."""
    return tuple(_build_state(row) for row in fetch_prepared(session, _ALL, cluster=cluster_id))


def _build_state(row: Row[Any]) -> MovementState:
    fields = row._asdict()
    fields["report_on"] = parse_report_days(row.report_on)
    return MovementState(**fields)


def parse_report_days(stored: Sequence[str]) -> tuple[date, ...]:
    """Parse the stored ISO report days into dates."""
    return tuple(date.fromisoformat(day) for day in stored)


def find_proposed_plan(
    session: Session, me: Actor, by: int, idempotency_key: str
) -> MovementPlan | None:
    """Return the plan that person `by` proposed to the actor in a letter; None without one."""
    key = f"movement-proposed:{by}:{idempotency_key}:{me.person_id}"
    params = session.scalars(select_columns(Letter.params).where(col(Letter.key) == key)).first()
    return deserialize_plan(params["plan"]) if params else None


def find_movement_by_key(session: Session, me: Actor, idempotency_key: str) -> int | None:
    """Return the id of the movement launched from the actor's draft; None if there is none."""
    query = select_columns(Movement.id).where(
        col(Movement.draft) == make_draft_key(me, idempotency_key)
    )
    return session.scalars(query).first()


# -- units ------------------------------------------------------------------------------------

_REGISTERED = select_columns(MovementUnit.unit_id, MovementUnit.pledge, MovementUnit.at).where(
    col(MovementUnit.movement_id) == bindparam("movement")
)
_REPORTS = (
    select_columns(
        MovementReport.unit_id,
        MovementReport.due_on,
        MovementReport.percent,
        MovementReport.said,
        col(Person.name).label("by"),
        MovementReport.at,
    )
    .join(Person, col(Person.id) == MovementReport.by)
    .where(col(MovementReport.movement_id) == bindparam("movement"))
    .order_by(col(MovementReport.id))
)


def list_unit_progress(
    session: Session, movement: MovementState, today: date
) -> tuple[UnitProgress, ...]:
    """List all member units, in the roster's order, with their pledges and reports."""
    movement_id = movement.movement_id
    registered = {
        row.unit_id: row for row in fetch_prepared(session, _REGISTERED, movement=movement_id)
    }
    reports: dict[int, list[Report]] = defaultdict(list)
    for row in fetch_prepared(session, _REPORTS, movement=movement_id):
        report = Report(row.due_on, row.percent, row.said, row.by, row.at)
        reports[row.unit_id].append(report)
    return tuple(
        _build_progress(unit, registered.get(unit.unit_id), reports)
        for unit in list_member_units(session, movement.cluster_id, today)
    )


def _build_progress(
    unit: MemberUnit, row: Row[Any] | None, reports: Mapping[int, Sequence[Report]]
) -> UnitProgress:
    names = (unit.unit_id, unit.name, unit.short_name)
    if row is None:
        return UnitProgress(*names)
    return UnitProgress(*names, row.at, row.pledge, tuple(reports[unit.unit_id]))


# -- the home card ----------------------------------------------------------------------------

_HOME = (
    select_columns(
        Movement.id,
        Movement.name,
        Movement.register_by,
        Movement.report_on,
        MovementUnit.at,
        MovementReport.due_on,
        MovementReport.percent,
    )
    .outerjoin(
        MovementUnit,
        (col(MovementUnit.movement_id) == Movement.id)
        & (col(MovementUnit.unit_id) == bindparam("unit")),
    )
    .outerjoin(
        MovementReport,
        (col(MovementReport.movement_id) == Movement.id)
        & (col(MovementReport.unit_id) == bindparam("unit")),
    )
    .where(
        col(Movement.cluster_id) == bindparam("cluster"),
        col(Movement.ended_at).is_(None),
        col(Movement.ends_on) >= TODAY,
    )
    .order_by(col(Movement.ends_on), col(Movement.id), col(MovementReport.id))
)
"""Selects a row for each of the unit's reports, and one for a movement without any."""


def list_ongoing_movements(
    session: Session, cluster_id: int, unit_id: int, today: date
) -> tuple[MovementOnHome, ...]:
    """List the movements that have not ended, by their last day, with the unit's progress."""
    rows = fetch_prepared(session, _HOME, cluster=cluster_id, unit=unit_id, today=today)
    return tuple(
        _build_home_entry([*reports], today) for _, reports in groupby(rows, attrgetter("id"))
    )


def _build_home_entry(reports: Sequence[Row[Any]], today: date) -> MovementOnHome:
    row = reports[-1]
    reported = frozenset(report.due_on for report in reports if report.due_on)
    days = parse_report_days(row.report_on)
    wanted = find_next_report_day(days, get_local_date(row.at), today, reported) if row.at else None
    return MovementOnHome(
        movement_id=row.id,
        name=row.name,
        registered=row.at is not None,
        register_by=row.register_by,
        percent=row.percent,
        next_report=wanted,
    )


# -- movement card --------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class MovementCard:
    """A movement as one reader sees it: their own units' progress, and their rights."""

    movement: MovementState
    mine: tuple[UnitProgress, ...]
    registered: int
    """The number of units that take part, out of `units`."""
    units: int
    may_see: bool
    may_run: bool


def load_movement_card(session: Session, me: Actor, movement_id: int, today: date) -> MovementCard:
    """Load a movement as the actor sees it; raise NotYourCluster without a seat in its cluster."""
    movement = load_movement(session, me, movement_id)
    units = list_unit_progress(session, movement, today)
    own = list_own_unit_ids(me, movement.cluster_id)
    return MovementCard(
        movement,
        tuple(unit for unit in units if unit.unit_id in own),
        sum(unit.registered_at is not None for unit in units),
        len(units),
        may_see=holds_right(me, movement.cluster_id, Right.SEE_BOARD),
        may_run=holds_right(me, movement.cluster_id, Right.RUN),
    )
