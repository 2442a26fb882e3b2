"""Find the tables of criteria among a file's rows, and join those that continue each other."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from models.criteria.rules.import_report import Unused, UnusedKind
from models.criteria.rules.transcript.model import FULL_SCALE, FileRow, Line
from models.criteria.rules.transcript.structure.cells import (
    PROSE,
    UnplacedLine,
    has_words,
    is_outside_body,
    read_entries,
    report_row,
)
from models.criteria.rules.transcript.structure.columns import (
    Columns,
    complete_columns,
    get_cell,
    guess_columns,
    read_headings,
)
from models.criteria.rules.transcript.structure.row_numbers import (
    HEADING,
    RowNumber,
    are_linked,
    parse_row_number,
)
from models.criteria.rules.transcript.structure.totals import is_plain_total, is_remark, read_total
from models.criteria.rules.transcript.structure.weights import convert_weights
from models.criteria.rules.transcript.wording import (
    find_total_limit,
    is_bonus_or_deduction,
    is_each,
    list_point_mentions,
    parse_cell_points,
)

FIRST = ("I", "A", "1")
"""Numbers with which a table begins."""
_HEADING_ROWS = 4


@dataclass(frozen=True, slots=True)
class TableRun:
    """A run of table rows, `start` to `end`, whose headings end before row `first`."""

    start: int
    first: int
    end: int
    columns: Columns


@dataclass(slots=True)
class Block:
    """Rows `start` to `end` of a file as entries. `headed`: a heading announces points."""

    start: int
    end: int
    entries: list[UnplacedLine]
    unused: list[Unused] = field(default_factory=list)
    headed: bool = False
    total: Decimal | None = None
    """The largest sum that a row of its last grid states."""
    beside: str = ""
    """The heading that its last grid stands for, if that holds only bonuses or deductions."""
    grids: list[TableRun] = field(default_factory=list)


def find_blocks(rows: Sequence[FileRow]) -> list[Block]:
    """Return the tables with points, each with the paragraphs that head or complete its parts."""
    blocks: list[Block] = []
    for block in _read_grids(rows):
        if not blocks or not _join_grid(blocks[-1], block, rows):
            blocks.append(block)
    for at, block in enumerate(blocks):
        _take_following(block, rows, blocks[at + 1].start if at + 1 < len(blocks) else len(rows))
        if any(
            entry.column < 0 and not is_bonus_or_deduction(entry.line.name)
            for entry in block.entries
        ):
            _take_heading(block, rows, blocks[at - 1].end if at else 0)
    return blocks


def join_tables(blocks: Sequence[Block], names: Sequence[str], rows: Sequence[FileRow]) -> Block:
    """Make one table of several. If each counts its rows from 1, each becomes a part.

    A table whose name speaks of bonuses or deductions stands below that name in any case.
    """
    are_parts = all(entry.line.number in ("", "1") for x in blocks for entry in x.entries[:1])
    joined = Block(blocks[0].start, blocks[-1].end, [], headed=blocks[0].headed)
    for block, name in zip(blocks, names, strict=True):
        # A heading such as “Điểm thưởng” has been read as the end of the table before it.
        is_headed = any(
            entry.column < 0 and is_bonus_or_deduction(entry.line.name)
            for entry in joined.entries[-1:]
        )
        is_headed |= any(
            is_bonus_or_deduction(entry.line.name) and not entry.line.number.isdecimal()
            for entry in block.entries[:1]
        )
        if (are_parts or is_bonus_or_deduction(name)) and not is_headed:
            heading = _make_part_heading(block, name, rows)
            joined.entries.append(heading)
            joined.start = min(joined.start, heading.row.at)
        joined.entries += block.entries
        joined.unused += block.unused
        joined.grids += block.grids
    return joined


def _make_part_heading(block: Block, name: str, rows: Sequence[FileRow]) -> UnplacedLine:
    """Return the numbered paragraph just above a table, or else a heading with the table's name."""
    above = rows[block.start - 1] if block.start else None
    entry = _read_paragraph(above) if above and above.sheet == rows[block.start].sheet else None
    if entry and entry.line.number.isupper():
        return replace(entry, column=-1)
    return UnplacedLine(Line(0, "", name), RowNumber("", HEADING), FileRow((), at=block.start), -1)


def read_prose(rows: Sequence[FileRow]) -> Block:
    """Read a file without a grid of points as a list, from its first numbered paragraph on."""
    flat = [
        FileRow((" ".join(row.cells).strip(),), True, row.bold, row.indent, row.hidden, at=row.at)
        for row in rows
    ]
    entries = ((at, _read_paragraph(row)) for at, row in enumerate(flat))
    starts = (
        at for at, entry in entries if entry and (entry.line.number in FIRST or entry.line.points)
    )
    start = next(starts, len(rows))
    return Block(start, len(rows), *read_entries(flat[start:], PROSE))


