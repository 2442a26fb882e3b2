"""Change reminder schedules; hold back, send now or snooze single reminders."""

from collections.abc import Callable, Iterable
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any

from sqlmodel import Session, select

from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import (
    enqueue_daytime_letter,
    enqueue_letter_at,
    invalidate_screens,
    recheck_reminders,
)
from models.people.rules.quiet_hours import skip_quiet_hours
from models.people.tables import Office, Person
from models.reminders.duties.scoring import list_thing_names
from models.reminders.forecast import load_forecast
from models.reminders.queries import load_own_duties, load_snapshot
from models.reminders.refusals import ReminderAlreadySent, SnoozeOver
from models.reminders.requested import PUT_OFF, find_waiting_snooze, list_duties_to_snooze
from models.reminders.rules.plan import (
    Recipient,
    Sent,
    hash_duty_subject,
    require_planned_reminder,
)
from models.reminders.rules.schedule import (
    MORNING_HOUR,
    SNOOZE_HOURS,
    USUAL,
    ReminderSchedule,
    find_next_morning,
    parse_reminder_schedule,
)
from models.reminders.tables import ReminderHold, ScheduleSetting
from models.shared.dates import get_local_date
from models.shared.duties import DutyKind
from models.shared.messaging_tables import Letter
from models.shared.refusals import RemindedToday
from models.shared.tables import insert_new
from models.shared.topic_names import make_cluster_topic
from models.year.refusals import NothingPending


def change_reminder_schedule(
    session: Session,
    me: Actor,
    cluster_id: int,
    kind: DutyKind,
    edit: Callable[[ReminderSchedule], ReminderSchedule],
    now: datetime,
) -> None:
    """Change the cluster's reminder schedule for a kind of duty.

    Who: the cluster's head. Does: stores the result of `edit`, one of the edits in
    `models.reminders.rules.schedule`; future reminders follow it. Repeating it changes nothing.
    Refuses: NotForYou, NotYourCluster, and what `edit` raises: ScheduleLimits, ScheduleEmpty,
    StaleCard, UnknownButton.
    """
    access.require_right(me, cluster_id, Right.RUN)
    row = _lock_schedule(session, me, cluster_id, kind, now)
    before = parse_reminder_schedule(row.rungs, row.after_days, daily=row.daily)
    after = edit(before)
    if after == USUAL[kind]:
        session.delete(row)
    elif after != before:
        row.rungs = after.serialize()
        row.after_days = after.after_days
        row.daily = after.daily
        row.by = me.person_id
        row.at = now
    if after != before:
        change = _describe_change(kind, before, after)
        note_change(session, me, cluster_id, "ladder changed", now, **change)


def _lock_schedule(
    session: Session, me: Actor, cluster_id: int, kind: DutyKind, now: datetime
) -> ScheduleSetting:
    """Lock and return the cluster's schedule row, creating it from the default if needed."""
    usual = USUAL[kind]
    insert_new(
        session,
        ScheduleSetting,
        cluster_id=cluster_id,
        kind=kind.value,
        rungs=usual.serialize(),
        after_days=usual.after_days,
        daily=usual.daily,
        by=me.person_id,
        at=now,
    )
    key = (cluster_id, kind.value)
    return session.get_one(ScheduleSetting, key, with_for_update=True, populate_existing=True)


def reset_reminder_schedule(
    session: Session, me: Actor, cluster_id: int, kind: DutyKind, now: datetime
) -> None:
    """Restore the default reminder schedule for a kind of duty, if the cluster has its own.

    Who: the cluster's head. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.RUN)
    row = session.get(ScheduleSetting, (cluster_id, kind.value), with_for_update=True)
    if row is None:
        return
    before = parse_reminder_schedule(row.rungs, row.after_days, daily=row.daily)
    session.delete(row)
    change = _describe_change(kind, before, USUAL[kind])
    note_change(session, me, cluster_id, "ladder reset", now, **change)


def _describe_change(
    kind: DutyKind, before: ReminderSchedule, after: ReminderSchedule
) -> dict[str, Any]:
    """Return the audit log's columns for a change of a schedule."""
    old, new = (
        {"rungs": schedule.serialize(), "after": schedule.after_days, "daily": schedule.daily}
        for schedule in (before, after)
    )
    return {"part": kind.value, "old": old, "new": new}


def note_change(
    session: Session, me: Actor, cluster_id: int, verb: str, now: datetime, **facts: Any
) -> None:
    """Log a change to what a cluster is reminded of, and update its screens and reminders."""
    log_action(session, me, cluster_id, f"cluster:{cluster_id}", verb, now, **facts)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
    recheck_reminders(session, cluster_id, now)


def hold_reminder(
    session: Session, me: Actor, cluster_id: int, at: datetime, thing_mark: str, now: datetime
) -> None:
    """Hold back one planned reminder, so that nobody gets it.

    Who: the cluster's head. When: before it goes out. Repeating it changes nothing. Refuses:
    NotForYou, NotYourCluster, ReminderAlreadySent, ReminderGone.
    """
    access.require_right(me, cluster_id, Right.RUN)
    if at <= now:
        raise ReminderAlreadySent(at)
    reminder = require_planned_reminder(
        load_forecast(session, cluster_id, now), at, thing_mark, now
    )
    if insert_new(
        session,
        ReminderHold,
        cluster_id=cluster_id,
        thing=reminder.thing,
        slot=at,
        by=me.person_id,
        at=now,
    ):
        hold = {"thing": reminder.thing, "slot": at.isoformat()}
        note_change(session, me, cluster_id, "reminder held", now, new=hold)


