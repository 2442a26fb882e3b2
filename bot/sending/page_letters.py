"""The letters that stand on their readers' pages."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import update
from sqlmodel import Session, col, select

from models.shared.messaging_tables import PageLetter
from models.shared.stored_screen import StoredScreen
from models.shared.tables import insert_new


def store_page_letter(
    session: Session, chat: int, letter_id: int, shown: StoredScreen, now: datetime
) -> None:
    """Put a letter on a page. One that is there already keeps its place, and gets this wording."""
    screen = dict(shown)
    is_new = insert_new(
        session, PageLetter, chat_id=chat, letter_id=letter_id, screen=screen, made_at=now
    )
    if not is_new:
        stored = update(PageLetter).where(col(PageLetter.letter_id) == letter_id)
        session.execute(stored.values(screen=screen))


def find_page_letter_id(session: Session, letter_id: int) -> int:
    """Return a letter's message id on its reader's page; 0 if it is not there."""
    return session.exec(select(PageLetter.id).where(PageLetter.letter_id == letter_id)).first() or 0


def mark_letters_seen(
    session: Session, chat: int, now: datetime, message_ids: Collection[int] | None = None
) -> None:
    """Note that these letters of a page, or else all of them, have been on screen."""
    unseen = update(PageLetter).filter_by(chat_id=chat, seen_at=None)
    if message_ids is not None:
        unseen = unseen.where(col(PageLetter.id).in_(message_ids))
    session.execute(unseen.values(seen_at=now))
