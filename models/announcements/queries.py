"""Load announcements with their recipients, delivery status and confirmations."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import Enum, auto
from typing import Any

from sqlalchemy import BindParameter, Row, Select, bindparam, func
from sqlmodel import Session, col

from models.announcements.tables import Announcement, AnnouncementRead, AnnouncementUnit
from models.people import access
from models.people.access import Actor, make_draft_key
from models.people.queries.delivery_settings import find_quiet_hours_ends
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    list_member_units,
    list_reachable_people,
    list_representatives,
    map_unit_names,
)
from models.people.refusals import NotYourCluster
from models.people.tables import Cluster, ClusterKind, Person
from models.shared.messaging_tables import Letter, LetterState
from models.shared.tables import CLUSTERS, fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class Announced:
    """An announcement as its readers see it."""

    announcement_id: int
    cluster_id: int
    cluster_name: str
    cluster_kind: ClusterKind
    said: str
    sha256: str
    file_name: str
    file_kind: str
    by: str
    at: datetime
    corrected_at: datetime | None = None
    withdrawn_at: datetime | None = None
    withdrawn_why: str = ""


@dataclass(frozen=True, slots=True)
class ListedAnnouncement:
    """An announcement in a list. `mine` is set if a unit of the reader has yet to confirm it."""

    announcement_id: int
    said: str
    file_name: str
    at: datetime
    units: int
    confirmed: int
    mine: bool
    withdrawn: bool = False


@dataclass(frozen=True, slots=True)
class Confirmed:
    """A person's confirmation of an announcement for their unit."""

    person_id: int
    name: str
    at: datetime


# -- loading and listing ---------------------------------------------------------------------------

_ONE = (
    select_columns(
        col(Announcement.id).label("announcement_id"),
        Announcement.cluster_id,
        col(Cluster.name).label("cluster_name"),
        col(Cluster.kind).label("cluster_kind"),
        Announcement.said,
        Announcement.sha256,
        Announcement.file_name,
        Announcement.file_kind,
        col(Person.name).label("by"),
        Announcement.at,
        Announcement.corrected_at,
        Announcement.withdrawn_at,
        Announcement.withdrawn_why,
    )
    .join(Cluster, col(Cluster.id) == Announcement.cluster_id)
    .join(Person, col(Person.id) == Announcement.by)
    .where(col(Announcement.id) == bindparam("announcement"))
)


def load_announcement(session: Session, me: Actor, announcement_id: int) -> Announced:
    """Load an announcement; raise NotYourCluster unless the actor has a seat in its cluster."""
    rows = fetch_prepared(session, _ONE, announcement=announcement_id)
    if not rows:
        raise NotYourCluster
    announcement = Announced(**rows[0]._asdict())
    access.get_seat(me, announcement.cluster_id)
    return announcement


def find_announcement_by_key(session: Session, me: Actor, idempotency_key: str) -> int | None:
    """Return the id of the announcement sent from the actor's draft; None if it is unsent."""
    query = select_columns(Announcement.id).where(
        col(Announcement.draft) == make_draft_key(me, idempotency_key)
    )
    return session.scalars(query).first()


_UNITS = select_columns(AnnouncementUnit.unit_id).where(
    col(AnnouncementUnit.announcement_id) == bindparam("announcement")
)


def list_addressed_units(session: Session, announcement_id: int) -> frozenset[int]:
    """Return the ids of the units that the announcement was sent to."""
    rows = fetch_prepared(session, _UNITS, announcement=announcement_id)
    return frozenset(unit_id for (unit_id,) in rows)


_READS = (
    select_columns(
        AnnouncementRead.unit_id, AnnouncementRead.person_id, Person.name, AnnouncementRead.at
    )
    .join(Person, col(Person.id) == AnnouncementRead.person_id)
    .where(col(AnnouncementRead.announcement_id) == bindparam("announcement"))
    .order_by(col(AnnouncementRead.at), col(AnnouncementRead.person_id))
)


def load_confirmations(session: Session, announcement_id: int) -> dict[int, tuple[Confirmed, ...]]:
    """Map each unit's id to its confirmations of the announcement, the earliest first."""
    readers_by_unit: dict[int, tuple[Confirmed, ...]] = defaultdict(tuple)
    for row in fetch_prepared(session, _READS, announcement=announcement_id):
        readers_by_unit[row.unit_id] += (Confirmed(row.person_id, row.name, row.at),)
    return dict(readers_by_unit)


_LIST = (
    select_columns(
        Announcement.id,
        Announcement.said,
        Announcement.file_name,
        Announcement.at,
        Announcement.withdrawn_at,
    )
    .where(col(Announcement.cluster_id) == bindparam("cluster"))
    .order_by(col(Announcement.at).desc(), col(Announcement.id).desc())
)
_LISTED_UNITS = (
    select_columns(AnnouncementUnit.announcement_id, AnnouncementUnit.unit_id)
    .join(Announcement, col(Announcement.id) == AnnouncementUnit.announcement_id)
    .where(col(Announcement.cluster_id) == bindparam("cluster"))
)
_LISTED_READS = (
    select_columns(AnnouncementRead.announcement_id, AnnouncementRead.unit_id)
    .join(Announcement, col(Announcement.id) == AnnouncementRead.announcement_id)
    .where(col(Announcement.cluster_id) == bindparam("cluster"))
)


