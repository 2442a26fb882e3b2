"""Who somebody is, what they may do, and access to rows after a check of that right.

A *seat* is a mandate that is valid today, with the offices that its unit holds today. People of
outside bodies and of former members get no rights here: `models/scoring/access.py` opens their part
to them.

A check about a year's meetings, votes, scores or papers names that year, and so also admits the
outgoing head who still leads it. One without a year admits only who is in office today.

A deputy who chairs a meeting has the chair's rights only in a check that asks for them, by
`Actor.as_chair`. The loaders of her meeting, its votes and its period do; any other check refuses
her. She never has `Right.MANAGE`.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from enum import Enum, auto
from typing import Any, NamedTuple, Protocol

from sqlalchemy import Date, Row, bindparam, column, func, literal_column, or_
from sqlalchemy import table as table_named
from sqlalchemy.orm import aliased
from sqlmodel import Session, col, select

from models.people.refusals import NotForYou, NotYourCluster
from models.people.rules.year_head import find_year_head, has_time_to_finish, list_years_headed
from models.people.tables import (
    Account,
    Cluster,
    ClusterKind,
    Mandate,
    Membership,
    Office,
    OfficeTerm,
    Person,
    Role,
    UnitName,
    awaits_next_head,
    has_account,
    has_ended_lately,
    has_left_with_unit,
    has_no_successor,
    identify_channel,
    is_valid_on,
)
from models.people.visibility import KeptPlace, list_kept_places
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns
from models.shared.years import YearKind


@dataclass(frozen=True, slots=True)
class ChairedMeeting:
    """The meeting that a deputy chairs in the head's place."""

    meeting_id: int
    year: int
    period_code: str
    """The code of the period that it reviews; empty if it reviews none, or is closed."""
    is_closed: bool

    def reviews_period(self, year: int, period_code: str) -> bool:
        """Say whether the meeting is running, and reviews that period."""
        return (self.year, self.period_code) == (year, period_code)


@dataclass(frozen=True, slots=True)
class Seat:
    """A person's mandate in one cluster today, with the offices that its unit holds."""

    mandate_id: int
    cluster_id: int
    cluster_name: str
    unit_id: int | None
    role: Role
    offices: frozenset[Office] = frozenset()
    was_head: frozenset[int] = frozenset()
    """The years that the unit headed, if its term ended lately and another unit has followed.

    For these years it can still read what it read as head, and it hands over.
    """
    cluster_short: str = ""
    """The cluster's abbreviation in the numbers of its papers."""
    finishes: int | None = None
    """The last of `was_head`, while the unit still leads it: see `_read_year_to_finish`."""
    cluster_kind: ClusterKind = ClusterKind.CUM
    unit_name: str = field(default="", compare=False)
    year_kind: YearKind = YearKind.CALENDAR
    places: tuple[KeptPlace, ...] = ()
    """For a former member: the periods in which it still takes part, the oldest first."""
    chairs: ChairedMeeting | None = None
    has_chair_rights: bool = False
    """The matter at hand belongs to the meeting in `chairs`: see `Actor.as_chair`."""

    def list_offices(self, year: int | None) -> frozenset[Office]:
        """Return the offices in which the unit acts for an emulation year; for None, today's."""
        is_hers = year is not None and year == self.finishes
        return self.offices | {Office.HEAD} if is_hers else self.offices


