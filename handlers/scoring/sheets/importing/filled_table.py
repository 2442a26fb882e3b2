"""Read a sheet's points from an uploaded file, and compare them with the sheet."""

from collections.abc import Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.sheetbook.file import OpenedWorkbook, open_workbook
from handlers.documents.readers.rows import read_rows
from handlers.scoring.sheet_workbook.reading import WorkbookChange
from handlers.scoring.sheets.importing.filled_table_view import (
    describe_refused_cells,
    describe_unmatched,
    name_total,
)
from handlers.scoring.sheets.importing.written_totals import check_totals, keep_totals
from handlers.toolkit.i18n import Translator
from handlers.toolkit.turn import Turn, Upload
from models.criteria.refusals import ResultNeeded
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import CriteriaTable
from models.people.queries.members import (
    MemberUnit,
    list_members_and_leavers,
    list_year_heads,
)
from models.people.tables import Cluster
from models.scoring.queries.sheets.preview import preview_points
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.refusals import NotOurWorkbook
from models.scoring.rules.file_owner import list_file_owners, read_heading
from models.scoring.rules.filled_table import FilledTable, needs_result, read_self_scores
from models.scoring.rules.totals_only import collapse_parts


def find_workbook(turn: Turn, upload: Upload) -> OpenedWorkbook | None:
    """Open the file if it is a sheet's workbook that we made."""
    try:
        return turn.parse(open_workbook, upload.content) if upload.kind == "xlsx" else None
    except NotOurWorkbook:
        return None


def read_filled_table(content: bytes, kind: str, table: CriteriaTable) -> FilledTable:
    """Read the self-score column of a file; run it by `Turn.parse`. Raises Refusal."""
    return read_self_scores(read_rows(content, kind), table)


def sum_points(table: CriteriaTable, filled: FilledTable) -> Decimal:
    """Return the sum of the points that were read for the items."""
    return sum_sheet(collapse_parts(table, filled.answers), filled.answers).final


def compare_filled_table_to_sheet(
    table: FilledTable, sheet: SheetDetails, t: Translator
) -> tuple[tuple[WorkbookChange, ...], list[tuple[str, Markup]]]:
    """Return what a unit's filled table changes in its own sheet, and all warnings about it."""
    changes, warnings = compare_cells_to_sheet(table, sheet, t)
    totals = check_totals(keep_totals(sheet, table), sheet, changes, t)
    return changes, [*warnings, *totals.mismatches]


def compare_cells_to_sheet(
    table: FilledTable, sheet: SheetDetails, t: Translator
) -> tuple[tuple[WorkbookChange, ...], list[tuple[str, Markup]]]:
    """Return what a filled table's cells change in a sheet, and the warnings about single cells.

    An empty cell changes nothing, and a result stays where the file has the points that it gives.
    """
    changes = []
    warnings = [
        (name_total(code, t), why) for code, why in describe_refused_cells(table, t).items()
    ]
    warnings += describe_unmatched(table, t)
    for code, state in sheet.items.items():
        answer = table.answers.get(code)
        if answer and needs_result(state.item, answer):
            warnings.append((code, ResultNeeded().describe(t)))
            answer = None
        if answer is None or _gives_same_points(state, answer):
            answer = state.answer

        note = table.notes.get(code, state.note)
        if answer != state.answer or note != state.note:
            changes.append(WorkbookChange(code, state.answer, answer, state.note, note))
    return tuple(changes), warnings


def _gives_same_points(state: ItemState, answer: Answer) -> bool:
    """Tell whether an item's saved result is worth the points that an answer states."""
    working = compute_item_points(
        state.item, state.answer or Answer(), assigned_target=state.target
    )
    return state.complete and working.points is not None and working.points == answer.points


def sum_changed_sheet(
    turn: Turn, sheet: SheetDetails, changes: Sequence[WorkbookChange]
) -> Decimal:
    """Return the total that the unit's own sheet will have once these changes are saved."""
    answers = {change.code: change.new for change in changes}
    return preview_points(turn.session, turn.me, sheet, answers, turn.today)


def list_named_units(
    turn: Turn, cluster_id: int, year: int, filled: FilledTable
) -> list[MemberUnit]:
    """List the units whose sheet a table may be, by its heading and its file's name and caption."""
    upload = turn.upload
    session = turn.session
    units = list_members_and_leavers(session, cluster_id, turn.today)
    owners = list_file_owners(
        read_heading(filled),
        [upload.name, upload.caption] if upload else [],
        {unit.unit_id: (unit.name, unit.short_name) for unit in units},
        session.get_one(Cluster, cluster_id).name,
        heads=list_year_heads(session, cluster_id, year, turn.today),
    )
    return [unit for unit in units if unit.unit_id in owners]
