"""What an imported file held besides the criteria: its own sums, and whatever was not used.

The document keeps this under the optional key `source`; a heading keeps the subtotal that the file
gave it as `stated_max`. Neither has any effect on scores.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import Any

from models.shared.document_validation import (
    Fault,
    Path,
    abbreviate_value,
    coerce_list,
    coerce_mapping,
    coerce_number,
    coerce_text,
    expect_choice,
    expect_integer,
    expect_list,
    expect_record,
    make_fault,
    read_number,
)
from models.shared.points import ZERO

Data = Mapping[str, Any]

MOST_UNUSED = 2000
LONGEST_TEXT = 1000


class UnusedKind(StrEnum):
    """What was left out. A note's words stand in the name of the row above it."""

    ROW = "row"
    HIDDEN_ROW = "hidden_row"
    NUMBER = "number"
    COLUMN = "column"
    PARAGRAPH = "paragraph"
    TABLE = "table"
    HIDDEN_SHEET = "hidden_sheet"
    NOTE = "note"
    PRICE = "price"  # the file does not say how it counts, so its item is scored freely
    DEDUCTION = "deduction"
    PAGE = "page"
    OPEN = "open"  # the table was taken before the question about this row was answered
    POSSIBLE_SUM = "possible_sum"  # likewise, and the row counts as an item


@dataclass(frozen=True, slots=True)
class Unused:
    """Something in the file that no score depends on.

    `after` is the code of the heading or item that it follows or stands in; empty above the first.
    `number` is a row's own numbering, such as "2.a".
    """

    kind: UnusedKind
    text: str
    after: str = ""
    number: str = ""
    points: Decimal | None = None


@dataclass(frozen=True, slots=True)
class StatedSum:
    """A sum that the file states, beside what the table adds up to. The total has no code."""

    code: str
    stated: Decimal
    actual: Decimal


def check_quoted_number(path: Path, value: object) -> Iterator[Fault]:
    """Check a number quoted from a file, where it may be of any size."""
    if coerce_number(value) is None:
        yield make_fault(path, "not_a_number", value=abbreviate_value(value))


def _check_text(path: Path, value: object) -> Iterator[Fault]:
    if not isinstance(value, str):
        yield make_fault(path, "not_text")
    elif len(value) > LONGEST_TEXT:
        yield make_fault(path, "text_too_long", limit=LONGEST_TEXT)


_UNUSED = expect_record(
    {"kind": expect_choice(UnusedKind)},
    {
        "text": _check_text,
        "after": _check_text,
        "number": _check_text,
        "points": check_quoted_number,
    },
)
SOURCE = expect_record(
    {},
    {
        "file": _check_text,
        "total": check_quoted_number,
        "unused": expect_list(_UNUSED),
        "more": expect_integer(0, 10**9),
    },
)


def write_source(file: str, total: Decimal | None, unused: Sequence[Unused]) -> dict[str, Any]:
    """Build the value of `source`; entries beyond MOST_UNUSED are only counted, as `more`."""
    return {
        "file": _clean_line(file),
        "total": write_number(total),
        "unused": [write_unused(unused_row) for unused_row in unused[:MOST_UNUSED]],
        "more": len(unused[MOST_UNUSED:]),
    }


def write_unused(entry: Unused) -> dict[str, Any]:
    """Build one entry of `source.unused`."""
    values = {
        "kind": entry.kind.value,
        "text": _clean_line(entry.text),
        "after": entry.after,
        "number": _clean_line(entry.number),
        "points": write_number(entry.points),
    }
    return {key: value for key, value in values.items() if value not in (None, "")}


def write_number(value: Decimal | None) -> int | float | None:
    """Convert a Decimal to an int or float for JSON and YAML."""
    if value is None:
        return None
    return int(value) if coerce_number(int(value)) == value else float(value)


def _clean_line(words: str) -> str:
    line = "".join(filter(str.isprintable, " ".join(words.split())))
    return line if len(line) <= LONGEST_TEXT else line[: LONGEST_TEXT - 1] + "…"


def read_unused(data: Data) -> list[Unused]:
    """List everything that a table's file held and no score depends on, notes included."""
    return [
        Unused(
            UnusedKind(entry["kind"]),
            coerce_text(entry.get("text")),
            coerce_text(entry.get("after")),
            coerce_text(entry.get("number")),
            read_number(entry, "points"),
        )
        for entry in coerce_list(coerce_mapping(data.get("source")).get("unused"))
    ]


def list_stated_sums(data: Data) -> list[StatedSum]:
    """List the file's total, then its subtotals, each with the table's present sum."""
    total = read_number(coerce_mapping(data.get("source")), "total")
    base = read_number(data["scale"], "base_max") or ZERO
    subtotals = list(_list_subtotals(data["sections"]))
    return subtotals if total is None else [StatedSum("", total, base), *subtotals]


def _list_subtotals(nodes: Sequence[Data]) -> Iterator[StatedSum]:
    for node in nodes:
        if (stated := read_number(node, "stated_max")) is not None:
            yield StatedSum(node["code"], stated, read_number(node, "max") or ZERO)
        yield from _list_subtotals(coerce_list(node.get("children")))