@dataclass(frozen=True, slots=True)
class Actor:
    """A person who acts: who they are, their selected seat, and all their seats."""

    person_id: int
    name: str
    locale: str
    loud: bool
    seat: Seat | None
    seats: tuple[Seat, ...]
    reachable: bool = True
    """Whether letters reach the account that acts."""
    chat: int = 0
    """The number of the account that acts; 0 if the actor was loaded without an update."""
    outside: tuple[Seat, ...] = ()
    """Seats in outside bodies. They open only the part scored; all other checks use `seats`."""
    body: Seat | None = None
    """The selected seat of `outside` or `former`; None while one of `seats` is selected."""
    item_by_item: bool = False
    """The person has chosen to be asked a sheet's items one after the other."""
    former: tuple[Seat, ...] = ()
    """Seats of units that have left. They count only in their periods: see `for_period`."""

    @property
    def everywhere(self) -> tuple[Seat, ...]:
        """All seats, also the outside and former ones. For personal matters, never for rights."""
        return (*self.seats, *self.outside, *self.former)

    def add_period_seats(self, period_id: int) -> Actor:
        """Return the actor with her former seats in that period among `seats`. Never for votes."""
        kept = [seat for seat in self.former if any(x.period_id == period_id for x in seat.places)]
        return replace(self, seats=(*kept, *self.seats)) if kept else self

    def grant_chair_rights(
        self, concerns: Callable[[ChairedMeeting], bool] = lambda _: True
    ) -> Actor:
        """Return the actor with a chair's rights, if she chairs a meeting that a matter `concerns`.

        Use the result for the check of that matter alone.
        """
        if not any(seat.chairs for seat in self.seats):
            return self
        seats = (
            replace(seat, has_chair_rights=seat.chairs is not None and concerns(seat.chairs))
            for seat in self.seats
        )
        return replace(self, seats=tuple(seats))

    def grant_meeting_chair_rights(self, meeting_id: int) -> Actor:
        """Return the actor with a chair's rights, if she chairs that meeting."""
        return self.grant_chair_rights(lambda meeting: meeting.meeting_id == meeting_id)

    def grant_review_chair_rights(self, year: int, period_code: str) -> Actor:
        """Return the actor with a chair's rights, if her running meeting reviews that period."""
        return self.grant_chair_rights(lambda meeting: meeting.reviews_period(year, period_code))


class Right(Enum):
    """What may be allowed beyond one's own unit."""

    SEE_BOARD = auto()
    SEE_POINTS = auto()
    REMIND = auto()
    RUN = auto()
    """Move deadlines, return sheets, publish, link the group."""
    INVITE = auto()
    PREPARE = auto()
    """Put motions on an agenda, enter written opinions; opening and closing is RUN."""
    RESPELL = auto()
    """Correct how a name is written. An outgoing head may, for the papers that she signs."""
    OPEN_SCORING = auto()
    """Open a period, and postpone or stop one that would open by itself."""
    MANAGE = auto()
    """What RUN covers and no chair needs: calendar, deadlines, dossier, deciding without a vote."""
    TAKE_CHAIR = auto()
    """Begin a called meeting that the head's unit has not begun at its time."""


_OFFICES: dict[Right, frozenset[Office]] = {
    Right.SEE_BOARD: frozenset({Office.HEAD, Office.DEPUTY, Office.SECRETARY}),
    Right.SEE_POINTS: frozenset({Office.HEAD, Office.DEPUTY, Office.SECRETARY}),
    Right.REMIND: frozenset({Office.HEAD, Office.SECRETARY}),
    Right.RUN: frozenset({Office.HEAD}),
    Right.INVITE: frozenset({Office.HEAD}),
    Right.PREPARE: frozenset({Office.HEAD, Office.SECRETARY}),
    Right.RESPELL: frozenset({Office.HEAD}),
    Right.OPEN_SCORING: frozenset({Office.HEAD, Office.DEPUTY}),
    Right.MANAGE: frozenset({Office.HEAD}),
    Right.TAKE_CHAIR: frozenset({Office.DEPUTY}),
}


_OBSERVER_MAY = frozenset({Right.SEE_BOARD, Right.SEE_POINTS})
_CHAIR_MAY = frozenset({Right.RUN, Right.PREPARE, Right.REMIND})
_AFTER_CLOSING_CHAIR_MAY = frozenset({Right.PREPARE})
"""She still fetches the meeting's papers."""


def has_right(seat: Seat, right: Right, year: int | None = None) -> bool:
    """Return whether a seat has the right, by its unit's office, in the chair or as observer."""
    if seat.role == Role.OBSERVER:
        return right in _OBSERVER_MAY
    if seat.has_chair_rights and seat.chairs and seat.chairs.year == year:
        granted = _AFTER_CLOSING_CHAIR_MAY if seat.chairs.is_closed else _CHAIR_MAY
        if right in granted:
            return True
    offices = seat.list_offices(seat.finishes if right is Right.RESPELL else year)
    return not offices.isdisjoint(_OFFICES[right])


