"""The head's side of a consultation: write and publish drafts, answer comments, end it."""

from collections.abc import Callable
from datetime import datetime

from sqlmodel import Session

from models.consultation.queries import (
    ConsultationState,
    build_consultation_state,
    find_year_consultation,
    list_draft_rows,
    load_previous_year_articles,
)
from models.consultation.refusals import (
    CommentsOpen,
    CommentsStillComing,
    CommentWithdrawn,
    ConsultationEnded,
    DraftChanged,
    NothingDrafted,
    OnlyLater,
    TextFollowsTable,
)
from models.consultation.rules.consultation import (
    Article,
    CommentVerdict,
    ConsultedKind,
    append_text,
    deserialize_articles,
    read_articles,
    replace_article_text,
    serialize_articles,
)
from models.consultation.tables import Comment, Consultation, ConsultedDraft
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.features import set_features
from models.people.outbox import invalidate_screens, outdate_letters
from models.people.rules.features import Feature
from models.scoring.rules.evidence import clean_file_name
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast, UnknownButton
from models.shared.tables import insert_new
from models.shared.text import clean_lines, require_reason
from models.shared.topic_names import make_cluster_topic
from models.year.actions.change_log import log_duty_change, tell_others

Articles = tuple[Article, ...]
Edit = Callable[[Articles, Articles], Articles]
"""Takes the current articles and those of all earlier drafts, and returns the new articles."""


# -- writing ----------------------------------------------------------------------------------


def start_consultation(
    session: Session, me: Actor, cluster_id: int, year: int, kind: ConsultedKind, now: datetime
) -> int:
    """Begin a draft for the units to comment on, and return the consultation's id.

    Who: the cluster's head. Does: the first draft starts from an earlier year's text, a later draft
    from the current one; a draft that is being written is kept. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.RUN)
    insert_new(
        session,
        Consultation,
        cluster_id=cluster_id,
        year=year,
        kind=kind,
        by=me.person_id,
        at=now,
        ended_at=None,
    )
    row = find_year_consultation(session, cluster_id, year, kind)
    if row is None:  # cannot happen: it was just inserted, or existed
        raise LookupError(kind)
    drafts = list_draft_rows(session, row.id)
    if not drafts or drafts[0].at is not None:
        if drafts:
            number = drafts[0].number + 1
            text = drafts[0].articles
        else:
            earlier = load_previous_year_articles(session, cluster_id, year, kind)
            number = 1
            text = serialize_articles(earlier)
        session.add(
            ConsultedDraft(consultation_id=row.id, number=number, articles=text, by=me.person_id)
        )
        session.flush()  # it is read at once
    return row.id


def _lock_unpublished_draft(
    session: Session, me: Actor, consultation_id: int, version: int | None = None
) -> tuple[Consultation, ConsultedDraft, Articles]:
    """Lock the consultation; return it, its unpublished draft and all earlier drafts' articles."""
    row = access.load_row(session, me, Consultation, consultation_id, Right.RUN, lock=True)
    drafts = list_draft_rows(session, row.id)
    if not drafts or drafts[0].at is not None or version not in (None, drafts[0].version):
        raise DraftChanged
    known = tuple(article for old in drafts[1:] for article in deserialize_articles(old.articles))
    return row, drafts[0], known


def _edit_draft(
    session: Session, me: Actor, consultation_id: int, version: int | None, edit: Edit
) -> None:
    row, draft, known = _lock_unpublished_draft(session, me, consultation_id, version)
    if build_consultation_state(session, row, get_local_date(row.at)).followed_table:
        raise TextFollowsTable
    rows = serialize_articles(edit(deserialize_articles(draft.articles), known))
    if rows != draft.articles:
        draft.articles = rows
        draft.version = draft.version + 1
        invalidate_screens(session, make_cluster_topic(row.cluster_id), but=me.chat)


def append_draft_text(session: Session, me: Actor, consultation_id: int, typed: str) -> None:
    """Append typed or pasted text to the draft, and split it into articles.

    Who: the cluster's head. When: the draft is being written. Refuses: NotForYou, NotYourCluster,
    DraftChanged, NothingTyped, TextTooLong, TooManyArticles, TextFollowsTable.
    """
    _edit_draft(
        session, me, consultation_id, None, lambda now, known: append_text(now, typed, known)
    )


def replace_draft_text(session: Session, me: Actor, consultation_id: int, typed: str) -> None:
    """Replace the whole text of the draft; articles that remain keep their comments.

    Rights and refusals are those of `append_draft_text`.
    """
    _edit_draft(
        session,
        me,
        consultation_id,
        None,
        lambda now, known: read_articles(typed, (*now, *known)),
    )


