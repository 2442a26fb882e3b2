"""Prepare what was pasted into a unit's sheet for the reader that previews pasted tables."""

from collections.abc import Callable, Mapping
from decimal import Decimal

from handlers.scoring.grids.base import SheetGrid
from handlers.scoring.sheets.cells import combine_cells_into_answer
from handlers.scoring.sheets.importing.pasting.column import read_pasted_column
from handlers.scoring.sheets.importing.pasting.recognition import is_column, is_paste
from handlers.toolkit.grid import NotSavedError, Paste
from handlers.toolkit.grid_paste import ITEM_LINE, has_subtotals, place_column
from models.criteria.rules.table import Item
from models.scoring.refusals import ColumnDoesNotFit
from models.scoring.rules.column_headings import names_results
from models.shared.refusals import Refusal

CanRead = Callable[[Item, str, Decimal | None], bool]
"""Says whether a text can answer an item that has this target."""


def prepare_paste(grid: SheetGrid, paste: Paste, can_read: CanRead) -> str:
    """Return a paste as it is, or a column with the codes that the cursor gives it.

    Raises NotSavedError or a Refusal here, where she can paste again.
    """
    if answers := _place_answers(grid, paste, can_read):
        rows = [(str(grid.t("Item")), str(grid.t("Result"))), *answers.items()]
        return "\n".join(map("\t".join, rows))

    text = paste.text.strip()
    if is_column(text, grid.table):
        try:
            read_pasted_column(text, grid.table)
        except ColumnDoesNotFit:
            _refuse_subtotals(grid, paste)
            raise
    elif not is_paste(text, grid.table):
        _refuse_subtotals(grid, paste)
        raise NotSavedError(
            grid.t(
                "It is not clear which items these cells belong to. Please copy them together "
                "with the items' names or codes."
            )
        )
    return text


def _refuse_subtotals(grid: SheetGrid, paste: Paste) -> None:
    """Raise NotSavedError if a column that could not be placed seems to hold subtotals."""
    if has_subtotals(grid.read_rows(), paste):
        raise NotSavedError(
            grid.t(
                "The column seems to include a subtotal, so it is not clear which item each figure "
                "belongs to. Please copy it without subtotals, or with the items' names or codes."
            )
        )


def _place_answers(grid: SheetGrid, paste: Paste, can_read: CanRead) -> dict[str, str]:
    """Return the answers of a lone column by item code; nothing if their places are in doubt."""
    is_at_answer = paste.cell not in ("note", "target") and not grid.read_row(paste.key).is_heading
    if len(paste.columns) != 1 or not is_at_answer:
        return {}
    cells = [" ".join(cell.split()) for cell in paste.columns[0]]
    cells = cells[1:] if names_results(cells[0]) else cells

    def can_take(key: str, values: Mapping[str, str]) -> bool:
        item = grid.find_item(key)
        return can_read(item, _write_answer(item, values), grid.found.targets.get(item.code))

    placed = place_column(grid.read_rows(), paste, cells, can_take)
    if grid.is_read_otherwise(paste, placed):
        return {}
    return {grid.nodes[x].code: _write_answer(grid.find_item(x), placed[x]) for x in placed}


def _write_answer(item: Item, values: Mapping[str, str]) -> str:
    """Join an item's value with the counts below it; nothing if a count is no number."""
    if values.keys() == {ITEM_LINE}:
        return values[ITEM_LINE]
    cells = {f"count{at}": values.get(f"count{at}", "") for at in range(len(item.counted))}
    result = {"result": values[ITEM_LINE]} if ITEM_LINE in values else {}
    try:
        return combine_cells_into_answer(item, cells | result)
    except Refusal:
        return ""
