"""A cluster's units and their names on a day, their representatives, and who is reachable."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import Integer, Row, bindparam, func
from sqlmodel import Session, col, select

from models.people.access import Actor, ChairedMeeting, map_acting_units, map_outgoing_heads
from models.people.tables import (
    Account,
    Cluster,
    Mandate,
    Membership,
    Office,
    OfficeTerm,
    Person,
    Role,
    Unit,
    UnitName,
    can_be_notified,
    holds_office_on,
    is_valid_on,
    speaks_in_review,
)
from models.people.visibility import list_kept_places
from models.shared.tables import TODAY, fetch_prepared, select_columns
from models.shared.text import fold_text, make_sort_key


@dataclass(frozen=True, slots=True)
class MemberUnit:
    """A unit of a cluster as it is called on a day, with the offices that it holds."""

    unit_id: int
    name: str
    short_name: str
    offices: frozenset[Office]


@dataclass(frozen=True, slots=True)
class Speaker:
    """A person with a mandate; `joined` once they have an account, `reachable` by letters."""

    mandate_id: int
    person_id: int
    name: str
    title: str
    role: Role
    unit_id: int | None
    joined: bool
    reachable: bool
    has_notifications: bool
    """The person is notified of new letters; the page alone makes no sound."""


_CLUSTER = bindparam("cluster_id", type_=Integer())
_MEMBERS = (
    select_columns(Membership.unit_id)
    .where(col(Membership.cluster_id) == _CLUSTER, is_valid_on(Membership, TODAY))
    .order_by(col(Membership.id))
)
_OFFICES = select_columns(OfficeTerm.unit_id, OfficeTerm.office).where(
    col(OfficeTerm.cluster_id) == _CLUSTER, holds_office_on(TODAY)
)
_NAMES = (
    select_columns(UnitName.unit_id, UnitName.name, UnitName.short_name)
    .where(
        col(UnitName.unit_id).in_(bindparam("units", expanding=True)),
        col(UnitName.from_on) <= TODAY,
    )
    .order_by(col(UnitName.from_on))
)
_MANDATES = (
    select_columns(
        Mandate.id,
        Mandate.person_id,
        Person.name,
        Mandate.title,
        Mandate.role,
        Mandate.unit_id,
        func.count(col(Account.id)).label("accounts"),
        func.count(col(Account.unreachable_at)).label("unreachable"),
        can_be_notified(Person.id).label("has_notifications"),
    )
    .join(Person, col(Person.id) == Mandate.person_id)
    .outerjoin(Account, col(Account.person_id) == Mandate.person_id)
    .where(col(Mandate.cluster_id) == _CLUSTER)
    .group_by(col(Mandate.id), col(Person.id))
    .order_by(col(Mandate.id))
)
_SPEAKERS = _MANDATES.where(is_valid_on(Mandate, TODAY))
_REVIEW_SPEAKERS = _MANDATES.where(speaks_in_review(TODAY), col(Mandate.role) != Role.APPRAISER)
_SPEAKERS_OF_ALL = _SPEAKERS.where(col(Mandate.role) != Role.APPRAISER)
_SPEAKERS_OF_ONE = _SPEAKERS.where(col(Mandate.unit_id) == bindparam("unit_id", type_=Integer()))


def list_member_units(session: Session, cluster_id: int, today: date) -> tuple[MemberUnit, ...]:
    """List the cluster's units on that day, in the order in which they became members."""
    rows = fetch_prepared(session, _MEMBERS, cluster_id=cluster_id, today=today)
    units = [row.unit_id for row in rows]
    offices = _map_offices(session, cluster_id, today)
    names = map_unit_names(session, units, today)
    return tuple(
        MemberUnit(unit_id, *names[unit_id], offices.get(unit_id, frozenset())) for unit_id in units
    )


def load_units(session: Session, unit_ids: Sequence[int], today: date) -> list[MemberUnit]:
    """Load present or former members under that day's names, without their offices."""
    names = map_unit_names(session, unit_ids, today)
    return [MemberUnit(unit_id, *names[unit_id], frozenset()) for unit_id in unit_ids]


def list_leavers(session: Session, cluster_id: int, today: date) -> list[MemberUnit]:
    """List the units that have left the cluster but are still scored."""
    leavers = {place.unit_id for place in list_kept_places(session, [cluster_id], today)}
    return [*load_units(session, sorted(leavers), today)] if leavers else []


