"""Load a meeting's roll call: each unit's attendance, and the quorum."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime
from functools import cached_property

from sqlalchemy import ColumnElement, Date, bindparam
from sqlmodel import Session, col, select

from models.meetings.queries.begun_meeting import is_of_present_sitting
from models.meetings.refusals import MeetingNotCalled
from models.meetings.rules import (
    REOPENED,
    Quorum,
    Span,
    compute_roll_call_end,
    count_minutes_late,
    is_among_guests,
    is_roll_current,
    may_have_lapsed,
    split_guest_names,
)
from models.meetings.tables import (
    Invitee,
    Meeting,
    MeetingKind,
    Presence,
    Reply,
    find_day_to_reopen,
    is_after_last_day,
    is_written_up,
)
from models.people import access
from models.people.access import Actor, Right
from models.people.queries.members import Speaker, list_representatives, map_unit_names
from models.people.refusals import NotYourCluster
from models.people.tables import Membership, is_valid_on
from models.shared.audit import Audit
from models.shared.audit_verbs import MEETING_ENDED
from models.shared.dates import get_local_date
from models.shared.tables import copy_fields, fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class Stay:
    """A unit's stay at a meeting. `own` is set if the person checked in on their own phone."""

    presence_id: int
    name: str
    people: tuple[str, ...]
    """Each attendee's name, with their title."""
    own: bool
    span: Span
    is_chair: bool
    """The first of its people was named as the meeting's chair."""

    @property
    def title(self) -> str:
        """The person's title; empty if they have none, or if several people came."""
        if len(self.people) != 1:
            return ""
        return self.people[0].removeprefix(self.name).removeprefix(", ")


@dataclass(frozen=True)
class RollUnit:
    """An invited unit: what it answered, and its stays in their order."""

    unit_id: int
    name: str
    short_name: str
    reply: Reply | None
    delegate: str
    delegate_title: str
    why: str
    stays: tuple[Stay, ...]
    late: int
    """The whole minutes by which the unit's first arrival was late."""
    left_at_closing: bool = False
    """It stayed until the meeting was closed, and has not been noted since its reopening."""

    @property
    def is_expected(self) -> bool:
        """Whether it has yet to come, or to come back after a reopening, and is not excused."""
        return self.left_at_closing or (not self.stays and self.reply is not Reply.EXCUSED)

    @property
    def here(self) -> Stay | None:
        """The stay that has not ended; none if the unit is not there."""
        last = self.stays[-1] if self.stays else None
        return last if last is not None and last.span.until is None else None


@dataclass(frozen=True, kw_only=True)
class Roll:
    """A meeting's roll call, as its reader may see it."""

    meeting_id: int
    cluster_id: int
    cluster_name: str
    kind: MeetingKind
    title: str
    place: str
    programme: str
    share: str
    starts_at: datetime
    ends_at: datetime | None
    called_at: datetime | None
    cancelled_at: datetime | None
    opened_at: datetime | None
    until: datetime | None
    closed_at: datetime | None
    reopens_on: date | None
    """The one day on which the closed meeting can go on."""
    units: tuple[RollUnit, ...]
    mine: tuple[int, ...] = ()
    """The invited units that the reader speaks for."""
    may_run: bool = False
    may_tick: bool = False
    may_look: bool = False
    """Whether the reader, as office holder or observer, sees who is present by name."""
    year: int = 0
    """The year that the meeting belongs to: one of January may close the year before."""
    said: tuple[str, ...] = ()
    """The notes of the discussion."""
    reader_name: str
    is_closed_late: bool
    """Whether it was closed on its first day, but after the bot had called it over."""
    is_written_up: bool

    def can_add_reader(self, unit: RollUnit) -> bool:
        """Say whether a unit was ticked in without the reader, who does not keep the list."""
        stay = unit.here
        if stay is None or stay.own or self.may_tick:
            return False
        return not is_among_guests(self.reader_name, stay.name)

    def is_open_at(self, now: datetime) -> bool:
        """Return whether people may check in by themselves at `now`."""
        return self.until is not None and now < self.until and self.going_on

    @property
    def going_on(self) -> bool:
        """Whether roll has been called and the list is not fixed yet."""
        return self.opened_at is not None and self.closed_at is None and self.cancelled_at is None

    @property
    def has_minutes(self) -> bool:
        """Whether the meeting was held and closed, so that the units get its minutes."""
        return self.opened_at is not None and self.closed_at is not None

    def is_entered_late(self, moment: datetime) -> bool:
        """Say whether something may have been entered too late for its time to be the event's."""
        return self.is_written_up or moment > compute_roll_call_end(self.starts_at, self.ends_at)

    @property
    def ended_at(self) -> datetime | None:
        """When the meeting ended; unknown if it was closed only after it was over."""
        if self.closed_at is None or self.is_closed_late or self.is_entered_late(self.closed_at):
            return None
        return self.closed_at

    @property
    def ended_by(self) -> datetime | None:
        """The latest moment that belongs to the closed meeting, or to its write-up."""
        if self.is_written_up:
            return self.closed_at
        last = compute_roll_call_end(self.starts_at, self.ends_at)
        return min(self.closed_at, last) if self.closed_at else None

    @cached_property
    def quorum(self) -> Quorum:
        """The quorum by current attendance; after the meeting, by attendance at its end."""
        present = sum(unit.here is not None for unit in self.units)
        return Quorum(self.share, len(self.units), present)

    @cached_property
    def attended(self) -> tuple[RollUnit, ...]:
        """The units that have been there at all."""
        return tuple(unit for unit in self.units if unit.stays)

    @cached_property
    def absent(self) -> tuple[RollUnit, ...]:
        """The units that have never been there."""
        return tuple(unit for unit in self.units if not unit.stays)

    def find_unit(self, unit_id: int) -> RollUnit | None:
        """Return the invited unit with that id, if there is one."""
        return next((unit for unit in self.units if unit.unit_id == unit_id), None)


