"""Movements (*phong trào*): launched and ended by the head, joined and reported by the units."""

from datetime import date, datetime
from typing import Any

from sqlmodel import Session, select

from models.movements.queries import MovementState, load_movement
from models.movements.refusals import (
    EndsBeforeStart,
    MovementOver,
    NotAPercent,
    NotRegistered,
    TooManyReportDays,
)
from models.movements.rules import (
    REPORTS_AT_MOST,
    WHOLE,
    MovementPlan,
    find_current_report_day,
    require_within,
    serialize_plan,
)
from models.movements.tables import Movement, MovementReport, MovementUnit
from models.people import access
from models.people.access import Actor, Right, find_own_unit, list_own_unit_ids, make_draft_key
from models.people.actions.features import set_features
from models.people.outbox import enqueue_daytime_letters
from models.people.queries.members import list_office_people
from models.people.rules.features import Feature
from models.shared.audit import write_audit_entry
from models.shared.dates import compute_day_end, get_local_date
from models.shared.refusals import DateInPast
from models.shared.tables import insert_new
from models.shared.text import clean_line, clean_lines, require_reason
from models.year.actions.change_log import log_duty_change, tell_others
from models.year.refusals import NotAMember

NAME_AT_MOST = 200
THEME_AT_MOST = 500


def check_days(plan: MovementPlan, today: date) -> None:
    """Check that a movement's days are not past and fit together.

    Raises DateInPast, EndsBeforeStart, DayOutsideMovement, TooManyReportDays.
    """
    if plan.starts_on < today:
        raise DateInPast(compute_day_end(plan.starts_on))
    if plan.ends_on < plan.starts_on:
        raise EndsBeforeStart(plan.starts_on)
    require_within(plan.register_by, today, plan.ends_on)
    if not 1 <= len(plan.report_on) <= REPORTS_AT_MOST:
        raise TooManyReportDays(REPORTS_AT_MOST)
    for day in plan.report_on:
        require_within(day, plan.starts_on, plan.ends_on)


def launch_movement(
    session: Session, me: Actor, cluster_id: int, plan: MovementPlan, now: datetime
) -> int:
    """Launch a movement, and return its id.

    Who: the cluster's head. When: its days lie ahead and fit together. Does: stores it and tells
    everybody else outside their quiet hours; every member unit then has to register. Repeating the
    same draft changes nothing and returns the same id. Refuses: NotForYou, NotYourCluster,
    NothingTyped, TextTooLong, HiddenCharacters, and what `check_days` raises.
    """
    access.require_right(me, cluster_id, Right.RUN)
    check_days(plan, get_local_date(now))
    key = make_draft_key(me, plan.stamp)
    new = insert_new(
        session,
        Movement,
        cluster_id=cluster_id,
        draft=key,
        year=access.get_year_kind(me, cluster_id).get_year(plan.starts_on),
        name=clean_line(plan.name, NAME_AT_MOST),
        goal=clean_lines(plan.goal),
        theme=plan.theme[:THEME_AT_MOST],
        starts_on=plan.starts_on,
        ends_on=plan.ends_on,
        register_by=plan.register_by,
        report_on=[day.isoformat() for day in sorted(set(plan.report_on))],
        by=me.person_id,
        at=now,
        ended_at=None,
        ended_why="",
    )
    movement_id = session.exec(select(Movement.id).where(Movement.draft == key)).one() or 0
    if new:
        set_features(session, cluster_id, Feature.MOVEMENTS)
        tell_others(session, me, cluster_id, "movement", movement_id, now, movement=movement_id)
        facts = {"name": plan.name, "ends_on": plan.ends_on.isoformat()}
        thing = f"movement:{movement_id}"
        log_duty_change(session, me, cluster_id, thing, "launched", now, new=facts)
    return movement_id


def propose_movement(
    session: Session, me: Actor, cluster_id: int, plan: MovementPlan, now: datetime
) -> None:
    """Ask the head to launch a movement that the actor's unit has drawn up.

    Who: anybody who speaks for a member unit. When: its days lie ahead and fit together. Does:
    queues a letter to the head's people, who can launch it as their own, changed or not. Repeating
    the same draft changes nothing. Refuses: NotYourCluster, NotAMember, and what `check_days`
    raises.
    """
    access.get_seat(me, cluster_id)
    unit_id = find_own_unit(me, cluster_id)
    today = get_local_date(now)
    if unit_id is None:
        raise NotAMember
    check_days(plan, today)
    people = list_office_people(session, cluster_id, today)
    key = make_draft_key(me, plan.stamp)
    if enqueue_daytime_letters(
        session,
        now,
        "movement-proposed",
        key,
        people,
        cluster=cluster_id,
        unit=unit_id,
        by=me.person_id,
        plan=serialize_plan(plan),
    ):
        write_audit_entry(
            session,
            now,
            "movement proposed",
            f"cluster:{cluster_id}",
            new=plan.name,
            cluster_id=cluster_id,
            person_id=me.person_id,
            unit_id=unit_id,
        )


