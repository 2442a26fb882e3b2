"""Compare a returned workbook with the current sheet: its changes, and its invalid cells.

Points are never read: they follow from the answers. What is filled in is read by the rules for
typed answers, so that a cell is refused for the same reasons and with the same words.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from handlers.criteria.kinds import get_kind_view
from handlers.criteria.sheetbook.file import (
    ItemRows,
    OpenedWorkbook,
    WorkbookCell,
    WrongCell,
    is_filled,
    is_unchanged,
    read_as_typed,
    read_cell,
    read_text_cell,
    refuse_formula,
)
from handlers.criteria.sheetbook.layout import (
    MARK,
    NOT_ASSIGNED,
    POINTS,
    RESULT,
    TARGET,
    Before,
    ItemBlock,
    clean_cell_text,
    compute_sheet_stamp,
    lay_out_sheet,
    map_input_cells,
    snapshot_item,
)
from handlers.scoring.sheet_workbook.formulas import Formulas
from handlers.toolkit.i18n import LOCALES, Translator, translator
from models.criteria.rules.answers import (
    NOTE_LIMIT,
    Answer,
    says_not_assigned,
)
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.refusals import (
    CellEmpty,
    MarkedAndAnswered,
    MarkNeeded,
    NotOurWorkbook,
    OldWorkbook,
    OtherSheetsWorkbook,
    PointsTyped,
    RowMissing,
)
from models.shared.points import parse_points, round_points, strip_hidden_characters
from models.shared.refusals import Refusal, TextTooLong
from models.shared.text import fold_text, says_something

_MARKS = frozenset({NOT_ASSIGNED, "✓", "✔", "co", "1", "true"})


@dataclass(frozen=True, slots=True)
class WorkbookChange:
    """What the workbook would change in one item; a `new` of None removes the answer."""

    code: str
    old: Answer | None
    new: Answer | None
    note_old: str
    note_new: str


@dataclass(frozen=True, slots=True)
class CellFault:
    """An invalid cell: its address ("G12"; empty for a missing row), its item and the reason."""

    cell: str
    code: str
    refusal: Refusal


@dataclass(frozen=True, slots=True)
class Filled:
    """The result of reading a workbook; an item with an invalid cell stays unchanged.

    `both` holds the items changed in the file and also in the sheet since the file was made. A
    person chooses between the two.
    """

    changes: tuple[WorkbookChange, ...]
    faults: tuple[CellFault, ...]
    both: tuple[WorkbookChange, ...] = ()
    is_rounded: bool = False
    """A computed number of a changed item had more than two decimals."""


def compare_workbook(book: OpenedWorkbook, view: SheetDetails) -> Filled:
    """Return what an opened workbook would change in the sheet.

    Only what was changed in the file counts; what was changed in the sheet meanwhile stays.
    """
    if book.sheet_id != view.status.sheet_id:
        same_unit = book.unit_id == view.status.unit_id
        raise OtherSheetsWorkbook(book.sheet_id, book.unit_id, same_unit)
    is_old = book.checksum != compute_sheet_stamp(view)
    is_released = not book.before and not book.criteria  # 0.1.0 stored no earlier answers
    if is_old and not is_released and book.criteria != view.loaded.content_hash:
        raise OldWorkbook
    layout = lay_out_sheet(view)
    complete = [block for block in layout.blocks if all(key in book.rows for key, _ in block.keys)]
    if not complete:
        raise NotOurWorkbook
    faults = [
        CellFault("", block.item.code, RowMissing())
        for block in layout.blocks
        if block not in complete
    ]
    changes: list[WorkbookChange] = []
    both: list[WorkbookChange] = []
    formulas = Formulas(view, layout, translator(LOCALES[0]))
    for block in complete:
        before = book.before.get(block.item.code) if is_old else None
        if is_old and is_released:
            change = _ignore_empty_cells(_compare_block(_Rows(block, book), faults))
            target_list = changes if block.state.version == 0 else both
        elif before is None or before == snapshot_item(block.state):
            change = _compare_block(_Rows(block, book), faults)
            if not _differs(change):
                faults.extend(_find_overwritten_points(block, book, formulas, faults))
            target_list = changes
        else:
            change, is_conflict = _merge_changes(block, before, book, faults)
            target_list = both if is_conflict else changes
        if _differs(change):
            target_list.append(change)
    cells = (cell for change in (*changes, *both) for cell in book.rows[change.code].values())
    is_rounded = any(cell.is_rounded for cell in cells)
    return Filled(tuple(changes), tuple(faults), tuple(both), is_rounded)


def _differs(change: WorkbookChange) -> bool:
    return (change.old, change.note_old) != (change.new, change.note_new)


def _ignore_empty_cells(change: WorkbookChange) -> WorkbookChange:
    """Keep only what the file states: an empty cell may or may not have been cleared."""
    answer = change.old if change.new is None else change.new
    return replace(change, new=answer, note_new=change.note_new or change.note_old)


def _merge_changes(
    block: ItemBlock, before: Before, book: OpenedWorkbook, faults: list[CellFault]
) -> tuple[WorkbookChange, bool]:
    """Return the file's change to an item that the sheet has changed too, and if they conflict."""
    state = block.state
    target = Decimal(before.target) if before.target not in {"", "-"} else None
    original = replace(
        state,
        answer=before.answer,
        note=before.note,
        target=target,
        not_assigned=before.target == "-",
    )
    edit = _compare_block(_Rows(replace(block, state=original), book), faults)
    answered = edit.new != edit.old
    noted = edit.note_new != edit.note_old
    change = WorkbookChange(state.item.code, state.answer, state.answer, state.note, state.note)
    if answered:  # read again: the assigned target may have changed
        change = replace(change, new=_compare_block(_Rows(block, book), faults).new)
    if noted:
        change = replace(change, note_new=edit.note_new)
    is_conflict = (answered and before.answer != state.answer) or (
        noted and before.note != clean_cell_text(state.note)
    )
    return change, is_conflict or before.target != snapshot_item(state).target


