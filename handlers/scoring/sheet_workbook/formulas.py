"""The points of a sheet as Excel formulas that mirror `criteria/rules/points.py`.

A cell shows nothing while an item is unanswered, "?" for what cannot be read, and words where there
are no points. Sums leave words out by themselves. SUBTOTAL does not add up other SUBTOTALs, so that
a group inside a part is not counted twice.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from handlers.criteria.kinds import get_kind_view
from handlers.criteria.sheetbook.cells import (
    build_points_formula,
    build_sum_formula,
    format_formula_number,
    limit_formula,
    quote_formula_string,
)
from handlers.criteria.sheetbook.layout import (
    BEGUN,
    MARK,
    MOST,
    NOT_ASSIGNED,
    POINTS,
    RESULT,
    Heading,
    ItemBlock,
    SheetLayout,
    label_pending_points,
    strip_markup,
)
from handlers.toolkit.i18n import Translator
from models.criteria.rules.points import counts_in_full
from models.criteria.rules.table import Group, Item
from models.scoring.queries.sheets.evidence import find_items_lacking_evidence
from models.scoring.queries.sheets.sheet import SheetDetails
from models.shared.points import ZERO

Cached = float | str
"""A formula's current value, which is stored beside it in the file."""


@dataclass(frozen=True, slots=True)
class Formulas:
    """Builds the formulas of one sheet, and their current values."""

    view: SheetDetails
    layout: SheetLayout
    t: Translator

    def write_item(self, block: ItemBlock) -> str:
        """Return the formula of an item's points."""
        item = block.item
        row = block.row
        formula = self._format_item_points(block)
        heading = self.layout.parts[block.state.part]
        if not block.takes_result and self.is_optional(heading):
            formula = f'IF({BEGUN}{heading.row}=1,{formula},"")'
        if item.na_allowed:
            full = counts_in_full(self.view.loaded.table, item.code)
            if_unassigned = f"{MOST}{row}" if full else quote_formula_string(self.not_assigned)
            formula = f'IF({MARK}{row}="{NOT_ASSIGNED}",{if_unassigned},{formula})'
        return f"={formula}"

    def compute_item(self, block: ItemBlock) -> Cached:
        """Return the current value of the item's formula."""
        working = self.view.totals.workings[block.item.code]
        if working.not_assigned:
            return float(working.points) if working.points else self.not_assigned
        if working.pending or working.points is None:
            return label_pending_points(self.t)
        return float(working.points) if working.answered else ""

    @property
    def not_assigned(self) -> str:
        """The text that replaces the points of an item that is left out of the total."""
        return strip_markup(self.t("not assigned"))

    @property
    def unproven(self) -> frozenset[str]:
        """The items that need evidence and have none."""
        proofs = {code: state.proof for code, state in self.view.items.items()}
        return find_items_lacking_evidence(self.view.loaded, proofs)

    def _format_item_points(self, block: ItemBlock) -> str:
        """Return the item's formula; it gives 0 without evidence, which only the chat can add."""
        working = self.view.totals.workings[block.item.code]
        points = get_kind_view(block.item).write_formula(block, working, self.t)
        if block.state.answer and block.state.answer.points is not None:
            # Points from a filled table stand until a result is entered.
            rows = (block.row, *(row for _, row in block.counted))
            cells = ",".join(f"{RESULT}{row}" for row in rows)
            points = (
                f"IF(COUNTA({cells})=0,{format_formula_number(working.points or ZERO)},{points})"
            )
        return f'IF({points}="","",0)' if block.item.code in self.unproven else points

    # -- sums ---------------------------------------------------------------------------------

    def write_heading(self, heading: Heading) -> str:
        """Return the formula of a group's sum within its limits, or a part's up to its cap."""
        subtotal = build_points_formula(heading.group, self._add_points, self._name_points)
        caps = self.view.loaded.table.caps
        if not heading.top:
            return f"={subtotal}"
        if caps[heading.group.code] != heading.group.max:  # items may go above their standard
            return f"=ROUND({subtotal},2)"
        return f"=ROUND(MIN({subtotal},{MOST}{heading.row}),2)"

    def compute_heading(self, heading: Heading) -> float:
        """Return the current value of a heading's formula."""
        if heading.top:
            return float(self.view.totals.by_part[heading.group.code])
        return float(self.view.totals.sum_group(heading.group))

    def _name_points(self, item: Item) -> str:
        return f"${POINTS}${self.layout.spans[item.code][0]}"

    def _format_rows(self, column: str, rows: Sequence[Group | Item]) -> str:
        spans = self.layout.spans
        return _format_range(column, spans[rows[0].code][0], spans[rows[-1].code][1])

    def _add_points(self, rows: Sequence[Group | Item]) -> str:
        return f"SUBTOTAL(9,{self._format_rows(POINTS, rows)})"

    def _add_assigned(self, rows: Sequence[Group | Item]) -> str:
        items = [item for row in rows for item in (row.items if isinstance(row, Group) else [row])]
        maximum = format_formula_number(sum((item.max for item in items), ZERO))
        if any(counts_in_full(self.view.loaded.table, item.code) for item in items):
            return maximum
        marks = self._format_rows(MARK, rows)
        maxima = self._format_rows(MOST, rows)
        return f'({maximum}-SUMIF({marks},"{NOT_ASSIGNED}",{maxima}))'

    def is_optional(self, heading: Heading) -> bool:
        """Whether the part may be left wholly blank in this period."""
        period = self.view.status.period.code
        matching = (entry for entry in self.view.loaded.table.periods if entry.code == period)
        optional = next((entry.optional_sections for entry in matching), frozenset())
        return heading.group in self.view.loaded.table.sections and heading.group.code in optional

    def write_begun(self, heading: Heading) -> str:
        """Return a formula that gives 1 once anything in an optional part is filled in, else 0."""
        blocks = [block for block in self.layout.blocks if block.state.part == heading.group.code]
        if any(block.state.answer and block.state.answer.points is not None for block in blocks):
            return "=1"
        rows = [block.row for block in blocks if block.takes_result]
        rows += [row for block in blocks for _, row in block.counted]
        cells = [
            f"COUNTA({_format_range(RESULT, first, last)})"
            for first, last in _group_consecutive(rows)
        ]
        marks = f"COUNTA({_format_range(MARK, heading.row + 1, heading.last)})"
        return f"=IF({'+'.join([*cells, marks])}>0,1,0)"

    def compute_begun(self, heading: Heading) -> int:
        """Return the current value of the formula from `begun`."""
        return int(any(self.view.items[code].answer for code in heading.group.codes))

    def write_base(self) -> str:
        """Return the formula that adds up all sections."""
        return "=" + "+".join(f"{POINTS}{section.row}" for section in self._list_sections())

    def write_assigned_maximum(self) -> str:
        """Return the formula of the most that this unit could reach in the sections."""
        return "=" + "+".join(self._format_reachable(section) for section in self._list_sections())

    def _format_reachable(self, heading: Heading) -> str:
        added = build_sum_formula(heading.group, self._add_assigned)
        maximum = limit_formula(heading.group, f"({added})" if heading.group.limited else added)
        return f"{BEGUN}{heading.row}*{maximum}" if self.is_optional(heading) else maximum

    def write_rescaled(self, base: str, assigned: str) -> str:
        """Return the formula that converts the sections' sum to the table's scale."""
        scale = format_formula_number(self.view.loaded.table.scale.base_max)
        return f"=IF({assigned}=0,0,ROUND({base}*{scale}/{assigned},2))"

    def write_final(self, rescaled: str) -> str:
        """Return the formula that adds bonus and deductions, within the scale's limits."""
        table = self.view.loaded.table
        points = rescaled
        if table.bonus:
            points += f"+{POINTS}{self.layout.parts[table.bonus.code].row}"
        if table.deductions:
            points += f"-{POINTS}{self.layout.parts[table.deductions.code].row}"
        if not table.scale.may_exceed_base:
            points = f"MIN({points},{format_formula_number(table.scale.base_max)})"
        return f"=ROUND(MAX({points},{format_formula_number(table.scale.final_min)}),2)"

    def _list_sections(self) -> Iterable[Heading]:
        return (self.layout.parts[section.code] for section in self.view.loaded.table.sections)


def _format_range(column: str, first: int, last: int) -> str:
    return f"${column}${first}:${column}${last}"


def _group_consecutive(rows: Iterable[int]) -> list[tuple[int, int]]:
    """Group consecutive rows into (first, last) pairs."""
    runs: list[tuple[int, int]] = []
    for row in sorted(rows):
        if runs and runs[-1][1] == row - 1:
            runs[-1] = (runs[-1][0], row)
        else:
            runs.append((row, row))
    return runs
