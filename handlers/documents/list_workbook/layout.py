"""What our workbooks look like, as data: lists, forms, and what a cell may hold."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from decimal import Decimal
from typing import Any, Literal

from handlers.documents.list_workbook.grids import NotPlain, SheetCells
from models.shared.document_validation import Path, coerce_number
from models.shared.text import fold_text

# -- cell kinds -----------------------------------------------------------------------------------
# What a cell of our workbooks may hold: how a value is written into it, and read back.
#
# The words are Vietnamese whoever reads: like the keys of the YAML files, they are part of the
# format, and a workbook must be taken back whatever language its sender has chosen. Small letters,
# marks and spaces do not matter; the codes of the YAML files are understood as well.
#
# A value that its kind cannot make sense of is handed on as it is, for the document's check to
# name.


Look = Literal["text", "number", "share", "day", "choice"]
Read = Callable[[Any], Any]

_SEVERAL = re.compile(r"[,;\n]")
_THOUSANDS = re.compile(r"[1-9][0-9]{0,2}[.,][0-9]{3}")
_DAY = re.compile(r"([0-9]{1,2})[/.-]([0-9]{1,2})[/.-]([0-9]{4})")
_YEAR_FIRST = re.compile(r"([0-9]{4})[/-]([0-9]{1,2})[/-]([0-9]{1,2})")
_EXCEL_BEGINS = 1904  # days before are not the same in all programs


class WrongCellError(Exception):
    """The cell's value cannot be taken; `code` names the fault."""

    def __init__(self, code: str, **params: object) -> None:
        super().__init__(code)
        self.code = code
        self.params = {name: str(value) for name, value in params.items()}


def _same(value: Any) -> Any:
    return value


@dataclass(frozen=True, slots=True)
class CellKind:
    """One kind of cell. `words`: the code of each choice -> the word that stands in the cell."""

    look: Look
    read: Read
    write: Read = _same
    words: Mapping[str, str] = field(default_factory=dict)


def _read_text(value: Any) -> Any:
    """Read a text; a code that a spreadsheet has turned into a number becomes text again."""
    if isinstance(value, bool | date):
        return value
    return f"{value:.15g}" if isinstance(value, float) else str(value)


def _read_number(value: Any) -> Any:
    """Read a number: whole ones stay whole, "7,5" is taken, the ambiguous "1.250" is refused."""
    if isinstance(value, str):
        if _THOUSANDS.fullmatch(value):
            raise WrongCellError("xlsx_ambiguous_number", value=value)
        known = coerce_number(value)
        return value if known is None else _shortest(known)
    if isinstance(value, float):
        return _shortest(Decimal(f"{value:.15g}"))  # as many digits as a cell shows
    return value


def _shortest(value: Decimal) -> int | float:
    return int(value) if value == value.to_integral_value() else float(value)


def _write_number(value: Any) -> Any:
    known = coerce_number(value)
    return value if known is None else _shortest(known)


def _read_day(value: Any) -> Any:
    if isinstance(value, datetime):
        return value.date() if value.time() == datetime.min.time() else value
    written = _DAY.fullmatch(value) if isinstance(value, str) else None
    if written is None:
        return _parse_year_first(value)
    return _make_date(value, int(written[3]), int(written[2]), int(written[1]))


def _parse_year_first(value: Any) -> Any:
    written = _YEAR_FIRST.fullmatch(value) if isinstance(value, str) else None
    return _make_date(value, *map(int, written.groups())) if written else value


def _make_date(text: str, year: int, month: int, day: int) -> Any:
    """Return the date, or the text if there is no such day."""
    try:
        return date(year, month, day)
    except ValueError:
        return text


def _write_day(value: Any) -> Any:
    day = _parse_year_first(value)
    early = isinstance(day, date) and day.year < _EXCEL_BEGINS
    return day.isoformat() if early else day


def _read_day_or_text(value: Any) -> Any:
    """Read a day or a text, whichever was written."""
    return _read_day(value) if isinstance(value, datetime) else _read_text(value)


TEXT = CellKind("text", _read_text)
NUMBER = CellKind("number", _read_number, _write_number)
SHARE = CellKind("share", _read_number, _write_number)
DAY = CellKind("day", _read_day, _write_day)
TEXT_OR_DAY = CellKind("text", _read_day_or_text, _write_day)
RAW = CellKind("text", _same)
"""Whatever stands there, for keys that this version does not know."""


def make_choice_kind(words: Mapping[str, str]) -> CellKind:
    """Return the kind of cell that holds one word of a closed list."""
    read = _make_code_reader(words)
    return CellKind("choice", read, lambda code: words.get(str(code), code), words)


def make_list_kind(words: Mapping[str, str] | None = None) -> CellKind:
    """Return the kind of cell that holds codes, or words of a closed list, between commas."""
    known = words or {}
    read_code = _make_code_reader(known)

    def read(value: Any) -> Any:
        parts = (part.strip() for part in _SEVERAL.split(str(_read_text(value))))
        return [read_code(part) for part in parts if part]

    def write(value: Any) -> Any:
        return ", ".join(str(known.get(str(code), code)) for code in value)

    return CellKind("text", read, write, known)


def _make_code_reader(words: Mapping[str, str]) -> Read:
    """Return what maps a word to its code, however it is spelled; other values stay as they are."""
    codes = {fold_text(code): code for code in words}
    codes |= {fold_text(word): code for code, word in words.items()}
    return lambda value: codes.get(fold_text(value), value) if isinstance(value, str) else value


_FLAG_WORDS = {"yes": "Có", "no": "Không"}
_FLAGS: Mapping[str, bool] = {
    **dict.fromkeys(("co", "x", "dung", "true", "yes", "1"), True),
    **dict.fromkeys(("khong", "sai", "false", "no", "0"), False),
}


