"""A voter's side of open votes: what is asked, for which unit, whether its vote is in."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Row, bindparam
from sqlalchemy.orm import aliased
from sqlmodel import Session, col

from models.people import access
from models.people.access import Actor, list_own_unit_ids
from models.people.refusals import NotYourCluster
from models.people.tables import UnitName
from models.scoring.queries.score_table.changes import ListedChange, list_changes
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet
from models.shared.dates import get_local_date
from models.shared.tables import TODAY, fetch_prepared, select_columns
from models.voting.ballot_sealing import fingerprint_envelope
from models.voting.queries.deciding.voted_ranking import RankedUnit
from models.voting.queries.motion import BALLOTS_END, list_units_in_room, load_session
from models.voting.queries.outcome.standing_changes import drop_slips
from models.voting.queries.preparing.criteria_changes import CriteriaChanges, find_voted_changes
from models.voting.refusals import NotAnElector, NotOpenYet
from models.voting.rules.conference import StepKind, classify_motion
from models.voting.rules.motion import (
    Absent,
    BallotReceipt,
    Method,
    MotionKind,
    MotionTerms,
    Option,
    VotingForm,
    choose_method,
    is_cast_by_one_tap,
    list_choices,
    read_options,
    read_terms,
)
from models.voting.rules.score_motion import ScoreMotion, read_score_motion
from models.voting.rules.turnout import is_admitted
from models.voting.tables import (
    RESTORED,
    Elector,
    Envelope,
    Motion,
    MotionState,
    OpenVote,
    ReviewSession,
    Turnout,
)

PRINT_DIGITS = 10
"""How many digits of an envelope's fingerprint are shown; the record has all of them."""
MOST_JOINT_VOTES = 12
"""More honours go on a further ballot paper: one message could not read them back."""


@dataclass(frozen=True, slots=True)
class RollLine:
    """One of the reader's units on the roll of a vote."""

    unit_id: int
    name: str
    mine: bool
    """Whether the reader is its voter and the unit is allowed to vote."""
    voted: bool = False
    fingerprint: str = ""
    """The first digits of its envelope's fingerprint; empty without an envelope."""
    marks: tuple[str, ...] | None = None
    """The marks of a named vote; always None for a secret ballot."""
    said: str = ""
    written: bool = False
    """The office has entered its written opinion."""
    by_hand: bool = False
    """The office has entered its raised hand; a vote of its own replaces that."""

    @property
    def has_own_vote(self) -> bool:
        """Whether the unit's vote is in, and was not entered by somebody else."""
        return self.voted and not (self.by_hand or self.written)


