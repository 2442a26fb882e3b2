"""Whether the chair can announce the last five minutes of a vote."""

from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from models.meetings.queries.rollcall import list_roll_units
from models.meetings.rules import Quorum
from models.meetings.tables import Meeting
from models.shared.dates import get_local_date
from models.voting.queries.deciding.due_decisions import find_review_of_vote
from models.voting.queries.motion import list_units_in_room
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.queries.running.open_votes import (
    VoteBoard,
    VoteProgress,
    list_missing_hands,
    list_reachable_pending_voters,
)
from models.voting.rules.last_call import choose_last_call_end
from models.voting.rules.tally import is_quorum_met
from models.voting.tables import Motion, ReviewSession


def find_waiting_meeting(session: Session, motion: Motion, now: datetime) -> Meeting | None:
    """Find the running meeting that holds a vote, or that decides the vote's review."""
    meeting = find_running_meeting(session, motion.cluster_id, now)
    if meeting is None:
        return None
    if session.get_one(ReviewSession, motion.session_id).meeting_id == meeting.id:
        return meeting
    review = find_review_of_vote(session, motion, now)
    return review.meeting if review else None


def takes_last_call(session: Session, vote: VoteProgress, now: datetime) -> bool:
    """Say whether a quorate meeting waits for units in a vote that has its quorum of ballots."""
    if vote.closes_at <= choose_last_call_end(now):
        return False
    if not vote.voted or not is_quorum_met(vote.terms.quorum, len(vote.roll), vote.voted):
        return False
    if not _awaits_any_unit(session, vote, now):
        return False
    meeting = find_waiting_meeting(session, session.get_one(Motion, vote.motion_id), now)
    return meeting is not None and _has_quorum_in_room(session, meeting, vote, now)


def _has_quorum_in_room(
    session: Session, meeting: Meeting, vote: VoteProgress, now: datetime
) -> bool:
    units = list_roll_units(session, meeting, get_local_date(now))
    present = sum(unit.here is not None for unit in units)
    if not Quorum(meeting.quorum, len(units), present).met:
        return False
    # The head alone sets a meeting's quorum and invites its units, so the vote's must be met too.
    return is_quorum_met(vote.terms.quorum, len(vote.roll), present)


def _awaits_any_unit(session: Session, vote: VoteProgress, now: datetime) -> bool:
    """Say whether a unit could still vote, on its phone or by a hand."""
    if not vote.takes_votes(now):
        return False
    there = list_units_in_room(session, vote.session_id, now)
    return bool(
        list_reachable_pending_voters(session, vote, now) or list_missing_hands(vote, there)
    )


def add_last_call(session: Session, board: VoteBoard, now: datetime) -> VoteBoard:
    """Return a board that says whether its reader can announce the last five minutes."""
    is_offered = board.may_run and takes_last_call(session, board.progress, now)
    return replace(board, offers_last_call=is_offered)