def list_members_and_leavers(session: Session, cluster_id: int, today: date) -> list[MemberUnit]:
    """List the cluster's units, and then those that have left but are still scored."""
    return [
        *list_member_units(session, cluster_id, today),
        *list_leavers(session, cluster_id, today),
    ]


def list_former_speakers(session: Session, cluster_id: int, today: date) -> list[Speaker]:
    """List the people who have joined for a unit that has left, and still speak in its review."""
    leavers = {place.unit_id for place in list_kept_places(session, [cluster_id], today)}
    people = list_review_speakers(session, cluster_id, today) if leavers else ()
    return [speaker for speaker in people if speaker.joined and speaker.unit_id in leavers]


def map_unit_names(
    session: Session, unit_ids: Sequence[int], today: date
) -> dict[int, tuple[str, str]]:
    """Map each unit's id to its name and short name on that day."""
    rows = fetch_prepared(session, _NAMES, units=list(unit_ids), today=today)
    return {row.unit_id: (row.name, row.short_name) for row in rows}


_CODES = select_columns(Unit.id, Unit.code).where(
    col(Unit.id).in_(bindparam("units", expanding=True))
)


def map_unit_codes(session: Session, unit_ids: Sequence[int]) -> dict[int, str]:
    """Map each unit's id to its code, which names it in the record."""
    return {row.id: row.code for row in fetch_prepared(session, _CODES, units=list(unit_ids))}


def _map_offices(session: Session, cluster_id: int, today: date) -> dict[int, frozenset[Office]]:
    rows = fetch_prepared(session, _OFFICES, cluster_id=cluster_id, today=today)
    held: dict[int, frozenset[Office]] = {}
    for row in rows:
        held[row.unit_id] = held.get(row.unit_id, frozenset()) | {row.office}
    return held


def list_representatives(
    session: Session,
    cluster_id: int,
    today: date,
    *,
    unit_id: int | None = None,
    outside: bool = False,
) -> tuple[Speaker, ...]:
    """List the people with a mandate in the cluster, or in one of its units.

    People of outside bodies are left out unless `unit_id` names their body or `outside` is set,
    since messages to the whole cluster are not for them. Leaders come first; within a role, names
    are in Vietnamese alphabetical order.
    """
    asked = {"cluster_id": cluster_id, "today": today}
    if unit_id is None:
        rows = fetch_prepared(session, _SPEAKERS if outside else _SPEAKERS_OF_ALL, **asked)
    else:
        rows = fetch_prepared(session, _SPEAKERS_OF_ONE, unit_id=unit_id, **asked)
    return _read_speakers(rows)


def list_review_speakers(
    session: Session, cluster_id: int, today: date, *, unit_id: int | None = None
) -> tuple[Speaker, ...]:
    """List the representatives of a cluster or one unit, with those of units that left lately.

    Such a unit may still take part in a review. A letter about any other one is never sent.
    """
    rows = fetch_prepared(session, _REVIEW_SPEAKERS, cluster_id=cluster_id, today=today)
    return _read_speakers(row for row in rows if unit_id in (None, row.unit_id))


def list_review_people(
    session: Session, cluster_id: int, today: date, *, unit_id: int | None = None
) -> list[int]:
    """List the ids of the reachable people among `list_review_speakers`, each once."""
    people = list_review_speakers(session, cluster_id, today, unit_id=unit_id)
    return list(dict.fromkeys(speaker.person_id for speaker in people if speaker.reachable))


def _read_speakers(rows: Iterable[Row[Any]]) -> tuple[Speaker, ...]:
    people = [_read_speaker(row) for row in rows]
    order = list(Role)
    return tuple(
        sorted(people, key=lambda speaker: (order.index(speaker.role), make_sort_key(speaker.name)))
    )


def _read_speaker(row: Row[Any]) -> Speaker:
    return Speaker(
        mandate_id=row.id,
        person_id=row.person_id,
        name=row.name,
        title=row.title,
        role=row.role,
        unit_id=row.unit_id,
        joined=row.accounts > 0,
        reachable=row.accounts > row.unreachable,
        has_notifications=bool(row.has_notifications),
    )


def list_joined_people(
    session: Session, cluster_id: int, today: date, *, unit_id: int | None = None
) -> list[int]:
    """List the ids of reachable people, each once; observers only if no unit is named."""
    people = list_representatives(session, cluster_id, today, unit_id=unit_id)
    return list(dict.fromkeys(speaker.person_id for speaker in people if speaker.reachable))