@dataclass(frozen=True, slots=True)
class BallotState:
    """One motion that was opened, as a voter sees it."""

    motion_id: int
    session_id: int
    cluster_id: int
    session_title: str
    place: int
    title: str
    round: int
    form: VotingForm
    method: Method
    options: tuple[Option, ...]
    seats: int
    receipt: BallotReceipt
    state: MotionState
    opening: int
    closes_at: datetime | None
    closed_at: datetime | None
    seal: str
    sha256: str
    file_name: str
    """The document that is put to the vote."""
    comment_id: int
    """The comment on a draft that it is about; 0 for none."""
    lines: tuple[RollLine, ...]
    programme_no: str
    is_quick: bool
    """It is a question put on the spot, so its screens lead to no list of motions."""
    replaces_why: str
    replaced_title: str
    replaced_at: datetime | None
    """When the vote that this one repeats was counted; None if it repeats none."""
    criteria: CriteriaChanges | None
    score_motion: ScoreMotion | None
    score_changes: tuple[ListedChange, ...]
    """For a vote on the score table: what was changed since the table was presented."""
    is_secret_honour: bool
    is_poll: bool
    is_restored: bool
    """It was open in a restored backup, and can only be cancelled."""
    is_key_away: bool
    ranking: tuple[RankedUnit, ...]
    terms: MotionTerms | None
    takes_objections: bool
    """It is an open vote on a score table whose time for objections still runs."""
    is_about_scores: bool
    """It approves a score table, or changes points in one."""

    def takes_ballots(self, now: datetime) -> bool:
        """Return whether the vote is open and its closing time has not passed."""
        if self.is_restored:
            return False
        ends_at = self.closes_at
        return self.state is MotionState.OPEN and (ends_at is None or now < ends_at)

    @property
    def secret(self) -> bool:
        """Whether the vote is by secret ballot."""
        return self.form is VotingForm.SECRET

    @property
    def is_one_tap(self) -> bool:
        """Whether a tap on a choice casts it."""
        return is_cast_by_one_tap(self.form, self.method, self.seats)

    @property
    def keys(self) -> tuple[str, ...]:
        """The keys that a ballot may mark."""
        return list_choices(self.method, self.options)

    @property
    def mine(self) -> tuple[RollLine, ...]:
        """The lines of the units for which the reader votes."""
        return tuple(line for line in self.lines if line.mine)

    def get_line(self, unit_id: int) -> RollLine:
        """Return a unit's line. Raises NotAnElector unless it is one of the reader's units."""
        for line in self.lines:
            if line.unit_id == unit_id:
                return line
        raise NotAnElector

    def mark_cast(self, unit_id: int, mark: str, marks: Sequence[str]) -> BallotState:
        """Return a copy with the unit's vote cast; `mark` is its envelope's fingerprint."""
        line = self.get_line(unit_id)
        kept = None if self.secret else tuple(marks)
        cast = RollLine(
            unit_id=unit_id,
            name=line.name,
            mine=line.mine,
            voted=True,
            fingerprint=mark[:PRINT_DIGITS],
            marks=kept,
        )
        return replace(
            self,
            lines=tuple(cast if other_line is line else other_line for other_line in self.lines),
        )


Vote = tuple[BallotState, RollLine]
"""A motion and the unit for which the reader votes on it."""


_REPLACED = aliased(Motion)
_MOTIONS = (
    select_columns(
        Motion.id,
        Motion.session_id,
        Motion.cluster_id,
        col(ReviewSession.title).label("session_title"),
        Motion.place,
        Motion.programme_no,
        Motion.title,
        Motion.round,
        Motion.kind,
        Motion.form,
        Motion.subject,
        Motion.options,
        Motion.terms,
        Motion.state,
        Motion.opening,
        BALLOTS_END,
        Motion.void_why,
        Motion.key_away_since,
        Motion.closed_at,
        Motion.seal,
        Motion.sha256,
        Motion.file_name,
        Motion.ranking,
        Motion.replaces_why,
        col(_REPLACED.title).label("replaced_title"),
        col(_REPLACED.closed_at).label("replaced_at"),
    )
    .select_from(Motion)
    .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
    .outerjoin(_REPLACED, col(_REPLACED.id) == Motion.replaces_id)
    .order_by(col(Motion.place), col(Motion.id))
)
_BY_ID = _MOTIONS.where(col(Motion.id) == bindparam("motion"))
_OPENED = _MOTIONS.where(col(Motion.state) != MotionState.DRAFT)
_OF_SESSION = _OPENED.where(col(Motion.session_id) == bindparam("agenda"))
_NAMED = aliased(Motion)
_BESIDE = _OPENED.join(_NAMED, col(_NAMED.session_id) == Motion.session_id).where(
    col(_NAMED.id) == bindparam("motion")
)


def load_ballot(session: Session, me: Actor, motion_id: int, now: datetime) -> BallotState:
    """Load a motion for a voter. Raises NotYourCluster; NotOpenYet for a draft, whoever asks."""
    motions = fetch_prepared(session, _BY_ID, motion=motion_id)
    if not motions:
        raise NotYourCluster
    access.get_seat(me, motions[0].cluster_id)
    if motions[0].state is MotionState.DRAFT:
        raise NotOpenYet
    return _load_states(session, me, motions, now)[0]


