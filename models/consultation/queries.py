"""Load consultations: their drafts and articles, the comments, and who has responded."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import Select
from sqlmodel import Session, col, select

from models.consultation.refusals import CommentWithdrawn
from models.consultation.rules.consultation import (
    WHOLE,
    Article,
    CommentVerdict,
    ConsultedKind,
    deserialize_articles,
    read_articles,
)
from models.consultation.rules.consulted_table import (
    ConsultedRow,
    extract_wording,
    list_rows,
    match_rows,
)
from models.consultation.tables import (
    Comment,
    CommentSecond,
    Consultation,
    ConsultedDraft,
    DraftWord,
)
from models.criteria.queries import find_newest_version, read_table_document
from models.criteria.tables import CriteriaSet, SetState
from models.people import access
from models.people.access import Actor
from models.people.queries.members import MemberUnit, list_member_units, map_unit_names
from models.people.tables import Cluster, Person
from models.pledges.tables import Agreement
from models.shared.refusals import UnknownButton
from models.shared.tables import copy_fields, select_columns


@dataclass(frozen=True, slots=True)
class DraftState:
    """A draft for comments; `at` is None while the head is still writing it."""

    draft_id: int
    number: int
    articles: tuple[Article, ...]
    version: int
    sha256: str
    file_name: str
    unit_id: int | None
    at: datetime | None
    comment_by: datetime | None

    def find_article(self, key: int) -> Article | None:
        """Return the article with that key, if the draft has it."""
        return next((article for article in self.articles if article.key == key), None)

    def reads_as(self, other: DraftState, key: int) -> bool:
        """Say whether an article, or the whole (0), is the same in another draft."""
        if key == WHOLE:
            return (self.articles, self.sha256) == (other.articles, other.sha256)
        mine, theirs = self.find_article(key), other.find_article(key)
        return mine is not None and theirs is not None and mine.text == theirs.text


@dataclass(frozen=True, slots=True)
class CommentState:
    """A comment, the units that second it, and the head's answer."""

    comment_id: int
    article: int
    draft: int
    """The number of the draft that the author read."""
    proposes: bool
    said: str
    unit_id: int | None
    name: str
    short_name: str
    """The unit's short name, or an observer's name without the standing body."""
    person_id: int
    at: datetime
    verdict: CommentVerdict | None
    why: str
    motion_id: int | None
    seconds: tuple[tuple[int, str], ...] = ()
    """The units (id, short name) that second it."""
    answered_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class ConsultedTable:
    """The version of the criteria table that a consultation is about."""

    set_id: int
    stamp: str
    is_draft: bool
    rows: tuple[ConsultedRow, ...]
    matches: Mapping[int, ConsultedRow]
    """The row of each article, by the article's key."""


