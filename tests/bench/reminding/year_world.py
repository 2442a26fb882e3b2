"""A country of clusters, made in bulk, and who owes what in it: remembered beside the database."""

from dataclasses import dataclass, field
from datetime import UTC, datetime, time
from random import Random
from zoneinfo import ZoneInfo

from sqlalchemy import func, insert, select

from models.criteria.tables import CriteriaSet
from models.people.tables import (
    Account,
    Cluster,
    EmulationYear,
    Mandate,
    Membership,
    OfficeTerm,
    Person,
    Unit,
    UnitName,
)
from models.reminders.tables import ScheduleSetting
from tests.bench.reminding import year_rows as rows

VIETNAM = ZoneInfo("Asia/Ho_Chi_Minh")
FIRST = 100_000
"""Ids of ours begin here: beside those of the sample clusters."""
UNITS = 8


def local(day, hour=0, minute=0, second=0):
    """A moment on Vietnam's clocks, aware UTC."""
    return datetime.combine(day, time(hour, minute, second), VIETNAM).astimezone(UTC)


def day_end(day):
    """The last second of a day in Vietnam."""
    return local(day, 23, 59, 59)


@dataclass(eq=False)
class Someone:
    """A person: where they sit, when they may be disturbed, whether they can be written to."""

    id: int
    zone: str = "Asia/Ho_Chi_Minh"
    quiet: tuple = (21, 7)
    joined: bool = True
    blocked: bool = False
    gone_at: datetime | None = None
    seats: list = field(default_factory=list)
    """(unit, whether as its leader)"""


@dataclass(eq=False)
class AUnit:
    """A unit of one cluster."""

    id: int
    cluster: ACluster
    people: list = field(default_factory=list)
    """(person, whether as its leader)"""


@dataclass(eq=False)
class ACluster:
    """Its first unit is the head's, the second the deputy's, the third the secretary's."""

    id: int
    province: int
    own_ladder: bool = False
    units: list = field(default_factory=list)
    begun: set = field(default_factory=set)
    """Periods and conferences that there are."""

    @property
    def desk(self):
        """The units whose people see who is behind."""
        return (self.units[0], self.units[2])


@dataclass(eq=False)
class Debt:
    """What a unit owes, with its history: from when on, until which deadline, askable how long."""

    kind: str
    key: str
    unit: AUnit
    spans: list = field(default_factory=list)
    """(since, due, until); due is None when nothing is owed"""
    told_at: datetime | None = None
    """When everybody was told of it."""
    acceptances: list = field(default_factory=list)
    """When the unit said that it would attend."""

    def born(self, now, due, until=None):
        """It came to be, and everybody was told of it."""
        self.told_at = now
        self.owe(now, due, until)

    def owe(self, since, due, until=None):
        """From now on it is owed, by then."""
        self.spans.append((since, due, until))

    def done(self, at):
        """From then on it is not owed, whatever was to be later."""
        self.spans = [span for span in self.spans if span[0] < at]
        if self.spans and self.spans[-1][1] is not None:
            self.spans.append((at, None, None))

    def at(self, moment):
        """(since, due, until) as it stands then; None if nothing is owed."""
        current_span = None
        for span in self.spans:
            if span[0] <= moment:
                current_span = span
        if (
            current_span is None
            or current_span[1] is None
            or (current_span[2] and moment > current_span[2])
        ):
            return None
        return current_span


class Country:
    """Provinces of clusters of eight units, in the database and here.

    `odd` is the share of people with a zone or quiet hours of their own; a `plain` country has
    one officer for each unit, all alike, whom nothing disturbs.
    """

    def __init__(self, provinces, clusters, seed, odd=0.08, *, plain=False):
        self.rng = Random(seed)  # noqa: S311 - the same each time
        self.plain = plain
        self.clusters, self.people, self.debts, self.odd = [], [], {}, odd
        for number in range(provinces * clusters):
            self._cluster(number, number // clusters)
        if not plain:
            self._second_seats()

    def _cluster(self, number, province):
        cluster = ACluster(
            FIRST + number, province, own_ladder=not self.plain and self.rng.random() < 0.1
        )
        self.clusters.append(cluster)
        for place in range(UNITS):
            unit = AUnit(FIRST + number * UNITS + place, cluster)
            cluster.units.append(unit)
            if self.plain:
                self._seat_plain(unit)
                continue
            joined = self.rng.random() > 0.03
            alone = self.rng.random() < 0.04  # a unit without an officer
            self._person(unit, joined, is_leader=alone)
            if not alone and place % 5 == 0:
                self._person(unit, joined, is_leader=True)

    def _person(self, unit, joined, *, is_leader):
        luck = self.rng.random()
        person = Someone(FIRST + len(self.people), joined=joined)
        person.blocked = self.rng.random() < 0.03
        if luck < self.odd / 3:
            person.zone = "Europe/Berlin"
        elif luck < self.odd:
            person.quiet = self.rng.choice(((20, 10), (8, 11), (12, 14), (0, 0)))
        self.people.append(person)
        self._seat(person, unit, is_leader)

    def _seat_plain(self, unit):
        person = Someone(FIRST + len(self.people), quiet=(0, 0))
        self.people.append(person)
        self._seat(person, unit, is_leader=False)

    @staticmethod
    def _seat(person, unit, is_leader):
        person.seats.append((unit, is_leader))
        unit.people.append((person, is_leader))

    def _second_seats(self):
        """Now and then an officer works for a unit of the next cluster, too."""
        for cluster, other in zip(self.clusters, self.clusters[1:], strict=False):
            if self.rng.random() < 0.5:
                person, is_leader = cluster.units[5].people[0]
                self._seat(person, other.units[6], is_leader)

    def debt(self, kind, thing, ref, unit):
        """That thing of that unit; made when it is first spoken of."""
        key = f"{unit.cluster.id}/{thing}/{ref}/{unit.id}"
        if key not in self.debts:
            self.debts[key] = Debt(kind, key, unit)
        return self.debts[key]

    def fill(self, session):
        """Everybody into the database."""
        self.criteria = session.execute(select(func.min(CriteriaSet.id))).scalar_one()
        units = [unit for cluster in self.clusters for unit in cluster.units]
        seats = [(person, *seat) for person in self.people for seat in person.seats]
        for table, content in (
            (Cluster, [rows.cluster_row(cluster) for cluster in self.clusters]),
            (EmulationYear, [{"cluster_id": c.id, "year": 2026} for c in self.clusters]),
            (Unit, [{"id": unit.id, "code": f"nam-{unit.id}"} for unit in units]),
            (UnitName, [rows.name_row(unit) for unit in units]),
            (Membership, [rows.membership_row(unit) for unit in units]),
            (OfficeTerm, [row for cluster in self.clusters for row in rows.office_rows(cluster)]),
            (Person, [rows.person_row(person) for person in self.people]),
            (Mandate, [rows.mandate_row(*seat) for seat in seats]),
            (Account, [rows.account_row(person) for person in self.people if person.joined]),
            (
                ScheduleSetting,
                [rows.ladder_row(c, self.people[0].id) for c in self.clusters if c.own_ladder],
            ),
        ):
            if content:
                session.execute(insert(table), content)