def load_session_ballots(
    session: Session, me: Actor, session_id: int, now: datetime
) -> tuple[ReviewSession, tuple[BallotState, ...]]:
    """Load a session and its opened motions for a voter, in the order of the agenda."""
    agenda = load_session(session, me, session_id)
    return agenda, _load_states(
        session, me, fetch_prepared(session, _OF_SESSION, agenda=session_id), now
    )


def list_ballots_beside(
    session: Session, me: Actor, motion_id: int, now: datetime
) -> tuple[BallotState, ...]:
    """List a motion with all that was opened in its session. Refuses as `load_ballot` does."""
    motions = fetch_prepared(session, _BESIDE, motion=motion_id)
    if all(motion.id != motion_id for motion in motions):
        return (load_ballot(session, me, motion_id, now),)  # says why it is not among them
    access.get_seat(me, motions[0].cluster_id)
    return _load_states(session, me, motions, now)


def list_votes_to_cast(states: Iterable[BallotState], now: datetime) -> tuple[Vote, ...]:
    """List the votes that the reader can cast or change now."""
    return tuple(
        (state, line)
        for state in states
        if state.takes_ballots(now) and state.form is not VotingForm.PAPER
        for line in state.mine
    )


def list_joint_votes(votes: Iterable[Vote], state: BallotState, line: RollLine) -> list[Vote]:
    """List the votes on one ballot paper with this one: the secret honours of its opening."""
    honours = [
        (other, own)
        for other, own in votes
        if other.is_secret_honour and (other.opening, own.unit_id) == (state.opening, line.unit_id)
    ]
    papers = (honours[x : x + MOST_JOINT_VOTES] for x in range(0, len(honours), MOST_JOINT_VOTES))
    own_papers = (paper for paper in papers for x, _ in paper if x.motion_id == state.motion_id)
    return next(own_papers, [(state, line)])


def _join_vote(table: type[Envelope | Turnout | OpenVote]) -> ColumnElement[bool]:
    return (col(table.motion_id) == Elector.motion_id) & (col(table.unit_id) == Elector.unit_id)


_UNIT_NAME = (
    select_columns(UnitName.name)
    .where(col(UnitName.unit_id) == Elector.unit_id, col(UnitName.from_on) <= TODAY)
    .order_by(col(UnitName.from_on).desc())
    .limit(1)
    .scalar_subquery()
)
_LINES = (
    select_columns(
        Elector.motion_id,
        Elector.unit_id,
        Elector.person_id,
        Elector.excluded,
        Elector.present,
        _UNIT_NAME.label("name"),
        Envelope.sealed,
        Turnout.fingerprint,
        OpenVote.marks,
        OpenVote.said,
        OpenVote.written,
        OpenVote.hand,
    )
    .outerjoin(Envelope, _join_vote(Envelope))
    .outerjoin(Turnout, _join_vote(Turnout))
    .outerjoin(OpenVote, _join_vote(OpenVote))
    .where(
        col(Elector.motion_id).in_(bindparam("motions", expanding=True)),
        col(Elector.unit_id).in_(bindparam("units", expanding=True)),
    )
    .order_by(col(Elector.unit_id))
)
"""Selects the units on rolls, each with its envelope, fingerprint or named vote."""


def _load_states(
    session: Session, me: Actor, motions: Sequence[Row[Any]], now: datetime
) -> tuple[BallotState, ...]:
    """Build the states of one session's motions, with the lines of the actor's units."""
    if not motions:
        return ()
    terms = {motion.id: read_terms(motion.terms) for motion in motions}
    present: frozenset[int] = frozenset()
    if any(motion_terms.absent is not Absent.CAST for motion_terms in terms.values()):
        present = list_units_in_room(session, motions[0].session_id, now)
    units = sorted(list_own_unit_ids(me, motions[0].cluster_id))
    lines: dict[int, list[RollLine]] = {motion_id: [] for motion_id in terms}
    for row in fetch_prepared(
        session, _LINES, motions=list(terms), units=units, today=get_local_date(now)
    ):
        is_present = row.present or row.unit_id in present or row.marks is not None
        admitted = is_admitted(terms[row.motion_id], is_present=is_present)
        mine = row.person_id == me.person_id and not row.excluded and admitted
        lines[row.motion_id].append(_read_line(row, mine=mine))
    return tuple(
        _read_state(session, motion, terms[motion.id], lines[motion.id], now) for motion in motions
    )


