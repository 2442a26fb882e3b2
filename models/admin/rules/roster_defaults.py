"""Complete a roster that gives little more than the cluster's name, its units and its head.

The set-up pages and the command line share these defaults. Whatever has the wrong shape is left as
it is, for `check_roster` to report.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import count
from typing import Any

from models.admin.rules.unit_list import ListedUnit, add_short_names, describe_cluster, make_slug
from models.people.rules.roster_check import MOST_UNITS, OBSERVER, OFFICES, YEAR, is_day
from models.shared.document_validation import as_list, as_mapping, as_text
from models.shared.text import make_spelling_key

Entry = dict[str, Any]


@dataclass(frozen=True, slots=True)
class RosterDefaults:
    """The values that a roster need not state."""

    year: int
    language: str
    council: str
    name_representative: Callable[[str], str] = str
    """Makes the name under which a unit is invited, from the unit's short name."""
    taken_codes: Collection[str] = ()
    """Codes that a new unit must not get."""
    stored: Mapping[str, Any] = field(default_factory=dict)
    """The roster of the cluster, if it exists. No default replaces what it has set."""


def complete_roster(data: Mapping[str, Any], defaults: RosterDefaults) -> Entry:
    """Return the roster with a value for everything that it leaves out.

    The cluster and a unit may be given by their name alone, an office as `head: NAME`, and a unit
    may be referred to by its name instead of its code.
    """
    cluster = _complete_cluster(data.get("cluster"), defaults)
    is_valid_year = not list(YEAR((), cluster["year"]))
    year = cluster["year"] if is_valid_year else defaults.year

    roster = {key: value for key, value in data.items() if key not in OFFICES}
    roster["cluster"] = cluster
    units = as_list(data.get("units"))
    if 0 < len(units) <= MOST_UNITS:
        roster["units"] = _complete_units(units, as_text(cluster.get("code")), year, defaults)
    if "outside" in defaults.stored and data.get("outside") is None:
        roster["outside"] = defaults.stored["outside"]

    if _is_list_or_missing(data.get("offices")):
        roster["offices"] = _complete_offices(data, _list_entries(roster, "units"), year, defaults)
    if _is_list_or_missing(data.get("people")):
        roster["people"] = _complete_people(roster, defaults)
    return roster


def find_free_code(wanted: str, taken: Collection[str]) -> str:
    """Return the wanted code, or else the first free one of `wanted-2`, `wanted-3`, …."""
    codes = (f"{wanted}-{number}" if number > 1 else wanted for number in count(1))
    return next(code for code in codes if code not in taken)


def _is_list_or_missing(value: object) -> bool:
    return value is None or isinstance(value, list | tuple)


def _list_entries(roster: Mapping[str, Any], part: str) -> list[Entry]:
    return [dict(entry) for entry in as_list(roster.get(part)) if isinstance(entry, Mapping)]


def _read_entry(value: object) -> Entry:
    """Return the values that an entry states; anything but a mapping is its name."""
    entry = value if isinstance(value, Mapping) else {"name": value}
    return {key: value for key, value in entry.items() if value is not None}


def _is_same_name(first: object, second: object) -> bool:
    return make_spelling_key(as_text(first)) == make_spelling_key(as_text(second))


def _find_unit(reference: object, units: Sequence[Entry]) -> Entry:
    """Return the unit with this code, name or short name; empty if there is none."""
    if not as_text(reference):
        return {}
    for unit in units:
        if unit.get("code") == reference:
            return unit
    for key in ("name", "short_name"):
        for unit in units:
            if _is_same_name(reference, unit.get(key)):
                return unit
    return {}


def _complete_cluster(value: object, defaults: RosterDefaults) -> Entry:
    given = _read_entry(value)
    name = as_text(given.get("name"))
    stored = as_mapping(defaults.stored.get("cluster"))
    cluster = {
        "code": make_slug(name),
        "council": defaults.council,
        "year": defaults.year,
        **describe_cluster(name),
        **stored,
        **given,
    }

    # Two names can give one code, and the file must not rename another cluster.
    if stored and "code" not in given and not _is_same_name(name, stored["name"]):
        del cluster["code"]

    settings = given.get("settings", {})
    if isinstance(settings, Mapping):
        stored_settings = as_mapping(stored.get("settings"))
        cluster["settings"] = {"language": defaults.language, **stored_settings, **settings}
    return cluster


def _complete_units(
    values: Sequence[object], cluster_code: str, year: int, defaults: RosterDefaults
) -> list[Entry]:
    stored = _list_entries(defaults.stored, "units")
    units = []
    for given in map(_read_entry, values):
        known = _find_unit(given.get("code", given.get("name")), stored)
        units.append({"from": date(year, 1, 1), **known, **given})

    names = [
        ListedUnit(as_text(unit.get("name")), as_text(unit.get("short_name"))) for unit in units
    ]
    taken = {*defaults.taken_codes, *(as_text(unit.get("code")) for unit in (*stored, *units))}
    for unit, named in zip(units, add_short_names(names), strict=True):
        unit.setdefault("short_name", named.short_name)
        if "code" not in unit:
            wanted = f"{make_slug(cluster_code)}-{make_slug(named.short_name)}"
            unit["code"] = find_free_code(wanted, taken)
            taken.add(unit["code"])
    return units


def _refer_by_code(entry: Entry, units: Sequence[Entry]) -> Entry:
    unit = _find_unit(entry.get("unit"), units)
    return {**entry, "unit": unit.get("code")} if unit else entry


def _complete_offices(
    data: Mapping[str, Any], units: Sequence[Entry], year: int, defaults: RosterDefaults
) -> list[Entry]:
    first, last = date(year, 1, 1), date(year, 12, 31)
    listed = [_read_entry(value) for value in as_list(data.get("offices"))]
    named = [{"unit": data[office], "office": office} for office in OFFICES if data.get(office)]
    terms = [{"from": first, "to": last, **_refer_by_code(term, units)} for term in listed + named]

    given_offices = [term.get("office") for term in terms]
    given_units = [term.get("unit") for term in terms]
    for term in _list_entries(defaults.stored, "offices"):
        is_replaced = term["office"] in given_offices or term["unit"] in given_units
        is_in_year = is_day(term["to"]) and term["from"] <= last and term["to"] >= first
        if is_in_year and not is_replaced and _find_unit(term["unit"], units):
            terms.append(term)
    return terms


def _complete_people(roster: Mapping[str, Any], defaults: RosterDefaults) -> list[Entry]:
    """Give each unit for which nobody is listed its stored people, or else one to invite."""
    units = _list_entries(roster, "units")
    people = []
    for given in map(_read_entry, as_list(roster.get("people"))):
        role = "leader" if "unit" in given else OBSERVER
        people.append({"role": role, **_refer_by_code(given, units)})

    listed_units = [person.get("unit") for person in people]
    bodies = units + _list_entries(roster, "outside")
    for person in _list_entries(defaults.stored, "people"):
        unit = person.get("unit")
        if unit not in listed_units and (unit is None or _find_unit(unit, bodies)):
            people.append(person)

    represented = [person.get("unit") for person in people]
    for unit in units:
        if unit.get("code") not in represented and unit.get("to") is None:
            name = defaults.name_representative(as_text(unit.get("short_name")))
            people.append({"name": name, "unit": unit.get("code"), "role": "leader"})
    return people