@dataclass(frozen=True, slots=True)
class ConsultationState:
    """A document that the units comment on, with all its drafts and comments."""

    consultation_id: int
    cluster_id: int
    cluster_name: str
    year: int
    kind: ConsultedKind
    ended_at: datetime | None
    drafts: tuple[DraftState, ...]
    """The published drafts, the newest first."""
    writing: DraftState | None
    """The unpublished draft that the head is writing, if any."""
    comments: tuple[CommentState, ...]
    units: tuple[MemberUnit, ...]
    """The member units that are asked: all but the one whose draft it is."""
    agreed: frozenset[int]
    """The units that agree to all of `asked_draft`."""
    spoke: frozenset[int]
    """The units that have responded to `asked_draft`."""
    heard: frozenset[int]
    """The units that have responded to any draft."""
    table: ConsultedTable | None = None
    """For the criteria: the year's newest table."""
    voted_in: frozenset[int] = frozenset()
    """The comments that the units have adopted by a vote; see `add_votes`."""

    @property
    def draft(self) -> DraftState:
        """The newest published draft; raises UnknownButton if there is none."""
        if not self.drafts:
            raise UnknownButton
        return self.drafts[0]

    @property
    def asked_draft(self) -> DraftState:
        """The last draft that was put to the units; raises UnknownButton if there is none."""
        return _find_asked_draft(self.drafts) or self.draft

    def takes_comments(self, now: datetime) -> bool:
        """Return whether comments are accepted at `now`."""
        until = self.drafts[0].comment_by if self.drafts else None
        return self.ended_at is None and until is not None and now <= until

    @property
    def silent(self) -> tuple[MemberUnit, ...]:
        """The units that have not responded to the newest draft."""
        return tuple(unit for unit in self.units if unit.unit_id not in self.spoke)

    @property
    def unanswered(self) -> tuple[CommentState, ...]:
        """The comments that the head has not answered."""
        return tuple(comment for comment in self.comments if comment.verdict is None)

    def get_comment(self, comment_id: int) -> CommentState:
        """Return the comment with that id; raise UnknownButton if it is not here."""
        for comment in self.comments:
            if comment.comment_id == comment_id:
                return comment
        raise UnknownButton

    def list_comments_on(self, key: int) -> tuple[CommentState, ...]:
        """Return the comments on an article, or on the whole draft for key 0."""
        return tuple(comment for comment in self.comments if comment.article == key)

    def locate_article(self, key: int) -> tuple[Article | None, DraftState]:
        """Return an article's latest published version (None for key 0) and its draft."""
        for draft in self.drafts:
            if article := draft.find_article(key):
                return article, draft
        if key != WHOLE:
            raise UnknownButton
        return None, self.draft

    @property
    def known_articles(self) -> tuple[Article, ...]:
        """The articles of all drafts, the newest draft's first."""
        drafts = (self.writing, *self.drafts) if self.writing else self.drafts
        return tuple(article for draft in drafts for article in draft.articles)

    @property
    def followed_table(self) -> ConsultedTable | None:
        """The criteria table, if the drafts show its rows rather than free text."""
        return self.table if any(article.row_hash for article in self.known_articles) else None

    def find_row(self, key: int) -> ConsultedRow | None:
        """Return the row of the criteria table that an article is about, if there is one."""
        return self.table.matches.get(key) if self.table else None

    def find_article(self, comment: CommentState) -> Article:
        """Return the article as the comment's author read it; UnknownButton for the whole."""
        article = self._find_draft(comment).find_article(comment.article)
        if article is None:
            raise UnknownButton
        return article

    def _find_draft(self, comment: CommentState) -> DraftState:
        return next(draft for draft in self.drafts if draft.number == comment.draft)

    def read_proposal(self, comment: CommentState) -> str:
        """Return a comment's words as the wording of a row."""
        return extract_wording(self.find_article(comment), comment.said)

    def is_accepted(self, comment: CommentState) -> bool:
        """Return whether the head accepted all or part of a comment, or a vote adopted it."""
        by_head = comment.verdict in (CommentVerdict.ACCEPTED, CommentVerdict.PARTLY)
        return by_head or comment.comment_id in self.voted_in

    @property
    def missing_wording(self) -> tuple[CommentState, ...]:
        """The accepted proposals whose wording is not in the table; for each row only the last."""
        proposals = [
            comment for comment in self.in_order if comment.proposes and self.is_accepted(comment)
        ]
        by_time = sorted(proposals, key=lambda comment: comment.answered_at or comment.at)
        last = {comment.article: comment for comment in by_time}
        return tuple(
            comment
            for comment in proposals
            if comment == last[comment.article] and self._lacks_wording(comment)
        )

    def _lacks_wording(self, comment: CommentState) -> bool:
        row = self.find_row(comment.article)
        if self.table is None or not (row or self.followed_table):
            return False
        if comment.verdict is CommentVerdict.PARTLY:
            return self._is_row_unchanged(comment)
        wordings = [row.wording] if row else [other.wording for other in self.table.rows]
        return self.read_proposal(comment) not in wordings

    def _is_row_unchanged(self, comment: CommentState) -> bool:
        row = self.find_row(comment.article)
        return row is not None and row.row_hash == self.find_article(comment).row_hash

    @property
    def unapplied(self) -> tuple[CommentState, ...]:
        """The accepted comments that have not changed their article (or the whole draft) yet."""
        missing = self.missing_wording
        return tuple(
            comment
            for comment in self.in_order
            if comment in missing or (self.is_accepted(comment) and self._is_unchanged(comment))
        )

    def _is_unchanged(self, comment: CommentState) -> bool:
        draft = self._find_draft(comment)
        if self.followed_table is None:
            return draft.reads_as(self.writing or self.draft, comment.article)
        if comment.article != WHOLE:
            return not comment.proposes and self._is_row_unchanged(comment)
        hashes = [row.row_hash for row in self.followed_table.rows]
        return hashes == [article.row_hash for article in draft.articles]

    def find_earlier_article(self, key: int) -> Article | None:
        """Return the article as it was in the draft before the newest, if it was there."""
        return self.drafts[1].find_article(key) if len(self.drafts) > 1 else None

    @property
    def in_order(self) -> tuple[CommentState, ...]:
        """The comments in the papers' order: general, by article, then on removed articles."""
        keys = [WHOLE, *(article.key for article in self.drafts[0].articles)] if self.drafts else []
        places = {key: place for place, key in enumerate(keys)}
        gone = len(places)
        return tuple(
            sorted(
                self.comments,
                key=lambda comment: (
                    places.get(comment.article, gone),
                    comment.article,
                    comment.comment_id,
                ),
            )
        )


