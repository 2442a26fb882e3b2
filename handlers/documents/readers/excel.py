"""Reads a workbook, .xlsx or .xls, as its owner sees it on the screen."""

import re
import warnings
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from io import BytesIO, StringIO
from typing import Any, NamedTuple

import xlrd
from openpyxl import load_workbook

from handlers.documents.list_workbook.grids import (
    SheetCells,
    UnreadableWorkbookError,
    read_workbook_sheets,
)
from handlers.documents.readers.cells import find_name_cell
from handlers.documents.readers.legacy_encodings import Decoder, normalize_text
from handlers.documents.readers.limits import (
    MOST_COLUMNS,
    MOST_PAGES,
    MOST_ROWS,
    MOST_XLS_BYTES,
    check_limit,
    check_workbook_size,
)
from handlers.documents.unsupported_formats import extract_xls_records, is_legacy_office_file
from models.criteria.rules.transcript.structure.tables import FileRow
from models.shared.refusals import FileDamaged, HasMacros, Refusal, TooMuchToRead

NO_RESULT = "#N/A"
"""Stands for a formula that was saved without its result."""
_LITERALS = re.compile(r'"[^"]*"|\\.|\[[^\]]*\]|[_*].')
_LABEL_COLUMNS = 2
_BOLD_WEIGHT = 600


class _Cell(NamedTuple):
    text: str
    font: str
    bold: bool
    indent: int
    struck: bool


@dataclass(frozen=True, slots=True)
class _Sheet:
    """The cells that hold something, by row and column; both count from 0."""

    title: str
    cells: dict[int, dict[int, _Cell]]
    hidden: bool
    hidden_rows: set[int]
    hidden_columns: set[int]
    merged: list[tuple[range, range]]


def read_excel(content: bytes) -> list[FileRow]:
    """Return the rows of all sheets, empty ones too, so that row numbers can be counted.

    Each hidden column follows its sheet as one hidden paragraph. Raises FileDamaged, HasMacros,
    TooMuchToRead.
    """
    try:
        sheets = _open_xls(content) if is_legacy_office_file(content) else _open_xlsx(content)
    except UnreadableWorkbookError as error:
        if error.code in ("xlsx_too_large", "xlsx_bomb", "xlsx_too_many_cells"):
            raise TooMuchToRead(MOST_ROWS, MOST_COLUMNS, MOST_PAGES) from None
        raise (HasMacros if error.code == "xlsx_macros" else FileDamaged) from None
    except Refusal, MemoryError:
        raise
    except Exception:  # noqa: BLE001 - on broken input both libraries raise all kinds of errors
        raise FileDamaged from None
    return [row for number, sheet in enumerate(sheets) for row in _make_rows(sheet, number)]


def _make_rows(sheet: _Sheet, number: int) -> Iterator[FileRow]:
    _place_merged_cells(sheet)
    decoder = Decoder(" ".join(cell.text for row in sheet.cells.values() for cell in row.values()))
    unseen: dict[int, list[str]] = defaultdict(list)
    height = max(sheet.cells, default=-1) + 1
    merged: dict[int, list[int]] = defaultdict(list)
    for rows, columns in sheet.merged:
        for at in range(rows.start + 1, min(rows.stop, height)):
            merged[at].append(columns.start)
    for at in range(height):
        cells = sheet.cells.get(at, {})
        texts = [""] * (max(cells, default=-1) + 1)
        struck = bool(cells) and all(cell.struck for cell in cells.values())
        for column, cell in cells.items():
            text = normalize_text(decoder.decode(cell.text, cell.font)).strip()
            if column in sheet.hidden_columns or (cell.struck and not struck):
                unseen[column].append(text)
            else:
                texts[column] = text
        name = cells.get(find_name_cell(texts))
        yield FileRow(
            tuple(texts),
            bold=bool(name and name.bold),
            indent=name.indent + (len(name.text) - len(name.text.lstrip())) // 2 if name else 0,
            hidden=sheet.hidden or struck or at in sheet.hidden_rows,
            table=number,
            sheet=sheet.title,
            merged=tuple(merged[at]),
            collapsed=at in sheet.hidden_rows and not (sheet.hidden or struck),
        )
    for texts in unseen.values():
        yield FileRow(("; ".join(texts),), loose=True, hidden=True, table=number, sheet=sheet.title)


def _place_merged_cells(sheet: _Sheet) -> None:
    """Put a merged cell into its first visible place, and drop the values that it covers."""
    for rows, columns in sheet.merged:
        cell = sheet.cells.get(rows.start, {}).get(columns.start)
        for row in filter(None, map(sheet.cells.get, rows)):
            for covered in [index for index in row if index in columns]:
                del row[covered]
        if cell:
            top = next((index for index in rows if index not in sheet.hidden_rows), rows.start)
            left = next((x for x in columns if x not in sheet.hidden_columns), columns.start)
            sheet.cells.setdefault(top, {})[left] = cell


