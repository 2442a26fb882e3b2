"""Read a criteria table again with the corrections that the file's owner has made in its grid.

A correction is a key and a value: `role.<grid>.<column>`, `kind.<row>`, `points.<row>`,
`price.<row>`, `times.<row>`, `keep.<row>`, `start` or `table`; `takes`, `gives` and `total` set the
limits of the table, and the first two with a row those of a heading. `price.<row>` may also name a
rule of the row editor, and `terms.<row>` then holds what is typed for it.

Keys name places in the file, so each stays valid whatever else is corrected. One key may list
several rows, as `price.3,5`, and is then taken back as one. Imports that version 0.4.0 began may
also decline an item's rule by `rule.<code>`.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from enum import StrEnum

from models.criteria.rules.editing.rows import ITEM_RULES
from models.criteria.rules.editing.values import read_name
from models.criteria.rules.import_report import Unused, UnusedKind
from models.criteria.rules.transcript.missing_table import explain_missing_table
from models.criteria.rules.transcript.model import (
    ALL_TABLES,
    ASIDE,
    STANDARD,
    SUMMING,
    BonusPlace,
    Direction,
    FileRow,
    Line,
    RowKind,
    Times,
    Transcript,
)
from models.criteria.rules.transcript.provisos import find_step
from models.criteria.rules.transcript.scoring import find_loss
from models.criteria.rules.transcript.structure.blocks import (
    Block,
    TableRun,
    change_columns,
    find_blocks,
    join_tables,
    list_grids,
)
from models.criteria.rules.transcript.structure.cells import (
    PROSE,
    UnplacedLine,
    read_entries,
    report_row,
)
from models.criteria.rules.transcript.structure.columns import Columns, get_cell, holds_self_scores
from models.criteria.rules.transcript.structure.outline import IN, OUT, LineLevels
from models.criteria.rules.transcript.structure.row_numbers import RowNumber
from models.criteria.rules.transcript.structure.side_columns import join_grid, join_side_columns
from models.criteria.rules.transcript.structure.starting_points import add_starting_points
from models.criteria.rules.transcript.structure.tables import (
    choose_columns,
    clean_rows,
    find_tables,
    name_part,
    name_table,
    transcribe_table,
)
from models.criteria.rules.transcript.structure.totals import TableBody, read_body
from models.criteria.rules.transcript.tree import describe_line
from models.criteria.rules.transcript.wording import (
    MOST_POINTS,
    is_each,
    parse_cell_points,
    parse_deduction,
    remove_limit,
    split_clauses,
)
from models.shared.points import ZERO, parse_points
from models.shared.refusals import OutOfRange, UnknownButton

Corrections = Sequence[tuple[str, str]]

ACCEPT = "yes"
DECLINE = "no"
CHOSEN_KINDS = (*STANDARD, RowKind.NOTE, *ASIDE, RowKind.TOTAL, RowKind.SKIP)
GROUP_KINDS = (RowKind.PART, RowKind.GROUP, RowKind.WHOLE, *SUMMING, *ASIDE)
"""What a cell can be that heads the items beside it; its key is `kind.<row>.<column>`."""
_FEWEST_ROWS = 3
WAIVE = "waive"
"""The value of `proviso.<row>`: count without the words that no rule can follow."""
_ROW_KEY = re.compile(r"(?!role|rule)[a-z]+\.([0-9]+)")
_STILL = (
    "price.",
    "times.",
    "rule.",
    "proviso.",
    "bonus.",
    "keep.",
    "takes",
    "gives",
    "total",
    "terms.",
)
TIMES_PREFIX = "times-"
"""Marks a `Times` among the values of `price.<row>`, since a row has one menu for both."""
_LONGEST_TERMS = 300


class ColumnRole(StrEnum):
    """What a column of the file holds."""

    NUMBER = "number"
    GROUP = "group"
    NAME = "name"
    POINTS = "points"
    SELF = "self"
    RULE = "rule"
    PROOF = "proof"
    SCORER = "scorer"
    PLUS = "plus"
    MINUS = "minus"
    IGNORE = "ignore"
    LIMIT = "limit"


_VALUES = {
    r"role\.[0-9]{1,5}\.[0-9]{1,3}": "|".join(ColumnRole),
    r"kind\.[0-9]{1,5}": "|".join([*CHOSEN_KINDS, *SUMMING, OUT, IN]),
    r"price\.[0-9]{1,5}(\.[0-9]{1,3})?": "|".join([*Direction, *ITEM_RULES]),
    r"times\.[0-9]{1,5}(\.[0-9]{1,3})?": "|".join(Times),
    r"bonus\.[0-9]{1,5}(\.[0-9]{1,3})?": "|".join(BonusPlace),
    r"proviso\.[0-9]{1,5}(\.[0-9]{1,3})?": WAIVE,
    r"kind\.[0-9]{1,5}\.[0-9]{1,3}": "|".join(GROUP_KINDS),
    r"rule\.[\w.-]{1,40}": f"{ACCEPT}|{DECLINE}",
    r"keep\.[0-9]{1,5}|total": ACCEPT,
    "table": f"[0-9]{{1,2}}|{ALL_TABLES}",
}


@dataclass(frozen=True, slots=True)
class FileTable:
    """A file's rows and grids, and the criteria table that is read from rows `inside`."""

    rows: Sequence[FileRow]
    grids: Sequence[TableRun]
    roles: Mapping[int, Sequence[ColumnRole]]
    """The roles of each grid's columns, by the row in which the grid starts."""
    leaders: Mapping[int, int]
    """For each grid the first one with the same columns, whose corrections it follows."""
    inside: range
    elsewhere: Sequence[range]
    """The rows of the file's other criteria tables."""
    transcript: Transcript
    sums: Mapping[int, Decimal]
    marks: Mapping[str, str]
    """The last value of each corrected key."""
    names: Sequence[str]
    """The names of the file's tables; `chosen` is an index, or ALL_TABLES."""
    chosen: str
    last_corrected: Collection[int]
    """The rows that the last correction names."""


