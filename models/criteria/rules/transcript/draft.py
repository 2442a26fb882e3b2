"""Find the open questions about an imported table, and apply the head's answers.

Lines are identified by their position in the file, so an answer stays valid whatever else is
answered. The table is rebuilt from all answers each time, so the last one can be taken back.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from enum import StrEnum

from models.criteria.rules.import_report import UnusedKind
from models.criteria.rules.transcript.bonuses_and_deductions import (
    extract_bonuses_and_deductions,
    find_cap,
    find_own_cap,
    find_price,
    find_stated_cap,
    list_leaves,
    mark_as_losses,
)
from models.criteria.rules.transcript.model import (
    ALL_TABLES,
    ASIDE,
    STANDARD,
    USUAL_SCALES,
    BonusPlace,
    Direction,
    Grade,
    Line,
    RowKind,
    Times,
    Transcript,
)
from models.criteria.rules.transcript.own_bonuses import list_spans, return_bonuses, split_bonuses
from models.criteria.rules.transcript.price_placement import place_prices, states_ceiling
from models.criteria.rules.transcript.scoring import are_ordered, find_loss
from models.criteria.rules.transcript.shared_limits import limit_bonuses
from models.criteria.rules.transcript.tree import ZERO, Node, list_levels
from models.criteria.rules.transcript.wording import is_bonus, is_degree, is_minus, states_rate

__all__ = [
    "DoubtAnswer",
    "Node",
    "NumberDoubt",
    "Open",
    "Say",
    "TableDraft",
    "build_draft",
    "find_chosen_table",
    "find_own_cap",
    "find_price",
    "list_leaves",
    "list_levels",
]

WHOLE = -1
"""The line index of answers about the whole table."""
MOST_QUESTIONS = 5
MOST_OFFERED = 4
_MIN_NUMBERED_LEVELS = 3


class Say(StrEnum):
    """The kinds of answer about a line or the whole table."""

    POINTS = "points"  # it is worth so many
    PART_OF = "text"  # it explains the line above
    LEAVE_OUT = "drop"
    ADD_UP = "sum"  # a group is worth what is inside; the table, what its parts are
    LEVELS = "levels"  # of what is inside, one is chosen
    CAP = "cap"  # all points beside the base together
    YEAR = "year"
    TABLE = "table"  # of several in the file, this one; without a number, all as one
    ONE_ITEM = "item"  # a group keeps its points, given freely; what is inside explains it
    ENOUGH = "enough"  # no more questions
    CEILING = "ceiling"  # a group counts what is inside up to its own points
    MINUS = "minus"  # the three directions of a price
    PLUS = "plus"
    FREE = "free"


@dataclass(frozen=True, slots=True)
class DoubtAnswer:
    """An answer: its kind, the line that it is about, and its number if it has one."""

    what: Say
    line: int = WHOLE
    value: Decimal | None = None


class Open(StrEnum):
    """The kinds of question about an imported table."""

    TABLE = "table"
    YEAR = "year"
    NO_POINTS = "no_points"
    SUM = "sum"
    CAP = "cap"
    TOTAL = "total"
    DIRECTION = "direction"


@dataclass(frozen=True, slots=True)
class NumberDoubt:
    """A question: the file's number (`given`), the computed one (`found`), and likely answers."""

    kind: Open
    line: int = WHOLE
    given: Decimal | None = None
    found: Decimal | None = None
    offers: tuple[DoubtAnswer, ...] = ()
    words: str = ""
    """The sentence that it is about."""


