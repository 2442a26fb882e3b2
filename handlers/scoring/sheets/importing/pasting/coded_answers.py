"""Read back the values that were pasted behind their items' codes, as if they had been typed."""

from markupsafe import Markup

from handlers.scoring.sheets.answer_confirmation_view import OR
from handlers.scoring.sheets.importing.filled_table_view import (
    describe_refused_cells,
    describe_unmatched,
)
from handlers.scoring.sheets.importing.pasting.coded_rows import CodedRows, check_own_heading
from handlers.scoring.sheets.item import find_known_target_of
from handlers.scoring.sheets.proposed_answers import ProposedAnswers, propose_answers
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.typed_lines import ERRORS_SHOWN
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Screen, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.rules.answers import append_target
from models.criteria.rules.items import parse_answer
from models.criteria.rules.partial_answers import is_answer, read_lone_amount, write_amount
from models.criteria.rules.readings import list_readings
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.rules.filled_table import FilledTable
from models.shared.refusals import Refusal


def propose_coded_answers(turn: Turn, sheet: SheetDetails, rows: CodedRows) -> Screen:
    """List the answers with their points, below the rows that give none. Raises NotOwnColumn."""
    check_own_heading(rows, sheet.loaded.table)
    t = turn.t
    left_out = FilledTable(unmatched=rows.strays)
    readings = {}
    valid = {}
    for code, value in rows.values.items():
        state = sheet.items[code]
        own = _list_readings(turn, sheet, state, " ".join(value.split()))
        try:
            if not is_answer(state.item, own[0], state.target):
                parse_answer(state.item, own[-1], state.target)
        except Refusal as refusal:
            left_out.refused.append((code, value, refusal))
        else:
            readings[state.number] = own
            valid[state.number] = [x for x in own if is_answer(state.item, x, state.target)]

    # Once she has called them results, one that lacks its target must not be saved as points.
    is_asked = any(own[1:] for own in valid.values())
    figures = {number: OR.join(own) for number, own in (readings if is_asked else valid).items()}
    screen = propose_answers(sheet, ProposedAnswers(figures), t)
    remark = t("Only the points were taken, not the words beside them.")
    notice = join_lines(_describe_left_out(left_out, t), any(rows.remarks.values()) and remark)
    return (screen or show_sheet(turn, sheet.status.sheet_id)).with_notice(notice)


def _describe_left_out(rows: FilledTable, t: Translator) -> Markup:
    faults = [*describe_refused_cells(rows, t).items(), *describe_unmatched(rows, t)]
    lines = (Markup("{}: {}").format(to_plain_text(x), why) for x, why in faults[:ERRORS_SHOWN])
    more = len(faults) - ERRORS_SHOWN
    return join_lines(*lines, more > 0 and t("… and %(more)s more", more=more))


def _list_readings(turn: Turn, sheet: SheetDetails, state: ItemState, value: str) -> list[str]:
    """List what a value may mean. A result keeps the target that the unit has stated."""
    result, *points = list_readings(state.item, value, state.target)
    if read_lone_amount(state.item, result, state.target):
        known = state.answer is None and find_known_target_of(turn, sheet, state)
        result = (
            f"{result}/{write_amount(known.value)}"
            if known
            else append_target(state.answer, result)
        )
    return [result, *points]
