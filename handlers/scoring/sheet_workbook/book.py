"""Write a unit's self-score sheet as a workbook that can be filled in, printed and sent back.

All cells but the inputs are protected, without a password: against slips, not against people.
Points are formulas, written together with their current values.
"""

import json
from collections.abc import Iterator
from datetime import datetime
from decimal import Decimal
from io import BytesIO
from typing import TYPE_CHECKING, Any

from handlers.criteria.kinds import get_kind_view
from handlers.criteria.scoring_words import describe_violation
from handlers.criteria.sheetbook.cells import (
    allow_amount,
    allow_choices,
    allow_count,
    format_formula_number,
)
from handlers.criteria.sheetbook.layout import (
    BEFORE,
    BEGUN,
    CODE,
    FORMAT,
    HEADER,
    KEY,
    MARK,
    MARKS,
    MOST,
    NAME,
    NOT_ASSIGNED,
    NOTE,
    NUMBER,
    POINTS,
    RESULT,
    TARGET,
    UNIT,
    Heading,
    ItemBlock,
    compute_sheet_stamp,
    lay_out_sheet,
    list_level_labels,
    map_input_cells,
    snapshot_item,
    strip_markup,
    to_cell_number,
    write_max_points,
)
from handlers.criteria.sheetbook.styles import BandFormats, Style, compute_row_height
from handlers.documents.file_names import build_file_name, name_period_in_file
from handlers.scoring.sheet_workbook.formulas import Formulas
from handlers.scoring.wording.proxy_words import describe_proxy
from handlers.toolkit.formatting import period_of
from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import NOTE_LIMIT, serialize_answer
from models.criteria.rules.kinds.rule import Compared
from models.scoring.queries.sheets.sheet import (
    SheetDetails,
    compute_automatic_values,
    has_lateness_deduction,
)
from models.shared.dates import convert_to_local
from models.shared.points import ZERO
from models.shared.years import YearKind

if TYPE_CHECKING:
    from xlsxwriter import Workbook
    from xlsxwriter.worksheet import Worksheet

# -- summary --------------------------------------------------------------------------------------


Line = tuple[str, str, Decimal, BandFormats]


def write_summary(page: Worksheet, style: Style, formulas: Formulas, row: int) -> int:
    """Write the totals and signature lines from `row` on; return the last row to print."""
    for label, formula, value, band in _list_totals(formulas, style, row):
        page.set_row(row - 1, 20)
        page.merge_range(f"{NUMBER}{row}:{MARK}{row}", "", band.words)
        page.write_string(f"{NUMBER}{row}", label, band.words)
        page.write_formula(f"{POINTS}{row}", formula, band.number, value=float(value))
        page.write_blank(f"{NOTE}{row}", None, band.words)
        row += 1
    return _write_signatures(page, style, formulas, row)


def _list_totals(formulas: Formulas, style: Style, row: int) -> Iterator[Line]:
    view = formulas.view
    t = formulas.t
    totals = view.totals
    scale = view.loaded.table.scale
    base, assigned, rescaled, final = (f"{POINTS}{row + offset}" for offset in range(4))
    yield strip_markup(t("All sections together")), formulas.write_base(), totals.base, style.line
    label = strip_markup(t("Highest points of what was assigned to the unit"))
    yield label, formulas.write_assigned_maximum(), totals.assigned_max, style.line
    label = strip_markup(
        t("Converted to the scale of %(max)s points", max=t.points(scale.base_max))
    )
    yield label, formulas.write_rescaled(base, assigned), totals.rescaled_base, style.line
    label = strip_markup(t("With bonus and deductions"))
    yield label, formulas.write_final(rescaled), totals.final, style.total
    penalty = ZERO if has_lateness_deduction(view.loaded) else view.status.late_points
    label = strip_markup(t("Deducted for lateness so far"))
    yield label, f"={format_formula_number(penalty)}", penalty, style.line
    total = max(totals.final - penalty, ZERO)
    label = strip_markup(t("TOTAL"))
    yield label, f"=MAX({final}-{POINTS}{row + 4},0)", total, style.final


