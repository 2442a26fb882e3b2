"""Compare the totals that a filled table states with the answers as they will be saved."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from markupsafe import Markup

from handlers.scoring.sheet_workbook.reading import WorkbookChange
from handlers.scoring.sheets.importing.filled_table_view import compare_totals
from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import deserialize_answer, serialize_answer
from models.criteria.rules.points import sum_sheet
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.rules.filled_table import FilledTable, needs_result
from models.scoring.rules.totals_only import WHOLE


class TotalsCheck(NamedTuple):
    """The written totals that differ, by part code, and whether the sheet's own total agrees."""

    mismatches: Sequence[tuple[str, Markup]] = ()
    adds_up: bool = False


def keep_totals(sheet: SheetDetails, table: FilledTable) -> dict[str, Any]:
    """Return what a preview keeps, so that it can compare anew after each correction.

    Points that only the comparison of all units can give are not saved, but her totals count them.
    """
    return {
        "written_totals": {code: str(points) for code, points in table.totals.items()},
        "unread": [code for code in sheet.items if code not in table.answers],
        "claimed": {
            code: serialize_answer(answer)
            for code, answer in table.answers.items()
            if needs_result(sheet.items[code].item, answer)
        },
    }


def check_totals(
    kept: Mapping[str, Any], sheet: SheetDetails, changes: Sequence[WorkbookChange], t: Translator
) -> TotalsCheck:
    """Add up the changed sheet, before any deduction for lateness or evidence, and compare."""
    written = {code: Decimal(points) for code, points in kept.get("written_totals", {}).items()}
    if not written:
        return TotalsCheck()

    answers = {code: state.answer for code, state in sheet.items.items()}
    answers |= {change.code: change.new for change in changes}
    answers |= {code: deserialize_answer(answer) for code, answer in kept["claimed"].items()}
    sums = sum_sheet(
        sheet.loaded.table,
        {code: answer for code, answer in answers.items() if answer},
        targets={code: x.target for code, x in sheet.items.items() if x.target is not None},
    )
    adds_up = written.get(WHOLE) == sums.final and not kept["claimed"]
    # A bonus or deduction that only the sheet has is what her total may have been meant to drop.
    extras = set(kept["unread"]).difference(sheet.loaded.table.standard_codes)
    has_own_extras = any(sheet.items[code].points for code in extras if sheet.items[code].answer)
    mismatches = compare_totals(sums, written, t, may_omit_extras=not has_own_extras)
    return TotalsCheck(list(mismatches), adds_up)
