"""Send a ballot once more to the voters whose answer a polled Zalo bot may have lost."""

from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.people.outbox import enqueue_letters
from models.people.queries.chat_channels import list_chat_accounts
from models.people.tables import AddressKind
from models.shared.channel_status import Receiving, load_proof
from models.shared.messaging_tables import NOT_NOTIFIED, Letter
from models.voting.queries.running.ballot_letters import map_ballot_letters
from models.voting.queries.running.interruptions import (
    ENDS_BY_CLOCK,
    list_missing_units,
    list_voters,
)
from models.voting.tables import Motion, ReviewSession

BEFORE_END = timedelta(minutes=30)
RECENT = timedelta(hours=2)
"""Whoever has had her ballot within this time before then is spared."""


def send_last_ballots(session: Session, now: datetime) -> None:
    """Queue the ballots of the remote votes that end within half an hour.

    Who: the scheduler, in any process. Repeating it changes nothing.
    """
    ending = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ENDS_BY_CLOCK, col(ReviewSession.meeting_id).is_(None))
        .where(col(Motion.closes_at) > now, col(Motion.closes_at) <= now + BEFORE_END)
    )
    motions = session.exec(ending.order_by(col(Motion.id))).all()
    if motions and load_proof(session, AddressKind.ZALO_BOT).receiving == Receiving.POLLING:
        for motion in motions:
            _send_last_ballot(session, motion, now)


def _send_last_ballot(session: Session, motion: Motion, now: datetime) -> None:
    recent_from = (motion.closes_at or now) - BEFORE_END - RECENT
    if motion.opened_at is None or motion.opened_at >= recent_from:
        return

    missing = list_voters(list_missing_units(session, motion, now))
    accounts = list_chat_accounts(session, missing, [AddressKind.ZALO_BOT])
    people = sorted({account.person_id for account in accounts})
    letters = map_ballot_letters(session, motion, people)
    due = [
        person_id
        for person_id in people
        if not any(_is_recent(letter, recent_from) for letter in letters.get(person_id, ()))
    ]
    key = f"{motion.session_id}:{motion.opening}:last:{motion.closes_at:%Y%m%dT%H%M%S}"
    about = {"agenda": motion.session_id, "opening": motion.opening}
    enqueue_letters(session, now, "ballot-remind", key, due, **about)


def _is_recent(letter: Letter, recent_from: datetime) -> bool:
    """Say whether a letter has reached its reader lately, or is about to."""
    moment = letter.sent_at or letter.not_before
    return (
        letter.error != NOT_NOTIFIED and recent_from <= moment <= recent_from + RECENT + BEFORE_END
    )
