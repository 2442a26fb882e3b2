"""Check a change of the units against the votes and meetings in which they have taken part."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from sqlalchemy import or_
from sqlmodel import Session, col, select

from models.meetings.tables import Invitee, Meeting, Presence
from models.people import access
from models.people.access import Actor, Right
from models.people.queries.members import list_representatives, map_unit_names
from models.people.queries.unit_changes import (
    list_changes,
    list_other_clusters,
    list_terms,
    load_memberships,
)
from models.people.queries.year_kind import load_year_kind
from models.people.refusals import (
    DayOutOfRange,
    HeadCannotLeave,
    NotYourCluster,
    UnitHasLeft,
    UnitIsShared,
    UnitNameTaken,
)
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import Cluster, Office, UnitChange, UnitName
from models.pledges.tables import AgreementWord
from models.scoring.queries.score_table.departures import (
    has_agreed_table_with_unranked_unit,
    list_ranking_stages,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import Sheet, SheetState
from models.shared.dates import compute_day_end, get_local_date
from models.shared.refusals import UnknownButton
from models.shared.text import fold_text
from models.voting.refusals import UnitIsVoting
from models.voting.tables import Elector, Motion, MotionState
from models.year.queries.affected_periods import AffectedPeriod, list_affected_periods

_DAY = timedelta(days=1)
_FARTHEST = timedelta(days=366)


@dataclass(frozen=True, slots=True)
class MembershipEffects:
    """What a change would mean, for the head to read before she confirms it."""

    names: tuple[str, ...]
    """The names of the request's `unit_ids`."""
    offices: frozenset[Office]
    """The offices that the leaving units hold, now or later."""
    people: int
    """How many people lose their seats."""
    shared: bool
    """A leaving unit also belongs to another cluster."""
    voting: bool
    """A vote is open in the cluster."""
    stages: frozenset[Stage]
    """The stages of the recent score tables in which a leaving unit has a place."""
    periods: tuple[AffectedPeriod, ...]
    """The periods that are under way or next."""

    @property
    def can_unrank(self) -> bool:
        """Whether a leaving unit has a place in a table that is not locked yet."""
        return any(not stage.is_fixed for stage in self.stages)


def check_change(
    session: Session, me: Actor, cluster_id: int, request: UnitRequest, now: datetime
) -> MembershipEffects:
    """Refuse a request that cannot be carried out; otherwise say what it would do."""
    access.require_right(me, cluster_id, Right.RUN)
    today = get_local_date(now)
    day = request.day
    earliest = find_earliest_day(session, cluster_id, request, today)
    if not earliest <= day <= today + _FARTHEST:
        raise DayOutOfRange(earliest, today + _FARTHEST)
    members = load_memberships(session, cluster_id)
    staying = [unit for unit, row in members.items() if (row.to_on or date.max) >= day]
    names = map_unit_names(session, list(members), day)
    for unit_id in request.unit_ids:
        if unit_id not in staying:
            raise UnitHasLeft(names[unit_id][0])
    for name, short in (names[unit_id] for unit_id in staying if unit_id not in request.unit_ids):
        if {fold_text(name), fold_text(short)} & {
            fold_text(request.name),
            fold_text(request.short_name),
        }:
            raise UnitNameTaken(name)
    if request.kind is ChangeKind.RENAME:
        elsewhere = list_other_clusters(session, cluster_id, request.unit_id, day)
        if not all(
            access.holds_right(me, other_cluster_id, Right.RUN) for other_cluster_id in elsewhere
        ):
            raise UnitIsShared
    leaving = request.leaving
    terms = list_terms(session, cluster_id, day)
    offices = frozenset(term.office for term in terms if term.unit_id in leaving)
    if request.kind is ChangeKind.END and Office.HEAD in offices:
        raise HeadCannotLeave
    votes = select(Motion.id).where(
        Motion.cluster_id == cluster_id, Motion.state == MotionState.OPEN
    )
    return MembershipEffects(
        tuple(names[unit_id][0] for unit_id in request.unit_ids),
        offices,
        people=sum(
            speaker.unit_id in leaving
            for speaker in list_representatives(session, cluster_id, today)
        ),
        shared=any(list_other_clusters(session, cluster_id, unit_id, day) for unit_id in leaving),
        voting=session.exec(votes).first() is not None,
        stages=frozenset(list_ranking_stages(session, cluster_id, leaving, day, today)),
        periods=tuple(list_affected_periods(session, cluster_id, day, today)),
    )


def find_earliest_day(session: Session, cluster_id: int, request: UnitRequest, today: date) -> date:
    """Find the first day from which a change alters no vote and no meeting's attendance."""
    members = load_memberships(session, cluster_id)
    if not members.keys() >= {*request.unit_ids}:
        raise NotYourCluster
    if len({*request.unit_ids}) < len(request.unit_ids):
        raise UnknownButton
    year_kind = load_year_kind(session, cluster_id)
    last_year_began = year_kind.get_first_day(year_kind.get_year(today) - 1)
    days = [last_year_began, *(members[unit_id].from_on for unit_id in request.unit_ids)]
    days += [members[unit_id].from_on + _DAY for unit_id in request.leaving]
    days += [day + _DAY for day in _list_active_days(session, cluster_id, request.leaving, today)]
    if request.kind is ChangeKind.RENAME:
        days += [
            day + _DAY for day in _list_active_days(session, cluster_id, request.unit_ids, today)
        ]
        days += session.exec(
            select(col(UnitName.from_on)).where(UnitName.unit_id == request.unit_id)
        )
    return max(days)