_MEMBER = (
    select_columns(Membership.id)
    .where(
        col(Membership.cluster_id) == Mandate.cluster_id,
        col(Membership.unit_id) == Mandate.unit_id,
        is_valid_on(Membership, TODAY),
    )
    .exists()
)
_ARCHIVED = (
    select_columns(Cluster.id)
    .where(col(Cluster.id) == Mandate.cluster_id, col(Cluster.archived_at).is_not(None))
    .correlate(Mandate)
    .exists()
)
_NEXT_TERM = aliased(OfficeTerm)
_NEXT_TERM_BEGINS, _NEXT_TERM_ENDS = (
    select_columns(func.min(day))
    .where(
        col(_NEXT_TERM.cluster_id) == OfficeTerm.cluster_id,
        col(_NEXT_TERM.office) == OfficeTerm.office,
        col(_NEXT_TERM.to_on) > OfficeTerm.to_on,
    )
    .correlate(OfficeTerm)
    .scalar_subquery()
    for day in (_NEXT_TERM.from_on, _NEXT_TERM.to_on)
)
# Named in SQL, because the packages of these tables build on this one.
_PERIOD = table_named("period", *map(column, ("cluster_id", "year", "code", "stage")))
_DOSSIER = table_named("dossier", *map(column, ("cluster_id", "year")))
_HANDOVER = table_named(
    "handover", *map(column, ("cluster_id", "year", "outgoing_id", "incoming_at"))
)
_MEETING = table_named(
    "meeting",
    *map(column, ("id", "cluster_id", "year", "kind", "closed_at", "acting_unit_id")),
    column("acting_until", Date()),
)
_CHAIRED = (
    _MEETING.c.id.label("chaired_id"),
    _MEETING.c.year.label("chaired_year"),
    _MEETING.c.kind.label("chaired_kind"),
    _MEETING.c.closed_at.is_not(None).label("chaired_is_closed"),
)
_REVIEWED_PERIOD = {"mid_year": "SK6", "preparatory": "TK", "year_end": "TK"}
"""The code of the period that each kind of meeting reviews."""
_HANDED_OVER = (
    select_columns(func.max(_HANDOVER.c.year))
    .where(
        _HANDOVER.c.cluster_id == OfficeTerm.cluster_id,
        _HANDOVER.c.outgoing_id == OfficeTerm.unit_id,
        _HANDOVER.c.incoming_at.is_not(None),
    )
    .correlate(OfficeTerm)
    .scalar_subquery()
)
_LAST_SCORED = (
    select_columns(func.max(_PERIOD.c.year))
    .where(
        _PERIOD.c.cluster_id == OfficeTerm.cluster_id,
        _PERIOD.c.code == "TK",
        _PERIOD.c.stage != literal_column("'cancelled'"),  # see `inline`
    )
    .correlate(OfficeTerm)
    .scalar_subquery()
)
_LAST_SENT = (
    select_columns(func.max(_DOSSIER.c.year))
    .where(_DOSSIER.c.cluster_id == OfficeTerm.cluster_id)
    .correlate(OfficeTerm)
    .scalar_subquery()
)
_IS_HEAD = col(OfficeTerm.office) == Office.HEAD
_TERM = (
    OfficeTerm.from_on,
    OfficeTerm.to_on,
    _NEXT_TERM_BEGINS.label("next_from_on"),
    _NEXT_TERM_ENDS.label("next_to_on"),
    _HANDED_OVER.label("handed_over"),
    _LAST_SCORED.label("last_scored"),
    _LAST_SENT.label("last_sent"),
)
_UNIT_NAME = (
    select_columns(UnitName.short_name)
    .where(col(UnitName.unit_id) == Mandate.unit_id, col(UnitName.from_on) <= TODAY)
    .order_by(col(UnitName.from_on).desc())
    .limit(1)
    .correlate(Mandate)
    .scalar_subquery()
)
_PAST_MANDATE = aliased(Mandate)
_HAS_LEFT = (
    select_columns(_PAST_MANDATE.id)
    .where(
        col(_PAST_MANDATE.person_id) == Person.id,
        col(Membership.cluster_id) == _PAST_MANDATE.cluster_id,
        col(Membership.unit_id) == _PAST_MANDATE.unit_id,
        col(Membership.to_on) < TODAY,
    )
    .correlate(Person)
    .exists()
)
"""Whether one of the person's units has ever left. Every turn asks this, so it is kept simple."""
_FORMER_SEATS = (
    select_columns(
        col(Mandate.id).label("mandate_id"),
        Mandate.cluster_id,
        col(Cluster.name).label("cluster_name"),
        col(Cluster.short_name).label("cluster_short"),
        col(Cluster.kind).label("cluster_kind"),
        Cluster.year_kind,
        _UNIT_NAME.label("unit_name"),
        Mandate.unit_id,
        Mandate.role,
    )
    .join(Cluster, col(Cluster.id) == Mandate.cluster_id)
    .where(col(Mandate.person_id) == bindparam("person_id"), has_left_with_unit(Mandate, TODAY))
    .order_by(col(Mandate.id))
)
_SEATS = (
    select_columns(
        Person.id,
        Person.name,
        Person.locale,
        Person.loud,
        Person.item_by_item,
        Person.seat_id,
        Person.former_seat_id,
        _HAS_LEFT.label("has_left"),
        col(Mandate.id).label("mandate_id"),
        Mandate.cluster_id,
        col(Cluster.name).label("cluster_name"),
        col(Cluster.short_name).label("cluster_short"),
        col(Cluster.kind).label("cluster_kind"),
        Cluster.year_kind,
        _UNIT_NAME.label("unit_name"),
        Mandate.unit_id,
        Mandate.role,
        OfficeTerm.office,
        *_TERM,
        ((col(OfficeTerm.to_on) >= TODAY) | has_no_successor(TODAY)).label("held"),
        has_ended_lately(TODAY).label("ended_lately"),
        *_CHAIRED,
    )
    .select_from(Person)
    .outerjoin(
        Mandate,
        (col(Mandate.person_id) == Person.id)
        & is_valid_on(Mandate, TODAY)
        & ~_ARCHIVED
        & or_(col(Mandate.unit_id).is_(None), col(Mandate.role) == Role.APPRAISER, _MEMBER),
    )
    .outerjoin(Cluster, col(Cluster.id) == Mandate.cluster_id)
    .outerjoin(
        OfficeTerm,
        (col(OfficeTerm.cluster_id) == Mandate.cluster_id)
        & (col(OfficeTerm.unit_id) == Mandate.unit_id)
        & (col(OfficeTerm.from_on) <= TODAY)
        & or_(
            _IS_HEAD,
            col(OfficeTerm.to_on) >= TODAY,
            has_ended_lately(TODAY),
            awaits_next_head(TODAY),
        ),
    )
    .outerjoin(
        _MEETING,
        (_MEETING.c.cluster_id == Mandate.cluster_id)
        & (_MEETING.c.acting_unit_id == Mandate.unit_id)
        & (_MEETING.c.acting_until >= TODAY),
    )
    .order_by(col(Mandate.id))
)
_BY_ACCOUNT = (
    _SEATS.add_columns(col(Account.unreachable_at))
    .join(Account, col(Account.person_id) == Person.id)
    .where(
        col(Account.channel) == bindparam("channel"), col(Account.user_id) == bindparam("user_id")
    )
)
_BY_PERSON = _SEATS.where(col(Person.id) == bindparam("person_id"))
_FORMER_HEADS = select_columns(
    OfficeTerm.cluster_id, OfficeTerm.unit_id, Cluster.year_kind, *_TERM
).where(
    col(Cluster.id) == OfficeTerm.cluster_id,
    col(OfficeTerm.cluster_id).in_(CLUSTERS),
    _IS_HEAD,
    col(OfficeTerm.to_on) < TODAY,
    ~has_no_successor(TODAY),
    select_columns(Mandate.id)
    .where(
        col(Mandate.cluster_id) == OfficeTerm.cluster_id,
        col(Mandate.unit_id) == OfficeTerm.unit_id,
        is_valid_on(Mandate, TODAY),
        has_account(Mandate.person_id),
        _MEMBER,
    )
    .exists(),
)