def check_correction(key: str, value: str) -> tuple[str, str]:
    """Return a correction as it is stored. Raises UnknownButton, NotANumber, OutOfRange."""
    if re.fullmatch(r"points\.[0-9]{1,5}|start|(takes|gives)(\.[0-9]{1,5})?", key):
        points = parse_points(value)
        if not (ZERO < points <= MOST_POINTS or (points == 0 and key.startswith("points"))):
            raise OutOfRange(Decimal(MOST_POINTS))
        return key, str(points)
    if re.fullmatch(r"terms\.[0-9]{1,5}", key):
        return key, read_name(value.replace("\n", ";"), _LONGEST_TERMS)
    if key.startswith("price.") and value.startswith(TIMES_PREFIX):
        key = key.replace("price", "times")
        value = value.removeprefix(TIMES_PREFIX)
    for single in _split_key(key):
        if not any(re.fullmatch(k, single) and re.fullmatch(v, value) for k, v in _VALUES.items()):
            raise UnknownButton
    return key, value


def _split_key(key: str) -> list[str]:
    name, dot, places = key.partition(".")
    return [f"{name}{dot}{place}" for place in places.split(",")]


def list_declined(corrections: Corrections) -> set[str]:
    """Return the codes of the items whose rules are declined."""
    last = dict(corrections).items()
    return {key[5:] for key, value in last if key.startswith("rule.") and value == DECLINE}


