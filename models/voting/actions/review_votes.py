"""Draft a review's votes, at its meeting or without one."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.actions.rollcall import lock_ongoing_meeting
from models.people.access import Actor, Right, require_right
from models.voting.actions.agenda import Wording, create_session, ensure_session, lock_agenda
from models.voting.actions.conferences.conference import draft_votes
from models.voting.actions.motion import choose_unit
from models.voting.queries.conferences.conference_plan import NextVotes
from models.voting.queries.deciding.due_decisions import ReviewState
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.queries.preparing.agenda import find_free_title
from models.voting.tables import Motion, ReviewSession


def ensure_review_session(
    session: Session, me: Actor, review: ReviewState, title: str, now: datetime
) -> int:
    """Lock the session in which a review votes now, and return its id.

    Who: the head of the review. Does: takes the running meeting's session, or else the review's
    own, which is called `title` if it has to be created. Refuses: NotForYou, NotYourCluster, and
    what `lock_ongoing_meeting` refuses.
    """
    require_right(
        me.grant_review_chair_rights(review.year, review.code),
        review.cluster.id,
        Right.RUN,
        review.year,
    )
    if review.meeting:
        meeting = lock_ongoing_meeting(session, me, review.meeting.id, Right.RUN)
        session_id = ensure_session(session, me, meeting, meeting.title, now)
    else:
        session_id = _ensure_remote_session(session, me, review, title, now)
    return lock_agenda(session, me, session_id, Right.RUN).id


def _ensure_remote_session(
    session: Session, me: Actor, review: ReviewState, title: str, now: datetime
) -> int:
    cluster_id = review.cluster.id
    stamp = f"review:{cluster_id}:{review.year}:{review.code}:"
    query = select(ReviewSession).filter_by(cluster_id=cluster_id).order_by(col(ReviewSession.id))
    earlier = session.exec(query.where(col(ReviewSession.draft).contains(stamp))).all()
    if earlier and earlier[-1].dropped_at is None:
        return earlier[-1].id

    title = find_free_title(session, cluster_id, title)
    key = f"{stamp}{len(earlier)}"
    return create_session(session, me, cluster_id, None, title, key, now, review.year)


def draft_review_votes(
    session: Session,
    me: Actor,
    review: ReviewState,
    votes: NextVotes,
    session_title: str,
    words: Wording,
    now: datetime,
) -> list[Motion]:
    """Put a decision's next votes on an agenda, and return their drafts.

    Who: the head of the review. Votes that are begun stay in their session. Refuses: what
    `ensure_review_session` and `draft_votes` refuse.
    """
    if begun := (*votes.drafts, *votes.again):
        session_id = begun[0].session_id
    else:
        session_id = ensure_review_session(session, me, review, session_title, now)
    return draft_votes(session, me, session_id, votes, words, now)


def set_nominees(
    session: Session, me: Actor, draft: Motion, unit_ids: Sequence[int], now: datetime
) -> None:
    """Put exactly these units on the ballot of a draft election.

    Who, when and refusals: as `choose_unit`.
    """
    for unit_id in list_unit_ids_on_ballot(draft).difference(unit_ids):
        choose_unit(session, me, draft.id, draft.version, unit_id, now, wanted=False)
    for unit_id in unit_ids:
        choose_unit(session, me, draft.id, draft.version, unit_id, now, wanted=True)