def _read_grids(rows: Sequence[FileRow]) -> Iterator[Block]:
    last: Columns | None = None
    for start, first, end, named in _split_grids(rows):
        grid = convert_weights(rows[first:end], named or last or PROSE)
        cells = [row.cells for row in grid if not row.hidden]
        columns = complete_columns(named, cells) if named else guess_columns(cells)
        headed = bool(named and {named.points, named.plus, named.minus, named.weight} != {None})
        if not named and last and _fits_previous_grid(last, grid):
            columns = last
        if columns is None or columns.lists_names:
            continue
        top = first if columns.labels else _find_first_line(rows, first, end, columns)
        entries, unused = read_entries(grid[top - first :], columns)
        lines = [entry.line for entry in entries]
        if any(line.points or line.plus or line.minus for line in lines) or (
            lines and last and columns.labels == last.labels != ()
        ):
            last = columns
            unused += _report_columns(columns, rows[first:end])
            total = max(filter(None, map(read_total, entries)), default=None)
            grids = [TableRun(start if named else top, top, end, columns)]
            beside = _make_side_heading(columns)
            yield Block(
                start=grids[0].start,
                end=end,
                entries=entries,
                unused=unused,
                headed=headed,
                total=total,
                beside=beside,
                grids=grids,
            )


def list_grids(rows: Sequence[FileRow]) -> Iterator[TableRun]:
    """Yield every run of table rows, whether or not it looks like criteria."""
    for start, first, end, named in _split_grids(rows):
        cells = [row.cells for row in rows[first:end]]
        yield TableRun(start, first, end, complete_columns(named or Columns(None, (), None), cells))


def change_columns(block: Block, rows: Sequence[FileRow], grid: TableRun) -> Block:
    """Return the table with the rows of one grid read by that grid's columns."""
    inside = range(grid.start, grid.end)
    columns = grid.columns
    entries, unused = read_entries(convert_weights(rows[grid.first : grid.end], columns), columns)
    headings = {entry.row.at for entry in block.entries if entry.column < 0}
    for entry in entries:
        entry.column = -1 if entry.row.at in headings else entry.column
    others = [entry for entry in block.entries if entry.row.at not in inside]
    place = sum(entry.row.at < grid.start for entry in others)
    old = [own for own in block.grids if own.start in inside]
    outdated = [x for own in old for x in _report_columns(own.columns, rows[own.first : own.end])]
    outdated += [x for own in old for x in read_entries(rows[own.first : own.end], own.columns)[1]]
    unused += _report_columns(columns, rows[grid.first : grid.end])
    return replace(
        block,
        start=min(block.start, grid.start),
        end=max(block.end, grid.end),
        entries=[*others[:place], *entries, *others[place:]],
        unused=[*(entry for entry in block.unused if entry not in outdated), *unused],
        grids=sorted([*(x for x in block.grids if x not in old), grid], key=lambda x: x.start),
    )


def _make_side_heading(columns: Columns) -> str:
    """Return a heading for a grid that has columns for bonus or deduction but none for points."""
    names = (("điểm thưởng", columns.plus), ("điểm trừ", columns.minus))
    named = [name for name, place in names if place is not None and columns.points is None]
    return ", ".join(named).capitalize()


def _split_grids(rows: Sequence[FileRow]) -> Iterator[tuple[int, int, int, Columns | None]]:
    """Yield (start, first row below the headings, end, columns) for each run of table rows."""
    start = first = at = 0
    columns = None
    while at < len(rows):
        row = rows[at]
        ahead = rows[at : at + _HEADING_ROWS]
        heading_columns = (
            None
            if row.loose or row.hidden
            else read_headings([next_row.cells for next_row in ahead], 0)
        )
        is_text = row.loose and not row.hidden
        is_new = not row.loose and (row.table, row.sheet) != (rows[start].table, rows[start].sheet)
        if heading_columns or is_text or is_new:
            if at > first:
                yield start, first, at, columns
            columns, taken = heading_columns or (None, 0)
            start = at + is_text
            first = start + taken
        at = max(at + 1, first)
    if at > first:
        yield start, first, at, columns


def _fits_previous_grid(columns: Columns, rows: Sequence[FileRow]) -> bool:
    """Tell whether rows without headings have their points where the previous grid has."""
    return max(len(row.cells) for row in rows) <= len(columns.labels) and any(
        parse_cell_points(get_cell(row.cells, at))
        for row in rows
        for at in (columns.points, columns.plus, columns.minus)
    )


def _find_first_line(rows: Sequence[FileRow], start: int, end: int, columns: Columns) -> int:
    """Skip the title and unknown headings of a grid."""
    for at in range(start, end):
        entries, _ = read_entries([rows[at]], columns)
        if any(entry.line.points or entry.line.number in FIRST for entry in entries):
            return at
    return start