_DAY = bindparam("day", type_=Date())
_INVITED = (
    select_columns(Invitee)
    .join(Meeting, col(Meeting.id) == Invitee.meeting_id)
    .join(
        Membership,
        (col(Membership.cluster_id) == Meeting.cluster_id)
        & (col(Membership.unit_id) == Invitee.unit_id)
        & is_valid_on(Membership, _DAY),
    )
    .where(col(Invitee.meeting_id) == bindparam("meeting"))
    .order_by(col(Membership.id), col(Invitee.unit_id))
)
_STAYS = (
    select_columns(Presence)
    .where(col(Presence.meeting_id) == bindparam("meeting"))
    .order_by(col(Presence.came_at), col(Presence.id))
)
_UNIT_STAYS = _STAYS.where(col(Presence.unit_id) == bindparam("unit"))


def _lies_ahead(moment: datetime | None) -> ColumnElement[bool]:
    return (col(moment) > bindparam("at")) & (col(moment) <= bindparam("now"))


_END_OF_TIME = datetime(9999, 1, 1, tzinfo=UTC)
_PRESENT = select_columns(Presence.unit_id).join(Meeting, col(Meeting.id) == Presence.meeting_id)
_PRESENT = _PRESENT.where(
    col(Presence.meeting_id) == bindparam("meeting"),
    ~_lies_ahead(Presence.came_at),
    col(Presence.left_at).is_(None) | _lies_ahead(Presence.left_at),
    col(Meeting.closed_at).is_(None) | (col(Meeting.closed_at) >= bindparam("at")),
).distinct()


def list_present_units(
    session: Session, meeting_id: int, at: datetime, now: datetime | None = None
) -> frozenset[int]:
    """Return the ids of the units present at a moment; empty after the meeting's end.

    An arrival or departure that is dated after `now` was noted before the clock was set back, so
    it has happened.
    """
    rows = fetch_prepared(session, _PRESENT, meeting=meeting_id, at=at, now=now or _END_OF_TIME)
    return frozenset(row.unit_id for row in rows)


def count_attending_units(session: Session, meeting_id: int) -> int:
    """Count the units that have attended the meeting at any time."""
    return len({row.unit_id for row in fetch_prepared(session, _STAYS, meeting=meeting_id)})


def list_stays(session: Session, meeting_id: int) -> Sequence[Presence]:
    """List all stays at the meeting, in the order of arrival."""
    return session.scalars(_STAYS, {"meeting": meeting_id}).all()


def list_unit_stays(session: Session, meeting_id: int, unit_id: int) -> Sequence[Presence]:
    """List one unit's stays at the meeting, in the order of arrival."""
    return session.scalars(_UNIT_STAYS, {"meeting": meeting_id, "unit": unit_id}).all()


def load_roll_call(session: Session, me: Actor, meeting_id: int, today: date) -> Roll:
    """Load a meeting's roll call as the actor may see it.

    Raises NotYourCluster without a seat in its cluster, and MeetingNotCalled if it is a draft and
    the actor is not the head.
    """
    meeting = session.get(Meeting, meeting_id)
    if meeting is None:
        raise NotYourCluster
    access.get_seat(me, meeting.cluster_id)
    me = me.grant_meeting_chair_rights(meeting_id)
    runs = access.holds_right(me, meeting.cluster_id, Right.RUN, meeting.year)
    if meeting.called_at is None and not runs:
        raise MeetingNotCalled
    called = _is_called(meeting)
    units = list_roll_units(session, meeting, today)
    own = access.list_own_unit_ids(me, meeting.cluster_id)
    return Roll(
        **copy_fields(Roll, meeting),
        meeting_id=meeting_id,
        cluster_name=access.get_seat(me, meeting.cluster_id).cluster_name,
        share=meeting.quorum,
        opened_at=meeting.roll_opened_at if called else None,
        until=meeting.roll_until if called else None,
        reopens_on=find_day_to_reopen(meeting),
        units=units,
        said=tuple(meeting.discussion),
        mine=tuple(unit.unit_id for unit in units if unit.unit_id in own),
        reader_name=me.name,
        may_run=runs,
        may_tick=access.holds_right(me, meeting.cluster_id, Right.REMIND, meeting.year),
        may_look=access.holds_right(me, meeting.cluster_id, Right.SEE_BOARD, meeting.year),
        is_closed_late=_is_closed_late(session, meeting),
        is_written_up=is_written_up(meeting),
    )


