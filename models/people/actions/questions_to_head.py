"""Pass a question to a cluster's head, and bring the reply back."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, row_for, seat_in
from models.people.outbox import enqueue_daytime_letters, invalidate_screens
from models.people.queries.members import office_people
from models.people.refusals import AlreadyReplied, NobodyToAsk, TooManyInquiries
from models.people.tables import Inquiry, Office
from models.shared.dates import local_date
from models.shared.text import many_lines
from models.shared.topic_names import cluster_topic

WAITING_AT_MOST = 5


def ask_head(session: Session, me: Actor, cluster_id: int, text: str, now: datetime) -> int:
    """Send a question to the head's people, and return its id; the same one is sent once.

    Raises NobodyToAsk, TooManyInquiries, and what `many_lines` raises.
    """
    seat = seat_in(me, cluster_id)
    text = many_lines(text)
    heads = set(office_people(session, cluster_id, local_date(now), Office.HEAD)) - {me.person_id}
    if not heads:
        raise NobodyToAsk
    mine = select(Inquiry).where(
        Inquiry.cluster_id == cluster_id, Inquiry.person_id == me.person_id
    )
    waiting = session.exec(mine.where(col(Inquiry.replied_at).is_(None))).all()
    if same := next((inquiry.id for inquiry in waiting if inquiry.text == text), None):
        return same
    if len(waiting) >= WAITING_AT_MOST:
        raise TooManyInquiries(WAITING_AT_MOST)
    row = Inquiry(
        cluster_id=cluster_id, unit_id=seat.unit_id, person_id=me.person_id, text=text, at=now
    )
    session.add(row)
    session.flush()  # the letters name its id
    enqueue_daytime_letters(session, now, "inquiry", _name_letter(row), heads, inquiry=row.id)
    return row.id


def reply_to(session: Session, me: Actor, inquiry_id: int, text: str, now: datetime) -> None:
    """Send the head's reply to the asker. Raises AlreadyReplied if another one was sent."""
    row = row_for(session, me, Inquiry, inquiry_id, Right.RUN, lock=True)
    text = many_lines(text)
    if row.replied_at is not None:
        if row.reply != text:
            raise AlreadyReplied
        return
    row.reply = text
    row.replied_by = me.person_id
    row.replied_at = now
    enqueue_daytime_letters(
        session, now, "inquiry-reply", _name_letter(row), [row.person_id], inquiry=row.id
    )
    invalidate_screens(session, cluster_topic(row.cluster_id), but=me.chat)


def _name_letter(row: Inquiry) -> str:
    """Build a letter's key; the id alone could repeat, as SQLite reuses a deleted last id."""
    return f"{row.id}:{row.person_id}"
