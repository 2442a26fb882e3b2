"""Give and submit cross-scores (*chấm chéo*), and declare conflicts of interest between units."""

from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any

from sqlmodel import Session, col, delete, select

from models.criteria.rules.items import parse_given_points
from models.people.access import Actor
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.scoring.access import check_expected_version, require_own_cross_task
from models.scoring.actions.cross_round import (
    list_unit_people,
    lock_open_round,
    lock_period_for_cross_scoring,
    lock_round_tasks,
    map_sheet_ids,
    note_crossing,
)
from models.scoring.queries.cross_scores import CrossItem, TaskDetails, load_task_details
from models.scoring.refusals import (
    CommentNeeded,
    CrossHandedIn,
    CrossMissing,
    CrossOver,
    RoundExists,
    SheetNotHandedIn,
    WrongStage,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import CrossConflict, CrossRound, CrossScore, CrossTask, Period
from models.shared import audit_verbs
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.shared.text import clean_lines, require_reason, says_something
from models.shared.topic_names import make_cluster_topic, make_cross_task_topic


@dataclass(frozen=True, slots=True)
class CrossDesk:
    """A locked cross-scoring task, and the person of the rater unit who is working on it."""

    session: Session
    me: Actor
    task: CrossTask
    cluster_id: int
    view: TaskDetails
    now: datetime


def open_task(session: Session, me: Actor, task_id: int, now: datetime) -> CrossDesk:
    """Lock a cross-scoring task, so that the rater's officers take turns, and return its desk.

    Who: anybody who speaks for the rater unit, never for the scored one. When: the period is being
    appraised, and the round is open and not past its deadline. Refuses: NotYourTask, OwnUnit,
    WrongStage, CrossOver.
    """
    today = get_local_date(now)
    open_cross_task = require_own_cross_task(session, me, task_id, today, lock=True)
    period = open_cross_task.found.period
    if period.stage is not Stage.APPRAISAL:
        raise WrongStage(period.stage)
    view = load_task_details(session, open_cross_task, now, today)
    if view.over_at is not None:
        raise CrossOver(view.over_at)
    return CrossDesk(
        session=session,
        me=me,
        task=open_cross_task.task,
        cluster_id=period.cluster_id,
        view=view,
        now=now,
    )


def _open_desk_for_scoring(session: Session, me: Actor, task_id: int, now: datetime) -> CrossDesk:
    """Open a task for scoring: it must not be submitted, and its sheet must be."""
    desk = open_task(session, me, task_id, now)
    if desk.task.submitted_at is not None:
        raise CrossHandedIn
    if not desk.view.readable:
        raise SheetNotHandedIn
    return desk


def accept_declared_points(
    session: Session, me: Actor, task_id: int, key: str, expected_version: int | None, now: datetime
) -> str:
    """Give an item the points that its unit declared, and return its code.

    Who: anybody who speaks for the rater unit. When: the task is open and not handed in. Does:
    stores the declared points (0 without an answer). Repeating it changes nothing. Refuses: what
    `open_task` refuses, CrossHandedIn, SheetNotHandedIn, UnknownItem, NotAsked, ChangedMeanwhile.
    """
    desk = _open_desk_for_scoring(session, me, task_id, now)
    item = desk.view.get_by_key(key)
    _put_score(desk, item, item.declared, "", expected_version)
    return item.code


def give_points(
    session: Session,
    me: Actor,
    task_id: int,
    key: str,
    typed: str,
    why: str,
    expected_version: int | None,
    now: datetime,
) -> str:
    """Give an item the typed points, from 0 to its maximum, and return its code.

    Who: anybody who speaks for the rater unit. When: the task is open and not handed in. Does:
    stores the points, the comment and their author; `expected_version` is the version that was on
    screen. Refuses: what `accept_declared_points` refuses, what `parse_cross_points` refuses,
    CommentNeeded where they are far from the declared ones, ReasonNeeded, TextTooLong.
    """
    desk = _open_desk_for_scoring(session, me, task_id, now)
    item = desk.view.get_by_key(key)
    points = parse_cross_points(item, typed)
    _put_score(desk, item, points, _clean_comment(item, points, why), expected_version)
    return item.code


def agree_rest(session: Session, me: Actor, task_id: int, now: datetime) -> int:
    """Give the declared points to all items that are not scored yet, and return how many.

    Who: anybody who speaks for the rater unit. When: the task is open and not handed in. Does: as
    `accept_declared_points`, for each. Nothing that is scored is touched. Refuses: what
    `accept_declared_points` refuses of the task.
    """
    desk = _open_desk_for_scoring(session, me, task_id, now)
    waiting = desk.view.missing
    there = session.exec(select(CrossScore).where(CrossScore.task_id == task_id))
    rows = {row.code: row for row in there}
    for item in waiting:
        _write_version(desk, item.code, rows.get(item.code), item.declared, "")
    if waiting:
        _mark_cards(desk)
    return len(waiting)


def parse_cross_points(item: CrossItem, typed: str) -> Decimal:
    """Parse the points typed for an item. Raises OutOfRange, and what `parse_points` raises."""
    return parse_given_points(item.state.item, typed)


def _clean_comment(item: CrossItem, points: Decimal, why: str) -> str:
    """Return the cleaned comment, which is required for points far from the declared ones."""
    if item.needs_comment(points):
        if not says_something(why):
            raise CommentNeeded(item.label)
        return require_reason(why)
    return clean_lines(why) if why.strip() else ""


def _put_score(
    desk: CrossDesk, item: CrossItem, points: Decimal, comment: str, expected_version: int | None
) -> None:
    row = desk.session.get(CrossScore, (desk.task.id, item.code))
    if row is not None and not item.stale and (row.points, row.comment) == (points, comment):
        return
    check_expected_version(desk.session, desk.me, row, expected_version, item.label)
    _write_version(desk, item.code, row, points, comment)
    _mark_cards(desk)


def _write_version(
    desk: CrossDesk, code: str, row: CrossScore | None, points: Decimal, comment: str
) -> None:
    """Write the next version of an item's cross-score, and add it to the audit log."""
    old = _serialize_for_audit(row) if row is not None else None
    if row is None:
        row = CrossScore(
            task_id=desk.task.id,
            code=code,
            points=points,
            version=0,
            by=desk.me.person_id,
            at=desk.now,
        )
        desk.session.add(row)
    row.points = points
    row.comment = comment
    row.version = row.version + 1
    row.by = desk.me.person_id
    row.at = desk.now
    _audit_task(
        desk, audit_verbs.CROSS_SCORED, code, old=old, new=_serialize_for_audit(row), why=comment
    )


def _serialize_for_audit(row: CrossScore) -> dict[str, Any]:
    return {"points": str(row.points), "comment": row.comment, "version": row.version}


def submit_cross_scores(session: Session, me: Actor, task_id: int, now: datetime) -> None:
    """Submit the rater unit's cross-scores for one sheet.

    Who: anybody who speaks for the rater unit. When: the task is open and every asked item is
    scored. Does: makes the scores count. Repeating it changes nothing. Refuses: what `open_task`
    refuses, SheetNotHandedIn, CrossMissing.
    """
    desk = open_task(session, me, task_id, now)
    if desk.task.submitted_at is not None:
        return
    if not desk.view.readable:
        raise SheetNotHandedIn
    if missing := desk.view.missing:
        raise CrossMissing(tuple(item.label for item in missing))
    desk.task.submitted_at = now
    desk.task.submitted_by = me.person_id
    _log_task_change(desk, "cross-submitted", new={"items": len(desk.view.items)})
    recheck_reminders(session, desk.cluster_id, now)


def withdraw_cross_scores(session: Session, me: Actor, task_id: int, now: datetime) -> None:
    """Withdraw the submitted cross-scores for one sheet, so that they can be changed.

    Who: anybody who speaks for the rater unit. When: the task is open. Does: they do not count
    until they are handed in again. Repeating it changes nothing. Refuses: what `open_task` refuses.
    """
    desk = open_task(session, me, task_id, now)
    if desk.task.submitted_at is None:
        return
    desk.task.submitted_at = desk.task.submitted_by = None
    _log_task_change(desk, "cross-withdrawn")
    recheck_reminders(session, desk.cluster_id, now)


def _log_task_change(desk: CrossDesk, verb: str, **facts: Any) -> None:
    """Add a line to the audit log, and invalidate the screens that show the task's progress."""
    _audit_task(desk, verb, "", **facts)
    _mark_cards(desk)


def _audit_task(desk: CrossDesk, verb: str, code: str, **facts: Any) -> None:
    task = desk.task
    me = desk.me.person_id
    write_audit_entry(
        desk.session,
        desk.now,
        verb,
        f"cross:{task.id}",
        part=code,
        person_id=me,
        unit_id=task.rater_unit_id,
        cluster_id=desk.cluster_id,
        **facts,
    )


def _mark_cards(desk: CrossDesk) -> None:
    task = desk.task
    invalidate_screens(
        desk.session,
        make_cross_task_topic(task.id),
        make_cluster_topic(desk.cluster_id),
        but=desk.me.chat,
    )


# -- conflicts of interest (*xung đột lợi ích*) ----------------------------------------------------


def declare_conflict(
    session: Session, me: Actor, period_id: int, one: int, other: int, why: str, now: datetime
) -> int:
    """Declare that two units may not score each other, and return how many tasks that ends.

    Who: the cluster's head. When: until the round is closed. Does: stores the reason; in an open
    round takes the pair's tasks away (the audit log keeps what they scored) and tells the rater.
    Declared again, only the reason changes. Refuses: NotForYou, NotYourCluster, WrongStage,
    CrossOver, UnknownButton for units that are not two of the period, ReasonNeeded, TextTooLong.
    """
    period = lock_period_for_cross_scoring(session, me, period_id)
    if session.get(CrossRound, period_id) is not None:
        lock_open_round(session, period_id)
    sheet_of = map_sheet_ids(session, period)
    if one == other or not {one, other} <= sheet_of.keys():
        raise UnknownButton
    reason = require_reason(why)
    first, second = sorted((one, other))
    row = session.get(CrossConflict, (period_id, first, second))
    if row is None:
        row = CrossConflict(
            period_id=period_id, unit_a=first, unit_b=second, why=reason, by=me.person_id, at=now
        )
        session.add(row)
    row.why = reason
    row.by = me.person_id
    row.at = now
    unit_of = {sheet_id: unit_id for unit_id, sheet_id in sheet_of.items()}
    tasks = lock_round_tasks(session, period)
    ended = [task for task in tasks if {task.rater_unit_id, unit_of[task.sheet_id]} == {one, other}]
    for task in ended:
        _end_task(session, me, period, task, unit_of[task.sheet_id], reason, now)
    facts = {"units": [first, second], "ended": len(ended)}
    note_crossing(session, me, period, "declared-conflict", now, new=facts, why=reason)
    if ended:
        recheck_reminders(session, period.cluster_id, now)
    return len(ended)


def _end_task(
    session: Session,
    me: Actor,
    period: Period,
    task: CrossTask,
    scored: int,
    why: str,
    now: datetime,
) -> None:
    """Delete a task and its scores, and notify the rater. The audit log keeps both."""
    rater = task.rater_unit_id
    task_id = task.id
    old = {"rater": rater, "sheet": task.sheet_id, "submitted": task.submitted_at is not None}
    session.execute(delete(CrossScore).where(col(CrossScore.task_id) == task_id))
    session.delete(task)
    write_audit_entry(
        session,
        now,
        "ended-cross",
        f"cross:{task_id}",
        person_id=me.person_id,
        unit_id=rater,
        cluster_id=period.cluster_id,
        old=old,
        why=why,
    )
    invalidate_screens(session, make_cross_task_topic(task_id), but=me.chat)
    people = list_unit_people(session, period, rater, now)
    enqueue_letters(
        session, now, "cross-ended", str(task_id), people, period=period.id, unit=scored
    )


def lift_conflict(
    session: Session, me: Actor, period_id: int, one: int, other: int, now: datetime
) -> None:
    """Remove a declared conflict of interest between two units.

    Who: the cluster's head. When: cross-scoring is not opened yet; later, tasks that a conflict has
    ended would not come back. Does: the pair may score each other again. Repeating it changes
    nothing. Refuses: NotForYou, NotYourCluster, WrongStage, RoundExists.
    """
    period = lock_period_for_cross_scoring(session, me, period_id)
    if session.get(CrossRound, period_id) is not None:
        raise RoundExists
    first, second = sorted((one, other))
    row = session.get(CrossConflict, (period_id, first, second))
    if row is not None:
        session.delete(row)
        facts = {"units": [first, second]}
        note_crossing(session, me, period, "lifted-conflict", now, old=facts, why=row.why)
