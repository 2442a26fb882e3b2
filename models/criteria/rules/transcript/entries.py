"""Change the finished entries of a criteria document: their codes, ceilings and kinds."""

import re
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from itertools import count
from typing import Any

from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.numbering import LONGEST, expand_codes
from models.criteria.rules.transcript.scoring import (
    convert_to_document_number,
    find_points,
    shorten_text,
)
from models.criteria.rules.transcript.wording import find_total_limit, note_loss

NAME_AT_MOST = 1000
IMPORTED = "bang-tieu-chi-"
"""How the id of an imported table began, as long as the direction of a price could be guessed."""

Entry = dict[str, Any]


def list_siblings(data: Entry) -> Iterator[list[Entry]]:
    """Yield the parts of a document, then the entries inside each heading."""
    waiting = [[*data["sections"], *(data[key] for key in ("bonus", "deductions") if key in data)]]
    while waiting:
        entries = waiting.pop()
        yield entries
        waiting += filter(None, (entry.get("children") or entry.get("items") for entry in entries))


def assign_codes(data: Entry) -> Entry:
    """Make codes of the file's own numbers; where these grow too long, count the rows instead."""
    for entries in list_siblings(data):
        taken = {entry["code"] for entry in entries}
        seen = Counter[str]()
        free = (number for number in map(str, count(1)) if number not in taken)
        for entry in entries:
            number = entry["code"] if re.search(r"[A-Za-z0-9đĐăâê]", entry["code"]) else next(free)
            seen[number] += 1
            entry["code"] = number if seen[number] == 1 else f"{number}-{seen[number]}"
    made = expand_codes(data)
    codes = [entry["code"] for entries in list_siblings(made) for entry in entries]
    if len(set(codes)) == len(codes) and all(len(code) <= LONGEST for code in codes):
        return made
    for entries in list_siblings(data):
        for place, entry in enumerate(entries, 1):
            entry["code"] = str(place)
    return expand_codes(data)


def write_ceiling(points: Decimal, entry: Entry) -> Entry:
    """Cap a group. Its name says so, because every screen and paper shows the name."""
    name = entry["name_vi"]
    most = convert_to_document_number(points)
    suffix = "" if find_total_limit(name) else f" (tối đa {most:g} điểm)".replace(".", ",")
    return {
        "max": most,
        "ceiling": True,
        "name_vi": shorten_text(name, NAME_AT_MOST - len(suffix)) + suffix,
    }


def convert_deduction(entry: Entry) -> Entry:
    """Turn a priced deduction, or a group of them, into a row without standard points."""
    row = {key: entry[key] for key in entry.keys() - {"max", "ceiling", "per_unit", "every"}}
    if "children" in entry:
        limit = {"taken_max": entry["max"]} if entry["max"] else {}
        return {
            **row,
            "max": 0,
            **limit,
            "children": list(map(convert_deduction, row["children"])),
        }
    loss = {
        "code": "v1",
        "vi": shorten_text(note_loss(entry["name_vi"])),
        "points": entry["per_unit"],
    }
    loss |= {new: entry[old] for old, new in (("max", "cap"), ("every", "every")) if old in entry}
    return {**row, "kind": RuleKind.SUBTRACT.value, "max": 0, "violations": [loss]}


def add_zero_level(entry: Entry) -> Entry:
    """End a standard item's levels with 0 points, so that a unit that reached none can answer."""
    tiers = entry.get("tiers")
    if entry["kind"] != RuleKind.TIERED or not tiers or not Decimal(tiers[-1]["points"]):
        return entry
    # Beside “Không có vi phạm”, a bare “Không có” would read as the best level.
    has_denial = any("không" in tier["vi"].lower() for tier in tiers)
    name = "Ngoài các mức trên" if has_denial else "Không có"
    return {**entry, "tiers": [*tiers, {"vi": name, "points": 0}]}


def convert_bonus(entry: Entry) -> Entry:
    """Turn a bonus with a limit, or a group of them, into a row with standard points."""
    if "children" in entry:
        return {**entry, "children": list(map(convert_bonus, entry["children"]))}
    if "tiers" in entry:
        return add_zero_level({**entry, "kind": RuleKind.TIERED.value})
    if "per_unit" not in entry:
        return {**entry, "kind": RuleKind.POINTS.value}
    return {**entry, "kind": RuleKind.COUNT.value}


def remove_rule(entry: Entry) -> Entry:
    """Let an item be scored freely, in place; its rule stays in its words."""

    def write(points: float) -> str:
        return f"{points:g} điểm".replace(".", ",")

    words = []
    for tier in entry.pop("tiers", ()):
        worth = write(tier["points"])
        words.append(tier["vi"] if tier["vi"].endswith(f" {worth}") else f"{tier['vi']}: {worth}")
    for loss in entry.pop("violations", ()):
        is_priced = find_points(loss["vi"])
        words.append(loss["vi"] if is_priced else f"{loss['vi']}: trừ {write(loss['points'])}")
    price = {**entry.pop("params", {}), **entry}.get("per_unit")
    if price and price != entry.get("max") and not find_points(entry["name_vi"]):
        words.append(f"{write(price)}/lần")
    for key in ("per_unit", "every", "target", "unit"):
        entry.pop(key, None)
    if missing := [rule for rule in words if rule not in entry["name_vi"]]:
        entry["name_vi"] = shorten_text(f"{entry['name_vi']} ({'; '.join(missing)})", NAME_AT_MOST)
    entry["kind"] = entry["kind"] if entry["kind"] in ADDED else RuleKind.POINTS.value
    return entry
