"""Small parts from which the year's screens are composed."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Literal

from markupsafe import Markup

from handlers.toolkit.layout import Entry, Figure
from handlers.toolkit.screen import Button, Rows

Absent = Literal[False, "", 0] | None


def collect[Part](*parts: Part | Absent) -> tuple[Part, ...]:
    """Return the parts that are present, so that one can be written as `condition and part`."""
    return tuple(part for part in parts if part)


def make_rows(*rows: Button | tuple[Button, ...] | Absent) -> Rows:
    """Return the rows that are present; a single button is a row of its own."""
    return tuple((row,) if isinstance(row, Button) else row for row in rows if row)


def join_parts(*parts: str | Absent) -> Markup:
    """Join the parts of a line that are present, with a dot between them."""
    return Markup(" · ").join(collect(*parts))


def count_units(done: int, total: int, what: str) -> Figure:
    """Return a figure such as “6/8 units have signed”."""
    return Figure(str(done), Markup("/{} {}").format(total, what))


def list_warnings(sentences: Iterable[str], action: str = "", to: str = "") -> tuple[Entry, ...]:
    """Return a row for each warning; the last one leads to the repair that they share."""
    labels = [sentence.removeprefix("⚠️ ") for sentence in sentences if sentence]
    return (
        *(Entry(label, warns=True) for label in labels[:-1]),
        *(Entry(label, to=to, action=action, short=action, warns=True) for label in labels[-1:]),
    )


def group(heading: str, entries: Iterable[Entry]) -> tuple[Entry, ...]:
    """Return the rows under a heading; without rows there is no heading."""
    rows = tuple(entries)
    return (replace(rows[0], heading=heading), *rows[1:]) if rows else ()