@dataclass(slots=True)
class TableDraft:
    """The table as understood so far: standard parts (`base`), bonuses and deductions (`minus`)."""

    base: list[Node]
    bonus: list[Node]
    minus: list[Node]
    bonus_cap: Decimal | None
    minus_cap: Decimal | None
    year: int | None
    total: Decimal
    doubts: tuple[NumberDoubt, ...]
    source: Transcript | None = None
    stated: Decimal | None = None
    """The standard points by the file's total, which may have included the bonus."""
    unsettled: tuple[NumberDoubt, ...] = ()
    """All doubts about points, also those beyond the few that are asked one by one."""
    frame: Node | None = None
    """The single heading that holds all parts, and is none itself."""
    bonus_places: Mapping[int, BonusPlace] = field(default_factory=dict)
    """Where the bonuses below a heading count, by the heading's line."""
    bonus_limits: Mapping[int, Decimal] = field(default_factory=dict)
    """The most that the bonuses below a heading add together, by the heading's row."""


def build_draft(
    transcript: Transcript, answers: Sequence[DoubtAnswer], years: Sequence[int]
) -> TableDraft:
    """Return the table that the lines make with the answers; `years`: those it may be for.

    The draft is usable whatever is still in doubt: each doubt has a safe default.
    """
    choices = {answer.what: answer.value for answer in answers if answer.line == WHOLE}
    root = _build_tree(transcript, answers)
    stated = _uncount_bonus(root, transcript.total, transcript.grades)
    spans = list_spans(root)
    marked = [*_take_marked(root), *split_bonuses(root)]
    place_prices(root)
    taken = {row.at for node in marked for row in node.walk()}
    spans = {at: rows | (spans.get(at, set()) & taken) for at, rows in list_spans(root).items()}
    bonus, minus = extract_bonuses_and_deductions(root)
    # A bonus that stands in a part obeys that part's limits; a footnote is the whole table's.
    own = [node for node in marked if node.line.marked == RowKind.BONUS and not _is_prose(node)]
    bonus += own
    bonus_places = return_bonuses(root, bonus, spans)
    bonus_limits = limit_bonuses(root, bonus, spans)
    for node in (node for node in marked if not any(node is row for row in own)):
        (bonus if node.line.marked == RowKind.BONUS else minus).append(node)
    is_below = bool(bonus) and all(node.line.row < transcript.total_row for node in bonus)
    if is_below and stated == transcript.total == root.added + (find_cap(bonus) or ZERO):
        stated = root.added
    missing = None if stated is None else stated - root.added
    doubts = list(_settle_children(root, missing))
    total = root.added
    stated = total if transcript.total == total else stated
    if not doubts and Say.ADD_UP not in choices and stated not in (None, total):
        doubts.append(
            NumberDoubt(Open.TOTAL, given=stated, found=total, offers=(DoubtAnswer(Say.ADD_UP),))
        )
    doubts = [] if Say.ENOUGH in choices else doubts
    if _has_unused_rows(transcript):
        doubts = list(map(_drop_corrections, doubts))
    unsettled = tuple(doubts)
    year = int(choices.get(Say.YEAR) or 0) or _choose_year(transcript, years)
    if year not in years:
        offers = tuple(DoubtAnswer(Say.YEAR, value=Decimal(year)) for year in years)
        doubts.insert(0, NumberDoubt(Open.YEAR, offers=offers))
    allowed = max(MOST_QUESTIONS - len(answers), year not in years)
    base = _drop_frame(root.children)
    frame = None if base is root.children else root.children[0]
    if stated is None and frame and transcript.lines[frame.at].points == total:
        stated = total  # “A. Điểm chuẩn: 100” above all parts is the file's total
    return TableDraft(
        base=base,
        bonus=bonus,
        minus=minus,
        bonus_cap=choices.get(Say.CAP) or transcript.gain_limit or find_cap(bonus),
        minus_cap=transcript.loss_limit or find_stated_cap(minus),
        year=year,
        total=total,
        doubts=tuple(doubts[:allowed]),
        source=transcript,
        stated=stated,
        unsettled=unsettled,
        frame=frame,
        bonus_places=bonus_places,
        bonus_limits=bonus_limits,
    )


def _has_unused_rows(transcript: Transcript) -> bool:
    unused = (*transcript.unused, *(entry for line in transcript.lines for entry in line.unused))
    return any(entry.kind is UnusedKind.ROW and entry.points for entry in unused)


