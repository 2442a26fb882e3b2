"""Safe reading and validation of YAML and JSON values, with faults located by their path."""

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from math import isfinite
from typing import Any

from models.shared.points import PLACES, strip_hidden_characters, strip_thousands_separators
from models.shared.text import has_hidden, says_something

# -- faults ---------------------------------------------------------------------------------------
# A fault holds only a code and values; the handlers word it.


Path = tuple[str | int, ...]


@dataclass(frozen=True, slots=True)
class Fault:
    """A validation error: its place in the document, its code and its message's parameters.

    `path` leads from the top of the document: ("sections", 0, "children", 2, "max"); a missing
    key is named by the path it would have. `params` may also hold `code`, the nearest criterion,
    group or entry around the fault that has one.
    """

    path: Path
    code: str
    params: Mapping[str, str]


def make_fault(path: Path, code: str, **params: object) -> Fault:
    """Build a fault with a known code, converting its parameters to text."""
    if code not in FAULT_CODES:
        raise ValueError(f"no such fault: {code}")
    return Fault(path, code, {name: str(value) for name, value in params.items()})


# The comments list each fault's params, apart from `code`.
FAULT_CODES = frozenset(
    {
        # the shape of the document
        "not_a_mapping",
        "not_a_list",
        "not_text",
        "not_a_number",  # value
        "not_whole",  # value
        "not_true_or_false",  # value
        "missing_key",  # key
        "unknown_key",  # key
        "repeated_parameter",  # key: stands both under params and beside it
        "unknown_choice",  # value, choices
        "text_empty",
        "text_too_long",  # limit
        "text_hidden",  # line breaks, direction marks, zero-width characters
        "bad_code",  # value: only letters A-Z, digits, point, hyphen, underscore
        "list_empty",
        "too_large",  # limit: values in the whole document
        "too_many_rows",  # count, limit
        "too_many_parts",  # count, limit
        "too_deep",  # limit: groups inside groups
        # numbers
        "negative",  # value
        "too_many_decimals",  # value
        "out_of_range",  # value, low, high
        "not_a_date",  # value
        "not_a_share",  # value: a fraction such as 2/3
        # the tree
        "duplicate_code",  # value
        "kind_not_here",  # kind
        "sum_differs",  # sum, max, difference: children of a group
        "base_differs",  # sum, max, difference: sections and scale.base_max
        "part_max_differs",  # max, scale
        "part_missing",  # max: the scale names points of a part that is not there
        "item_above_part",  # max, part
        "per_unit_above_max",  # per_unit, max
        "tier_max_differs",  # tier, max
        "tiers_not_descending",  # tier, above
        "duplicate_words",  # value
        "cap_below_points",  # cap, points
        "violation_above_max",  # points, max
        "highest_below_max",  # highest, max
        # references
        "unknown_evidence",  # value
        "evidence_not_sendable",  # required, but nothing listed could be sent by a unit
        "unknown_section",  # value
        "unknown_grade",  # value
        # settings
        "bands_not_descending",  # value, above
        "last_band_not_zero",  # value
        "weights_differ",  # sum
        "weights_missing",
        "trim_unused",  # value: a policy that leaves out no extremes, or knows itself when to
        "reason_always_needed",
        "explanation_always_heard",
        "own_unit_always_excluded",
        "period_always_scored",
        "unknown_period",  # value
        "no_periods_to_add",
    }
)


# -- document -------------------------------------------------------------------------------------
# Numbers may come as int, float or text; they become Decimals through their written form, so 7.5
# is exactly 7.5. Texts are kept in NFC.


_WRITTEN = re.compile(r"-?[0-9]{1,15}(?:[.,][0-9]{1,10})?")
_WHOLE_LIMIT = 10**15


def coerce_number(value: object) -> Decimal | None:
    """Convert `value` to an exact Decimal; None if it is no number, as for booleans and NaN."""
    if isinstance(value, bool):
        return None
    if isinstance(value, int):
        return Decimal(value) if abs(value) < _WHOLE_LIMIT else None
    if isinstance(value, float):
        return Decimal(str(value)) if isfinite(value) else None
    if isinstance(value, Decimal):
        return value if value.is_finite() else None
    if isinstance(value, str) and _WRITTEN.fullmatch(written := strip_thousands_separators(value)):
        return Decimal(written.replace(",", "."))
    return None


