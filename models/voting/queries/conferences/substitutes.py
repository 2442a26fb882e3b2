"""What an answer to an invitation means for the unit's vote."""

from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from models.meetings.queries.meeting import InvitedUnit
from models.meetings.tables import Meeting, Reply
from models.people.queries.consent import list_waiting
from models.people.queries.members import Speaker, find_namesake, list_representatives
from models.people.queries.seats import name_person
from models.people.tables import Role
from models.shared.dates import get_local_date
from models.voting.queries.conferences.substitute_seats import find_delegate_seat
from models.voting.queries.motion import find_proxies
from models.voting.queries.preparing.agenda import find_meeting_session


def add_proxy(
    session: Session, meeting: Meeting, invitee: InvitedUnit, now: datetime
) -> InvitedUnit:
    """Add who votes for a unit that sends a substitute, and whether the substitute must join."""
    if invitee.reply is not Reply.SUBSTITUTE:
        return invitee
    review = find_meeting_session(session, meeting.id)
    proxies = find_proxies(session, review, now) if review else {}
    proxy_id = proxies.get(invitee.unit_id, invitee.proxy_id)
    people = list_representatives(
        session, meeting.cluster_id, get_local_date(now), unit_id=invitee.unit_id
    )
    delegate = find_namesake(people, invitee.delegate)
    is_known = bool(delegate and (delegate.joined or delegate.role == Role.LEADER))
    has_other_proxy = proxy_id not in (None, delegate and delegate.person_id)
    is_waiting = bool(delegate and not is_known and _is_claimed(session, meeting, delegate, now))
    renamable = find_renamable_delegate(session, meeting, invitee.unit_id, invitee.delegate, now)
    return replace(
        invitee,
        proxy_name=name_person(session, proxy_id) if proxy_id else "",
        delegate_needs_code=not (is_known or has_other_proxy or is_waiting),
        delegate_is_waiting=is_waiting,
        delegate_is_renamable=renamable is not None,
    )


def find_renamable_delegate(
    session: Session, meeting: Meeting, unit_id: int, name: str, now: datetime
) -> Speaker | None:
    """Find the seat that was made for a unit's substitute, if nobody holds or has claimed it."""
    seat = find_delegate_seat(session, meeting, unit_id, get_local_date(now))
    if seat is None or seat.joined or _is_claimed(session, meeting, seat, now):
        return None
    return find_namesake([seat], name)


def _is_claimed(session: Session, meeting: Meeting, seat: Speaker, now: datetime) -> bool:
    requests = list_waiting(session, meeting.cluster_id, now)
    return any(request.mandate_id == seat.mandate_id for request in requests)
