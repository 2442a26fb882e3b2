"""Who could vote on a ballot that is opened now, whether or not it is drafted yet."""

from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import Meeting
from models.people.access import Actor
from models.voting.queries.conferences.absent_voters import AbsentVoter, list_absent_voters
from models.voting.queries.motion import VotingUnit, list_electorate
from models.voting.queries.preparing.agenda import is_running
from models.voting.rules.motion import Absent, Method, MotionTerms, VotingForm
from models.voting.rules.turnout import is_admitted
from models.voting.rules.voting_method import allows_hands
from models.voting.tables import ReviewSession


@dataclass(frozen=True, kw_only=True)
class PlannedBallot:
    """What decides who can vote on a motion."""

    form: VotingForm
    method: Method
    terms: MotionTerms
    excluded_id: int | None = None
    """The unit that does not vote because the motion is about it."""


@dataclass(frozen=True, kw_only=True)
class Electorate:
    """The units on the roll of a session's next opening, with their voters."""

    session_id: int
    """It is 0 if the session is made only at the opening."""
    meeting_id: int | None
    at_meeting: bool
    """The session's meeting is being held."""
    units: tuple[VotingUnit, ...]
    absent_voters: tuple[AbsentVoter, ...]

    def can_vote(self, ballot: PlannedBallot, unit: VotingUnit) -> bool:
        """Say whether the unit has a way to vote: by phone, by hand, on paper or in writing."""
        if unit.unit_id == ballot.excluded_id:
            return False
        if ballot.terms.absent is Absent.WRITTEN and not unit.present:
            return ballot.form is not VotingForm.SECRET
        if ballot.form is VotingForm.PAPER:
            return unit.present or not self.at_meeting
        if unit.present and allows_hands(ballot.form, ballot.method):
            return True
        return unit.person_id is not None and is_admitted(ballot.terms, is_present=unit.present)

    def count_able(self, ballot: PlannedBallot) -> int:
        """Count the units that have a way to vote on this ballot."""
        return sum(self.can_vote(ballot, unit) for unit in self.units)

    def needs_absent_voter(self, ballot: PlannedBallot) -> bool:
        """Say whether a unit in the room could vote only by somebody who is not expected to."""
        if ballot.form is VotingForm.PAPER or allows_hands(ballot.form, ballot.method):
            return False
        return any(not x.is_kept and x.unit_id != ballot.excluded_id for x in self.absent_voters)


def load_electorate(
    session: Session, me: Actor, agenda: ReviewSession, now: datetime
) -> Electorate:
    """Load who would vote in a session now. The caller has checked the right."""
    units = list_electorate(session, agenda, now)
    meeting = session.get(Meeting, agenda.meeting_id) if agenda.meeting_id else None
    at_meeting = meeting is not None and is_running(meeting, now)
    voters = {unit.unit_id: unit.person_id for unit in units if unit.person_id}
    absent = list_absent_voters(session, me, meeting, voters, now) if meeting and at_meeting else ()
    return Electorate(
        session_id=agenda.id,
        meeting_id=agenda.meeting_id,
        at_meeting=at_meeting,
        units=units,
        absent_voters=tuple(absent),
    )


def preview_electorate(
    session: Session, me: Actor, cluster_id: int, meeting: Meeting | None, now: datetime
) -> Electorate:
    """Load who would vote on a motion that has no session yet: at a meeting, or remotely."""
    meeting_id = meeting.id if meeting else None
    agendas = select(ReviewSession).filter_by(meeting_id=meeting_id, dropped_at=None)
    newest_first = agendas.order_by(col(ReviewSession.id).desc())
    agenda = session.exec(newest_first).first() if meeting else None
    unsaved = ReviewSession(
        id=0,
        cluster_id=cluster_id,
        meeting_id=meeting_id,
        year=0,
        title="",
        draft="",
        made_by=me.person_id,
        made_at=now,
    )
    return load_electorate(session, me, agenda or unsaved, now)