def _read_flag(value: Any) -> Any:
    return _FLAGS.get(fold_text(str(_read_text(value))), value)


def _write_flag(value: Any) -> Any:
    if not isinstance(value, bool):
        return value
    return _FLAG_WORDS["yes" if value else "no"]


FLAG = CellKind("choice", _read_flag, _write_flag, _FLAG_WORDS)


# -- layout ---------------------------------------------------------------------------------------
# What our workbooks look like, as data: lists with a heading for each column, and forms.
#
# One description serves writing and reading, so the two cannot part. A column is known by its
# heading, not by its place: a clerk may move columns, and add some for notes.


HEADINGS_WITHIN = 12
"""Rows from the top in which the headings stand; above them there may be a title and a guide."""


@dataclass(frozen=True, slots=True)
class ListColumn:
    """A column of a list: its heading, the key of its value, what its cells hold.

    `needed` only marks the heading; whether a value may be missing is for the check to say.
    Workbooks of earlier versions lack what is `later`.
    """

    heading: str
    key: str
    kind: CellKind = TEXT
    width: int = 14
    needed: bool = False
    hint: str = ""
    printed: bool = True
    later: bool = False


@dataclass(frozen=True, slots=True)
class Listing:
    """A sheet with an entry a row. Workbooks of earlier versions lack one that is `later`."""

    title: str
    guide: str
    columns: tuple[ListColumn, ...]
    later: bool = False


@dataclass(frozen=True, slots=True)
class ListField:
    """A line of a form: what it is called, where its value belongs, what it holds.

    `many`: a list of texts, a line each.
    """

    label: str
    path: Path
    kind: CellKind = TEXT
    many: bool = False
    hint: str = ""

    @property
    def key(self) -> str:
        """The path as it stands in the workbook: "scale.base_max"."""
        return ".".join(map(str, self.path))


@dataclass(frozen=True, slots=True)
class ListForm:
    """A sheet with a line for each value: label, value, key, what it means."""

    title: str
    guide: str
    fields: tuple[ListField, ...]


FORM_COLUMNS = (
    ListColumn("Nội dung", "label", width=38, needed=True),
    ListColumn("Giá trị", "value", RAW, width=48, needed=True),
    ListColumn("Giải thích", "hint", width=60),
    ListColumn("Khóa", "key", width=34, printed=False),
)
Sheet = Listing | ListForm


@dataclass(frozen=True, slots=True)
class ListRow:
    """A row as it was read: values by key, what was wrong by key, and where each cell stands."""

    values: Mapping[str, Any]
    wrong: Mapping[str, WrongCellError]
    cells: Mapping[str, str]

    @property
    def at(self) -> str:
        """The row's first cell."""
        return next(iter(self.cells.values()))


@dataclass(slots=True)
class ListTable:
    """The rows of a sheet, or why there are none: its headings are not what they should be."""

    rows: list[ListRow] = field(default_factory=list)
    top: str = ""
    missing: list[str] = field(default_factory=list)
    repeated: list[str] = field(default_factory=list)


def read_table(grid: SheetCells, columns: tuple[ListColumn, ...]) -> ListTable:
    """Read the rows of a sheet that hold anything in our columns."""
    line, places = _find_headings(grid, columns)
    columns = tuple(column for column in columns if column.key in places or not column.later)
    table = ListTable(top=grid.name_cell(line, 0))
    titles = [fold_text(str(value)) for value in grid.rows[line]] if grid.rows else []
    table.missing = [column.heading for column in columns if column.key not in places]
    table.repeated = [
        column.heading for column in columns if titles.count(fold_text(column.heading)) > 1
    ]
    if not table.missing and not table.repeated:
        table.rows = list(_read_rows(grid, line, columns, places))
    return table


def _find_headings(grid: SheetCells, columns: tuple[ListColumn, ...]) -> tuple[int, dict[str, int]]:
    """Find the row that has most of the headings, and each column's index in it."""
    best: tuple[int, dict[str, int]] = (0, {})
    for line, values in enumerate(grid.rows[:HEADINGS_WITHIN]):
        titles = [fold_text(value) if isinstance(value, str) else "" for value in values]
        places = {
            column.key: titles.index(fold_text(column.heading))
            for column in columns
            if fold_text(column.heading) in titles
        }
        if len(places) > len(best[1]):
            best = line, places
    return best


def _read_rows(
    grid: SheetCells, line: int, columns: tuple[ListColumn, ...], places: Mapping[str, int]
) -> Iterator[ListRow]:
    for number in range(line + 1, len(grid.rows)):
        values, wrong = _read_row(grid.rows[number], columns, places)
        if values or wrong:
            cells = {column.key: grid.name_cell(number, places[column.key]) for column in columns}
            yield ListRow(values, wrong, cells)


def _read_row(
    cells: tuple[Any, ...], columns: tuple[ListColumn, ...], places: Mapping[str, int]
) -> tuple[dict[str, Any], dict[str, WrongCellError]]:
    values: dict[str, Any] = {}
    wrong: dict[str, WrongCellError] = {}
    for column in columns:
        place = places[column.key]
        raw = cells[place] if place < len(cells) else None
        if raw is None:
            continue
        try:
            values[column.key] = read_cell_value(column.kind, raw)
        except WrongCellError as error:
            wrong[column.key] = error
    return values, wrong


def read_cell_value(kind: CellKind, raw: Any) -> Any:
    """Read a cell's value by its kind. Raises WrongCellError, for a formula too."""
    if isinstance(raw, NotPlain):
        raise WrongCellError(raw.code)
    return kind.read(raw)
