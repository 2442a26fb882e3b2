"""A cluster as one document describes it: its units, offices, people and targets of a year.

The document is checked by `check_roster` first; the commented example is
`bot/samples/clusters/cum-10-thanh-hoa.yaml`.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from models.people.rules.beginning import (
    FirstStep,
)
from models.people.rules.unit_change import restore_cut_name
from models.shared.document_validation import (
    coerce_list,
    coerce_mapping,
    coerce_text,
    read_number,
    read_setting,
    read_texts,
)
from models.shared.years import YearKind

Data = Mapping[Any, Any]


@dataclass(frozen=True, slots=True)
class RosterCluster:
    """The cluster itself and its settings; texts it leaves out are empty.

    `short_name` ends the numbers of its documents ("05/BB-CTĐ10").
    """

    code: str
    kind: str  # cum | khoi
    number: int | None
    name: str
    short_name: str
    council: str
    standing_body: str
    province: str
    year: int
    theme: str | None
    points_visible: str  # published | always
    language: str
    year_kind: YearKind
    first_step: FirstStep | None
    """What comes next, if the document says so."""


@dataclass(frozen=True, slots=True)
class FormerName:
    """What a unit was called up to a day, that day included."""

    name: str
    until: date


@dataclass(frozen=True, slots=True)
class UnitEntry:
    """A unit and its days of membership, both included; `to` is None while it is a member.

    `merged_into` is the code of the unit that took it in. Former names, oldest first.
    """

    code: str
    name: str
    short_name: str
    start: date
    to: date | None
    merged_into: str | None
    former_names: tuple[FormerName, ...]


@dataclass(frozen=True, slots=True)
class OfficeEntry:
    """A unit holds an office for a term, both days included."""

    unit: str
    office: str  # head | deputy | secretary
    start: date
    to: date


@dataclass(frozen=True, slots=True)
class PersonEntry:
    """A person and their unit. An observer has none; an appraiser's is an outside body."""

    name: str
    unit: str | None
    role: str  # leader | officer | substitute | observer | appraiser
    title: str
    start: date
    to: date | None


@dataclass(frozen=True, slots=True)
class BodyEntry:
    """A body from outside the cluster, and the codes of the parts and items that it scores."""

    code: str
    name: str
    short_name: str
    scores: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class TargetEntry:
    """A unit's target for a criterion; `value` is None if none was assigned."""

    unit: str
    criterion: str
    value: Decimal | None


@dataclass(frozen=True, slots=True)
class Roster:
    """Everything the document says, in its order."""

    cluster: RosterCluster
    units: tuple[UnitEntry, ...]
    offices: tuple[OfficeEntry, ...]
    people: tuple[PersonEntry, ...]
    targets: tuple[TargetEntry, ...]
    outside: tuple[BodyEntry, ...] = ()


def read_roster(data: Data) -> Roster:
    """Build the roster from a document in which `check_roster` finds no fault.

    A person without `from` speaks from the first day of the year, or of the unit's membership
    where that is later.
    """
    cluster = _read_cluster(data["cluster"])
    units = tuple(map(_read_unit, data["units"]))
    new_year = cluster.year_kind.get_first_day(cluster.year)
    beginnings = {unit.code: _compute_first_day(unit, new_year) for unit in units}
    return Roster(
        cluster=cluster,
        units=units,
        offices=tuple(map(_read_office, data["offices"])),
        people=tuple(
            _read_person(person, beginnings.get(coerce_text(person.get("unit")), new_year))
            for person in data["people"]
        ),
        targets=tuple(map(_read_target, coerce_list(data.get("targets")))),
        outside=tuple(map(_read_body, coerce_list(data.get("outside")))),
    )


def _compute_first_day(unit: UnitEntry, new_year: date) -> date:
    left_before = unit.to is not None and unit.to < new_year
    return unit.start if left_before else max(unit.start, new_year)


def _read_cluster(data: Data) -> RosterCluster:
    settings = coerce_mapping(data.get("settings"))
    return RosterCluster(
        code=coerce_text(data["code"]),
        kind=data["kind"],
        number=data.get("number"),
        name=coerce_text(data["name"]),
        short_name=coerce_text(data["short_name"]),
        council=coerce_text(data["council"]),
        standing_body=coerce_text(data.get("standing_body")),
        province=coerce_text(data.get("province")),
        year=data["year"],
        theme=coerce_text(data.get("theme")) or None,
        points_visible=read_setting(settings, "points_visible", "published"),
        language=read_setting(settings, "language", "vi"),
        year_kind=read_year_kind(data),
        first_step=read_first_step(data),
    )


def read_year_kind(cluster: Data) -> YearKind:
    """Return the kind of year that a cluster's entry names; the calendar year if no valid one."""
    return next((kind for kind in YearKind if kind == cluster.get("year_kind")), YearKind.CALENDAR)


def read_first_step(cluster: Data) -> FirstStep | None:
    """Return what a cluster's entry says comes next; None if it says nothing valid."""
    return next((step for step in FirstStep if step == cluster.get("next")), None)


def _read_unit(data: Data) -> UnitEntry:
    return UnitEntry(
        code=coerce_text(data["code"]),
        name=coerce_text(data["name"]),
        short_name=_read_short_name(data),
        start=data["from"],
        to=data.get("to"),
        merged_into=coerce_text(data.get("merged_into")) or None,
        former_names=tuple(
            FormerName(coerce_text(former_name["name"]), former_name["until"])
            for former_name in coerce_list(data.get("former_names"))
        ),
    )


def _read_short_name(data: Data) -> str:
    """Return a unit's short name; files that earlier versions exported may hold a cut one."""
    return restore_cut_name(coerce_text(data["name"]), coerce_text(data["short_name"]))


def _read_office(data: Data) -> OfficeEntry:
    return OfficeEntry(coerce_text(data["unit"]), data["office"], data["from"], data["to"])


def _read_person(data: Data, beginning: date) -> PersonEntry:
    to: date | None = data.get("to")
    return PersonEntry(
        name=coerce_text(data["name"]),
        unit=coerce_text(data.get("unit")) or None,
        role=data["role"],
        title=coerce_text(data.get("title")),
        start=data.get("from") or min(beginning, to or beginning),
        to=to,
    )


def _read_body(data: Data) -> BodyEntry:
    return BodyEntry(
        code=coerce_text(data["code"]),
        name=coerce_text(data["name"]),
        short_name=_read_short_name(data),
        scores=read_texts(data.get("scores")),
    )


def _read_target(data: Data) -> TargetEntry:
    return TargetEntry(
        coerce_text(data["unit"]), coerce_text(data["criterion"]), read_number(data, "value")
    )
