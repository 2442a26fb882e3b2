"""Read the rows of an official's file as transcripts: one for each criteria table in it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import chain, islice

from models.criteria.rules.document_schema import DEEPEST
from models.criteria.rules.import_report import Unused, UnusedKind
from models.criteria.rules.transcript import vocabulary
from models.criteria.rules.transcript.model import (
    USUAL_SCALES,
    FileRow,
    Line,
    Transcript,
    deserialize_transcript,
    serialize_transcript,
)
from models.criteria.rules.transcript.structure.blocks import (
    FIRST,
    Block,
    change_columns,
    find_blocks,
    read_prose,
)
from models.criteria.rules.transcript.structure.cells import NAMED_AT_MOST, has_words, report_row
from models.criteria.rules.transcript.structure.columns import (
    Columns,
    are_scores,
    get_cell,
    holds_self_scores,
)
from models.criteria.rules.transcript.structure.footnotes import attach_footnotes
from models.criteria.rules.transcript.structure.grades import find_grades
from models.criteria.rules.transcript.structure.row_numbers import split_leading_number
from models.criteria.rules.transcript.structure.short_forms import expand_short_forms
from models.criteria.rules.transcript.structure.side_columns import join_side_columns
from models.criteria.rules.transcript.structure.starting_points import add_starting_points
from models.criteria.rules.transcript.structure.totals import TableBody, read_body
from models.criteria.rules.transcript.wording import (
    MOST_POINTS,
    clean_text,
    is_bonus_or_deduction,
    is_each,
    list_point_mentions,
    parse_cell_points,
    split_own_points,
)
from models.shared.points import ZERO
from models.shared.text import fold_text

__all__ = [
    "DEEPEST",
    "FIRST",
    "NAMED_AT_MOST",
    "TITLE_AT_MOST",
    "FileRow",
    "Line",
    "Transcript",
    "deserialize_transcript",
    "find_criteria_tables",
    "serialize_transcript",
]

TITLE_AT_MOST = 300
MOST_TABLES = 12
"""Tables of one file that are offered; shorter ones beyond these are reported as unused."""
_ROWS_ABOVE = 14
_MOST_LAYOUTS = 3
_MOST_VARIANTS = 4
_MOTTO = re.compile(r"cong hoa (?:xa hoi|xhcn)|doc lap\W+tu do|^dang cong san viet nam$")
_LETTERHEAD = re.compile(
    r"(?:ubnd|hdnd|ub ?mttq|ldld|bch|uy ban|hoi|bo|so|(?:tong |chi )?cuc|(?:van )?phong(?! trao)"
    r"|ban (?!tu |dang ky)\w+|cum|khoi|truong|(?:dang|chi) bo|(?:dang|tinh|huyen|thanh|quan) uy"
    r"|(?:cong|lien|tinh|huyen|thanh|tap) doan|doan|(?:tong )?cong (?:ty|an)|trung tam|ngan hang"
    r"|(?:benh |hoc )?vien|toa an|kho bac|mat tran|(?:ten )?(?:don vi|co quan))\b"
    r"|.*, ngay\b.*\bthang\b"
)
"""How the name of an agency begins, a paper's number, and the line of its place and date."""
_FRAME = re.compile(
    rf"{_MOTTO.pattern}"
    r"|^s?tt$|^\(|^(phu luc|mau|bieu|bang)( so)?( \S*\d\S*| [ivx]+)?$"
)
_YEAR = re.compile(r"(?<![0-9] )(?<!thang )nam (?:hoc )?(20[0-9]{2})\b")
_WIDE = str.maketrans("０１２３４５６７８９，．", "0123456789,.")
"""Digits as some keyboards write them."""
_FINEST_STEP = Decimal("0.05")
_LARGEST_SCALE = 1200
_WITHOUT_BONUS = re.compile(r"\b(?:chuan|chua|khong|va)\b|\+|\b(?:phan|muc) ")
"""Words by which a total names what it is made of."""


def find_criteria_tables(rows: Sequence[FileRow]) -> tuple[Transcript, ...]:
    """Return the criteria tables among a file's rows; none if it is another kind of paper."""
    kept, hidden = tidy_rows(rows)
    tables = find_tables(kept)
    blocks = [block for block, _ in tables]
    return tuple(transcribe_table(block, body, kept, blocks, hidden) for block, body in tables)


def tidy_rows(rows: Sequence[FileRow]) -> tuple[list[FileRow], list[Unused]]:
    """Return the rows as `clean_rows` does, with each price joined with its unit and its limit."""
    kept, hidden = clean_rows(rows)
    return join_side_columns(kept), hidden