def write_article(
    session: Session, me: Actor, consultation_id: int, version: int, key: int, typed: str
) -> None:
    """Replace an article's text; an empty text removes the article.

    Who: the cluster's head. When: the draft is being written, and `version` is the one that was on
    screen. An article that is already gone is ignored. Refuses: as `append_draft_text`.
    """

    def edit(now: Articles, known: Articles) -> Articles:
        if all(article.key != key for article in now):
            return now
        return replace_article_text(now, key, typed, known)

    _edit_draft(session, me, consultation_id, version, edit)


def write_table(session: Session, me: Actor, consultation_id: int, articles: Articles) -> None:
    """Make the draft show these rows of the criteria table.

    Who: the cluster's head. When: it is being written. Does: replaces its articles; from now on
    they change only with the table. Refuses: NotForYou, NotYourCluster, DraftChanged.
    """
    _, draft, _ = _lock_unpublished_draft(session, me, consultation_id)
    draft.articles = serialize_articles(articles)


def attach_draft_file(
    session: Session, me: Actor, consultation_id: int, sha256: str, name: str
) -> None:
    """Attach a file with the whole draft, replacing an earlier one; an empty hash removes it.

    Who: the cluster's head. When: the draft is being written. Refuses: NotForYou, NotYourCluster,
    DraftChanged.
    """
    _, draft, _ = _lock_unpublished_draft(session, me, consultation_id)
    file = (sha256, clean_file_name(name) if sha256 else "")
    if file != (draft.sha256, draft.file_name):
        # A button that sends the draft as it was shown must not send another file with it.
        draft.sha256, draft.file_name = file
        draft.version += 1


def publish_draft(
    session: Session,
    me: Actor,
    consultation_id: int,
    draft_id: int,
    version: int,
    comment_by: datetime,
    now: datetime,
) -> None:
    """Publish the draft that was on screen, and ask the units for comments.

    Who: the cluster's head. When: it has text or a file, and the deadline lies ahead. Does:
    replaces the previous draft, tells everybody else, and reopens a consultation that had ended.
    Repeating it changes nothing. Refuses: NotForYou, NotYourCluster, DraftChanged, NothingDrafted,
    DateInPast.
    """
    cluster_id = access.load_row(session, me, Consultation, consultation_id).cluster_id
    seat = access.require_right(me, cluster_id, Right.RUN)
    before = session.get(ConsultedDraft, draft_id)
    if before is not None and before.consultation_id == consultation_id and before.at is not None:
        return
    row, draft, _ = _lock_unpublished_draft(session, me, consultation_id, version)
    if draft.id != draft_id:
        raise DraftChanged
    if not draft.articles and not draft.sha256:
        raise NothingDrafted
    if comment_by <= now:
        raise DateInPast(comment_by)
    _publish_draft_row(session, row, draft, now)
    draft.comment_by = comment_by
    draft.unit_id = seat.unit_id
    row.ended_at = None
    facts = {"consultation": consultation_id, "draft": draft.number}
    tell_others(session, me, row.cluster_id, "consultation", draft_id, now, **facts)
    log_consultation_change(session, me, row, "draft put up", now, new=facts)


def _publish_draft_row(
    session: Session, row: Consultation, draft: ConsultedDraft, now: datetime
) -> None:
    for other_draft in list_draft_rows(session, row.id):
        if other_draft.at is not None and other_draft.replaced_at is None:
            other_draft.replaced_at = now
    draft.at = now
    set_features(session, row.cluster_id, Feature.CONSULTATION)


def log_consultation_change(
    session: Session, me: Actor, row: Consultation, verb: str, now: datetime, **facts: object
) -> None:
    """Log a change to a consultation, invalidate its screens and recheck the reminders."""
    log_duty_change(session, me, row.cluster_id, f"consultation:{row.id}", verb, now, **facts)


def extend_consultation(
    session: Session, me: Actor, consultation_id: int, comment_by: datetime, now: datetime
) -> None:
    """Give the units more time to comment on the newest draft.

    Who: the cluster's head. When: the consultation has not ended; also after its deadline. Does:
    moves the deadline, edits the sent messages and reschedules the reminders. Repeating it changes
    nothing. Refuses: NotForYou, NotYourCluster, ConsultationEnded, DateInPast, OnlyLater,
    UnknownButton before the first draft.
    """
    row = access.load_row(session, me, Consultation, consultation_id, Right.RUN, lock=True)
    if row.ended_at is not None:
        raise ConsultationEnded
    drafts = list_draft_rows(session, row.id)
    newest = next((draft for draft in drafts if draft.at is not None), None)
    if newest is None or newest.comment_by is None:
        raise UnknownButton
    if newest.comment_by == comment_by:
        return
    if comment_by <= now:
        raise DateInPast(comment_by)
    if comment_by < newest.comment_by:
        raise OnlyLater(newest.comment_by)
    old = newest.comment_by
    newest.comment_by = comment_by
    outdate_letters(session, "consultation", newest.id)
    log_consultation_change(
        session,
        me,
        row,
        "more time for comments",
        now,
        old=old.isoformat(),
        new=comment_by.isoformat(),
    )


