"""One worksheet of the score workbook: a part's criteria as rows, each unit's layers as columns."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from functools import partial
from typing import TYPE_CHECKING

from handlers.criteria.sheetbook.cells import (
    build_points_formula,
    build_sum_formula,
    format_formula_number,
    limit_formula,
)
from handlers.criteria.sheetbook.layout import write_max_points
from handlers.criteria.sheetbook.styles import compute_row_height
from handlers.documents.cell_names import name_cell
from handlers.documents.paper.typesetting import unescape_text
from handlers.scoring.papers import score_table_words
from handlers.scoring.papers.score_paper import walk_nodes
from handlers.toolkit.i18n import Translator
from models.criteria.rules.points import Sums, counts_in_full, sum_points
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Group, Item
from models.scoring.queries.score_table.scores import ScoreTable, TableItem, TableRow
from models.scoring.rules.totals_only import WHOLE

if TYPE_CHECKING:
    from xlsxwriter import Workbook
    from xlsxwriter.format import Format
    from xlsxwriter.worksheet import Worksheet

FINAL = "final"
Column = str
"""A layer's code, or FINAL."""
UNIT_ROW = 3
LAYER_ROW = 4
FIRST_ROW = 5
CODE = 0
NAME = 1
MAX = 2
FIRST_COLUMN = 3
CODE_WIDTH = 7
NAME_WIDTH = 32
POINTS_WIDTH = 8.5
HEAD_HEIGHT = 32
LINE_HEIGHT = 15
A4, A4_ACROSS = 9, 990
"""Excel's number of the format, and how many pixels fit between its margins across: a few less than
in Excel, since others draw columns a twentieth wider."""
MIN_PRINT_SCALE = 60
"""The smallest size, in per cent, at which a page of figures is printed."""
POINTS = "#,##0.00"
RAISED = '#,##0.00" ▲"'
LOWERED = '#,##0.00" ▼"'


@dataclass(frozen=True)
class Look:
    """The formats of a workbook, each made when it is first needed."""

    book: Workbook
    made: dict[tuple[tuple[str, object], ...], Format] = field(default_factory=dict)

    def __call__(self, **wanted: object) -> Format:
        """Return the format with these properties; unless `plain`, it has borders and wraps."""
        properties = {
            "font_name": "Times New Roman",
            "font_size": 11,
            "valign": "vcenter",
            **wanted,
        }
        if not properties.pop("plain", False):
            properties = {"border": 1, "text_wrap": True, **properties}
        key = tuple(sorted(properties.items()))
        if key not in self.made:
            self.made[key] = self.book.add_format(properties)
        return self.made[key]

    def get_header_format(self) -> Format:
        """Return the format of a column's header."""
        return self(bold=True, bg_color="#EBEBEB", align="center")


@dataclass(frozen=True, slots=True)
class Scored:
    """A unit's points in one column, added up by the rules of the table."""

    points: Mapping[str, Decimal]
    not_assigned: frozenset[str]
    sums: Sums


@dataclass(frozen=True, slots=True)
class PartSheet:
    """A written worksheet and the positions of its sums, for the summary's formulas."""

    part: Group
    sheet: Worksheet
    columns: Mapping[tuple[int, Column], int]
    sum_row: int

    def sum_of(self, row: TableRow, column: Column) -> str:
        """Return the address of a unit's sum."""
        return self._format_address(self.sum_row, row, column)

    def locate_assigned_maximum(self, row: TableRow, column: Column) -> str:
        """Return the address of the most that a unit could reach."""
        return self._format_address(self.sum_row + 1, row, column)

    def _format_address(self, line: int, row: TableRow, column: Column) -> str:
        return f"'{self.sheet.name}'!{name_cell(line, self.columns[row.sheet_id, column])}"


def list_columns(table: ScoreTable) -> tuple[Column, ...]:
    """List the layers that the reader may see, then the final points."""
    return (*score_table_words.list_visible_layers(table), FINAL)


