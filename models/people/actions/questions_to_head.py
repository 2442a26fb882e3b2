"""Pass a question to a cluster's head, and bring the reply back."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, get_seat, holds_right, load_row
from models.people.outbox import enqueue_daytime_letters, invalidate_screens
from models.people.queries.lost_people import list_head_or_deputy_people
from models.people.queries.questions_to_head import make_letter_key, may_reply
from models.people.refusals import AlreadyReplied, NobodyToAsk, NotForYou, TooManyInquiries
from models.people.tables import Inquiry, Office
from models.shared.dates import get_local_date
from models.shared.duties import make_duties_topic
from models.shared.text import clean_lines
from models.shared.topic_names import make_cluster_topic

WAITING_AT_MOST = 5


def ask_head(
    session: Session,
    me: Actor,
    cluster_id: int,
    text: str,
    now: datetime,
    *,
    is_remark: bool = False,
) -> int:
    """Send a question to the head's people, and return its id; the same one is sent once.

    If nothing reaches them, the deputy's other people get it, if there are any. A remark is no
    task of hers. Raises NobodyToAsk, TooManyInquiries, and what `clean_lines` raises.
    """
    seat = get_seat(me, cluster_id)
    text = clean_lines(text)
    heads = list_head_or_deputy_people(session, cluster_id, get_local_date(now), but=me.person_id)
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
        cluster_id=cluster_id,
        unit_id=seat.unit_id,
        person_id=me.person_id,
        text=text,
        at=now,
        is_remark=is_remark,
    )
    session.add(row)
    session.flush()  # the letters name its id
    enqueue_daytime_letters(session, now, "inquiry", make_letter_key(row), heads, inquiry=row.id)
    invalidate_screens(
        session, make_cluster_topic(cluster_id), make_duties_topic(cluster_id), but=me.chat
    )
    return row.id


def reply_to_inquiry(
    session: Session, me: Actor, inquiry_id: int, text: str, now: datetime
) -> None:
    """Send the reply to the asker. Raises NotForYou, and AlreadyReplied if another was sent."""
    row = load_row(session, me, Inquiry, inquiry_id, lock=True)
    if not may_reply(session, me, inquiry_id):
        raise NotForYou
    text = clean_lines(text)
    if row.replied_at is not None:
        if row.reply != text:
            raise AlreadyReplied
        return
    row.reply = text
    row.replied_by = me.person_id
    row.replied_at = now
    office = Office.HEAD if holds_right(me, row.cluster_id, Right.RUN) else Office.DEPUTY
    facts = {"inquiry": row.id, "office": office.value}
    key = make_letter_key(row)
    enqueue_daytime_letters(session, now, "inquiry-reply", key, [row.person_id], **facts)
    invalidate_screens(
        session, make_cluster_topic(row.cluster_id), make_duties_topic(row.cluster_id), but=me.chat
    )