def _list_active_days(
    session: Session, cluster_id: int, units: Sequence[int], today: date
) -> list[date]:
    """List the last days of the votes and the meetings on whose rolls these units stand."""
    votes = session.exec(
        select(col(Motion.closed_at), col(Motion.closes_at))
        .join(Elector, col(Elector.motion_id) == Motion.id)
        .where(Motion.cluster_id == cluster_id, col(Elector.unit_id).in_(units))
    )
    days = [
        get_local_date(closed) if closed else max(today, get_local_date(closes))
        for closed, closes in votes
        if closes
    ]
    came = select(Presence.id).where(
        Presence.meeting_id == Meeting.id, col(Presence.unit_id).in_(units)
    )
    # An absent unit can still be taken off the roll of today's meeting, whose quorum it blocks.
    over = col(Meeting.closed_at).is_not(None) | (
        col(Meeting.starts_at) <= compute_day_end(today - _DAY)
    )
    meetings = session.exec(
        select(Meeting.starts_at)
        .join(Invitee, col(Invitee.meeting_id) == Meeting.id)
        .where(
            Meeting.cluster_id == cluster_id,
            col(Invitee.unit_id).in_(units),
            col(Meeting.roll_opened_at).is_not(None),
            over | came.exists(),
        )
    )
    return [*days, *map(get_local_date, meetings)]


def is_built_on(session: Session, change: UnitChange) -> bool:
    """Return whether the cluster has voted, met or ranked since, or the new unit has acted."""
    request = UnitRequest.deserialize(change.request)
    unit_id = change.unit_id
    if request.unranked and has_agreed_table_with_unranked_unit(
        session, change.cluster_id, request.leaving
    ):
        return True
    since = max(change.at, compute_day_end(request.day - _DAY))
    traces = [
        select(Motion.id)
        .where(Motion.cluster_id == change.cluster_id, col(Motion.opened_at) >= since)
        .exists(),
        select(Meeting.id)
        .where(Meeting.cluster_id == change.cluster_id, col(Meeting.closed_at) >= since)
        .exists(),
    ]
    if request.founds_unit:
        traces += [
            select(Sheet.id)
            .where(Sheet.unit_id == unit_id, Sheet.state != SheetState.DRAFT)
            .exists(),
            select(AgreementWord.unit_id).where(AgreementWord.unit_id == unit_id).exists(),
            select(Presence.id).where(Presence.unit_id == unit_id).exists(),
        ]
    return bool(session.scalar(select(or_(*traces))))


def find_leaver(
    session: Session, cluster_id: int, now: datetime, until: datetime
) -> tuple[str, date] | None:
    """Find a unit that a change ends between two moments; return its name and its last day."""
    for change in list_changes(session, cluster_id):
        request = UnitRequest.deserialize(change.request)
        if request.leaving and get_local_date(now) < request.day <= get_local_date(until):
            return change.names[0], request.day - _DAY
    for unit_id, member in load_memberships(session, cluster_id).items():  # as a roster ends them
        if member.to_on and get_local_date(now) <= member.to_on < get_local_date(until):
            return map_unit_names(session, [unit_id], member.to_on)[unit_id][0], member.to_on
    return None


def _list_ended_electors(
    session: Session, cluster_code: str, now: datetime
) -> set[tuple[int, date]]:
    """List units whose membership ends before an open vote of theirs does, with its last day."""
    query = (
        select(Motion.cluster_id, Elector.unit_id, col(Motion.closes_at))
        .join(Elector, col(Elector.motion_id) == Motion.id)
        .join(Cluster, col(Cluster.id) == Motion.cluster_id)
        .where(Cluster.code == cluster_code, Motion.state == MotionState.OPEN)
    )
    rows = session.exec(query).all()
    members = load_memberships(session, rows[0][0]) if rows else {}
    needed = {(unit, get_local_date(max(closes_at or now, now))) for _, unit, closes_at in rows}
    return {(unit, day) for unit, day in needed if (members[unit].to_on or day) < day}


@contextmanager
def keep_open_rolls(session: Session, cluster_code: str, now: datetime) -> Iterator[None]:
    """Raise UnitIsVoting if the enclosed changes end a unit during a vote that it is part of."""
    before = _list_ended_electors(session, cluster_code, now)
    yield
    if ended := _list_ended_electors(session, cluster_code, now) - before:
        unit_id, day = max(ended)
        raise UnitIsVoting(map_unit_names(session, [unit_id], get_local_date(now))[unit_id][0], day)
