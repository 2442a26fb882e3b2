"""Scoring sessions as screens show them: the list, an agenda, a motion being prepared."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import case, func
from sqlmodel import Session, col, select

from models.meetings.queries.meeting import may_in_meeting
from models.meetings.rules import compute_roll_call_end
from models.meetings.tables import Meeting, MeetingKind, is_after_last_day, is_written_up
from models.people.access import Actor, Right, make_draft_key
from models.people.queries.members import list_representatives
from models.people.tables import Cluster, ClusterKind, Role
from models.shared.refusals import Refusal
from models.shared.tables import copy_fields, select_columns
from models.voting.queries.conferences.programme import number_votes
from models.voting.queries.motion import VotingUnit, has_roll, list_electorate, list_session_motions
from models.voting.refusals import SubjectNeeded
from models.voting.rules.corrections import VoteCorrection, find_whole_correction, read_corrections
from models.voting.rules.motion import (
    FEW,
    PRESETS,
    Absent,
    Method,
    MotionKind,
    MotionTerms,
    Option,
    QuorumOn,
    VotingForm,
    check_motion,
    choose_method,
    read_options,
    read_terms,
)
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState, ReviewSession


@dataclass(frozen=True, slots=True)
class ListedSession:
    """A session in a list; `opened` of its `motions` have been opened."""

    session_id: int
    title: str
    year: int
    made_at: datetime
    motions: int
    opened: int
    voting: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MotionItem:
    """A motion on an agenda, whether a draft or already opened."""

    motion_id: int
    session_id: int
    place: int
    kind: MotionKind
    form: VotingForm
    title: str
    state: MotionState
    round: int
    version: int
    subject: Mapping[str, Any]
    options: tuple[Option, ...]
    terms: MotionTerms
    closes_at: datetime | None
    file_name: str
    """The name of the document that is put to the vote; empty if none is attached."""
    missing: Refusal | None
    """What it lacks before it can be opened."""
    programme_no: str = ""
    standing_correction: VoteCorrection | None
    """What has set a counted vote's whole decision aside."""

    @property
    def is_draft(self) -> bool:
        """Whether the motion is not opened yet and can still be edited."""
        return self.state is MotionState.DRAFT

    @property
    def method(self) -> Method:
        """The motion's voting method."""
        return choose_method(self.kind, self.options)


@dataclass(frozen=True, slots=True)
class Agenda:
    """A session with the motions that the reader may see."""

    session_id: int
    cluster_id: int
    cluster_name: str
    cluster_kind: ClusterKind
    locale: str
    year: int
    meeting_id: int | None
    meeting_at: datetime | None
    title: str
    openings: int
    dropped: bool
    motions: tuple[MotionItem, ...]
    units: tuple[VotingUnit, ...]

    @property
    def drafts(self) -> tuple[MotionItem, ...]:
        """The motions that are not opened yet."""
        return tuple(motion for motion in self.motions if motion.is_draft)

    @property
    def is_open(self) -> bool:
        """Whether something is being voted on."""
        return any(motion.state is MotionState.OPEN for motion in self.motions)


@dataclass(frozen=True, slots=True)
class Warnings:
    """What people should know before they open anything."""

    few: int = 0
    """The number of units, if so few vote in secret that choices can be inferred; else 0."""
    silent: tuple[str, ...] = ()
    """Units without a voter."""
    out_of_force: tuple[tuple[int, str], ...] = ()
    """(motion's place, source) of majorities whose rule is not in force on the day."""
    no_roll: tuple[int, ...] = ()
    """Places of motions whose rules rest on a roll call, in a session without a meeting."""
    both_offices: bool = False
    """Whether a unit is a candidate for both head and deputy."""


# -- reading ----------------------------------------------------------------------------------


def list_cluster_sessions(session: Session, cluster_id: int) -> tuple[ListedSession, ...]:
    """List the cluster's sessions that are not cancelled, the newest first."""
    opened = case((col(Motion.opening) > 0, 1), else_=0)
    voting = case((col(Motion.state) == MotionState.OPEN, 1), else_=0)
    rows = session.execute(
        select_columns(
            ReviewSession.id,
            ReviewSession.title,
            ReviewSession.year,
            ReviewSession.made_at,
            func.count(col(Motion.id)),
            func.coalesce(func.sum(opened), 0),
            func.coalesce(func.sum(voting), 0),
        )
        .outerjoin(Motion, col(Motion.session_id) == ReviewSession.id)
        .where(col(ReviewSession.cluster_id) == cluster_id, col(ReviewSession.dropped_at).is_(None))
        .group_by(col(ReviewSession.id))
        .order_by(col(ReviewSession.id).desc())
    ).all()
    return tuple(ListedSession(*row) for row in rows)