def load_consultation_state(
    session: Session, me: Actor, consultation_id: int, today: date
) -> ConsultationState:
    """Load a consultation; raise NotYourCluster unless the actor has a seat in its cluster."""
    row = access.load_row(session, me, Consultation, consultation_id)
    return build_consultation_state(session, row, today)


def build_consultation_state(session: Session, row: Consultation, today: date) -> ConsultationState:
    """Build a consultation's state with the member units of `today`."""
    consultation_id = row.id
    drafts = [
        _build_draft_state(draft_row) for draft_row in list_draft_rows(session, consultation_id)
    ]
    writing = next((draft for draft in drafts if draft.at is None), None)
    shown = tuple(draft for draft in drafts if draft.at is not None)
    asked = _find_asked_draft(shown)
    numbers = [draft.draft_id for draft in shown]
    all_words = session.exec(select(DraftWord).where(col(DraftWord.draft_id).in_(numbers))).all()
    words = [word for word in all_words if asked and word.draft_id == asked.draft_id]
    members = list_member_units(session, row.cluster_id, today)
    cluster = session.get_one(Cluster, row.cluster_id)
    state = ConsultationState(
        **copy_fields(ConsultationState, row),
        consultation_id=consultation_id,
        cluster_name=cluster.name,
        drafts=shown,
        writing=writing,
        comments=_list_comments(session, consultation_id, cluster, drafts, today),
        units=tuple(
            member for member in members if asked is None or member.unit_id != asked.unit_id
        ),
        agreed=frozenset(word.unit_id for word in words if word.agreed),
        spoke=frozenset(word.unit_id for word in words),
        heard=frozenset(word.unit_id for word in all_words),
    )
    is_criteria = row.kind is ConsultedKind.CRITERIA
    version = find_newest_version(session, row.cluster_id, row.year) if is_criteria else None
    return link_to_table(state, version) if version else state


def _find_asked_draft(drafts: Sequence[DraftState]) -> DraftState | None:
    """Return the newest draft that was put to the units. Nobody is asked about a final text."""
    return next((draft for draft in drafts if draft.comment_by is not None), None)


