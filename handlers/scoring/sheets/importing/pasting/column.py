"""Read a column of points that was pasted without the names of its rows.

Only their order says whose the figures are, so they are taken all together or not at all.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from decimal import Decimal
from itertools import pairwise

from handlers.scoring.sheets.importing.pasting.rows import FIGURE, read_amount
from models.criteria.rules.items import compute_item_points, read_points
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import CriteriaTable, Group, Item, walk_tree
from models.scoring.refusals import (
    ColumnDoesNotFit,
    ColumnOutOfPlace,
    ColumnTotalDiffers,
    NotOwnColumn,
)
from models.scoring.rules.column_headings import (
    mentions_self_scores,
    names_other_column,
)
from models.scoring.rules.criterion_names import is_moved
from models.scoring.rules.filled_table import FilledTable
from models.scoring.rules.totals_only import WHOLE
from models.shared.points import ZERO
from models.shared.refusals import Refusal

_LONGEST_HEADING = 40
_LONGEST_GREETING = 150
_DASHES = ("-", "–", "—")
"""Excel's accounting format shows 0 as a dash."""
_ROW_OF_TABLE = re.compile(r"\t|=|\s(?!20[0-9]{2}$)[0-9][0-9.,]*$")
"""A line that is no greeting, since it has cells or gives a figure."""

Row = Group | Item


def split_column(text: str) -> list[str]:
    """Return the cells of a text that has only figures between a few words; else none."""
    return _split_off_words(text)[1]


def find_words_above(text: str) -> str:
    """Return the heading or greeting above a column."""
    return _split_off_words(text)[0]


def _split_off_words(text: str) -> tuple[str, list[str], str]:
    """Return the heading or greeting above a column, its cells, and the thanks below it."""
    has_lines = "\n" in text
    cells = [line.strip() for line in text.splitlines()] if has_lines else text.split()
    cells = ["0" if has_lines and cell in _DASHES else cell for cell in cells]
    places = [at for at, cell in enumerate(cells) if FIGURE.fullmatch(cell)]
    if not places:
        return "", [], ""

    above = cells[: places[0]]
    column = cells[places[0] : places[-1] + 1]
    below = cells[places[-1] + 1 :]
    words = ("\n" if has_lines else " ").join(filter(None, above))
    thanks = "\n".join(filter(None, below))
    is_heading = len(words) <= _LONGEST_HEADING and mentions_self_scores(words)
    may_open = not words or is_heading or (has_lines and _is_greeting(above))
    may_close = not thanks or (has_lines and _is_greeting(below) and not re.search("[0-9]", thanks))
    if may_open and may_close and all(map(FIGURE.fullmatch, filter(None, column))):
        return words, column, thanks
    return "", [], ""


def _is_greeting(lines: Sequence[str]) -> bool:
    is_short = len("\n".join(filter(None, lines))) <= _LONGEST_GREETING
    return is_short and not any(map(_ROW_OF_TABLE.search, lines))


def read_pasted_column(text: str, table: CriteriaTable) -> FilledTable:
    """Read a text as her column. Raises NotOwnColumn, and what `read_column` raises."""
    above, cells, below = _split_off_words(text)
    for words in (above, below):
        if names_other_column(words, table.year):
            raise NotOwnColumn(" ".join(words.split()))
    return read_column(cells, table)


def read_column(cells: Sequence[str], table: CriteriaTable) -> FilledTable:
    """Give each item its figure. Raises ColumnDoesNotFit, ColumnOutOfPlace, ColumnTotalDiffers."""
    try:
        return _read_without_gaps(cells, table)
    except ColumnDoesNotFit, ColumnOutOfPlace, ColumnTotalDiffers:
        if filled := _read_with_gaps(cells, table):
            return filled
        raise


def _read_without_gaps(cells: Sequence[str], table: CriteriaTable) -> FilledTable:
    """Read a column that has a figure for each row, whatever empty lines stand between them."""
    figures = list(filter(None, cells))
    refusal: Refusal = ColumnDoesNotFit(len(figures), len(table.standard_codes))
    readings = []
    with_wrong_total = []
    for rows in _list_row_orders(table):
        has_total = len(figures) == len(rows) + 1
        if len(figures) != len(rows) and not has_total:
            continue
        pairs = list(zip(rows, figures, strict=False))
        try:
            filled = _read_rows(pairs, figures[-1] if has_total else "")
            _check_empty_cells(pairs, cells, table)
        except ColumnOutOfPlace as misfit:
            refusal = misfit if len(figures) == len(table.standard_codes) else refusal
            continue

        if _adds_up(filled, table):
            readings.append(filled)
        elif not _may_be_total(filled.totals[WHOLE], table):
            continue
        elif any(isinstance(row, Group) for row in rows):
            with_wrong_total.append(filled)  # the subtotals vouch for each figure's place
        else:
            refusal = ColumnTotalDiffers(filled.totals[WHOLE], _add_up(filled, table))

    if only := _find_only_reading(readings or with_wrong_total):
        return only
    raise refusal


