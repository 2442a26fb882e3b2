"""Which votes can be held again or cancelled, and which new votes still wait for the head."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.elections.queries.election import OFFICE_OF, find_term_of_vote
from models.honours.queries.honour_list import is_about_honour
from models.honours.queries.honours import GONE, list_proposals, map_years_votes, read_votes
from models.honours.tables import HonourProposal, HonourState
from models.shared.audit import Audit
from models.shared.audit_verbs import HAND_ENTERED, PAPER_COUNTED
from models.voting.queries.motion import (
    find_repetition,
    find_units_that_voted,
    list_roll,
    list_session_motions,
)
from models.voting.rules.conference import StepKind, classify_motion
from models.voting.rules.corrections import can_be_foreseen
from models.voting.rules.motion import MotionKind, VotingForm, read_terms
from models.voting.rules.tally import read_count
from models.voting.tables import (
    RESTORED,
    Motion,
    MotionState,
    ReviewSession,
    is_revote_of,
    is_set_aside,
)

_REMINDED_FOR = timedelta(days=14)
"""How long a new vote that came to nothing stays the head's task."""


def is_repeatable(motion: Motion) -> bool:
    """Tell from a vote alone whether it has a final result that a new vote could replace.

    The score table and the criteria have their own ways of being put to the vote again.
    """
    step = classify_motion(motion.kind, motion.subject)
    return (
        motion.state is MotionState.CLOSED
        and step not in (StepKind.TABLE, StepKind.CRITERIA)
        and motion.kind is not MotionKind.QUESTION
        and not read_terms(motion.terms).is_poll
        and not read_count(motion.result).further
        and not is_set_aside(motion)
    )


def can_vote_again(session: Session, motion: Motion) -> bool:
    """Tell whether a vote is the last word on its question, and no award has followed it."""
    if not is_repeatable(motion):
        return False
    if motion.kind in OFFICE_OF:
        return read_count(motion.result).passed
    if not is_about_honour(motion):
        return True
    votes = map_years_votes(session, motion.cluster_id, find_year(session, motion))
    is_last = any(vote.motion_id == motion.id for vote in votes.values())
    return is_last and not is_award_decided(session, motion)


def is_award_decided(session: Session, motion: Motion) -> bool:
    """Tell whether the higher level has decided on an honour that this vote proposed."""
    settled = (HonourState.AWARDED, HonourState.NOT_AWARDED)
    return any(proposal.state in settled for proposal in list_proposals_by(session, motion))


def find_year(session: Session, motion: Motion) -> int:
    """Return the emulation year that a vote belongs to."""
    return session.get_one(ReviewSession, motion.session_id).year


def find_open_revote(session: Session, cluster_id: int, year: int) -> int | None:
    """Find the id of an open vote that is to replace one of the year's results."""
    query = (
        select(Motion.id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == cluster_id, ReviewSession.year == year)
        .where(Motion.state == MotionState.OPEN, col(Motion.replaces_id).is_not(None))
    )
    return session.exec(query.order_by(col(Motion.id))).first()


def list_proposals_by(session: Session, motion: Motion) -> list[HonourProposal]:
    """List the standing proposals that rest on this vote."""
    proposals = list_proposals(session, motion.cluster_id, find_year(session, motion))
    return [row for row in proposals if row.motion_id == motion.id and row.state is not GONE]


def list_winners(motion: Motion) -> list[int]:
    """List the units that a counted vote has elected or proposed."""
    return [unit_id for unit_id, vote in read_votes(motion).items() if vote.passed]


def list_revotes(session: Session, motion: Motion) -> list[Motion]:
    """List the drafts and votes that were made to replace this one, the oldest first."""
    query = select(Motion).filter_by(cluster_id=motion.cluster_id, replaces_id=motion.id)
    return list(session.exec(query.order_by(col(Motion.id))))


def list_remote_revotes(session: Session, motions: Sequence[Motion]) -> list[Motion]:
    """List the ended votes outside any meeting that repeat these votes, or those repetitions."""
    if not motions:
        return []
    query = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == motions[0].cluster_id, col(Motion.closed_at).is_not(None))
        .where(col(ReviewSession.meeting_id).is_(None), col(ReviewSession.dropped_at).is_(None))
    )
    known = [*motions]
    revotes = list[Motion]()
    for candidate in session.exec(query.order_by(col(Motion.closed_at), col(Motion.id))):
        if any(is_revote_of(candidate, earlier) for earlier in known):
            known.append(candidate)
            revotes.append(candidate)
    return revotes


def find_waiting_revote(session: Session, cluster_id: int, now: datetime) -> Motion | None:
    """Find a new vote that needs a further round, or whose term is not recorded.

    A void or unopened one needs nothing while the earlier result stands. Outside a meeting, the
    draft that repeats a void vote waits too, since no chair's screen leads to it.
    """
    is_remote_draft = (col(Motion.state) == MotionState.DRAFT) & col(ReviewSession.meeting_id).is_(
        None
    )
    query = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == cluster_id, col(ReviewSession.dropped_at).is_(None))
        .where(col(Motion.replaces_id).is_not(None) | is_remote_draft)
    )
    motions = session.exec(query.order_by(col(Motion.id))).all()

    latest = {motion.replaces_id: motion for motion in motions if motion.replaces_id}
    for revote in latest.values():
        if _is_waiting(session, revote, now):
            return revote
    drafts = [motion for motion in motions if motion.replaces_id is None]
    return _find_drafted_repetition(session, drafts, now)


def _find_drafted_repetition(
    session: Session, drafts: Sequence[Motion], now: datetime
) -> Motion | None:
    """Find the draft that repeats a vote which has lately become void."""
    for session_id in sorted({draft.session_id for draft in drafts}):
        motions = list_session_motions(session, session_id)
        for void in motions:
            is_recent = void.closed_at is not None and now <= void.closed_at + _REMINDED_FOR
            if void.state is MotionState.VOID and is_recent:
                repetition = find_repetition(motions, void)
                if repetition and repetition.state is MotionState.DRAFT:
                    return repetition
    return None


def _is_waiting(session: Session, revote: Motion, now: datetime) -> bool:
    is_unopened = revote.state is MotionState.DRAFT
    if is_unopened and revote.round > 1 and revote.follows_id:
        return _is_waiting(session, session.get_one(Motion, revote.follows_id), now)
    is_uncounted = is_unopened or revote.state is MotionState.VOID
    if is_uncounted and not is_set_aside(session.get_one(Motion, revote.replaces_id)):
        return False
    if revote.closed_at is None:
        return is_unopened
    if is_set_aside(revote) or now > revote.closed_at + _REMINDED_FOR:
        return False
    if revote.state is MotionState.VOID or read_count(revote.result).further:
        return True
    has_elected = revote.kind in OFFICE_OF and read_count(revote.result).passed
    return has_elected and find_term_of_vote(session, revote.id) is None


def is_outcome_foreseeable(session: Session, motion: Motion) -> bool:
    """Tell whether the head could know by now how an open vote will end."""
    if motion.void_why == RESTORED:  # it can never be counted
        return False
    # The log also has the hands and counts that were removed, which the head has seen all the same.
    logged = select(Audit.unit_id).filter_by(thing=f"motion:{motion.id}")
    if motion.form is VotingForm.PAPER:
        return bool(session.exec(logged.filter_by(verb=PAPER_COUNTED)).all())
    entered = logged.filter_by(verb=HAND_ENTERED)
    cast = len({*find_units_that_voted(session, [motion.id])[motion.id], *session.exec(entered)})
    return can_be_foreseen(read_terms(motion.terms), len(list_roll(session, motion.id)), cast)