def clean_rows(rows: Sequence[FileRow]) -> tuple[list[FileRow], list[Unused]]:
    """Return the rows that hold something, cleaned and numbered, and the hidden sheets."""
    shown = {row.sheet for row in rows if not row.hidden}
    sheets = dict.fromkeys(row.sheet for row in rows if row.sheet not in shown)
    tidy = [
        replace(row, cells=tuple(map(tidy_cell, row.cells))) for row in rows if row.sheet in shown
    ]
    if not vocabulary.is_english(row.text for row in tidy):
        tidy = [replace(row, cells=tuple(map(expand_short_forms, row.cells))) for row in tidy]
    kept = [replace(row, at=at) for at, row in enumerate(x for x in tidy if has_words(x.text))]
    return attach_footnotes(kept), [Unused(UnusedKind.HIDDEN_SHEET, name) for name in sheets]


def tidy_cell(cell: str) -> str:
    """Clean each line of a cell. A leading apostrophe is how Excel users protect a dash."""
    lines = map(clean_text, cell.translate(_WIDE).lstrip("'").splitlines())
    return "\n".join(filter(None, lines))


def find_tables(rows: Sequence[FileRow]) -> list[tuple[Block, TableBody]]:
    """Return the grids of criteria, or else criteria in prose, or else lists of faults.

    A grid of bonuses or deductions has no standard points, so it counts only beside another.
    """
    tables = []
    faults = []
    extras = []
    for block, body in (choose_columns(block, rows) for block in find_blocks(rows)):
        above = rows[max(block.start - _ROWS_ABOVE, 0) : block.start]
        is_announced = block.headed or any(
            "điểm" in row.text.lower() for row in (*above, rows[block.start])
        )
        completed = add_starting_points(body, above) if is_announced else None
        if not completed and _holds_criteria(block, body):
            tables.append((block, body))
            continue
        if completed:
            faults.append((block, completed))
        if _holds_extras(block, rows):
            extras.append((block, body))
    if tables:
        tables += extras
    else:
        block = read_prose(rows)
        body = read_body(block.entries)
        tables = [(block, body)] if _holds_criteria(block, body) else faults
    longest = sorted(tables, key=lambda table: -len(table[0].entries))[:MOST_TABLES]
    return sorted(longest, key=lambda table: table[0].start)


def choose_columns(block: Block, rows: Sequence[FileRow]) -> tuple[Block, TableBody]:
    """Read a table; while a sum fails or a row with points has no name, try other columns."""
    best = block, read_body(block.entries)
    for columns in list(dict.fromkeys(grid.columns for grid in block.grids))[:_MOST_LAYOUTS]:
        start = best[0]
        grids = [grid for grid in start.grids if grid.columns == columns]
        inside = [row for grid in grids for row in rows[grid.first : grid.end] if not row.hidden]
        variants = _vary_groups(columns, inside)
        if best[1].reading.failed or _count_nameless(start, rows):
            variants = chain(variants, _vary_columns(columns, inside))
        for other in islice(variants, _MOST_VARIANTS):
            varied = start
            for grid in grids:
                varied = change_columns(varied, rows, replace(grid, columns=other))
            body = read_body(varied.entries)
            is_proven = other.points == columns.points or not body.reading.failed
            if set(other.texts) & {at for at in columns.how if at > (columns.points or 0)}:
                is_proven = body.reading.confirmed > best[1].reading.confirmed
                is_proven &= body.reading.failed < best[1].reading.failed or not body.reading.failed
            if is_proven and _rate_block(varied, body, rows) > _rate_block(*best, rows):
                best = varied, body
    return best


def _rate_block(block: Block, body: TableBody, rows: Sequence[FileRow]) -> tuple[int, int]:
    lost = sum(x.kind is UnusedKind.ROW for entry in block.entries for x in entry.unused)
    return body.reading.confirmed - body.reading.failed - lost, -_count_nameless(block, rows)


def _count_nameless(block: Block, rows: Sequence[FileRow]) -> int:
    """Count the rows that have points, but no name or only that of the row above."""
    return sum(
        _read_cell(row, grid.columns.points) > 0
        and _read_name(row, grid.columns) in ("", _read_name(rows[row.at - 1], grid.columns))
        for grid in block.grids
        for row in rows[grid.first : grid.end]
        if grid.columns.texts and not row.hidden
    )


def _read_name(row: FileRow, columns: Columns) -> str:
    places = (*range(min(columns.texts)), *columns.texts)
    return " ".join(
        x for at in places if " " in (x := get_cell(row.cells, at)) or at in columns.texts
    ).strip()