def find_actor(session: Session, user_id: int, today: date) -> Actor | None:
    """Load the actor behind an account; None for a stranger."""
    rows = fetch_prepared(
        session, _BY_ACCOUNT, channel=identify_channel(user_id), user_id=user_id, today=today
    )
    return _build_actor(session, rows, today, user_id)


def load_person_as_actor(session: Session, person_id: int, today: date) -> Actor | None:
    """Load a person as an actor, for screens that are drawn without an update."""
    rows = fetch_prepared(session, _BY_PERSON, person_id=person_id, today=today)
    return _build_actor(session, rows, today)


def load_actor(session: Session, person_id: int, today: date) -> Actor:
    """Load a person whom a stored row names. People are never deleted, but may have no seat."""
    person = load_person_as_actor(session, person_id, today)
    if person is None:
        raise LookupError(f"no person {person_id}")
    return person


def reload_rights(session: Session, me: Actor, today: date) -> Actor:
    """Return the actor with her seats as they are now, after an act that has changed them."""
    loaded = load_actor(session, me.person_id, today)
    return replace(me, seat=loaded.seat, seats=loaded.seats)


def find_account(session: Session, user_id: int) -> Account | None:
    """Load the account row with this number; None for a stranger."""
    return session.exec(
        select(Account).where(
            Account.channel == identify_channel(user_id), Account.user_id == user_id
        )
    ).first()