def coerce_mapping(value: object) -> Mapping[Any, Any]:
    """Return `value` if it is a mapping, else an empty one."""
    return value if isinstance(value, Mapping) else {}


def coerce_list(value: object) -> Sequence[Any]:
    """Return `value` if it is a list or tuple, else an empty tuple."""
    return value if isinstance(value, list | tuple) else ()


def coerce_text(value: object) -> str:
    """Return `value` trimmed and in NFC; empty if it is not a string."""
    return unicodedata.normalize("NFC", value.strip()) if isinstance(value, str) else ""


def read_number(data: Mapping[Any, Any], key: str) -> Decimal | None:
    """Return the number under `key`; None if it is missing, null or no number."""
    return coerce_number(data.get(key))


def read_setting(data: Mapping[Any, Any], key: str, default: Any) -> Any:
    """Return the value under `key`; `default` if it is missing or null."""
    value = data.get(key)
    return default if value is None else value


def read_texts(value: object) -> tuple[str, ...]:
    """Return the entries of a list as texts, in order."""
    return tuple(coerce_text(entry) for entry in coerce_list(value))


def read_translations(
    data: Mapping[Any, Any], vietnamese: str = "vi", english: str = "en"
) -> tuple[str, str]:
    """Return the Vietnamese and English texts; the English falls back to the Vietnamese."""
    vi = coerce_text(data.get(vietnamese))
    return vi, coerce_text(data.get(english)) or vi


Placed = tuple[Path, Mapping[Any, Any]]
"""A mapping inside a document, with its path."""


def iterate_mappings(data: Mapping[Any, Any], *keys: str) -> Iterator[Placed]:
    """Yield each mapping of the list under `keys`, with its path."""
    value: object = data
    for key in keys:
        value = coerce_mapping(value).get(key)
    for index, entry in enumerate(coerce_list(value)):
        if isinstance(entry, Mapping):
            yield (*keys, index), entry


def check_repeated_codes(entries: Sequence[Placed]) -> Iterator[Fault]:
    """Yield a fault for each entry that repeats an earlier entry's code."""
    seen = set()
    for path, entry in entries:
        code = coerce_text(entry.get("code"))
        if code and code in seen:
            yield make_fault((*path, "code"), "duplicate_code", value=code)
        seen.add(code)


# -- shapes ---------------------------------------------------------------------------------------
# A check takes the path of a value and the value, whatever it is, and yields faults; it never
# raises. Null counts as left out.


Check = Callable[[Path, object], Iterator[Fault]]

_CODE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*")
_SHARE = re.compile(r"([1-9][0-9]?)/([1-9][0-9]?)")
_SHOWN_DIGITS = 10**30


def abbreviate_value(value: object) -> str:
    """Shorten `value` for quoting in a fault; containers and huge numbers become an ellipsis."""
    if isinstance(value, str):
        return strip_hidden_characters(value)
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, int):
        return str(value) if abs(value) < _SHOWN_DIGITS else "…"
    return strip_hidden_characters(str(value)) if isinstance(value, float | Decimal) else "…"


def accept_anything(_path: Path, _value: object) -> Iterator[Fault]:
    """Accept any value: it is only for human readers, or is checked elsewhere."""
    return iter(())


def expect_text(limit: int) -> Check:
    """Build a check for one line of 1 to `limit` characters."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        if not isinstance(value, str):
            yield make_fault(path, "not_text")
        elif not value.strip():
            yield make_fault(path, "text_empty")
        elif len(coerce_text(value)) > limit:
            yield make_fault(path, "text_too_long", limit=limit)
        elif has_hidden(value.strip()):
            yield make_fault(path, "text_hidden")
        elif not says_something(value):
            yield make_fault(path, "text_empty")

    return check


def expect_code(limit: int) -> Check:
    """Build a check for an identifier of ASCII letters, digits, `.`, `-` and `_`."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        if not isinstance(value, str):
            yield make_fault(path, "not_text")
        elif len(value) > limit:
            yield make_fault(path, "text_too_long", limit=limit)
        elif not _CODE.fullmatch(value):
            yield make_fault(path, "bad_code", value=abbreviate_value(value))

    return check


