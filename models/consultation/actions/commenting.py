"""The units' responses to a draft: commenting, seconding a comment, agreeing to all of it."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.consultation.actions.consultation import lock_comment, log_consultation_change
from models.consultation.queries import (
    ConsultationState,
    build_consultation_state,
    find_comment_by_key,
)
from models.consultation.refusals import (
    AnotherDraft,
    ArticleGone,
    CommentAnswered,
    CommentsOver,
    ConsultationEnded,
    OwnComment,
)
from models.consultation.rules.consultation import WHOLE
from models.consultation.tables import Comment, CommentSecond, Consultation, DraftWord
from models.people import access
from models.people.access import Actor, find_own_unit, list_own_unit_ids, make_draft_key
from models.people.refusals import NotForYou
from models.shared.dates import get_local_date
from models.shared.tables import insert_new
from models.shared.text import clean_lines

COMMENT_AT_MOST = 2500
"""The most characters in a comment, so that it fits on one screen with its article."""


def clean_comment(text: str) -> str:
    """Validate and return a comment's text. Raises NothingTyped, TextTooLong."""
    return clean_lines(text, COMMENT_AT_MOST)


def _lock_open_consultation(
    session: Session, me: Actor, consultation_id: int, now: datetime
) -> tuple[Consultation, ConsultationState]:
    """Load a consultation that accepts comments, locked so that no new draft appears meanwhile."""
    row = access.load_row(session, me, Consultation, consultation_id, lock=True)
    consultation = build_consultation_state(session, row, get_local_date(now))
    if consultation.ended_at is not None:
        raise ConsultationEnded
    if not consultation.takes_comments(now):
        raise CommentsOver(consultation.draft.comment_by or now)
    return row, consultation


def add_comment(
    session: Session,
    me: Actor,
    consultation_id: int,
    number: int,
    article: int,
    idempotency_key: str,
    text: str,
    now: datetime,
    *,
    proposes: bool,
) -> int:
    """Comment on an article, or on the whole draft (0), and return the comment's id.

    Who: anybody with a seat in the cluster, for their unit; an observer for themselves. When: until
    the draft's deadline, if draft `number` is still the newest. Does: stores the comment, and that
    the unit has responded. Repeating the same `idempotency_key` changes nothing. Refuses:
    NotYourCluster, ConsultationEnded, CommentsOver, AnotherDraft, ArticleGone, NothingTyped,
    TextTooLong.
    """
    row = access.load_row(session, me, Consultation, consultation_id)
    key = make_draft_key(me, idempotency_key)
    if (before := find_comment_by_key(session, key)) is not None:
        return before
    row, consultation = _lock_open_consultation(session, me, consultation_id, now)
    if article != WHOLE and consultation.draft.find_article(article) is None:
        raise ArticleGone
    if consultation.draft.number != number:
        raise AnotherDraft
    made = Comment(
        consultation_id=consultation_id,
        draft_id=consultation.draft.draft_id,
        article=article,
        draft=key,
        proposes=proposes and article != WHOLE,
        said=clean_comment(text),
        unit_id=find_own_unit(me, row.cluster_id),
        person_id=me.person_id,
        at=now,
    )
    session.add(made)
    session.flush()  # assigns the comment's id
    if made.unit_id is not None:
        _store_response(session, me, consultation, made.unit_id, now)
    log_consultation_change(session, me, row, "commented", now, unit_id=made.unit_id, new=made.id)
    return made.id


def _store_response(
    session: Session, me: Actor, consultation: ConsultationState, unit_id: int, now: datetime
) -> None:
    insert_new(
        session,
        DraftWord,
        agreed=False,
        at=now,
        draft_id=consultation.draft.draft_id,
        unit_id=unit_id,
        person_id=me.person_id,
    )


