"""Read a sheet's points from an uploaded file, and describe what could not be read."""

from collections.abc import Iterator, Mapping
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.sheetbook.file import OpenedWorkbook, open_workbook
from handlers.documents.readers.rows import read_rows
from handlers.i18n import Translator
from handlers.scoring.sheet_workbook.reading import WorkbookChange
from handlers.screen import to_plain_text
from handlers.turn import Turn, Upload
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import CriteriaTable
from models.scoring.queries.sheets.sheet import SheetView
from models.scoring.refusals import NotOurWorkbook, ResultNeeded
from models.scoring.rules.filled_table import FilledTable, needs_result, read_self_scores
from models.scoring.rules.totals_only import WHOLE, collapse_parts

CELL_SHOWN = 20


def find_workbook(turn: Turn, upload: Upload) -> OpenedWorkbook | None:
    """Open the file if it is a sheet's workbook that we made."""
    try:
        return turn.parse(open_workbook, upload.content) if upload.kind == "xlsx" else None
    except NotOurWorkbook:
        return None


def read_filled_table(content: bytes, kind: str, table: CriteriaTable) -> FilledTable:
    """Read the self-score column of a file; run it by `Turn.parse`. Raises Refusal."""
    return read_self_scores(read_rows(content, kind), table)


def describe_refused_cells(table: FilledTable, t: Translator) -> dict[str, Markup]:
    """Map each code whose cell was refused to the reason."""
    return {
        code: t(
            "“%(cell)s” was not taken. %(why)s",
            cell=to_plain_text(cell, CELL_SHOWN),
            why=refusal.said(t),
        )
        for code, cell, refusal in table.refused
    }


def describe_unmatched(table: FilledTable, t: Translator) -> Iterator[tuple[str, Markup]]:
    """Yield the label of each filled row that matches no item, with a warning about it."""
    for label, cell in table.unmatched:
        value = to_plain_text(cell, CELL_SHOWN)
        yield f"“{label}”", t("this row matches no item; “%(cell)s” was not taken.", cell=value)


def describe_mismatched_totals(
    table: CriteriaTable,
    answers: Mapping[str, Answer],
    totals: Mapping[str, Decimal],
    t: Translator,
) -> Iterator[tuple[str, Markup]]:
    """Yield each written total that the answers do not add up to, with both numbers."""
    sums = sum_sheet(collapse_parts(table, answers), answers)
    for code, written in totals.items():
        added = sums.final if code == WHOLE else sums.by_part[code]
        # Many forms put their total above the bonus and the deductions.
        if written != added and not (code == WHOLE and written == sums.base):
            params = {"written": t.points(written), "added": t.points(added)}
            yield code, t("%(written)s is written, but the points add up to %(added)s.", **params)


def sum_points(table: CriteriaTable, filled: FilledTable) -> Decimal:
    """Return the sum of the points that were read for the items."""
    return sum_sheet(collapse_parts(table, filled.answers), filled.answers).final


def compare_filled_table_to_sheet(
    table: FilledTable, sheet: SheetView, t: Translator
) -> tuple[tuple[WorkbookChange, ...], list[tuple[str, Markup]]]:
    """Return what a unit's filled table changes in its own sheet, and the warnings about it.

    An empty cell changes nothing, and a result stays where the file has the points that it gives.
    """
    changes, warnings = (
        [],
        [*describe_refused_cells(table, t).items(), *describe_unmatched(table, t)],
    )
    for code, answer in table.answers.items():
        state = sheet.items[code]
        working = compute_item_points(
            state.item, state.answer or Answer(), assigned_target=state.target
        )
        if needs_result(state.item, answer):
            warnings.append((code, ResultNeeded().said(t)))
        elif answer != state.answer and not (
            state.complete and working.points is not None and working.points == answer.points
        ):
            changes.append(WorkbookChange(code, state.answer, answer, state.note, state.note))
    warnings += describe_mismatched_totals(sheet.loaded.table, table.answers, table.totals, t)
    return tuple(changes), warnings
