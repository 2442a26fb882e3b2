"""Read the self-scores of a pasted table, by making of its pieces the rows of one file."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import pairwise, takewhile
from typing import NamedTuple

from handlers.documents.readers.pasted import decode_lines
from handlers.scoring.sheets.importing.pasting.pieces import (
    Stretch,
    add_piece,
    find_last_code,
    locate_rows,
)
from handlers.scoring.sheets.importing.pasting.rows import (
    FIGURE,
    FIRST_FIGURE,
    PastedRow,
    find_usual_width,
    read_amount,
    split_pasted_rows,
)
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import CriteriaTable, Item
from models.criteria.rules.transcript.structure.columns import get_cell
from models.criteria.rules.transcript.structure.tables import FileRow
from models.scoring.refusals import NoSelfScores
from models.scoring.rules.column_headings import (
    is_title,
    may_head_appraisal,
    mentions_self_scores,
    names_adjustments,
    names_appraisals,
    names_earlier_year,
)
from models.scoring.rules.criterion_names import CriterionNames
from models.scoring.rules.filled_table import FilledTable, read_self_scores
from models.scoring.rules.score_column import list_columns
from models.scoring.rules.totals_only import WHOLE
from models.shared.points import ZERO
from models.shared.text import FULL_MESSAGE

_USUAL_SHARE = Decimal("0.7")
"""No unit takes off so large a share of the standard points, and most give themselves more."""
_NUMBER_HEADING = "TT"
_MAXIMA_HEADING = "Điểm chuẩn"


class PastedTable(NamedTuple):
    """What the pieces of a table say so far."""

    filled: FilledTable
    stretches: Sequence[Stretch]
    cut_codes: Sequence[str]
    """The items whose figure may be incomplete, because a message ends in their row."""
    has_remarks: bool
    """Words beside the points were not taken."""
    rest_codes: Sequence[str]
    """The items from the row at which the text breaks off; none if it reaches the table's end."""
    blank_codes: Sequence[str]
    """The items without points whose cell has surely arrived as she left it."""
    is_doubtful: bool
    """It has points, but no column of them is surely hers."""


class _DoubtfulColumnError(Exception):
    """The rows have points, but no column of them is surely hers."""


def clean_piece(text: str) -> str:
    """Return a pasted text decoded, and trimmed as a chat trims it."""
    return decode_lines(text).strip()


def read_piece(
    stretches: Sequence[Stretch], piece: str, table: CriteriaTable, heading: str
) -> PastedTable:
    """Read a table with one more piece; run it by `Turn.parse`. Raises TooMuchToRead.

    `heading` is the reader's word for self-scores, for a table whose own headings are unknown.
    """
    names = CriterionNames(table)
    if cleaned := clean_piece(piece):
        stretches = add_piece(stretches, cleaned, names)
    parts = [split_pasted_rows(stretch.text, names) for stretch in stretches]
    rows = _merge_parts(parts, names)
    filled = FilledTable()
    is_doubtful = False
    width = find_usual_width(rows)
    maxima = _find_maxima_column([row for row in rows if len(row.cells) == width], names)
    rest_codes = _list_rest(rows, names)
    if rows and (last := _mend_last_row(rows, maxima, names)):
        rows[-1] = last
    elif rows:  # it is lost, and no further piece will bring it
        rows.pop()
        rest_codes = rest_codes[1:]
    try:
        filled = _read_rows(rows, _list_top_words(parts), width, maxima, names, heading)
    except _DoubtfulColumnError:
        is_doubtful = True

    cut = {code for stretch in stretches for code in stretch.cut_codes}
    if not _is_short_message(stretches):
        cut |= {find_last_code(part, names) for part in parts if _may_go_on(part, names)}
    return PastedTable(
        filled,
        stretches,
        cut_codes=[code for code in table.codes if code in cut],
        has_remarks=any(row.has_remark for row in rows),
        rest_codes=rest_codes,
        blank_codes=_list_blank_items(rows, filled, width, maxima, names),
        is_doubtful=is_doubtful,
    )


