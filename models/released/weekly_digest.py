"""What the weekly digest offered to scripts. The program sends none."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from sqlmodel import Session

from models.people.access import Actor
from models.reminders.plan import ReminderScope, _short_names, load_reminder_scope
from models.reminders.queries import load_snapshot
from models.reminders.rules.plan import (
    Planned,
    Recipient,
    ReminderSnapshot,
    _is_over,
    find_step_to_pass_on,
    plan_reminders,
)
from models.scoring.queries.progress_board import latest_period
from models.scoring.rules.stages import Stage
from models.shared.dates import days_between, local_date, to_local_time, working_day_from
from models.shared.duties import Duty, DutyKind
from models.year.queries.calendar import year_calendar
from models.year.queries.calendar_state import StepState
from models.year.queries.working_years import years_under_way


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


def week_state(session: Session, me: Actor, cluster_id: int, now: datetime) -> WeekState:
    """Load the head's week: what is due, who is late, and which reminders will be sent."""
    where = load_reminder_scope(session, me, cluster_id)
    until = digest_after(now)
    book = load_snapshot(session, cluster_id, now)
    names = _short_names(session, {duty.unit_id for duty in book.duties}, now)
    period = latest_period(session, cluster_id)
    running_period_id = (
        period.id if period and period.stage in (Stage.SCORING, Stage.APPRAISAL) else None
    )
    return WeekState(
        desk=where,
        until=until,
        due=_group_duties(
            [
                duty
                for duty in book.duties
                if now <= duty.due_at < until and not (duty.is_expected or duty.is_optional)
            ],
            names,
        ),
        steps=_steps(session, book, now, until),
        behind=_group_duties([duty for duty in book.duties if duty.is_overdue(now)], names),
        planned=tuple(reminder for reminder in plan_reminders(book, now) if reminder.at < until),
        period_id=running_period_id,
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


DIGEST_HOUR = 8


DIGEST_OVER = timedelta(days=2)
"""A weekly digest that is delayed for longer than this is dropped."""


def digest_of_week(moment: datetime) -> datetime:
    """Return the digest's time in the week of `moment`: 8:00 local on its first working day."""
    today = to_local_time(moment).date()
    monday = today - timedelta(days=today.weekday())
    first = working_day_from(monday)
    day = to_local_time(moment).replace(hour=DIGEST_HOUR, minute=0, second=0, microsecond=0)
    return (day + (first - today)).astimezone(moment.tzinfo)


def digest_before(now: datetime) -> datetime:
    """Return the time of the latest weekly digest at or before `now`."""
    this = digest_of_week(now)
    return this if this <= now else digest_of_week(now - timedelta(days=7))


def digest_after(now: datetime) -> datetime:
    """Return the time of the next weekly digest after `now`."""
    this = digest_of_week(now)
    return this if this > now else digest_of_week(now + timedelta(days=7))


def list_digest_readers(book: ReminderSnapshot, digest: datetime) -> list[Recipient]:
    """List the head's and secretary's people who get no other routine message on a digest's day."""
    reminded = set[int]()
    for duty in book.duties:
        for slot in (slot for zone in book.zones for slot in book.steps(duty, zone)):
            if days_between(digest, slot.at) or _is_over(duty, slot.at):
                continue
            if find_step_to_pass_on(
                replace(book, duties=(duty,)), slot.at - timedelta.resolution, slot.at
            ):
                return []
            reminded |= {person.person_id for person, _own in book.addressed(duty, slot)}
    desk = (person for person in book.people if person.unit_id in book.desk)
    return [person for person in desk if person.person_id not in reminded]