def _report_columns(columns: Columns, rows: Sequence[FileRow]) -> list[Unused]:
    """Name each column that is not read: by its heading, or else by what it holds."""
    # Words left of the names become part of them; a second column of numbers does not.
    used = columns.used | {
        at
        for at in range(min(columns.texts, default=0))
        if not any(parse_row_number(get_cell(row.cells, at)).style for row in rows)
    }
    if not any(is_outside_body(get_cell(row.cells, columns.scorer)) for row in rows):
        used -= {columns.scorer}
    unused_columns = []
    for at in range(max(len(columns.labels), 0, *(len(row.cells) for row in rows))):
        if at not in used:
            cells = [cell for row in rows if has_words(cell := get_cell(row.cells, at))]
            label = get_cell(columns.labels, at)
            price = None if at in columns.ignored else _find_price(cells)
            unused_columns.append(
                Unused(UnusedKind.COLUMN, label or "; ".join(cells), points=price)
            )
    return [column for column in unused_columns if column.text]


def _find_price(cells: Sequence[str]) -> Decimal | None:
    """Return the first points that an unread column names in a rule; they withhold the tick."""
    rules = (cell for cell in cells if not parse_cell_points(cell))
    return next((points for rule in rules for points in list_point_mentions(rule) if points), None)


def _read_paragraph(row: FileRow) -> UnplacedLine | None:
    """Read a row that holds a single text."""
    if row.hidden or sum(map(bool, row.cells)) > 1:
        return None
    entries, _ = read_entries([FileRow((row.text,), loose=True, bold=row.bold, at=row.at)], PROSE)
    return next(iter(entries), None)


def _heads_part(entry: UnplacedLine | None) -> bool:
    return entry is not None and bool(entry.line.number or is_bonus_or_deduction(entry.line.name))


def _join_grid(block: Block, following: Block, rows: Sequence[FileRow]) -> bool:
    """Append a grid to a table if it is its next page or its next part."""
    between = rows[block.end : following.start]
    if rows[block.start].sheet != rows[following.start].sheet or len(between) > 2 * _HEADING_ROWS:
        return False
    if not block.headed and following.headed:
        return False
    are_ranges = all(entry.line.up_to for entry in following.entries) and not following.beside
    if are_ranges and (between or block.total):
        return False  # ranges of points: the grades
    paragraphs = [_read_paragraph(row) for row in between]
    first = following.entries[0]
    is_named = any(
        entry and is_bonus_or_deduction(entry.line.name) for entry in (*paragraphs, first)
    )
    if not is_named and following.beside not in ("", block.beside):
        _add_heading(following, block.entries[-1], between)
        paragraphs = [None] * len(between)
    elif not is_named:
        if min(block.total or 0, following.total or FULL_SCALE) >= FULL_SCALE and between:
            return False
        is_part = any(map(_heads_part, paragraphs)) or _ends_with_heading(block)
        restarts = first.line.number == block.entries[0].line.number
        if restarts and not is_part and (first.line.number or between or block.total):
            return False
    for row, entry in zip(between, paragraphs, strict=True):
        if entry and _heads_part(entry):
            entry.column = -1
            block.entries.append(entry)
        else:
            block.entries[-1].unused.append(report_row(row))
    block.entries += following.entries
    block.unused += following.unused
    block.grids += following.grids
    block.end = following.end
    block.total = following.total
    block.beside = following.beside
    return True


def _add_heading(grid: Block, last: UnplacedLine, between: Sequence[FileRow]) -> None:
    """Head a grid of bonuses or deductions, with the cap that the paragraph above it names."""
    if not is_bonus_or_deduction(last.line.name):
        cap = (
            find_total_limit(between[-1].text)
            if between and not is_each(between[-1].text)
            else None
        )
        row = FileRow((), at=grid.start - 1)
        grid.entries.insert(0, UnplacedLine(Line(0, "", grid.beside, cap), RowNumber(), row, -1))


def _ends_with_heading(block: Block) -> bool:
    """Tell whether a grid's last row heads the next part, as in workbooks, and mark it so."""
    last = block.entries[-1]
    if _heads_part(_read_paragraph(last.row)):
        last.column = -1
    return last.column < 0


def _take_heading(block: Block, rows: Sequence[FileRow], limit: int) -> None:
    """Where later parts are headed by paragraphs, take in the one that heads the first part."""
    second = next(entry for entry in block.entries if entry.column < 0)
    for at in reversed(range(max(limit, block.start - _HEADING_ROWS), block.start)):
        entry = _read_paragraph(rows[at])
        if entry and are_linked(entry.number, second.number):
            entry.column = -1
            entry.unused = list(map(report_row, rows[at + 1 : block.start]))
            block.entries.insert(0, entry)
            block.start = at
            return


def _take_following(block: Block, rows: Sequence[FileRow], limit: int) -> None:
    """Take in parts, bonuses and deductions that are written as paragraphs below a table."""
    inside = False
    for row in rows[block.end : limit]:
        entry = _read_paragraph(row)
        if entry is None:
            return
        line = entry.line
        if block.total is None and not inside and is_plain_total(entry):
            block.total = read_total(entry)
        elif is_remark(entry):
            return
        elif is_bonus_or_deduction(line.name) or (line.number.isupper() and line.points):
            entry.column = -1
            inside = True
        elif not (inside and entry.number.style and list_point_mentions(row.text)):
            return
        block.entries.append(entry)
        block.end += 1
