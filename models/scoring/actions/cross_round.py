"""The head's actions on a round of cross-scoring: open, move the deadline, remind, close."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlmodel import Session, select

from models.people.access import Actor, Right
from models.people.actions.features import set_features
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_review_people
from models.people.refusals import NotYourCluster
from models.people.rules.features import Feature
from models.scoring import access
from models.scoring.actions.period_helpers import log_change
from models.scoring.queries.cross_round import list_tasks, load_round_setup, select_tasks
from models.scoring.queries.period import is_of_periods
from models.scoring.refusals import (
    AssignmentChanged,
    ComesOfPeriods,
    CrossOver,
    NobodyOwes,
    NoRound,
    NothingAsked,
    RoundExists,
    StillCrossing,
    TooFewToCross,
    WrongStage,
)
from models.scoring.rules.cross_assignment import FEWEST, is_assignment_valid
from models.scoring.rules.stages import Stage
from models.scoring.tables import CrossRound, CrossTask, Period, Sheet
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast, RemindedToday
from models.shared.topic_names import make_cluster_topic, make_cross_task_topic


def lock_period_for_cross_scoring(session: Session, me: Actor, period_id: int) -> Period:
    """Lock and return a period under appraisal, so that the head's steps run one at a time.

    Raises NotForYou, NotYourCluster, WrongStage, ComesOfPeriods.
    """
    access.load_period(session, me, period_id, Right.MANAGE)
    # Reread the period: another request may have changed it during the wait for the lock.
    period = session.get(Period, period_id, with_for_update=True, populate_existing=True)
    if period is None:
        raise NotYourCluster
    if period.stage is not Stage.APPRAISAL:
        raise WrongStage(period.stage)
    if is_of_periods(period):
        raise ComesOfPeriods
    return period


def lock_open_round(session: Session, period_id: int) -> CrossRound:
    """Lock and return the period's round, which must be open. Raises NoRound, CrossOver."""
    crossing = session.get(CrossRound, period_id, with_for_update=True, populate_existing=True)
    if crossing is None:
        raise NoRound
    if crossing.closed_at is not None:
        raise CrossOver(crossing.closed_at)
    return crossing


def open_round(
    session: Session,
    me: Actor,
    period_id: int,
    per_unit: int,
    due_at: datetime,
    pairs: Sequence[tuple[int, int]],
    now: datetime,
) -> None:
    """Open cross-scoring with an assignment that the head has seen: (rater unit, scored unit).

    Who: the cluster's head. When: self-scoring is closed and the table not open, at least three
    sheets are handed in, and the assignment still fits who takes part. Does: gives each rater unit
    its tasks and tells it. Refuses: NotForYou, NotYourCluster, WrongStage, RoundExists,
    NothingAsked, TooFewToCross, DateInPast, AssignmentChanged.
    """
    period = lock_period_for_cross_scoring(session, me, period_id)
    if session.get(CrossRound, period_id) is not None:
        raise RoundExists
    if due_at <= now:
        raise DateInPast(due_at)
    setup = load_round_setup(session, period, now, get_local_date(now))
    if not setup.asked:
        raise NothingAsked
    if len(setup.units) < FEWEST:
        raise TooFewToCross(len(setup.units))
    sound = pairs and is_assignment_valid(pairs, setup.units, per_unit, setup.barred)
    if not sound or not 1 <= per_unit <= setup.most:
        raise AssignmentChanged
    set_features(session, period.cluster_id, Feature.CROSS)
    session.add(
        CrossRound(
            period_id=period_id,
            per_unit=per_unit,
            due_at=due_at,
            opened_at=now,
            opened_by=me.person_id,
        )
    )
    sheet_of = map_sheet_ids(session, period)
    for rater, scored in pairs:
        session.add(CrossTask(period_id=period_id, rater_unit_id=rater, sheet_id=sheet_of[scored]))
    facts = {"per_unit": per_unit, "due_at": due_at.isoformat(), "pairs": [list(p) for p in pairs]}
    note_crossing(session, me, period, "opened-cross", now, new=facts)
    for unit_id in dict.fromkeys(rater for rater, _ in pairs):
        people = list_unit_people(session, period, unit_id, now)
        key = f"{period_id}:{unit_id}"
        enqueue_letters(session, now, "cross-opened", key, people, period=period_id, unit=unit_id)
    recheck_reminders(session, period.cluster_id, now)


def map_sheet_ids(session: Session, period: Period) -> dict[int, int]:
    """Map the id of each unit of a period to the id of its sheet, excused or not."""
    query = select(Sheet.unit_id, Sheet.id).where(Sheet.period_id == period.id)
    return dict(session.exec(query).all())


def list_unit_people(session: Session, period: Period, unit_id: int, now: datetime) -> list[int]:
    """List the ids of the people who have joined for a unit."""
    return list_review_people(session, period.cluster_id, get_local_date(now), unit_id=unit_id)


