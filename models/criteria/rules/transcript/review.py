"""Say what became of each row of a file: its kind, its sum, and its numbers that are not used."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import repeat

from models.criteria.rules.kinds import ADDED
from models.criteria.rules.table import Item, read_table
from models.criteria.rules.transcript.bonuses_and_deductions import find_heading_cap
from models.criteria.rules.transcript.corrections import (
    ColumnRole,
    Corrections,
    FileTable,
    list_declined,
    list_kind_keys,
    read_corrected,
)
from models.criteria.rules.transcript.document import Written, write_document
from models.criteria.rules.transcript.draft import TableDraft, build_draft
from models.criteria.rules.transcript.english_rules import find_english_rule
from models.criteria.rules.transcript.item_rules import list_details
from models.criteria.rules.transcript.leftovers import Leftover, find_leftovers
from models.criteria.rules.transcript.model import (
    ASIDE,
    STANDARD,
    Direction,
    FileRow,
    Line,
    RowKind,
)
from models.criteria.rules.transcript.proposals import RuleProposal, decline_rules, list_proposals
from models.criteria.rules.transcript.scoring import are_ordered, find_loss
from models.criteria.rules.transcript.structure.blocks import TableRun
from models.criteria.rules.transcript.structure.columns import get_cell
from models.criteria.rules.transcript.tree import ZERO, Node
from models.criteria.rules.transcript.wording import list_point_mentions, parse_cell_points
from models.criteria.rules.validation import check_table
from models.shared.document_validation import Fault

_IGNORED = (ColumnRole.SELF, ColumnRole.IGNORE)
_UNREAD = (*_IGNORED, ColumnRole.PROOF, ColumnRole.SCORER)
_PRICED = (ColumnRole.POINTS, ColumnRole.PLUS, ColumnRole.MINUS)
_UNSCORED = (RowKind.SKIP, RowKind.TOTAL)
_RULE = re.compile(
    r"[0-9] ?(?:điểm|đ)(?!\w)|\b(?:trừ|cộng|thưởng|phạt)\W*(?:[0-9]|(?:hết |nửa |một )?điểm)"
    r"|\bkhông (?:được |có |cho |tính |chấm )+điểm|(?:^|\s)[-+−–][0-9]",
    re.IGNORECASE,
)


@dataclass(slots=True)
class RowReview:
    """A row as it is read. `sums`: for a cell that heads rows, its points and their sum."""

    row: FileRow
    kind: RowKind = RowKind.SKIP
    depth: int = 0
    points: Decimal | None = None
    cell: int = 0
    sums: dict[int, tuple[Decimal, Decimal]] = field(default_factory=dict)
    groups: dict[int, RowKind] = field(default_factory=dict)
    """The kinds of its cells that head the items beside them."""
    used: list[int] = field(default_factory=list)
    unused: list[int] = field(default_factory=list)
    """The columns of its numbers that do and do not count."""
    is_explained: bool = False
    """Its points repeat or divide those of the item that it explains."""
    is_typed: bool = False
    explains: int = -1
    """The index of the line that it explains."""
    rules: list[RuleProposal] = field(default_factory=list)
    free: Item | None = None
    """The bonus or deduction that it has become, if its points are typed."""
    is_block: bool = False
    """It heads bonuses or deductions, and its points are their limit."""
    loss_limit: Decimal | None = None
    """The most that the items below this heading lose together."""
    item: Item | None = None
    """The first item that it has become."""


@dataclass(frozen=True, slots=True)
class Review:
    """A file's table, the draft that it makes, and the rows that are worth showing."""

    table: FileTable
    draft: TableDraft
    rows: Sequence[RowReview]
    ignored: int
    """How many numbers stand in columns that are not read."""
    open_columns: Mapping[str, str]
    """Unread columns with numbers or rules, until they get a role: their names by their keys."""
    written: Written | None = None
    """The draft as a document; None while it has no items."""
    faults: Sequence[Fault] = ()
    """Why that document cannot be stored, such as a limit that it passes."""
    declined: frozenset[str] = frozenset()
    """The items whose rules were declined by their codes."""
    leftovers: Mapping[int, Leftover] = field(default_factory=dict)
    """What the table does not carry of the file's words, by their rows."""

    @property
    def lost(self) -> list[RowReview]:
        """The rows with points that count nowhere, and that nobody has chosen to leave out."""
        return [row for row in self.rows if row.kind is RowKind.UNUSED]

    @property
    def open_figures(self) -> dict[int, Decimal]:
        """The numbers that no score depends on, by their lines, until the owner has seen to it."""
        lines = self.table.transcript.lines
        figures = self.written.figures if self.written else {}
        owners = self.written.owners if self.written else {}
        kept = {
            owners.get(at, at) for at, x in enumerate(lines) if f"keep.{x.row}" in self.table.marks
        }
        limits = {limit for x in lines for limit in (x.loss_limit, x.gain_limit)}
        return {
            at: points
            for at, points in figures.items()
            if lines[at].row >= 0
            and lines[at].direction not in (Direction.FREE, Direction.READ)
            and lines[at].marked != RowKind.WHOLE
            and not (lines[at].is_waived or at in kept or points in limits)
        }

    @property
    def nameless(self) -> int:
        """How many items are named by a mere number, as when the wrong column is read."""
        items = (node for part in self.draft.base for node in part.walk() if not node.line.marked)
        return sum(
            node.line.name.isdecimal() for node in items if node.stated and not node.children
        )

    @property
    def differences(self) -> list[tuple[str, Decimal, Decimal]]:
        """Each heading whose rows do not add up to its points: its cell, its points, their sum."""
        return [
            (get_cell(row.row.cells, at) or row.row.text, given, actual_sum)
            for row in self.rows
            for at, (given, actual_sum) in row.sums.items()
            if given != actual_sum and row.kind is not RowKind.TOTAL
        ]


