"""Derive unique codes from officials' numbering: “2.a)”, “đ”, or “1.” again in each part.

Periods also get their codes from their names: “Quý III” is Q3, and “Tuần 12” is W12.
"""

import re
import unicodedata
from collections.abc import Iterator, Mapping
from copy import deepcopy
from typing import Any

from models.criteria.rules.settings import PERIODS
from models.shared.document_validation import coerce_list, coerce_mapping, coerce_text
from models.shared.text import fold_text

Data = Mapping[Any, Any]

_CODE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*")
_APART = re.compile(r"[^A-Za-z0-9_-]+")
TELEX = {"ă": "aw", "â": "aa", "ê": "ee", "ô": "oo", "ơ": "ow", "ư": "uw"}
_MARKED_VOWEL = re.compile(rf"(?<![^\W\d])[{''.join(TELEX)}](?![^\W\d])")
"""Such a letter that stands alone, and so numbers a row."""
SHORT = 3
"""The longest number that may recur in every part, such as 12, 6a or iii."""
LONGEST = 20


def assign_unique_codes(data: Any) -> Any:
    """Return the document with a unique code for each row and known codes for its periods.

    Usable codes are kept. Otherwise a row's code joins its group's code and its own number: “2.a)”
    in II is II.2.a. A number repeated within one group stays repeated, as it is a mistake.
    """
    if not isinstance(data, Mapping):
        return data
    data = _expand_parts(_standardize_period_codes(data))
    return expand_codes(data) if _needs_codes(data) else data


def expand_codes(data: Data) -> dict[str, Any]:
    """Return a copy in which every code joins the numbers of a row and its groups."""
    made = deepcopy(dict(data))
    named: dict[str, str] = {}
    seen: dict[str, tuple[str, str]] = {}
    for top in _iterate_top_nodes(made):
        old = _read_number(top)
        _assign_codes(top, "", "", seen)
        named.setdefault(old, str(top.get("code")))
    _update_references(made, named)
    return made


_QUARTER = re.compile(r"\bquy (iv|i{1,3}|[1-4])\b")
_MONTH = re.compile(r"\bthang (?:0?([1-9])|(1[0-2]))\b")
_WEEK = re.compile(r"\btuan (?:[a-z]+ )?0?([1-9]|[1-4][0-9]|5[0-3])\b")
_ROMAN = {"i": "1", "ii": "2", "iii": "3", "iv": "4"}


def _standardize_period_codes(data: Data) -> Data:
    """Return the document with the standard codes for its quarters, months and weeks."""
    periods = coerce_list(data.get("periods"))
    codes = [_derive_period_code(coerce_mapping(period)) for period in periods]
    if not any(codes):
        return data
    pairs = zip(periods, codes, strict=True)
    return {
        **data,
        "periods": [{**period, "code": code} if code else period for period, code in pairs],
    }


def _derive_period_code(period: Data) -> str:
    """Derive a period's standard code from its name; empty if it has one, or none is found.

    Weeks are often coded T1, T2 …, like months, so a week's name overrules its code.
    """
    name = fold_text(coerce_text(period.get("name_vi")))
    if match := _WEEK.match(name):
        return f"W{match[1]}"
    if coerce_text(period.get("code")) in PERIODS:
        return ""
    if match := _QUARTER.search(name):
        return f"Q{_ROMAN.get(match[1], match[1])}"
    match = _MONTH.search(name)
    return f"T{match[1] or match[2]}" if match else ""


def _expand_parts(data: Data) -> Data:
    """Return the document with each row that has `parts` turned into a group of them."""
    if not any(isinstance(node.get("parts"), list) for _, node in _iterate_rows(data)):
        return data
    made = deepcopy(dict(data))
    for _, node in list(_iterate_rows(made)):
        if isinstance(node, dict) and isinstance(node.get("parts"), list):
            _divide_row(node)
    return made


def _divide_row(node: dict[Any, Any]) -> None:
    """Turn a row's parts into children, which inherit its rule unless they override it."""
    shared = {key: value for key, value in node.items() if key not in _OF_THE_ROW}
    parts = [part for part in node.pop("parts") if isinstance(part, dict)]
    node["children"] = [
        {"code": f"{_read_number(node)}.{n}", "kind": "points", **shared, **part}
        for n, part in enumerate(parts, 1)
    ]
    for key in shared:
        del node[key]
    node["kind"] = "group"


