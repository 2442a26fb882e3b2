"""Open an untrusted workbook safely, and return only the plain values of its sheets.

Only zip and XML are looked at, never a formula, a macro or a link. A file that would grow when it
is unpacked, or has more rows than any document of a cluster, is refused before it costs anything.
"""

import re
import warnings
from collections.abc import Iterator, Mapping, Sized
from dataclasses import dataclass
from io import BytesIO
from typing import Any

from handlers.documents.cell_names import name_cell
from handlers.documents.zip_checks import ALL_PARTS, ZipFault, find_zip_fault

MOST_BYTES = 20 * 2**20
MOST_UNPACKED = 10 * 2**20
"""Bytes of all parts: a table of a hundred items has half of one megabyte."""
MOST_READ_WHOLE = 2 * 2**20
"""Bytes of XML beside the sheets, such as shared texts and styles, which is read as a whole."""
MOST_RATIO = 200
MOST_PARTS = 2_000
MOST_ROWS = 20_000
MOST_COLUMNS = 100
MOST_CELLS = 100_000
"""Cells looked at, the empty ones too: about a second of work, for which others may have to wait.
"""

_OLD_OR_LOCKED = b"\xd0\xcf\x11\xe0"  # the container of .xls, and of a workbook with a password
_PARTS_READ_WHOLE = re.compile(r"\A(?!.*worksheets/).*\.(?i:xml)\Z", re.DOTALL)
_ZIP_FAULT_CODES = {
    ZipFault.DAMAGED: "xlsx_unreadable",
    ZipFault.TOO_LARGE: "xlsx_bomb",
    ZipFault.HAS_MACROS: "xlsx_macros",
}


class UnreadableWorkbookError(Exception):
    """The workbook cannot be read; `code` says why, `params` are what its sentence needs."""

    def __init__(self, code: str, **params: object) -> None:
        super().__init__(code)
        self.code = code
        self.params = {name: str(value) for name, value in params.items()}


@dataclass(frozen=True, slots=True)
class NotPlain:
    """What stands in a cell where a plain value was expected: a formula, or an error of one."""

    code: str


@dataclass(frozen=True, slots=True)
class SheetCells:
    """One sheet: its rows from the first on, each as long as its last cell with a value."""

    title: str
    rows: tuple[tuple[Any, ...], ...]

    def name_cell(self, row: int, column: int) -> str:
        """Return a cell's address as people say it, from indexes counted from 0: "Tiêu chí!F12"."""
        return f"{self.title}!{name_cell(row, column)}"


def read_workbook_sheets(content: bytes) -> Mapping[str, SheetCells]:
    """Read a workbook's sheets by title, in their order. Raises UnreadableWorkbookError."""
    _check_archive(content)
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # it warns of what it leaves out: pictures, styles
            return _read_sheets(content)
    except UnreadableWorkbookError:
        raise
    except Exception as error:  # a parser over whatever bytes there are raises whatever it likes
        raise UnreadableWorkbookError("xlsx_unreadable") from error


def _check_archive(content: bytes) -> None:
    """Refuse, by the list of its parts alone, what is no workbook or would grow."""
    if len(content) > MOST_BYTES:
        raise UnreadableWorkbookError("xlsx_too_large", limit=MOST_BYTES // 2**20)
    if content.startswith(_OLD_OR_LOCKED):
        raise UnreadableWorkbookError("xlsx_old_or_locked")
    most_bytes = {
        ALL_PARTS: min(MOST_UNPACKED, MOST_RATIO * len(content)),
        _PARTS_READ_WHOLE: MOST_READ_WHOLE,
    }
    if fault := find_zip_fault(content, most_bytes, MOST_PARTS):
        raise UnreadableWorkbookError(_ZIP_FAULT_CODES[fault])


def _read_sheets(content: bytes) -> dict[str, SheetCells]:
    from openpyxl import load_workbook  # large, and needed only by who sends a workbook

    book = load_workbook(BytesIO(content), read_only=True, data_only=False, keep_links=False)
    try:
        left: float = MOST_CELLS
        grids = {}
        for sheet in book.worksheets:
            rows = tuple(_read_rows(sheet, left))
            left -= sum(map(_estimate_cost, rows))
            grids[sheet.title] = SheetCells(sheet.title, rows)
        return grids
    finally:
        book.close()


def _read_rows(sheet: Any, left: float) -> Iterator[tuple[Any, ...]]:
    """Yield a sheet's rows up to its last value, and refuse more than a document has."""
    sheet.reset_dimensions()  # what the file says of its size may be wrong
    waiting: list[tuple[Any, ...]] = []
    for number, cells in enumerate(sheet.iter_rows(max_row=MOST_ROWS + 1)):
        left -= _estimate_cost(cells)
        values = _trim_empty_end([_read_value(cell) for cell in cells])
        waiting.append(values)
        if left < 0 or (values and number >= MOST_ROWS) or len(values) > MOST_COLUMNS:
            raise UnreadableWorkbookError(
                "xlsx_too_many_cells", sheet=sheet.title, rows=MOST_ROWS, columns=MOST_COLUMNS
            )
        if values:
            yield from waiting
            waiting = []


def _estimate_cost(cells: Sized) -> float:
    """Return what a row costs, in cells; an omitted one costs little, but there may be many."""
    return len(cells) + (2 if cells else 0.1)


def _trim_empty_end(values: list[Any]) -> tuple[Any, ...]:
    while values and values[-1] is None:
        values.pop()
    return tuple(values)


def _read_value(cell: Any) -> Any:
    """Return a cell's value without surrounding spaces; an empty text is no value."""
    value = cell.value
    if cell.data_type == "f":
        return NotPlain("xlsx_formula")
    if cell.data_type == "e":
        return NotPlain("xlsx_error_value")
    return (value.strip() or None) if isinstance(value, str) else value
