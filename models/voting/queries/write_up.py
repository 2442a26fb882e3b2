"""What a written-up meeting has recorded, and whom it waits for. Nothing here checks rights."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import Meeting, is_written_up
from models.people.access import Actor, list_own_unit_ids
from models.record.rules import hash_value
from models.shared.audit import Audit
from models.shared.audit_verbs import SLIPS_ENTERED
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.due_decisions import Decision
from models.voting.queries.motion import list_roll
from models.voting.queries.tellers import find_teller_units
from models.voting.queries.witnessing import (
    HandList,
    choose_to_witness,
    hash_hand_lists,
    list_hand_lists,
)
from models.voting.rules.motion import VotingForm
from models.voting.rules.write_up import HallMatter
from models.voting.tables import Motion, MotionState, PaperCount, ReviewSession

WRITTEN_UP = "written-up"
"""The kind of the record's entry, and the verb of the audit log, for each recorded write-up."""
DECISIONS = {
    HallMatter.TABLE: Decision.TABLE,
    HallMatter.HONOURS: Decision.HONOURS,
    HallMatter.HEAD: Decision.ELECTION,
    HallMatter.DEPUTY: Decision.ELECTION,
}
"""The decision of a review to which each matter belongs."""


def find_written_up_meeting(session: Session, session_id: int) -> Meeting | None:
    """Find a session's meeting, if that was written up and is not closed yet."""
    meeting_id = session.get_one(ReviewSession, session_id).meeting_id
    meeting = session.get(Meeting, meeting_id) if meeting_id else None
    return meeting if meeting and is_written_up(meeting) and not meeting.closed_at else None


def list_unclosed_write_ups(session: Session, cluster_id: int | None = None) -> list[int]:
    """List the ids of the written-up meetings that still wait, of one cluster or of all."""
    query = select(Meeting.id).filter_by(is_held_on_paper=True, closed_at=None, cancelled_at=None)
    if cluster_id is not None:
        query = query.filter_by(cluster_id=cluster_id)
    return [*session.exec(query.where(col(Meeting.roll_opened_at).is_not(None)))]


def find_last_entry(session: Session, meeting_id: int) -> Audit | None:
    """Find the audit log's line of a meeting's latest write-up: who recorded it, and when."""
    query = select(Audit).filter_by(thing=f"meeting:{meeting_id}", verb=WRITTEN_UP)
    return session.exec(query.order_by(col(Audit.id).desc())).first()


def list_entry_times(session: Session, meeting: Meeting) -> list[datetime]:
    """List when a meeting's write-ups were recorded, the earliest first."""
    if not is_written_up(meeting):
        return []
    query = select(Audit.at).filter_by(thing=f"meeting:{meeting.id}", verb=WRITTEN_UP)
    return [*session.exec(query.order_by(col(Audit.id)))]


def find_recorded_meeting(session: Session, cluster_id: int, draft_key: str) -> Meeting | None:
    """Find the meeting for which a draft has been recorded."""
    lines = session.exec(select(Audit).filter_by(cluster_id=cluster_id, verb=WRITTEN_UP))
    line = next((line for line in lines if line.new == draft_key), None)
    return session.get(Meeting, int(line.thing.removeprefix("meeting:"))) if line else None


def find_entered_slips(session: Session, motion_id: int) -> dict[str, int] | None:
    """Find the figures that the head has entered for a vote on slips, if it was written up."""
    query = select(Audit.new).filter_by(thing=f"motion:{motion_id}", verb=SLIPS_ENTERED)
    figures: dict[str, int] | None = session.exec(query).first()
    return figures


def map_waiting_slips(session: Session, meeting_id: int) -> dict[int, dict[str, int]]:
    """Map a meeting's open votes on slips to the head's figures."""
    motions = list_motions(session, meeting_id=meeting_id)
    waiting = (x for x in motions if x.state is MotionState.OPEN and x.form is VotingForm.PAPER)
    return {x.id: figures for x in waiting if (figures := find_entered_slips(session, x.id))}


def list_meeting_hands(session: Session, meeting_id: int, now: datetime) -> list[HandList]:
    """List the hands of a meeting that are not final yet."""
    session_ids = {motion.session_id for motion in list_motions(session, meeting_id=meeting_id)}
    return [x for key in sorted(session_ids) for x in list_hand_lists(session, key, now)]


@dataclass(frozen=True, slots=True)
class Confirmation:
    """What one person is asked to confirm of a write-up."""

    lists: tuple[HandList, ...]
    slips: Mapping[int, Mapping[str, int]]
    """The head's figures, by motion id."""

    @property
    def is_due(self) -> bool:
        """Whether there is anything."""
        return bool(self.lists or self.slips)

    @property
    def stamp(self) -> str:
        """The short hash by which a button names exactly these hands and figures."""
        return hash_value([hash_hand_lists(self.lists), sorted(self.slips)])[:12]


def load_confirmation(session: Session, me: Actor, meeting: Meeting, now: datetime) -> Confirmation:
    """Load the hands that somebody can witness, and the slips of which she can be a teller."""
    lists = choose_to_witness(list_meeting_hands(session, meeting.id, now), me)
    slips = {
        motion_id: figures
        for motion_id, figures in map_waiting_slips(session, meeting.id).items()
        if _is_awaited_teller(session, me, session.get_one(Motion, motion_id))
    }
    return Confirmation(tuple(lists), slips)


def _is_awaited_teller(session: Session, me: Actor, motion: Motion) -> bool:
    """Say whether somebody voted in the hall for a unit that may count, and has not."""
    counted = set(session.exec(select(PaperCount.unit_id).filter_by(motion_id=motion.id)))
    roll = list_roll(session, motion.id)
    present = {x.unit_id for x in roll if x.present and x.person_id == me.person_id}
    tellers = list_own_unit_ids(me, motion.cluster_id) & find_teller_units(session, motion)
    return bool(tellers & present) and tellers.isdisjoint(counted)