def _write_signatures(page: Worksheet, style: Style, formulas: Formulas, row: int) -> int:
    t = formulas.t
    items = formulas.view.loaded.table.items
    if any(isinstance(item.rule, Compared) for item in items):
        text = t(
            "“later”: worked out for the whole cluster after the deadline, not yet in the total."
        )
        page.merge_range(f"{NUMBER}{row}:{NOTE}{row}", "", style.hint)
        page.write_string(f"{NUMBER}{row}", strip_markup(text), style.hint)
        row += 1
    row += 1
    left, right = (NUMBER, NAME), (RESULT, NOTE)
    for (first, last), text in ((left, t("Drawn up by")), (right, t("Head of the unit"))):
        page.merge_range(f"{first}{row}:{last}{row}", "", style.signature)
        page.write_string(f"{first}{row}", strip_markup(text).upper(), style.signature)
        page.merge_range(f"{first}{row + 1}:{last}{row + 1}", "", style.signing)
        page.write_string(f"{first}{row + 1}", strip_markup(t("(signature)")), style.signing)
    return row + 6


# -- checks ---------------------------------------------------------------------------------------


def add_validation(page: Worksheet, block: ItemBlock, t: Translator) -> None:
    """Add drop-down lists and checks of numbers and length to an item's input cells."""
    row = block.row
    if block.takes_result:
        allowed = get_kind_view(block.item).make_validation(block, t)
        page.data_validation(f"{RESULT}{row}", allowed)
    if block.takes_target:
        page.data_validation(f"{TARGET}{row}", allow_amount(t))
    for _, count_row in block.counted:
        page.data_validation(f"{RESULT}{count_row}", allow_count(t))
    if block.item.na_allowed:
        hint = strip_markup(t("Enter x, or leave the cell empty."))
        page.data_validation(f"{MARK}{row}", allow_choices([NOT_ASSIGNED], hint))
    length = {"validate": "length", "criteria": "<=", "value": NOTE_LIMIT}
    page.data_validation(f"{NOTE}{row}", length)


# -- book -----------------------------------------------------------------------------------------


def name_sheet_workbook(view: SheetDetails, year_kind: YearKind) -> str:
    """Return the file name of the sheet's workbook."""
    period = name_period_in_file(view.status.period, year_kind)
    return build_file_name("bang-tu-cham-diem", view.status.unit_name, period, "xlsx")


def build_sheet_workbook(view: SheetDetails, t: Translator, now: datetime) -> bytes:
    """Build the workbook with the answers so far. The same view and time give the same bytes."""
    content = BytesIO()
    options = {
        "in_memory": True,
        "strings_to_formulas": False,  # a unit called "=1+1" stays a name
        "strings_to_urls": False,
        "strings_to_numbers": False,
    }
    from xlsxwriter import Workbook  # late, to keep start-up short

    with Workbook(content, options) as book:
        made_at = convert_to_local(now).replace(tzinfo=None)
        book.set_properties({"title": _format_title(t), "created": made_at})
        book.set_custom_property("thidua_stamp", compute_sheet_stamp(view))
        _SheetWriter(book, view, t).draw()
    return content.getvalue()


def _format_title(t: Translator) -> str:
    return strip_markup(t("Self-assessment sheet"))


