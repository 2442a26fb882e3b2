"""Letters of one thread share a message: a later letter edits it, and alerts nobody.

A letter names its thread in the parameter `thread`. It takes over the thread's message if that
alerted its reader less than `edits_within` seconds ago.
"""

from datetime import datetime, timedelta

from sqlalchemy import update
from sqlmodel import Session, col, select

from models.shared.post import Letter, PageLetter


def find_earlier_letter(session: Session, letter: Letter) -> Letter | None:
    """Lock the letter that holds the message of this letter's thread, or is being sent."""
    if not letter.params.get("edits_within") or letter.message_id:
        return None
    return session.exec(
        select(Letter)
        .where(Letter.person_id == letter.person_id, Letter.id != letter.id)
        .where(col(Letter.params)["thread"].as_string() == letter.params["thread"])
        .where(col(Letter.message_id).is_not(None) | col(Letter.held_until).is_not(None))
        .order_by(col(Letter.id).desc())
        .limit(1)
        .with_for_update()
    ).first()


def take_over_message(session: Session, letter: Letter, earlier: Letter, now: datetime) -> None:
    """Move a recent message to a letter, so that the earlier one can never rewrite it."""
    if not earlier.message_id:
        return
    alerted_at = earlier.sent_at or earlier.made_at
    if "alerted_at" in earlier.params:
        alerted_at = datetime.fromisoformat(earlier.params["alerted_at"])
    if now - alerted_at > timedelta(seconds=letter.params["edits_within"]):
        return
    letter.params = {**letter.params, "alerted_at": alerted_at.isoformat()}
    letter.chat_id, letter.message_id = earlier.chat_id, earlier.message_id
    earlier.message_id, earlier.open, earlier.stale = None, False, False
    session.execute(
        update(PageLetter)
        .where(col(PageLetter.letter_id) == earlier.id)
        .values(letter_id=letter.id, made_at=now)
    )