def withdraw_comment(session: Session, me: Actor, comment_id: int, now: datetime) -> None:
    """Withdraw a comment.

    Who: anybody who speaks for its unit; for an observer's comment, its author. When: the head has
    not answered it. Does: hides it; a unit with no other response is asked again. Refuses:
    NotYourCluster, NotForYou, CommentWithdrawn, CommentAnswered.
    """
    row, stored_comment = lock_comment(session, me, comment_id)
    if not is_mine(me, row.cluster_id, stored_comment.unit_id, stored_comment.person_id):
        raise NotForYou
    if stored_comment.verdict is not None:
        raise CommentAnswered
    stored_comment.withdrawn_at = now
    if stored_comment.unit_id is not None:
        _drop_empty_response(session, stored_comment.draft_id, stored_comment.unit_id)
    log_consultation_change(
        session, me, row, "comment withdrawn", now, unit_id=stored_comment.unit_id, old=comment_id
    )


def is_mine(me: Actor, cluster_id: int, unit_id: int | None, person_id: int) -> bool:
    """Return whether a comment is from the actor's unit or, if an observer's, from the actor."""
    return (
        person_id == me.person_id
        if unit_id is None
        else unit_id in list_own_unit_ids(me, cluster_id)
    )


def _drop_empty_response(session: Session, draft_id: int, unit_id: int) -> None:
    """Delete the unit's response to a draft unless it agrees or still has a comment on it."""
    word = session.get(DraftWord, (draft_id, unit_id))
    left = session.exec(
        select(Comment.id).where(
            Comment.draft_id == draft_id,
            Comment.unit_id == unit_id,
            col(Comment.withdrawn_at).is_(None),
        )
    ).first()
    if word is not None and not word.agreed and left is None:
        session.delete(word)


def set_comment_seconded(
    session: Session, me: Actor, comment_id: int, now: datetime, *, wanted: bool
) -> None:
    """Second another unit's comment, or take that back.

    Who: anybody of a member unit. When: comments are accepted. Repeating it changes nothing.
    Refuses: NotYourCluster, NotForYou, CommentWithdrawn, ConsultationEnded, CommentsOver,
    OwnComment.
    """
    row, stored_comment = lock_comment(session, me, comment_id)
    _, state = _lock_open_consultation(session, me, row.id, now)
    unit_id = find_own_unit(me, row.cluster_id)
    if unit_id is None:
        raise NotForYou
    if stored_comment.unit_id == unit_id:
        raise OwnComment
    before = session.get(CommentSecond, (comment_id, unit_id))
    if (before is not None) is wanted:
        return
    if before is None:
        session.add(
            CommentSecond(comment_id=comment_id, unit_id=unit_id, person_id=me.person_id, at=now)
        )
        _store_response(session, me, state, unit_id, now)
    else:
        session.delete(before)
    verb = "comment seconded" if wanted else "comment no longer seconded"
    log_consultation_change(session, me, row, verb, now, unit_id=unit_id, new=comment_id)


def agree_to_draft(
    session: Session, me: Actor, consultation_id: int, number: int, now: datetime, *, wanted: bool
) -> None:
    """Agree to all of a draft (*nhất trí*), or take that back.

    Who: anybody of a member unit, for every unit that they speak for. When: comments are accepted,
    and draft `number` is the newest. Repeating it changes nothing. Refuses: NotYourCluster,
    NotForYou, ConsultationEnded, CommentsOver, AnotherDraft.
    """
    row, consultation = _lock_open_consultation(session, me, consultation_id, now)
    if consultation.draft.number != number:
        raise AnotherDraft
    units = list_own_unit_ids(me, row.cluster_id)
    if not units:
        raise NotForYou
    for unit_id in sorted(units):
        _store_response(session, me, consultation, unit_id, now)
        word = session.get_one(
            DraftWord, (consultation.draft.draft_id, unit_id), populate_existing=True
        )
        word.agreed = wanted
        session.flush()  # `_drop_empty_response` may delete the row
        if not wanted:
            _drop_empty_response(session, consultation.draft.draft_id, unit_id)
    verb = "agreed to the draft" if wanted else "no longer agreed"
    log_consultation_change(session, me, row, verb, now, unit_id=min(units), new=number)
