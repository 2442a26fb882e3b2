"""Let the people in the room confirm somebody who has come in place of a unit's leader."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.meetings.rules import is_among_guests
from models.meetings.tables import Meeting, Presence
from models.people.actions.consent import widen_request
from models.people.queries.consent import is_administrator, list_waiting
from models.people.queries.members import Speaker, list_representatives
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest, Role
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date


def put_requests_to_hall(session: Session, meeting: Meeting, now: datetime) -> None:
    """Bring up to date who in the room may confirm the attendees that wait to join.

    Who: the action that made a request or changed the roll call. Does: writes to those who are new
    to a request; twice changes nothing.
    """
    waiting = list_waiting(session, meeting.cluster_id, now)
    requests = [request for request in waiting if request.kind is ConsentKind.TAKE]
    if not requests:
        return
    session.flush()  # the stays are read with the caller's change
    query = select(Presence).filter_by(meeting_id=meeting.id, left_at=None)
    stays = {stay.unit_id: stay for stay in session.exec(query)}
    people = list_representatives(session, meeting.cluster_id, get_local_date(now))
    known = _list_known_before(session, meeting, people)
    present = {
        person.person_id
        for person in people
        if person.person_id in known and _is_in_room(person, stays.get(person.unit_id or 0))
    }
    for request in requests:
        is_open = _is_of_attendee(session, request, people, stays.get(request.units[0]))
        widen_request(session, request, present if is_open else set(), now)


def _list_known_before(session: Session, meeting: Meeting, people: Sequence[Speaker]) -> set[int]:
    """List who had joined before the roll call; the chair could be a later one herself."""
    newcomers = (
        select(Audit.person_id)
        .where(Audit.cluster_id == meeting.cluster_id, Audit.verb == audit_verbs.SEAT_TAKEN)
        .group_by(col(Audit.person_id))
        .having(func.min(Audit.at) >= meeting.roll_opened_at)
    )
    return {person.person_id for person in people if person.joined} - {*session.exec(newcomers)}


def _is_in_room(person: Speaker, stay: Presence | None) -> bool:
    if stay is None:
        return False
    if not stay.name:
        return person.role == Role.LEADER
    return stay.person_id == person.person_id or is_among_guests(person.name, stay.name)


def _is_of_attendee(
    session: Session, request: ConsentRequest, people: Sequence[Speaker], stay: Presence | None
) -> bool:
    """Say whether a request only adds an attendee, who has no other seat, beside the leader."""
    seat = next((person for person in people if person.mandate_id == request.mandate_id), None)
    if stay is None or seat is None or seat.role == Role.LEADER:
        return False
    if request.details["replaces"] or request.details.get("returns"):
        return False
    if any(person.person_id == request.person_id for person in people):
        return False
    attends = seat.role == Role.SUBSTITUTE or is_among_guests(seat.name, stay.name)
    return attends and not is_administrator(session, request.asked_by)
