"""The seat that exists only because an answer to an invitation names a substitute."""

from datetime import date

from sqlmodel import Session, col, select

from models.meetings.tables import Invitee, Meeting
from models.people.queries.members import Speaker, find_namesake, list_representatives
from models.people.tables import Mandate, Role
from models.shared.audit import Audit
from models.voting.tables import Elector, ReviewSession, Substitute

SEAT_MADE = "substitute-seated"
"""The verb under which a meeting's audit log keeps the id of such a seat."""


def find_delegate_seat(
    session: Session, meeting: Meeting, unit_id: int, today: date
) -> Speaker | None:
    """Find the seat that was last made for a unit's answer, unless it has another use by now."""
    made = select(Audit.new).where(
        Audit.thing == f"meeting:{meeting.id}", Audit.verb == SEAT_MADE, Audit.unit_id == unit_id
    )
    mandate_id = session.exec(made.order_by(col(Audit.id).desc())).first()
    if mandate_id is None:
        return None
    people = list_representatives(session, meeting.cluster_id, today, unit_id=unit_id)
    seat = next((person for person in people if person.mandate_id == mandate_id), None)
    if seat is None or seat.role != Role.SUBSTITUTE or _has_other_use(session, meeting, seat):
        return None
    return seat


def _has_other_use(session: Session, meeting: Meeting, seat: Speaker) -> bool:
    """Tell whether the holder had another seat, was on a vote's roll, or stands in elsewhere."""
    seats = select(Mandate).filter_by(person_id=seat.person_id, unit_id=seat.unit_id)
    if session.exec(seats.where(Mandate.role != Role.SUBSTITUTE)).first():
        return True  # this seat has replaced her own

    rolls = select(Elector).where(
        Elector.person_id == seat.person_id, Elector.unit_id == seat.unit_id
    )
    proxies = (
        select(Substitute)
        .join(ReviewSession, col(ReviewSession.id) == Substitute.session_id)
        .where(Substitute.person_id == seat.person_id, Substitute.unit_id == seat.unit_id)
        .where(col(ReviewSession.meeting_id).is_distinct_from(meeting.id))
    )
    if session.exec(rolls).first() or session.exec(proxies).first():
        return True
    answers = (
        select(Invitee)
        .join(Meeting, col(Meeting.id) == Invitee.meeting_id)
        .where(Meeting.cluster_id == meeting.cluster_id, col(Meeting.cancelled_at).is_(None))
        .where(Invitee.unit_id == seat.unit_id, Invitee.meeting_id != meeting.id)
    )
    return any(
        answer.proxy_id == seat.person_id or find_namesake([seat], answer.delegate)
        for answer in session.exec(answers).all()
    )