def link_to_table(state: ConsultationState, version: CriteriaSet) -> ConsultationState:
    """Return the consultation with its articles linked to the rows of this version."""
    rows = list_rows(read_table_document(version))
    is_draft = version.state == SetState.DRAFT
    matches = match_rows(state.known_articles, rows)
    return replace(state, table=ConsultedTable(version.id, version.stamp, is_draft, rows, matches))


def find_consultation(
    session: Session, cluster_id: int, year: int, kind: ConsultedKind, today: date
) -> ConsultationState | None:
    """Return the year's consultation on a document, if the head has begun one."""
    row = find_year_consultation(session, cluster_id, year, kind)
    return build_consultation_state(session, row, today) if row else None


def list_draft_rows(session: Session, consultation_id: int) -> Sequence[ConsultedDraft]:
    """List a consultation's drafts, published or not, the newest first."""
    query = select(ConsultedDraft).where(ConsultedDraft.consultation_id == consultation_id)
    return session.exec(query.order_by(col(ConsultedDraft.number).desc())).all()


def _build_draft_state(row: ConsultedDraft) -> DraftState:
    return DraftState(
        **copy_fields(DraftState, row), draft_id=row.id, articles=deserialize_articles(row.articles)
    )


def _list_comments(
    session: Session,
    consultation_id: int,
    cluster: Cluster,
    drafts: Sequence[DraftState],
    today: date,
) -> tuple[CommentState, ...]:
    rows = session.exec(
        select(Comment, Person.name)
        .join(Person, col(Person.id) == Comment.person_id)
        .where(Comment.consultation_id == consultation_id, col(Comment.withdrawn_at).is_(None))
        .order_by(col(Comment.id))
    ).all()
    seconds = session.exec(
        select(CommentSecond)
        .where(col(CommentSecond.comment_id).in_([comment.id for comment, _ in rows]))
        .order_by(col(CommentSecond.at), col(CommentSecond.unit_id))
    ).all()
    units = {second.unit_id for second in seconds} | {
        comment.unit_id for comment, _ in rows if comment.unit_id
    }
    names = map_unit_names(session, sorted(units), today)
    by_comment: Mapping[int, list[tuple[int, str]]] = defaultdict(list)
    for second in seconds:
        by_comment[second.comment_id].append((second.unit_id, names[second.unit_id][1]))
    numbers = {draft.draft_id: draft.number for draft in drafts}
    board = f" ({cluster.standing_body})" if cluster.standing_body else ""
    return tuple(
        CommentState(
            **copy_fields(CommentState, row),
            comment_id=row.id,
            draft=numbers[row.draft_id],
            name=names[row.unit_id][0] if row.unit_id else f"{person}{board}",
            short_name=names[row.unit_id][1] if row.unit_id else person,
            seconds=tuple(by_comment[row.id]),
        )
        for row, person in rows
    )


# -- lists ------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class ListedConsultation:
    """A consultation in a list; `comment_by` is None before the first draft is published."""

    consultation_id: int
    year: int
    kind: ConsultedKind
    ended_at: datetime | None
    number: int = 0
    comment_by: datetime | None = None


def list_cluster_consultations(
    session: Session, cluster_id: int, *, whole: bool = False
) -> tuple[ListedConsultation, ...]:
    """List the cluster's consultations, newest first; `whole` includes the unpublished ones."""
    rows = session.exec(
        select(Consultation, ConsultedDraft)
        .join(
            ConsultedDraft,
            (col(ConsultedDraft.consultation_id) == Consultation.id)
            & col(ConsultedDraft.at).is_not(None)
            & col(ConsultedDraft.replaced_at).is_(None),
            isouter=True,
        )
        .where(Consultation.cluster_id == cluster_id)
        .order_by(col(Consultation.year).desc(), col(Consultation.id).desc())
    ).all()
    return tuple(
        ListedConsultation(
            row.id,
            row.year,
            row.kind,
            row.ended_at,
            *((draft.number, draft.comment_by) if draft else ()),
        )
        for row, draft in rows
        if whole or draft is not None
    )


