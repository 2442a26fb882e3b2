"""List the columns of a filled table, and read each row's words and its cell in one of them."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby, pairwise, takewhile, zip_longest
from typing import NamedTuple

from models.criteria.rules.transcript.structure.columns import (
    get_cell,
    may_hold_scores,
    read_headings,
    states_criteria,
)
from models.criteria.rules.transcript.structure.tables import FileRow
from models.criteria.rules.transcript.vocabulary import (
    EXPLANATION_COLUMN,
    EXTRA_SCORE_COLUMN,
    NOT_OWN_COLUMN,
    NOT_POINTS_COLUMN,
    OWN_SCORE_COLUMN,
    SELF_SCORE_COLUMN,
)
from models.criteria.rules.transcript.wording import parse_cell_points
from models.shared.text import fold_text

NAME, SCORE, SKIP = "name", "self", "skip"
"""The roles of a column. SKIP is also the kind of a row that is left out."""
_OTHER_COLUMNS = (NOT_POINTS_COLUMN, EXTRA_SCORE_COLUMN, NOT_OWN_COLUMN)
_YEAR = re.compile(r"^(?=20[0-9]{2}$)")
"""A bare year is a heading, and must not pass for points."""
_FILLERS = "-–—.… "
"""A cell with nothing but these is empty."""
_HEADING_AT_MOST = 60
_FEWEST_REPEATED = 3


class ScannedRow(NamedTuple):
    """A row's texts and its cell. An extra is a further number of it, which is only reported."""

    at: int
    column: int
    names: tuple[int, ...]
    """The columns in which its texts are looked for."""
    labels: list[str]
    cell: str
    is_void: bool = False
    """It is struck out, or stands on a hidden sheet."""
    is_extra: bool = False
    heading: str = ""
    """What a reader would call the column."""
    note: str = ""
    """The unit's explanation of its points."""
    unread: tuple[str, ...] = ()
    """The headings of its other filled cells, apart from those that state the criterion."""


class ScoreColumn(NamedTuple):
    """A column that may hold a unit's points, through all tables that continue each other."""

    heading: str
    is_self_score: bool
    """Its heading says so."""
    choice: list[tuple[str, str]]
    """The corrections that have it read."""


class _Table(NamedTuple):
    start: int
    body: range
    headings: Sequence[str]
    """Its own, or those of the table that it continues."""
    names: int
    """The column with the most different texts."""
    copy: int
    """Counts the tables that began the criteria again, as a sheet for another period does."""


def find_table_starts(rows: Sequence[FileRow]) -> list[int]:
    """Return for each row the position of the first row of its table."""
    runs = groupby(range(len(rows)), lambda at: (rows[at].sheet, rows[at].table, rows[at].loose))
    return [run[0] for run in (list(places) for _, places in runs) for _ in run]


def _split_tables(rows: Sequence[FileRow]) -> Iterator[_Table]:
    starts = find_table_starts(rows)
    headings = tuple[str, ...]()
    copy = 0
    seen = set[str]()
    for start, end in pairwise([*dict.fromkeys(starts), len(rows)]):
        cells = [[_YEAR.sub("Năm ", cell.strip()) for cell in row.cells] for row in rows[start:end]]
        column = _find_wordiest_column(cells)
        names = {get_cell(row, column) for row in cells if any(map(parse_cell_points, row[1:]))}
        if 2 * len(names & seen) > max(len(names), _FEWEST_REPEATED):
            headings = ()
            copy = copy + 1
            seen = set()
        seen |= names
        own, first = _find_headings(cells)
        if own and (
            any(map(_names_self_scores, own)) or not any(map(_names_self_scores, headings))
        ):
            headings = own
        yield _Table(start, range(start + first, end), headings, column, copy)


def _find_wordiest_column(rows: Sequence[Sequence[str]]) -> int:
    texts = (
        {cell for cell in column if _has_words(cell) and not parse_cell_points(cell)}
        for column in zip_longest(*rows, fillvalue="")
    )
    return min(((-len(own), at) for at, own in enumerate(texts)), default=(0, 0))[1]