def review_file(rows: Sequence[FileRow], corrections: Corrections, year: int) -> Review:
    """Read a file as the table of a year; review its rows, and those around it that hold points.

    Raises NoTableFound.
    """
    table = read_corrected(rows, corrections)
    draft = build_draft(replace(table.transcript, sent_for=year), (), (year,))
    reviews = [RowReview(row, is_typed=f"points.{row.at}" in table.marks) for row in table.rows]
    _read_kinds(reviews, table, draft)
    _mark_joined_rows(reviews, table.transcript.lines)
    for at in _list_split_off(draft):
        reviews[table.transcript.lines[at].row].kind = RowKind.BONUS
    shown = []
    ignored = 0
    open_columns: dict[str, str] = {}
    grids = {at: grid for grid in table.grids for at in range(grid.start, grid.end)}
    for review in reviews:
        at = review.row.at
        grid = grids.get(review.row.at)
        if grid and at < grid.first and review.kind is RowKind.SKIP:
            review.kind = RowKind.HEADING
        elif at not in table.transcript.grade_rows:
            roles = table.roles[grid.start] if grid and not review.row.loose else ()
            _sort_numbers(review, roles, table)
            if grid and review.kind not in _UNSCORED:
                for column, key in _find_open_cells(review, roles, table, grid, draft.total):
                    review.unused += [] if column in review.unused else [column]
                    name = get_cell(grid.columns.labels, column) or review.row.cells[column]
                    open_columns.setdefault(key, name)
            ignored += _count_ignored(review, roles if at in table.inside else ())
        text = "" if review.row.hidden else review.row.text
        is_priced = review.unused or find_loss(text)
        if at in table.inside or (is_priced and not any(at in x for x in table.elsewhere)):
            shown.append(review)
    read = Review(table, draft, shown, ignored, open_columns)
    return _add_rules(read, reviews, list_declined(corrections), year) if draft.base else read


def _add_rules(read: Review, rows: Sequence[RowReview], declined: set[str], year: int) -> Review:
    """Write the draft, and give each row the rules of the items that it has become."""
    written = write_document(read.draft, "", year, {})
    lines = read.table.transcript.lines
    if faults := check_table(written.data):
        return replace(read, written=written, faults=faults)
    keys = [key.replace("kind", "price") for key in list_kind_keys(lines)]
    declined -= {code for at, code in written.codes if keys[at] in read.table.marks}
    data = decline_rules(written.data, declined) if declined else written.data
    rules = {rule.item.code: rule for rule in list_proposals(data)}
    table = read_table(data)
    items = table.by_code
    groups = (x for part in table.sections for x in (part, *part.limited))
    limits = {group.code: group.taken_max for group in groups if group.max}
    for at, code in written.codes:
        if limits.get(code) and lines[at].row >= 0:
            rows[lines[at].row].loss_limit = limits[code]
        if code not in items or lines[at].row < 0:
            continue
        row = rows[lines[at].row]
        item = items[code]
        row.item = row.item or item
        if code in rules:
            row.rules.append(rules[code])
        elif item.kind in ADDED or row.kind is RowKind.BONUS:
            row.free = item
        if row.kind in ASIDE and not lines[at].written:  # its cell of points shows its limit
            row.points = item.violations[0].cap if item.violations else item.max or None
    leftovers = find_leftovers(read.table, read.draft, written, table)
    for at, code in written.codes:
        if code in declined:
            leftovers.pop(lines[at].row, None)
    # A remark stays in sight after it has been settled.
    settled = (row.row.at for row in rows if f"keep.{row.row.at}" in read.table.marks)
    shown = [rows[at] for at in sorted({*leftovers, *settled, *(x.row.at for x in read.rows)})]
    return replace(
        read, rows=shown, written=written, declined=frozenset(declined), leftovers=leftovers
    )