def read_corrected(file: Sequence[FileRow], corrections: Corrections = ()) -> FileTable:
    """Read a file's table, or else its fullest grid. Raises NoTableFound.

    If the file has several, the caller has asked which, and passes that as the correction `table`.
    """
    plain, hidden = clean_rows(file)
    rows = join_side_columns(plain)
    # What was corrected in another table says nothing about this one.
    start = max((at for at, (key, _) in enumerate(corrections) if key == "table"), default=0)
    last_keys = (single for key, _ in corrections[-1:] for single in _split_key(key))
    last = {int(row[1]) for key in last_keys if (row := _ROW_KEY.match(key))}
    corrections = [(single, x) for key, x in corrections[start:] for single in _split_key(key)]
    marks = {key: value for key, value in corrections if value not in (OUT, IN, *SUMMING)}
    tables = find_tables(rows) or [_take_fullest_grid(rows)]
    blocks = [found for found, _ in tables]
    names = [name_table(found, blocks, rows) for found in blocks]
    named = marks.get("table", "0")
    named = named if named == ALL_TABLES else str(min(int(named), len(tables) - 1))
    block, body = _join_all(blocks, rows) if named == ALL_TABLES else tables[int(named)]
    others = [other for other in blocks if other is not block]
    known = {grid.end: grid for other in blocks for grid in other.grids}
    grids = [known.get(grid.end, grid) for grid in list_grids(rows)]
    if not block.grids:  # a table of one column has been read as prose, and is shown so
        grids = [grid for grid in grids if grid.columns.texts or not _holds_prose(grid, block)]
    first = {grid.columns: grid.start for grid in reversed(grids)}
    leaders = {grid.start: first[grid.columns] for grid in grids}
    roles = {}
    for at, grid in enumerate(grids):
        roles[grid.start] = list_roles(grid, rows)
        changes = _list_role_changes(corrections, leaders[grid.start], len(roles[grid.start]))
        if changes:
            roles[grid.start] = _change_roles(roles[grid.start], changes)
            grids[at] = replace(grid, columns=_make_columns(grid.columns, roles[grid.start]))
            rows[grid.first : grid.end] = join_grid(plain, grids[at])
        is_marked = any(_is_taken(marks, row) for row in range(grid.start, grid.end))
        is_inside = block.start <= grid.first < block.end
        is_asked = is_marked or (changes and leaders[grid.start] == grid.start)
        if changes if is_inside else is_asked:
            block = change_columns(block, rows, grids[at])
    # A ceiling or a direction is applied to the finished nesting, so that it moves no row.
    moving = [(k, x) for k, x in corrections if x not in SUMMING and not k.startswith(_STILL)]
    # So is a typed total, which may rest on ceilings and sums that the nesting does not know.
    totals = [f"points.{at}" for at, points in body.sums if points and points == body.total]
    totals = [key for key in totals if Decimal(marks.get(key, 0))]
    if moving := [(key, value) for key, value in moving if key not in totals]:
        unmoved = {key: value for key, value in marks.items() if key not in totals}
        block = _mark_entries(block, rows, grids, unmoved)
        body = _read_marked(block, rows, moving)
    file_total = body.total
    for key in totals:
        body = _retype_total(body, int(key.removeprefix("points.")), Decimal(marks[key]))
    others = [other for other in others if not block.start <= other.start < block.end]
    transcript = transcribe_table(block, body, rows, [block, *others], hidden)
    if body.total != file_total:
        transcript = replace(transcript, replaced_total=file_total)
    left_out = {row.text for row in rows if marks.get(f"kind.{row.at}") == RowKind.SKIP}
    transcript = _apply_choices(transcript, _collect_choices(corrections), left_out)
    inside = range(block.start, block.end)
    elsewhere = [range(x.start, x.end) for x in others]
    return FileTable(
        rows=rows,
        grids=grids,
        roles=roles,
        leaders=leaders,
        inside=inside,
        elsewhere=elsewhere,
        transcript=transcript,
        sums=dict(body.sums),
        marks=marks,
        names=names,
        chosen=named,
        last_corrected=last,
    )


def _join_all(blocks: Sequence[Block], rows: Sequence[FileRow]) -> tuple[Block, TableBody]:
    names = [name_part(block, blocks, rows) for block in blocks]
    block = join_tables(blocks, names, rows)
    return block, _read_marked(block, rows, ())


def _retype_total(body: TableBody, row: int, total: Decimal) -> TableBody:
    if (row, body.total) not in body.sums:  # the row has since been given another kind
        return body
    sums = tuple((at, total if at == row else points) for at, points in body.sums)
    return replace(body, total=total, sums=sums)


def _holds_prose(grid: TableRun, block: Block) -> bool:
    return any(grid.start <= entry.row.at < grid.end for entry in block.entries)


def _collect_choices(corrections: Corrections) -> dict[str, str]:
    """Return the last value of each key. A rule that is chosen anew asks for its terms again."""
    chosen: dict[str, str] = {}
    for key, value in corrections:
        chosen.pop(key.replace("price", "terms"), None)
        chosen[key] = value
    return chosen