def list_other_people(session: Session, me: Actor, cluster_id: int, today: date) -> list[int]:
    """List the ids of the cluster's reachable people other than the actor."""
    person_ids = list_joined_people(session, cluster_id, today)
    return [person for person in person_ids if person != me.person_id]


def is_last_of_head_unit(session: Session, cluster_id: int, speaker: Speaker, today: date) -> bool:
    """Say whether a seat is the only one in the head's unit whose holder has joined."""
    if Office.HEAD not in _map_offices(session, cluster_id, today).get(speaker.unit_id or 0, ()):
        return False
    people = list_representatives(session, cluster_id, today, unit_id=speaker.unit_id)
    return [person.mandate_id for person in people if person.joined] == [speaker.mandate_id]


def name_head_unit(session: Session, cluster_id: int, today: date) -> str:
    """Return the name of the unit that heads a cluster; a dash while none does."""
    units = list_member_units(session, cluster_id, today)
    return next((unit.name for unit in units if Office.HEAD in unit.offices), "–")


def list_year_heads(session: Session, cluster_id: int, year: int, today: date) -> set[int]:
    """Return the units that lead a year: the outgoing head while she does, else the present one."""
    if outgoing := map_outgoing_heads(session, [cluster_id], today).get((cluster_id, year)):
        return {outgoing}
    held = _map_offices(session, cluster_id, today)
    return {unit_id for unit_id, offices in held.items() if Office.HEAD in offices}


def list_office_people(
    session: Session,
    cluster_id: int,
    today: date,
    office: Office = Office.HEAD,
    year: int | None = None,
    concerns: Callable[[ChairedMeeting], bool] | None = None,
) -> list[int]:
    """List the reachable people of the unit that holds the office, and of whoever runs `year`.

    A deputy in the chair is among them if the matter `concerns` her meeting.
    """
    chaired = map_acting_units(session, cluster_id, today) if concerns else {}
    acting = [unit_id for meeting, unit_id in chaired.items() if concerns and concerns(meeting)]
    outgoing = year and map_outgoing_heads(session, [cluster_id], today).get((cluster_id, year))
    return [
        person_id
        for unit in list_member_units(session, cluster_id, today)
        if office in unit.offices or unit.unit_id in (outgoing, *acting)
        for person_id in list_joined_people(session, cluster_id, today, unit_id=unit.unit_id)
    ]


def find_mandate_cluster_and_unit(
    session: Session, mandate_id: int, today: date
) -> tuple[int, str] | None:
    """Return a mandate's cluster id and its unit's name today, which is empty for an observer."""
    row = session.execute(
        select_columns(Mandate.cluster_id, Mandate.unit_id).where(col(Mandate.id) == mandate_id)
    ).first()
    if row is None:
        return None
    names = map_unit_names(session, [row.unit_id], today) if row.unit_id else {}
    return row.cluster_id, names.get(row.unit_id, ("", ""))[0]


def list_seated_bodies(
    session: Session, cluster_id: int, day: date | None = None
) -> frozenset[int]:
    """Return the ids of the outside bodies with a seat on `day`; without a day, at any time."""
    query = select_columns(Mandate.unit_id).where(
        col(Mandate.cluster_id) == cluster_id,
        col(Mandate.role) == Role.APPRAISER,
        col(Mandate.unit_id).is_not(None),
    )
    if day is not None:
        query = query.where(is_valid_on(Mandate, day))
    return frozenset(session.scalars(query).all())


def list_reachable_people(
    session: Session, cluster_id: int, units: frozenset[int], today: date, but: int = 0
) -> list[int]:
    """Return the ids of these units' reachable people, each once, except person `but`."""
    people = list_representatives(session, cluster_id, today)
    reachable = (
        speaker.person_id for speaker in people if speaker.reachable and speaker.unit_id in units
    )
    return [person for person in dict.fromkeys(reachable) if person != but]


def find_namesake(people: Iterable[Speaker], name: str) -> Speaker | None:
    """Find the person of this name. Accents tell Hùng from Hưng, unless none were typed."""
    spell = fold_text if name.isascii() else str.casefold
    return next((person for person in people if spell(person.name) == spell(name)), None)


def has_any_cluster(session: Session) -> bool:
    """Say whether the installation has a cluster, even an archived one."""
    return session.exec(select(Cluster.id).limit(1)).first() is not None
