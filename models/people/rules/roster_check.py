"""Validate a roster document: the shape of each value, and the consistency of its parts."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any, NamedTuple, TypeGuard

from models.people.rules.beginning import (
    FirstStep,
)
from models.people.rules.roster import read_year_kind
from models.shared.document_validation import (
    Check,
    Fault,
    Path,
    abbreviate_value,
    check_flag,
    coerce_list,
    coerce_mapping,
    coerce_text,
    expect_amount,
    expect_choice,
    expect_integer,
    expect_list,
    expect_record,
    expect_text,
)
from models.shared.points import LARGEST
from models.shared.text import fold_text, make_spelling_key
from models.shared.years import YearKind

# -- roster shape ---------------------------------------------------------------------------------
# Which keys stand where, and what each may hold, one value at a time.


KINDS = ("cum", "khoi")
OFFICES = ("head", "deputy", "secretary")
OBSERVER = "observer"
APPRAISER = "appraiser"
ROLES = ("leader", "officer", "substitute", OBSERVER, APPRAISER)
POINTS_VISIBLE = ("published", "always")
LANGUAGES = ("vi", "en")

# The comments list each fault's params; days are ISO, units are codes.


def is_day(value: object) -> TypeGuard[date]:
    """Return whether `value` is a date and not a datetime."""
    return isinstance(value, date) and not isinstance(value, datetime)


def _check_day(path: Path, value: object) -> Iterator[Fault]:
    if not is_day(value):
        shown = str(value) if isinstance(value, datetime) else abbreviate_value(value)
        yield Fault(path, "not_a_date", {"value": shown})


def _expect_match(pattern: str, limit: int, code: str) -> Check:
    one_line = expect_text(limit)
    shape = re.compile(pattern)

    def check(path: Path, value: object) -> Iterator[Fault]:
        faults = list(one_line(path, value))
        yield from faults
        if not faults and not shape.fullmatch(str(value)):
            yield Fault(path, code, {"value": abbreviate_value(value)})

    return check


YEAR = expect_integer(2000, 2100)
_NAME = expect_text(200)
_PERSON_NAME = expect_text(120)
_SLUG = _expect_match(r"[a-z0-9]+(?:-[a-z0-9]+)*", 60, "bad_slug")
_SIGN = _expect_match(r"[^\W_]+(?:[.-][^\W_]+)*", 10, "bad_short_name")
SHAPE = expect_record(
    {
        "cluster": expect_record(
            {
                "code": _SLUG,
                "kind": expect_choice(KINDS),
                "name": _NAME,
                "short_name": _SIGN,
                "council": _NAME,
                "year": YEAR,
            },
            {
                "number": expect_integer(1, 999),
                "standing_body": _NAME,
                "province": expect_text(100),
                "year_kind": expect_choice(tuple(kind.value for kind in YearKind)),
                "next": expect_choice(tuple(step.value for step in FirstStep)),
                "theme": expect_text(500),
                "settings": expect_record(
                    {},
                    {
                        "points_visible": expect_choice(POINTS_VISIBLE),
                        "language": expect_choice(LANGUAGES),
                    },
                ),
            },
        ),
        "units": expect_list(
            expect_record(
                {"code": _SLUG, "name": _NAME, "short_name": _NAME, "from": _check_day},
                {
                    "to": _check_day,
                    "merged_into": expect_text(60),
                    "former_names": expect_list(
                        expect_record({"name": _NAME, "until": _check_day}, {})
                    ),
                },
            )
        ),
        "offices": expect_list(
            expect_record(
                {
                    "unit": expect_text(60),
                    "office": expect_choice(OFFICES),
                    "from": _check_day,
                    "to": _check_day,
                },
                {},
            )
        ),
        "people": expect_list(
            expect_record(
                {"name": _PERSON_NAME, "role": expect_choice(ROLES)},
                {
                    "unit": expect_text(60),
                    "title": _PERSON_NAME,
                    "from": _check_day,
                    "to": _check_day,
                },
            )
        ),
    },
    {
        "targets": expect_list(
            expect_record(
                {"unit": expect_text(60), "criterion": expect_text(40)},
                {"value": expect_amount(Decimal(0), LARGEST), "not_assigned": check_flag},
            )
        ),
        "outside": expect_list(
            expect_record(
                {"code": _SLUG, "name": _NAME, "short_name": _NAME},
                {"scores": expect_list(expect_text(20))},
            )
        ),
    },
)


# -- roster check ---------------------------------------------------------------------------------
# How the parts of a roster must fit together: names, mergers, terms of office, mandates.
#
# Every check goes on after a fault, so that one reading of the file shows them all; none ever
# raises.


FEWEST_UNITS = 2
MOST_UNITS = 60

Entry = Mapping[Any, Any]


class DayRange(NamedTuple):
    """A range of days, both ends included; without `to` it is open-ended."""

    start: date
    to: date | None

    def contains_day(self, day: date) -> bool:
        """Return whether `day` lies in the range."""
        return self.start <= day and (self.to is None or day <= self.to)

    @property
    def params(self) -> dict[str, str]:
        """The ends, as params of a fault."""
        return {"from": str(self.start), "to": str(self.to or "")}


class Term(NamedTuple):
    """A term of office; `place` is its index in the document's list."""

    start: date
    to: date
    place: int
    unit: str