def find_meeting_session(session: Session, meeting_id: int) -> ReviewSession | None:
    """Find the meeting's newest session that is not cancelled."""
    return session.exec(
        select(ReviewSession)
        .where(ReviewSession.meeting_id == meeting_id, col(ReviewSession.dropped_at).is_(None))
        .order_by(col(ReviewSession.id).desc())
    ).first()


def is_running(meeting: Meeting, now: datetime) -> bool:
    """Say whether roll was called, and the meeting is not closed, written up or past its day."""
    is_over = meeting.closed_at or meeting.cancelled_at or is_written_up(meeting)
    return (
        has_roll(meeting)
        and not is_over
        and now <= compute_roll_call_end(meeting.starts_at, meeting.ends_at)
    )


def find_running_meeting(session: Session, cluster_id: int, now: datetime) -> Meeting | None:
    """Find the meeting that is being held; of several, the one whose roll was called last."""
    query = select(Meeting).where(
        Meeting.cluster_id == cluster_id,
        col(Meeting.roll_opened_at).is_not(None),
        col(Meeting.closed_at).is_(None),
    )
    meetings = session.exec(query.order_by(col(Meeting.roll_opened_at).desc())).all()
    return next((meeting for meeting in meetings if is_running(meeting, now)), None)


def is_year_end_in_session(session: Session, cluster_id: int, year: int, now: datetime) -> bool:
    """Say whether a year's preparatory or closing meeting is being held, or written up."""
    kinds = (MeetingKind.PREPARATORY, MeetingKind.YEAR_END)
    query = select(Meeting).filter_by(cluster_id=cluster_id, year=year, closed_at=None)
    meetings = session.exec(query.where(col(Meeting.kind).in_(kinds)))
    return any(is_running(meeting, now) or is_written_up(meeting) for meeting in meetings)


def find_meeting_of_vote(
    session: Session, cluster_id: int, now: datetime, closes_at: datetime | None
) -> Meeting | None:
    """Find the running meeting, unless a new vote with this deadline would outlast its last day."""
    meeting = find_running_meeting(session, cluster_id, now)
    return None if meeting and closes_at and is_after_last_day(meeting, closes_at) else meeting


def is_outlasting_question(meeting: Meeting, motion: Motion) -> bool:
    """Say whether a meeting's quick vote is open beyond its last day, as after an extension."""
    if motion.kind is not MotionKind.QUICK or motion.state is not MotionState.OPEN:
        return False
    return motion.closes_at is not None and is_after_last_day(meeting, motion.closes_at)


def find_free_title(session: Session, cluster_id: int, title: str) -> str:
    """Return the title, numbered if another session of the cluster has it already."""
    taken = {review_session.title for review_session in list_cluster_sessions(session, cluster_id)}
    numbered = (f"{title} ({number})" for number in range(2, len(taken) + 2))
    return next(candidate for candidate in (title, *numbered) if candidate not in taken)


def is_linked(session: Session, me: Actor, meeting: Meeting) -> bool:
    """Return whether a meeting's screen links to its votes; the office uses the programme."""
    if may_in_meeting(me, meeting, Right.PREPARE):
        return False
    review_session = find_meeting_session(session, meeting.id)
    return review_session is not None and review_session.openings > 0


def find_session_by_key(session: Session, me: Actor, idempotency_key: str) -> int | None:
    """Find the session that the actor's earlier press with this stamp created."""
    query = select_columns(ReviewSession.id).where(
        col(ReviewSession.draft) == make_draft_key(me, idempotency_key)
    )
    return session.scalars(query).first()