def _read_cell(row: FileRow, column: int | None) -> Decimal:
    reading = parse_cell_points(get_cell(row.cells, column))
    return reading.points if reading else ZERO


def _vary_groups(columns: Columns, inside: Sequence[FileRow]) -> Iterator[Columns]:
    """Yield the columns with the groups, “… (20 điểm)”, in one that stands behind the names."""
    first = min(columns.texts, default=0) + 1
    for at in range(first, max((len(row.cells) for row in inside), default=0)):
        cells = [cell for row in inside if (cell := get_cell(row.cells, at))]
        are_groups = all(
            split_own_points(cell)[1] and not parse_cell_points(cell) for cell in cells
        )
        if (
            len(cells) > 1
            and are_groups
            and 2 * len(cells) <= len(inside)
            and at not in columns.how
        ):
            yield replace(columns, texts=(at, *(x for x in columns.texts if x != at)))


def _vary_columns(columns: Columns, inside: Sequence[FileRow]) -> Iterator[Columns]:
    """Yield the columns with more of them holding names, then with the points in another one."""
    points = [_read_cell(row, columns.points) for row in inside]
    scored = [row for row, value in zip(inside, points, strict=True) if value > 0]
    width = max((len(row.cells) for row in inside), default=0)
    taken = (*columns.texts, columns.proof, columns.scorer, columns.number)
    unread = [
        at
        for at in range(min(columns.texts, default=0), width)
        if at not in taken
        and not _holds_rules(inside, at)
        and len({get_cell(row.cells, at) for row in scored} - {""}) > 1
        and any(has_words(get_cell(row.cells, at)) and not _read_cell(row, at) for row in scored)
    ]
    before = [at for at in unread if at < (columns.points or 0)]
    unread = before or unread
    for count in range(1, len(unread) + 1):
        texts = tuple(sorted((*columns.texts, *unread[:count])))
        yield replace(columns, texts=texts, how=tuple(x for x in columns.how if x not in texts))
    for at in range(width):
        values = [_read_cell(row, at) for row in inside]
        is_score = are_scores(values, points) or holds_self_scores(get_cell(columns.labels, at))
        if at not in columns.used and 2 * sum(map(bool, values)) > len(scored) and not is_score:
            yield replace(columns, points=at, spare=())


def _holds_rules(rows: Sequence[FileRow], column: int) -> bool:
    """Tell whether a column says how points are given, and so names no items."""
    cells = [cell for row in rows if (cell := get_cell(row.cells, column))]
    return 3 * sum(is_each(x) or len(list_point_mentions(x)) > 1 for x in cells) > len(cells)


def _holds_criteria(block: Block, body: TableBody) -> bool:
    """Without a heading that announces points, the numbers themselves must look like points."""
    reading = body.reading
    scored = [line for line in reading.lines if line.is_scored]
    has_faults = block.headed and sum(bool(line.minus) for line in reading.lines) > 1
    if not (len(scored) > 1 or has_faults) or not 0 < reading.worth <= 10 * MOST_POINTS:
        return False
    if 3 * sum(bool((line.points or 0) % _FINEST_STEP) for line in scored) > len(scored):
        return False  # 15,38 is a result; nobody sets it as a maximum
    rows = [entry.row for entry in block.entries]
    if len(find_grades(rows, max(line.points or ZERO for line in scored))[0]) >= len(scored):
        return False
    if block.headed:  # a catalogue of tasks has points too, but no sums and no end
        return reading.worth <= _LARGEST_SCALE or bool(body.total or reading.confirmed)
    in_words = not any(line.written for line in scored)
    adds_up = reading.confirmed > reading.failed
    is_dense = 2 * len(scored) > len(reading.lines)
    is_usual = (body.total or reading.worth) in USUAL_SCALES
    return (adds_up or is_dense) and (in_words or is_usual)


def _holds_extras(block: Block, rows: Sequence[FileRow]) -> bool:
    """Tell whether a grid's tab, first row or columns name bonuses or deductions."""
    names = (rows[block.start].sheet, *(entry.line.name for entry in block.entries[:1]))
    return bool(block.beside) or any(map(is_bonus_or_deduction, names))


