"""Who of a unit is in the room in person. The roll call counts only units."""

from collections.abc import Mapping
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.queries.rollcall import list_stays
from models.meetings.rules import is_among_guests
from models.meetings.tables import Invitee, Meeting, Presence, is_after_last_day
from models.people.queries.members import list_review_speakers
from models.people.tables import Person
from models.shared.dates import get_local_date
from models.voting.queries.motion import map_meeting_voters
from models.voting.tables import ReviewSession


def find_people_in_room(session: Session, meeting: Meeting, now: datetime) -> set[int]:
    """Find the ids of the people whom the roll has at a meeting that is going on.

    A unit that was ticked in without a name counts as represented by its voter. After the meeting's
    last day the room is empty, even if nobody has closed the meeting.
    """
    if is_after_last_day(meeting, now):
        return set()

    stays = session.exec(select(Presence).filter_by(meeting_id=meeting.id, left_at=None))
    names = {stay.unit_id: stay.name for stay in stays}
    voters = map_meeting_voters(session, meeting, now)
    unnamed = {voter for unit_id, voter in voters.items() if names.get(unit_id) == ""}
    return unnamed | {
        person.person_id
        for person in list_review_speakers(session, meeting.cluster_id, get_local_date(now))
        if person.unit_id in names and is_among_guests(person.name, names[person.unit_id])
    }


def map_stays_of_others(
    session: Session, meeting_id: int, voters: Mapping[int, int], at: datetime
) -> dict[int, Presence]:
    """Map the units for which only others than their voter had come at a moment to that stay.

    A unit that was ticked in without a name counts as represented by its voter.
    """
    stays: dict[int, Presence] = {}
    for stay in list_stays(session, meeting_id):
        if stay.unit_id in voters and (stay.came_at <= at or stay.unit_id not in stays):
            stays[stay.unit_id] = stay
    named = {
        unit_id: stay
        for unit_id, stay in stays.items()
        if stay.name and stay.person_id != voters[unit_id]
    }
    if not named:
        return {}
    people = select(Person.id, Person.name).where(col(Person.id).in_(list(voters.values())))
    names = dict(session.exec(people).all())
    return {
        unit_id: stay
        for unit_id, stay in named.items()
        if not is_among_guests(names[voters[unit_id]], stay.name)
    }


def is_roll_taken(session: Session, meeting_id: int) -> bool:
    """Say whether the missing units count as absent: most were ticked in, or voting has begun."""
    invited = session.exec(select(Invitee.unit_id).filter_by(meeting_id=meeting_id)).all()
    stays = select(Presence.unit_id).filter_by(meeting_id=meeting_id, person_id=None)
    ticked = set(session.exec(stays))
    openings = session.exec(select(ReviewSession.openings).filter_by(meeting_id=meeting_id))
    return any(openings.all()) or 2 * len(ticked) > len(invited)