def _build_actor(
    session: Session, rows: Sequence[Row[Any]], today: date, chat: int = 0
) -> Actor | None:
    """Build an actor from one row for each seat and office, or one row without a mandate."""
    if not rows:
        return None
    seats: dict[int, Seat] = {}
    for row in rows:
        if row.mandate_id is not None:
            before = seats.get(row.mandate_id) or _read_seat(row)
            seats[row.mandate_id] = _add_chaired_meeting(_add_term(before, row, today), row)
    first = rows[0]
    member_seats = tuple(seat for seat in seats.values() if seat.role != Role.APPRAISER)
    outside = tuple(seat for seat in seats.values() if seat.role == Role.APPRAISER)
    former = _list_former_seats(session, first.id, today) if first.has_left else ()
    others = (*outside, *former)
    chosen = next((x for x in (*member_seats, *others) if x.mandate_id == first.seat_id), None)
    if chosen and chosen in former and chosen.mandate_id != first.former_seat_id:
        chosen = _choose_present_seat(chosen, member_seats)
    at_hand = chosen if chosen in member_seats else next(iter(member_seats), None)
    body = chosen if chosen in others else None
    if body is None and not member_seats:
        body = next(iter(others), None)
    return Actor(
        person_id=first.id,
        name=first.name,
        locale=first.locale,
        loud=first.loud,
        seat=at_hand,
        seats=member_seats,
        reachable=getattr(first, "unreachable_at", None) is None,
        chat=chat,
        outside=outside,
        body=body,
        item_by_item=first.item_by_item,
        former=former,
    )


def _read_seat(row: Row[Any]) -> Seat:
    return Seat(
        row.mandate_id,
        row.cluster_id,
        row.cluster_name,
        row.unit_id,
        row.role,
        cluster_short=row.cluster_short,
        unit_name=row.unit_name or "",
        cluster_kind=row.cluster_kind,
        year_kind=row.year_kind,
    )


def _choose_present_seat(ended: Seat, present: Sequence[Seat]) -> Seat:
    """Choose what replaces a seat that has ended while selected: best one of the same cluster."""
    return min(present, key=lambda seat: seat.cluster_id != ended.cluster_id, default=ended)


def _list_former_seats(session: Session, person_id: int, today: date) -> tuple[Seat, ...]:
    """List the person's seats in units that have left, and still take part in a period."""
    rows = fetch_prepared(session, _FORMER_SEATS, person_id=person_id, today=today)
    places = list_kept_places(session, [row.cluster_id for row in rows], today)
    seats = []
    for row in rows:
        own = tuple(x for x in places if (x.cluster_id, x.unit_id) == (row.cluster_id, row.unit_id))
        if own:
            seats.append(replace(_read_seat(row), places=own))
    return tuple(seats)


def _add_chaired_meeting(seat: Seat, row: Row[Any]) -> Seat:
    """Add the row's meeting to the seat; of two on one day, the one that is not closed."""
    if row.chaired_id is None or (seat.chairs and row.chaired_is_closed):
        return seat
    return replace(seat, chairs=_read_chaired_meeting(row))


def _read_chaired_meeting(row: Row[Any]) -> ChairedMeeting:
    is_closed = bool(row.chaired_is_closed)
    return ChairedMeeting(
        meeting_id=row.chaired_id,
        year=row.chaired_year,
        period_code="" if is_closed else _REVIEWED_PERIOD.get(row.chaired_kind, ""),
        is_closed=is_closed,
    )


