"""Where everything of a sheet stands in its workbook, and how it looks."""

import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any, ClassVar

from xlsxwriter import Workbook
from xlsxwriter.format import Format
from xlsxwriter.worksheet import Worksheet

from handlers.i18n import Translator
from models.criteria.rules.answers import PERCENT, Answer
from models.criteria.rules.kinds import ADDED
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.kinds.subtract import Subtract
from models.criteria.rules.table import CriteriaTable, Group, Item
from models.criteria.rules.terms import UNCAPPED, Violation
from models.scoring.queries.sheet import ItemState, SheetView
from models.scoring.rules.stages import stamp_of

# -- layout ---------------------------------------------------------------------------------------
# Where everything of a self-score sheet stands in its workbook, for writing and for reading.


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
class Block:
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
        return tuple(each for each in self.below if each[0].auto_from is None)

    @property
    def keys(self) -> tuple[tuple[str, int], ...]:
        """What stands in KEY on the item's rows."""
        code = self.item.code
        return ((code, self.row), *((f"{code}/{each.code}", row) for each, row in self.below))


@dataclass(frozen=True, slots=True)
class Heading:
    """A part's or a group's row; its items end at `last`."""

    group: Group
    row: int
    last: int
    top: bool


@dataclass(frozen=True)
class Layout:
    """The rows of a sheet, in order, and where the levels stand on the hidden sheet."""

    headings: tuple[Heading, ...]
    blocks: tuple[Block, ...]
    levels: Mapping[str, tuple[int, int]]
    """Code of a tiered item -> first and last row."""

    @cached_property
    def last(self) -> int:
        """The last row of the body."""
        return max((each.last for each in self.headings), default=HEADER)

    @cached_property
    def parts(self) -> dict[str, Heading]:
        """Part code -> its row."""
        return {each.group.code: each for each in self.headings if each.top}


def layout_of(view: SheetView) -> Layout:
    """The same view, the same rows."""
    headings: list[Heading] = []
    blocks: list[Block] = []
    levels = dict(_levels(view.loaded.table))
    row = HEADER + 1
    for part in view.loaded.table.parts:
        row = _place(part, row, view, levels, headings, blocks, top=True)
    return Layout(tuple(sorted(headings, key=lambda each: each.row)), tuple(blocks), levels)


def _place(
    group: Group,
    row: int,
    view: SheetView,
    levels: Mapping[str, tuple[int, int]],
    headings: list[Heading],
    blocks: list[Block],
    *,
    top: bool = False,
) -> int:
    """Lay out a group from `row` on; the first row behind it."""
    following = row + 1
    for child in group.children:
        if isinstance(child, Group):
            following = _place(child, following, view, levels, headings, blocks)
            continue
        below = tuple((each, following + n) for n, each in enumerate(child.violations, start=1))
        state = view.items[child.code]
        blocks.append(Block(state, following, below, levels.get(child.code, NO_LEVELS)))
        following += 1 + len(below)
    headings.append(Heading(group, row, following - 1, top))
    return following


def _levels(table: CriteriaTable) -> Iterator[tuple[str, tuple[int, int]]]:
    row = 1
    for item in table.items:
        if item.tiers:
            yield item.code, (row, row + len(item.tiers) - 1)
            row += len(item.tiers)


def sheet_stamp(view: SheetView) -> str:
    """The stamp of the sheet as `view` shows it."""
    versions = {code: state.version for code, state in view.items.items()}
    targets = {
        code: state.target
        for code, state in view.items.items()
        if state.target is not None or state.not_assigned
    }
    return stamp_of(view.status.sheet_id, view.loaded.content_hash, versions, targets)


@dataclass(frozen=True, slots=True)
class Before:
    """What the sheet said of an item when its workbook was made."""

    answer: Answer | None
    note: str
    target: str
    """The head's; "-" for an item that the unit was not given."""


def before_of(state: ItemState) -> Before:
    """What to keep of an item in its workbook."""
    target = "" if state.target is None else f"{state.target.normalize():f}"
    return Before(state.answer, clean(state.note), "-" if state.not_assigned else target)


# -- cells ----------------------------------------------------------------------------------------
# An answer as the cells in which a person fills it in, and those words on their own.


Value = Decimal | int | str


def filled_cells(block: Block, t: Translator) -> dict[str, Value]:
    """Every cell that a person fills in for an item ("G12") -> what stands there now.

    A cell that is empty now has "".
    """
    state, row = block.state, block.row
    answer = state.answer or Answer()
    cells: dict[str, Value | None] = {f"{NOTE}{row}": clean(state.note)}
    if block.takes_result:
        cells[f"{RESULT}{row}"] = _result(block.item, answer, t)
    if block.takes_target:
        stated = block.item.target if answer.target is None else answer.target
        cells[f"{TARGET}{row}"] = stated
    if block.item.na_allowed:
        cells[f"{MARK}{row}"] = NOT_ASSIGNED if answer.not_assigned else None
    for violation, below in block.counted:
        cells[f"{RESULT}{below}"] = answer.counts.get(violation.code)
    return {place: "" if value is None else value for place, value in cells.items()}


def _result(item: Item, answer: Answer, t: Translator) -> Value | None:
    if answer.tier is not None:
        return level_words(item, t)[answer.tier - 1]
    if answer.met is not None:
        return met_words(t)[0 if answer.met else 1]
    return answer.actual if answer.count is None else answer.count