def check_roster(data: object) -> list[Fault]:
    """List all faults of a roster, whatever `data` is; without any, it can be read.

    A roster with too many units is not checked any further.
    """
    roster = coerce_mapping(data)
    if (count := len(coerce_list(roster.get("units")))) > MOST_UNITS:
        return [_make_size_fault("too_many_units", count, MOST_UNITS)]

    spans = _map_memberships(roster)
    return [
        *SHAPE((), data),
        *_check_units(roster),
        *_check_mergers(roster),
        *_check_offices(roster, spans),
        *_check_heads(roster),
        *_check_bodies(roster, spans),
        *_check_people(roster, spans),
        *_check_targets(roster, spans),
    ]


# -- reading what may be wrong ----------------------------------------------------------------


def _iterate_entries(roster: Entry, part: str) -> Iterator[tuple[int, Entry]]:
    """Yield the mappings in one of the roster's lists, with their indexes."""
    listed = enumerate(coerce_list(roster.get(part)))
    return ((index, entry) for index, entry in listed if isinstance(entry, Mapping))


def _read_date(entry: Entry, key: str) -> date | None:
    value = entry.get(key)
    return value if is_day(value) else None


def _read_span(entry: Entry) -> DayRange | None:
    """Return an entry's range of days; None if it has no start or ends before it."""
    start = _read_date(entry, "from")
    to = _read_date(entry, "to")
    return DayRange(start, to) if start and (to is None or start <= to) else None


def _map_memberships(roster: Entry) -> dict[str, DayRange | None]:
    """Map each unit's code to its days of membership, or to None if they are invalid."""
    return {
        coerce_text(unit.get("code")): _read_span(unit)
        for _, unit in _iterate_entries(roster, "units")
    }


def _check_date_order(path: Path, entry: Entry) -> Iterator[Fault]:
    start = _read_date(entry, "from")
    to = _read_date(entry, "to")
    if start and to and to < start:
        yield Fault((*path, "to"), "dates_reversed", {"from": str(start), "to": str(to)})


def _check_known_unit(
    path: Path, value: object, units: Mapping[str, DayRange | None]
) -> Iterator[Fault]:
    code = coerce_text(value)
    if code and code not in units:
        yield Fault(path, "unknown_unit", {"value": abbreviate_value(value)})


def _check_within_membership(
    path: Path, entry: Entry, units: Mapping[str, DayRange | None], code: str
) -> Iterator[Fault]:
    """Yield a fault if an entry begins or ends on a day when its unit is no member."""
    unit = coerce_text(entry.get("unit"))
    span = units.get(unit)
    for key in ("from", "to"):
        day = _read_date(entry, key)
        if span and day and not span.contains_day(day):
            yield Fault((*path, key), code, {"unit": unit, **span.params})
            return


# -- the units --------------------------------------------------------------------------------


