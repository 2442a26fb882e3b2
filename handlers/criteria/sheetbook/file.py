"""Open an uploaded self-score workbook safely, and read its cells by our hidden keys."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from decimal import Decimal
from io import BytesIO
from itertools import count
from typing import Any

from handlers.criteria.sheetbook.layout import (
    BEFORE,
    FORMAT,
    KEY,
    MARK,
    MARKS,
    NOTE,
    RESULT,
    TARGET,
    Before,
    ItemBlock,
    Value,
    clean_cell_text,
)
from handlers.documents.zip_checks import ALL_PARTS, ZipFault, find_zip_fault
from models.criteria.refusals import WrongUnit
from models.criteria.rules.answers import (
    PERCENT,
    Answer,
    deserialize_answer,
    read_amount,
    read_times,
)
from models.criteria.rules.items import check_answer
from models.criteria.rules.table import Item
from models.scoring.refusals import CellEmpty, FormulaInCell, NotOurWorkbook, WorkbookTooLarge
from models.shared.points import LARGEST, PLACES, round_points
from models.shared.refusals import (
    NegativeNumber,
    NumberTooLarge,
    Refusal,
    TooManyDecimals,
    WholeNumberNeeded,
)

# -- file -----------------------------------------------------------------------------------------
# A workbook that came back: opened with care, its cells by the keys that we wrote beside them.


ROWS, COLUMNS = 5_000, 60
"""Rows of all pages that are looked at, and the columns of each."""
UNPACKED = 3 * 2**20
"""Bytes of the parts together: a filled sheet has a tenth of it. Reading may take a second for
each of these megabytes, and everybody else waits for the turn that reads."""
_KEYED = ord(KEY) - ord("A")
_FACTS = 20
_ID = re.compile(r"[0-9]{1,9}")
_WORDS = re.compile(r'"[^"]*"|[\\_*].')
"""What stands in a number's format as mere words: 92 is shown as 92% by 0"%" and is 92."""


@dataclass(frozen=True, slots=True)
class WorkbookCell:
    """What stands in a cell. `value` is None, a number, a text, a truth value or a moment."""

    place: str
    value: Any = None
    formula: bool = False
    percent: bool = False
    """The number is shown in per cent: 0.92 is read as 92%."""
    is_rounded: bool = False
    """The number is a formula's saved result, which had more than two decimals."""


@dataclass(frozen=True, slots=True)
class OpenedWorkbook:
    """Whose workbook it says it is, and its rows: key -> column -> cell."""

    sheet_id: int
    unit_id: int
    checksum: str
    rows: Mapping[str, Mapping[str, WorkbookCell]]
    criteria: str
    """The hash of the criteria table that it was made from."""
    before: Mapping[str, Before]
    """What the sheet said when the workbook was made; workbooks of 0.1.0 do not tell."""
    numbers_levels: bool
    """It is of a release in which a small number stood for the position of a level."""


def open_workbook(content: bytes) -> OpenedWorkbook:
    """Read what a person has sent; nothing in it is run, and formulas are not worked out.

    A formula for a result or a target gives the number that was saved with it.
    Raises NotOurWorkbook, WorkbookTooLarge.
    """
    if fault := find_zip_fault(content, {ALL_PARTS: UNPACKED}):
        raise WorkbookTooLarge if fault is ZipFault.TOO_LARGE else NotOurWorkbook
    try:
        return _read_workbook(content)
    except Refusal:
        raise
    except Exception:  # noqa: BLE001 - however it is broken, it is not what we have sent
        raise NotOurWorkbook from None


def _read_workbook(content: bytes) -> OpenedWorkbook:
    # Only those who send a workbook wait for the library to be loaded.
    from openpyxl import load_workbook

    book = load_workbook(BytesIO(content), read_only=True, data_only=False, keep_links=False)
    try:
        marks = _read_marks(book)
        rows = _read_rows(book)
        before = _read_earlier_answers(book)
    finally:
        book.close()
    if marks.get("format") != FORMAT or not rows:
        raise NotOurWorkbook
    _take_saved_results(content, rows)
    criteria = marks.get("criteria", "")
    return OpenedWorkbook(
        sheet_id=_parse_id(marks["sheet"]),
        unit_id=_parse_id(marks["unit"]),
        checksum=marks["stamp"],
        rows=rows,
        criteria=criteria,
        before=before,
        numbers_levels="numbers" not in marks,
    )


