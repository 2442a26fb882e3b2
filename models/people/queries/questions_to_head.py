"""Questions to a cluster's head. Only the asker, the head and whoever was sent them read them."""

from dataclasses import dataclass
from datetime import date

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, get_seat, holds_right, load_row
from models.people.queries.members import map_unit_names
from models.people.refusals import NotForYou
from models.people.tables import Inquiry, Office, Person
from models.shared.messaging_tables import Letter

LISTED_AT_MOST = 30
AWAITS_REPLY = col(Inquiry.replied_at).is_(None) & ~col(Inquiry.is_remark)


@dataclass(frozen=True, slots=True)
class InquiryState:
    """A question with who asked it, and the reply if there is one."""

    inquiry_id: int
    cluster_id: int
    asker: str
    unit: str
    text: str
    reply: str


def make_letter_key(row: Inquiry) -> str:
    """Build a letter's key; the id alone could repeat, as SQLite reuses a deleted last id."""
    return f"{row.id}:{row.person_id}"


def may_reply(session: Session, me: Actor, inquiry_id: int) -> bool:
    """Say whether the actor is the head, or a deputy who got the question in her place."""
    row = load_row(session, me, Inquiry, inquiry_id)
    if holds_right(me, row.cluster_id, Right.RUN):
        return True
    if Office.DEPUTY not in get_seat(me, row.cluster_id).offices:
        return False
    letter = select(Letter.id).where(Letter.key == f"inquiry:{make_letter_key(row)}:{me.person_id}")
    return session.exec(letter).first() is not None


def load_inquiry(session: Session, me: Actor, inquiry_id: int, today: date) -> InquiryState:
    """Return a question that the actor asked or may answer. Raises NotForYou."""
    row = load_row(session, me, Inquiry, inquiry_id)
    if row.person_id != me.person_id and not may_reply(session, me, inquiry_id):
        raise NotForYou
    return _describe_inquiries(session, [row], today)[0]


def list_inquiries(session: Session, me: Actor, cluster_id: int, today: date) -> list[InquiryState]:
    """Return the actor's latest questions, or everybody's for the head; unanswered first."""
    get_seat(me, cluster_id)
    query = select(Inquiry).where(Inquiry.cluster_id == cluster_id)
    if not holds_right(me, cluster_id, Right.RUN):
        query = query.where(Inquiry.person_id == me.person_id)
    query = query.order_by(col(Inquiry.replied_at).is_not(None), col(Inquiry.id).desc())
    return _describe_inquiries(session, list(session.exec(query.limit(LISTED_AT_MOST))), today)


def _describe_inquiries(session: Session, rows: list[Inquiry], today: date) -> list[InquiryState]:
    units = map_unit_names(session, [row.unit_id for row in rows if row.unit_id], today)
    return [
        InquiryState(
            inquiry_id=row.id,
            cluster_id=row.cluster_id,
            asker=session.get_one(Person, row.person_id).name,
            unit=units[row.unit_id][1] if row.unit_id else "",
            text=row.text,
            reply=row.reply,
        )
        for row in rows
    ]
