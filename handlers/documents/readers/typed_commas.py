"""Mends the rows of a hand-typed CSV file in which a comma of the text has divided a cell."""

import re
from collections.abc import Sequence
from itertools import pairwise

from models.criteria.rules.transcript.structure.columns import Columns, get_cell
from models.criteria.rules.transcript.wording import parse_cell_points

_WORD = re.compile(r"[^\W\d_]{2}")


def rejoin_rows(
    rows: Sequence[Sequence[str]], columns: Columns, width: int, text: str
) -> list[list[str]]:
    """Mend the rows that were parsed from `text`, each by its own line."""
    lines = {_squeeze(line): line for line in text.splitlines()}
    return [
        _rejoin_cells(row, columns, width, lines.get(_squeeze(",".join(row)), "")) for row in rows
    ]


def _squeeze(line: str) -> str:
    """Remove what parsing drops, so that a row and its line compare equal."""
    return re.sub(r'[\s"]', "", line)


def _rejoin_cells(row: Sequence[str], columns: Columns, width: int, typed: str) -> list[str]:
    """Join a row's cells at the commas that are text, until it fits headings of this `width`.

    `typed` is the row's line: only a comma before a space can be text.
    """
    cells = list(row)
    while True:
        places = _list_doubtful_commas(cells, columns, width, typed)
        at = next((at for at in places if _is_one_text(cells[at], cells[at + 1], typed)), None)
        if at is None:
            return cells
        cells[at : at + 2] = [f"{cells[at]}, {cells[at + 1]}"]


def _list_doubtful_commas(cells: Sequence[str], columns: Columns, width: int, typed: str) -> range:
    """Return the cells whose comma may have pushed the points aside, or made the row too long."""
    points = columns.points
    if points is None:
        return range(0)

    is_too_long = len(cells) > width
    if not _is_text(get_cell(cells, points)):
        return range(points + 1, len(cells) - 1) if is_too_long else range(0)

    # In a row of the right length, a space proves nothing if every separator has one.
    pairs = pairwise(cells[points:])
    has_later_points = any(
        parse_cell_points(cell) and f"{left},{cell}" in typed for left, cell in pairs
    )
    is_shifted = is_too_long or has_later_points
    return range(min(columns.texts, default=0), points) if is_shifted else range(0)


def _is_one_text(left: str, right: str, typed: str) -> bool:
    return _is_text(left) and _is_text(right) and f"{left}, {right}" in typed


def _is_text(cell: str) -> bool:
    return _WORD.search(cell) is not None and parse_cell_points(cell) is None
