"""Who took part in a vote that has ended without a result."""

from sqlmodel import Session, col, select

from models.shared.audit import Audit
from models.shared.audit_verbs import HAND_ENTERED, MOTION_VOIDED, PAPER_COUNTED
from models.voting.rules.motion import VotingForm
from models.voting.tables import BY_HEAD, Motion, MotionState, OpenVote


def find_void_turnout(session: Session, motion: Motion) -> frozenset[int] | None:
    """Return the units that had voted when a vote became void.

    It is unknown on paper, and for a secret vote that ended under version 0.9.0 or earlier.
    """
    if motion.form is VotingForm.PAPER:
        return None
    if motion.form is VotingForm.OPEN:
        return frozenset(session.exec(select(OpenVote.unit_id).filter_by(motion_id=motion.id)))

    logged = select(Audit).filter_by(thing=f"motion:{motion.id}", verb=MOTION_VOIDED)
    entry = session.exec(logged).first()
    return frozenset(entry.new) if entry else None


def has_asked_units(session: Session, motion: Motion) -> bool:
    """Say whether a motion was opened, and not cancelled before its first ballot.

    From then on, its matter is settled only by a passed vote or a second office. That holds for a
    score table, a year's honours, an office and a year's criteria alike.
    """
    if not motion.void_why.startswith(BY_HEAD):
        return motion.state is not MotionState.DRAFT
    if find_void_turnout(session, motion):
        return True

    # The log also has the hands and counts that were removed before the cancelling.
    entered = select(Audit.id).where(
        Audit.thing == f"motion:{motion.id}", col(Audit.verb).in_((HAND_ENTERED, PAPER_COUNTED))
    )
    return session.exec(entered).first() is not None
