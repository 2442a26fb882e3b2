"""A document read from a workbook: plain values, what is wrong, and the cell of everything."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from handlers.documents.list_workbook.grids import (
    SheetCells,
    UnreadableWorkbookError,
    read_workbook_sheets,
)
from handlers.documents.list_workbook.layout import (
    FORM_COLUMNS,
    RAW,
    ListColumn,
    ListField,
    ListForm,
    Listing,
    ListRow,
    Sheet,
    WrongCellError,
    read_cell_value,
    read_table,
)
from models.shared.document_validation import Fault, Path
from models.shared.text import fold_text

# -- document reading -----------------------------------------------------------------------------
# A document read from a workbook: plain values, what is wrong, and the cell of everything.
#
# The same shape as a YAML document's, so that the same checks serve both.


MARK_SHEET = "_thidua"
"""A very hidden sheet whose first cell names the kind of document."""
OURS = "thidua:"
"""How the marks of our documents begin."""
WORDED = ("kind", "office", "role")
"""Params of faults that hold a code for which the workbook has a word."""

# Each with the params of its sentence.


class CellPlace(NamedTuple):
    """A cell, the heading over it (or its line's label), and the words it may hold."""

    cell: str
    heading: str = ""
    words: Mapping[str, str] = {}


@dataclass(frozen=True, slots=True)
class WorkbookDocument:
    """Plain values, what is wrong with the file itself, and where everything stands."""

    data: Any
    faults: tuple[Fault, ...] = ()
    _places: Mapping[Path, CellPlace] = field(default_factory=dict)
    _words: Mapping[str, str] = field(default_factory=dict)

    def find_line(self, path: Path) -> str:
        """Return the cell of a path, or of the nearest thing around it; empty if none has one."""
        for length in range(len(path), -1, -1):
            if path[:length] in self._places:
                return self._places[path[:length]].cell
        return ""

    def list_faults(self, check: Callable[[Any], list[Fault]]) -> list[Fault]:
        """List the faults of the file and, if it can be read, those of its content."""
        if self.data is None:
            return list(self.faults)
        reported = {fault.path for fault in self.faults}
        faults = [fault for fault in check(self.data) if fault.path not in reported]
        return [*self.faults, *map(self.reword_fault, faults)]

    def reword_fault(self, fault: Fault) -> Fault:
        """Return the fault with the workbook's own words in place of keys and codes."""
        params = dict(fault.params)
        place = self._places.get(fault.path, CellPlace(""))
        if "key" in params:
            params["key"] = place.heading or params["key"]
        if "choices" in params:
            known = params["choices"].split(", ")
            params["choices"] = ", ".join(place.words.get(code, code) for code in known)
        for name in WORDED:
            if name in params:
                params[name] = self._words.get(params[name], params[name])
        return replace(fault, params=params)


def build_unreadable_file_result(code: str, **params: str) -> WorkbookDocument:
    """Return a document that has no data and one fault of the whole file."""
    return WorkbookDocument(None, (Fault((), code, params),))


class WorkbookReader:
    """Goes through a workbook's sheets, and notes where each value stands and what is wrong."""

    def __init__(self, grids: Mapping[str, SheetCells]) -> None:
        self.grids = {title.strip(): grid for title, grid in grids.items()}
        self.places: dict[Path, CellPlace] = {}
        self.faults: list[Fault] = []

    def to_document(self, data: Any, words: Mapping[str, str]) -> WorkbookDocument:
        """Return what has been read; without data if a sheet or a column is missing."""
        is_complete = not any(fault.code in _BROKEN for fault in self.faults)
        return WorkbookDocument(
            data if is_complete else None, tuple(self.faults), self.places, words
        )

    def has_headings(self, sheet: Listing) -> bool:
        """Say whether a sheet has three quarters of its headings; anybody may use its title."""
        grid = self.grids.get(sheet.title)
        columns = tuple(column for column in sheet.columns if not column.later)
        return grid is not None and 4 * len(read_table(grid, columns).missing) <= len(columns)

    def read_rows(self, sheet: Listing, path: Path) -> list[ListRow]:
        """Read the rows of a list that stands at `path` in the data."""
        if sheet.later and sheet.title not in self.grids:
            return []
        return self.read_table(sheet, sheet.columns, path)

    def read_table(
        self, sheet: Sheet, columns: tuple[ListColumn, ...], path: Path
    ) -> list[ListRow]:
        """Read a sheet's rows; if the sheet or one of the columns is missing, note a fault."""
        grid = self.grids.get(sheet.title)
        if grid is None:
            self.note_fault(path, "xlsx_sheet_missing", sheet=sheet.title)
            return []
        table = read_table(grid, columns)
        self.places.setdefault(path, CellPlace(table.top, sheet.title))
        for code, headings in (
            ("xlsx_column_missing", table.missing),
            ("xlsx_column_twice", table.repeated),
        ):
            for heading in headings:
                heading_path = (*path, heading)
                self.places[heading_path] = CellPlace(table.top)
                self.note_fault(heading_path, code, heading=heading)
        return table.rows

    def note_fault(self, path: Path, code: str, **params: str) -> None:
        """Note a fault."""
        self.faults.append(Fault(path, code, params))

    def note_row(
        self, sheet: Listing, row: ListRow, path: Path, inside: Mapping[str, Path] | None = None
    ) -> None:
        """Note that a row stands at `path`; `inside` has the keys that stand deeper."""
        self.places.setdefault(path, CellPlace(row.at))
        for column in sheet.columns:
            if column.key not in row.cells:
                continue  # a workbook of an earlier version
            deeper = (inside or {}).get(column.key, (column.key,))
            cell_path = (*path, *deeper)
            self.places.setdefault(cell_path, _make_place(row.cells[column.key], column))
            if column.key in row.wrong:
                self.note_wrong_cell(cell_path, row.wrong[column.key])

    def note_wrong_cell(self, path: Path, error: WrongCellError) -> None:
        """Note what is wrong with a cell."""
        self.note_fault(path, error.code, **error.params)

    def read_entries(self, sheet: Listing, path: Path) -> list[dict[str, Any]]:
        """Read a plain list, in which each row is one entry."""
        entries = []
        for index, row in enumerate(self.read_rows(sheet, path)):
            self.note_row(sheet, row, (*path, index))
            entries.append(dict(row.values))
        return entries

    def note_stray_row(
        self, sheet: Listing, row: ListRow, key: str, code: str, value: object
    ) -> None:
        """Note a fault for a row that belongs to nothing, at its cell instead of a data path."""
        path: Path = (sheet.title, row.at)
        self.places[path] = CellPlace(row.cells[key])
        self.note_fault(path, code, value=str(value))


_BROKEN = frozenset({"xlsx_sheet_missing", "xlsx_column_missing", "xlsx_column_twice"})


def _make_place(cell: str, column: ListColumn) -> CellPlace:
    return CellPlace(cell, column.heading, column.kind.words)


def open_document(
    content: bytes, mark: str, sheets: Collection[Listing]
) -> WorkbookReader | WorkbookDocument:
    """Return a reader of the workbook, or a document that says why it is not the `mark`ed one.

    Without a mark it is recognised by the headings of one of its `sheets`.
    """
    try:
        grids = read_workbook_sheets(content)
    except UnreadableWorkbookError as error:
        return build_unreadable_file_result(error.code, **error.params)
    marked = _read_mark(grids.get(MARK_SHEET))
    reader = WorkbookReader(grids)
    if marked.startswith(OURS) and marked != mark:
        return build_unreadable_file_result("xlsx_other_document")
    if marked != mark and not any(map(reader.has_headings, sheets)):
        return build_unreadable_file_result("xlsx_not_ours", sheets=", ".join(reader.grids)[:200])
    return reader


def _read_mark(grid: SheetCells | None) -> str:
    first = grid.rows[0] if grid and grid.rows else ()
    return first[0] if first and isinstance(first[0], str) else ""


# -- form reading ---------------------------------------------------------------------------------
# A form of a workbook put into the data: each line's value where its key says.


_READ = tuple(column for column in FORM_COLUMNS if column.key != "hint")


def read_form(reader: WorkbookReader, form: ListForm, data: dict[str, Any]) -> None:
    """Put the values of a form into `data`; a line that means nothing is a fault."""
    known = {fold_text(name): line for line in form.fields for name in (line.label, line.key)}
    values: dict[Path, Any] = {}
    for row in reader.read_table(form, _READ, (form.title,)):
        name = str(row.values.get("key") or row.values.get("label") or "")
        form_field = known.get(fold_text(name)) or _make_unknown_field(name)
        if form_field is not None:
            _read_form_line(reader, form_field, row, values)
        elif "value" in row.values or row.wrong:  # without a value it is a heading
            _note_unknown_line(reader, form, row, name)
    for path, value in values.items():
        _set_at_path(data, path, value)


def _make_unknown_field(name: str) -> ListField | None:
    """Make a field for a key that this version does not know, so that the check names it."""
    return ListField(name, tuple(name.split(".")), RAW) if "." in name else None


def _note_unknown_line(reader: WorkbookReader, form: ListForm, row: ListRow, name: str) -> None:
    path: Path = (form.title, row.at)
    reader.places[path] = CellPlace(row.at)
    reader.note_fault(path, "xlsx_unknown_line", value=name)


def _read_form_line(
    reader: WorkbookReader, form_field: ListField, row: ListRow, values: dict[Path, Any]
) -> None:
    """Note a form line's cell, and read its value or its fault."""
    place = CellPlace(row.cells["value"], form_field.label, form_field.kind.words)
    reader.places.setdefault(form_field.path, place)
    path = (
        (*form_field.path, len(values.get(form_field.path, ())))
        if form_field.many
        else form_field.path
    )
    if "value" in row.values and path in values:
        again: Path = (*path, row.at)
        reader.places[again] = place
        reader.note_fault(again, "xlsx_line_twice", value=form_field.label)
        return
    reader.places.setdefault(path, place)
    try:
        if "value" in row.wrong:
            raise row.wrong["value"]
        if "value" in row.values:
            _store_value(values, form_field, read_cell_value(form_field.kind, row.values["value"]))
    except WrongCellError as error:
        reader.note_wrong_cell(path, error)


def _store_value(values: dict[Path, Any], form_field: ListField, value: Any) -> None:
    if form_field.many:
        values.setdefault(form_field.path, []).append(value)
    else:
        values[form_field.path] = value


def _set_at_path(data: dict[str, Any], path: Path, value: Any) -> None:
    """Set a value inside nested mappings, unless its path leads through a plain value."""
    parent: Any = data
    for step in path[:-1]:
        parent = parent.setdefault(step, {})
        if not isinstance(parent, dict):
            return
    parent[path[-1]] = value
