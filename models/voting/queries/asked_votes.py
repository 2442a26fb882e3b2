"""Which votes a person's typed answer could be meant for."""

from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.shared.messaging_tables import Card, Letter
from models.voting.tables import Elector, Motion, MotionState

JUST_ENDED = timedelta(minutes=10)
"""For so long after a vote's end, an answer may still be meant for it."""


def list_asked_votes(session: Session, me: Actor, now: datetime) -> list[int]:
    """List the actor's votes that are open or have just ended, the newest first."""
    query = (
        select(Motion.id)
        .where(col(Motion.cluster_id).in_([seat.cluster_id for seat in me.seats]))
        .where((col(Motion.state) == MotionState.OPEN) | (col(Motion.closed_at) > now - JUST_ENDED))
        .join(Elector, col(Elector.motion_id) == Motion.id)
        .where(Elector.person_id == me.person_id)
        .order_by(col(Motion.opened_at).desc(), col(Motion.id))
    )
    return list(dict.fromkeys(session.exec(query)))


def find_unanswered_letter_kind(session: Session, me: Actor, chat_id: int, now: datetime) -> str:
    """Return the kind of the last letter sent since the actor used a chat; empty if none was."""
    used_at = select(Card.used_at).where(Card.chat_id == chat_id).scalar_subquery()
    query = (
        select(Letter.kind)
        .where(Letter.person_id == me.person_id, col(Letter.sent_at).between(used_at, now))
        .order_by(col(Letter.sent_at).desc(), col(Letter.id).desc())
        .limit(1)
    )
    return session.exec(query).first() or ""
