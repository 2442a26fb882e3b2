"""Propose a change of points, and put one to the vote, at a meeting or without one."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.scoring import access
from models.scoring.actions.score_table.correcting import draft_request
from models.scoring.actions.score_table.review import object_to
from models.shared.dates import get_local_date
from models.voting.actions.conferences.conference import draft_votes
from models.voting.actions.corrections.revoting import tighten_draft
from models.voting.actions.review_votes import ensure_review_session
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.conference_plan import NextVotes, fit_to_hall
from models.voting.queries.conferences.scoring_session import (
    is_in_scoring_session,
)
from models.voting.queries.deciding.due_decisions import load_period_review
from models.voting.queries.deciding.score_table_votes import find_open_vote_on_scores
from models.voting.queries.motion import list_session_motions
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.refusals import AlreadyBeingVoted, NoScoringSession
from models.voting.rules.motion import MotionKind, VotingForm, build_usual_terms
from models.voting.rules.score_motion import CHANGE, ScoreMotion
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import Motion, MotionState


def propose_change(
    session: Session, me: Actor, sheet_id: int, code: str, typed: str, why: str, now: datetime
) -> None:
    """Object to an item, with or without points; a unit in the session also after the deadline.

    Who, when and refusals: as `object_to`.
    """
    period = access.load_any_sheet(session, me, sheet_id, get_local_date(now)).period
    is_present = is_in_scoring_session(session, me, period, now)
    object_to(session, me, sheet_id, code, why, now, typed, is_in_session=is_present)


def draft_score_motion(
    session: Session,
    me: Actor,
    change: ScoreMotion,
    title: str,
    now: datetime,
    session_title: str,
) -> Motion:
    """Put a change of points on its review's agenda, under the cluster's voting rule.

    Who: the head. When: the table is open, and no other vote about it is. Does: makes it as strict
    and secret as earlier votes on the item or its table. The same change again returns its draft.
    Without a meeting it needs a `session_title`. Refuses: NoScoringSession, AlreadyBeingVoted, and
    what `draft_request` refuses.
    """
    period = access.load_any_sheet(session, me, change.sheet_id, get_local_date(now)).period
    review = load_period_review(session, period, now)
    if not (period.stage.is_open and (review.meeting or session_title)):
        raise NoScoringSession

    # The session is locked before the period, as in a count.
    session_id = ensure_review_session(session, me, review, session_title, now)
    request = draft_request(
        session, me, change.sheet_id, change.code, change.typed, change.why, now, change.exchange_id
    )
    if running_vote := find_open_vote_on_scores(session, period):
        raise AlreadyBeingVoted(running_vote.title)

    change = change._replace(typed=request.typed, why=request.why, version=period.version)
    subject = {CHANGE: change._asdict()}
    for motion in list_session_motions(session, session_id):
        if (motion.state, motion.subject, motion.title) == (MotionState.DRAFT, subject, title):
            tighten_draft(session, motion, now)
            return motion

    ballot = load_voting_rules(session, period.cluster_id, period.year)
    terms = build_usual_terms(MotionKind.QUICK, ballot)
    draft = MotionDraft(MotionKind.QUICK, VotingForm.OPEN, terms, subject=subject)
    if review.meeting:
        draft = fit_to_hall(draft, load_conference(session, review.meeting, now))
    (motion,) = draft_votes(session, me, session_id, NextVotes(new=(draft,)), lambda _: title, now)
    tighten_draft(session, motion, now)
    return motion
