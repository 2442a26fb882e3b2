"""Which votes a person's typed answer could be meant for."""

from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, and_, bindparam
from sqlmodel import Session, col, select

from models.people.access import Actor
from models.shared.messaging_tables import Card, Letter, PageLetter
from models.shared.tables import CLUSTERS
from models.voting.queries.running.open_votes import load_opening_progress
from models.voting.tables import Elector, Motion, MotionState

CALLS = ("ballot-open", "ballot-remind", "ballot-again")
"""The kinds of letter that ask for a vote."""
JUST_ENDED = timedelta(minutes=10)
"""For so long after a vote's end, an answer may still be meant for it."""
_ASKED = (
    select(Motion.id)
    .where(col(Motion.cluster_id).in_(CLUSTERS))
    .where((col(Motion.state) == MotionState.OPEN) | (col(Motion.closed_at) > bindparam("since")))
    .join(Elector, col(Elector.motion_id) == Motion.id)
    .where(col(Elector.person_id) == bindparam("person"))
    .order_by(col(Motion.opened_at).desc(), col(Motion.id))
)


def list_asked_votes(session: Session, me: Actor, now: datetime) -> list[int]:
    """List the actor's votes that are open or have just ended, the newest first."""
    clusters = [seat.cluster_id for seat in me.seats]
    values = {"clusters": clusters, "since": now - JUST_ENDED, "person": me.person_id}
    return list(dict.fromkeys(session.scalars(_ASKED, values)))


def find_unanswered_letter(
    session: Session, me: Actor, chat_id: int, now: datetime, message_id: int
) -> Letter | None:
    """Return the last letter that was sent since the actor used a chat, if any.

    With the id of her Telegram message, only the letters above that message count.
    """
    used_at = select(Card.used_at).where(Card.chat_id == chat_id).scalar_subquery()
    is_earlier = _stands_above(chat_id, message_id) if message_id else col(Letter.sent_at) <= now
    query = (
        select(Letter)
        .where(Letter.person_id == me.person_id, col(Letter.sent_at) >= used_at, is_earlier)
        .order_by(col(Letter.sent_at).desc(), col(Letter.id).desc())
        .limit(1)
    )
    return session.exec(query).first()


def _stands_above(chat_id: int, message_id: int) -> ColumnElement[bool]:
    return and_(col(Letter.chat_id) == chat_id, col(Letter.message_id) < message_id)


def is_call_above_message(
    session: Session, me: Actor, motion_id: int, chat_id: int, message_id: int
) -> bool:
    """Say whether a letter had called the actor to a vote before she wrote a Telegram message."""
    motion = session.get_one(Motion, motion_id)
    query = select(Letter.id).where(
        Letter.person_id == me.person_id,
        col(Letter.kind).in_(CALLS),
        col(Letter.params)["agenda"].as_integer() == motion.session_id,
        col(Letter.params)["opening"].as_integer() == motion.opening,
        _stands_above(chat_id, message_id),
    )
    return session.exec(query).first() is not None


def is_card_above_message(session: Session, chat_id: int, message_id: int) -> bool:
    """Say whether a Telegram chat's current screen was sent before a message was written there."""
    card = session.get_one(Card, chat_id)
    is_sent = card.made >= card.fresh_from
    return is_sent and card.message_id is not None and card.message_id < message_id


def is_last_letter_unseen(session: Session, chat_id: int) -> bool:
    """Say whether the newest letter of a page has not been on screen yet."""
    query = (
        select(PageLetter)
        .where(PageLetter.chat_id == chat_id)
        .order_by(col(PageLetter.made_at).desc(), col(PageLetter.id).desc())
        .limit(1)
    )
    letter = session.exec(query).first()
    return letter is not None and letter.seen_at is None


def find_letter_of_message(
    session: Session, me: Actor, chat_id: int, message_id: int
) -> Letter | None:
    """Return the actor's letter that a message of a chat shows, if it shows one."""
    query = select(Letter).filter_by(person_id=me.person_id, chat_id=chat_id, message_id=message_id)
    return session.exec(query.order_by(col(Letter.id).desc())).first()


def list_votes_of_message(
    session: Session, me: Actor, chat_id: int, message_id: int, now: datetime
) -> list[int]:
    """List the votes to which a message has called the actor; none for any other message."""
    letter = find_letter_of_message(session, me, chat_id, message_id)
    if letter is None or letter.kind not in CALLS:
        return []
    votes = load_opening_progress(session, letter.params["agenda"], letter.params["opening"], now)
    return [vote.motion_id for vote in votes]