def register_unit(
    session: Session, me: Actor, movement_id: int, unit_id: int, pledge: str, now: datetime
) -> None:
    """Register a unit for a movement, with its pledge.

    Who: anybody who speaks for the unit. When: the movement has not ended; also after the
    registration deadline. Does: stores the pledge; a new one replaces it but keeps the date of
    registration. Refuses: NotYourCluster, NotAMember, MovementOver, NothingTyped, TextTooLong.
    """
    movement = _load_own_movement(session, me, movement_id, unit_id)
    if not movement.is_running(get_local_date(now)):
        raise MovementOver
    clean_pledge = clean_lines(pledge)
    old = None
    facts: dict[str, Any] = {"pledge": clean_pledge, "by": me.person_id, "at": now}
    if not insert_new(session, MovementUnit, movement_id=movement_id, unit_id=unit_id, **facts):
        row = _lock_registration(session, movement_id, unit_id)
        if row is None or row.pledge == clean_pledge:
            return
        old = row.pledge
        row.pledge = clean_pledge
        row.by = me.person_id
    facts = {"unit_id": unit_id, "old": old, "new": clean_pledge}
    thing = f"movement:{movement_id}"
    log_duty_change(session, me, movement.cluster_id, thing, "joined", now, **facts)


def report_progress(
    session: Session,
    me: Actor,
    movement_id: int,
    unit_id: int,
    percent: int,
    text: str,
    now: datetime,
) -> None:
    """Record a unit's progress on a movement.

    Who: anybody who speaks for the unit. When: it is registered; until some weeks after the end.
    Does: adds a report for the current report day, which supersedes an earlier one for that day.
    Repeating it changes nothing. Refuses: NotYourCluster, NotAMember, MovementOver, NotRegistered,
    NotAPercent, TextTooLong.
    """
    movement = _load_own_movement(session, me, movement_id, unit_id)
    today = get_local_date(now)
    if not movement.takes_reports(today):
        raise MovementOver
    row = _lock_registration(session, movement_id, unit_id)
    if row is None:
        raise NotRegistered
    if not 0 <= percent <= WHOLE:
        raise NotAPercent(str(percent))
    words = clean_lines(text) if text.strip() else ""
    due_on = find_current_report_day(movement.report_on, get_local_date(row.at), today) or today
    last = _find_last_report(session, movement_id, unit_id)
    if last is not None and (last.due_on, last.percent, last.said) == (due_on, percent, words):
        return
    session.add(
        MovementReport(
            movement_id=movement_id,
            unit_id=unit_id,
            due_on=due_on,
            percent=percent,
            said=words,
            by=me.person_id,
            at=now,
        )
    )
    thing = f"movement:{movement_id}"
    log_duty_change(
        session,
        me,
        movement.cluster_id,
        thing,
        "reported",
        now,
        unit_id=unit_id,
        part=due_on.isoformat(),
        new=percent,
    )


def _lock_registration(session: Session, movement_id: int, unit_id: int) -> MovementUnit | None:
    """Load and lock the unit's registration, so that two of its people act one after the other."""
    key = (movement_id, unit_id)
    return session.get(MovementUnit, key, with_for_update=True, populate_existing=True)


def _find_last_report(session: Session, movement_id: int, unit_id: int) -> MovementReport | None:
    query = select(MovementReport).where(
        MovementReport.movement_id == movement_id, MovementReport.unit_id == unit_id
    )
    return max(session.exec(query).all(), key=lambda row: row.id, default=None)


def end_movement(session: Session, me: Actor, movement_id: int, why: str, now: datetime) -> None:
    """End a movement early, or withdraw it before it begins.

    Who: the cluster's head. When: its last day has not passed. Does: ends the units' duties, keeps
    their reports, and tells everybody else why. Repeating it changes nothing. Refuses: NotForYou,
    NotYourCluster, MovementOver, ReasonNeeded, TextTooLong.
    """
    movement = load_movement(session, me, movement_id)
    access.require_right(me, movement.cluster_id, Right.RUN)
    row = session.get_one(Movement, movement_id, with_for_update=True, populate_existing=True)
    if row.ended_at is not None:
        return
    if not movement.is_running(get_local_date(now)):
        raise MovementOver
    reason = require_reason(why)
    row.ended_at = now
    row.ended_why = reason
    cluster_id = movement.cluster_id
    thing = f"movement:{movement_id}"
    tell_others(session, me, cluster_id, "movement-ended", movement_id, now, movement=movement_id)
    log_duty_change(session, me, cluster_id, thing, "ended", now, why=reason)


def _load_own_movement(
    session: Session, me: Actor, movement_id: int, unit_id: int
) -> MovementState:
    """Load the movement if the actor speaks for that unit; its ending waits for a shared lock."""
    session.get(Movement, movement_id, with_for_update={"read": True})
    movement = load_movement(session, me, movement_id)
    if unit_id not in list_own_unit_ids(me, movement.cluster_id):
        raise NotAMember
    return movement
