"""A letter that is answered by one press becomes the chat's card, and so its own receipt."""

from sqlmodel import Session, select

from models.shared.messaging_tables import Card, Letter, PageLetter


def hand_letter_to_card(session: Session, card: Card, message_id: int) -> int:
    """Take a pressed message from its letter, which can then never rewrite it; return its id.

    Returns 0 if the letter keeps it: it stands above the card, is being edited, belongs to a
    thread, or also speaks of other duties.
    """
    if card.person_id is None or message_id <= (card.message_id or 0) or card.shown < card.wanted:
        return 0

    pressed = select(Letter).filter_by(
        person_id=card.person_id, chat_id=card.chat_id, message_id=message_id, held_until=None
    )
    letter = session.exec(pressed.with_for_update(skip_locked=True)).first()
    if letter is None or "thread" in letter.params or len(letter.tells) > 1:
        return 0

    if copy := session.exec(select(PageLetter).filter_by(letter_id=letter.id)).first():
        letter.chat_id = copy.chat_id  # her page still has to follow the answer
        letter.message_id = copy.id
    else:
        letter.message_id = None
    return message_id
