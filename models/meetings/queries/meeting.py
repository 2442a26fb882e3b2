"""Meetings of a cluster: what they are about, who is invited, what each unit has answered."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from sqlalchemy import ColumnElement, case, func
from sqlmodel import Session, col, select

from models.meetings.queries.begun_meeting import can_undo_start, find_obstacle_to_moving
from models.meetings.refusals import (
    MeetingCancelled,
    MeetingStarted,
    MeetingTimePassed,
    MeetingUnderWay,
    NotInvited,
)
from models.meetings.rules import Changes, MeetingField, is_roll_current, suggest_start_times
from models.meetings.tables import (
    Invitee,
    Meeting,
    MeetingKind,
    MeetingPaper,
    Reply,
    is_meeting_held,
)
from models.people import access
from models.people.access import Actor, Right
from models.people.queries.members import Speaker, list_representatives, map_unit_names
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Cluster, ClusterKind, Membership, Person, is_valid_on
from models.shared.dates import convert_to_local, get_local_date
from models.shared.tables import copy_fields, select_columns
from models.shared.text import fold_text
from models.year.queries.conferences import CONFERENCE_OF
from models.year.tables import CalendarStep

STEP_OF = {kind: step for step, kind in CONFERENCE_OF.items()}
"""The step of the year's calendar on whose day such a meeting is held."""


@dataclass(frozen=True, slots=True)
class MeetingFile:
    """A file that the units get with their invitation."""

    paper_id: int
    name: str
    kind: str
    sha256: str


@dataclass(frozen=True, slots=True)
class MeetingState:
    """A meeting as screens show it."""

    meeting_id: int
    cluster_id: int
    cluster_name: str
    cluster_kind: ClusterKind
    year: int
    kind: MeetingKind
    title: str
    place: str
    map_url: str
    programme: str
    starts_at: datetime
    ends_at: datetime | None
    answer_by: datetime
    quorum: str
    called_at: datetime | None
    version: int
    time_version: int
    cancelled_at: datetime | None
    cancelled_why: str
    roll_opened_at: datetime | None
    closed_at: datetime | None
    papers: tuple[MeetingFile, ...]
    is_held: bool
    can_undo_start: bool
    """It has called its roll, but can be moved, since its minutes hold nothing else."""

    @property
    def is_draft(self) -> bool:
        """Whether the meeting is not called yet, so that only the head sees it."""
        return self.called_at is None

    @property
    def is_cancelled(self) -> bool:
        """Whether the meeting was cancelled, or its draft dropped."""
        return self.cancelled_at is not None

    def has_started(self, now: datetime) -> bool:
        """Return whether the start time has come, or the meeting was ended before it."""
        return now >= min(self.starts_at, self.closed_at or self.starts_at)

    def is_upcoming(self, now: datetime) -> bool:
        """Return whether it is called, not cancelled and still ahead, so open to answers."""
        return not (self.is_draft or self.is_cancelled or self.has_started(now))

    def is_movable(self, now: datetime) -> bool:
        """Return whether it can be moved: also once it has begun, while its minutes are empty."""
        return self.is_cancellable(now) or (self.can_undo_start and not self.is_cancelled)

    def is_cancellable(self, now: datetime) -> bool:
        """Return whether it can be cancelled: also after its time, until it is held."""
        return not (self.is_cancelled or (self.is_held and self.has_started(now)))

    def is_news(self, now: datetime) -> bool:
        """Return whether a letter about it matters: it is ahead, or was called off afterwards."""
        is_cancelled_late = self.cancelled_at is not None and self.has_started(self.cancelled_at)
        return is_cancelled_late or not self.has_started(now)


@dataclass(frozen=True, slots=True)
class ListedMeeting:
    """A meeting in a list, and how many of how many units have answered."""

    meeting_id: int
    kind: MeetingKind
    title: str
    starts_at: datetime
    is_draft: bool
    is_cancelled: bool
    answered: int
    invited: int
    is_held: bool
    can_undo_start: bool
    """It has called its roll, but can be moved, since its minutes hold nothing else."""

    @property
    def is_settled(self) -> bool:
        """Whether it is held, and that cannot be undone by moving it."""
        return self.is_held and not self.can_undo_start


# -- loading with a check of rights ----------------------------------------------------------------


