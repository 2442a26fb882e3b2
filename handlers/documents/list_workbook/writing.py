"""A document of lists and a form written as a workbook that a clerk can edit and print."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from io import BytesIO
from typing import TYPE_CHECKING, Any

from handlers.documents.list_workbook.layout import (
    FORM_COLUMNS,
    RAW,
    CellKind,
    ListColumn,
    ListField,
    ListForm,
    Listing,
    Look,
)
from handlers.documents.list_workbook.reading import MARK_SHEET

if TYPE_CHECKING:
    from xlsxwriter import Workbook
    from xlsxwriter.format import Format
    from xlsxwriter.worksheet import Worksheet

# -- document style -------------------------------------------------------------------------------
# How an editable document looks: black on white, blue headings, a form in yellow.


_FONT = {"font_name": "Times New Roman", "font_size": 11}
_MIDDLE = {"align": "center", "valign": "vcenter", "text_wrap": True}
_FRAME = {"border": 1, "border_color": "#A6A6A6"}
_BOLD = {"bold": True}
_LOOKS: dict[Look, dict[str, Any]] = {
    "text": {"num_format": "@", "text_wrap": True, "valign": "vcenter", "indent": 1},
    "number": {"align": "right", "valign": "vcenter", "indent": 1},
    "share": {"align": "right", "valign": "vcenter", "indent": 1},
    "day": {"align": "center", "valign": "vcenter", "num_format": "dd/mm/yyyy"},
    "choice": _MIDDLE,
}
PART = "#D9E2EF"
GROUP = "#EEF2F8"
NEEDED = "#B4C7E0"
_FILLED_IN = {"bg_color": "#FFF8DC", "align": "left", "indent": 1}


class ListStyle:
    """The cell formats of one workbook."""

    def __init__(self, book: Workbook) -> None:
        def look(*parts: dict[str, Any]) -> Format:
            return book.add_format({name: value for part in parts for name, value in part.items()})

        heading = (_FONT, _MIDDLE, _FRAME, _BOLD)
        aside = {**_FONT, "font_color": "#595959", "valign": "vcenter"}
        self.title = look(_FONT, _BOLD, {"font_size": 14})
        self.note = look(aside, {"italic": True})
        self.number = look(_FONT, {"align": "right", "valign": "top", "font_color": "#595959"})
        self.guide = look(_FONT, {"text_wrap": True, "valign": "top", "font_size": 12})
        self.heading = look(*heading, {"bg_color": PART})
        self.needed = look(*heading, {"bg_color": NEEDED})
        self.label = look(_FONT, _FRAME, {"valign": "vcenter", "text_wrap": True, "indent": 1})
        self.hint = look(aside, _FRAME, {"text_wrap": True, "indent": 1})
        self.key = look(aside, {"font_size": 9})
        self.check = look(_FONT, _MIDDLE, {"font_color": "#375623"})
        self.part = look(_BOLD, {"bg_color": PART})
        self.group = look(_BOLD, {"bg_color": GROUP})
        self.off = look(_BOLD, {"font_color": "#C00000"})
        self._cells = {
            (kind, filled): look(_FONT, _FRAME, looks, _FILLED_IN if filled else {})
            for kind, looks in _LOOKS.items()
            for filled in (False, True)
        }

    def get_cell_format(self, kind: Look, *, filled: bool) -> Format:
        """Return a cell's format; `filled` marks the only column that is to be filled in."""
        return self._cells[kind, filled]


# -- document writing -----------------------------------------------------------------------------
# A document of lists and a form written as a workbook that a clerk can edit and print.
#
# Texts are written as texts, whatever they begin with; the only formulas are the clerk's own
# check of the sums, which is never read back.


HEADINGS = 2
"""The row of the headings, from 0: a title and a guide stand above them."""
FIRST = HEADINGS + 1
SPARE_ROWS = 40
"""Empty rows below the last entry that look and behave like it."""
PREPARED = 1_500
"""Rows of a sheet that its choices and sums reach over: whole tables are pasted into it."""
_MADE = datetime(2000, 1, 1)  # noqa: DTZ001 - a workbook knows no zone; the same content, the same file

Entry = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class WorkbookContent:
    """All that a workbook says: its mark, how it is filled in, its lists, its form."""

    mark: str
    title: str
    guide: tuple[str, ...]
    lists: tuple[tuple[Listing, tuple[Entry, ...]], ...]
    form: ListForm
    values: Mapping[str, Any]
    form_first: bool = False