def _count_ignored(review: RowReview, roles: Sequence[ColumnRole]) -> int:
    places = (at for at, role in enumerate(roles) if role in _IGNORED and at not in review.unused)
    return sum(bool(parse_cell_points(get_cell(review.row.cells, at))) for at in places)


def _find_open_cells(
    review: RowReview, roles: Sequence[ColumnRole], table: FileTable, grid: TableRun, total: Decimal
) -> Iterator[tuple[int, str]]:
    """Yield the columns, with their keys, in which a row may have a price that nothing reads."""
    for at, (cell, role) in enumerate(zip(review.row.cells, roles, strict=False)):
        key = f"role.{table.leaders[grid.start]}.{at}"
        reading = parse_cell_points(cell)
        is_weight = at == grid.columns.weight and _changes_share(cell, review.points, total)
        is_number = role is ColumnRole.IGNORE and bool(is_weight or (reading and reading.points))
        may_be_rule = role in _UNREAD and (not reading or reading.each)
        is_rule = may_be_rule and (_RULE.search(cell) or find_english_rule(cell))
        if (is_number or is_rule) and key not in table.marks:
            yield at, key


def _changes_share(weight: str, points: Decimal | None, total: Decimal) -> bool:
    """Tell whether a weight in per cent differs from the share that a row has by its points."""
    share = parse_cell_points(weight.removesuffix("%"))
    return bool(share and total and abs(share.points - 100 * (points or ZERO) / total) >= 1)


def _read_kinds(reviews: Sequence[RowReview], table: FileTable, draft: TableDraft) -> None:
    """Give each row the kind of its innermost line, and the sums of its headings."""
    lines = table.transcript.lines
    innermost = {line.row: line.cell for line in lines if line.cell >= 0}
    for node, kind, depth, is_explained in _walk_nodes(draft, lines):
        line = lines[node.at]
        if line.row < 0:
            continue
        review = reviews[line.row]
        is_heading = kind in (RowKind.PART, RowKind.CEILING, RowKind.GROUP)
        if is_heading and line.is_scored and line.summing != RowKind.SUM:
            review.sums[line.cell] = line.points or ZERO, node.worth or ZERO
        for inner in (
            list_details(node) if kind in (RowKind.ITEM, RowKind.LEVELS) or is_heading else ()
        ):
            if lines[inner.at].row >= 0:
                reviews[lines[inner.at].row].explains = node.at
        is_outer = innermost.get(line.row, line.cell) != line.cell
        if is_outer and line.cell >= 0:
            review.groups.setdefault(line.cell, RowKind.WHOLE if kind is RowKind.ITEM else kind)
        if not is_outer and not (review.kind in (*STANDARD, RowKind.CEILING) and kind in ASIDE):
            review.kind = kind
            review.depth = depth
            review.cell = line.cell
            review.is_block = kind in ASIDE and bool(node.children)
            own = None if line.summing == RowKind.SUM else line.points
            points = own or line.plus or line.minus or node.worth
            review.points = find_heading_cap(node) if review.is_block else points
            review.is_explained = is_explained
    for at, points in table.sums.items():
        reviews[at].kind = RowKind.TOTAL
        reviews[at].points = points or None
        if points and points == table.transcript.total:
            reviews[at].sums[0] = draft.stated or points, draft.total


def _mark_joined_rows(reviews: Sequence[RowReview], lines: Sequence[Line]) -> None:
    for line in lines:
        for at in line.joined_rows:
            reviews[at].kind = RowKind.JOINED
            reviews[at].depth = reviews[line.row].depth


