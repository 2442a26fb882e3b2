"""How far one cluster has been set up, and whether anybody has worked in it."""

from dataclasses import dataclass
from datetime import date, datetime
from functools import cache
from typing import Any

from sqlalchemy import Column, exists
from sqlmodel import Session, SQLModel, col, select

from models.admin.refusals import NoSuchCluster
from models.autopilot.queries.criteria import find_standing_table
from models.elections.queries.vacancy import needs_appointed_head
from models.people.queries.consent import list_past_holders
from models.people.queries.logins import map_unused_code_expiries
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    list_member_units,
    list_representatives,
)
from models.people.rules.beginning import (
    Beginning,
)
from models.people.tables import Cluster, Mandate, Office, has_account
from models.shared.dates import get_local_date
from models.shared.text import fold_text
from models.year.queries.beginning import can_correct_beginning, load_beginning
from models.year.queries.calendar import load_year_calendar
from models.year.queries.current_review import find_current_review
from models.year.queries.review_deadlines import (
    REVIEW_OF,
    choose_conference,
    choose_review,
    load_schedules,
)
from models.year.rules.steps import YearStep

_SET_UP_IN = frozenset(
    [
        "alarm",
        "audit",
        "calendarstep",
        "charge",
        "criteriaset",
        "emulationyear",
        "mandate",
        "membership",
        "officeterm",
        "target",
    ]
)
"""The tables that setting a cluster up writes to. A row in any other one is history."""


@dataclass(frozen=True, slots=True)
class UnitJoining:
    """A unit, its people, and whether one of them holds an unused code."""

    unit: MemberUnit
    people: tuple[Speaker, ...]
    invited: bool

    @property
    def joined(self) -> bool:
        """Whether one of its people has joined."""
        return any(person.joined for person in self.people)


@dataclass(frozen=True, slots=True)
class Setup:
    """A cluster's set-up checklist for a year. `criteria` is the adopted table's title."""

    year: int
    units: tuple[UnitJoining, ...]
    criteria: str
    conference_at: datetime | None
    head_joined: bool
    removable: bool
    head_invites: bool
    conference: YearStep
    """The conference that is held at `conference_at`."""
    needs_appointed_head: bool
    """No head is at work or being elected, so the administrator may name one."""
    beginning: Beginning | None
    """What the cluster begins with, while that can be corrected."""


def require_cluster(session: Session, code: str, *, archived_too: bool = False) -> Cluster:
    """Return the cluster with this code. Raises NoSuchCluster."""
    query = select(Cluster).filter_by(code=code)
    cluster = session.exec(query).first() if code.isprintable() else None
    if cluster is None or (cluster.archived_at and not archived_too):
        raise NoSuchCluster
    return cluster


def find_namesake(session: Session, name: str) -> Cluster | None:
    """Return the cluster in use that has this name, whatever its case and diacritics."""
    clusters = session.exec(select(Cluster).filter_by(archived_at=None)).all()
    return next(
        (cluster for cluster in clusters if fold_text(cluster.name) == fold_text(name)), None
    )


def find_year(session: Session, cluster_id: int, today: date) -> int:
    """Return the year of the cluster's current review."""
    return find_current_review(session, cluster_id, today).year


def load_setup(session: Session, cluster_id: int, now: datetime) -> Setup:
    """Load a cluster's checklist."""
    today = get_local_date(now)
    year = find_year(session, cluster_id, today)
    people = list_representatives(session, cluster_id, today)
    invited = map_unused_code_expiries(session, cluster_id, now)
    units = []
    for unit in list_member_units(session, cluster_id, today):
        own = tuple(speaker for speaker in people if speaker.unit_id == unit.unit_id)
        units.append(UnitJoining(unit, own, any(speaker.mandate_id in invited for speaker in own)))
    criteria = find_standing_table(session, cluster_id, year)
    conference, conference_at = _find_dated_conference(session, cluster_id, year, now)
    is_new = can_correct_beginning(session, cluster_id, today)
    return Setup(
        year,
        tuple(units),
        criteria.title if criteria else "",
        conference_at,
        has_head_joined(session, cluster_id, today),
        removable=not has_history(session, cluster_id),
        head_invites=does_head_invite(session, cluster_id, today),
        conference=conference,
        needs_appointed_head=needs_appointed_head(session, cluster_id, today),
        beginning=load_beginning(session, cluster_id).narrow_to_day(today) if is_new else None,
    )


def _find_dated_conference(
    session: Session, cluster_id: int, year: int, now: datetime
) -> tuple[YearStep, datetime | None]:
    """Return the review's conference that has a day, or else a launch that has one."""
    calendar = load_year_calendar(session, cluster_id, year, now)
    schedules = load_schedules(session, [cluster_id], [year])
    at = choose_conference(schedules, cluster_id, year, now, calendar.year_kind)
    launch = calendar.get_state(YearStep.SIGNING)
    if at is None and calendar.is_dated(launch) and launch.at > now:
        return launch.step, launch.starts_at

    code = choose_review(schedules, cluster_id, year, now, calendar.year_kind)
    return REVIEW_OF[code].conference, at


def does_head_invite(session: Session, cluster_id: int, today: date) -> bool:
    """Return whether inviting has passed to the head, as her unit has had a representative."""
    held = {unit_id for unit_id, _, _ in list_past_holders(session, cluster_id)}
    units = list_member_units(session, cluster_id, today)
    return any(Office.HEAD in unit.offices and unit.unit_id in held for unit in units)


def has_head_joined(session: Session, cluster_id: int, today: date) -> bool:
    """Return whether anybody has ever joined for the head's unit.

    Also true if no unit is head, or if the cluster has a period.
    """
    heads = {
        x.unit_id for x in list_member_units(session, cluster_id, today) if Office.HEAD in x.offices
    }
    held = {unit_id for unit_id, _, _ in list_past_holders(session, cluster_id)}
    return heads <= held or _has_work(session, cluster_id, "period")


def has_history(session: Session, cluster_id: int) -> bool:
    """Return whether anybody has joined the cluster, or it has any data beyond its set-up."""
    joined = exists().where(col(Mandate.cluster_id) == cluster_id, has_account(Mandate.person_id))
    tables = {column.table.name for column in list_references("cluster")} - _SET_UP_IN
    return bool(
        session.scalar(select(joined))
        or list_past_holders(session, cluster_id)
        or _has_work(session, cluster_id, *tables)
    )


def _has_work(session: Session, cluster_id: int, *tables: str) -> bool:
    return any(
        session.scalar(select(exists().where(column == cluster_id)))
        for column in list_references("cluster")
        if column.table.name in tables
    )


@cache
def list_references(table: str) -> tuple[Column[Any], ...]:
    """List the columns that point to a table's id, in an order in which rows can be deleted."""
    target = SQLModel.metadata.tables[table].c.id
    tables = reversed(SQLModel.metadata.sorted_tables)
    return tuple(
        column for table in tables for column in table.columns if column.references(target)
    )