def _is_short_message(stretches: Sequence[Stretch]) -> bool:
    """Return whether the whole paste is one message, too short for a chat to have cut it."""
    pieces = [piece for stretch in stretches for piece in stretch.pieces]
    return len(pieces) == 1 and len(pieces[0]) < FULL_MESSAGE


def _list_rest(rows: Sequence[PastedRow], names: CriterionNames) -> list[str]:
    """List the items that may still come, with the one in whose row the text may break off."""
    located = locate_rows(rows, names)
    last = max(located.values(), default=0)
    after = rows[max(located, default=0) + 1 :]
    rest = [node.code for node in names.nodes[last:] if isinstance(node, Item)]
    has_standard_rest = not names.table.standard_codes.isdisjoint(rest[1:])
    return rest if has_standard_rest or not any(row.is_total for row in after) else []


def _list_blank_items(
    rows: Sequence[PastedRow],
    filled: FilledTable,
    width: int,
    maxima: int | None,
    names: CriterionNames,
) -> list[str]:
    """List the items whose row has all its cells, but no points that can be taken."""
    whole = {
        names.nodes[place].code
        for at, place in locate_rows(rows, names).items()
        if rows[at].has_columns
        and len(rows[at].cells) == width
        and _is_aligned(rows[at], width, maxima, names)
    }
    whole.update(code for code, _, _ in filled.refused)
    return [code for code in names.table.codes if code in whole and code not in filled.answers]


def _may_go_on(rows: Sequence[PastedRow], names: CriterionNames) -> bool:
    """Return whether rows end in a figure that may lack digits, which full points cannot."""
    if not rows or not rows[-1].figures:
        return False
    last = rows[-1]
    is_full = any(min(last.figures) == names.nodes[place].max for place in last.places)
    return not is_full


def _merge_parts(parts: Sequence[list[PastedRow]], names: CriterionNames) -> list[PastedRow]:
    """Put the rows in the order of the criteria. Of a criterion's rows, the latest count."""
    top: list[PastedRow] = []
    blocks: dict[int, list[PastedRow]] = {}
    for rows in parts:
        located = locate_rows(rows, names)
        first = min(located, default=len(rows))
        begins_table = located and names.is_next(-1, located[first])
        if begins_table or any(map(_has_headings, rows[:first])):
            top = [row for row in rows[:first] if not row.places and not row.figures]

        if len(parts) == 1:
            return top + rows[first:]

        own: dict[int, list[PastedRow]] = {}
        for start, end in pairwise([*located, len(rows)]):
            own.setdefault(located[start], []).extend(rows[start:end])
        blocks |= own
    return top + [row for place in sorted(blocks) for row in blocks[place]]


def _has_headings(row: PastedRow) -> bool:
    if row.places or row.figures or not (row.has_columns and row.cells[1:]):
        return False
    return any(map(mentions_self_scores, row.cells))


def _list_top_words(parts: Sequence[Sequence[PastedRow]]) -> str:
    """Return the words above each stretch's first criterion, apart from the table's title."""
    tops = (takewhile(lambda row: not row.places, rows) for rows in parts)
    lines = (" ".join(row.cells) for top in tops for row in top)
    return "\n".join(line for line in lines if not is_title(line))


def _mend_last_row(
    rows: Sequence[PastedRow], maxima: int | None, names: CriterionNames
) -> PastedRow | None:
    """Return the last row without the empty cell that two stray spaces have made; None if in doubt.

    A chat trims the empty end of a message, so that row can have a cell too many and yet be no
    wider than the others.
    """
    *others, row = rows
    if not (row.is_spaced and _is_standard(row, names)):
        return row
    if maxima and row.figures[1:] and not _holds_maximum(row, maxima, names):
        gaps = [at for at in range(maxima + 1) if not get_cell(row.cells, at)]
        if not (gaps and _holds_maximum(row, maxima + 1, names)):
            return None
        return replace(row, cells=row.cells[: gaps[-1]] + row.cells[gaps[-1] + 1 :])

    end = max(at for at, cell in enumerate(row.cells) if cell)
    above = [get_cell(other.cells, end) for other in others if other.places]
    is_column_unused = len(above) > 1 and not any(map(FIGURE.fullmatch, above))
    has_gap = not all(row.cells[FIRST_FIGURE:end])
    is_shifted = is_column_unused and has_gap and FIGURE.fullmatch(row.cells[end])
    return None if is_shifted else row