def list_cluster_announcements(
    session: Session, cluster_id: int, mine: frozenset[int], *, everything: bool
) -> tuple[ListedAnnouncement, ...]:
    """List the cluster's announcements, newest first: `everything`, or those to units in `mine`."""
    sent, read = (
        _group_by_announcement(fetch_prepared(session, statement, cluster=cluster_id))
        for statement in (_LISTED_UNITS, _LISTED_READS)
    )
    rows = map(tuple, fetch_prepared(session, _LIST, cluster=cluster_id))
    announcements = (
        ListedAnnouncement(
            announcement_id=key,
            said=text,
            file_name=file_name,
            at=at,
            units=len(sent[key]),
            confirmed=len(read[key] & sent[key]),
            mine=bool(mine & sent[key] - read[key]) and withdrawn_at is None,
            withdrawn=withdrawn_at is not None,
        )
        for key, text, file_name, at, withdrawn_at in rows
        if everything or mine & sent[key]
    )
    return tuple(announcements)


def _group_by_announcement(rows: Iterable[Sequence[int]]) -> Mapping[int, set[int]]:
    unit_ids: dict[int, set[int]] = defaultdict(set)
    for announcement_id, unit_id in rows:
        unit_ids[announcement_id].add(unit_id)
    return unit_ids


def _select_unconfirmed(*wanted: Any) -> Select[Any]:
    """Select from the units that have yet to confirm an announcement which is not withdrawn."""
    return (
        select_columns(*wanted)
        .select_from(AnnouncementUnit)
        .join(Announcement, col(Announcement.id) == AnnouncementUnit.announcement_id)
        .outerjoin(
            AnnouncementRead,
            (col(AnnouncementRead.announcement_id) == AnnouncementUnit.announcement_id)
            & (col(AnnouncementRead.unit_id) == AnnouncementUnit.unit_id),
        )
        .where(col(Announcement.withdrawn_at).is_(None), col(AnnouncementRead.person_id).is_(None))
    )


_OPEN = _select_unconfirmed(
    Announcement.cluster_id, AnnouncementUnit.announcement_id, AnnouncementUnit.unit_id
).where(col(Announcement.cluster_id).in_(CLUSTERS))


def make_unread_key(cluster_id: int, announcement_id: int, unit_id: int) -> str:
    """Return the key in `LetterParts.tells` for an announcement that a unit has to confirm."""
    return f"{cluster_id}/announce:{announcement_id}/{announcement_id}/{unit_id}"


def find_missing_confirmations(session: Session, cluster_ids: Sequence[int]) -> set[str]:
    """Return the keys of all missing confirmations in these clusters, using one statement."""
    return {
        make_unread_key(*tuple(row)) for row in fetch_prepared(session, _OPEN, clusters=cluster_ids)
    }


_WAITING_FOR = _select_unconfirmed(func.count(), func.max(AnnouncementUnit.announcement_id)).where(
    col(Announcement.cluster_id) == bindparam("cluster"),
    col(AnnouncementUnit.unit_id) == bindparam("unit"),
)


def count_unconfirmed_announcements(
    session: Session, cluster_id: int, unit_id: int
) -> tuple[int, int | None]:
    """Return how many announcements the unit has not confirmed, and the id of the newest."""
    count, newest = tuple(
        fetch_prepared(session, _WAITING_FOR, cluster=cluster_id, unit=unit_id)[0]
    )
    return count, newest


# -- recipients ------------------------------------------------------------------------------------


class Reached(Enum):
    """The delivery status of an announcement for one person."""

    CONFIRMED = auto()
    DELIVERED = auto()
    WAITING = auto()
    FAILED = auto()
    NOT_JOINED = auto()
    JOINED_SINCE = auto()
    """The person joined after it was sent, and can read it in the list."""


@dataclass(frozen=True, slots=True)
class AnnouncementRecipient:
    """A person of an addressed unit; `at` is when it was confirmed, was sent or will be sent."""

    name: str
    reached: Reached
    at: datetime | None


@dataclass(frozen=True, slots=True)
class UnitDelivery:
    """The delivery status of an announcement for one unit."""

    unit_id: int
    short_name: str
    people: tuple[AnnouncementRecipient, ...]
    left: bool = False
    """Whether the unit has left the cluster."""

    @property
    def owes(self) -> bool:
        """Whether the unit still has to confirm."""
        return not self.confirmed and not self.left

    @property
    def confirmed(self) -> bool:
        """Whether somebody of the unit has confirmed."""
        return any(person.reached is Reached.CONFIRMED for person in self.people)