def load_meeting(
    session: Session,
    me: Actor,
    meeting_id: int,
    right: Right | None = None,
    *,
    lock: bool = False,
) -> Meeting:
    """Load a meeting if the actor has `right` in its cluster (by default, any seat).

    A meeting that is not called yet needs the head's right by default. `lock` locks the row.
    """
    meeting = session.get(Meeting, meeting_id)
    if meeting is not None and meeting.called_at is None:
        right = right or Right.RUN
    me = me.grant_meeting_chair_rights(meeting_id)
    return access.load_yearly_row(session, me, Meeting, meeting_id, right, lock=lock)


def may_in_meeting(me: Actor, meeting: Meeting, right: Right) -> bool:
    """Return whether the actor has a right over a meeting, by office or as its chair."""
    return access.holds_right(
        me.grant_meeting_chair_rights(meeting.id), meeting.cluster_id, right, meeting.year
    )


def lock_movable_meeting(session: Session, me: Actor, meeting_id: int, now: datetime) -> Meeting:
    """Load and lock a meeting that the actor runs and that can still be moved.

    Raises MeetingCancelled; MeetingStarted once it has begun, and cannot begin afresh.
    """
    meeting = load_meeting(session, me, meeting_id, Right.MANAGE, lock=True)
    if meeting.cancelled_at is not None:
        raise MeetingCancelled
    if not has_begun(meeting, now):
        return meeting
    if meeting.closed_at or meeting.is_held_on_paper:
        raise MeetingStarted(find_start_time(meeting))
    if obstacle := find_obstacle_to_moving(session, meeting):
        raise obstacle
    return meeting


def lock_cancellable_meeting(
    session: Session, me: Actor, meeting_id: int, now: datetime
) -> Meeting:
    """Do `lock_movable_meeting`, but raise MeetingStarted for any meeting that has begun."""
    meeting = lock_movable_meeting(session, me, meeting_id, now)
    if has_begun(meeting, now):
        raise MeetingStarted(find_start_time(meeting))
    return meeting


def has_begun(meeting: Meeting, now: datetime) -> bool:
    """Say whether a meeting's time has come, and it is or was held."""
    return is_meeting_held(meeting) and find_start_time(meeting) <= now


def lock_editable_meeting(session: Session, me: Actor, meeting_id: int, now: datetime) -> Meeting:
    """Load and lock a meeting that the actor runs and that is a draft, or lies ahead.

    Raises MeetingTimePassed, and what `lock_movable_meeting` raises.
    """
    meeting = lock_movable_meeting(session, me, meeting_id, now)
    if meeting.called_at is not None and meeting.starts_at <= now:
        refusal = MeetingUnderWay if has_begun(meeting, now) else MeetingTimePassed
        raise refusal(meeting.starts_at)
    return meeting


def lock_meeting_for_changes(
    session: Session, me: Actor, meeting_id: int, changes: Changes, now: datetime
) -> Meeting:
    """Load and lock a meeting that can take these changes; a read-back checks this too.

    Raises what `lock_editable_meeting` does, or with a new start, `lock_movable_meeting`.
    """
    start = changes.get(MeetingField.STARTS)
    if not isinstance(start, datetime):
        return lock_editable_meeting(session, me, meeting_id, now)

    meeting = lock_movable_meeting(session, me, meeting_id, now)
    # The roll can be called, and the minutes begin to fill, an hour before the start.
    opened_at = meeting.roll_opened_at
    loses_roll = is_meeting_held(meeting) and opened_at and not is_roll_current(opened_at, start)
    if loses_roll and (obstacle := find_obstacle_to_moving(session, meeting)):
        raise obstacle
    return meeting


def find_start_time(meeting: Meeting) -> datetime:
    """Return when the meeting began: its start time, or its end if it was ended before that."""
    return min(meeting.starts_at, meeting.closed_at or meeting.starts_at)


# -- states -----------------------------------------------------------------------------------


def build_meeting_state(session: Session, meeting: Meeting) -> MeetingState:
    """Build the state that screens show of a meeting."""
    cluster = session.get_one(Cluster, meeting.cluster_id)
    return MeetingState(
        **copy_fields(MeetingState, meeting),
        meeting_id=meeting.id,
        cluster_name=cluster.name,
        cluster_kind=cluster.kind,
        papers=_list_papers(session, meeting.id),
        is_held=is_meeting_held(meeting),
        can_undo_start=can_undo_start(session, meeting),
    )


