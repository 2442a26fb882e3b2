"""Say what became of each row of a file: its kind, its sum, and its numbers that are not used."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from models.criteria.rules.transcript.corrections import FileTable, Role
from models.criteria.rules.transcript.doubts import Draft
from models.criteria.rules.transcript.model import ASIDE, STANDARD, Kind, Line, Row
from models.criteria.rules.transcript.scoring import are_ordered
from models.criteria.rules.transcript.tree import ZERO, Node
from models.criteria.rules.transcript.wording import cell_points, mentions

_PRICED = (Role.POINTS, Role.PLUS, Role.MINUS)


@dataclass(slots=True)
class RowReview:
    """A row as it is read. `sums`: for a cell that heads rows, its points and their sum."""

    row: Row
    kind: Kind = Kind.SKIP
    depth: int = 0
    points: Decimal | None = None
    cell: int = 0
    sums: dict[int, tuple[Decimal, Decimal]] = field(default_factory=dict)
    used: list[int] = field(default_factory=list)
    unused: list[int] = field(default_factory=list)
    """The columns of its numbers that do and do not count."""
    is_explained: bool = False
    """Its points repeat or divide those of the item that it explains."""


@dataclass(frozen=True, slots=True)
class Review:
    """The rows of a file that are worth showing, in order."""

    rows: Sequence[RowReview]
    ignored: int
    """How many numbers stand in columns that are not read."""

    @property
    def lost(self) -> list[RowReview]:
        """The rows with points that count nowhere, and that nobody has chosen to leave out."""
        return [row for row in self.rows if row.kind is Kind.UNUSED]


def review_rows(table: FileTable, draft: Draft) -> Review:
    """Review the table's rows, and those around it that hold points."""
    reviews = [RowReview(row) for row in table.rows]
    lines = table.transcript.lines
    for node, kind, depth, is_explained in _walk(draft, lines):
        line = lines[node.at]
        if line.row < 0:
            continue
        review = reviews[line.row]
        if kind in (Kind.PART, Kind.GROUP) and line.is_scored:
            review.sums[line.cell] = line.points or ZERO, node.worth or ZERO
        is_outer = review.kind is not Kind.SKIP and line.cell < review.cell
        if not is_outer and not (review.kind in STANDARD and kind in ASIDE):
            review.kind, review.depth, review.cell = kind, depth, line.cell
            review.points = line.points or line.plus or line.minus or node.worth
            review.is_explained = is_explained
    for at, points in table.sums.items():
        reviews[at].kind, reviews[at].points = Kind.TOTAL, points or None
        if points and points == table.transcript.total:
            reviews[at].sums[0] = draft.stated or points, draft.total
    shown, ignored = [], 0
    grids = {at: grid for grid in table.grids for at in range(grid.start, grid.end)}
    for review in reviews:
        at, grid = review.row.at, grids.get(review.row.at)
        if grid and at < grid.first and review.kind is Kind.SKIP:
            review.kind = Kind.HEADING
        elif at not in table.transcript.grade_rows:
            roles = table.roles[grid.start] if grid and not review.row.loose else ()
            ignored += _sort_numbers(review, roles, table)
        if at in table.inside or (review.unused and not any(at in x for x in table.elsewhere)):
            shown.append(review)
    return Review(shown, ignored)


def _walk(draft: Draft, lines: Sequence[Line]) -> Iterator[tuple[Node, Kind, int, bool]]:
    """Yield each node with its kind, its depth, and whether its item accounts for its points."""

    def visit(node: Node, depth: int) -> Iterator[tuple[Node, Kind, int, bool]]:
        if node.children and not node.levels:
            yield node, Kind.GROUP if depth else Kind.PART, depth, False
            for child in node.children:
                yield from visit(child, depth + 1)
        else:
            yield node, Kind.LEVELS if node.levels else Kind.ITEM, depth, False
            yield from ((child, Kind.LEVEL, depth + 1, False) for child in node.children)
        scored = [lines[inner.at] for inner in node.details if lines[inner.at].is_scored]
        points = [line.points or ZERO for line in scored]
        are_levels = are_ordered(scored) and max(points) == node.worth
        is_explained = node.whole or are_levels or sum(points) == node.worth
        for inner in (inner for detail in node.details for inner in detail.walk()):
            yield inner, Kind.LEVEL if are_levels and inner.stated else Kind.NOTE, depth + 1, is_explained

    for part in draft.base:
        yield from visit(part, 0)
    for kind, nodes in ((Kind.BONUS, draft.bonus), (Kind.DEDUCTION, draft.minus)):
        for node in nodes:
            yield from ((inner, kind, int(inner is not node), False) for inner in node.walk())


def _sort_numbers(review: RowReview, roles: Sequence[Role], table: FileTable) -> int:
    """Sort a row's numbers into used and unused; return how many stand in ignored columns."""
    row, marked = review.row, table.marks.get(f"kind.{review.row.at}")
    if marked and (review.kind is Kind.SKIP or marked == Kind.WHOLE):
        review.kind = Kind(marked)
    is_price = review.kind is Kind.NOTE and (marked or review.is_explained)
    counts = review.kind not in (Kind.NOTE, Kind.SKIP) and review.points is not None
    ignored = 0
    for at, cell in enumerate(row.cells):
        role = roles[at] if roles else Role.NAME
        found = cell_points(cell.partition("\n")[0])
        if role in _PRICED and any(digit in cell for digit in "123456789"):
            is_rule = found is None or found.points < 0 or found.each or role is Role.MINUS
            is_used = counts or is_price or (review.kind is Kind.NOTE and is_rule and found)
            (review.used if is_used else review.unused).append(at)
        elif role in (Role.IGNORE, Role.SELF):
            ignored += found is not None
        elif role is not Role.NUMBER and not counts and not is_price:
            is_stated = review.points is not None and review.points > 0 and at == review.cell
            is_left_out = review.kind is Kind.SKIP and any(mentions(cell))
            if (found and found.points and at) or is_stated or is_left_out:
                review.unused.append(at)
    if counts and not review.used:
        review.used.append(review.cell)
    is_open = review.kind in (Kind.NOTE, Kind.SKIP) and not marked and not row.hidden
    is_remark = review.kind is Kind.SKIP and not any(roles[at] in _PRICED for at in review.unused if roles)
    if review.unused and is_open and not is_remark and row.at in table.inside:
        review.kind = Kind.UNUSED
    return ignored