def _drop_corrections(doubt: NumberDoubt) -> NumberDoubt:
    """Offer no points to fill a gap that an unused row may explain."""
    offers = tuple(offer for offer in doubt.offers if offer.what is not Say.POINTS)
    return replace(doubt, offers=offers or doubt.offers)


def _choose_year(transcript: Transcript, years: Sequence[int]) -> int | None:
    """Return the year that the file was sent for, unless it names a later allowed one."""
    if (
        transcript.year
        and transcript.year in years
        and transcript.year > (transcript.sent_for or 0)
    ):
        return transcript.year
    return transcript.sent_for or transcript.year


def find_chosen_table(answers: Sequence[DoubtAnswer]) -> str | None:
    """Return the answer about a file's tables as the value of the correction `table`, if any."""
    for answer in reversed(answers):
        if answer.what is Say.TABLE:
            return ALL_TABLES if answer.value is None else str(answer.value)
    return None


# -- the tree -------------------------------------------------------------------------------------


def _build_tree(transcript: Transcript, answers: Sequence[DoubtAnswer]) -> Node:
    """Nest the lines by their levels, with the answers applied."""
    choices: dict[int, dict[Say, Decimal | None]] = {}
    for answer in answers:
        choices.setdefault(answer.line, {})[answer.what] = answer.value
    path = [Node(WHOLE, Line(-1, "", transcript.title))]
    for at, written in enumerate(transcript.lines):
        own = choices.get(at, {})
        line = _apply_choices(written, own)
        node = Node(at, line, levels=line.levels or Say.LEVELS in own, whole=Say.ONE_ITEM in own)
        node.levels = line.marked == RowKind.LEVELS if line.marked else node.levels
        node.whole |= line.marked == RowKind.WHOLE
        if Say.ADD_UP in own or Say.POINTS in own:
            node.line = replace(line, points=own.get(Say.POINTS), each=False, assumed=False)
        while path[-1].line.level >= line.level:
            path.pop()
        parent = path[-1]
        if not line.times and _heads_rates(parent.line):
            node.line = replace(node.line, times=Times.EACH)
        if Say.PART_OF in own:
            (parent.children or [parent])[-1].details.append(node)
        elif Say.LEAVE_OUT not in own:
            parent.children.append(node)
        path.append(node)
    return path[0]


def _heads_rates(line: Line) -> bool:
    """Tell whether a heading of deductions says that its rows count for each occasion."""
    return is_minus(line.name) and states_rate(line.text) and not find_loss(line.text)


def _apply_choices(line: Line, choices: Collection[Say]) -> Line:
    """Give a line the ceiling and the direction that were chosen for it."""
    if Say.CEILING in choices:
        line = replace(line, summing=RowKind.CEILING)
    for answer in {Say.MINUS, Say.PLUS, Say.FREE}.intersection(choices):
        line = replace(line, direction=Direction(answer.value))
    if line.is_unsigned and line.direction == Direction.MINUS:
        return replace(line, plus=None, minus=line.plus)
    return line


def _take_marked(node: Node, block: str = "") -> Iterator[Node]:
    """Take out of the tree what the file's owner has called a bonus or a deduction.

    A row stays in a `block` of its own kind, and a price below an item is that item's deduction.
    """
    children = node.children
    node.children = []
    others = (child for child in children if child.line.marked not in ASIDE)
    is_item = bool(node.stated and not block) and not any(child.worth for child in others)
    for child in children:
        kind = child.line.marked
        yield from _take_marked(child, _find_block_kind(child) or block)
        is_own_loss = kind == RowKind.DEDUCTION and is_item and not _is_prose(child)
        if is_own_loss and not child.children:
            node.children.append(mark_as_losses(child))
        elif kind in ASIDE and (kind != block or _is_prose(child)):
            yield child
        else:
            node.children.append(child)


