"""A workbook that came back: opened with care, its cells by the keys beside them."""

import json
import re
import zipfile
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from decimal import Decimal
from io import BytesIO
from itertools import count
from typing import Any, TypeVar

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
    Block,
    Value,
    clean,
)
from models.criteria.refusals import WrongUnit
from models.criteria.rules.answers import PERCENT, Answer, from_json, read_amount, read_times
from models.criteria.rules.items import check_answer
from models.criteria.rules.table import Item
from models.scoring.refusals import CellEmpty, FormulaInCell, NotOurWorkbook, WorkbookTooLarge
from models.shared.points import LARGEST, PLACES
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
class Cell:
    """What stands in a cell. `value` is None, a number, a text, a truth value or a moment."""

    place: str
    value: Any = None
    formula: bool = False
    percent: bool = False
    """The number is shown in per cent: 0.92 is read as 92%."""


@dataclass(frozen=True, slots=True)
class OpenedWorkbook:
    """Whose workbook it says it is, and its rows: key -> column -> cell."""

    sheet_id: int
    unit_id: int
    stamp: str
    rows: Mapping[str, Mapping[str, Cell]]
    criteria: str = ""
    """The hash of the criteria table that it was made from."""
    before: Mapping[str, Before] = field(default_factory=dict)
    """What the sheet said when the workbook was made; workbooks of 0.1.0 do not tell."""


def open_workbook(content: bytes) -> OpenedWorkbook:
    """Read what a person has sent; nothing in it is run, and formulas are not worked out.

    Raises NotOurWorkbook, WorkbookTooLarge.
    """
    _weigh(content)
    try:
        return _open(content)
    except Refusal:
        raise
    except Exception:  # noqa: BLE001 - however it is broken, it is not what we have sent
        raise NotOurWorkbook from None


def _weigh(content: bytes) -> None:
    """The size by the directory; while unpacking, zipfile gives out no more than that."""
    try:
        with zipfile.ZipFile(BytesIO(content)) as archive:
            parts = archive.infolist()
    except (zipfile.BadZipFile, ValueError, NotImplementedError):
        raise NotOurWorkbook from None
    if sum(part.file_size for part in parts) > UNPACKED:
        raise WorkbookTooLarge
    if any("vbaproject" in part.filename.lower() for part in parts):
        raise NotOurWorkbook


def _open(content: bytes) -> OpenedWorkbook:
    # Only those who send a workbook wait for the library to be loaded.
    from openpyxl import load_workbook

    book = load_workbook(BytesIO(content), read_only=True, data_only=False, keep_links=False)
    try:
        facts = _facts(book)
        rows = _rows(book)
        before = _before(book)
    finally:
        book.close()
    if facts.get("format") != FORMAT or not rows:
        raise NotOurWorkbook
    ids = _id(facts["sheet"]), _id(facts["unit"])
    return OpenedWorkbook(*ids, facts["stamp"], rows, facts.get("criteria", ""), before)


def _id(text: str) -> int:
    """An id that a database could hold."""
    if not _ID.fullmatch(text):
        raise NotOurWorkbook
    return int(text)


def _facts(book: Any) -> dict[str, str]:
    if MARKS not in book.sheetnames:
        raise NotOurWorkbook
    rows = book[MARKS].iter_rows(max_row=_FACTS, max_col=2, values_only=True)
    return {str(name): str(value) for name, value in rows if name is not None}


def _before(book: Any) -> dict[str, Before]:
    from openpyxl.utils.escape import unescape

    first = ord(BEFORE[0]) - ord("A") + 1
    found = {}
    page = book[MARKS].iter_rows(
        max_row=ROWS, min_col=first, max_col=first + len(BEFORE) - 1, values_only=True
    )
    for row in page:
        code, answer, note, target = (unescape(str(each or "")) for each in row)
        if code:
            found[code] = Before(from_json(json.loads(answer)) if answer else None, note, target)
    return found


def _rows(book: Any) -> dict[str, dict[str, Cell]]:
    """The rows of the first page that has any of ours; how many are passed is counted."""
    passed = count()
    pages = (page for page in book.worksheets if page.title != MARKS)
    return next(filter(None, (_keyed(page, passed) for page in pages)), {})


def _keyed(page: Any, passed: Iterator[int]) -> dict[str, dict[str, Cell]]:
    """The rows that carry a key of ours. A key that stands twice says nothing any more."""
    page.reset_dimensions()  # what a file says of its own size need not be so
    found: dict[str, dict[str, Cell]] = {}
    for number, row in enumerate(page.iter_rows(max_row=ROWS + 1, max_col=COLUMNS + 1), start=1):
        if next(passed) >= ROWS or (len(row) > COLUMNS and row[COLUMNS].value is not None):
            raise WorkbookTooLarge
        key = row[_KEYED].value if len(row) > _KEYED else None
        if key is None:
            continue
        if str(key) in found:
            raise NotOurWorkbook
        columns = {chr(ord("A") + n): cell for n, cell in enumerate(row[:_KEYED])}
        found[str(key)] = {
            column: _cell(f"{column}{number}", cell) for column, cell in columns.items()
        }
    return found