def _format_value(value: object, number_format: str, column: int) -> str:
    """Write a value as its format shows it, but never round: the file's sums use every digit."""
    pattern = _LITERALS.sub("", number_format).partition(";")[0].lower()
    if isinstance(value, date):
        if "y" in pattern and column >= _LABEL_COLUMNS:
            return f"{value:%d/%m/%Y}"
        # Spreadsheets turn a typed “1.2” into a date.
        month_first = pattern.startswith("m") and "y" not in pattern
        return f"{value.month}.{value.day}" if month_first else f"{value.day}.{value.month}"
    if isinstance(value, bool) or not isinstance(value, int | float):
        return "" if value is None else str(value).replace("_x000D_", "")
    if "%" in pattern:
        return f"{value * 100:.12g}%"
    text = f"{round(value, 10):.12g}"
    is_tenth = ".00" in pattern and re.fullmatch(r"[0-9]+\.[0-9]", text)
    return f"{text}0" if is_tenth else text  # item 1.10 is not item 1.1


def _open_xlsx(content: bytes) -> list[_Sheet]:
    # Streaming finds the filled cells, but only a full load tells what is hidden or merged.
    check_workbook_size(content)
    grids = read_workbook_sheets(content)
    with warnings.catch_warnings(action="ignore"):  # it warns of features that it leaves out
        book = load_workbook(BytesIO(content), data_only=True, keep_links=False)
    return [_read_xlsx_sheet(book[title], grid) for title, grid in grids.items()]


def _read_xlsx_sheet(sheet: Any, grid: SheetCells) -> _Sheet:
    cells = {
        row: {at: _read_xlsx_cell(sheet.cell(row + 1, at + 1)) for at in _find_filled(values)}
        for row, values in enumerate(grid.rows)
    }
    columns = [
        column for column in sheet.column_dimensions.values() if column.hidden or not column.width
    ]
    return _Sheet(
        title=sheet.title,
        cells=cells,
        hidden=sheet.sheet_state != "visible",
        hidden_rows={
            at - 1
            for at, dimension in sheet.row_dimensions.items()
            if dimension.hidden or dimension.height == 0
        },
        hidden_columns={
            at for column in columns for at in range(column.min - 1, min(column.max, MOST_COLUMNS))
        },
        merged=[
            (range(merged.min_row - 1, merged.max_row), range(merged.min_col - 1, merged.max_col))
            for merged in sheet.merged_cells.ranges
        ],
    )


def _read_xlsx_cell(cell: Any) -> _Cell:
    value = NO_RESULT if cell.value is None and cell.data_type == "n" else cell.value
    text = _format_value(value, cell.number_format, cell.column - 1)
    font = cell.font
    return _Cell(text, font.name or "", bool(font.b), int(cell.alignment.indent), bool(font.strike))


def _find_filled(values: Iterable[object]) -> list[int]:
    return [at for at, value in enumerate(values) if value not in (None, "")]


def _open_xls(content: bytes) -> list[_Sheet]:
    check_limit(len(content), MOST_XLS_BYTES)
    book = xlrd.open_workbook(
        file_contents=extract_xls_records(content),
        formatting_info=True,
        ragged_rows=True,
        logfile=StringIO(),
    )
    filled = [_find_filled(sheet.row_values(at)) for sheet in book for at in range(sheet.nrows)]
    check_limit(sum(map(bool, filled)), MOST_ROWS)
    check_limit(max((row[-1] + 1 for row in filled if row), default=0), MOST_COLUMNS)
    return [_read_xls_sheet(sheet) for sheet in book]


def _read_xls_sheet(sheet: Any) -> _Sheet:
    cells = {
        row: {at: _read_xls_cell(sheet.book, sheet.cell(row, at), at) for at in filled}
        for row in range(sheet.nrows)
        if (filled := _find_filled(sheet.row_values(row)))
    }
    return _Sheet(
        title=sheet.name,
        cells=cells,
        hidden=bool(sheet.visibility),
        hidden_rows={at for at, info in sheet.rowinfo_map.items() if info.hidden},
        hidden_columns={
            at for at, info in sheet.colinfo_map.items() if info.hidden or not info.width
        },
        merged=[(range(*bounds[:2]), range(*bounds[2:])) for bounds in sheet.merged_cells],
    )


def _read_xls_cell(book: Any, cell: Any, column: int) -> _Cell:
    style = book.xf_list[cell.xf_index]
    value = cell.value
    if cell.ctype == xlrd.XL_CELL_DATE:
        with suppress(OverflowError):  # a large number in a cell formatted as a date
            value = xlrd.xldate_as_datetime(value, book.datemode)
    elif cell.ctype == xlrd.XL_CELL_ERROR:
        value = xlrd.error_text_from_code.get(value, NO_RESULT)
    elif cell.ctype == xlrd.XL_CELL_BOOLEAN:
        value = bool(value)
    text = _format_value(value, book.format_map[style.format_key].format_str or "", column)
    font = book.font_list[style.font_index]
    bold = font.weight >= _BOLD_WEIGHT
    return _Cell(text, font.name, bold, style.alignment.indent_level, bool(font.struck_out))
