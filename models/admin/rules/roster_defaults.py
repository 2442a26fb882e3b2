"""Complete a roster that gives little more than the cluster's name, its units and its head.

The set-up pages and the command line share these defaults. Whatever has the wrong shape is left as
it is, for `check_roster` to report.
"""

from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import chain, count, product
from typing import Any

from models.admin.rules.unit_list import ListedUnit, add_short_names, describe_cluster, make_slug
from models.people.rules.beginning import (
    Beginning,
    propose_beginning,
)
from models.people.rules.roster import read_first_step, read_year_kind
from models.people.rules.roster_check import MOST_UNITS, OBSERVER, OFFICES, YEAR, is_day
from models.people.rules.unit_spelling import is_corrected_spelling, respell_short_name
from models.shared.document_validation import coerce_list, coerce_mapping, coerce_text
from models.shared.text import make_spelling_key

Entry = dict[str, Any]
_YEAR_FIELDS = ("year", "year_kind", "next")
"""The cluster's fields that may also stand at the top, beside `cluster: NAME`."""


@dataclass(frozen=True, slots=True, kw_only=True)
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
    today: date | None
    """Set if the roster may choose how its cluster begins, by `year_kind` and `next`."""
    unjoined_codes: Collection[str] = ()
    """The stored units that nobody has joined, whose misspelt names the roster may correct."""


def complete_roster(data: Mapping[str, Any], defaults: RosterDefaults) -> Entry:
    """Return the roster with a value for everything that it leaves out.

    The cluster and a unit may be given by their name alone, an office as `head: NAME`, and a unit
    may be referred to by its name instead of its code.
    """
    given = _read_entry({key: data.get(key) for key in _YEAR_FIELDS})
    given |= _read_entry(data.get("cluster"))
    cluster = _complete_cluster(given, defaults)
    first, last = _find_span(cluster, defaults)
    if defaults.stored and defaults.today:
        defaults = replace(defaults, stored=_fit_founders(defaults.stored, first, last))

    roster = {key: value for key, value in data.items() if key not in (*OFFICES, *_YEAR_FIELDS)}
    roster["cluster"] = cluster
    units = coerce_list(data.get("units"))
    if 0 < len(units) <= MOST_UNITS:
        defaults = replace(defaults, stored=_correct_names(units, defaults))
        roster["units"] = _complete_units(units, coerce_text(cluster.get("code")), first, defaults)
    if "outside" in defaults.stored and data.get("outside") is None:
        roster["outside"] = defaults.stored["outside"]

    if _is_list_or_missing(data.get("offices")):
        roster["offices"] = _complete_offices(
            data, _list_entries(roster, "units"), first, last, defaults
        )
    if _is_list_or_missing(data.get("people")):
        roster["people"] = _complete_people(roster, defaults)
        if first == defaults.today and read_year_kind(cluster).get_year(first) != cluster["year"]:
            # Whoever prepares a coming year has a seat at once.
            roster["people"] = [{"from": first, **person} for person in roster["people"]]
    return roster


def _find_span(cluster: Entry, defaults: RosterDefaults) -> tuple[date, date]:
    """Return the days of an office that the roster names without any."""
    is_valid_year = not list(YEAR((), cluster["year"]))
    year = cluster["year"] if is_valid_year else defaults.year
    kind = read_year_kind(cluster)
    step = read_first_step(cluster)
    if step and defaults.today:
        return Beginning(kind, year, step).compute_span(defaults.today)

    # A cluster that was set up ahead of its first year keeps its head until that begins.
    first, last = kind.compute_span(year)
    terms = _list_entries(defaults.stored, "offices")
    if terms and all(term["to"] == last for term in terms):
        first = min(first, *(term["from"] for term in terms))
    return first, last


def _fit_founders(stored: Mapping[str, Any], first: date, last: date) -> Entry:
    """Return a stored roster as it will be once its first year is corrected to these days."""
    units = _list_entries(stored, "units")
    founded_on = min(unit["from"] for unit in units)
    for unit in units:
        if unit["from"] == founded_on:
            unit["from"] = min(founded_on, first)

    terms = _list_entries(stored, "offices")
    if len({term["to"] for term in terms}) == 1:
        terms = [{**term, "from": first, "to": last} for term in terms]
    return {**stored, "units": units, "offices": terms}


def find_free_code(wanted: str, taken: Collection[str]) -> str:
    """Return the wanted code, or else the first free one of `wanted-2`, `wanted-3`, …."""
    codes = (f"{wanted}-{number}" if number > 1 else wanted for number in count(1))
    return next(code for code in codes if code not in taken)


def _is_list_or_missing(value: object) -> bool:
    return value is None or isinstance(value, list | tuple)


def _list_entries(roster: Mapping[str, Any], part: str) -> list[Entry]:
    return [dict(entry) for entry in coerce_list(roster.get(part)) if isinstance(entry, Mapping)]


def _read_entry(value: object) -> Entry:
    """Return the values that an entry states; anything but a mapping is its name."""
    entry = value if isinstance(value, Mapping) else {"name": value}
    return {key: value for key, value in entry.items() if value is not None}


def _is_same_name(first: object, second: object) -> bool:
    return make_spelling_key(coerce_text(first)) == make_spelling_key(coerce_text(second))


