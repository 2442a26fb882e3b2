"""Lock a score table after its approval, and hold back results whose approval is outdated."""

from contextlib import suppress
from datetime import datetime

from sqlmodel import Session

from models.meetings.tables import Meeting
from models.people.access import Actor
from models.scoring import access
from models.scoring.actions import stage_changes
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.score_table.ranking import objections_in
from models.scoring.queries.score_table.reopening import was_published
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import ApprovalOutdated, PointsMissing
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import Period
from models.shared.dates import local_date
from models.voting.actions.vote_messages import make_table_params
from models.voting.queries.agenda import is_running
from models.voting.queries.provisional_results import list_provisional, require_final_year
from models.voting.queries.score_table_votes import find_approval, find_voted_period
from models.voting.tables import Motion, ReviewSession


def refuse_outdated(session: Session, period: Period | None) -> None:
    """Raise ApprovalOutdated if the units have rejected the table, or voted on other points.

    Call it before a result is published or passed on.
    """
    if period is not None and find_approval(session, period).needs_vote:
        raise ApprovalOutdated


def publish_table(
    session: Session, me: Actor, period_id: int, now: datetime, *, at_meeting: bool = False
) -> None:
    """Publish the result, unless the units voted on other points.

    Who: the head. When: the table is locked. Does: as `publish_table`. Refuses: ApprovalOutdated,
    ResultProvisional, and what that refuses.
    """
    period = access.period_to_finish(session, me, period_id, lock=True)
    refuse_outdated(session, period)
    require_final_year(session, period.cluster_id, period.year)
    delivery = make_table_params(is_closing=True) if at_meeting else None
    stage_changes.publish_table(session, me, period_id, now, delivery)


def lock_table(
    session: Session, me: Actor, period_id: int, now: datetime, *, after_vote: bool = False
) -> None:
    """End the time for objections and lock the table; `after_vote`, its result is the alert.

    Who: the head. Refuses: what `end_timer` and `lock_agreed_table` refuse.
    """
    end_timer(session, me, period_id, Timer.OBJECTIONS, now)
    delivery = make_table_params(is_closing=False) if after_vote else None
    stage_changes.lock_agreed_table(session, me, period_id, now, delivery)


def find_table_to_lock(session: Session, motion: Motion, now: datetime) -> Period | None:
    """Return the period whose open table a running meeting votes on, and hold its row lock.

    When: before the count writes to the record, since scoring takes the two locks in this order.
    """
    period = find_voted_period(session, motion)
    if period is None:
        return None
    meeting_id = session.get_one(ReviewSession, motion.session_id).meeting_id
    if meeting_id is None or not is_running(session.get_one(Meeting, meeting_id), now):
        return None
    session.refresh(period, with_for_update=True)
    return period if period.stage is Stage.REVIEW else None


def lock_approved_table(session: Session, me: Actor, period: Period, now: datetime) -> None:
    """Lock a table whose present version has just been approved.

    Who: the head. While an objection waits or points are missing, the table stays open.
    """
    is_disputed = any(
        objection.waits for objection in objections_in(session, period.id, local_date(now))
    )
    if not is_disputed and find_approval(session, period) is TableApproval.APPROVED:
        with suppress(PointsMissing):
            lock_table(session, me, period.id, now, after_vote=True)


def find_table_to_republish(session: Session, motion: Motion) -> Period | None:
    """Return the period whose published result was corrected for this vote, and hold its row lock.

    When: as `find_table_to_lock`.
    """
    period = find_voted_period(session, motion)
    if period is None or not was_published(session, period.id):
        return None
    session.refresh(period, with_for_update=True)
    return period


def republish_approved_table(session: Session, me: Actor, period: Period, now: datetime) -> None:
    """Publish a corrected table again once its approval is final. The caller checks the right."""
    is_final = not list_provisional(session, period.cluster_id, period.year)
    is_approved = find_approval(session, period) is TableApproval.APPROVED
    if period.stage is Stage.LOCKED and is_approved and is_final:
        stage_changes.publish_table(session, me, period.id, now)