def _cell(place: str, cell: Any) -> Cell:
    from openpyxl.utils.escape import unescape

    value = cell.value
    if value is None:
        return Cell(place)
    if cell.data_type == "f":
        return Cell(place, formula=True)
    if isinstance(value, str):
        return Cell(place, unescape(value))
    if isinstance(value, bool | int | float | datetime | date | time):
        return Cell(place, value, percent="%" in _WORDS.sub("", cell.number_format or ""))
    return Cell(place, str(value))


# -- values ---------------------------------------------------------------------------------------
# One cell as a person has filled it in: typed, chosen, pasted, or reshaped by the program.


T = TypeVar("T")


class WrongCell(Exception):  # noqa: N818 - carries a refusal out to where its cell is known
    """A cell that cannot be taken as it is."""

    def __init__(self, place: str, refusal: Refusal) -> None:
        super().__init__(place)
        self.place, self.refusal = place, refusal


def at(cell: Cell, read: Callable[[Cell], T]) -> T:
    """What `read` makes of a cell; what it refuses is wrong in that cell."""
    try:
        return read(cell)
    except Refusal as refusal:
        raise WrongCell(cell.place, refusal) from None


def no_formula(cell: Cell) -> None:
    """Raises FormulaInCell."""
    if cell.formula:
        raise FormulaInCell


def is_filled(cell: Cell) -> bool:
    """Whether anything stands in the cell."""
    return cell.formula or (cell.value is not None and str(cell.value).strip() != "")


def exact(cell: Cell) -> Decimal | None:
    """A number as the spreadsheet shows it: fifteen digits, of which two decimals may be kept."""
    if isinstance(cell.value, bool) or not isinstance(cell.value, int | float):
        return None
    value = Decimal(cell.value if isinstance(cell.value, int) else format(cell.value, ".15g"))
    if not abs(value) <= LARGEST:
        raise NumberTooLarge(LARGEST)
    return value * 100 if cell.percent else value


def typed_text(cell: Cell) -> str:
    """A cell as it would be typed."""
    no_formula(cell)
    if isinstance(cell.value, date):
        return _day_text(cell.value)
    value = exact(cell)
    if value is not None:
        return format(value, "f")
    return "" if cell.value is None else str(cell.value)


def _day_text(value: date) -> str:
    """A day as it is written here, with the hour where one was typed."""
    timed = isinstance(value, datetime) and value.time() != time.min
    return value.strftime("%d/%m/%Y %H:%M" if timed else "%d/%m/%Y")


def words_in(cell: Cell) -> str:
    """What a cell for words says: what the program has made of 50% or of a day is words again."""
    value = exact(cell) if cell.percent and not cell.formula else None
    return typed_text(cell) if value is None else f"{value.normalize():f}%"


def amount_in(cell: Cell, item: Item) -> Decimal:
    """A result or a target, as `read_amount` would take it typed."""
    if not is_filled(cell):
        raise CellEmpty
    value = exact(cell)
    if value is None:
        return read_amount(item, typed_text(cell))
    if cell.percent and item.unit != PERCENT:
        raise WrongUnit(item.unit)
    if value < 0:
        raise NegativeNumber(format(value, "f"))
    if value * 100 % 1:
        raise TooManyDecimals(format(value, "f"), PLACES)
    return value


def times_in(cell: Cell) -> int:
    """How many times something happened, as `read_times` would take it typed."""
    value = exact(cell)
    if value is None:
        return read_times(typed_text(cell))
    if value < 0:
        raise NegativeNumber(format(value, "f"))
    if value % 1 or cell.percent:
        raise WholeNumberNeeded(format(value, "f"))
    return int(value)


def says(cell: Cell, written: Value, item: Item) -> bool:
    """Whether the cell still says what was written there ("": nothing)."""
    if not is_filled(cell):
        return written == ""
    if isinstance(written, str):
        return isinstance(cell.value, str) and clean(cell.value) == clean(written)
    try:
        value = exact(cell)
    except NumberTooLarge:
        return False
    return value == written and not (cell.percent and item.unit != PERCENT)


# -- an item --------------------------------------------------------------------------------------
# An item's rows as they came back, for the reader of its kind.


class ItemRows:
    """What was filled in for an item: its own cells, and `times` by the code of the violation."""

    def __init__(self, block: Block, book: OpenedWorkbook) -> None:
        self.block, self.item, self.state = block, block.item, block.state
        own = book.rows[self.item.code]
        self.result, self.target, self.mark = own[RESULT], own[TARGET], own[MARK]
        self.noted = own[NOTE]
        self.times = {
            violation.code: book.rows[f"{self.item.code}/{violation.code}"][RESULT]
            for violation, _ in block.counted
        }

    @property
    def is_counted(self) -> bool:
        """Whether any violation has a number."""
        return any(map(is_filled, self.times.values()))

    def counts(self) -> dict[str, int]:
        """A number for each violation; a cell left empty between others is asked for."""
        counts = {}
        for code, cell in self.times.items():
            if not is_filled(cell):
                raise WrongCell(cell.place, CellEmpty())
            counts[code] = at(cell, times_in)
            self.checked(cell, Answer(counts={code: counts[code]}))
        return counts

    def checked(self, cell: Cell, answer: Answer) -> Answer:
        """`answer`, if the item can mean it; else the cell is to blame."""
        assigned = self.state.target
        at(cell, lambda _: check_answer(self.item, answer, assigned))
        return answer if assigned is None else replace(answer, target=None)
