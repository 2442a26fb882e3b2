"""Somebody's own file as the page shows it: its cells, and what each column and row is read as.

A criteria table, a filled sheet and a list of units are all checked on this grid. Its form sends
only what was changed: a control that is left alone is empty.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from handlers.toolkit.layout import Status

CELL_SHOWN, GLIMPSE = 200, 40
"""Characters that are shown of a cell, and of one that does not bear on the points."""
_CONTROL = re.compile(
    r"(role|kind|points|price|times|terms|bonus|proviso|keep|takes|gives)\.[0-9.,]+"
    r"|rule\..+|start|table|takes|gives|total"
)
Look = Literal["", "heading", "part", "group", "unused", "skipped"]
Options = tuple[tuple[str, str], ...]


@dataclass(frozen=True, slots=True)
class GridControl:
    """A choice among `options`, as (value, label), or else an input. It shows `present`."""

    key: str
    label: str
    present: str = ""
    options: Options = ()
    is_text: bool = False
    """Its content is edited in place and sent with the form, changed or not."""


@dataclass(frozen=True, slots=True)
class Fix:
    """A button that gives the control `key` a value; without one it leads to that control."""

    label: str
    key: str
    value: str = ""
    is_shared: bool = False
    """It answers several rows at once."""


@dataclass(frozen=True, slots=True)
class GridQuestion:
    """Something that is open, with its remedies. None of them is preselected."""

    text: str
    fixes: tuple[Fix, ...] = ()


@dataclass(frozen=True, slots=True)
class FileCell:
    """A cell of the file. `remark` follows its text; the tone says whether all is well with it."""

    text: str
    role: Literal["", "name", "number", "points", "ignored", "rule"] = ""
    remark: str = ""
    tone: Literal["", "good", "waiting", "bad"] = ""
    control: GridControl | None = None
    span: int = 1
    note: str = ""
    """Words from a folded column that belong to this cell."""
    question: GridQuestion | None = None
    fixes: tuple[Fix, ...] = ()
    """Other readings of a row that is not open."""


@dataclass(frozen=True, slots=True)
class GridRow:
    """A row of the file behind the choice of its kind."""

    kind: GridControl | None
    cells: tuple[FileCell, ...]
    look: Look = ""
    depth: int = 0
    attention: Literal["", "open", "related"] = ""
    """A phone shows first the open rows, and those that are needed to judge them."""


@dataclass(frozen=True, slots=True)
class Section:
    """Rows that share their columns. A column's label is its heading, or else a sample of it."""

    columns: tuple[GridControl, ...]
    rows: tuple[GridRow, ...]
    folded: tuple[GridControl, ...] = ()
    """The columns that take no room: the empty ones, and those that bear on no sum."""
    last_title: str = ""
    """The heading of a last column that the file does not have."""


@dataclass(frozen=True, slots=True)
class FileGrid:
    """The grid, below what its sums show and the `controls` that concern the whole file."""

    status: Status
    hint: str
    sections: tuple[Section, ...]
    summary: str
    questions: tuple[GridQuestion, ...] = ()
    controls: tuple[GridControl, ...] = ()
    is_compact: bool = False
    """It is laid out to show many rows, and on a phone the open ones first."""
    is_open: bool = False


def offer_choice(key: str, label: str, present: str, labels: Mapping[str, str]) -> GridControl:
    """Return a control that shows `present`, and offers each other value of `labels`."""
    options = tuple((str(value), str(words)) for value, words in labels.items() if words != present)
    return GridControl(key, str(label), str(present), options)


def list_changes(filled: Mapping[str, str]) -> list[tuple[str, str]]:
    """Return the controls of a submitted grid that were changed, with their new values."""
    key, _, value = filled.get("fix", "").partition("=")
    changes = (*filled.items(), (key, value))
    return [(key, value) for key, value in changes if value and _CONTROL.fullmatch(key)]


def shorten_cell(text: str, limit: int = CELL_SHOWN) -> str:
    """Cut a cell's text to what is needed to recognise it."""
    line = " ".join(text.split())
    return line if len(line) <= limit else line[:limit].rsplit(" ", 1)[0] + "…"


def name_columns(rows: Sequence[Sequence[str]]) -> dict[int, str]:
    """Name each column that holds anything by its first filled cell."""
    names: dict[int, str] = {}
    for cells in sorted(rows, key=lambda cells: sum(map(bool, cells)) == 1):
        for at, cell in enumerate(cells):
            if cell.strip():
                names.setdefault(at, shorten_cell(cell, GLIMPSE))
    return dict(sorted(names.items()))