class _SheetWriter:
    """Writes one sheet into a workbook."""

    def __init__(self, book: Workbook, view: SheetDetails, t: Translator) -> None:
        self.view = view
        self.t = t
        self.layout = lay_out_sheet(view)
        self.formulas = Formulas(view, self.layout, t)
        self.style = Style(book)
        self.page = book.add_worksheet(_format_title(t))
        self.marks = book.add_worksheet(MARKS)

    def draw(self) -> None:
        """Write the visible worksheet from top to bottom, then the hidden one."""
        self._set_up_page()
        self._write_header()
        for heading in self.layout.headings:
            self._write_heading(heading)
        for block in self.layout.blocks:
            self._write_item(block)
        last = write_summary(self.page, self.style, self.formulas, self.layout.last + 1)
        self.page.print_area(f"{NUMBER}1:{NOTE}{last}")
        self._write_hidden_sheet()

    # -- the page -----------------------------------------------------------------------------

    def _set_up_page(self) -> None:
        page = self.page
        page.set_landscape()
        page.set_paper(9)  # A4
        page.set_margins(left=0.5, right=0.4, top=0.5, bottom=0.6)
        page.fit_to_pages(1, 0)
        page.repeat_rows(HEADER - 1)
        page.freeze_panes(HEADER, 0)
        page.set_footer("&C&P/&N")
        page.hide_gridlines(2)
        for column, width in self.style.widths.items():
            page.set_column(f"{column}:{column}", width)
        page.set_column(f"{KEY}:{BEGUN}", None, None, {"hidden": True})
        page.protect("", {"format_columns": True, "format_rows": True})

    def _write_header(self) -> None:
        t = self.t
        status = self.view.status
        style = self.style
        period = strip_markup(period_of(status.period, t))
        due = strip_markup(t("Deadline %(when)s", when=t.moment(status.due_at)))
        lines = (
            (_format_title(t).upper(), style.title, 24),
            (status.unit_name, style.unit, 20),
            (f"{period} · {status.period.cluster_name} · {due}", style.subtitle, 18),
            (strip_markup(self._format_hint()), style.hint, 32),
        )
        for row, (text, cell_format, height) in enumerate(lines, start=1):
            self.page.set_row(row - 1, height)
            self.page.merge_range(f"{NUMBER}{row}:{NOTE}{row}", "", cell_format)
            self.page.write_string(f"{NUMBER}{row}", text, cell_format)
        self.page.set_row(HEADER - 1, 34)
        for column, text in self._name_columns().items():
            self.page.write_string(f"{column}{HEADER}", strip_markup(text), style.header)

    def _format_hint(self) -> str:
        if proxy := self.view.status.proxy:
            return describe_proxy(
                proxy, self.t, totals_only=self.view.totals_only, table=self.view.loaded.table
            )
        if not self.view.status.editable:
            return self.t("A copy: this sheet cannot be changed at present.")
        return self.t(
            "Please fill in the yellow cells only, save the file and send it back where it came "
            "from. Points are worked out by themselves; every change is shown before it is taken."
        )

    def _name_columns(self) -> dict[str, str]:
        t = self.t
        return {
            NUMBER: t("No."),
            CODE: t("Code"),
            NAME: t("Content"),
            UNIT: t("Unit of measure"),
            MOST: t("Highest points"),
            TARGET: t("Target"),
            RESULT: t("Result"),
            MARK: t("Not assigned (x)"),
            POINTS: t("Self-scored points"),
            NOTE: t("Note"),
        }

    def _write_heading(self, heading: Heading) -> None:
        band = self.style.part if heading.top else self.style.group
        group = heading.group
        row = heading.row
        name = self.t.pick(group.name_vi, group.name_en)
        self.page.set_row(row - 1, compute_row_height((name, 54, 16)))
        for column in (NUMBER, UNIT, TARGET, RESULT, MARK, NOTE):
            self.page.write_blank(f"{column}{row}", None, band.words)
        self.page.write_string(f"{CODE}{row}", group.label, band.words)
        self.page.write_string(f"{NAME}{row}", name, band.words)
        write_max_points(self.page, f"{MOST}{row}", group, band.most)
        value = self.formulas.compute_heading(heading)
        self.page.write_formula(
            f"{POINTS}{row}", self.formulas.write_heading(heading), band.number, value=value
        )
        if heading.top and self.formulas.is_optional(heading):
            is_started = self.formulas.compute_begun(heading)
            self.page.write_formula(
                f"{BEGUN}{row}", self.formulas.write_begun(heading), value=is_started
            )

    # -- items --------------------------------------------------------------------------------

    def _write_item(self, block: ItemBlock) -> None:
        self._write_fixed_cells(block)
        for violation, row in block.below:
            self._write_violation(block, row, automatic=violation.auto_from)
        self._write_input_cells(block)
        self.page.set_row(block.row - 1, self._compute_height(block))
        value = self.formulas.compute_item(block)
        formula = self.formulas.write_item(block)
        self.page.write_formula(f"{POINTS}{block.row}", formula, self.style.points, value=value)
        for key, row in block.keys:
            self.page.write_string(f"{KEY}{row}", key)

    def _write_fixed_cells(self, block: ItemBlock) -> None:
        """Write the item's cells that come from the criteria table and are not filled in."""
        item = block.item
        row = block.row
        style = self.style
        self.page.write_number(f"{NUMBER}{row}", block.state.number, style.centred)
        self.page.write_string(f"{CODE}{row}", item.label, style.words)
        name = self.t.pick(item.name_vi, item.name_en)
        terms = self._describe_scoring(block)
        if terms:
            self.page.write_rich_string(
                f"{NAME}{row}", style.plain, name, style.aside, f"\n{terms}", style.words
            )
        else:
            self.page.write_string(f"{NAME}{row}", name, style.words)
        self.page.write_string(f"{UNIT}{row}", item.unit, style.centred)
        write_max_points(self.page, f"{MOST}{row}", item, style.number)
        target = item.target if block.state.target is None else block.state.target
        if target is None or block.takes_target:
            self.page.write_blank(f"{TARGET}{row}", None, style.nothing)
        else:
            self.page.write_number(f"{TARGET}{row}", float(target), style.number)
        for column in (RESULT, MARK):
            self.page.write_blank(f"{column}{row}", None, style.nothing)

    def _compute_height(self, block: ItemBlock) -> float:
        """Return the row height that fits the longest of name, result and note."""
        item = block.item
        result = f"{RESULT}{block.row}"
        chosen = map_input_cells(block, self.t).get(result, "")
        return max(
            compute_row_height(
                (self.t.pick(item.name_vi, item.name_en), 60, 15),
                (self._describe_scoring(block), 90, 12),
            ),
            compute_row_height((str(chosen), 24, 15)),
            compute_row_height((block.state.note, 30, 14)),
        )

    def _describe_scoring(self, block: ItemBlock) -> str:
        unproven = block.item.code in self.formulas.unproven
        sentences = (
            get_kind_view(block.item).explain_points(block.state, self.t),
            unproven and self.t("Without evidence: 0 points."),
        )
        return " ".join(strip_markup(sentence) for sentence in sentences if sentence)

    def _write_violation(self, block: ItemBlock, row: int, automatic: str | None) -> None:
        index = row - block.row - 1
        text = strip_markup(describe_violation(block.item, index, self.t))
        self.page.write_string(f"{NAME}{row}", text, self.style.below)
        self.page.set_row(row - 1, compute_row_height((text, 60, 14)))
        for column in (NUMBER, CODE, UNIT, MOST, TARGET, MARK, POINTS, NOTE):
            self.page.write_blank(f"{column}{row}", None, self.style.nothing)
        if automatic is not None:
            times = count_automatic_violations(self.view, automatic)
            self.page.write_number(f"{RESULT}{row}", times, self.style.number)

    def _write_input_cells(self, block: ItemBlock) -> None:
        """Write the item's input cells with their current values."""
        editable = self.view.status.editable
        formats = self.style.inputs if editable else self.style.copies
        for address, value in map_input_cells(block, self.t).items():
            cell_format = formats[address[0]]
            if value == "":
                self.page.write_blank(address, None, cell_format)
            elif isinstance(value, str):
                self.page.write_string(address, value, cell_format)
            else:
                self.page.write_number(address, to_cell_number(value), cell_format)
        if editable:
            add_validation(self.page, block, self.t)

    # -- the hidden sheet ---------------------------------------------------------------------

    def _write_hidden_sheet(self) -> None:
        status = self.view.status
        metadata: dict[str, Any] = {
            "format": FORMAT,
            "sheet": status.sheet_id,
            "unit": status.unit_id,
            "period": status.period.period_id,
            "criteria": self.view.loaded.content_hash,
            "stamp": compute_sheet_stamp(self.view),
            "numbers": "as typed",
        }
        for row, (name, value) in enumerate(metadata.items(), start=1):
            self.marks.write_string(f"A{row}", name)
            self.marks.write_string(f"B{row}", str(value))
        for code, (first, _) in self.layout.levels.items():
            item = self.view.loaded.items[code]
            for row, label in enumerate(list_level_labels(item, self.t), start=first):
                self.marks.write_string(f"C{row}", label)
                self.marks.write_number(f"D{row}", float(item.tiers[row - first].points))
        for row, (code, state) in enumerate(self.view.items.items(), start=1):
            before = snapshot_item(state)
            answer = "" if before.answer is None else json.dumps(serialize_answer(before.answer))
            for column, text in zip(
                BEFORE, (code, answer, before.note, before.target), strict=True
            ):
                self.marks.write_string(f"{column}{row}", text)
        self.marks.protect()
        self.marks.very_hidden()


def count_automatic_violations(view: SheetDetails, source: str) -> int:
    """Return how many violations the system has counted from this source, such as days late."""
    return compute_automatic_values(view.status.late_days).get(source, 0)