def _list_papers(session: Session, meeting_id: int) -> tuple[MeetingFile, ...]:
    rows = session.execute(
        select_columns(MeetingPaper.id, MeetingPaper.name, MeetingPaper.kind, MeetingPaper.sha256)
        .where(col(MeetingPaper.meeting_id) == meeting_id)
        .order_by(col(MeetingPaper.id))
    ).all()
    return tuple(MeetingFile(*row) for row in rows)


_STANDS = case((col(Invitee.seen_version) >= Meeting.time_version, col(Invitee.reply)))
"""The unit's reply if it was given for the current start time, else NULL."""


def list_cluster_meetings(
    session: Session, cluster_id: int, now: datetime, *, runs: bool
) -> list[ListedMeeting]:
    """List the cluster's meetings since last year: upcoming ones first, then the latest past.

    Drafts are included only with `runs`, and dropped drafts never.
    """
    today = get_local_date(now)
    last_year = load_year_kind(session, cluster_id).get_year(today) - 1
    members = col(Invitee.unit_id).in_(
        select_columns(Membership.unit_id).where(
            col(Membership.cluster_id) == cluster_id,
            is_valid_on(Membership, today),
        )
    )
    query = (
        select_columns(Meeting, func.count(_STANDS), func.count(col(Invitee.unit_id)))
        .outerjoin(Invitee, (col(Invitee.meeting_id) == Meeting.id) & members)
        .where(col(Meeting.cluster_id) == cluster_id, col(Meeting.year) >= last_year)
        .where(col(Meeting.called_at).is_not(None) | col(Meeting.cancelled_at).is_(None))
        .group_by(col(Meeting.id))
        .order_by(col(Meeting.starts_at), col(Meeting.id))
    )
    if not runs:
        query = query.where(col(Meeting.called_at).is_not(None))
    meetings = [_build_listed_meeting(session, *row) for row in session.execute(query).all()]
    ahead = [meeting for meeting in meetings if meeting.starts_at > now]
    return [*ahead, *(meeting for meeting in reversed(meetings) if meeting.starts_at <= now)]


def _build_listed_meeting(
    session: Session, meeting: Meeting, answered: int, invited: int
) -> ListedMeeting:
    return ListedMeeting(
        **copy_fields(ListedMeeting, meeting),
        meeting_id=meeting.id,
        is_draft=meeting.called_at is None,
        is_cancelled=meeting.cancelled_at is not None,
        answered=answered,
        invited=invited,
        is_held=is_meeting_held(meeting),
        can_undo_start=can_undo_start(session, meeting),
    )


def find_planned_day(
    session: Session, cluster_id: int, kind: MeetingKind, year: int
) -> date | None:
    """Return the calendar's day for a meeting of this kind; None for a thematic one."""
    step = STEP_OF.get(kind)
    if step is None:
        return None
    row = session.get(CalendarStep, (cluster_id, year, step.value))
    return (
        get_local_date(row.at)
        if row
        else load_year_kind(session, cluster_id).get_usual_day(step, year)
    )


@dataclass(frozen=True, slots=True)
class Repeated:
    """A meeting that can be called like the last one of its kind, and when it would begin."""

    last_id: int
    kind: MeetingKind
    starts_at: datetime


def suggest_repetition(
    session: Session, cluster_id: int, kind: MeetingKind, year: int, now: datetime
) -> Repeated | None:
    """Suggest repeating the last meeting of a kind, at its hour, on the calendar's day or soon.

    Returns None if there is no earlier one, or if that year's is being prepared or has been called.
    """
    rows = session.exec(
        select(Meeting)
        .where(
            Meeting.cluster_id == cluster_id,
            Meeting.kind == kind,
            col(Meeting.cancelled_at).is_(None),
        )
        .order_by(col(Meeting.starts_at).desc())
    ).all()
    last = next((row for row in rows if row.called_at is not None), None)
    if last is None or (kind in STEP_OF and any(row.year >= year for row in rows)):
        return None
    hour = convert_to_local(last.starts_at).time()
    offers = suggest_start_times(find_planned_day(session, cluster_id, kind, year), now, hour)
    return Repeated(last.id, kind, offers[0])


