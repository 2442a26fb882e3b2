"""Where everything of a self-score sheet stands in its workbook, for writing and for reading."""

import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from itertools import count
from typing import TYPE_CHECKING

from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import PERCENT, Answer
from models.criteria.rules.kinds import ADDED
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.kinds.subtract import Subtract
from models.criteria.rules.table import CriteriaTable, Group, Item
from models.criteria.rules.terms import UNCAPPED, Violation
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.rules.stages import hash_sheet_inputs

if TYPE_CHECKING:
    from xlsxwriter.format import Format
    from xlsxwriter.worksheet import Worksheet


NUMBER, CODE, NAME, UNIT, MOST, TARGET, RESULT, MARK, POINTS, NOTE, KEY, BEGUN = "ABCDEFGHIJKL"
"""The columns. KEY (whose row it is) and BEGUN (whether an optional part counts) are hidden."""
HEADER = 5
"""The row of the headings; the rows above it name the sheet."""
MARKS = "_thidua"
"""The very hidden sheet that says whose workbook this is, and holds the levels to choose from."""
FORMAT = "thidua-sheet-1"
BEFORE = "EFGH"
"""Columns of the hidden sheet: a code, its answer, note and target when the workbook was made."""
NOT_ASSIGNED = "x"
"""What stands in MARK beside an item that the unit was not given."""
NO_LEVELS = (0, 0)


@dataclass(frozen=True, slots=True)
class ItemBlock:
    """An item's rows: its own, and one below for each violation.

    `levels`: first and last row of what can be chosen, on the hidden sheet; 0 where there is none.
    """

    state: ItemState
    row: int
    below: tuple[tuple[Violation, int], ...]
    levels: tuple[int, int]

    @property
    def item(self) -> Item:
        """The item."""
        return self.state.item

    @property
    def takes_result(self) -> bool:
        """Whether something is filled in on the item's own row, not only below it."""
        return not isinstance(self.item.rule, Subtract)

    @property
    def takes_target(self) -> bool:
        """Whether the unit states the target: nobody else has, or it has stated its own plan.

        A plan of one's own beside a target in per cent is stated in the chat; here it can be seen,
        changed and taken away.
        """
        if not isinstance(self.item.rule, Measured) or self.state.target is not None:
            return False
        answer = self.state.answer
        own = answer is not None and answer.target is not None and self.item.unit == PERCENT
        return own or self.item.target is None

    @property
    def counted(self) -> tuple[tuple[Violation, int], ...]:
        """The violations that the unit counts, with their rows."""
        return tuple(pair for pair in self.below if pair[0].auto_from is None)

    @property
    def keys(self) -> tuple[tuple[str, int], ...]:
        """What stands in KEY on the item's rows."""
        code = self.item.code
        return (
            (code, self.row),
            *((f"{code}/{violation.code}", row) for violation, row in self.below),
        )


@dataclass(frozen=True, slots=True)
class Heading:
    """A part's or a group's row; its items end at `last`."""

    group: Group
    row: int
    last: int
    top: bool


@dataclass(frozen=True)
class SheetLayout:
    """The rows of a sheet, in order, and where the levels stand on the hidden sheet."""

    headings: tuple[Heading, ...]
    blocks: tuple[ItemBlock, ...]
    levels: Mapping[str, tuple[int, int]]
    """Code of a tiered item -> first and last row."""

    @cached_property
    def last(self) -> int:
        """The last row of the body."""
        return max((heading.last for heading in self.headings), default=HEADER)

    @cached_property
    def spans(self) -> dict[str, tuple[int, int]]:
        """The first and last row of each group and item, by its code."""
        groups = {heading.group.code: (heading.row, heading.last) for heading in self.headings}
        return groups | {x.item.code: (x.row, x.row + len(x.below)) for x in self.blocks}

    @cached_property
    def parts(self) -> dict[str, Heading]:
        """Part code -> its row."""
        return {heading.group.code: heading for heading in self.headings if heading.top}


def lay_out_sheet(view: SheetDetails) -> SheetLayout:
    """Assign a sheet's rows; the same sheet always gets the same ones."""
    headings: list[Heading] = []
    blocks: list[ItemBlock] = []
    levels = dict(_list_level_ranges(view.loaded.table))

    def lay_out_group(group: Group, row: int, *, top: bool) -> int:
        """Lay out a group from `row` on, and return the first row after it."""
        following = row + 1
        for child in group.children:
            if isinstance(child, Group):
                following = lay_out_group(child, following, top=False)
                continue
            below = tuple(zip(child.violations, count(following + 1)))
            state = view.items[child.code]
            blocks.append(ItemBlock(state, following, below, levels.get(child.code, NO_LEVELS)))
            following += 1 + len(below)
        headings.append(Heading(group, row, following - 1, top))
        return following

    row = HEADER + 1
    for part in view.loaded.table.parts:
        row = lay_out_group(part, row, top=True)
    headings.sort(key=lambda heading: heading.row)
    return SheetLayout(tuple(headings), tuple(blocks), levels)


