"""What other people did in a unit's name in the counted votes of the last year."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.voting.queries.outcome.results import find_confirmed_slips
from models.voting.tables import (
    IS_ENTERED,
    Elector,
    HandCheck,
    Motion,
    MotionState,
    OpenVote,
    PaperCount,
    Turnout,
)

LOOK_BACK = timedelta(days=365)


@dataclass(frozen=True, slots=True)
class PastVote:
    """A counted vote in which somebody acted for the unit. It holds no choice."""

    motion_id: int
    title: str
    round: int
    closed_at: datetime
    has_voted: bool
    has_witnessed: bool
    has_counted: bool


def list_past_votes(
    session: Session, cluster_id: int, unit_id: int, person_id: int, now: datetime
) -> list[PastVote]:
    """List the votes that anybody but this person cast, witnessed or counted for a unit.

    Witnessed and counted votes come first, as they vouch for other units too; within each group,
    the newest first.
    """
    named = select(OpenVote.motion_id).where(
        OpenVote.unit_id == unit_id, OpenVote.person_id != person_id, ~IS_ENTERED
    )
    secret = (
        select(Turnout.motion_id)
        .join(Elector, col(Elector.motion_id) == Turnout.motion_id)
        .where(Turnout.unit_id == unit_id, Elector.unit_id == unit_id)
        .where(Elector.person_id != person_id)
    )
    witness = select(HandCheck.motion_id).where(
        HandCheck.witness_unit_id == unit_id, HandCheck.witness_id != person_id
    )
    teller = select(PaperCount.motion_id).where(
        PaperCount.unit_id == unit_id, PaperCount.person_id != person_id
    )
    voted = {*session.exec(named), *session.exec(secret)}
    with_count = set(session.exec(teller))
    confirmed = find_confirmed_slips(session, with_count)
    witnessed = confirmed.union(session.exec(witness))
    counted = with_count - confirmed
    motions = select(Motion).where(
        Motion.cluster_id == cluster_id,
        Motion.state == MotionState.CLOSED,
        col(Motion.closed_at) > now - LOOK_BACK,
        col(Motion.id).in_(voted | witnessed | counted),
    )
    votes = [
        PastVote(
            motion.id,
            motion.title,
            motion.round,
            motion.closed_at or now,
            has_voted=motion.id in voted,
            has_witnessed=motion.id in witnessed,
            has_counted=motion.id in counted,
        )
        for motion in session.exec(motions.order_by(col(Motion.closed_at).desc(), col(Motion.id)))
    ]
    return sorted(votes, key=lambda vote: not (vote.has_witnessed or vote.has_counted))
