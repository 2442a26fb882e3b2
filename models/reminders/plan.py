"""Load the head's views of reminders: those planned, and their wording."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right, holds_right
from models.people.queries.members import map_unit_names
from models.people.tables import ClusterKind
from models.reminders.forecast import load_forecast
from models.reminders.queries import load_reminder_schedules, load_snapshot
from models.reminders.rules.plan import (
    Planned,
    ReminderItem,
    list_unreachable_units,
    pick_example_recipient,
    plan_reminders,
    require_planned_reminder,
)
from models.reminders.rules.schedule import USUAL, ReminderSchedule
from models.shared.dates import get_local_date
from models.shared.duties import DutyKind


@dataclass(frozen=True, slots=True)
class ReminderScope:
    """The cluster whose reminders are shown, and whether the reader may change them."""

    cluster_id: int
    cluster_name: str
    kind: ClusterKind
    may_run: bool


@dataclass(frozen=True, slots=True)
class PlanState:
    """Every reminder to come, the next one first."""

    desk: ReminderScope
    planned: tuple[Planned, ...]


@dataclass(frozen=True, slots=True)
class SlotState:
    """One planned reminder, with the message that one sample reader will get."""

    desk: ReminderScope
    planned: Planned
    units: Mapping[int, str]
    """Unit id -> its short name."""
    unheard: tuple[int, ...]
    """The units that also have the duty, but nobody who can be reached."""
    reader_unit: int
    items: Sequence[ReminderItem]
    is_due_now: bool
    """Whether the units have the duty already, so that they can be reminded of it at once."""


def load_reminder_scope(session: Session, me: Actor, cluster_id: int) -> ReminderScope:
    """Load the cluster, checking that the actor may read its reminders."""
    cluster = access.load_cluster(session, me, cluster_id, Right.REMIND)
    may_run = holds_right(me, cluster_id, Right.RUN)
    return ReminderScope(cluster_id, cluster.name, cluster.kind, may_run)


def load_reminder_schedule(session: Session, cluster_id: int, kind: DutyKind) -> ReminderSchedule:
    """Return the cluster's reminder schedule for a kind of duty: its own, or the default."""
    return load_reminder_schedules(session, [cluster_id]).get(cluster_id, {}).get(kind, USUAL[kind])


def list_changed_schedules(session: Session, cluster_id: int) -> frozenset[DutyKind]:
    """Return the kinds of duty whose reminder schedule differs from the default in this cluster."""
    schedules = load_reminder_schedules(session, [cluster_id]).get(cluster_id, {})
    return frozenset(kind for kind, schedule in schedules.items() if schedule != USUAL[kind])


def load_plan_state(
    session: Session, me: Actor, cluster_id: int, now: datetime, *, foresees: bool
) -> PlanState:
    """Load the cluster's planned reminders; `foresees`: also of duties that have yet to arise."""
    at = load_reminder_scope(session, me, cluster_id)
    return PlanState(at, _load_plan(session, cluster_id, now, foresees=foresees))


def _load_plan(
    session: Session, cluster_id: int, now: datetime, *, foresees: bool
) -> tuple[Planned, ...]:
    load = load_forecast if foresees else load_snapshot
    return plan_reminders(load(session, cluster_id, now), now)


def list_next_times(
    session: Session, cluster_id: int, kind: DutyKind, now: datetime, *, foresees: bool
) -> list[datetime]:
    """List in order when one kind of duty will be reminded. `foresees`: see `load_plan_state`."""
    planned = _load_plan(session, cluster_id, now, foresees=foresees)
    return sorted({x.at for x in planned if x.duties[0].kind is kind and not x.held})


def plan_with_schedule(
    session: Session, cluster_id: int, kind: DutyKind, schedule: ReminderSchedule, now: datetime
) -> list[Planned]:
    """List the reminders that one kind of duty would get if the cluster had this schedule."""
    forecast = load_forecast(session, cluster_id, now)
    schedules = {**forecast.schedules, kind: schedule}
    if schedule == USUAL[kind]:  # it would not be stored
        del schedules[kind]
    planned = plan_reminders(replace(forecast, schedules=schedules), now)
    return [x for x in planned if x.duties[0].kind is kind and not x.held]


def load_slot_state(
    session: Session, me: Actor, cluster_id: int, at: datetime, thing_mark: str, now: datetime
) -> SlotState:
    """Load one planned reminder; raise ReminderGone if it is not planned."""
    where = load_reminder_scope(session, me, cluster_id)
    book = load_forecast(session, cluster_id, now)
    reminder = require_planned_reminder(book, at, thing_mark, now)
    reader, items = pick_example_recipient(book, reminder)
    lost = list_unreachable_units(book, reminder.thing)
    units = {*reminder.units, *lost, reader.unit_id, *(item.duty.unit_id for item in items)}
    names = _map_short_names(session, units, now)
    open_duties = load_snapshot(session, cluster_id, now).duties
    return SlotState(
        desk=where,
        planned=reminder,
        units=names,
        unheard=lost,
        reader_unit=reader.unit_id,
        items=items,
        is_due_now=any(duty.thing == reminder.thing for duty in open_duties),
    )


def _map_short_names(session: Session, unit_ids: Iterable[int], now: datetime) -> dict[int, str]:
    names = map_unit_names(session, sorted(unit_ids), get_local_date(now))
    return {unit_id: short for unit_id, (_, short) in names.items()}