def _add_term(seat: Seat, row: Row[Any], today: date) -> Seat:
    """Add the row's term to the seat: as an office held, or as years formerly headed."""
    if row.office is None:
        return seat
    if row.held:
        return replace(seat, offices=seat.offices | {row.office})
    if row.office is not Office.HEAD:
        return seat

    if row.ended_lately:
        years = list_years_headed(row.from_on, row.to_on, seat.year_kind)
        seat = replace(seat, was_head=seat.was_head.union(years))
    if year := _read_year_to_finish(row, today):
        seat = replace(
            seat, was_head=seat.was_head | {year}, finishes=max(year, seat.finishes or 0)
        )
    return seat


class _Term(NamedTuple):
    from_on: date
    to_on: date


def _read_year_to_finish(row: Row[Any], today: date) -> int | None:
    """Return the year that a former head still leads, if there is one.

    She leads it until she hands over: for some months in any case, and beyond them while it is the
    last year that was scored and its dossier has not been sent.
    """
    own = _Term(row.from_on, row.to_on)
    terms = (own, _Term(row.next_from_on, row.next_to_on))
    left_on = row.next_from_on - timedelta(days=1)
    years = list_years_headed(own.from_on, left_on, row.year_kind)
    year = max((x for x in years if find_year_head(terms, x, row.year_kind) == own), default=None)
    if year is None or year == row.handed_over:
        return None

    is_unfinished = year == row.last_scored and year > (row.last_sent or 0)
    if year < years[-1]:  # her successor took over in the middle of a later year
        left_on = row.year_kind.get_last_day(year)
    return year if is_unfinished or has_time_to_finish(left_on, today) else None


def map_outgoing_heads(
    session: Session, cluster_ids: Sequence[int], today: date
) -> dict[tuple[int, int], int]:
    """Map (cluster, year) to the unit that leads it after its term, if anybody can act for it."""
    return {
        (row.cluster_id, year): row.unit_id
        for row in fetch_prepared(session, _FORMER_HEADS, clusters=cluster_ids, today=today)
        if (year := _read_year_to_finish(row, today))
    }


def map_acting_units(session: Session, cluster_id: int, today: date) -> dict[ChairedMeeting, int]:
    """Map each running meeting that a deputy chairs in the head's place to her unit."""
    query = select_columns(*_CHAIRED, _MEETING.c.acting_unit_id).where(
        _MEETING.c.cluster_id == cluster_id,
        _MEETING.c.acting_until >= today,
        _MEETING.c.closed_at.is_(None),
    )
    return {_read_chaired_meeting(row): row.acting_unit_id for row in session.execute(query)}


# -- access ---------------------------------------------------------------------------------------


def get_seat(me: Actor, cluster_id: int) -> Seat:
    """Return the actor's seat in that cluster. Raises NotYourCluster."""
    for seat in (me.seat, *me.seats):
        if seat is not None and seat.cluster_id == cluster_id:
            return seat
    raise NotYourCluster


def get_year_kind(me: Actor, cluster_id: int) -> YearKind:
    """Return the kind of year of a cluster in which the actor sits. Raises NotYourCluster."""
    seats = (seat for seat in me.everywhere if seat.cluster_id == cluster_id)
    return (next(seats, None) or get_seat(me, cluster_id)).year_kind


def get_year_to_finish(me: Actor, cluster_id: int) -> int | None:
    """Return the year that the actor still leads as outgoing head, for a check that admits her."""
    return next((x.finishes for x in me.seats if x.cluster_id == cluster_id and x.finishes), None)


def get_chaired_meeting(me: Actor, cluster_id: int) -> ChairedMeeting | None:
    """Return the meeting that the actor chairs in the head's place, if any."""
    return next((x.chairs for x in me.seats if x.cluster_id == cluster_id and x.chairs), None)


def get_chaired_year(me: Actor, cluster_id: int) -> int | None:
    """Return that meeting's year, for a check that admits the deputy but no outgoing head."""
    meeting = get_chaired_meeting(me, cluster_id)
    return meeting.year if meeting else None


def get_led_year(me: Actor, cluster_id: int) -> int | None:
    """Return the year for a check that admits both the deputy in the chair and an outgoing head."""
    return get_chaired_year(me, cluster_id) or get_year_to_finish(me, cluster_id)


