"""Propose a change of points during a meeting, and put one to the vote."""

from datetime import datetime

from sqlmodel import Session

from models.meetings.actions.rollcall import lock_ongoing_meeting
from models.people.access import Actor, Right
from models.scoring import access
from models.scoring.actions.score_table.correcting import draft_request
from models.scoring.actions.score_table.review import object_to
from models.shared.dates import local_date
from models.voting.actions.agenda import ensure_session, lock_agenda
from models.voting.actions.conferences.conference import draft_votes
from models.voting.actions.corrections.revoting import tighten_draft
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.conference_plan import NextVotes, fit_to_hall
from models.voting.queries.conferences.scoring_session import (
    find_open_score_vote,
    find_scoring_meeting,
    is_in_scoring_session,
)
from models.voting.refusals import AlreadyBeingVoted, NoScoringSession
from models.voting.rules.motion import MotionKind, VotingForm, usual_terms
from models.voting.rules.score_motion import CHANGE, ScoreMotion
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import Motion, MotionState


def propose_change(
    session: Session, me: Actor, sheet_id: int, code: str, typed: str, why: str, now: datetime
) -> None:
    """Object to an item, with or without points; a unit in the session also after the deadline.

    Who, when and refusals: as `object_to`.
    """
    period = access.any_sheet(session, me, sheet_id, local_date(now)).period
    is_present = is_in_scoring_session(session, me, period, now)
    object_to(session, me, sheet_id, code, why, now, typed, is_in_session=is_present)


def draft_score_motion(
    session: Session, me: Actor, change: ScoreMotion, title: str, now: datetime
) -> Motion:
    """Put a change of points on the running meeting's agenda, under the cluster's voting rule.

    Who: the head. When: no other vote about the scores is open. Does: makes it as strict and secret
    as earlier votes on the item or its table. The same change again returns its draft. Refuses:
    NoScoringSession, AlreadyBeingVoted, and what `draft_request` refuses.
    """
    period = access.any_sheet(session, me, change.sheet_id, local_date(now)).period
    running = find_scoring_meeting(session, period, now)
    if running is None:
        raise NoScoringSession
    meeting = lock_ongoing_meeting(session, me, running.id, Right.RUN)
    session_id = ensure_session(session, me, meeting, meeting.title, now)
    lock_agenda(session, me, session_id)  # before the period, as a count does
    request = draft_request(
        session, me, change.sheet_id, change.code, change.typed, change.why, now, change.exchange_id
    )
    change = change._replace(typed=request.typed, why=request.why, version=period.version)
    subject = {CHANGE: change._asdict()}
    if running_vote := find_open_score_vote(session, meeting):
        raise AlreadyBeingVoted(running_vote.title)
    conference = load_conference(session, meeting, now)
    for motion in conference.motions:
        if (motion.state, motion.subject, motion.title) == (MotionState.DRAFT, subject, title):
            tighten_draft(session, motion, now)
            return motion
    terms = usual_terms(MotionKind.QUICK, conference.ballot)
    draft = MotionDraft(MotionKind.QUICK, VotingForm.OPEN, terms, subject=subject)
    votes = NextVotes(new=(fit_to_hall(draft, conference),))
    (motion,) = draft_votes(session, me, session_id, votes, lambda _: title, now)
    tighten_draft(session, motion, now)
    return motion