def _read_with_gaps(cells: Sequence[str], table: CriteriaTable) -> FilledTable | None:
    """Read each empty line as an empty cell; None unless exactly one reading fits.

    A chat strips the empty lines at both ends, so the column may begin and end at any row.
    """
    places = [at for at, cell in enumerate(cells) if cell]
    steps = {below - above for above, below in pairwise(places)}
    if steps <= {1} or 1 not in steps:  # it has no gap, or the chat has doubled the line breaks
        return None

    column = cells[places[0] : places[-1] + 1]
    readings = []
    whole = []
    for rows in _list_row_orders(table):
        for start in range(len(rows) + 2 - len(column)):
            end = start + len(column)
            pairs = [(row, cell) for row, cell in zip(rows[start:], column, strict=False) if cell]
            with suppress(ColumnOutOfPlace):
                filled = _read_rows(pairs, column[-1] if end > len(rows) else "")
                if _adds_up(filled, table):
                    readings.append(filled)
                    outside = {row.code for row in (*rows[:start], *rows[end:])}
                    whole += [filled] if table.standard_codes.isdisjoint(outside) else []
    # A column that is shorter than the table may as well have lost a row in its middle.
    return whole[0] if whole and _find_only_reading(readings) else None


def _find_only_reading(readings: Sequence[FilledTable]) -> FilledTable | None:
    is_only = readings and all(other.answers == readings[0].answers for other in readings)
    return readings[0] if is_only else None


def _add_up(filled: FilledTable, table: CriteriaTable) -> Decimal:
    return sum_sheet(table, filled.answers).final


def _adds_up(filled: FilledTable, table: CriteriaTable) -> bool:
    return WHOLE not in filled.totals or filled.totals[WHOLE] == _add_up(filled, table)


def _may_be_total(amount: Decimal, table: CriteriaTable) -> bool:
    """Return whether a last figure is too great to be one more item's points."""
    return amount > max(item.highest for item in table.items if item.code in table.standard_codes)


def _list_row_orders(table: CriteriaTable) -> Iterator[list[Row]]:
    """Yield the rows that a column may fill: with or without subtotals, bonuses and deductions."""
    has_known_order = not any(map(is_moved, table.items))
    for parts in (table.sections, table.parts) if has_known_order else (table.sections,):
        yield [item for part in parts for item in part.items]
        subtotals_above = list[Row]()
        subtotals_below = list[Row]()
        for part in parts:
            subtotals_above += [part, *part.items]
            subtotals_below += [*part.items, part]
        yield subtotals_above
        yield subtotals_below
        yield list(walk_tree(parts))


def _read_rows(pairs: Sequence[tuple[Row, str]], total: str) -> FilledTable:
    """Read each row's figure. Raises ColumnOutOfPlace at the first that cannot be its own."""
    filled = FilledTable(totals={WHOLE: read_amount(total) or ZERO} if total else {})
    points = {}
    for row, figure in pairs:
        if isinstance(row, Item):
            try:
                filled.answers[row.code] = read_points(row, figure)
            except Refusal:
                raise ColumnOutOfPlace(figure, row.label) from None
            points[row.code] = compute_item_points(row, filled.answers[row.code]).points or ZERO

    for row, figure in pairs:
        if isinstance(row, Group) and abs(row.add_up(points)) != read_amount(figure):
            raise ColumnOutOfPlace(figure, row.label)
    return filled


def _check_empty_cells(
    pairs: Sequence[tuple[Row, str]], cells: Sequence[str], table: CriteriaTable
) -> None:
    """Raise ColumnOutOfPlace below an empty cell that may be an item's own.

    A bonus or a subtotal could then make up the count, and the figures between would be shifted.
    """
    follows_empty = [not above for above, cell in pairwise(cells) if cell]
    if all(follows_empty):  # the chat has doubled the line breaks
        return
    first_codes = {x.items[0].code for x in walk_tree(table.parts) if isinstance(x, Group)}
    for ((above, _), (row, figure)), is_gap in zip(pairwise(pairs), follows_empty, strict=False):
        if isinstance(above, Group) or isinstance(row, Group) or row.code in first_codes:
            continue
        has_rows_below = above.tiers or above.violations or "(" in above.name_vi
        if is_gap and not (has_rows_below or row.tiers):
            raise ColumnOutOfPlace(figure, row.label)