def sum_column(table: ScoreTable, row: TableRow, column: Column) -> Scored:
    """Collect a unit's points in one column, and add them up by the table's rules."""
    values = {code: get_item_points(item, column) for code, item in row.items.items()}
    points = {code: value for code, value in values.items() if value is not None}
    unassigned = frozenset(code for code, item in row.items.items() if item.not_assigned)
    optional = next(
        (
            period.optional_sections
            for period in table.table.periods
            if period.code == table.period.code
        ),
        frozenset[str](),
    )
    sums = sum_points(
        table.get_table(row), points, not_assigned=unassigned, optional_parts=optional
    )
    return Scored(points, unassigned, sums)


def get_item_points(item: TableItem, column: Column) -> Decimal | None:
    """Return an item's points in a column; None if it has none or is not assigned."""
    if item.not_assigned:
        return None
    return item.final if column == FINAL else item.layers.get(Layer(column))


class PartWriter:
    """Writes one part's sheet."""

    def __init__(
        self, sheet: Worksheet, look: Look, table: ScoreTable, part: Group, t: Translator
    ) -> None:
        self.sheet = sheet
        self.look = look
        self.table = table
        self.part = part
        self.t = t
        self.left_out = score_table_words.label_left_out(table, t)
        self.nodes = tuple(walk_nodes(part))
        self.lines = {node.code: line for line, node in enumerate(self.nodes, start=FIRST_ROW)}
        self.sum_row = FIRST_ROW + len(self.nodes)
        pairs = [(row.sheet_id, column) for row in table.rows for column in list_columns(table)]
        self.columns = {pair: index for index, pair in enumerate(pairs, start=FIRST_COLUMN)}

    def write(self, added_up: Mapping[tuple[int, Column], Scored]) -> PartSheet:
        """Write the whole worksheet, and return where its sums are."""
        self._write_header()
        for line, node in enumerate(self.nodes, start=FIRST_ROW):
            self._write_criterion(line, node)
        self._write_sum_labels()
        for row in self.table.rows:
            for column in list_columns(self.table):
                self._write_unit_column(row, column, added_up[row.sheet_id, column])
        self._set_up_page()
        return PartSheet(self.part, self.sheet, self.columns, self.sum_row)

    def _write_header(self) -> None:
        t = self.t
        title = f"{self.part.label}. {self._name_node(self.part)}"
        bold = self.look(plain=True, bold=True, font_size=14)
        self.sheet.write_string(0, 0, title, bold)
        subtitle = (
            f"{self.table.period.cluster_name} · {score_table_words.name_period(self.table, t)}"
        )
        self.sheet.write_string(1, 0, subtitle, self.look(plain=True, italic=True))
        for column, name in ((CODE, t("Code")), (NAME, t("Criterion")), (MAX, t("Max."))):
            self.sheet.merge_range(
                UNIT_ROW,
                column,
                LAYER_ROW,
                column,
                unescape_text(name),
                self.look.get_header_format(),
            )
        for row in self.table.rows:
            self._write_unit_header(row)

    def _write_unit_header(self, row: TableRow) -> None:
        columns = list_columns(self.table)
        first = self.columns[row.sheet_id, columns[0]]
        if len(columns) == 1:
            self.sheet.write_string(UNIT_ROW, first, row.short_name, self.look.get_header_format())
        else:
            last = first + len(columns) - 1
            self.sheet.merge_range(
                UNIT_ROW, first, UNIT_ROW, last, row.short_name, self.look.get_header_format()
            )
        for index, column in enumerate(columns, start=first):
            name = name_column(column, self.t, of_periods=self.table.period.of_periods)
            self.sheet.write_string(LAYER_ROW, index, name, self.look.get_header_format())

    def _write_criterion(self, line: int, node: Group | Item) -> None:
        bold = isinstance(node, Group)
        name = self._name_node(node)
        self.sheet.set_row(line, compute_row_height((name, NAME_WIDTH, LINE_HEIGHT)))
        self.sheet.write_string(line, CODE, node.label, self.look(bold=bold))
        self.sheet.write_string(line, NAME, name, self.look(bold=bold))
        write_max_points(
            self.sheet, name_cell(line, MAX), node, self.look(bold=bold, num_format=POINTS)
        )

    def _write_sum_labels(self) -> None:
        t = self.t
        foot = self.look(bold=True, bg_color="#EBEBEB")
        points = self.look(bold=True, bg_color="#EBEBEB", num_format=POINTS)
        names = (t("Total of part %(code)s", code=self.part.label), t("Maximum assigned"))
        for line, name in enumerate(map(unescape_text, names), start=self.sum_row):
            self.sheet.write_blank(line, CODE, None, foot)
            self.sheet.write_string(line, NAME, name, foot)
            write_max_points(self.sheet, name_cell(line, MAX), self.part, points)

    def _write_unit_column(self, row: TableRow, column: Column, scored: Scored) -> None:
        index = self.columns[row.sheet_id, column]
        for line, node in enumerate(self.nodes, start=FIRST_ROW):
            if isinstance(node, Group):
                self.sheet.write_blank(line, index, None, self.look())
            else:
                self._write_cell(line, index, node, row.items.get(node.code), column)
        self._write_sum(index, row, column, scored)
        self._write_assigned(index, scored)

    def _write_cell(
        self, line: int, index: int, item: Item, table_item: TableItem | None, column: Column
    ) -> None:
        look = self.look(num_format=POINTS, align="right")
        value = get_item_points(table_item, column) if table_item else None
        if table_item and table_item.not_assigned:
            if counts_in_full(self.table.table, item.code):
                value = item.max
            else:
                self.sheet.write_string(line, index, self.left_out, look)
                return
        if table_item is None or value is None:
            self.sheet.write_blank(line, index, None, look)
            return
        self.sheet.write_number(line, index, float(value), self._choose_format(table_item, column))

    def _choose_format(self, item: TableItem, column: Column) -> Format:
        """Return the cell's format; colour and an arrow mark final points that were changed."""
        difference = (
            score_table_words.compute_final_difference(item, self.table) if column == FINAL else 0
        )
        if not difference:
            return self.look(num_format=POINTS, align="right", bold=column == FINAL)
        return self.look(
            num_format=RAISED if difference > 0 else LOWERED,
            font_color="#0B57A4" if difference > 0 else "#A83200",
            align="right",
            bold=True,
        )

    def _write_sum(self, index: int, row: TableRow, column: Column, scored: Scored) -> None:
        """Write a unit's sum for the part, limited to the part's maximum where that is its cap."""
        look = self.look(bold=True, bg_color="#EBEBEB", num_format=POINTS, align="right")
        if WHOLE in row.items or self.part.code in row.items:  # no items to add up
            total = scored.points.get(self.part.code)
            self.sheet.write(self.sum_row, index, None if total is None else float(total), look)
            return
        value = scored.sums.by_part[self.part.code]
        known = row.by_part.get(self.part.code, value) if column == FINAL else value
        if known != value:  # the reader may know the part without its items
            self.sheet.write_number(self.sum_row, index, float(known), look)
            return
        added = build_points_formula(
            self.part,
            lambda rows: f"SUM({self._format_range(index, rows)})",
            lambda item: name_cell(self.lines[item.code], index),
        )
        formula = f"ROUND({added},2)"
        if self.table.table.caps[self.part.code] == self.part.max:
            formula = f"MIN({formula},{name_cell(self.sum_row, MAX, is_column_fixed=True)})"
        self.sheet.write_formula(self.sum_row, index, f"={formula}", look, float(value))

    def _write_assigned(self, index: int, scored: Scored) -> None:
        """Write the most that the unit could reach, without the items it was not assigned."""
        look = self.look(num_format=POINTS, align="right", italic=True)
        value = scored.sums.assigned_by_part.get(self.part.code)
        if value is None:  # bonus and deductions are added as they are
            self.sheet.write_blank(self.sum_row + 1, index, None, look)
        elif not value:  # an optional part left blank is left out
            self.sheet.write_number(self.sum_row + 1, index, 0, look)
        else:
            added = build_sum_formula(self.part, partial(self._add_assigned, index))
            formula = f"={limit_formula(self.part, added)}"
            self.sheet.write_formula(self.sum_row + 1, index, formula, look, float(value))

    def _add_assigned(self, index: int, rows: Sequence[Group | Item]) -> str:
        worth = sum((row.worth if isinstance(row, Group) else row.max for row in rows), Decimal(0))
        cells = self._format_range(index, rows)
        maxima = self._format_range(MAX, rows, fixed=True)
        unassigned = f'SUMIF({cells},"{self.left_out}",{maxima})'
        return f"{format_formula_number(worth)}-{unassigned}"

    def _format_range(
        self, index: int, rows: Sequence[Group | Item], *, fixed: bool = False
    ) -> str:
        end = rows[-1].items[-1] if isinstance(rows[-1], Group) else rows[-1]
        first = name_cell(self.lines[rows[0].code], index, is_column_fixed=fixed)
        return f"{first}:{name_cell(self.lines[end.code], index, is_column_fixed=fixed)}"

    def _name_node(self, node: Group | Item) -> str:
        return self.t.pick(node.name_vi, node.name_en)

    def _set_up_page(self) -> None:
        sheet = self.sheet
        columns_per_unit = len(list_columns(self.table))
        sheet.set_column(CODE, CODE, CODE_WIDTH)
        sheet.set_column(NAME, NAME, NAME_WIDTH)
        sheet.set_column(MAX, FIRST_COLUMN + len(self.columns) - 1, POINTS_WIDTH)
        sheet.set_row(UNIT_ROW, HEAD_HEIGHT)
        sheet.set_row(LAYER_ROW, HEAD_HEIGHT)
        sheet.freeze_panes(FIRST_ROW, FIRST_COLUMN)
        sheet.repeat_rows(UNIT_ROW, LAYER_ROW)
        sheet.repeat_columns(CODE, MAX)
        scale, breaks = plan_printing(len(self.table.rows), columns_per_unit)
        sheet.set_print_scale(scale)
        sheet.set_v_pagebreaks(breaks)