def level_words(item: Item, t: Translator) -> tuple[str, ...]:
    """The words to choose from; with their numbers where two levels are called the same."""
    words = [t.pick(tier.vi, tier.en) for tier in item.tiers]
    if len(set(map(str.casefold, words))) < len(words):
        words = [f"{n}. {each}" for n, each in enumerate(words, start=1)]
    return tuple(map(clean, words))


def met_words(t: Translator) -> tuple[str, str]:
    """The words for met and not met."""
    return plain_text(t("Met")), plain_text(t("Not met"))


def later_words(t: Translator) -> str:
    """In place of points: they need the whole cluster."""
    return plain_text(t("later"))


def plain_text(words: str) -> str:
    """Words for a cell, which knows no markup."""
    striptags = getattr(words, "striptags", None)
    return str(striptags() if striptags else words)


def clean(text: str) -> str:
    """A person's text as a cell can hold it: NFC, one line, no control characters."""
    line = " ".join(unicodedata.normalize("NFC", text).split())
    return "".join(each for each in line if unicodedata.category(each) not in {"Cc", "Cs"})


def write_max(page: Worksheet, place: str, node: Group | Item, look: Format) -> None:
    """Write a row's standard points, or "∞" for a bonus or deduction without a cap."""
    if (
        not node.max
        and node.highest == UNCAPPED
        and (isinstance(node, Group) or node.kind in ADDED)
    ):
        page.write_string(place, "∞", look)
    else:
        page.write_number(place, float(node.max), look)


def number(value: Value) -> float | int:
    """A number as a spreadsheet keeps it."""
    return value if isinstance(value, int) else float(value)


# -- style ----------------------------------------------------------------------------------------
# How a workbook looks: an office document, black on white, with what is filled in in yellow.


FONT = {"font_name": "Times New Roman", "font_size": 11}
CELL = {**FONT, "border": 1, "border_color": "#8C8C8C", "valign": "vcenter", "text_wrap": True}
CENTRED = {"align": "center"}
BOLD = {"bold": True}
POINTS_SHOWN = {"num_format": "#,##0.00", "align": "right", "indent": 1}
PART, GROUP, INPUT, NOTHING = "#D9E2EF", "#EEF2F8", "#FFF8DC", "#F5F5F5"


@dataclass(frozen=True, slots=True)
class Band:
    """How a heading or a line of the foot looks: its words, its points, its maximum."""

    words: Format
    number: Format
    most: Format | None = None


class Style:
    """The looks of one workbook."""

    widths: ClassVar = {
        NUMBER: 5,
        CODE: 8,
        NAME: 52,
        UNIT: 11,
        MOST: 10,
        TARGET: 11,
        RESULT: 25,
        MARK: 8,
        POINTS: 12,
        NOTE: 30,
    }

    def __init__(self, book: Workbook) -> None:
        def look(*parts: dict[str, Any]) -> Format:
            return book.add_format({name: value for part in parts for name, value in part.items()})

        middle = {**FONT, **CENTRED, "valign": "vcenter", "text_wrap": True}
        self.title = look(middle, BOLD, {"font_size": 15})
        self.unit = look(middle, BOLD, {"font_size": 13})
        self.subtitle = look(middle)
        self.hint = look(middle, {"italic": True, "font_color": "#404040"})
        self.header = look(CELL, CENTRED, BOLD, {"bg_color": "#C6D3E6"})
        self.part = _band(look, PART)
        self.group = _band(look, GROUP)
        self.words = look(CELL)
        self.plain = look(FONT)
        self.aside = look(FONT, {"italic": True, "font_size": 9, "font_color": "#595959"})
        self.below = look(CELL, {"indent": 2, "font_size": 10, "font_color": "#404040"})
        self.centred = look(CELL, CENTRED)
        self.number = look(CELL, CENTRED, {"num_format": "General"})
        self.points = look(CELL, POINTS_SHOWN)
        self.nothing = look(CELL, {"bg_color": NOTHING})
        self.total = Band(look(CELL, BOLD), look(CELL, BOLD, POINTS_SHOWN))
        self.line = Band(look(CELL), look(CELL, POINTS_SHOWN))
        self.final = Band(
            look(CELL, BOLD, {"bg_color": PART, "font_size": 12}),
            look(CELL, BOLD, POINTS_SHOWN, {"bg_color": PART, "font_size": 12}),
        )
        self.signature = look(middle, BOLD)
        self.signing = look(middle, {"italic": True})
        free = {"locked": False, "bg_color": INPUT}
        self.inputs = _columns(look, free)
        self.copies = _columns(look, {})


def _band(look: Any, colour: str) -> Band:
    shade = {"bg_color": colour}
    return Band(
        look(CELL, BOLD, shade),
        look(CELL, BOLD, POINTS_SHOWN, shade),
        look(CELL, BOLD, CENTRED, shade),
    )


def height(*texts: tuple[str, int, float]) -> float:
    """Points of height for texts below each other: (text, letters a line, height of a line).

    Said for every row, since not every program fits rows to their texts by itself.
    """
    return 5 + sum(-(-len(text) // letters) * line for text, letters, line in texts if text)


def _columns(look: Any, more: dict[str, Any]) -> dict[str, Format]:
    """Column -> the look of what is filled in there.

    General, not a fixed number of decimals: only so does it show when a program has taken "12/15"
    for a date or 92% for 0.92.
    """
    return {
        TARGET: look(CELL, CENTRED, more),
        RESULT: look(CELL, CENTRED, more),
        MARK: look(CELL, CENTRED, more),
        NOTE: look(CELL, {"font_size": 10}, more),
    }