def _list_split_off(draft: TableDraft) -> list[int]:
    """List the lines below items that the owner has made bonuses of."""
    inside = (node.gives for part in draft.base for node in part.walk() if node.gives)
    return [at for bonus in (*draft.bonus, *inside) for node in bonus.walk() for at in node.sources]


def _walk_nodes(
    draft: TableDraft, lines: Sequence[Line]
) -> Iterator[tuple[Node, RowKind, int, bool]]:
    """Yield each node with its kind, its depth, and whether its item accounts for its points."""

    def visit(node: Node, depth: int) -> Iterator[tuple[Node, RowKind, int, bool]]:
        if node.takes or node.gives:
            kind = RowKind.BONUS if node.gives else RowKind.DEDUCTION
            yield from _walk_aside(node.gives or node, kind, depth)
            return
        if node.children and not node.levels:
            heading = RowKind.GROUP if depth else RowKind.PART
            yield node, RowKind.CEILING if node.ceiling else heading, depth, False
            for child in node.children:
                yield from visit(child, depth + 1)
        else:
            yield node, RowKind.LEVELS if node.levels else RowKind.ITEM, depth, False
            yield from ((child, RowKind.LEVEL, depth + 1, False) for child in node.children)
        scored = [lines[inner.at] for inner in node.details if lines[inner.at].is_scored]
        points = [line.points or ZERO for line in scored]
        are_levels = are_ordered(scored) and max(points) == node.worth
        is_explained = node.whole or are_levels or sum(points) == node.worth
        for inner in (inner for detail in node.details for inner in detail.walk()):
            yield (
                inner,
                RowKind.LEVEL if are_levels and inner.stated else RowKind.NOTE,
                depth + 1,
                is_explained,
            )

    if draft.frame:
        yield draft.frame, RowKind.PART, 0, False
    for part in draft.base:
        yield from visit(part, 0)
    for kind, nodes in ((RowKind.BONUS, draft.bonus), (RowKind.DEDUCTION, draft.minus)):
        for node in nodes:
            yield from _walk_aside(node, kind, 0)


def _walk_aside(node: Node, kind: RowKind, depth: int) -> Iterator[tuple[Node, RowKind, int, bool]]:
    for inner in node.walk():
        is_priced = inner is node or inner.is_rule or inner.line.plus
        yield inner, kind if is_priced else RowKind.NOTE, depth + (inner is not node), False


def _sort_numbers(review: RowReview, roles: Sequence[ColumnRole], table: FileTable) -> None:
    """Sort a row's numbers into used and unused, and flag the row if its points count nowhere."""
    row = review.row
    marked = table.marks.get(f"kind.{review.row.at}")
    if marked in (RowKind.WHOLE, RowKind.NOTE, RowKind.DEDUCTION) or (
        marked in STANDARD and review.points is None
    ):
        review.kind = RowKind(marked)
    is_note = review.kind is RowKind.NOTE
    if is_note:
        counts = bool(marked) or review.is_explained
    else:
        counts = review.kind in ASIDE or (review.kind is not RowKind.SKIP and bool(review.points))
    is_lost = False
    readings = zip(
        map(parse_cell_points, row.cells), (*roles, *repeat(None, len(row.cells))), strict=False
    )
    is_item_price = is_note and any(
        x and (x.each or x.points < 0 or role is ColumnRole.MINUS) for x, role in readings
    )
    for at, cell in enumerate(row.cells):
        role = roles[at] if roles else ColumnRole.NAME
        reading = parse_cell_points(cell.partition("\n")[0])
        if role in _PRICED and re.search("[1-9]", cell):
            is_price = role is ColumnRole.MINUS or (
                reading and (reading.points < 0 or reading.each)
            )
            is_used = counts or (is_note and bool(is_price))
            (review.used if is_used else review.unused).append(at)
            is_lost |= not is_used and not (is_note and reading is None)
        elif role is not ColumnRole.NUMBER and role not in _IGNORED and not counts:
            is_stated = at == review.cell and (review.points or 0) > 0 and not is_item_price
            is_rule = is_note and reading and (reading.each or (reading.up_to and is_item_price))
            if is_stated or (at and reading and reading.points > 0 and not is_rule):
                review.unused.append(at)
                is_lost = True
            elif not is_note and any(list_point_mentions(cell)):
                review.unused.append(at)
    if counts and not review.used and review.points:
        review.used.append(review.cell)
    is_open = review.kind in (RowKind.NOTE, RowKind.SKIP) and not marked and not row.hidden
    if is_lost and is_open and row.at in table.inside:
        review.kind = RowKind.UNUSED