def _take_saved_results(content: bytes, rows: dict[str, dict[str, WorkbookCell]]) -> None:
    """Replace the formulas of results and targets by their saved numbers, where they have any."""
    from openpyxl import load_workbook

    computed = [(key, x) for key, row in rows.items() for x in (RESULT, TARGET) if row[x].formula]
    if not computed:
        return

    book = load_workbook(BytesIO(content), read_only=True, data_only=True, keep_links=False)
    try:
        saved = _read_rows(book)
    finally:
        book.close()
    for key, column in computed:
        rows[key][column] = _round_result(saved[key][column]) or rows[key][column]


def _round_result(cell: WorkbookCell) -> WorkbookCell | None:
    """Round a computed number to two decimals as it is shown; None if the cell has no such."""
    try:
        shown = read_number(cell)
    except NumberTooLarge:
        return None
    if shown is None:
        return None
    rounded = round_points(shown)
    value = float(rounded / 100 if cell.percent else rounded)
    return replace(cell, value=value, is_rounded=rounded != shown)


def _parse_id(text: str) -> int:
    """Parse an id that a database could hold."""
    if not _ID.fullmatch(text):
        raise NotOurWorkbook
    return int(text)


def _read_marks(book: Any) -> dict[str, str]:
    if MARKS not in book.sheetnames:
        raise NotOurWorkbook
    rows = book[MARKS].iter_rows(max_row=_FACTS, max_col=2, values_only=True)
    return {str(name): str(value) for name, value in rows if name is not None}


def _read_earlier_answers(book: Any) -> dict[str, Before]:
    from openpyxl.utils.escape import unescape

    first = ord(BEFORE[0]) - ord("A") + 1
    answers = {}
    page = book[MARKS].iter_rows(
        max_row=ROWS, min_col=first, max_col=first + len(BEFORE) - 1, values_only=True
    )
    for row in page:
        code, answer, note, target = (unescape(str(value or "")) for value in row)
        if code:
            answers[code] = Before(
                deserialize_answer(json.loads(answer)) if answer else None, note, target
            )
    return answers


def _read_rows(book: Any) -> dict[str, dict[str, WorkbookCell]]:
    """Read the first sheet that has any of our rows, counting the rows of all that are read."""
    passed = count()
    pages = (page for page in book.worksheets if page.title != MARKS)
    return next(filter(None, (_read_keyed_rows(page, passed) for page in pages)), {})


def _read_keyed_rows(page: Any, passed: Iterator[int]) -> dict[str, dict[str, WorkbookCell]]:
    """Read the rows that carry one of our keys. A repeated key makes the workbook unusable."""
    page.reset_dimensions()  # what a file says of its own size need not be so
    rows: dict[str, dict[str, WorkbookCell]] = {}
    for number, row in enumerate(page.iter_rows(max_row=ROWS + 1, max_col=COLUMNS + 1), start=1):
        if next(passed) >= ROWS or (len(row) > COLUMNS and row[COLUMNS].value is not None):
            raise WorkbookTooLarge
        key = row[_KEYED].value if len(row) > _KEYED else None
        if key is None:
            continue
        if str(key) in rows:
            raise NotOurWorkbook
        columns = {chr(ord("A") + n): cell for n, cell in enumerate(row[:_KEYED])}
        rows[str(key)] = {
            column: _convert_cell(f"{column}{number}", cell) for column, cell in columns.items()
        }
    return rows


def _convert_cell(place: str, cell: Any) -> WorkbookCell:
    from openpyxl.utils.escape import unescape

    value = cell.value
    if value is None:
        return WorkbookCell(place)
    if cell.data_type == "f":
        return WorkbookCell(place, formula=True)
    if isinstance(value, str):
        return WorkbookCell(place, unescape(value))
    if isinstance(value, bool | int | float | datetime | date | time):
        return WorkbookCell(place, value, percent="%" in _WORDS.sub("", cell.number_format or ""))
    return WorkbookCell(place, str(value))


# -- values ---------------------------------------------------------------------------------------
# One cell as a person has filled it in: typed, chosen, pasted, or reshaped by the program.


class WrongCell(Exception):  # noqa: N818 - carries a refusal out to where its cell is known
    """A cell that cannot be taken as it is."""

    def __init__(self, place: str, refusal: Refusal) -> None:
        super().__init__(place)
        self.place = place
        self.refusal = refusal


def read_cell[T](cell: WorkbookCell, read: Callable[[WorkbookCell], T]) -> T:
    """Return `read(cell)`, and turn its refusal into a WrongCell at that cell."""
    try:
        return read(cell)
    except Refusal as refusal:
        raise WrongCell(cell.place, refusal) from None


def refuse_formula(cell: WorkbookCell) -> None:
    """Raise FormulaInCell if the cell holds a formula."""
    if cell.formula:
        raise FormulaInCell


