"""Bring in somebody who has come to a meeting unannounced, in place of a unit's leader."""

from datetime import datetime
from random import Random

from sqlmodel import Session

from models.meetings.actions.attendee_names import correct_attendee_name
from models.meetings.actions.rollcall import lock_ongoing_meeting, mark_unit_present, name_guest
from models.meetings.actions.stand_in_consent import put_requests_to_hall
from models.meetings.queries.rollcall import list_stays
from models.meetings.rules import is_among_guests
from models.people.access import Actor, Right, require_right
from models.people.actions.consent import ask_consent
from models.people.actions.mandates import create_invitation, create_seat
from models.people.actions.person_names import read_name
from models.people.outbox import invalidate_screens
from models.people.queries.members import find_namesake, list_representatives
from models.people.rules.consent import ConsentKind, SeatChange
from models.people.tables import Cluster, ConsentRequest, Role
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.conferences.vote_auto_open import make_opening_topic
from models.voting.queries.preparing.agenda import find_running_meeting


def invite_stand_in(
    session: Session,
    me: Actor,
    meeting_id: int,
    unit_id: int,
    typed: str,
    now: datetime,
    rng: Random,
) -> tuple[int, str]:
    """Put somebody on the roll call for a unit; return the seat, and a code unless they joined.

    Who: its year's head. When: the roll call has been opened. Does: notes the unit as present,
    and adds this name to those who attend for it; adds a substitute's seat unless the unit has
    somebody of that name. The code needs consent like any other of the head's. Refuses: NotForYou,
    and as `mark_unit_present` and `name_guest`.
    """
    cluster_id = lock_ongoing_meeting(session, me, meeting_id, Right.RUN).cluster_id
    today = get_local_date(now)
    name = read_name(typed)
    earlier = sum(stay.unit_id == unit_id for stay in list_stays(session, meeting_id))
    mark_unit_present(session, me, meeting_id, unit_id, earlier, now)
    *_, stay = (stay for stay in list_stays(session, meeting_id) if stay.unit_id == unit_id)
    people = list_representatives(session, cluster_id, today, unit_id=unit_id)
    known = find_namesake(people, name)
    if known and known.role == Role.LEADER and not known.joined:
        require_right(me, cluster_id, Right.INVITE)  # an outgoing head seats no leader
    name = known.name if known else name
    if not is_among_guests(name, stay.name):
        name_guest(session, me, meeting_id, stay.id, name, now, more=True)
    if known and known.joined:
        return known.mandate_id, ""
    cluster = session.get_one(Cluster, cluster_id)
    mandate_id = (
        known.mandate_id
        if known
        else create_seat(session, me, cluster, unit_id, name, Role.SUBSTITUTE, now, today)
    )
    return mandate_id, create_invitation(session, None, mandate_id, now, rng, made_by=me.person_id)


def correct_stand_in_name(
    session: Session,
    me: Actor,
    meeting_id: int,
    unit_id: int,
    old_name: str,
    typed: str,
    now: datetime,
) -> None:
    """Correct the name of a unit's substitute who has not joined, on the seat and the roll call.

    Who: the cluster's head. Anybody else's name stays. Refuses: as `lock_ongoing_meeting` and
    `correct_attendee_name`.
    """
    cluster_id = lock_ongoing_meeting(session, me, meeting_id, Right.RUN).cluster_id
    known = find_namesake(
        list_representatives(session, cluster_id, get_local_date(now), unit_id=unit_id), old_name
    )
    if known and known.role == Role.SUBSTITUTE and not known.joined:
        correct_attendee_name(session, me, known.person_id, typed, now)


def ask_consent_in_hall(session: Session, change: SeatChange, now: datetime) -> ConsentRequest:
    """Ask for consent; during a meeting, a newcomer's request also comes up in the room.

    Who: whoever was refused with ConsentNeeded. Does: as `ask_consent` and `put_requests_to_hall`.
    """
    request = ask_consent(session, change, now)
    if change.kind is ConsentKind.TAKE:
        invalidate_screens(session, make_cluster_topic(change.cluster_id))
    if change.kind is ConsentKind.TAKE and (
        meeting := find_running_meeting(session, change.cluster_id, now)
    ):
        put_requests_to_hall(session, meeting, now)
        invalidate_screens(session, make_opening_topic(change.cluster_id))
    return request
