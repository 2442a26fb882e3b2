"""Votes as a cluster's group sees them, and whose vote a press there is."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.tables import Cluster
from models.voting.queries.running.open_votes import OnRoll, VoteProgress, load_vote_progress
from models.voting.refusals import NotAnElector, NotJoined, OtherGroup, SeveralUnits
from models.voting.tables import Motion, MotionState, OpenVote, is_set_aside


def load_group_vote(session: Session, chat_id: int, motion_id: int, now: datetime) -> VoteProgress:
    """Load an opened vote of the cluster whose Telegram group this is. Raises OtherGroup."""
    motion = session.exec(
        select(Motion)
        .join(Cluster, col(Cluster.id) == Motion.cluster_id)
        .where(Motion.id == motion_id, Motion.state != MotionState.DRAFT)
        .where(Cluster.group_chat_id == chat_id)
    ).first()
    if motion is None:
        raise OtherGroup
    return load_vote_progress(session, [motion], now)[0]


def find_pressing_unit(person: Actor | None, vote: VoteProgress) -> OnRoll:
    """Return the one unit that a person's press can be meant for; `cast_vote` checks the right.

    Raises NotJoined, NotAnElector, and SeveralUnits for somebody who votes for more than one.
    """
    if person is None:
        raise NotJoined
    own = [unit for unit in vote.roll if unit.person_id == person.person_id and not unit.excluded]
    if len(own) > 1:
        raise SeveralUnits
    seats = {seat.unit_id for seat in person.seats if seat.cluster_id == vote.cluster_id}
    units = own or [unit for unit in vote.roll if unit.unit_id in seats]
    if not units:
        raise NotAnElector
    return units[0]


def find_vote_time(session: Session, motion_id: int, unit_id: int) -> datetime | None:
    """Return when a unit's named vote arrived; None if it has cast none."""
    query = select(OpenVote.at).where(OpenVote.motion_id == motion_id, OpenVote.unit_id == unit_id)
    return session.exec(query).first()


def list_own_marks(session: Session, motion_id: int, unit_id: int) -> list[str]:
    """List what a unit has marked by itself; nothing if its vote was entered for it."""
    vote = session.get(OpenVote, (motion_id, unit_id))
    return [*vote.marks] if vote and not (vote.hand or vote.written) else []


def find_last_counted_motion(session: Session, cluster_id: int) -> int | None:
    """Return the id of the cluster's motion that was counted last."""
    return session.exec(
        select(Motion.id)
        .where(Motion.cluster_id == cluster_id, Motion.state == MotionState.CLOSED)
        .order_by(col(Motion.closed_at).desc(), col(Motion.id).desc())
        .limit(1)
    ).first()


def find_last_ended_motion(session: Session, cluster_id: int) -> Motion | None:
    """Find the cluster's vote that ended last, with a result or void, and was not cancelled."""
    query = (
        select(Motion)
        .where(Motion.cluster_id == cluster_id, col(Motion.closed_at).is_not(None))
        .order_by(col(Motion.closed_at).desc(), col(Motion.id).desc())
    )
    return next((motion for motion in session.exec(query).all() if not is_set_aside(motion)), None)