def is_filled(cell: WorkbookCell) -> bool:
    """Say whether anything stands in the cell."""
    return cell.formula or (cell.value is not None and str(cell.value).strip() != "")


def read_number(cell: WorkbookCell) -> Decimal | None:
    """Read a number as the spreadsheet shows it, to fifteen digits; None for other content."""
    if isinstance(cell.value, bool) or not isinstance(cell.value, int | float):
        return None
    value = Decimal(cell.value if isinstance(cell.value, int) else format(cell.value, ".15g"))
    if not abs(value) <= LARGEST:
        raise NumberTooLarge(LARGEST)
    return value * 100 if cell.percent else value


def read_as_typed(cell: WorkbookCell) -> str:
    """Return a cell's content as it would be typed in the chat."""
    refuse_formula(cell)
    if isinstance(cell.value, date):
        return _format_day(cell.value)
    value = read_number(cell)
    if value is not None:
        return format(value, "f")
    return "" if cell.value is None else str(cell.value)


def _format_day(value: date) -> str:
    """Format a day the Vietnamese way, with the hour if one was typed."""
    timed = isinstance(value, datetime) and value.time() != time.min
    return value.strftime("%d/%m/%Y %H:%M" if timed else "%d/%m/%Y")


def read_text_cell(cell: WorkbookCell) -> str:
    """Read a text cell, undoing the spreadsheet's conversion of a percentage or a day."""
    value = read_number(cell) if cell.percent and not cell.formula else None
    return read_as_typed(cell) if value is None else f"{value.normalize():f}%"


def read_amount_cell(cell: WorkbookCell, item: Item) -> Decimal:
    """Read a result or a target, as `read_amount` would take it typed."""
    if not is_filled(cell):
        raise CellEmpty
    value = read_number(cell)
    if value is None:
        return read_amount(item, read_as_typed(cell))
    if cell.percent and item.unit != PERCENT:
        raise WrongUnit(item.unit)
    if value < 0:
        raise NegativeNumber(format(value, "f"))
    if value * 100 % 1:
        raise TooManyDecimals(format(value, "f"), PLACES)
    return value


def read_count_cell(cell: WorkbookCell) -> int:
    """Read how many times something happened, as `read_times` would take it typed."""
    value = read_number(cell)
    if value is None:
        return read_times(read_as_typed(cell))
    if value < 0:
        raise NegativeNumber(format(value, "f"))
    if value % 1 or cell.percent:
        raise WholeNumberNeeded(format(value, "f"))
    return int(value)


def is_unchanged(cell: WorkbookCell, written: Value, item: Item) -> bool:
    """Say whether the cell still holds what we wrote there ("" for nothing)."""
    if not is_filled(cell):
        return written == ""
    if isinstance(written, str):
        return isinstance(cell.value, str) and clean_cell_text(cell.value) == clean_cell_text(
            written
        )
    try:
        value = read_number(cell)
    except NumberTooLarge:
        return False
    return value == written and not (cell.percent and item.unit != PERCENT)


# -- an item --------------------------------------------------------------------------------------
# An item's rows as they came back, for the reader of its kind.


class ItemRows:
    """What was filled in for an item: its own cells, and `times` by the code of the violation."""

    def __init__(self, block: ItemBlock, book: OpenedWorkbook) -> None:
        self.block = block
        self.item = block.item
        self.state = block.state
        own = book.rows[self.item.code]
        self.result = own[RESULT]
        self.target = own[TARGET]
        self.mark = own[MARK]
        self.noted = own[NOTE]
        self.numbers_levels = book.numbers_levels
        self.times = {
            violation.code: book.rows[f"{self.item.code}/{violation.code}"][RESULT]
            for violation, _ in block.counted
        }

    @property
    def is_counted(self) -> bool:
        """Whether any violation has a number."""
        return any(map(is_filled, self.times.values()))

    def read_counts(self) -> dict[str, int]:
        """Read a number for each violation. Raises WrongCell for one that is left empty."""
        counts = {}
        for code, cell in self.times.items():
            if not is_filled(cell):
                raise WrongCell(cell.place, CellEmpty())
            counts[code] = read_cell(cell, read_count_cell)
            self.check_answer(cell, Answer(counts={code: counts[code]}))
        return counts

    def check_answer(self, cell: WorkbookCell, answer: Answer) -> Answer:
        """Return the answer if it is valid for the item; otherwise raise WrongCell at `cell`."""
        assigned = self.state.target
        read_cell(cell, lambda _: check_answer(self.item, answer, assigned))
        return answer if assigned is None else replace(answer, target=None)
