"""The units that are at a meeting without the person who would cast their vote."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.rules import is_among_guests
from models.meetings.tables import Invitee, Meeting, Presence
from models.people.access import Actor
from models.people.queries.members import list_representatives, map_unit_names
from models.people.tables import Mandate, Role
from models.shared.dates import get_local_date


@dataclass(frozen=True, slots=True)
class AbsentVoter:
    """A unit for which only others than its voter are in the room."""

    meeting_id: int
    unit_id: int
    unit_name: str
    voter_name: str
    """Empty if the unit has no voter."""
    stay_id: int
    guests: str
    attendees: Mapping[int, str]
    """The names of the guests and new substitutes who have joined and so could vote, by id."""
    is_kept: bool
    """The leader has chosen to vote although she does not attend."""


def list_absent_voters(
    session: Session,
    me: Actor,
    meeting: Meeting,
    voters: Mapping[int, int],
    now: datetime,
    *,
    with_voterless: bool = False,
) -> list[AbsentVoter]:
    """List the units present whose voter is not. The actor, who chairs, counts as present.

    A unit ticked in without a name counts as represented by its voter, unless it was given a
    substitute on the day. One without a voter is listed only if somebody in the room could be it,
    or `with_voterless`.
    """
    new_seats = select(Mandate.id).where(
        Mandate.cluster_id == meeting.cluster_id,
        Mandate.role == Role.SUBSTITUTE,
        Mandate.from_on >= get_local_date(meeting.starts_at),
    )
    has_new_seat = new_seats.where(Mandate.unit_id == Presence.unit_id).exists()
    rows = session.exec(
        select(Presence, Invitee.leader_votes)
        .join(Invitee, col(Invitee.unit_id) == Presence.unit_id)
        .where(Presence.meeting_id == meeting.id, Invitee.meeting_id == meeting.id)
        .where(col(Presence.left_at).is_(None), (col(Presence.name) != "") | has_new_seat)
        .order_by(col(Presence.unit_id))
    ).all()
    doubtful = [
        (stay, is_kept)
        for stay, is_kept in rows
        if voters.get(stay.unit_id, 0) not in (stay.person_id, me.person_id)
    ]
    if not doubtful:
        return []
    today = get_local_date(now)
    people = [
        speaker
        for speaker in list_representatives(session, meeting.cluster_id, today)
        if speaker.joined
    ]
    names = {speaker.person_id: speaker.name for speaker in people}
    units = map_unit_names(session, [stay.unit_id for stay, _ in doubtful], today)
    new_seat_ids = set(session.exec(new_seats))
    absent = []
    for stay, is_kept in doubtful:
        voter = voters.get(stay.unit_id, 0)
        attendees = {
            speaker.person_id: speaker.name
            for speaker in people
            if speaker.unit_id == stay.unit_id
            and (is_among_guests(speaker.name, stay.name) or speaker.mandate_id in new_seat_ids)
        }
        if voter not in attendees and (attendees or ((voter or with_voterless) and stay.name)):
            absent.append(
                AbsentVoter(
                    meeting_id=meeting.id,
                    unit_id=stay.unit_id,
                    unit_name=units[stay.unit_id][1],
                    voter_name=names.get(voter, ""),
                    stay_id=stay.id,
                    guests=stay.name,
                    attendees=attendees,
                    is_kept=is_kept and bool(voter),
                )
            )
    return absent