def _apply_choices(
    transcript: Transcript, chosen: Mapping[str, str], left_out: Collection[str]
) -> Transcript:
    """Give lines their ceilings and directions; what the owner has left out is no longer open."""

    def settle(unused: Sequence[Unused]) -> tuple[Unused, ...]:
        return tuple(
            Unused(UnusedKind.PARAGRAPH, entry.text)
            if entry.kind in (UnusedKind.DEDUCTION, UnusedKind.PAGE) and entry.text in left_out
            else entry
            for entry in unused
        )

    def get_limit(key: str) -> Decimal | None:
        return Decimal(chosen[key]) if key in chosen else None

    lines = []
    keys = list_kind_keys(transcript.lines)
    # A row may be an item and its bonus; “each time” is then meant for one of them.
    ranks: dict[str, tuple[bool, bool]] = {}
    for line, key in zip(transcript.lines, keys, strict=True):
        if key.replace("kind", "times") in chosen:
            ranks[key] = max(ranks.get(key, (False, False)), _rank_for_times(line))
    for line, key in zip(transcript.lines, keys, strict=True):
        summing = chosen[key] if chosen.get(key) in SUMMING else ""
        direction = chosen.get(key.replace("kind", "price"), line.direction)
        is_meant = key in ranks and _rank_for_times(line) == ranks[key]
        times = chosen[key.replace("kind", "times")] if is_meant else line.times
        if line.is_scored and chosen.get(key.replace("kind", "price")) == Direction.PLUS:
            times = times or Times.EACH  # the question was whether it adds for each time
        settled = replace(line, summing=summing, direction=direction, times=times)
        if direction in ITEM_RULES and direction != Direction.FREE:
            terms = chosen.get(f"terms.{line.row}", "")
            settled = replace(settled, direction=Direction.FREE, rule=direction, terms=terms)
        settled = replace(settled, bonus_place=chosen.get(key.replace("kind", "bonus"), ""))
        takes = get_limit(f"takes.{line.row}")
        gives = get_limit(f"gives.{line.row}")
        settled = replace(settled, loss_limit=takes, gain_limit=gives)
        is_waived = key.replace("kind", "proviso") in chosen
        lines.append(replace(settled, unused=settle(line.unused), is_waived=is_waived))
    return replace(
        transcript,
        lines=tuple(lines),
        unused=settle(transcript.unused),
        loss_limit=get_limit("takes"),
        gain_limit=get_limit("gives"),
        is_total_capped="total" in chosen,
    )


def _rank_for_times(line: Line) -> tuple[bool, bool]:
    """Rank a line with a rate above one with a plain deduction, and that above the others."""
    has_rate = line.each or is_each(line.text) or bool(find_step(line.text))
    return has_rate, has_rate or bool(find_loss(line.text))


def list_kind_keys(lines: Sequence[Line]) -> list[str]:
    """Return the key of each line's kind: that of its row, or of its cell if it heads others."""
    innermost = {line.row: line.cell for line in lines if line.cell >= 0}
    return [
        f"kind.{line.row}" if line.cell in (-1, innermost.get(line.row)) else _name_cell(line)
        for line in lines
    ]


def _take_fullest_grid(rows: Sequence[FileRow]) -> tuple[Block, TableBody]:
    def count_numbered(grid: TableRun) -> int:
        shown = (row for row in rows[grid.first : grid.end] if not row.hidden)
        return sum(any(map(parse_cell_points, row.cells[1:])) for row in shown)

    grid = max(list_grids(rows), key=count_numbered, default=None)
    if grid is None or count_numbered(grid) < _FEWEST_ROWS:
        raise explain_missing_table(rows)
    read = (block for block in find_blocks(rows) if block.start < grid.end <= block.end)
    blank = Block(grid.start, grid.end, [])
    return choose_columns(next(read, None) or change_columns(blank, rows, grid), rows)


def _is_taken(marks: Mapping[str, str], row: int) -> bool:
    return marks.get(f"kind.{row}", RowKind.SKIP) != RowKind.SKIP or f"points.{row}" in marks


# -- columns --------------------------------------------------------------------------------------


