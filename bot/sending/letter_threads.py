"""Letters of one thread share a message: a later letter edits it, or is sent in its place.

A letter's parameters say how:

- `thread` names the thread.
- `edits_within`: it takes over the thread's message if that came less than so many seconds ago.
- `warns`: its reader must be alerted. An edit makes no sound, so the thread's next letter that
  has `edits_within` is sent anew, and the earlier message is deleted.
- `notify_within`: after an edit, or if it is silent, mail and Zalo tell of it within so many
  seconds, together with whatever else they have to tell by then.

The sender keeps its own notes there: `alerted_at`, `warned_up_to` and `replaces`.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from bot.sending.page_letters import find_page_letter_id
from models.shared.messaging_tables import Letter, PageLetter


@dataclass(frozen=True, slots=True)
class Thread:
    """What a letter finds in its thread before it is rendered."""

    earlier: Letter | None
    """The letter that holds the thread's message, or is being sent."""
    last_warning: int
    """The id of the newest letter that `warns`, sent or not; 0 if there is none."""


class ThreadLockedError(Exception):
    """Another transaction is changing the letter that holds a thread's message."""


def lock_thread(session: Session, letter: Letter) -> Thread | None:
    """Lock the earlier letter of this letter's thread; None if it has no message to take over.

    Raises ThreadLockedError instead of waiting: the caller holds other letters, which whoever
    holds this one may need next.
    """
    if "edits_within" not in letter.params or letter.message_id:
        return None
    in_thread = (
        Letter.person_id == letter.person_id,
        col(Letter.params)["thread"].as_string() == letter.params["thread"],
    )
    earlier_id = session.exec(
        select(Letter.id)
        .where(*in_thread, Letter.id != letter.id)
        .where(col(Letter.message_id).is_not(None) | col(Letter.held_until).is_not(None))
        .order_by(col(Letter.id).desc())
        .limit(1)
    ).first()
    earlier = _lock_without_waiting(session, earlier_id) if earlier_id else None
    warnings = select(Letter.id).where(*in_thread, col(Letter.params)["warns"].as_boolean())
    return Thread(earlier, max(session.exec(warnings).all(), default=0))


def _lock_without_waiting(session: Session, letter_id: int) -> Letter:
    query = select(Letter).filter_by(id=letter_id).with_for_update(skip_locked=True)
    letter = session.exec(query).first()
    if letter is None:
        raise ThreadLockedError
    return letter


def take_over_message(session: Session, letter: Letter, thread: Thread, now: datetime) -> None:
    """Move a recent message to a letter, so that the earlier one can never rewrite it."""
    earlier = thread.earlier
    letter.params = {**letter.params, "warned_up_to": thread.last_warning}
    if earlier is None or not earlier.message_id:
        return
    alerted_at = earlier.sent_at or earlier.made_at
    if "alerted_at" in earlier.params:
        alerted_at = datetime.fromisoformat(earlier.params["alerted_at"])
    if now - alerted_at >= timedelta(seconds=letter.params["edits_within"]):
        return
    if thread.last_warning > earlier.params.get("warned_up_to", 0):
        letter.params = {**letter.params, "replaces": [earlier.chat_id, earlier.message_id]}
        session.execute(delete(PageLetter).filter_by(letter_id=earlier.id))
    else:
        letter.params = {**letter.params, "alerted_at": alerted_at.isoformat()}
        letter.chat_id = earlier.chat_id
        letter.message_id = earlier.message_id
        _take_over_page_letter(session, letter, earlier, now)
    earlier.message_id = None
    earlier.open = False
    earlier.stale = False


def _take_over_page_letter(
    session: Session, letter: Letter, earlier: Letter, now: datetime
) -> None:
    if find_page_letter_id(session, letter.id):  # it has stood there since the quiet hours
        session.execute(delete(PageLetter).filter_by(letter_id=earlier.id))
        return

    taken = update(PageLetter).filter_by(letter_id=earlier.id)
    session.execute(taken.values(letter_id=letter.id, made_at=now, seen_at=None))


def get_replaced_message(letter: Letter, chat_id: int) -> int:
    """Return the message of this chat that is deleted once the letter is sent; 0 if none."""
    chat, message = letter.params.get("replaces", (0, 0))
    return int(message) if chat == chat_id else 0