class Writer:
    """Writes one workbook; `finish` returns its bytes."""

    def __init__(self) -> None:
        self._buffer = BytesIO()
        from xlsxwriter import Workbook  # late, to keep start-up short

        self.book = Workbook(
            self._buffer,
            {
                "in_memory": True,
                "strings_to_formulas": False,
                "strings_to_numbers": False,
                "strings_to_urls": False,
            },
        )
        self.style = ListStyle(self.book)

    def write(self, content: WorkbookContent) -> dict[str, Worksheet]:
        """Write all sheets in order, and return them by title."""
        self.book.set_properties({"title": content.title, "created": _MADE})
        self._write_guide(content)
        if content.form_first:
            self._write_form(content.form, content.values)
        for sheet, entries in content.lists:
            self._write_listing(sheet, entries)
        if not content.form_first:
            self._write_form(content.form, content.values)
        mark = self.book.add_worksheet(MARK_SHEET)
        mark.write_string(0, 0, content.mark)
        mark.very_hidden()
        return {page.name: page for page in self.book.worksheets()}

    def list(self, listing: Listing, entries: Sequence[Entry]) -> None:
        """Write a read-only list, each column of which can be filtered."""
        sheet = self._begin(listing.title, listing.guide, listing.columns)
        self._write_entries(sheet, listing.columns, entries)
        last = max(HEADINGS + len(entries), FIRST)
        sheet.autofilter(HEADINGS, 0, last, len(listing.columns) - 1)
        sheet.print_area(0, 0, last, _count_printed(listing.columns) - 1)

    def finish(self) -> bytes:
        """Close the workbook and return its bytes."""
        self.book.close()
        return self._buffer.getvalue()

    # -- sheets -------------------------------------------------------------------------------

    def _write_guide(self, content: WorkbookContent) -> None:
        sheet = self.book.add_worksheet("Hướng dẫn")
        sheet.hide_gridlines(2)
        sheet.set_column(0, 0, 4)
        sheet.set_column(1, 1, 110)
        sheet.write_string(0, 1, content.title, self.style.title)
        for number, line in enumerate(content.guide, start=1):
            sheet.write_number(number + 1, 0, number, self.style.number)
            sheet.write_string(number + 1, 1, line, self.style.guide)
        _set_up_printing(sheet, "", landscape=False)

    def _begin(self, title: str, guide: str, columns: tuple[ListColumn, ...]) -> Worksheet:
        """Add a sheet with its title, its guide and its frozen headings."""
        sheet: Worksheet = self.book.add_worksheet(title)
        sheet.write_string(0, 0, title.upper(), self.style.title)
        sheet.write_string(1, 0, guide, self.style.note)
        sheet.set_row(HEADINGS, 48 if _sum_widths(columns) > _CROWDED else 30)
        for place, column in enumerate(columns):
            heading = self.style.needed if column.needed else self.style.heading
            sheet.set_column(place, place, column.width)
            sheet.write_string(HEADINGS, place, column.heading, heading)
        sheet.freeze_panes(FIRST, 0)
        _set_up_printing(sheet, title, landscape=_sum_widths(columns) > _PORTRAIT)
        return sheet

    def _write_listing(self, listing: Listing, entries: Sequence[Entry]) -> None:
        sheet = self._begin(listing.title, listing.guide, listing.columns)
        self._write_entries(sheet, listing.columns, [*entries, *[{}] * SPARE_ROWS])
        line = FIRST + len(entries)
        last = line + SPARE_ROWS
        for place, column in enumerate(listing.columns):
            if rule := make_validation(column.kind, column.hint):
                sheet.data_validation(FIRST, place, max(last, PREPARED), place, rule)
        sheet.print_area(0, 0, max(line - 1, FIRST), _count_printed(listing.columns) - 1)

    def _write_entries(
        self, sheet: Worksheet, columns: Sequence[ListColumn], entries: Sequence[Entry]
    ) -> None:
        for row, entry in enumerate(entries, start=FIRST):
            _fit_row_height(sheet, row, [(entry.get(other.key), other.width) for other in columns])
            for place, column in enumerate(columns):
                self._write_value(sheet, row, place, column.kind, entry.get(column.key))

    def _write_form(self, form: ListForm, values: Mapping[str, Any]) -> None:
        sheet = self._begin(form.title, form.guide, FORM_COLUMNS)
        known = {form_field.key for form_field in form.fields}
        unknown = [ListField(key, (key,), RAW) for key in values if key not in known]
        row = FIRST
        for form_field in (*form.fields, *unknown):
            for value in _list_form_values(form_field, values.get(form_field.key)):
                self._write_form_line(sheet, row, form_field, value)
                row += 1
        sheet.print_area(0, 0, row - 1, _count_printed(FORM_COLUMNS) - 1)

    def _write_form_line(self, sheet: Worksheet, row: int, field: ListField, value: Any) -> None:
        _fit_row_height(
            sheet, row, [(value, FORM_COLUMNS[1].width), (field.label, FORM_COLUMNS[0].width)]
        )
        sheet.write_string(row, 0, field.label, self.style.label)
        self._write_value(sheet, row, 1, field.kind, value, filled=True)
        sheet.write_string(row, 2, field.hint, self.style.hint)
        sheet.write_string(row, 3, field.key, self.style.key)
        if rule := make_validation(field.kind, field.hint):
            sheet.data_validation(row, 1, row, 1, rule)

    def _write_value(
        self,
        sheet: Worksheet,
        row: int,
        place: int,
        kind: CellKind,
        value: Any,
        *,
        filled: bool = False,
    ) -> None:
        look = self.style.get_cell_format(kind.look, filled=filled)
        shown = None if value is None else kind.write(value)
        if shown is None or shown == "":
            sheet.write_blank(row, place, None, look)
        elif isinstance(shown, bool):
            sheet.write_boolean(row, place, shown, look)
        elif isinstance(shown, int | float):
            sheet.write_number(row, place, shown, look)
        elif isinstance(shown, date):
            sheet.write_datetime(
                row, place, shown, self.style.get_cell_format("day", filled=filled)
            )
        else:
            sheet.write_string(row, place, str(shown), look)