# -- answering --------------------------------------------------------------------------------


def answer_comment(
    session: Session, me: Actor, comment_id: int, verdict: CommentVerdict, why: str, now: datetime
) -> None:
    """Record the head's verdict on a comment, replacing an earlier one.

    Who: the cluster's head. When: the consultation has not ended. Refuses: NotForYou,
    NotYourCluster, CommentWithdrawn, ConsultationEnded, and ReasonNeeded if a verdict in `REASONED`
    has no reason.
    """
    row, comment = lock_comment(session, me, comment_id, Right.RUN)
    if row.ended_at is not None:
        raise ConsultationEnded
    words = ""
    if verdict in REASONED:
        words = require_reason(why)
    elif why.strip():
        words = clean_lines(why)
    if (comment.verdict, comment.why) == (verdict, words):
        return
    old = comment.verdict
    comment.verdict = verdict
    comment.why = words
    comment.answered_at = now
    comment.motion_id = None
    log_consultation_change(
        session, me, row, "comment answered", now, old=old, new=[comment_id, verdict, words]
    )


def withdraw_answer(session: Session, me: Actor, comment_id: int, now: datetime) -> None:
    """Take back the answer to a comment, so that it can be answered again.

    Who: the cluster's head. When: the consultation has not ended. Without an answer, nothing
    changes. Refuses: NotForYou, NotYourCluster, CommentWithdrawn, ConsultationEnded.
    """
    row, comment = lock_comment(session, me, comment_id, Right.RUN)
    if row.ended_at is not None:
        raise ConsultationEnded
    if comment.verdict is None:
        return
    old = comment.verdict
    comment.verdict = None
    comment.why = ""
    comment.answered_at = comment.motion_id = None
    log_consultation_change(session, me, row, "answer taken back", now, old=[comment_id, old])


REASONED = frozenset({CommentVerdict.PARTLY, CommentVerdict.DECLINED})
"""Answers that need a reason."""


def lock_comment(
    session: Session, me: Actor, comment_id: int, right: Right | None = None
) -> tuple[Consultation, Comment]:
    """Load and lock a comment and its consultation, if the actor has `right` or any seat there.

    Raises NotYourCluster, NotForYou, CommentWithdrawn.
    """
    stored_comment = session.get(Comment, comment_id)
    number = stored_comment.consultation_id if stored_comment else 0
    row = access.load_row(session, me, Consultation, number, right, lock=True)
    comment = session.get_one(Comment, comment_id, with_for_update=True, populate_existing=True)
    if comment.withdrawn_at is not None:
        raise CommentWithdrawn
    return row, comment


def end_consultation(
    session: Session, me: Actor, consultation_id: int, now: datetime, *, early: bool = False
) -> None:
    """End a consultation, and tell everybody which comments were accepted.

    Who: the cluster's head. When: every comment is answered, and either the deadline has passed,
    all units have responded, or the head has confirmed ending it `early`. Does: publishes what the
    head has written since the last draft as the final text. Repeating it changes nothing. Refuses:
    NotForYou, NotYourCluster, CommentsOpen, CommentsStillComing, UnknownButton before the first
    draft.
    """
    row = access.load_row(session, me, Consultation, consultation_id, Right.RUN, lock=True)
    if row.ended_at is not None:
        return
    consultation = build_consultation_state(session, row, get_local_date(now))
    _check_end(consultation, now, early=early)
    newest = consultation.draft
    for draft in list_draft_rows(session, row.id)[:1]:
        is_unchanged = (
            draft.articles in ([], serialize_articles(newest.articles)) and not draft.sha256
        )
        if draft.at is None and is_unchanged:
            session.delete(draft)  # nothing has been written in it
        elif draft.at is None:
            _publish_draft_row(session, row, draft, now)
    row.ended_at = now
    key = f"{consultation_id}:{newest.number}"
    tell_others(
        session, me, row.cluster_id, "consultation-ended", key, now, consultation=consultation_id
    )
    log_consultation_change(
        session, me, row, "consultation ended", now, new=len(consultation.comments)
    )


def _check_end(consultation: ConsultationState, now: datetime, *, early: bool) -> None:
    until = consultation.draft.comment_by
    if consultation.unanswered:
        raise CommentsOpen(len(consultation.unanswered))
    if until is not None and now <= until and consultation.silent and not early:
        raise CommentsStillComing(until)