def list_roles(grid: TableRun, rows: Sequence[FileRow]) -> list[ColumnRole]:
    """Return the role in which each column of a grid is read."""
    columns = grid.columns
    places = {
        ColumnRole.NUMBER: (*range(min(columns.texts, default=0)), columns.number),
        ColumnRole.RULE: columns.how,
        ColumnRole.LIMIT: columns.limits,
        ColumnRole.PROOF: (columns.proof,),
        ColumnRole.SCORER: (columns.scorer,),
        ColumnRole.PLUS: (columns.plus,),
        ColumnRole.MINUS: (columns.minus,),
        ColumnRole.GROUP: columns.texts[:-1],
        ColumnRole.NAME: columns.texts[-1:],
        ColumnRole.POINTS: (columns.points, *columns.spare),
    }
    roles = {at: role for role, role_places in places.items() for at in role_places}
    roles |= dict.fromkeys(columns.ignored, ColumnRole.IGNORE)
    width = max(len(row.cells) for row in rows[grid.start : grid.end])
    for at in range(width):
        is_self_score = holds_self_scores(get_cell(columns.labels, at))
        roles.setdefault(at, ColumnRole.SELF if is_self_score else ColumnRole.IGNORE)
    return [roles[at] for at in range(width)]


def _list_role_changes(
    corrections: Corrections, grid: int, width: int
) -> list[tuple[int, ColumnRole]]:
    prefix = f"role.{grid}."
    own = ((key.removeprefix(prefix), x) for key, x in corrections if key.startswith(prefix))
    return [(int(column), ColumnRole(value)) for column, value in own if int(column) < width]


def _change_roles(
    roles: Sequence[ColumnRole], changes: Sequence[tuple[int, ColumnRole]]
) -> list[ColumnRole]:
    """Give columns their roles. Points move to the new column; an outer name becomes a group."""
    roles = list(roles)
    for column, role in changes:
        for at in [at for at, old in enumerate(roles) if old is role]:
            if role is ColumnRole.NAME:
                roles[at] = ColumnRole.GROUP if at < column else ColumnRole.RULE
            elif role not in (
                ColumnRole.GROUP,
                ColumnRole.RULE,
                ColumnRole.LIMIT,
                ColumnRole.SELF,
                ColumnRole.NUMBER,
            ):
                roles[at] = ColumnRole.IGNORE
        roles[column] = role
    return roles


def _make_columns(old: Columns, roles: Sequence[ColumnRole]) -> Columns:
    def find(*wanted: ColumnRole) -> tuple[int, ...]:
        return tuple(at for role in wanted for at, own in enumerate(roles) if own is role)

    def find_one(role: ColumnRole, before: int | None = None) -> int | None:
        return before if before in find(role) else next(iter(find(role)), None)

    points = find_one(ColumnRole.POINTS, old.points)
    return Columns(
        number=find_one(ColumnRole.NUMBER, old.number),
        texts=find(ColumnRole.GROUP, ColumnRole.NAME),
        points=points,
        how=tuple(sorted(find(ColumnRole.RULE, ColumnRole.LIMIT))),
        proof=find_one(ColumnRole.PROOF),
        scorer=find_one(ColumnRole.SCORER),
        plus=find_one(ColumnRole.PLUS),
        minus=find_one(ColumnRole.MINUS),
        spare=tuple(at for at in find(ColumnRole.POINTS) if at != points),
        labels=old.labels,
        weight=old.weight if old.weight == points else None,
        ignored=find(ColumnRole.IGNORE, ColumnRole.SELF),
        limits=find(ColumnRole.LIMIT),
    )


# -- rows -----------------------------------------------------------------------------------------


def _mark_entries(
    block: Block, rows: Sequence[FileRow], grids: Sequence[TableRun], marks: Mapping[str, str]
) -> Block:
    """Give each corrected row's innermost entry its kind and its points."""
    read = {entry.row.at for entry in block.entries}
    skipped = {at for at in range(block.start, block.end) if f"kind.{at}" in marks}
    unread = (row for row in rows if row.at not in read)
    missing = [row for row in unread if row.at in skipped or _is_taken(marks, row.at)]
    added = [entry for row in missing for entry in _read_alone(row, grids)]
    all_entries = sorted([*block.entries, *added], key=lambda entry: entry.row.at)
    innermost = {entry.line.row: entry.line.cell for entry in all_entries if entry.line.cell >= 0}
    taken = {report_row(row, _find_columns(row, grids)) for row in missing}
    entries: list[UnplacedLine] = []
    unused = [x for x in block.unused if x not in taken]
    for old in all_entries:
        entry = replace(old, unused=[x for x in old.unused if x not in taken])
        if innermost.get(entry.line.row) == entry.line.cell:
            entry.line = _mark_line(entry.line, marks)
        else:
            entry.line = replace(entry.line, marked=marks.get(_name_cell(entry.line), ""))
        if entry.line.marked == RowKind.NOTE and entries:
            above = entries[-1].line
            entries[-1].line = replace(
                above, more=f"{above.more}\n{describe_line(entry.line)}".strip()
            )
        elif entry.line.marked in (RowKind.NOTE, RowKind.SKIP):
            left_out = [Unused(UnusedKind.PARAGRAPH, entry.row.text), *entry.unused]
            (entries[-1].unused if entries else unused).extend(left_out)
        else:
            entries.append(entry)
    places = [block.start, block.end - 1, *(row.at for row in missing)]
    return replace(block, start=min(places), end=max(places) + 1, entries=entries, unused=unused)