_OF_THE_ROW = frozenset({"code", "name_vi", "name_en", "max", "parts"})


def _needs_codes(data: Data) -> bool:
    """Tell whether a number is no valid code, or a short one recurs in another group."""
    groups: dict[str, set[int]] = {}
    for parent, node in _iterate_rows(data):
        code = _read_number(node)
        if code and not _CODE.fullmatch(code):
            return True
        groups.setdefault(code, set()).add(id(parent))
    return any(len(parents) > 1 and 0 < len(code) <= SHORT for code, parents in groups.items())


def _read_number(node: Data) -> str:
    code = node.get("code")
    return "" if isinstance(code, bool) or not isinstance(code, str | int) else str(code).strip()


def _iterate_top_nodes(data: Data) -> Iterator[dict[Any, Any]]:
    for node in (*coerce_list(data.get("sections")), data.get("bonus"), data.get("deductions")):
        if isinstance(node, dict):
            yield node


def _iterate_children(node: Data) -> Iterator[dict[Any, Any]]:
    for child in (*coerce_list(node.get("children")), *coerce_list(node.get("items"))):
        if isinstance(child, dict):
            yield child


def _iterate_rows(data: Data) -> Iterator[tuple[Data, Data]]:
    waiting: list[tuple[Data, Data]] = [(data, node) for node in _iterate_top_nodes(data)]
    while waiting:
        parent, node = waiting.pop()
        yield parent, node
        waiting += [(node, child) for child in _iterate_children(node)]


def _assign_codes(
    node: dict[Any, Any], group: str, number: str, seen: dict[str, tuple[str, str]], place: int = 0
) -> None:
    """Give a row its code, and then those below it; `number` is its group's own."""
    given = _read_number(node)
    own = convert_to_code(given)
    if own:
        whole = not group or own.startswith(f"{group}.")
        wished = own if whole else f"{group}.{_strip_group_number(own, number)}"
        if len(wished) > LONGEST:
            wished = f"{group}.{place}"
        code = wished
        again = 2
        while code in seen and seen[code] != (group, given):
            code = f"{wished}-{again}"
            again = again + 1
        seen[code] = (group, given)
        node["code"] = code
    for index, child in enumerate(_iterate_children(node), 1):
        _assign_codes(child, str(node.get("code", "")), own, seen, index)


def convert_to_code(number: str) -> str:
    """Convert a number to the characters that a code may have: “2. b)” is 2.b, “đ” is dd."""
    letters = unicodedata.normalize("NFD", spell_as_code(number))
    bare = "".join(letter for letter in letters if not unicodedata.combining(letter))
    return _APART.sub(".", bare).strip("._-")


def spell_as_code(number: str) -> str:
    """Write “đ” and “ê” as in Telex, since “d” and “e” number the rows before them."""
    spelt = unicodedata.normalize("NFC", number).replace("đ", "dd").replace("Đ", "DD")
    return _MARKED_VOWEL.sub(lambda letter: TELEX[letter[0]], spelt)


def _strip_group_number(own: str, group: str) -> str:
    """Strip the group's number from a row's: 2.a in 2, and 6a in 6, both leave a."""
    more = own.removeprefix(group) if group else own
    if more.startswith("."):
        return more[1:]
    return more if more[:1].isalpha() and group[-1:].isdigit() else own


def rename_parts(data: Data, named: Mapping[str, str]) -> dict[str, Any]:
    """Return a copy whose periods and tie breakers refer to parts by these new codes."""
    made = deepcopy(dict(data))
    _update_references(made, named)
    return made


def _update_references(data: dict[Any, Any], named: Mapping[str, str]) -> None:
    """Update the references to renamed parts in tie breakers and periods, in place."""
    for breaker in coerce_list(coerce_mapping(data.get("ranking")).get("tie_breakers")):
        if isinstance(breaker, dict) and isinstance(breaker.get("section"), str):
            breaker["section"] = named.get(breaker["section"].strip(), breaker["section"])
    for period in coerce_list(data.get("periods")):
        if isinstance(period, dict) and isinstance(period.get("optional_sections"), list):
            period["optional_sections"] = [
                named.get(section, section) if isinstance(section, str) else section
                for section in period["optional_sections"]
            ]