def _check_units(roster: Entry) -> Iterator[Fault]:
    listed = roster.get("units")
    if isinstance(listed, list | tuple) and len(listed) < FEWEST_UNITS:
        yield _make_size_fault("too_few_units", len(listed), FEWEST_UNITS)
    yield from _check_repeated_values(roster, "code", "duplicate_unit_code")
    yield from _check_repeated_values(roster, "name", "duplicate_unit_name")
    yield from _check_repeated_values(roster, "short_name", "duplicate_unit_short_name")
    for index, unit in _iterate_entries(roster, "units"):
        yield from _check_date_order(("units", index), unit)
        yield from _check_former_names(("units", index, "former_names"), unit)


def _make_size_fault(code: str, count: int, limit: int) -> Fault:
    return Fault(("units",), code, {"count": str(count), "limit": str(limit)})


def _check_repeated_values(roster: Entry, key: str, code: str) -> Iterator[Fault]:
    """Yield a fault for each unit that repeats a value, in any case or without any accents."""
    earlier: dict[str, dict[str, str]] = {}
    for index, unit in _iterate_entries(roster, "units"):
        value = coerce_text(unit.get(key))
        name = make_spelling_key(value)
        alike = earlier.setdefault(fold_text(value), {})
        same = next(iter(alike), name) if name.isascii() else name
        if name and (first := alike.get(same, alike.get(fold_text(value)))) is not None:
            yield Fault(
                ("units", index, key), code, {"value": abbreviate_value(value), "unit": first}
            )
        alike.setdefault(name, abbreviate_value(coerce_text(unit.get("code"))))


def _check_former_names(path: Path, unit: Entry) -> Iterator[Fault]:
    above: date | None = None
    for index, former_name in enumerate(coerce_list(unit.get("former_names"))):
        until = _read_date(coerce_mapping(former_name), "until")
        if above and until and until <= above:
            params = {"until": str(until), "above": str(above)}
            yield Fault((*path, index, "until"), "former_names_out_of_order", params)
        above = until or above


def _check_mergers(roster: Entry) -> Iterator[Fault]:
    units = _map_memberships(roster)
    into = {
        coerce_text(unit.get("code")): coerce_text(unit.get("merged_into"))
        for _, unit in _iterate_entries(roster, "units")
    }
    for index, unit in _iterate_entries(roster, "units"):
        path: Path = ("units", index, "merged_into")
        code = coerce_text(unit.get("code"))
        taker = coerce_text(unit.get("merged_into"))
        yield from _check_known_unit(path, taker, units)
        if taker and taker == code:
            yield Fault(path, "merged_into_self", {})
        elif taker and code in (circle := _list_successors(code, into)):
            yield Fault(
                path, "merged_in_a_circle", {"units": ", ".join(map(abbreviate_value, circle))}
            )
        elif taker and unit.get("to") is None:
            yield Fault(
                ("units", index, "to"), "merged_without_end", {"unit": abbreviate_value(taker)}
            )


def _list_successors(code: str, into: Mapping[str, str]) -> list[str]:
    """List a unit's successors by merger, until the chain ends or repeats."""
    passed: list[str] = []
    while (code := into.get(code, "")) and code not in passed:
        passed.append(code)
    return passed


# -- the offices ------------------------------------------------------------------------------


def _check_offices(roster: Entry, units: Mapping[str, DayRange | None]) -> Iterator[Fault]:
    terms: dict[str, list[Term]] = defaultdict(list)
    for index, entry in _iterate_entries(roster, "offices"):
        path: Path = ("offices", index)
        yield from _check_known_unit((*path, "unit"), entry.get("unit"), units)
        yield from _check_date_order(path, entry)
        yield from _check_within_membership(path, entry, units, "office_outside_membership")
        span = _read_span(entry)
        office = coerce_text(entry.get("office"))
        if span and span.to and office in OFFICES:
            unit = abbreviate_value(coerce_text(entry.get("unit")))
            terms[office].append(Term(span.start, span.to, index, unit))
    for office, held in terms.items():
        yield from _check_overlaps(office, sorted(held))


def _check_overlaps(office: str, terms: list[Term]) -> Iterator[Fault]:
    """Yield a fault for each term that overlaps an earlier one; `terms` are sorted by start."""
    farthest = terms[0]
    for term in terms[1:]:
        if term.start <= farthest.to:
            both = DayRange(term.start, min(term.to, farthest.to))
            params = {"office": office, "unit": farthest.unit, **both.params}
            yield Fault(("offices", term.place), "term_overlaps", params)
        farthest = max(farthest, term, key=lambda term: term.to)