@dataclass(frozen=True, slots=True)
class AnnouncementAudience:
    """Who would get an announcement: at once, or when their quiet hours are over."""

    units: tuple[MemberUnit, ...]
    """The chosen units."""
    members: int
    at_once: int
    later: int
    from_when: datetime | None
    """When the first of the delayed messages would be sent."""
    silent: tuple[str, ...]
    """The short names of the units in which nobody can be reached."""


def find_audience(
    session: Session,
    cluster_id: int,
    chosen: frozenset[int] | None,
    sender: int,
    now: datetime,
    today: date,
) -> AnnouncementAudience:
    """Work out who would get an announcement to the `chosen` units (None for all), and when."""
    members = list_member_units(session, cluster_id, today)
    units = tuple(member for member in members if chosen is None or member.unit_id in chosen)
    ids = frozenset(unit.unit_id for unit in units)
    moments = find_quiet_hours_ends(
        session, list_reachable_people(session, cluster_id, ids, today, sender), now
    )
    later = [at for at in moments.values() if at > now]
    heard = {
        speaker.unit_id
        for speaker in list_representatives(session, cluster_id, today)
        if speaker.reachable
    }
    return AnnouncementAudience(
        units=units,
        members=len(members),
        at_once=len(moments) - len(later),
        later=len(later),
        from_when=min(later, default=None),
        silent=tuple(unit.short_name for unit in units if unit.unit_id not in heard),
    )


# -- delivery status -------------------------------------------------------------------------------

_KEYS: BindParameter[Sequence[str]] = bindparam("keys", expanding=True)
_LETTERS = select_columns(Letter.person_id, Letter.state, Letter.not_before, Letter.sent_at).where(
    col(Letter.key).in_(_KEYS)
)


def load_delivery(
    session: Session, announcement: Announced, today: date
) -> tuple[UnitDelivery, ...]:
    """Load the announcement's delivery status for each unit and person."""
    units = list_addressed_units(session, announcement.announcement_id)
    people = [
        speaker
        for speaker in list_representatives(session, announcement.cluster_id, today)
        if speaker.unit_id in units
    ]
    keys = [make_letter_key(announcement.announcement_id, speaker.person_id) for speaker in people]
    letters = {row.person_id: row for row in fetch_prepared(session, _LETTERS, keys=keys)}
    read = load_confirmations(session, announcement.announcement_id)
    names = map_unit_names(session, sorted(units), today)
    members = [unit.unit_id for unit in list_member_units(session, announcement.cluster_id, today)]
    left = sorted(units.difference(members))  # they come last
    return tuple(
        UnitDelivery(
            unit_id,
            names[unit_id][1],
            _list_recipients(
                [speaker for speaker in people if speaker.unit_id == unit_id],
                read.get(unit_id, ()),
                letters,
            ),
            left=unit_id in left,
        )
        for unit_id in [*(unit_id for unit_id in members if unit_id in units), *left]
    )


def make_letter_key(announcement_id: int, person_id: int) -> str:
    """Return the key of the letter that delivers an announcement to a person."""
    return f"announcement:{announcement_id}:{person_id}"


def map_queued_delivery_times(
    session: Session, announcement_id: int, people: Sequence[int]
) -> dict[int, datetime]:
    """Map those of `people` whose announcement is still queued to the time it will be sent."""
    keys = [make_letter_key(announcement_id, person) for person in people]
    rows = fetch_prepared(session, _LETTERS, keys=keys)
    return {row.person_id: row.not_before for row in rows if row.state == LetterState.WAITING}


def _list_recipients(
    people: Sequence[Speaker], read: Sequence[Confirmed], letters: Mapping[int, Row[Any]]
) -> tuple[AnnouncementRecipient, ...]:
    """List who has confirmed, even if they have left the unit, and then its other people."""
    done = {confirmation.person_id for confirmation in read}
    return (
        *(
            AnnouncementRecipient(confirmation.name, Reached.CONFIRMED, confirmation.at)
            for confirmation in read
        ),
        *(
            _build_recipient(speaker, letters.get(speaker.person_id))
            for speaker in people
            if speaker.person_id not in done
        ),
    )


def _build_recipient(person: Speaker, letter: Row[Any] | None) -> AnnouncementRecipient:
    if letter is None:
        late = Reached.JOINED_SINCE if person.reachable else Reached.FAILED
        return AnnouncementRecipient(
            person.name, late if person.joined else Reached.NOT_JOINED, None
        )
    if letter.state == LetterState.SENT:
        return AnnouncementRecipient(person.name, Reached.DELIVERED, letter.sent_at)
    if letter.state == LetterState.WAITING:
        return AnnouncementRecipient(person.name, Reached.WAITING, letter.not_before)
    return AnnouncementRecipient(person.name, Reached.FAILED, None)