def speaks_for(me: Actor, cluster_id: int, unit_id: int) -> bool:
    """Return whether the actor represents that unit in that cluster today."""
    return any(seat.cluster_id == cluster_id and seat.unit_id == unit_id for seat in me.seats)


def list_own_unit_ids(me: Actor, cluster_id: int) -> frozenset[int]:
    """Return the ids of the units that the actor represents in the cluster."""
    return frozenset(
        seat.unit_id
        for seat in me.seats
        if seat.cluster_id == cluster_id and seat.unit_id is not None
    )


def make_draft_key(me: Actor, idempotency_key: str) -> str:
    """Make the stamp of a draft or a press unique across people, by adding the actor's id."""
    return f"{me.person_id}:{idempotency_key}"


def holds_right(me: Actor, cluster_id: int, right: Right, year: int | None = None) -> bool:
    """Return whether one of the actor's seats in that cluster has the right."""
    return any(seat.cluster_id == cluster_id and has_right(seat, right, year) for seat in me.seats)


def require_right(me: Actor, cluster_id: int, right: Right, year: int | None = None) -> Seat:
    """Return the actor's seat that has the right there. Raises NotYourCluster, NotForYou."""
    seats = [seat for seat in me.seats if seat.cluster_id == cluster_id]
    if not seats:
        raise NotYourCluster
    for seat in seats:
        if has_right(seat, right, year):
            return seat
    raise NotForYou


def load_cluster(session: Session, me: Actor, cluster_id: int, right: Right) -> Cluster:
    """Return the cluster if the actor has the right there. Raises NotYourCluster, NotForYou."""
    require_right(me, cluster_id, right)
    return session.get_one(Cluster, cluster_id)


def load_own_cluster(session: Session, me: Actor, cluster_id: int) -> Cluster:
    """Return the cluster if the actor has a seat there. Raises NotYourCluster."""
    get_seat(me, cluster_id)
    return session.get_one(Cluster, cluster_id)


class OfACluster(Protocol):
    """A row that belongs to a cluster."""

    cluster_id: int


class OfAYear(OfACluster, Protocol):
    """A row that belongs to one emulation year of a cluster."""

    year: int


class OfAReview(Protocol):
    """A period, or anything else that names one."""

    @property
    def cluster_id(self) -> int:
        """The period's cluster."""

    @property
    def year(self) -> int:
        """The period's emulation year."""

    @property
    def code(self) -> str:
        """The period's code."""


def may_in_review(me: Actor, review: OfAReview, right: Right) -> bool:
    """Return whether the actor has a right over a period, by office or as its meeting's chair."""
    chair = me.grant_review_chair_rights(review.year, review.code)
    return holds_right(chair, review.cluster_id, right, review.year)


def load_row[Owned: OfACluster](
    session: Session,
    me: Actor,
    table: type[Owned],
    row_id: int,
    right: Right | None = None,
    *,
    lock: bool = False,
    year: int | None = None,
) -> Owned:
    """Return a row if the actor has the right in its cluster, or without `right` any seat.

    With `lock`, the row is locked and read again. Raises NotYourCluster, also for a missing row,
    and NotForYou.
    """
    row = session.get(table, row_id)
    if row is None:
        raise NotYourCluster
    if right is None:
        get_seat(me, row.cluster_id)
    else:
        require_right(me, row.cluster_id, right, year)
    if lock:
        # Read again what was in the session: another press may have changed it while this waited.
        return session.get_one(table, row_id, with_for_update=True, populate_existing=True)
    return row


def load_yearly_row[Yearly: OfAYear](
    session: Session,
    me: Actor,
    table: type[Yearly],
    row_id: int,
    right: Right | None = None,
    *,
    lock: bool = False,
) -> Yearly:
    """Return a row as `load_row` does, by the actor's rights in the row's own year."""
    row = load_row(session, me, table, row_id)
    return load_row(session, me, table, row_id, right, lock=lock, year=row.year)


def find_own_unit(me: Actor, cluster_id: int) -> int | None:
    """Return the actor's unit in the cluster, preferring the active seat; None for an observer."""
    units = [
        seat.unit_id for seat in (me.seat, *me.seats) if seat and seat.cluster_id == cluster_id
    ]
    return next((unit_id for unit_id in units if unit_id is not None), None)