_PORTRAIT = 105
"""Characters of width that fit a page upright."""
_CROWDED = 160
"""From here on headings need three lines."""


def _fit_row_height(sheet: Worksheet, row: int, texts: list[tuple[Any, int]]) -> None:
    """Make a row as high as its longest text needs: not every program does so by itself."""
    lines = [-(-len(text) // max(width - 2, 1)) for text, width in texts if isinstance(text, str)]
    if max(lines, default=1) > 1:
        sheet.set_row(row, 15 * max(lines))


def _count_printed(columns: tuple[ListColumn, ...]) -> int:
    """Count the printed columns; the others stand at the end."""
    return sum(column.printed for column in columns)


def _sum_widths(columns: tuple[ListColumn, ...]) -> int:
    return sum(column.width for column in columns if column.printed)


def _list_form_values(form_field: ListField, value: Any) -> list[Any]:
    """List a field's values, a line each; a list gets an empty line to go on with."""
    return [*(value or ()), None] if form_field.many else [value]


def make_validation(kind: CellKind, hint: str) -> dict[str, Any]:
    """Return the rule that a spreadsheet checks while the clerk types; empty for none."""
    prompt = {"input_title": "Cách ghi", "input_message": hint} if hint else {}
    if kind.look == "choice":
        return {
            **prompt,
            "validate": "list",
            "source": list(kind.words.values()),
            "error_title": "Không có trong danh sách",
            "error_message": "Đề nghị chọn một giá trị trong danh sách của ô.",
        }
    if kind.look in ("number", "share"):
        most = {"criteria": "between", "minimum": 0, "maximum": 1}
        least = {"criteria": ">=", "value": 0}
        return {
            **prompt,
            "validate": "decimal",
            **(most if kind.look == "share" else least),
            "error_type": "warning",
            "error_title": "Không phải số hợp lệ",
            "error_message": "Đề nghị ghi một số"
            + (" từ 0 đến 1." if kind.look == "share" else ", từ 0 trở lên."),
        }
    return {**prompt, "validate": "any"} if prompt else {}


def _set_up_printing(sheet: Worksheet, title: str, *, landscape: bool) -> None:
    """Print on A4: the whole width on one page, with headings and page numbers."""
    sheet.set_paper(9)
    if landscape:
        sheet.set_landscape()
    sheet.set_margins(left=0.6, right=0.4, top=0.6, bottom=0.6)
    sheet.fit_to_pages(1, 0)
    sheet.set_footer(f"&L&8{title}&R&8Trang &P/&N")
    if title:
        sheet.repeat_rows(HEADINGS)