def _list_level_ranges(table: CriteriaTable) -> Iterator[tuple[str, tuple[int, int]]]:
    row = 1
    for item in table.items:
        if item.tiers:
            yield item.code, (row, row + len(item.tiers) - 1)
            row += len(item.tiers)


def compute_sheet_stamp(view: SheetDetails) -> str:
    """Compute the stamp of the sheet as `view` shows it."""
    versions = {code: state.version for code, state in view.items.items()}
    targets = {
        code: state.target
        for code, state in view.items.items()
        if state.target is not None or state.not_assigned
    }
    return hash_sheet_inputs(view.status.sheet_id, view.loaded.content_hash, versions, targets)


@dataclass(frozen=True, slots=True)
class Before:
    """What the sheet said of an item when its workbook was made."""

    answer: Answer | None
    note: str
    target: str
    """The head's; "-" for an item that the unit was not given."""


def snapshot_item(state: ItemState) -> Before:
    """Return what a workbook stores of an item, to detect later changes on both sides."""
    target = "" if state.target is None else f"{state.target.normalize():f}"
    return Before(state.answer, clean_cell_text(state.note), "-" if state.not_assigned else target)


# -- cells ----------------------------------------------------------------------------------------
# An answer as the cells in which a person fills it in, and those words on their own.


Value = Decimal | int | str


def map_input_cells(block: ItemBlock, t: Translator) -> dict[str, Value]:
    """Map each cell that a person fills in for an item ("G12") to its value, or to ""."""
    state = block.state
    row = block.row
    answer = state.answer or Answer()
    cells: dict[str, Value | None] = {f"{NOTE}{row}": clean_cell_text(state.note)}
    if block.takes_result:
        cells[f"{RESULT}{row}"] = _format_result(block.item, answer, t)
    if block.takes_target:
        stated = block.item.target if answer.target is None else answer.target
        cells[f"{TARGET}{row}"] = stated
    if block.item.na_allowed:
        cells[f"{MARK}{row}"] = NOT_ASSIGNED if answer.not_assigned else None
    for violation, below in block.counted:
        cells[f"{RESULT}{below}"] = answer.counts.get(violation.code)
    return {address: "" if value is None else value for address, value in cells.items()}


def _format_result(item: Item, answer: Answer, t: Translator) -> Value | None:
    if answer.tier is not None:
        return list_level_labels(item, t)[answer.tier - 1]
    if answer.met is not None:
        return list_met_labels(t)[0 if answer.met else 1]
    return answer.actual if answer.count is None else answer.count


def list_level_labels(item: Item, t: Translator) -> tuple[str, ...]:
    """List the levels' labels, numbered if two of them are the same."""
    labels = [t.pick(tier.vi, tier.en) for tier in item.tiers]
    if len(set(map(str.casefold, labels))) < len(labels):
        labels = [f"{n}. {label}" for n, label in enumerate(labels, start=1)]
    return tuple(map(clean_cell_text, labels))


def list_met_labels(t: Translator) -> tuple[str, str]:
    """Return the labels for met and not met."""
    return strip_markup(t("Met")), strip_markup(t("Not met"))


def label_pending_points(t: Translator) -> str:
    """Return the label for points that need the whole cluster's results."""
    return strip_markup(t("later"))


def strip_markup(words: str) -> str:
    """Strip a text's markup, which a cell cannot show."""
    striptags = getattr(words, "striptags", None)
    return str(striptags() if striptags else words)


def clean_cell_text(text: str) -> str:
    """Make a person's text fit a cell: NFC, one line, no control characters."""
    line = " ".join(unicodedata.normalize("NFC", text).split())
    return "".join(
        character for character in line if unicodedata.category(character) not in {"Cc", "Cs"}
    )


def write_max_points(page: Worksheet, place: str, node: Group | Item, look: Format) -> None:
    """Write a row's standard points, or "∞" for a bonus or deduction without a cap."""
    if (
        not node.max
        and node.highest == UNCAPPED
        and (isinstance(node, Group) or node.kind in ADDED)
    ):
        page.write_string(place, "∞", look)
    else:
        page.write_number(place, float(node.max), look)


def to_cell_number(value: Value) -> float | int:
    """Convert a number to the type that a spreadsheet stores."""
    return value if isinstance(value, int) else float(value)