def release_reminder(
    session: Session, me: Actor, cluster_id: int, at: datetime, thing_mark: str, now: datetime
) -> None:
    """Let a reminder that was held back go out after all.

    Who: the cluster's head. When: its moment lies ahead. Does: forgets the hold; one that is not
    held changes nothing. Refuses: NotForYou, NotYourCluster, ReminderGone.
    """
    access.require_right(me, cluster_id, Right.RUN)
    reminder = require_planned_reminder(
        load_forecast(session, cluster_id, now), at, thing_mark, now
    )
    for thing in list_thing_names(reminder.duties[0]):
        row = session.get(ReminderHold, (cluster_id, thing, at))
        if row is None:
            continue
        session.delete(row)
        hold = {"thing": reminder.thing, "slot": at.isoformat()}
        note_change(session, me, cluster_id, "reminder released", now, new=hold)


def remind_now(
    session: Session, me: Actor, cluster_id: int, thing_mark: str, now: datetime
) -> Sent:
    """Remind all units that have a duty at once, regardless of its reminder schedule.

    Who: the cluster's head. When: some unit has the duty; once a day for each duty. Does: queues a
    letter to the leader and the officers of each such unit, outside their quiet hours. Refuses:
    NotForYou, NotYourCluster, NothingPending, RemindedToday.
    """
    access.require_right(me, cluster_id, Right.RUN)
    book = load_snapshot(session, cluster_id, now)
    owing = [duty for duty in book.duties if hash_duty_subject(duty.thing) == thing_mark]
    if not owing:
        raise NothingPending
    units = {duty.unit_id for duty in owing}
    asked = [person for person in book.people if person.unit_id in units]
    things = [owing[0].thing]
    key = f"now:{cluster_id}:{thing_mark}:{get_local_date(now).isoformat()}"
    told = [
        person
        for person in asked
        if enqueue_manual_reminder(session, person, cluster_id, things, key, now)
    ]
    if not told:
        raise RemindedToday
    facts = {"thing": owing[0].thing, "people": len(told)}
    log_action(session, me, cluster_id, f"cluster:{cluster_id}", "reminded now", now, new=facts)
    later = sum(person.skip_quiet_hours(now) > now for person in told)
    return Sent(len(told), len({person.unit_id for person in told}), later)


def enqueue_manual_reminder(
    session: Session,
    person: Recipient,
    cluster_id: int,
    things: Iterable[str],
    key: str,
    now: datetime,
    by: Office = Office.HEAD,
) -> bool:
    """Remind a person of these `Duty.thing`s outside their schedule; False if `key` has done so."""
    meant = person.skip_quiet_hours(now)
    asked = [[cluster_id, thing] for thing in things]
    params = {"slot": now.isoformat(), "meant": meant.isoformat(), "asked": asked, "by": by.value}
    return enqueue_daytime_letter(session, now, meant, "remind", key, person.person_id, params)


# -- snoozing -------------------------------------------------------------------------------------


HOURS = SNOOZE_HOURS
MORNING = MORNING_HOUR


class Snooze(StrEnum):
    """How long to snooze: some hours, or until the next working morning."""

    HOURS = "hours"
    MORNING = "morning"


def snooze_duties(session: Session, me: Actor, how_long: Snooze, now: datetime) -> datetime:
    """Schedule another reminder of the actor's duties, and return its time.

    Who: anybody whose unit has a duty. When: that time is before the nearest future deadline. Does:
    queues one letter about whatever is still due then, replacing an earlier snoozed one. Refuses:
    SnoozeOver.
    """
    until = find_snooze_end(session, me, how_long, now)
    if any(now < duty.due_at <= until for duty in load_own_duties(session, me, now)):
        raise SnoozeOver
    snooze_duties_until(session, me, until, now)
    return until


def snooze_duties_until(session: Session, me: Actor, until: datetime, now: datetime) -> int:
    """Do what `snooze_duties` does, for any time, and return the letter's id.

    When: one of the actor's duties lasts until then. Refuses: SnoozeOver.
    """
    duties = list_duties_to_snooze(session, me, until, now)
    person_id = me.person_id
    if not duties:
        raise SnoozeOver
    asked = [[duty.cluster_id, duty.thing] for duty in duties]
    params = {**dict.fromkeys(("slot", "meant", "promised"), until.isoformat()), "asked": asked}
    waiting = find_waiting_snooze(session, person_id, now)
    if waiting is not None:
        waiting.not_before = until
        waiting.params = params
        return waiting.id
    key = f"put-off:{now.isoformat()}"
    stored_key = f"{PUT_OFF}{now.isoformat()}:{person_id}"
    enqueue_letter_at(session, now, until, "remind", key, person_id, params)
    return session.exec(select(Letter.id).where(Letter.key == stored_key)).one()


def find_snooze_end(session: Session, me: Actor, how_long: Snooze, now: datetime) -> datetime:
    """Return when a snooze would end, outside the actor's quiet hours."""
    person = session.get_one(Person, me.person_id)
    until = _compute_snooze_end(how_long, person.zone, now)
    return skip_quiet_hours(until, person.zone, person.quiet_from, person.quiet_to)


def _compute_snooze_end(how_long: Snooze, zone: str, now: datetime) -> datetime:
    """Return the snooze's end, rounded to a quarter hour so that a second press gives the same."""
    if how_long is Snooze.HOURS:
        later = now + timedelta(hours=HOURS)
        return later.replace(minute=later.minute // 15 * 15, second=0, microsecond=0)
    return find_next_morning(now, zone)