def _find_unit(reference: object, units: Sequence[Entry]) -> Entry:
    """Return the unit with this code, name or short name; empty if there is none."""
    if not coerce_text(reference):
        return {}
    for unit in units:
        if unit.get("code") == reference:
            return unit
    for key in ("name", "short_name"):
        for unit in units:
            if _is_same_name(reference, unit.get(key)):
                return unit
    return {}


def _complete_cluster(given: Entry, defaults: RosterDefaults) -> Entry:
    name = coerce_text(given.get("name"))
    stored = coerce_mapping(defaults.stored.get("cluster"))
    cluster = {
        "code": make_slug(name),
        "council": defaults.council,
        "year": defaults.year,
        **describe_cluster(name),
        **stored,
        **given,
    }
    if "next" not in given:
        cluster.pop("next", None)
    if "year" not in given and defaults.today:
        cluster["year"] = _choose_year(cluster, defaults.today)

    # Two names can give one code, and the file must not rename another cluster.
    if stored and "code" not in given and not _is_same_name(name, stored["name"]):
        del cluster["code"]

    settings = given.get("settings", {})
    if isinstance(settings, Mapping):
        stored_settings = coerce_mapping(stored.get("settings"))
        cluster["settings"] = {"language": defaults.language, **stored_settings, **settings}
    return cluster


def _choose_year(cluster: Entry, today: date) -> int:
    """Return the year that set-up offers for what comes next, or else today's."""
    kind = read_year_kind(cluster)
    step = read_first_step(cluster)
    return propose_beginning(kind, step, today).year if step else kind.get_year(today)


def _correct_names(values: Sequence[object], defaults: RosterDefaults) -> Mapping[str, Any]:
    """Return the stored roster with the names that the listed units correct."""
    if not defaults.unjoined_codes:
        return defaults.stored

    units = _list_entries(defaults.stored, "units")
    people = _list_entries(defaults.stored, "people")
    for unit, name in _pair_corrections(values, units, defaults.unjoined_codes):
        short_name = respell_short_name(unit["short_name"], unit["name"], name)
        old, new = map(defaults.name_representative, (unit["short_name"], short_name))
        for person in people:
            is_placeholder = person.get("unit") == unit["code"] and person["name"] == old
            if is_placeholder and is_corrected_spelling(old, new):
                person["name"] = new
        unit.update(name=name, short_name=short_name)
    return {**defaults.stored, "units": units, "people": people}


def _pair_corrections(
    values: Sequence[object], stored: Sequence[Entry], unjoined_codes: Collection[str]
) -> list[tuple[Entry, str]]:
    """Pair each dropped unit with the added name that corrects it, unless several would fit."""
    dropped = {unit["code"]: unit for unit in stored if unit["code"] in unjoined_codes}
    added = []
    for given in map(_read_entry, values):
        if known := _find_unit(given.get("code", given.get("name")), stored):
            dropped.pop(known["code"], None)
        elif "code" not in given:
            added.append(coerce_text(given.get("name")))

    pairs = [
        (code, name)
        for code, name in product(dropped, added)
        if is_corrected_spelling(dropped[code]["name"], name)
    ]
    uses = Counter(chain.from_iterable(pairs))
    return [(dropped[code], name) for code, name in pairs if uses[code] == uses[name] == 1]


def _complete_units(
    values: Sequence[object], cluster_code: str, first: date, defaults: RosterDefaults
) -> list[Entry]:
    stored = _list_entries(defaults.stored, "units")
    units = []
    for given in map(_read_entry, values):
        known = _find_unit(given.get("code", given.get("name")), stored)
        units.append({"from": first, **known, **given})

    names = [
        ListedUnit(coerce_text(unit.get("name")), coerce_text(unit.get("short_name")))
        for unit in units
    ]
    taken = {*defaults.taken_codes, *(coerce_text(unit.get("code")) for unit in (*stored, *units))}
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
    data: Mapping[str, Any],
    units: Sequence[Entry],
    first: date,
    last: date,
    defaults: RosterDefaults,
) -> list[Entry]:
    listed = [_read_entry(value) for value in coerce_list(data.get("offices"))]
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
    for given in map(_read_entry, coerce_list(roster.get("people"))):
        role = "leader" if "unit" in given else OBSERVER
        people.append({"role": role, **_refer_by_code(given, units)})

    listed_units = [person.get("unit") for person in people]
    bodies = units + _list_entries(roster, "outside")
    for person in _list_entries(defaults.stored, "people"):
        unit = person.get("unit")
        if unit not in listed_units and (unit is None or _find_unit(unit, bodies)):
            people.append(_end_with_unit(person, _find_unit(unit, units)))

    represented = [person.get("unit") for person in people]
    for unit in units:
        if unit.get("code") not in represented and unit.get("to") is None:
            name = defaults.name_representative(coerce_text(unit.get("short_name")))
            people.append({"name": name, "unit": unit.get("code"), "role": "leader"})
    return people


def _end_with_unit(person: Entry, unit: Entry) -> Entry:
    """Return a stored person with no day after the last one that the roster gives the unit."""
    last = unit.get("to")
    if not is_day(last):
        return person
    return person | {key: min(person[key], last) for key in ("from", "to") if key in person}
