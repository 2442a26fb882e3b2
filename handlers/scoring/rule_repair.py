"""The head's way from points that a unit has stated to the rule that may have been misread."""

from dataclasses import replace

from handlers.toolkit.screen import Button, Screen, button
from handlers.toolkit.turn import Turn
from models.people.access import Right, holds_right
from models.scoring.access import load_any_sheet
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, load_sheet_table


def offer_rule_repair(turn: Turn, view: SheetDetails, state: ItemState) -> tuple[Button, ...]:
    """Return the button to the item's row in the criteria table, or none."""
    period = view.status.period
    is_stated = state.answer and state.answer.points is not None
    if not (
        is_stated and period.stage.is_running and holds_right(turn.me, period.cluster_id, Right.RUN)
    ):
        return ()
    opened = load_any_sheet(turn.session, turn.me, view.status.sheet_id, turn.today)
    # A sheet that has only the total of some part numbers its items otherwise than the table.
    number = load_sheet_table(turn.session, opened, draft=True).number_of[state.item.code]
    label = turn.t("Correct the scoring rule")
    return (button(label, "outline.item", opened.period.criteria_set_id, number, role="link"),)


def add_rule_repair(screen: Screen, turn: Turn, view: SheetDetails, state: ItemState) -> Screen:
    """Put the button of `offer_rule_repair` above the last row of an item's screen."""
    row = offer_rule_repair(turn, view, state)
    return replace(screen, rows=(*screen.rows[:-1], row, screen.rows[-1])) if row else screen