def _is_standard(row: PastedRow, names: CriterionNames) -> bool:
    """Return whether a row is an item with standard points, which a bonus need not state."""
    return any(names.nodes[place].code in names.table.standard_codes for place in row.places)


def _read_rows(
    rows: Sequence[PastedRow],
    top_words: str,
    width: int,
    maxima: int | None,
    names: CriterionNames,
    heading: str,
) -> FilledTable:
    """Read the rows as a file, without the figures whose column is uncertain.

    Raises _DoubtfulColumnError.
    """
    table = names.table
    # Headings that are cut or merged would stand above the wrong columns.
    widest = max((len(row.cells) for row in rows if row.places), default=0)
    rows = [row for row in rows if not _has_headings(row) or _spans(row, width, widest)]
    aligned = [
        row if _is_aligned(row, width, maxima, names) else _drop_figures(row) for row in rows
    ]
    file = [FileRow(row.cells, loose=len(row.cells) == 1) for row in aligned]
    if any(map(_has_headings, rows)):
        filled = _read_file(file, table)
        if not mentions_self_scores(filled.heading) and _are_low(filled, table):
            raise _DoubtfulColumnError
        return filled

    start = next((at for at, row in enumerate(rows) if row.places), 0)
    has_columns = all(row.has_columns for row in rows)
    columns = _list_score_columns(file if has_columns else file[start:], maxima, names)
    if not columns:
        return FilledTable()  # a later piece may bring the points

    may_have_others = not top_words or names_adjustments(top_words) or names_appraisals(top_words)
    if columns[1:] or (may_have_others and not has_columns and widest > width):
        raise _DoubtfulColumnError
    headings = _make_headings(max(width, columns[0] + 1), maxima, columns[0], heading)
    titles = [FileRow((row.text,), loose=True) for row in file[:start]]
    filled = _read_file([*titles, headings, *file[start:]], table)

    above = _find_words_above(rows[:start], columns[0], width, widest)
    if not _may_be_hers(filled, top_words, above, table):
        raise _DoubtfulColumnError
    return filled


def _find_words_above(top: Sequence[PastedRow], column: int, width: int, widest: int) -> str:
    """Return a column's own heading; nothing if no row of headings has kept its cells."""
    whole = (row for row in top if row.has_columns and _spans(row, width, widest))
    return " ".join(get_cell(row.cells, column) for row in whole).strip()


def _may_be_hers(filled: FilledTable, top_words: str, above: str, table: CriteriaTable) -> bool:
    """Return whether the only column of points can be self-scores, by its heading and its figures.

    Without a heading of its own `above` it, it may stand below any of the `top_words`.
    """
    words = above or top_words
    if names_earlier_year(words, table.year) or may_head_appraisal(words):
        return False
    if names_adjustments(top_words):
        return not (names_adjustments(above) or _may_be_deductions(filled, table))
    return mentions_self_scores(words) or not _are_low(filled, table)


def _spans(headings: PastedRow, width: int, widest: int) -> bool:
    """Return whether headings have a cell for each column.

    If they have more, the rows' empty ends were trimmed, or else a heading holds two spaces.
    """
    count = len(headings.cells)
    return count >= width and (count <= widest or not headings.is_spaced)


def _read_file(file: Sequence[FileRow], table: CriteriaTable) -> FilledTable:
    try:
        return read_self_scores(file, table)
    except NoSelfScores:  # a later piece may bring the points
        return FilledTable()