def find_next_repeatable_meeting(
    session: Session, cluster_id: int, years: Mapping[MeetingKind, int], now: datetime
) -> Repeated | None:
    """Return the calendar's next meeting that can be called like the last one of its kind."""
    today = get_local_date(now)
    days = {kind: find_planned_day(session, cluster_id, kind, years[kind]) for kind in STEP_OF}
    ahead = [kind for kind, day in days.items() if day is not None and day > today]
    repetitions = (
        suggest_repetition(session, cluster_id, kind, years[kind], now) for kind in ahead
    )
    return min(
        (repetition for repetition in repetitions if repetition),
        key=lambda repetition: repetition.starts_at,
        default=None,
    )


def find_meeting_file(session: Session, paper_id: int) -> tuple[int, str] | None:
    """Return a paper's meeting id and file name; None if the paper was removed."""
    row = session.get(MeetingPaper, paper_id)
    return None if row is None else (row.meeting_id, row.name)


ROLL_BEFORE, ROLL_AFTER = timedelta(hours=2), timedelta(hours=12)
"""How long before and after its start `held_now` counts a meeting as being held."""


def find_unfinished(
    session: Session, cluster_id: int, kind: MeetingKind, year: int, now: datetime
) -> int | None:
    """Return the year's meeting of this kind that has not ended; a thematic one only of today."""
    query = (
        select(Meeting)
        .filter_by(cluster_id=cluster_id, kind=kind, year=year, cancelled_at=None, closed_at=None)
        .order_by(col(Meeting.called_at).desc().nulls_last(), col(Meeting.id).desc())
    )
    for meeting in session.exec(query).all():
        if kind is not MeetingKind.THEMATIC or get_local_date(meeting.starts_at) == get_local_date(
            now
        ):
            return meeting.id
    return None


# -- invitations -----------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class InvitedUnit:
    """A unit that is invited, and its last answer."""

    unit_id: int
    name: str
    short_name: str
    reply: Reply | None
    delegate: str
    delegate_title: str
    why: str
    proof: str
    """The hash of the authorisation's file, if one was sent."""
    proof_name: str
    by: str
    """The name of the person who answered."""
    at: datetime | None
    to_this_time: bool
    """Whether the answer was given for the meeting's current start time."""
    joined: bool
    proxy_id: int | None = None
    """The substitute, if the unit's vote goes with the invitation."""
    leader_votes: bool = False
    proxy_name: str = ""
    """Who holds the unit's vote in the leader's place, however it was given; see `add_proxy`."""
    delegate_needs_code: bool = False
    """The substitute has not joined, and nobody else is the proxy; also set by `add_proxy`."""
    delegate_is_waiting: bool = False
    """The substitute has used a code and waits for consent; also set by `add_proxy`."""
    delegate_is_renamable: bool = False
    """The leader can correct the name on the substitute's seat; also set by `add_proxy`."""

    @property
    def stands(self) -> bool:
        """Whether the unit has answered for the current start time."""
        return self.reply is not None and self.to_this_time

    @property
    def sends(self) -> bool:
        """Whether the unit's current answer is that it sends a substitute."""
        return self.stands and self.reply is Reply.SUBSTITUTE


def list_invited_ids(session: Session, meeting: Meeting, *, waiting: bool = False) -> list[int]:
    """Return the invited units' ids; with `waiting`, only those without a current answer."""
    query = select_columns(Invitee.unit_id).where(col(Invitee.meeting_id) == meeting.id)
    if waiting:
        current = col(Invitee.seen_version) >= meeting.time_version
        query = query.where(col(Invitee.reply).is_(None) | ~current)
    return list(session.scalars(query.order_by(col(Invitee.unit_id))).all())


def choose_invited_unit(
    session: Session, me: Actor, meeting: Meeting, unit_id: int | None = None
) -> int:
    """Return the invited unit that the actor answers for: `unit_id`, else the active seat first.

    Raises NotInvited.
    """
    units = _list_own_units(me, meeting.cluster_id, unit_id)
    query = select_columns(Invitee.unit_id).where(
        col(Invitee.meeting_id) == meeting.id, col(Invitee.unit_id).in_(units)
    )
    invited_units = set(session.scalars(query).all())
    for own_unit_id in units:
        if own_unit_id in invited_units:
            return own_unit_id
    raise NotInvited