def expect_choice(options: Iterable[str]) -> Check:
    """Build a check for one of the given options."""
    known = sorted(options)

    def check(path: Path, value: object) -> Iterator[Fault]:
        if value not in known:
            yield make_fault(
                path, "unknown_choice", value=abbreviate_value(value), choices=", ".join(known)
            )

    return check


def expect_amount(low: Decimal, high: Decimal, places: int = PLACES) -> Check:
    """Build a check for a number from `low` to `high` with at most `places` decimals."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        number = coerce_number(value)
        if number is None:
            yield make_fault(path, "not_a_number", value=abbreviate_value(value))
        elif number < 0 <= low:
            yield make_fault(path, "negative", value=abbreviate_value(value))
        elif not low <= number <= high:
            yield make_fault(
                path, "out_of_range", value=abbreviate_value(value), low=low, high=high
            )
        elif number.scaleb(places) % 1:
            yield make_fault(path, "too_many_decimals", value=abbreviate_value(value))

    return check


def expect_integer(low: int, high: int) -> Check:
    """Build a check for an integer from `low` to `high`."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        if isinstance(value, bool) or not isinstance(value, int):
            yield make_fault(path, "not_whole", value=abbreviate_value(value))
        elif not low <= value <= high:
            yield make_fault(
                path, "out_of_range", value=abbreviate_value(value), low=low, high=high
            )

    return check


def check_flag(path: Path, value: object) -> Iterator[Fault]:
    """Check that a value is true or false."""
    if not isinstance(value, bool):
        yield make_fault(path, "not_true_or_false", value=abbreviate_value(value))


def check_share(path: Path, value: object) -> Iterator[Fault]:
    """Check that a value is a written fraction of at most 1, such as "2/3"."""
    written = _SHARE.fullmatch(value) if isinstance(value, str) else None
    if written is None or int(written[1]) > int(written[2]):
        yield make_fault(path, "not_a_share", value=abbreviate_value(value))


def expect_list(check_entry: Check, least: int = 0) -> Check:
    """Build a check for a list of at least `least` values that all pass `check_entry`."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        if not isinstance(value, list | tuple):
            yield make_fault(path, "not_a_list")
            return
        if len(value) < least:
            yield make_fault(path, "list_empty")
        for index, entry in enumerate(value):
            yield from check_entry((*path, index), entry)

    return check


def expect_mapping(key: Check, check_entry: Check) -> Check:
    """Build a check for a mapping with free keys, such as the codes of the evidence types."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        if not isinstance(value, Mapping):
            yield make_fault(path, "not_a_mapping")
            return
        for name, entry in value.items():
            place = (*path, name if isinstance(name, str) else abbreviate_value(name))
            yield from key(place, name)
            yield from check_entry(place, entry)

    return check


def expect_record(required: Mapping[str, Check], optional: Mapping[str, Check]) -> Check:
    """Build a check for a mapping that has all required keys and no unknown ones."""
    known = {**required, **optional}

    def check(path: Path, value: object) -> Iterator[Fault]:
        if not isinstance(value, Mapping):
            yield make_fault(path, "not_a_mapping")
            return
        for name in required:
            if value.get(name) is None:
                yield make_fault((*path, name), "missing_key", key=name)
        for name, entry in value.items():
            if not isinstance(name, str) or name not in known:
                yield make_fault(
                    (*path, abbreviate_value(name)), "unknown_key", key=abbreviate_value(name)
                )
            elif entry is not None:
                yield from known[name]((*path, name), entry)

    return check


def get_at_path(data: Any, path: tuple[Any, ...]) -> Any:
    """Return the value under these keys of nested mappings, or None."""
    for step in path:
        data = coerce_mapping(data).get(step)
    return data