def load_agenda(session: Session, agenda: ReviewSession, now: datetime, *, whole: bool) -> Agenda:
    """Load a session's agenda; drafts are included only with `whole`."""
    cluster = session.get_one(Cluster, agenda.cluster_id)
    meeting = session.get(Meeting, agenda.meeting_id) if agenda.meeting_id else None
    numbers = number_votes(session, agenda.id)
    motions = [
        _add_number(build_motion_item(motion), numbers)
        for motion in list_session_motions(session, agenda.id)
    ]
    return Agenda(
        **copy_fields(Agenda, agenda),
        session_id=agenda.id,
        cluster_name=cluster.name,
        cluster_kind=cluster.kind,
        locale=cluster.locale,
        meeting_at=meeting.starts_at if meeting else None,
        dropped=agenda.dropped_at is not None,
        motions=tuple(motion for motion in motions if whole or not motion.is_draft),
        units=list_electorate(session, agenda, now),
    )


def build_motion_item(motion: Motion) -> MotionItem:
    """Convert a motion's row for the screens."""
    options = read_options(motion.options)
    terms = read_terms(motion.terms)
    return MotionItem(
        **copy_fields(MotionItem, motion),
        motion_id=motion.id,
        subject=dict(motion.subject),
        options=options,
        terms=terms,
        missing=_find_missing_part(motion, options, terms)
        if motion.state is MotionState.DRAFT
        else None,
        standing_correction=_find_correction(motion, options),
    )


def _find_correction(motion: Motion, options: tuple[Option, ...]) -> VoteCorrection | None:
    if motion.state is not MotionState.CLOSED or not motion.corrections:
        return None
    is_choice = choose_method(motion.kind, options) is not Method.APPROVE
    elected = read_count(motion.result).elected if is_choice else ()
    units = {option.unit_id or 0 for option in options if option.key in elected}
    return find_whole_correction(read_corrections(motion.corrections), units)


def load_motion_item(session: Session, motion: Motion) -> MotionItem:
    """Return a motion as screens see it; a draft with the number that it would get."""
    return _add_number(build_motion_item(motion), number_votes(session, motion.session_id))


def _add_number(item: MotionItem, numbers: Mapping[int, str]) -> MotionItem:
    return replace(item, programme_no=numbers.get(item.motion_id, ""))


def _find_missing_part(
    motion: Motion, options: Sequence[Option], terms: MotionTerms
) -> Refusal | None:
    if motion.kind is MotionKind.HONOUR and "unit" not in motion.subject:
        return SubjectNeeded()
    try:
        check_motion(motion.kind, motion.form, motion.title, options, terms, motion.round)
    except Refusal as refusal:
        return refusal
    return None


# -- warnings ---------------------------------------------------------------------------------


def collect_warnings(agenda: Agenda, today: date) -> Warnings:
    """Collect the warnings to show before the drafts are opened."""
    secret = any(draft.form is VotingForm.SECRET for draft in agenda.drafts)
    count = len(agenda.units)
    return Warnings(
        count if secret and count < FEW else 0,
        tuple(unit.short_name for unit in agenda.units if unit.person_id is None),
        tuple(
            (draft.place, PRESETS[draft.terms.preset].source)
            for draft in agenda.drafts
            if draft.terms.preset in PRESETS and not PRESETS[draft.terms.preset].is_in_force(today)
        ),
        tuple(
            draft.place
            for draft in agenda.drafts
            if agenda.meeting_id is None and _rests_on_roll(draft.terms)
        ),
        bool(
            _list_candidates(agenda, MotionKind.HEAD) & _list_candidates(agenda, MotionKind.DEPUTY)
        ),
    )


def _list_candidates(agenda_state: Agenda, kind: MotionKind) -> set[int | None]:
    """Return the ids of the units that are candidates in the drafts of that kind."""
    return {
        option.unit_id
        for draft in agenda_state.drafts
        if draft.kind is kind
        for option in draft.options
        if option.unit_id is not None
    }


def _rests_on_roll(terms: MotionTerms) -> bool:
    return terms.quorum_on is QuorumOn.PRESENCE or terms.absent is not Absent.CAST


# -- who votes --------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class PossibleVoter:
    """Somebody of a unit who could cast its vote."""

    person_id: int
    name: str
    title: str
    role: Role


def list_possible_voters(
    session: Session, cluster_id: int, unit_id: int, today: date
) -> tuple[PossibleVoter, ...]:
    """List the people who speak for the unit today and have an account, the leader first."""
    voters: dict[int, PossibleVoter] = {}
    for speaker in list_representatives(session, cluster_id, today, unit_id=unit_id):
        if speaker.joined:
            person = PossibleVoter(speaker.person_id, speaker.name, speaker.title, speaker.role)
            voters.setdefault(speaker.person_id, person)
    return tuple(voters.values())
