"""Lay a column that was pasted into a worksheet on its rows, from the cursor down."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import groupby, pairwise, takewhile
from typing import NamedTuple

from handlers.toolkit.grid import Cell, Edit, Paste, Row

ITEM_LINE = ""
"""Names a value that stands at the item itself, and so may be its result or its points."""
_AUTOMATIC = "automatic"
"""Names a count that the program fills in itself."""
_FIGURE = re.compile(r"[-+–]?[0-9][0-9.,/]* ?%?")
_AMOUNT = re.compile(r"[0-9]{1,9}(?:[.,][0-9]{1,9})?")

Placed = dict[str, dict[str, str]]
"""Values by the keys of their rows, and then by the names of their cells or by ITEM_LINE."""
_Line = tuple[Row, str | None]
"""A row and the name of one of its values; None where the line must be empty."""


class _Figure(NamedTuple):
    row: Row
    amount: Decimal


def fit_figures(rows: Sequence[Row], paste: Paste, columns: int = 1) -> list[Edit]:
    """Give each item one figure of the first column; no edits unless all of them fit."""
    if not 0 < len(paste.columns) <= columns:
        return []
    figures = "\t".join(paste.columns[0]).rstrip().split("\t")
    start = _find_cursor(rows, paste)
    items = [row for row in rows[start:] if not row.is_heading][: len(figures)]
    fits = (
        len(items) == len(figures)
        and all(map(_FIGURE.fullmatch, figures))
        and all(paste.cell in row.cells for row in items)
        and not rows[start].is_heading
        and not _may_hold_subtotals(rows, start, figures)
    )
    pairs = zip(items, figures, strict=True) if fits else ()
    return [Edit(row.key, {paste.cell: figure}) for row, figure in pairs]


def _find_cursor(rows: Sequence[Row], paste: Paste) -> int:
    return [row.key for row in rows].index(paste.key)


def _count_headings_above(rows: Sequence[Row], start: int) -> int:
    return len(list(takewhile(lambda row: row.is_heading, reversed(rows[:start]))))


def has_subtotals(rows: Sequence[Row], paste: Paste) -> bool:
    """Say whether a lone column seems to have a figure for each heading too."""
    is_lone = len(paste.columns) == 1
    return is_lone and _may_hold_subtotals(rows, _find_cursor(rows, paste), paste.columns[0])


def _may_hold_subtotals(rows: Sequence[Row], start: int, cells: Sequence[str]) -> bool:
    """Say whether most headings would get the sum of the items below them, or of those above."""
    amounts = [Decimal(x.replace(",", ".") if _AMOUNT.fullmatch(x) else 0) for x in cells]
    for first in range(start - _count_headings_above(rows, start), start + 1):
        laid = map(_Figure, rows[first:], amounts, strict=False)
        runs = [list(run) for _, run in groupby(laid, lambda figure: figure.row.is_heading)]
        runs = runs if rows[first].is_heading else [[], *runs]
        pairs = list(pairwise(runs))
        above = [(heads[-1], _select_own(heads[-1], items)) for heads, items in pairs[::2] if heads]
        below = [(heads[0], items) for items, heads in pairs[1::2]]
        if _add_up(above) or _add_up(below):
            return True
    return False


def _select_own(heading: _Figure, items: list[_Figure]) -> list[_Figure]:
    """Leave out the items that follow a group without being in it, such as I.4 after I.3.2."""
    own = [item for item in items if item.row.code.startswith(f"{heading.row.code}.")]
    return own or items


def _add_up(sums: Sequence[tuple[_Figure, list[_Figure]]]) -> bool:
    """Say whether most sums are right. One that repeats a single item proves nothing."""
    hits = [0 < total.amount == sum(x.amount for x in items) for total, items in sums if items[1:]]
    return 2 * sum(hits) > len(hits)


def place_column(
    rows: Sequence[Row],
    paste: Paste,
    cells: Sequence[str],
    can_take: Callable[[str, Mapping[str, str]], bool],
) -> Placed:
    """Place a column that may have gaps; nothing unless each row `can_take` its values.

    Her file may have an empty line for each heading, and a line for each count of an item.
    """
    start = _find_cursor(rows, paste)
    counts = [name for _, name in _list_counts(rows[start]) if name != _AUTOMATIC]
    own_counts = counts[counts.index(paste.cell) :] if paste.cell in counts else []
    if len(cells) <= len(own_counts):
        placed = {paste.key: dict(zip(own_counts, cells, strict=False))}
        return placed if can_take(paste.key, placed[paste.key]) else {}

    fitting = []
    for lines in _list_layouts(rows, start, cells):
        placed = _lay_cells(lines, cells)
        if placed and all(can_take(key, values) for key, values in placed.items()):
            if len(lines) == len(cells):
                return placed
            fitting.append(placed)
    # Where a line may be a count or the next item, only the column's length could have told.
    has_counts = any(
        values.keys() - {ITEM_LINE} for placed in fitting for values in placed.values()
    )
    return fitting[0] if fitting and not (has_counts and fitting[1:]) else {}


def _list_counts(row: Row) -> list[tuple[Row, str]]:
    return [(row, cell.name if isinstance(cell, Cell) else _AUTOMATIC) for _, cell in row.below]


def _list_layouts(rows: Sequence[Row], start: int, cells: Sequence[str]) -> Iterator[list[_Line]]:
    """Yield the lines that a column may stand for, the likeliest first."""
    if not all(cells):
        # A heading has no cell to click, so a column copied from its top begins above the cursor.
        empty = len(list(takewhile(lambda cell: not cell, cells)))
        top = start - min(empty, _count_headings_above(rows, start))
        lines: list[_Line] = [(row, None if row.is_heading else ITEM_LINE) for row in rows[top:]]
        yield lines
        yield [each for line in lines for each in (line, *_list_counts(line[0]))]
    if not _may_hold_subtotals(rows, start, cells):
        yield [(row, ITEM_LINE) for row in rows[start:] if not row.is_heading]


def _lay_cells(lines: Sequence[_Line], cells: Sequence[str]) -> Placed:
    """Return the values by their lines; nothing if one of them has no place."""
    placed: Placed = {}
    for (row, name), cell in zip(lines, cells, strict=False):
        if not cell or name == _AUTOMATIC:
            continue
        if name is None:
            return {}
        placed.setdefault(row.key, {})[name] = cell
    # Below an empty line, words may sign the sheet.
    below = cells[len(lines) :]
    return {} if any(below[:1]) or re.search("[0-9]", "".join(below)) else placed