def _make_headings(width: int, maxima: int | None, scores: int, heading: str) -> FileRow:
    headings = [_NUMBER_HEADING, *[""] * (width - 1)]
    if maxima:
        headings[maxima] = _MAXIMA_HEADING
    headings[scores] = heading
    return FileRow(tuple(headings))


def _list_points(filled: FilledTable, table: CriteriaTable) -> list[tuple[Decimal, Decimal]]:
    """List the points that were read, each with its standard points."""
    return [
        (compute_item_points(item, filled.answers[item.code]).points or ZERO, item.max)
        for item in table.items
        if item.code in filled.answers and item.code in table.standard_codes
    ]


def _are_low(filled: FilledTable, table: CriteriaTable) -> bool:
    """Return whether a column's figures are so low that they may be points taken off."""
    pairs = _list_points(filled, table)
    return sum(points for points, _ in pairs) < _USUAL_SHARE * sum(most for _, most in pairs)


def _may_be_deductions(filled: FilledTable, table: CriteriaTable) -> bool:
    """Return whether all or some of a lone column's figures may come from that of deductions."""
    if _are_low(filled, table):
        return True
    # Without a total that agrees, a low figure may have slipped in from the other column.
    adds_up = filled.totals.get(WHOLE) == sum_sheet(table, filled.answers).final
    pairs = _list_points(filled, table)
    return not adds_up and any(2 * points <= most for points, most in pairs if most)


def _find_maxima_column(rows: Sequence[PastedRow], names: CriterionNames) -> int | None:
    """Return the column of the standard points; None if it was not copied."""
    named = [row for row in rows if row.places and row.figures]
    hits = Counter(
        column
        for row in named
        for column in range(1, len(row.cells))
        if _holds_maximum(row, column, names)
    )
    if not hits:
        return None
    column = max(sorted(hits), key=hits.__getitem__)
    if any(row.figures[1:] for row in named):
        return column if 2 * hits[column] >= len(named) else None
    # A lone column holds her points if some fall short. The last figure may only be cut short.
    return column if all(_holds_maximum(row, column, names) for row in named[:-1]) else None


def _holds_maximum(row: PastedRow, column: int, names: CriterionNames) -> bool:
    amount = read_amount(get_cell(row.cells, column))
    return any(amount == names.nodes[place].max for place in row.places)


def _is_aligned(row: PastedRow, width: int, maxima: int | None, names: CriterionNames) -> bool:
    """Return whether a row's figures stand in the same columns as those of the others."""
    is_full_width = len(row.cells) == width
    is_unchecked = maxima is None or not row.places
    is_in_place = is_unchecked or _holds_maximum(row, maxima or 0, names)
    if row.has_columns and maxima is None and len(row.cells) > width:
        return not row.figures[1:]  # it may come from a piece that has the standard points
    if row.has_columns:
        may_be_shifted = row.is_spaced and _is_standard(row, names)
        return is_in_place or (is_full_width and not may_be_shifted)
    if is_full_width and maxima == FIRST_FIGURE and not (row.places or row.is_total):
        return row.figures == sorted(row.figures, reverse=True)  # a name may end in a figure
    return is_full_width and is_in_place


def _drop_figures(row: PastedRow) -> PastedRow:
    label, *cells = row.cells
    return replace(row, cells=(label, *("" if FIGURE.fullmatch(cell) else cell for cell in cells)))


def _list_score_columns(
    file: Sequence[FileRow], maxima: int | None, names: CriterionNames
) -> list[int]:
    """List the columns that give items possible points, apart from the standard points."""
    columns = set()
    for column in list_columns(file):
        filled = read_self_scores(file, names.table, column.choice)
        if len(filled.answers) > len(filled.refused):
            columns |= {row.scanned.column for row in filled.rows.values()}
    return sorted(column for column in columns if column >= FIRST_FIGURE and column != maxima)