def _is_closed_late(session: Session, meeting: Meeting) -> bool:
    if meeting.closed_at is None or not may_have_lapsed(meeting.starts_at, meeting.closed_at):
        return False
    closings = select(Audit).where(is_of_present_sitting(meeting.id), Audit.verb == MEETING_ENDED)
    last = session.exec(closings.order_by(col(Audit.id).desc())).first()
    return last is not None and "was_left_open" in last.new


def _is_called(meeting: Meeting) -> bool:
    return meeting.roll_opened_at is not None and is_roll_current(
        meeting.roll_opened_at, meeting.starts_at
    )


def list_roll_units(session: Session, meeting: Meeting, today: date) -> tuple[RollUnit, ...]:
    """List the invited units with their stays, without checking who asks."""
    held_on = get_local_date(meeting.starts_at)
    called = _is_called(meeting)
    # Who has left the cluster before the meeting does not count for its quorum.
    day = min(today, held_on)
    given = {"meeting": meeting.id, "day": day}
    invited = {invitee.unit_id: invitee for invitee in session.scalars(_INVITED, given).all()}
    names = map_unit_names(session, list(invited), held_on)
    people: dict[int | None, list[Speaker]] = {}
    for speaker in list_representatives(session, meeting.cluster_id, day):
        people.setdefault(speaker.unit_id, []).append(speaker)
    stays: dict[int, list[Presence]] = {}
    for row in list_stays(session, meeting.id) if called else ():
        stays.setdefault(row.unit_id, []).append(row)
    # Nobody is late for a roll call that has not begun, or has noted nobody yet.
    first = min((rows[0].came_at for rows in stays.values()), default=meeting.starts_at)
    began_at = max(meeting.starts_at, meeting.roll_opened_at or first, first)
    units = tuple(
        _build_roll_unit(
            invitee,
            names.get(invitee.unit_id, ("", "")),
            stays.get(invitee.unit_id, ()),
            people.get(invitee.unit_id, ()),
            began_at,
        )
        for invitee in invited.values()
    )
    # A unit that was noted only afterwards may well have come on time.
    units = tuple(
        replace(unit, late=0)
        if unit.late
        and (is_written_up(meeting) or is_after_last_day(meeting, unit.stays[0].span.since))
        else unit
        for unit in units
    )
    if all(unit.here for unit in units if unit.stays):
        return units
    closings = {closed_at for closed_at, _ in list_reopenings(session, meeting.id)}
    return tuple(
        replace(unit, left_at_closing=unit.stays[-1].span.until in closings) if unit.stays else unit
        for unit in units
    )


def list_reopenings(
    session: Session, meeting_id: int, until: datetime = _END_OF_TIME
) -> tuple[tuple[datetime, datetime], ...]:
    """List when a meeting was closed and when it went on again, for each time that it did."""
    query = select(Audit).where(is_of_present_sitting(meeting_id), Audit.verb == REOPENED)
    entries = session.exec(query.where(Audit.at <= until).order_by(col(Audit.id)))
    return tuple((datetime.fromisoformat(entry.old), entry.at) for entry in entries)


def _build_roll_unit(
    invitee: Invitee,
    names: tuple[str, str],
    stays: Iterable[Presence],
    people: Iterable[Speaker],
    starts_at: datetime,
) -> RollUnit:
    titles = {speaker.name: speaker.title for speaker in people}
    if invitee.delegate_title:
        titles[invitee.delegate] = invitee.delegate_title
    unit_stays = tuple(
        Stay(
            presence_id=row.id,
            name=row.name,
            people=tuple(
                ", ".join(filter(None, (name, titles.get(name, ""))))
                for name in split_guest_names(row.name)
            ),
            own=row.person_id is not None,
            span=Span(row.came_at, row.left_at),
            is_chair=row.is_chair,
        )
        for row in stays
    )
    return RollUnit(
        **copy_fields(RollUnit, invitee),
        name=names[0],
        short_name=names[1],
        stays=unit_stays,
        late=count_minutes_late(unit_stays[0].span.since, starts_at) if unit_stays else 0,
    )