def _takes_objections(session: Session, motion: Row[Any], now: datetime) -> bool:
    is_on_table = motion.kind is MotionKind.SCORE_TABLE and "period" in motion.subject
    if not is_on_table or motion.state is not MotionState.OPEN:
        return False
    period = session.get_one(Period, motion.subject["period"])
    is_in_time = period.review_due_at is None or now <= period.review_due_at
    return period.stage is Stage.REVIEW and is_in_time


def _load_score_motion(session: Session, motion: Row[Any]) -> ScoreMotion | None:
    """Return a motion's change of points, without its new ranks if the table has moved on."""
    change = read_score_motion(motion.subject)
    if change is None or not change.new_ranks:
        return change
    period = session.get_one(Period, session.get_one(Sheet, change.sheet_id).period_id)
    return change if period.version == change.version else change._replace(new_ranks="")


def _list_score_changes(
    session: Session, motion: Row[Any], now: datetime
) -> tuple[ListedChange, ...]:
    version = motion.subject.get("version", 0) if motion.kind is MotionKind.SCORE_TABLE else 0
    if version <= 1:
        return ()
    changes = list_changes(session, motion.subject["period"], get_local_date(now))
    return drop_slips(session, motion.cluster_id, (x for x in changes if x.version <= version))


def _read_line(row: Row[Any], *, mine: bool) -> RollLine:
    mark = fingerprint_envelope(row.sealed) if row.sealed is not None else row.fingerprint
    return RollLine(
        row.unit_id,
        row.name,
        mine,
        voted=mark is not None or row.marks is not None,
        fingerprint=(mark or "")[:PRINT_DIGITS],
        marks=None if row.marks is None else tuple(row.marks),
        said=row.said or "",
        written=bool(row.written),
        by_hand=bool(row.hand),
    )


def _read_state(
    session: Session, motion: Row[Any], terms: MotionTerms, lines: Sequence[RollLine], now: datetime
) -> BallotState:
    options = read_options(motion.options)
    step = classify_motion(motion.kind, motion.subject)
    return BallotState(
        motion_id=motion.id,
        session_id=motion.session_id,
        cluster_id=motion.cluster_id,
        session_title=motion.session_title,
        place=motion.place,
        programme_no=motion.programme_no,
        title=motion.title,
        round=motion.round,
        form=motion.form,
        method=choose_method(motion.kind, options),
        options=options,
        seats=terms.seats,
        is_poll=terms.is_poll,
        terms=terms,
        receipt=terms.receipt,
        state=motion.state,
        opening=motion.opening,
        closes_at=motion.closes_at,
        closed_at=motion.closed_at,
        is_restored=motion.void_why == RESTORED,
        is_key_away=motion.key_away_since is not None,
        seal=motion.seal,
        sha256=motion.sha256,
        file_name=motion.file_name,
        criteria=find_voted_changes(session, motion.subject),
        comment_id=motion.subject.get("comment", 0),
        lines=tuple(lines),
        is_quick=motion.kind is MotionKind.QUICK,
        replaces_why=motion.replaces_why,
        replaced_title=motion.replaced_title or "",
        replaced_at=motion.replaced_at,
        score_motion=_load_score_motion(session, motion),
        is_about_scores=step is StepKind.TABLE,
        ranking=tuple(RankedUnit(**unit) for unit in motion.ranking),
        takes_objections=_takes_objections(session, motion, now),
        score_changes=_list_score_changes(session, motion, now),
        is_secret_honour=motion.form is VotingForm.SECRET and step is StepKind.HONOURS,
    )
