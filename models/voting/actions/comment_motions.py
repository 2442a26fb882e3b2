"""Turn comments on a draft document into motions, for the units to decide."""

from collections.abc import Callable
from datetime import datetime

from sqlmodel import Session, col, select

from models.consultation.actions.consultation import log_consultation_change
from models.consultation.queries import CommentState, ConsultationState, build_consultation_state
from models.consultation.refusals import ConsultationEnded
from models.consultation.rules.consultation import CommentVerdict
from models.consultation.tables import Comment, Consultation
from models.people import access
from models.people.access import Actor, Right
from models.shared.dates import get_local_date
from models.voting.actions import agenda
from models.voting.queries.motion import find_last_agenda_position
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.rules.motion import MotionKind, build_usual_terms, get_default_voting_form
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import Motion, MotionState, ReviewSession

Titled = Callable[[ConsultationState, CommentState], str]
"""A function that words a motion's title in the cluster's language."""


def put_to_vote(
    session: Session,
    me: Actor,
    consultation_id: int,
    comment_id: int,
    title: str,
    idempotency_key: str,
    titled: Titled,
    source: str,
    now: datetime,
) -> tuple[int, int]:
    """Draft a motion on a comment, or on every unanswered one if `comment_id` is 0.

    Who: the cluster's head. When: the consultation has not ended. Does: adds the motions to the
    session in preparation, or to a new one called `title`. Returns the session's id and the number
    of new motions; a second press adds nothing. Refuses: NotForYou, NotYourCluster,
    ConsultationEnded.
    """
    row = access.load_row(session, me, Consultation, consultation_id, Right.RUN, lock=True)
    if row.ended_at is not None:
        raise ConsultationEnded
    state = build_consultation_state(session, row, get_local_date(now))
    wanted = [comment for comment in state.unanswered if comment_id in (0, comment.comment_id)]
    review_session = find_session_in_preparation(session, row.cluster_id)
    if not wanted:
        return (review_session.id if review_session else 0), 0
    if review_session:
        session_id = review_session.id
    else:
        year = access.get_year_kind(me, row.cluster_id).get_year(get_local_date(now))
        session_id = agenda.create_session(
            session, me, row.cluster_id, None, title, idempotency_key, now, year
        )
    review_session = agenda.lock_agenda(session, me, session_id)
    ballot = load_voting_rules(session, review_session.cluster_id, review_session.year)
    kind = MotionKind.DOCUMENT
    form = get_default_voting_form(kind, ballot)
    terms = build_usual_terms(kind, ballot, source)
    for place, asked in enumerate(wanted, find_last_agenda_position(session, session_id) + 1):
        draft = MotionDraft(kind, form, terms, subject={"comment": asked.comment_id})
        motion = agenda.build_motion_row(me, review_session, draft, place, titled(state, asked))
        session.add(motion)
        session.flush()  # its id
        comment = session.get_one(Comment, asked.comment_id, with_for_update=True)
        comment.verdict = CommentVerdict.VOTE
        comment.answered_at = now
        comment.motion_id = motion.id
    log_consultation_change(
        session, me, row, "comments put to the vote", now, new=[e.comment_id for e in wanted]
    )
    return session_id, len(wanted)


def find_session_in_preparation(session: Session, cluster_id: int) -> ReviewSession | None:
    """Find the cluster's newest session that has drafts or has opened nothing yet."""
    drafted = (
        select(Motion.id)
        .where(col(Motion.session_id) == ReviewSession.id, Motion.state == MotionState.DRAFT)
        .exists()
    )
    query = select(ReviewSession).where(
        ReviewSession.cluster_id == cluster_id,
        col(ReviewSession.dropped_at).is_(None),
        (col(ReviewSession.openings) == 0) | drafted,
    )
    return session.exec(query.order_by(col(ReviewSession.id).desc())).first()