def _find_block_kind(node: Node) -> str:
    """Return whether a line heads bonuses or deductions; nothing if neither, or both."""
    if node.line.marked in ASIDE:
        return node.line.marked
    adds = is_bonus(node.line.name)
    takes = is_minus(node.line.name)
    if adds == takes or not node.is_aside:
        return ""
    return RowKind.BONUS if adds else RowKind.DEDUCTION


def _is_prose(node: Node) -> bool:
    """Tell whether a row is a mere sentence, such as a footnote, without a number or a cell."""
    line = node.line
    return line.cell >= 0 and not (line.number or line.written or line.plus or line.minus)


def _is_marked_group(node: Node) -> bool:
    """Tell whether the file's owner has made it a heading, or an item of a line inside."""
    _, *inside = node.walk()
    is_heading = node.line.marked in (RowKind.PART, RowKind.GROUP) or bool(node.line.summing)
    has_items = not node.line.marked and any(inner.line.marked in STANDARD for inner in inside)
    return bool(node.added) and (is_heading or has_items)


def _uncount_bonus(root: Node, total: Decimal | None, grades: Sequence[Grade]) -> Decimal | None:
    """Keep a bonus that the total includes as a bonus, if its points only cap its items.

    So it is if open-ended deductions stand beside it, if only the rest makes a usual scale, or if
    it is the last part and every grade can be reached without it. Returns the total without it.
    """
    has_deductions = any(is_minus(x.line.name) and x.line.points is None for x in root.children)
    scored = [node for node in root.children if node.worth and not is_minus(node.line.name)]
    for node in root.children:
        line = node.line
        is_beside_base = has_deductions or node.added != node.worth
        rest = (total or ZERO) - (line.points or ZERO)
        is_beside_base |= rest in USUAL_SCALES and total not in USUAL_SCALES
        is_last = len(scored) > 1 and node is scored[-1]
        is_beside_base |= is_last and all(grade.least <= rest for grade in grades)
        is_cap = line.counted and is_bonus(line.name) and node.children and is_beside_base
        if is_cap and not line.marked and total and line.points and line.points < total:
            node.line = replace(line, counted=False)
            total = total - line.points
    return total


def _drop_frame(base: list[Node]) -> list[Node]:
    """Drop a single heading that holds all groups, so that these become the parts."""
    inside = base[0].children if len(base) == 1 else []
    groups = len(inside) > 1 and all(child.children for child in inside)
    return inside if groups and base[0].stated in (None, base[0].added) else base


# -- what is in doubt -----------------------------------------------------------------------------


def _find_ceilings(rows: Sequence[Node], *, do_add_up: bool) -> None:
    """Mark the headings whose points cap their rows.

    One overfull heading may be a typing error; several, whose points add up, suggest ceilings.
    """
    silent = []
    for node in (row for row in rows if row.stated and row.added > row.stated and not row.whole):
        if node.holds_prices or node.line.summing == RowKind.CEILING:
            node.ceiling = True
        elif not node.levels and not _has_levels(node):
            node.ceiling = states_ceiling(node)
            silent += [] if node.ceiling or node.line.counted or _is_listed(node) else [node]
    for node in silent if do_add_up and len(silent) > 1 else ():
        node.ceiling = node.is_guess = True


def _is_listed(node: Node) -> bool:
    """Tell whether the lines inside are an unnumbered list, such as may explain an item."""
    scored = [child for child in node.children if child.worth]
    are_plain = not any(child.added or child.line.number for child in scored)
    fit = all((child.worth or ZERO) <= (node.worth or ZERO) for child in scored)
    return are_plain and fit and node.line.level > 0


