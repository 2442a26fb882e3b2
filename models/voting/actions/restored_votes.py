"""Stop the votes that were open in a restored backup.

They may have got more ballots since, and even a result, so none of them is ever counted.
"""

from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.people.outbox import enqueue_daytime_letters, recheck_reminders
from models.voting.actions.open_votes import invalidate_motion_screens
from models.voting.queries.running.interruptions import list_vote_heads
from models.voting.tables import RESTORED, Envelope, Motion, MotionState


def stop_restored_votes(session: Session, now: datetime) -> list[Motion]:
    """Stop all open votes, ask their heads to repeat or cancel them, and return them.

    Who: the operator, while restoring a backup. The envelopes that an earlier version's backup
    holds are deleted, since no backup holds the keys.
    """
    running = select(Motion).where(Motion.state == MotionState.OPEN).order_by(col(Motion.id))
    motions = list(session.exec(running))
    for motion in motions:
        motion.void_why = RESTORED
        motion.held_until = None
        motion.key_away_since = None
        motion.unheard_units = []
        session.execute(delete(Envelope).where(col(Envelope.motion_id) == motion.id))

        key = f"{motion.session_id}:{motion.opening}:{now.isoformat()}"
        heads = list_vote_heads(session, motion, now)
        enqueue_daytime_letters(session, now, "vote-interrupted", key, heads, motion=motion.id)
    invalidate_motion_screens(session, motions, by=None)
    for cluster_id in sorted({motion.cluster_id for motion in motions}):
        recheck_reminders(session, cluster_id, now)
    return motions
