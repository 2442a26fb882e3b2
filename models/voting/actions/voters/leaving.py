"""Hold a successor back until the voter whom he replaces has voted."""

from datetime import datetime

from sqlmodel import Session

from models.people.outbox import enqueue_letters
from models.voting.queries.rolls.leaving_voters import WaitingHandover, find_waiting_handover


def hold_back_successor(
    session: Session, invitation_id: int, now: datetime
) -> WaitingHandover | None:
    """Return the handover for which an invitation has to wait; None if it can be used.

    Who: the holder of the code. Does: tells the voter, once for each motion.
    """
    waiting = find_waiting_handover(session, invitation_id, now)
    if waiting is None:
        return None

    key = f"{invitation_id}:{waiting.motion_id}"
    enqueue_letters(
        session, now, "successor-waits", key, [waiting.voter_id], invitation=invitation_id
    )
    return waiting