def _check_heads(roster: Entry) -> Iterator[Fault]:
    """Yield a fault for each part of the year that no head's term covers."""
    year: Any = coerce_mapping(roster.get("cluster")).get("year")
    if list(YEAR((), year)) or not isinstance(roster.get("offices"), list | tuple):
        return
    heads = [
        term for _, term in _iterate_entries(roster, "offices") if term.get("office") == "head"
    ]
    spans = sorted((span.start, span.to) for span in map(_read_span, heads) if span and span.to)
    day, last = read_year_kind(roster["cluster"]).compute_span(year)
    for start, to in spans:
        if day < start <= last:
            yield _make_no_head_fault(day, start - timedelta(days=1))
        if to >= last:
            return
        day = max(day, to + timedelta(days=1))
    yield _make_no_head_fault(day, last)


def _make_no_head_fault(start: date, to: date) -> Fault:
    return Fault(("offices",), "no_head", DayRange(start, to).params)


# -- the people, the targets ------------------------------------------------------------------


def _check_bodies(roster: Entry, units: Mapping[str, DayRange | None]) -> Iterator[Fault]:
    """Yield a fault for each outside body that has the code of a unit or of another body."""
    seen = set(units)
    for index, body in _iterate_entries(roster, "outside"):
        code = coerce_text(body.get("code"))
        if code and code in seen:
            params = {"value": abbreviate_value(code), "unit": abbreviate_value(code)}
            yield Fault(("outside", index, "code"), "duplicate_unit_code", params)
        seen.add(code)


def _check_people(roster: Entry, units: Mapping[str, DayRange | None]) -> Iterator[Fault]:
    outside = {coerce_text(body.get("code")) for _, body in _iterate_entries(roster, "outside")}
    units = {**dict.fromkeys(outside), **units}
    seen = set()
    for index, person in _iterate_entries(roster, "people"):
        path: Path = ("people", index)
        yield from _check_persons_unit((*path, "unit"), person, units)
        unit = coerce_text(person.get("unit"))
        if unit in units and (person.get("role") == APPRAISER) != (unit in outside):
            yield Fault((*path, "role"), "appraiser_misplaced", {"unit": abbreviate_value(unit)})
        yield from _check_date_order(path, person)
        yield from _check_within_membership(path, person, units, "person_outside_membership")
        name = coerce_text(person.get("name"))
        role = coerce_text(person.get("role"))
        mandate = (name.lower(), role, coerce_text(person.get("unit")), _read_date(person, "from"))
        if name and mandate in seen:
            yield Fault((*path, "name"), "duplicate_person", {"value": abbreviate_value(name)})
        seen.add(mandate)


def _check_persons_unit(
    path: Path, person: Entry, units: Mapping[str, DayRange | None]
) -> Iterator[Fault]:
    """Check that an observer has no unit, and that everybody else has a known one."""
    role = coerce_text(person.get("role"))
    unit = person.get("unit")
    if role == OBSERVER:
        if unit is not None:
            yield Fault(path, "observer_with_unit", {})
    elif unit is not None:
        yield from _check_known_unit(path, unit, units)
    elif role in ROLES:
        yield Fault(path, "unit_missing", {"role": role})


def _check_targets(roster: Entry, units: Mapping[str, DayRange | None]) -> Iterator[Fault]:
    seen = set()
    for index, target in _iterate_entries(roster, "targets"):
        path: Path = ("targets", index)
        yield from _check_known_unit((*path, "unit"), target.get("unit"), units)
        if (target.get("value") is not None) == (target.get("not_assigned") is True):
            yield Fault(path, "target_undecided", {})
        unit = coerce_text(target.get("unit"))
        criterion = coerce_text(target.get("criterion"))
        if unit and criterion and (unit, criterion) in seen:
            params = {"unit": abbreviate_value(unit), "criterion": abbreviate_value(criterion)}
            yield Fault(path, "duplicate_target", params)
        seen.add((unit, criterion))