def _name_cell(line: Line) -> str:
    return f"kind.{line.row}.{line.cell}"


def _find_columns(row: FileRow, grids: Sequence[TableRun]) -> Columns:
    return next((grid.columns for grid in grids if grid.start <= row.at < grid.end), PROSE)


def _read_alone(row: FileRow, grids: Sequence[TableRun]) -> Iterator[UnplacedLine]:
    """Read a row that the table had left out, by all its text if it has no name."""
    columns = _find_columns(row, grids)
    entries, _ = read_entries([replace(row, hidden=False)], columns)
    reading = parse_cell_points(get_cell(row.cells, columns.points))
    line = Line(0, "", row.text, reading.points if reading else None, row=row.at, cell=0)
    yield from entries or [UnplacedLine(line, RowNumber(), row, max(len(columns.texts) - 1, 0))]


def _mark_line(line: Line, marks: Mapping[str, str]) -> Line:
    kind = marks.get(f"kind.{line.row}", "")
    typed = marks.get(f"points.{line.row}")
    if (
        typed is not None
        and line.points is None
        and (line.plus or line.minus)
        and kind not in STANDARD
    ):
        line = _set_limit(line, Decimal(typed))
    elif typed is not None:
        points = Decimal(typed)
        sign = -1 if (line.points or 0) < 0 else 1
        line = replace(line, points=sign * points or None, written=typed, is_typed=True)
    if kind in STANDARD and not line.is_scored:
        points = abs(line.points or line.plus or line.minus or ZERO)
        line = replace(line, points=points or None, each=False, plus=None, minus=None)
    # A footnote may begin with other matters, whose numbers are not this deduction's.
    sentences = split_clauses(line.name)
    start = next((at for at, words in enumerate(sentences) if parse_deduction(words)), 0)
    if start and kind == RowKind.DEDUCTION and not (line.written or line.minus):
        line = replace(line, name="; ".join(sentences[start:]), points=None, up_to=False)
    return replace(line, marked=kind)


def _set_limit(line: Line, most: Decimal) -> Line:
    """Limit a row whose price has a column of its own; for a plain amount, change that."""
    if not (line.each or is_each(line.text)):
        return replace(line, plus=line.plus and most, minus=line.minus and most)
    name, more = (re.sub(r"[ ,;]*(\( ?\))?$", "", remove_limit(x)) for x in (line.name, line.more))
    limit = f"tối đa {most.normalize():f} điểm".replace(".", ",") if most else ""
    return replace(line, name=name or line.name, more=", ".join(filter(None, (more, limit))))


def _read_marked(block: Block, rows: Sequence[FileRow], corrections: Corrections) -> TableBody:
    """Let the sums nest the marked entries, then move the rows whose marks say otherwise."""
    body = read_body(block.entries)
    if not any(entry.line.marked in STANDARD for entry in block.entries):
        body = add_starting_points(body, rows[: block.start]) or body
    lines = list(body.reading.lines)
    if lines and lines[0].assumed and (start := dict(corrections).get("start")):
        lines[0] = replace(lines[0], points=Decimal(start))
    places = {f"kind.{line.row}": at for at, line in enumerate(lines) if line.cell >= 0}
    places |= {_name_cell(line): at for at, line in enumerate(lines)}
    outline = LineLevels(lines)
    for key, value in corrections:
        if key in places and value in (OUT, IN, lines[places[key]].marked):
            outline.apply(places[key], value)
    nested = [replace(line, level=level) for line, level in zip(lines, outline.levels, strict=True)]
    return replace(body, reading=replace(body.reading, lines=nested))
