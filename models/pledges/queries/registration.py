"""What the units of a cluster have registered for a year."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor
from models.people.queries.members import list_member_units, list_representatives
from models.people.refusals import NotYourCluster
from models.people.tables import Membership, Person, Role
from models.pledges.rules.agreement import AgreementItem, deserialize_contents
from models.pledges.rules.registration import RegistrationDifference, compare_registrations
from models.pledges.tables import Registration
from models.shared.dates import get_local_date
from models.shared.tables import copy_fields, select_columns
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep, compute_unit_deadline

CONFIRM = (Role.LEADER, Role.SUBSTITUTE)
"""The roles that may confirm a unit's registration."""


@dataclass(frozen=True, slots=True)
class Registered:
    """One version of a unit's registration."""

    registration_id: int
    titles: tuple[str, ...]
    targets: tuple[AgreementItem, ...]
    why: str
    by: str
    at: datetime
    confirmed_by: str = ""
    confirmed_at: datetime | None = None
    sha256: str = ""
    """The hash of the signed page, if the unit registered on paper."""
    file_name: str = ""

    @property
    def said(self) -> tuple[tuple[str, ...], tuple[AgreementItem, ...]]:
        """The titles and the targets, as a pair."""
        return self.titles, self.targets


@dataclass(frozen=True, slots=True)
class UnitRegistration:
    """A unit with all versions of its registration, the oldest first."""

    unit_id: int
    name: str
    short_name: str
    due_at: datetime
    """The unit's deadline; a later change needs a reason."""
    texts: tuple[Registered, ...]
    told: bool
    """Whether the calendar has the unit's step as done, by a registration or a manual tick."""
    is_suggested: bool
    """Whether `due_at` is a default that nobody chose, after which nothing counts as late."""

    @property
    def confirmed(self) -> Registered | None:
        """The latest confirmed version, which is the one that counts."""
        return next((text for text in reversed(self.texts) if text.confirmed_at), None)

    @property
    def waiting(self) -> Registered | None:
        """The newest version, if the leader has not confirmed it yet."""
        last = self.texts[-1] if self.texts else None
        return last if last and last.confirmed_at is None else None

    @property
    def last(self) -> Registered | None:
        """The version to show: the one awaiting confirmation, else the confirmed one."""
        return self.waiting or self.confirmed

    def compare_with_previous(self, text: Registered) -> RegistrationDifference | None:
        """Compare a version with the confirmed one before it; None if there is none."""
        earlier = self.texts[: self.texts.index(text)]
        before = [version for version in earlier if version.confirmed_at and any(version.said)]
        return compare_registrations(before[-1].said, text.said) if before else None


@dataclass(frozen=True, slots=True)
class RegistrationState:
    """The registrations of a cluster's year; `due_at` is the day of the calendar's step."""

    cluster_id: int
    cluster_name: str
    year: int
    due_at: datetime
    planned: bool
    """Whether the year's calendar is in force."""
    units: tuple[UnitRegistration, ...]
    is_suggested: bool

    @property
    def missing(self) -> tuple[UnitRegistration, ...]:
        """The units that have not registered."""
        return tuple(unit for unit in self.units if not unit.told and unit.confirmed is None)

    @property
    def done(self) -> int:
        """The number of units that have registered."""
        return len(self.units) - len(self.missing)

    def get_unit(self, unit_id: int) -> UnitRegistration:
        """Return that unit's registration; raise NotYourCluster if it is not a member."""
        for unit in self.units:
            if unit.unit_id == unit_id:
                return unit
        raise NotYourCluster


def load_registrations(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> RegistrationState:
    """Load the registrations of all current members; a new member's deadline may be later.

    Raises NotYourCluster unless the actor has a seat in the cluster.
    """
    access.get_seat(me, cluster_id)
    calendar = load_year_calendar(session, cluster_id, year, now)
    step = calendar.get_state(YearStep.REGISTRATION)
    is_suggested = step.is_suggested and calendar.planned_at is not None
    texts = _map_registered_texts(session, cluster_id, year)
    joined = map_joining_days(session, cluster_id)
    return RegistrationState(
        cluster_id=cluster_id,
        cluster_name=calendar.cluster_name,
        year=year,
        due_at=step.at,
        planned=calendar.planned_at is not None,
        units=tuple(
            UnitRegistration(
                unit.unit_id,
                unit.name,
                unit.short_name,
                compute_unit_deadline(step.at, joined[unit.unit_id]),
                tuple(texts.get(unit.unit_id, ())),
                told=unit.unit_id in step.done_by,
                is_suggested=is_suggested,
            )
            for unit in list_member_units(session, cluster_id, get_local_date(now))
        ),
        is_suggested=is_suggested,
    )


def map_joining_days(session: Session, cluster_id: int) -> dict[int, date]:
    """Map each unit's id to the day on which it last became a member."""
    query = (
        select_columns(Membership.unit_id, Membership.from_on)
        .where(col(Membership.cluster_id) == cluster_id)
        .order_by(col(Membership.from_on))
    )
    return {row.unit_id: row.from_on for row in session.execute(query)}


def has_leader(session: Session, cluster_id: int, unit_id: int, today: date) -> bool:
    """Return whether somebody who may confirm the unit's registration has joined."""
    return any(
        speaker.joined and speaker.role in CONFIRM
        for speaker in list_representatives(session, cluster_id, today, unit_id=unit_id)
    )


def _map_registered_texts(
    session: Session, cluster_id: int, year: int
) -> dict[int, list[Registered]]:
    rows = session.exec(
        select(Registration)
        .where(Registration.cluster_id == cluster_id, Registration.year == year)
        .order_by(col(Registration.id))
    ).all()
    people = {person for row in rows for person in (row.by, row.confirmed_by) if person}
    query = select_columns(Person.id, Person.name).where(col(Person.id).in_(people))
    names = {row.id: row.name for row in session.execute(query)}
    texts: dict[int, list[Registered]] = defaultdict(list)
    for row in rows:
        fields = copy_fields(Registered, row)
        fields |= {
            "titles": tuple(row.titles),
            "targets": deserialize_contents(row.targets),
            "by": names[row.by],
            "confirmed_by": names.get(row.confirmed_by or 0, ""),
        }
        text = Registered(**fields, registration_id=row.id)
        texts[row.unit_id].append(text)
    return texts


def find_registration_by_draft_key(session: Session, key: str) -> int | None:
    """Return the id of the registration with this draft key; None if it was not handed in."""
    return session.scalars(
        select_columns(Registration.id).where(col(Registration.draft) == key)
    ).first()


def locate_registration(session: Session, me: Actor, registration_id: int) -> tuple[int, int, int]:
    """Return a registration's cluster id, year and unit id. Raises NotYourCluster."""
    row = access.load_row(session, me, Registration, registration_id)
    return row.cluster_id, row.year, row.unit_id


def map_registered_targets(
    session: Session, cluster_id: int, year: int
) -> dict[int, tuple[AgreementItem, ...]]:
    """Map each unit's id to the targets of its latest confirmed registration."""
    query = (
        select_columns(Registration.unit_id, Registration.targets)
        .where(
            col(Registration.cluster_id) == cluster_id,
            col(Registration.year) == year,
            col(Registration.confirmed_at).is_not(None),
        )
        .order_by(col(Registration.id))
    )
    return {row.unit_id: deserialize_contents(row.targets) for row in session.execute(query)}