def _settle_node(node: Node) -> Iterator[NumberDoubt]:
    """Decide whether a line is a group, an item with levels, or an item with explanations."""
    if node.line.assumed:
        yield NumberDoubt(
            Open.NO_POINTS, node.at, offers=(DoubtAnswer(Say.POINTS, node.at, node.worth),)
        )
    scored = [child for child in node.children if child.worth]
    stated = node.stated
    flat = not any(child.added for child in scored)
    is_group = node.ceiling or (node.holds_prices and bool(scored)) or _is_marked_group(node)
    if flat and not node.whole and not is_group and (node.levels or _has_levels(node)):
        node.make_item(levels=True)
        return
    differs = stated is not None and node.added != stated and not node.ceiling
    repeats = flat and len(scored) == 1 and not differs and node.line.level > 0
    is_item = not scored or node.whole or node.levels
    is_item |= differs and (_is_listed(node) or (node.line.counted and not states_ceiling(node)))
    is_item |= repeats and (_is_listed(node) or len(node.children) > 1)
    if is_item and not is_group:
        node.make_item()
        return
    doubts = [_ask_sum(node)] if differs or (node.is_guess and node.line.level) else []
    missing = None
    if stated is not None:
        missing = ZERO if node.ceiling else stated - node.added
    node.levels = False
    yield from list(_settle_children(node, missing)) or doubts
    node.ceiling &= node.added > (stated or ZERO)
    if not node.ceiling:
        node.line = replace(node.line, points=node.added, each=False)


def _settle_children(node: Node, missing: Decimal | None) -> Iterator[NumberDoubt]:
    """Keep the children with points; the others explain the line above them, or are left out.

    A row with a number of its own never explains its sibling.
    """
    items: list[Node] = []
    blank: list[Node] = []
    for child in node.children:
        if child.worth:
            items.append(child)
        elif child.line.number and not child.is_rule:
            blank.append(child)
        elif not (child.takes or (items and child.line.number)):
            (items or [node])[-1].details.append(child)
    node.children = [child for child in node.children if child.worth or child.takes]
    if missing is None:  # a gap in a list is asked about, but not the headings around it
        blank = [child for child in blank if items and items[0].at < child.at < items[-1].at]
    if missing is None or missing > 0:
        yield from (_ask_points(child, missing if len(blank) == 1 else None) for child in blank)
    _find_ceilings(items, do_add_up=not missing)
    for child in items:
        yield from _settle_node(child)


def _has_levels(node: Node) -> bool:
    """Tell whether one line inside is worth all the points, and the others less and less."""
    lines = [child.line for child in node.children if child.is_level]
    are_few = len(lines) < _MIN_NUMBERED_LEVELS
    if are_few and all(x.number and x.points and not is_degree(x.name) for x in lines):
        return False  # two numbered items, of which one may be mistyped
    return are_ordered(lines) and max(line.points or ZERO for line in lines) == node.worth


def _ask_points(node: Node, rest: Decimal | None) -> NumberDoubt:
    offers = [DoubtAnswer(Say.POINTS, node.at, rest)] if rest else []
    if node.line.level:
        offers.append(DoubtAnswer(Say.PART_OF, node.at))
    return NumberDoubt(
        Open.NO_POINTS, node.at, offers=(*offers, DoubtAnswer(Say.LEAVE_OUT, node.at))
    )


def _ask_sum(node: Node) -> NumberDoubt:
    """Ask why a group differs from the sum inside: a wrong number, levels, or a cap."""
    given = node.stated or ZERO
    actual_sum = node.added
    scored = [child for child in node.children if child.worth]
    items = [child for child in scored if not child.added]
    offers = []
    if len(items) == len(scored) and len(best := list_levels(node)) > 1 and best[0].points == given:
        offers.append(DoubtAnswer(Say.LEVELS, node.at))
    for item in items if len(items) <= MOST_OFFERED else ():
        right = (item.worth or ZERO) + given - actual_sum
        if right > 0:
            offers.append(DoubtAnswer(Say.POINTS, item.at, right))
    offers += [DoubtAnswer(Say.ADD_UP, node.at), DoubtAnswer(Say.ONE_ITEM, node.at)]
    offers += [DoubtAnswer(Say.CEILING, node.at)] if actual_sum > given else []
    return NumberDoubt(Open.SUM, node.at, given, actual_sum, tuple(offers))