def find_year_consultation(
    session: Session, cluster_id: int, year: int, kind: ConsultedKind
) -> Consultation | None:
    """Return the row of the year's consultation of that kind, if the head has begun one."""
    return session.exec(
        select(Consultation).where(
            Consultation.cluster_id == cluster_id,
            Consultation.year == year,
            Consultation.kind == kind,
        )
    ).first()


def _select_published(cluster_id: int, kind: ConsultedKind, *wanted: Any) -> Select[Any]:
    """Select from the cluster's published drafts of one kind of document."""
    return (
        select_columns(*wanted)
        .join_from(Consultation, ConsultedDraft)
        .where(col(Consultation.cluster_id) == cluster_id, col(Consultation.kind) == kind)
        .where(col(ConsultedDraft.at).is_not(None))
    )


def load_previous_year_articles(
    session: Session, cluster_id: int, year: int, kind: ConsultedKind
) -> tuple[Article, ...]:
    """Return the text that a year's first draft starts from: the latest of an earlier year."""
    query = (
        _select_published(cluster_id, kind, ConsultedDraft.articles)
        .where(col(Consultation.year) < year)
        .order_by(col(Consultation.year).desc(), col(ConsultedDraft.number).desc())
    )
    articles = session.scalars(query.limit(1)).first()
    if articles or kind is not ConsultedKind.AGREEMENT:
        return deserialize_articles(articles) if articles else ()
    return _load_signed_articles(session, cluster_id, year)


def _load_signed_articles(session: Session, cluster_id: int, year: int) -> tuple[Article, ...]:
    """Return the agreement last put up for signing, up to that year, as articles."""
    query = select_columns(Agreement.contents).where(
        col(Agreement.cluster_id) == cluster_id,
        col(Agreement.year) <= year,
        col(Agreement.replaced_at).is_(None),
    )
    contents = session.scalars(query.order_by(col(Agreement.year).desc()).limit(1)).first()
    rows = (" | ".join(filter(None, cells)) for cells in contents or ())
    typed = "\n".join(f"{number}. {row}" for number, row in enumerate(rows, start=1))
    return read_articles(typed) if typed else ()


def load_published_articles(
    session: Session, cluster_id: int, year: int, kind: ConsultedKind
) -> tuple[Article, ...]:
    """Return the articles of the year's newest published draft; empty without one."""
    query = _select_published(cluster_id, kind, ConsultedDraft.articles).where(
        col(Consultation.year) == year, col(ConsultedDraft.replaced_at).is_(None)
    )
    return deserialize_articles(session.scalars(query).first() or ())


def find_open_consultation(
    session: Session, cluster_id: int, year: int, kind: ConsultedKind, now: datetime
) -> tuple[int, datetime] | None:
    """Return the id and deadline of the year's consultation if it accepts comments now."""
    query = _select_published(cluster_id, kind, Consultation.id, ConsultedDraft.comment_by).where(
        col(Consultation.year) == year,
        col(Consultation.ended_at).is_(None),
        col(ConsultedDraft.replaced_at).is_(None),
        col(ConsultedDraft.comment_by) >= now,
    )
    row = session.execute(query).first()
    return (row.id, row.comment_by) if row else None


def find_comment_by_key(session: Session, key: str) -> int | None:
    """Return the id of the comment with this draft key; None if it was not sent."""
    return session.scalars(select_columns(Comment.id).where(col(Comment.draft) == key)).first()


def load_consultation_of_comment(
    session: Session, me: Actor, comment_id: int, today: date
) -> ConsultationState:
    """Load the consultation of a comment. Raises NotYourCluster, CommentWithdrawn."""
    comment = session.get(Comment, comment_id)
    state = load_consultation_state(session, me, comment.consultation_id if comment else 0, today)
    if comment is not None and comment.withdrawn_at is not None:
        raise CommentWithdrawn
    return state
