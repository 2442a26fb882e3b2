"""Load the head's views of reminders: those planned, their wording, and the week's work."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right, may
from models.people.queries.members import unit_names
from models.people.tables import ClusterKind
from models.reminders.queries import load_reminder_schedules, load_snapshot
from models.reminders.rules.plan import (
    Planned,
    ReminderItem,
    ReminderSnapshot,
    digest_after,
    list_unreachable_units,
    pick_example_recipient,
    plan_reminders,
    require_planned_reminder,
)
from models.reminders.rules.schedule import USUAL, ReminderSchedule
from models.scoring.queries.progress_board import latest_period
from models.scoring.rules.stages import Stage
from models.shared.dates import local_date
from models.shared.duties import Duty, DutyKind
from models.year.queries.calendar import StepState, year_calendar, years_under_way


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


@dataclass(frozen=True, slots=True)
class DutyGroup:
    """A duty, or several of one sort with one deadline, and the names of the units concerned."""

    duty: Duty
    units: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class WeekState:
    """The head's week, up to the next digest."""

    desk: ReminderScope
    until: datetime
    due: tuple[DutyGroup, ...]
    steps: tuple[StepState, ...]
    """The calendar's steps due this week that are not already somebody's duty."""
    behind: tuple[DutyGroup, ...]
    planned: tuple[Planned, ...]
    period_id: int | None
    """The period that is under way."""

    @property
    def is_empty(self) -> bool:
        """Whether the week has nothing to show."""
        return not (self.due or self.steps or self.behind or self.planned)

    @property
    def has_news(self) -> bool:
        """Whether something falls due that the head gets no other advance reminder of.

        That is a step of the calendar that is nobody's duty, or a duty of several units. The head's
        own duties, meetings and late units are covered by ordinary reminders.
        """
        asked = (owed_duty for owed_duty in self.due if owed_duty.duty.kind is not DutyKind.MEETING)
        return bool(self.steps) or any(len(owed_duty.units) > 1 for owed_duty in asked)


def load_reminder_scope(session: Session, me: Actor, cluster_id: int) -> ReminderScope:
    """Load the cluster, checking that the actor may read its reminders."""
    cluster = access.cluster_for(session, me, cluster_id, Right.REMIND)
    may_run = may(me, cluster_id, Right.RUN)
    return ReminderScope(cluster_id, cluster.name, cluster.kind, may_run)


def load_reminder_schedule(session: Session, cluster_id: int, kind: DutyKind) -> ReminderSchedule:
    """Return the cluster's reminder schedule for a kind of duty: its own, or the default."""
    return load_reminder_schedules(session, [cluster_id]).get(cluster_id, {}).get(kind, USUAL[kind])


def list_changed_schedules(session: Session, cluster_id: int) -> frozenset[DutyKind]:
    """Return the kinds of duty whose reminder schedule differs from the default in this cluster."""
    schedules = load_reminder_schedules(session, [cluster_id]).get(cluster_id, {})
    return frozenset(kind for kind, schedule in schedules.items() if schedule != USUAL[kind])


def plan_state(session: Session, me: Actor, cluster_id: int, now: datetime) -> PlanState:
    """Load all planned reminders of the cluster."""
    at = load_reminder_scope(session, me, cluster_id)
    return PlanState(at, plan_reminders(load_snapshot(session, cluster_id, now), now))


def slot_state(
    session: Session, me: Actor, cluster_id: int, at: datetime, thing_mark: str, now: datetime
) -> SlotState:
    """Load one planned reminder; raise ReminderGone if it is not planned."""
    where = load_reminder_scope(session, me, cluster_id)
    book = load_snapshot(session, cluster_id, now)
    reminder = require_planned_reminder(book, at, thing_mark, now)
    reader, items = pick_example_recipient(book, reminder)
    lost = list_unreachable_units(book, reminder.thing)
    units = {*reminder.units, *lost, reader.unit_id, *(item.duty.unit_id for item in items)}
    names = _short_names(session, units, now)
    return SlotState(where, reminder, names, lost, reader.unit_id, items)


def _short_names(session: Session, unit_ids: Iterable[int], now: datetime) -> dict[int, str]:
    names = unit_names(session, sorted(unit_ids), local_date(now))
    return {unit_id: short for unit_id, (_, short) in names.items()}


def week_state(session: Session, me: Actor, cluster_id: int, now: datetime) -> WeekState:
    """Load the head's week: what is due, who is late, and which reminders will be sent."""
    where, until = load_reminder_scope(session, me, cluster_id), digest_after(now)
    book = load_snapshot(session, cluster_id, now)
    names = _short_names(session, {duty.unit_id for duty in book.duties}, now)
    period = latest_period(session, cluster_id)
    return WeekState(
        where,
        until,
        _group_duties(
            [
                duty
                for duty in book.duties
                if now <= duty.due_at < until and not (duty.is_expected or duty.is_optional)
            ],
            names,
        ),
        _steps(session, book, now, until),
        _group_duties([duty for duty in book.duties if duty.is_overdue(now)], names),
        tuple(reminder for reminder in plan_reminders(book, now) if reminder.at < until),
        period.id if period and period.stage in (Stage.SCORING, Stage.APPRAISAL) else None,
    )


def _group_duties(duties: Iterable[Duty], names: Mapping[int, str]) -> tuple[DutyGroup, ...]:
    groups: dict[tuple[str, datetime], list[Duty]] = {}
    for duty in duties:
        groups.setdefault((_sort(duty), duty.due_at), []).append(duty)
    return tuple(DutyGroup(group[0], _named(group, names)) for group in groups.values())


def _named(duties: Iterable[Duty], names: Mapping[int, str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(names.get(duty.unit_id, "") for duty in duties))


def _sort(duty: Duty) -> str:
    """Return the key that groups duties with the same wording; answers group across sheets."""
    return duty.kind.value if duty.kind is DutyKind.ANSWER else duty.thing


def _steps(
    session: Session, book: ReminderSnapshot, now: datetime, until: datetime
) -> tuple[StepState, ...]:
    """List the steps before `until` that are not done, not begun, and nobody's duty."""
    open_keys = {duty.thing for duty in book.duties}
    return tuple(
        step
        for year in years_under_way(session, book.cluster_id, local_date(now))
        for step in year_calendar(session, book.cluster_id, year, now).steps
        if now <= step.at < until
        and not step.done
        and step.link is None
        and f"step:{year}:{step.step.value}" not in open_keys
    )