def _find_overwritten_points(
    block: ItemBlock, book: OpenedWorkbook, formulas: Formulas, faults: Sequence[CellFault]
) -> Iterator[CellFault]:
    """Yield an error if points were typed over the formula of an otherwise unchanged item."""
    cell = book.rows[block.item.code].get(POINTS)
    if cell is None or not is_filled(cell) or cell.formula:
        return
    if any(error.code == block.item.code for error in faults):
        return
    try:
        typed = parse_points(read_as_typed(cell))
    except Refusal:
        return
    written = formulas.compute_item(block)  # a program may have replaced formulas by values
    if not isinstance(written, int | float) or typed != round_points(Decimal(str(written))):
        yield CellFault(cell.place, block.item.code, PointsTyped(RESULT))


def _compare_block(rows: _Rows, faults: list[CellFault]) -> WorkbookChange:
    state = rows.block.state
    answer = state.answer
    note = state.note
    code = state.item.code
    try:
        answer = rows.answer()
    except WrongCell as error:
        faults.append(CellFault(error.place, code, error.refusal))
    try:
        note = rows.note()
    except WrongCell as error:
        faults.append(CellFault(error.place, code, error.refusal))
    return WorkbookChange(code, state.answer, answer, state.note, note)


class _Rows(ItemRows):
    """Reads an item's rows, comparing them with what was written into the workbook."""

    def note(self) -> str:
        """Return the note; losing characters that a cell cannot hold is not a change."""
        text = read_cell(self.noted, read_text_cell)
        line = clean_cell_text(text) if says_something(text) else ""
        if len(line) > NOTE_LIMIT:
            raise WrongCell(self.noted.place, TextTooLong(NOTE_LIMIT))
        return self.state.note if line == clean_cell_text(self.state.note) else line

    def answer(self) -> Answer | None:
        """Return the answer that the cells give; None if they are empty."""
        for cell in self._map_inputs().values():
            read_cell(cell, refuse_formula)
        if self._is_untouched():
            return self.state.answer
        if not any(is_filled(cell) for cell in self._list_result_cells()):
            return self._read_without_result()
        if self._is_marked():
            if any(is_filled(cell) for cell in self._list_result_cells() if cell is not self.mark):
                raise WrongCell(self.mark.place, MarkedAndAnswered())
            return self.check_answer(self.mark, Answer(not_assigned=True))
        if isinstance(self.result.value, str) and says_not_assigned(self.result.value):
            return self.check_answer(self.result, Answer(not_assigned=True))
        return get_kind_view(self.item).read(self)

    def _map_inputs(self) -> dict[str, WorkbookCell]:
        """Return the answer's input cells, by the addresses at which they were written."""
        cells = {f"{RESULT}{row}": self.times[event.code] for event, row in self.block.counted}
        row = self.block.row
        if self.block.takes_result:
            cells[f"{RESULT}{row}"] = self.result
        if self.block.takes_target:
            cells[f"{TARGET}{row}"] = self.target
        if self.item.na_allowed or is_filled(self.mark):
            cells[f"{MARK}{row}"] = self.mark
        return cells

    def _list_result_cells(self) -> list[WorkbookCell]:
        """Return the input cells other than the target, which alone is no answer."""
        return [cell for cell in self._map_inputs().values() if cell is not self.target]

    def _is_untouched(self) -> bool:
        """Whether every cell holds what was written there, in whichever language."""
        inputs = self._map_inputs()
        return any(self._matches_written(inputs, translator(locale)) for locale in LOCALES)

    def _matches_written(self, inputs: Mapping[str, WorkbookCell], t: Translator) -> bool:
        written = map_input_cells(self.block, t)
        return all(
            is_unchanged(cell, written.get(address, ""), self.item)
            for address, cell in inputs.items()
        )

    def _read_without_result(self) -> Answer | None:
        """Remove the answer of an item without a result; raise if only a new target was entered."""
        written = map_input_cells(self.block, translator(LOCALES[0]))
        before = written.get(f"{TARGET}{self.block.row}", "")
        if not self.block.takes_target or not is_filled(self.target):
            return None
        if is_unchanged(self.target, before, self.item):
            return None
        raise WrongCell(self.result.place, CellEmpty())

    def _is_marked(self) -> bool:
        if not is_filled(self.mark):
            return False
        text = read_cell(self.mark, read_as_typed)
        if fold_text(text) not in _MARKS:
            raise WrongCell(self.mark.place, MarkNeeded(strip_hidden_characters(text)))
        return True
