"""Lock a score table once it is approved, and hold back an outdated result."""

from collections.abc import Collection
from contextlib import suppress
from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.scoring import access
from models.scoring.actions import stage_changes
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.score_table.reopening import was_published
from models.scoring.queries.score_table.unfinished_work import count_unanswered
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import ApprovalOutdated, PointsMissing, TableBeingVoted
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import ExchangeKind, Period, Sheet
from models.voting.actions.vote_messages import make_table_params
from models.voting.queries.deciding.score_table_votes import (
    find_approval,
    find_unsettled_vote,
    find_voted_period,
    is_table_approved,
    list_table_motions,
)
from models.voting.queries.hall.provisional_results import list_provisional, require_final_year
from models.voting.queries.motion import list_result_readers
from models.voting.rules.motion import MotionKind
from models.voting.rules.score_motion import read_score_motion
from models.voting.tables import Motion, MotionState


def refuse_outdated(session: Session, period: Period | None) -> None:
    """Raise ApprovalOutdated if the units have rejected the table, or voted on other points.

    Call it before a result is published or passed on.
    """
    if period is not None and find_approval(session, period).needs_vote:
        raise ApprovalOutdated


def refuse_during_vote(session: Session, period: Period) -> None:
    """Raise TableBeingVoted while the units vote on a table that they have not approved yet.

    Screens call it before they lock or publish, so that no second office is asked to cut in.
    """
    vote = find_unsettled_vote(session, period)
    if vote and vote.state is MotionState.OPEN:
        raise TableBeingVoted


def publish_table(
    session: Session, me: Actor, period_id: int, now: datetime, *, at_meeting: bool = False
) -> None:
    """Publish the result, unless the units voted on other points.

    Who: the head. When: the table is locked. Does: as `publish_table`. Refuses: ApprovalOutdated,
    ResultProvisional, and what that refuses.
    """
    period = access.load_period_to_finish(session, me, period_id, lock=True)
    refuse_outdated(session, period)
    require_final_year(session, period.cluster_id, period.year)
    delivery = make_table_params(is_closing=True) if at_meeting else None
    is_approved = is_table_approved(session, period)
    stage_changes.publish_table(session, me, period_id, now, delivery, is_approved=is_approved)


def lock_table(session: Session, me: Actor, period_id: int, now: datetime) -> None:
    """End the time for objections and lock the table.

    Who: the head. Refuses: what `end_timer` and `lock_agreed_table` refuse.
    """
    period = access.load_period_to_finish(session, me, period_id, lock=True)
    end_timer(session, me, period_id, Timer.OBJECTIONS, now)
    is_approved = is_table_approved(session, period)
    stage_changes.lock_agreed_table(session, me, period_id, now, is_approved=is_approved)


def lock_voted_period(session: Session, motion: Motion) -> None:
    """Take the row lock of the period whose table a motion approves, if there is one.

    When: before the count writes to the record, since scoring takes the two locks in this order.
    """
    if period := find_voted_period(session, motion):
        session.refresh(period, with_for_update=True)


def apply_table_vote(
    session: Session, motion: Motion, now: datetime, me: Actor | None, *, publishes: bool
) -> None:
    """Lock the table that a counted motion has approved, or whose last objection it has declined.

    Who: the count, by the head or by the clock (`me` is none). Does: as `apply_approval`.
    """
    if period := _find_decided_period(session, motion):
        is_on_table = motion.kind is MotionKind.SCORE_TABLE
        informed = list_result_readers(session, motion, now) if is_on_table else ()
        apply_approval(session, me, period, now, informed, publishes=publishes)


def publish_corrected_table(
    session: Session, motion: Motion, now: datetime, me: Actor | None
) -> None:
    """Publish the corrected table that a counted motion has approved, if there is one.

    Who: the count, once it has announced the result.
    """
    period = _find_decided_period(session, motion)
    if period and find_approval(session, period) is TableApproval.APPROVED:
        _publish_again(session, me, period, now)


def _find_decided_period(session: Session, motion: Motion) -> Period | None:
    """Find the period whose table a motion approves, or one of whose objections it answers."""
    change = read_score_motion(motion.subject)
    if change and change.exchange_id:
        return session.get_one(Period, session.get_one(Sheet, change.sheet_id).period_id)
    return find_voted_period(session, motion)


def apply_approval(
    session: Session,
    me: Actor | None,
    period: Period,
    now: datetime,
    informed: Collection[int] = (),
    *,
    publishes: bool = True,
) -> None:
    """Lock a table that a vote has approved; if it `publishes`, publish a corrected one again.

    Who: whatever counts a vote or answers an objection, holding the period's lock. While an
    objection waits or points are missing, the table stays open. The `informed` get no letter.
    """
    if find_approval(session, period) is not TableApproval.APPROVED:
        return

    is_disputed = count_unanswered(session, period.id, ExchangeKind.OBJECTION)
    if period.stage is Stage.REVIEW and not is_disputed:
        motions = reversed(list_table_motions(session, period))
        vote = next(motion for motion in motions if motion.state is MotionState.CLOSED)
        delivery = make_table_params(is_closing=False)
        with suppress(PointsMissing):
            stage_changes.lock_voted_table(
                session, me, period, vote.made_by, now, delivery, informed
            )

    if publishes:
        _publish_again(session, me, period, now)


def _publish_again(session: Session, me: Actor | None, period: Period, now: datetime) -> None:
    is_corrected = period.stage is Stage.LOCKED and was_published(session, period.id)
    if is_corrected and not list_provisional(session, period.cluster_id, period.year):
        stage_changes.mark_published(session, me, period, now)