def plan_printing(units: int, columns_per_unit: int) -> tuple[int, list[int]]:
    """Return the print scale in per cent, and the columns before which a new page begins.

    A unit's columns are never split, and every page holds about as many units. Excel's own fit to
    width cannot place such breaks.
    """
    names_width = sum(map(_convert_to_pixels, (CODE_WIDTH, NAME_WIDTH, POINTS_WIDTH)))
    unit_width = columns_per_unit * _convert_to_pixels(POINTS_WIDTH)
    max_per_page = max(1, int(A4_ACROSS * 100 / MIN_PRINT_SCALE - names_width) // unit_width)
    pages = -(-units // max_per_page) or 1
    per_page = -(-units // pages)
    scale = min(100, A4_ACROSS * 100 // (names_width + per_page * unit_width))
    return scale, [
        FIRST_COLUMN + index * columns_per_unit for index in range(per_page, units, per_page or 1)
    ]


def _convert_to_pixels(width: float) -> int:
    """Convert a column's width from digits of the default font to pixels."""
    return int(width * 7 + 0.5) + 5


def name_column(column: Column, t: Translator, *, of_periods: bool) -> str:
    """Return the header of a column of points."""
    if column == FINAL:
        return unescape_text(t("Final points"))
    return score_table_words.label_score_layer(Layer(column), t, of_periods=of_periods)


def add_landscape_sheet(book: Workbook, name: str) -> Worksheet:
    """Add a worksheet that prints on A4 in landscape, with page numbers."""
    sheet = book.add_worksheet(name)
    sheet.set_paper(A4)
    sheet.set_landscape()
    sheet.set_margins(left=0.5, right=0.3, top=0.7, bottom=0.7)
    sheet.set_footer("&C&P/&N")
    sheet.hide_gridlines(2)
    return sheet
