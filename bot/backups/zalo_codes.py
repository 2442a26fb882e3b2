"""Drops a backup's Zalo codes that may have been given to other questions since it was made."""

from sqlmodel import Session, select

from models.shared.messaging_tables import Card
from models.shared.restores import CODES_RESERVED_FOR, Restore


def drop_expired_codes(session: Session, restore: Restore) -> None:
    """Drop the questions whose codes' reservation may have run out in the lost time."""
    expired_until = (restore.at - CODES_RESERVED_FOR).timestamp()
    lost_from = restore.lost_from.timestamp()
    for card in session.exec(select(Card)).all():
        prompt = card.screen.get("zalo", {})
        questions = prompt.get("questions", {})
        kept = {
            letter: question
            for letter, question in questions.items()
            if (question.get("ended_at") or lost_from) > expired_until
        }
        if kept != questions:
            card.screen = {**card.screen, "zalo": {**prompt, "questions": kept}}