def _find_headings(rows: Sequence[Sequence[str]]) -> tuple[tuple[str, ...], int]:
    """Return a table's headings, each joined with those below it, and the first row after them."""
    top = list(takewhile(lambda row: sum(bool(parse_cell_points(cell)) for cell in row) <= 1, rows))
    for is_known in (False, True):  # a criterion or a title may mention self-scoring too
        for at, row in enumerate(top):
            is_named = any(_names_self_scores(x) for x in row if len(x) <= _HEADING_AT_MOST)
            if found := read_headings(rows, at, is_known=is_known and is_named):
                return found[0].labels, at + found[1]
    return (), 0


def _names_self_scores(heading: str) -> bool:
    text = fold_text(heading)
    return bool(SELF_SCORE_COLUMN.search(text)) and not (
        NOT_POINTS_COLUMN.search(text) or EXTRA_SCORE_COLUMN.match(text)
    )


def list_columns(rows: Sequence[FileRow]) -> list[ScoreColumn]:
    """List the columns headed as self-scores, and those of numbers headed as nothing else.

    Where a table has a column for the unit's own scores, even an empty one, no other is listed.
    """
    columns: dict[tuple[int, bool, int], ScoreColumn] = {}
    for table in _split_tables(rows):
        headed = [at for at, heading in enumerate(table.headings) if _names_self_scores(heading)]
        body = [rows[at].cells for at in table.body]
        own = [at for at in headed if _is_for_own_scores(table.headings[at], body, at)]
        headed = own or headed
        for at in own or range(max(map(len, (table.headings, *body)))):
            heading = get_cell(table.headings, at)
            is_other = any(x.search(fold_text(heading)) for x in _OTHER_COLUMNS)
            is_open = (at or heading) and may_hold_scores(heading) and not is_other
            if at in headed or (
                is_open and any(parse_cell_points(get_cell(row, at)) for row in body)
            ):
                key = table.copy, at in headed, headed.index(at) if at in headed else at
                column = columns.setdefault(key, ScoreColumn(heading, at in headed, []))
                column.choice.append((f"role.{table.start}.{at}", SCORE))
    return list(columns.values())


def _is_for_own_scores(heading: str, body: Sequence[Sequence[str]], column: int) -> bool:
    """Tell whether a column is the unit's own, and is not filled with words such as “Tốt”."""
    cells = (get_cell(row, column) for row in body)
    worded = sum(_has_words(cell) and not parse_cell_points(cell) for cell in cells)
    return bool(OWN_SCORE_COLUMN.search(fold_text(heading))) and 2 * worded <= len(body)


def has_self_scores(rows: Sequence[FileRow]) -> bool:
    """Say whether a file has points in a column that is headed as self-scores."""
    headed = (column for column in list_columns(rows) if column.is_self_score)
    return any(
        parse_cell_points(row.cell) for column in headed for row in scan_rows(rows, column.choice)
    )


def scan_rows(rows: Sequence[FileRow], corrections: Sequence[tuple[str, str]]) -> list[ScannedRow]:
    """Return the rows of the tables whose column is chosen, or is the only one of self-scores."""
    if not has_chosen_column(corrections):
        headed = [column.choice for column in list_columns(rows) if column.is_self_score]
        corrections = [*(headed[0] if len(headed) == 1 else ()), *corrections]
    roles: dict[int, dict[int, str]] = defaultdict(dict)
    for key, role in corrections:
        if match := re.fullmatch(r"role\.([0-9]{1,5})\.([0-9]{1,3})", key):
            own = roles[int(match[1])]
            own.pop(int(match[2]), None)  # the latest choice comes last
            own[int(match[2])] = role
    tables = list(_split_tables(rows))
    typed = dict(corrections)
    scanned = list[ScannedRow]()
    for table in tables:
        if chosen := [at for at, role in roles[table.start].items() if role == SCORE]:
            heading = get_cell(table.headings, chosen[-1]) or chr(ord("A") + chosen[-1] % 26)
            if tables[-1].copy:
                heading += f" ({rows[table.start].sheet or table.copy + 1})"
            found = _scan_rows(rows, table, chosen[-1], roles[table.start], typed)
            scanned += (row._replace(heading=" ".join(heading.split())) for row in found)
    return scanned