def list_invited_units(session: Session, meeting: Meeting, today: date) -> tuple[InvitedUnit, ...]:
    """List the invited units with their answers, in the order of their ids.

    A unit that left the cluster before the meeting is omitted.
    """
    rows = session.execute(
        select_columns(Invitee, Person.name)
        .outerjoin(Person, col(Person.id) == Invitee.replied_by)
        .where(col(Invitee.meeting_id) == meeting.id, _is_member(meeting, today))
        .order_by(col(Invitee.unit_id))
    ).all()
    units = [row.unit_id for row, _ in rows]
    names = map_unit_names(session, units, today)
    speakers_of = list_representatives(session, meeting.cluster_id, today)
    joined = {speaker.unit_id for speaker in speakers_of if speaker.reachable}
    return tuple(
        InvitedUnit(
            **copy_fields(InvitedUnit, row),
            name=names[row.unit_id][0],
            short_name=names[row.unit_id][1],
            proof=row.authorisation,
            proof_name=row.authorisation_name,
            by=by or "",
            at=row.replied_at,
            to_this_time=row.seen_version >= meeting.time_version,
            joined=row.unit_id in joined,
        )
        for row, by in rows
    )


def _is_member(meeting: Meeting, today: date) -> ColumnElement[bool]:
    """Build the condition that an invitee is a member today, or was on a past meeting's day."""
    day = min(today, get_local_date(meeting.starts_at))
    mine = select_columns(Membership.id).where(
        col(Membership.cluster_id) == meeting.cluster_id,
        col(Membership.unit_id) == Invitee.unit_id,
        is_valid_on(Membership, day),
    )
    return mine.exists()


def find_own_invitation(
    me: Actor, cluster_id: int, units: Sequence[InvitedUnit], unit_id: int | None = None
) -> InvitedUnit | None:
    """Pick the invitation that the actor answers for, choosing as `choose_invited_unit` does."""
    of_unit = {invitation.unit_id: invitation for invitation in units}
    own = _list_own_units(me, cluster_id, unit_id)
    return next((of_unit[own_unit_id] for own_unit_id in own if own_unit_id in of_unit), None)


def _list_own_units(me: Actor, cluster_id: int, only: int | None) -> list[int]:
    """List the actor's units in the cluster, the active seat's first; `only` keeps just one."""
    own = [seat for seat in (me.seat, *me.seats) if seat and seat.cluster_id == cluster_id]
    units = [seat.unit_id for seat in own if seat.unit_id is not None]
    return [unit_id for unit_id in units if only in (None, unit_id)]


# -- substitutes ----------------------------------------------------------------------------------


def list_colleagues(
    session: Session, me: Actor, meeting: Meeting, unit_id: int, today: date
) -> tuple[Speaker, ...]:
    """List the unit's other representatives, each once, as candidates for substitute."""
    people = list_representatives(session, meeting.cluster_id, today, unit_id=unit_id)
    once = {
        speaker.person_id: speaker
        for speaker in reversed(people)
        if speaker.person_id != me.person_id
    }
    return tuple(reversed(once.values()))


def find_unit_person(
    session: Session, meeting: Meeting, unit_id: int, name: str, today: date
) -> int | None:
    """Find the unit's person with that name, joined or not; None unless exactly one fits."""
    people = list_representatives(session, meeting.cluster_id, today, unit_id=unit_id)
    person_ids = {
        speaker.person_id for speaker in people if fold_text(speaker.name) == fold_text(name)
    }
    return person_ids.pop() if len(person_ids) == 1 else None


def find_delegate_id(
    session: Session, meeting: Meeting, unit_id: int, name: str, today: date
) -> int | None:
    """Return the id of the unit's reachable person with that name; None unless exactly one fits."""
    person_ids = {
        speaker.person_id
        for speaker in list_representatives(session, meeting.cluster_id, today, unit_id=unit_id)
        if speaker.reachable and fold_text(speaker.name) == fold_text(name)
    }
    return person_ids.pop() if len(person_ids) == 1 else None
