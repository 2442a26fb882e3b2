"""Who is in the room for a unit that has not voted, but is not on the open vote's roll."""

from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import Presence
from models.people.access import Actor
from models.people.queries.members import map_unit_names
from models.people.queries.seats import name_person
from models.shared.dates import get_local_date
from models.voting.queries.conferences.absent_voters import list_absent_voters
from models.voting.queries.motion import map_meeting_voters
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.queries.running.full_turnout import HAS_VOTED
from models.voting.rules.motion import VotingForm, choose_method, read_options
from models.voting.rules.voting_method import allows_hands
from models.voting.tables import Elector, Motion, MotionState, ReviewSession


@dataclass(frozen=True, slots=True)
class Latecomer:
    """Somebody who could cast a unit's vote, had the voters not been fixed at the opening."""

    person_id: int
    name: str
    unit_id: int
    unit_name: str
    motion_id: int
    title: str
    can_raise_hand: bool


def list_latecomers(session: Session, me: Actor, cluster_id: int, now: datetime) -> list[Latecomer]:
    """List who has no ballot in the running meeting's open votes, once for each such vote."""
    meeting = find_running_meeting(session, cluster_id, now)
    if meeting is None:
        return []
    in_room = select(Presence.unit_id).filter_by(meeting_id=meeting.id, left_at=None)
    uncast = session.exec(
        select(Motion, Elector)
        .join(Elector, col(Elector.motion_id) == Motion.id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ReviewSession.meeting_id == meeting.id, Motion.state == MotionState.OPEN)
        .where(Motion.form != VotingForm.PAPER, col(Motion.closes_at) > now, ~HAS_VOTED)
        .where(col(Elector.excluded).is_(False), col(Elector.unit_id).in_(in_room))
        .order_by(col(Motion.place), col(Elector.unit_id))
    ).all()
    if not uncast:
        return []
    voters = map_meeting_voters(session, meeting, now)
    attendees = {unit_id: [person_id] for unit_id, person_id in voters.items()}
    for absent in list_absent_voters(session, me, meeting, voters, now):
        attendees[absent.unit_id] = [] if absent.is_kept else [*absent.attendees]
    return [
        _describe_latecomer(session, person_id, motion, elector.unit_id, now)
        for motion, elector in uncast
        for person_id in attendees.get(elector.unit_id, ())
        if person_id != elector.person_id
    ]


def _describe_latecomer(
    session: Session, person_id: int, motion: Motion, unit_id: int, now: datetime
) -> Latecomer:
    return Latecomer(
        person_id=person_id,
        name=name_person(session, person_id),
        unit_id=unit_id,
        unit_name=map_unit_names(session, [unit_id], get_local_date(now))[unit_id][1],
        motion_id=motion.id,
        title=motion.title,
        can_raise_hand=allows_hands(
            motion.form, choose_method(motion.kind, read_options(motion.options))
        ),
    )