def move_round(
    session: Session, me: Actor, period_id: int, due_at: datetime, now: datetime
) -> None:
    """Give cross-scoring another deadline.

    Who: the cluster's head. When: the round is not closed, and the new deadline lies ahead. Does:
    moves it, even after the old one is over, and tells the rater units. Repeating the same deadline
    changes nothing. Refuses: NotForYou, NotYourCluster, WrongStage, NoRound, CrossOver, DateInPast.
    """
    period = lock_period_for_cross_scoring(session, me, period_id)
    crossing = lock_open_round(session, period_id)
    if due_at <= now:
        raise DateInPast(due_at)
    if due_at == crossing.due_at:
        return
    old, new = crossing.due_at.isoformat(), due_at.isoformat()
    crossing.due_at = due_at
    tasks = list_tasks(session, period)
    note_crossing(session, me, period, "moved-cross", now, tasks, old=old, new=new)
    for unit_id in dict.fromkeys(task.rater_unit_id for task in tasks):
        people = list_unit_people(session, period, unit_id, now)
        key = f"{period_id}:{unit_id}:{now.isoformat()}"
        enqueue_letters(
            session, now, "cross-moved", key, people, period=period_id, unit=unit_id, due=new
        )
    recheck_reminders(session, period.cluster_id, now)


def remind_raters(session: Session, me: Actor, period_id: int, now: datetime) -> int:
    """Remind the units that have not submitted their cross-scores, and return how many.

    Who: the cluster's head. When: the round is open and its deadline not over. Does: writes to each
    joined person of these units, at most once a day. Refuses: NotForYou, NotYourCluster,
    WrongStage, NoRound, CrossOver, NobodyOwes, RemindedToday.
    """
    period = lock_period_for_cross_scoring(session, me, period_id)
    crossing = lock_open_round(session, period_id)
    if now > crossing.due_at:
        raise CrossOver(crossing.due_at)
    owing = [task for task in list_tasks(session, period) if task.submitted_at is None]
    if not owing:
        raise NobodyOwes
    units = list(dict.fromkeys(task.rater_unit_id for task in owing))
    reminded = sum(_remind_unit(session, period, unit_id, now) for unit_id in units)
    if not reminded:
        raise RemindedToday
    note_crossing(session, me, period, "reminded-cross", now, new={"units": reminded})
    return reminded


def _remind_unit(session: Session, period: Period, unit_id: int, now: datetime) -> bool:
    """Send a unit's people today's reminder; return whether any of them had not had it yet."""
    people = list_unit_people(session, period, unit_id, now)
    key = f"{period.id}:{unit_id}:{get_local_date(now).isoformat()}"
    return (
        enqueue_letters(session, now, "cross-reminder", key, people, period=period.id, unit=unit_id)
        > 0
    )


def close_round(
    session: Session, me: Actor, period_id: int, now: datetime, *, early: bool = False
) -> int:
    """Close cross-scoring, and return how many tasks were not submitted.

    Who: the cluster's head. When: every task is handed in, the deadline is over, or she ends it
    `early`. Does: no score is taken any more; what is not handed in is missing, never a zero; the
    rater units are told.
    Refuses: NotForYou, NotYourCluster, WrongStage, NoRound, CrossOver, StillCrossing.
    """
    period = lock_period_for_cross_scoring(session, me, period_id)
    crossing = lock_open_round(session, period_id)
    tasks = lock_round_tasks(session, period)
    missing = [task for task in tasks if task.submitted_at is None]
    if missing and now <= crossing.due_at and not early:
        raise StillCrossing(len(missing), crossing.due_at)
    crossing.closed_at = now
    note_crossing(session, me, period, "closed-cross", now, tasks, new={"missing": len(missing)})
    for unit_id in dict.fromkeys(task.rater_unit_id for task in tasks):
        people = [
            person_id
            for person_id in list_unit_people(session, period, unit_id, now)
            if person_id != me.person_id
        ]
        enqueue_letters(
            session, now, "cross-closed", f"{period_id}:{unit_id}", people, period=period_id
        )
    invalidate_screens(session, make_cluster_topic(period.cluster_id), but=me.chat)
    recheck_reminders(session, period.cluster_id, now)
    return len(missing)


def lock_round_tasks(session: Session, period: Period) -> list[CrossTask]:
    """Lock and return all tasks of a round, before the head ends any of them.

    A score that is being entered meanwhile is then either part of the round or refused.
    """
    query = select_tasks(period).with_for_update().execution_options(populate_existing=True)
    return list(session.scalars(query).all())


def note_crossing(
    session: Session,
    me: Actor,
    period: Period,
    verb: str,
    now: datetime,
    tasks: Sequence[CrossTask] = (),
    **facts: Any,
) -> None:
    """Log a change to the round, and invalidate the screens of the round and of `tasks`."""
    log_change(session, me, period, verb, now, **facts)
    invalidate_screens(
        session,
        make_cluster_topic(period.cluster_id),
        *(make_cross_task_topic(task.id) for task in tasks),
        but=me.chat,
    )