def transcribe_table(
    block: Block,
    body: TableBody,
    rows: Sequence[FileRow],
    blocks: Sequence[Block],
    hidden: list[Unused],
) -> Transcript:
    """Add the title and the grades to a table, and report the rest of the file."""
    taken = {at for other_block in blocks for at in range(other_block.start, other_block.end)}
    tail = list(dict.fromkeys(entry.row for entry in body.tail))
    below = [*tail, *(rows[at] for at in range(block.end, len(rows)) if at not in taken)]
    above = [rows[at] for at in range(block.start) if at not in taken]
    title, year = _find_title(rows, block.start, _find_previous_end(block, blocks))
    if not title:  # one title may head several tables
        title, shared_year = _find_title(rows, block.start, 0)
        year = year or shared_year
    grades, used = find_grades([*below, *above], body.total or body.reading.worth)
    points = {entry.row: entry.line.points for entry in body.tail}
    after = [
        replace(left := report_row(row), points=points.get(row) or left.points)
        for at, row in enumerate(below)
        if at not in used and row.text
    ]
    after += [unused for entry in body.tail for unused in entry.unused]
    after += [
        Unused(UnusedKind.TABLE, name_table(other_block, blocks, rows))
        for other_block in blocks
        if other_block is not block
    ]
    before = [
        report_row(row)
        for at, row in enumerate(above, len(below))
        if at not in used and clean_text(row.text) not in title
    ]
    lines = list(body.reading.lines)
    lines[-1:] = [replace(last, unused=(*last.unused, *after)) for last in lines[-1:]]
    unused = (*hidden, *dict.fromkeys(block.unused), *before)
    graded = tuple(row.at for at, row in enumerate([*below, *above]) if at in used)
    totals = (at for at, amount in body.sums if amount == body.total)
    last = max(
        (at for at in totals if not _WITHOUT_BONUS.search(fold_text(rows[at].text))), default=-1
    )
    return Transcript(
        title=title,
        year=year,
        total=body.total,
        lines=tuple(lines),
        name=name_table(block, blocks, rows),
        grades=grades,
        unused=unused,
        sent_for=None,
        grade_rows=graded,
        total_row=last,
    )


def name_table(block: Block, blocks: Sequence[Block], rows: Sequence[FileRow]) -> str:
    """Name one of a file's tables by its tab and its own title, or else by its first line."""
    has_tabs = len({rows[other.start].sheet for other in blocks}) > 1
    title, year = _find_title(rows, block.start, _find_previous_end(block, blocks))
    first_line = block.entries[0].line.name if block.entries else ""
    tab = rows[block.start].sheet if has_tabs else ""
    name = " · ".join(filter(None, (tab, title or first_line)))
    return f"{name} · {year}" if year and str(year) not in name else name


def name_part(block: Block, blocks: Sequence[Block], rows: Sequence[FileRow]) -> str:
    """Name a table that becomes a part: by its own title, or else by its tab or its first line."""
    title, _ = _find_title(rows, block.start, _find_previous_end(block, blocks))
    return title or rows[block.start].sheet or name_table(block, blocks, rows)


def _find_previous_end(block: Block, blocks: Sequence[Block]) -> int:
    return max((other.end for other in blocks if other.end <= block.start), default=0)


def _find_title(rows: Sequence[FileRow], start: int, top: int) -> tuple[str, int | None]:
    """Return the heading between row `top` and a table, and the year that is named there."""
    texts: list[tuple[str, bool]] = []
    for row in rows[max(start - _ROWS_ABOVE, top) : start]:
        if row.sheet == rows[start].sheet and not row.hidden and sum(map(bool, row.cells)) == 1:
            texts += [(text, row.bold) for text in row.text.splitlines()[:_ROWS_ABOVE]]
    candidates: list[tuple[str, bool]] = []
    goes_on = False
    for text, bold in texts:
        if _MOTTO.search(fold_text(text)):  # what stands above or beside it names the agency
            candidates = [
                heading for heading in candidates if vocabulary.TITLE.search(fold_text(heading[0]))
            ]
        if (
            _FRAME.search(fold_text(text))
            or split_leading_number(text)[0].style
            or not any(map(str.isalpha, text))
        ):
            goes_on = False
        elif goes_on and text.isupper():
            candidates[-1] = (f"{candidates[-1][0]} {text}", bold)
        elif _LETTERHEAD.match(fold_text(text)) and not vocabulary.TITLE.search(fold_text(text)):
            goes_on = False
        else:
            candidates.append((text, bold))
            goes_on = text.isupper() and bool(vocabulary.TITLE.search(fold_text(text)))
    title, _ = max(reversed(candidates), key=_rank_title, default=("", False))
    years = (_YEAR.search(fold_text(text)) for text, _ in ((title, False), *reversed(texts)))
    return title[:TITLE_AT_MOST], next((int(match[1]) for match in years if match), None)


def _rank_title(candidate: tuple[str, bool]) -> tuple[int, bool]:
    text, bold = candidate
    is_titled = bool(vocabulary.TITLE.search(fold_text(text))) and not text.endswith(
        (".", ":", "…")
    )
    return text.isupper() + is_titled, bold
