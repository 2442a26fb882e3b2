"""Finish a write-up that release 0.10.0 has applied, and that waits only for its witness."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.queries.meeting import load_meeting
from models.meetings.tables import Meeting, is_written_up
from models.people.access import Actor, load_actor
from models.record.rules import hash_value
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.voting.actions.conferences.conference import close_meeting
from models.voting.actions.witnessing import confirm_hands
from models.voting.ballot_sealing import Keys
from models.voting.queries.conferences.conference import find_awaited_vote, load_conference
from models.voting.queries.hall.provisional_results import list_provisional
from models.voting.queries.hall.witnessing import (
    choose_to_witness,
    hash_hand_lists,
    list_hand_lists,
)
from models.voting.queries.preparing.agenda import find_meeting_session
from models.voting.queries.write_up import WRITTEN_UP
from models.voting.rules.conference import StepKind, StepProgress

_DECIDING = (StepKind.TABLE, StepKind.HONOURS, StepKind.ELECTION)


def confirm_half_finished(
    session: Session, keys: Keys, me: Actor, meeting_id: int, stamp: str, now: datetime
) -> bool:
    """Witness the hands that a button of that release names; return whether it names any.

    Who: a voter who attended. Does: closes the meeting if nothing else is left. A button that also
    stood for slips confirms nothing. Refuses: NotYourCluster, and as `confirm_hands`.
    """
    meeting = load_meeting(session, me, meeting_id, lock=True)
    agenda = find_meeting_session(session, meeting_id) if is_written_up(meeting) else None
    lists = choose_to_witness(list_hand_lists(session, agenda.id, now), me) if agenda else []
    checksum = hash_hand_lists(lists)
    if not lists or hash_value([checksum, []])[:12] != stamp:
        return False
    confirm_hands(session, keys, me, lists[0].session_id, checksum, now)
    _close_if_settled(session, meeting, now)
    return True


def _close_if_settled(session: Session, meeting: Meeting, now: datetime) -> None:
    conference = load_conference(session, meeting, now)
    pending = (step.kind for step in conference.steps if step.state is StepProgress.PENDING)
    if any(kind in _DECIDING for kind in pending) or find_awaited_vote(session, conference):
        return
    entries = select(Audit).filter_by(thing=f"meeting:{meeting.id}", verb=WRITTEN_UP)
    entry = session.exec(entries.order_by(col(Audit.id).desc())).first()
    if (
        entry
        and entry.person_id
        and not list_provisional(session, meeting.cluster_id, meeting.year)
    ):
        head = load_actor(session, entry.person_id, get_local_date(entry.at))
        close_meeting(session, head, conference, now)