def has_chosen_column(corrections: Sequence[tuple[str, str]]) -> bool:
    """Say whether corrections name the column of points."""
    return any(key.startswith("role.") and role == SCORE for key, role in corrections)


def _scan_rows(
    rows: Sequence[FileRow],
    table: _Table,
    column: int,
    roles: Mapping[int, str],
    typed: Mapping[str, str],
) -> Iterator[ScannedRow]:
    """Read a table's rows, with the bonuses and the stray numbers under the same heading."""
    extras = [
        at
        for at, heading in enumerate(map(fold_text, table.headings))
        if SELF_SCORE_COLUMN.search(heading) and EXTRA_SCORE_COLUMN.match(heading)
    ]
    is_spanned = get_cell(table.headings, column) and not get_cell(table.headings, column + 1)
    others = [
        at
        for at, heading in enumerate(table.headings)
        if heading and at not in (column, *extras) and roles.get(at) != NAME
    ]
    notes = [at for at in others if _holds_explanations(table.headings[at])]
    unread = [
        at
        for at in others
        if at not in (table.names, *notes) and not states_criteria(table.headings[at])
    ]

    for at in table.body:
        row = _read_row(at, rows[at], column, roles, table.names)
        if row is None or (_has_words(row.cell) and row.cell in get_cell(table.headings, column)):
            continue  # the headings are repeated on each printed page
        if rows[at].collapsed and _has_visible_copy(rows, at, table.names):
            row = row._replace(is_void=True)

        yield row._replace(
            cell=typed.get(f"points.{at}", row.cell),
            note="\n".join(_read_filled_cells(rows[at], notes).values()),
            unread=tuple(table.headings[n] for n in _read_filled_cells(rows[at], unread)),
        )
        for other in (*extras, *([column + 1] if is_spanned and not row.cell else ())):
            if re.search("[1-9]", cell := get_cell(rows[at].cells, other)) and other not in roles:
                yield row._replace(column=other, cell=cell, is_extra=True)


def _has_visible_copy(rows: Sequence[FileRow], at: int, names: int) -> bool:
    """Tell whether a visible row beside a hidden one has its name, and so has replaced it."""
    name = get_cell(rows[at].cells, names)
    beside = rows[max(at - 1, 0) : at + 2]
    return any(not row.hidden and get_cell(row.cells, names) == name for row in beside)


def _holds_explanations(heading: str) -> bool:
    """Tell whether a column is for the unit's own explanations, not for an appraiser's."""
    text = fold_text(heading)
    return bool(EXPLANATION_COLUMN.search(text)) and not NOT_OWN_COLUMN.search(text)


def _read_filled_cells(row: FileRow, columns: Sequence[int]) -> dict[int, str]:
    cells = {at: get_cell(row.cells, at).strip() for at in columns}
    return {at: cell for at, cell in cells.items() if cell.strip(_FILLERS)}


def _read_row(
    at: int, row: FileRow, column: int, roles: Mapping[int, str], wordiest: int
) -> ScannedRow | None:
    """Read a row; None for a second row of headings, and for the row “(1) (2) (3)”."""
    cell = get_cell(row.cells, column).strip()
    places = [n for n in range(len(row.cells)) if n != column]
    names = [
        n for n in places if roles.get(n, NAME if n <= max(column, wordiest) else SKIP) == NAME
    ]
    if (
        NAME not in roles.values()
        and not any(_has_words(row.cells[n]) for n in names)
        and column < len("ab")
    ):
        names = places  # the scores stand before the names
    labels = [row.cells[n] for n in names if _has_words(row.cells[n])]
    is_named = any(row.cells[:2]) or (wordiest > column and get_cell(row.cells, wordiest))
    if not is_named and not re.search("[0-9]", "".join(row.cells[2 : column + 1])):
        return None
    if not labels and all(len(text.strip("() ")) == 1 for text in row.cells[: column + 1]):
        return None
    cell = cell if cell.strip(_FILLERS) else ""
    is_void = row.hidden and not row.collapsed
    return ScannedRow(at, column, tuple(names), labels, cell, is_void)


def _has_words(cell: str) -> bool:
    return re.search(r"[^\W\dIVX]{2}", cell) is not None
