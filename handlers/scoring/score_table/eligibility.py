"""The head records and lifts the grounds that bar a unit from honours or from a rank."""

from handlers.scoring.score_table import eligibility_view as view
from handlers.scoring.score_table.stage_changes import load_unit_scores
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.rules.settings import Ground
from models.scoring import access
from models.scoring.actions.score_table.review import lift_ineligibility, record_ineligibility
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.shared.refusals import UnknownButton


def _load_unit(turn: Turn, sheet_id: int) -> tuple[ScoreTable, TableRow]:
    """Return the score table and the sheet's row, only to the head of its period."""
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    access.load_period_to_finish(turn.session, turn.me, opened.sheet.period_id)
    return load_unit_scores(turn, opened)


def _get_ground(state: ScoreTable, number: int) -> Ground:
    if not 0 < number <= len(state.table.ineligibility):
        raise UnknownButton
    return state.table.ineligibility[number - 1]


@on.show("agreeing.grounds")
def list_ineligibility_grounds(turn: Turn, sheet_id: int) -> Screen:
    """List the table's grounds of ineligibility, marking those recorded for the unit."""
    state, row = _load_unit(turn, sheet_id)
    return view.render_ineligibility_grounds(state, row, turn.t)


@on.show("agreeing.ground")
def ask_ground_reason(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask why a ground, counted from 1, is to be recorded or lifted."""
    state, row = _load_unit(turn, sheet_id)
    ground = _get_ground(state, number)
    title = f"{ground.code}. {turn.t.pick(ground.vi, ground.en)}"
    return view.ask_ground_reason(row, number, title, stands=ground.code in row.grounds, t=turn.t)


@on.text("agreeing.grounded", kind=ForOthers())
def toggle_ineligibility_ground(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Record the ground with the typed reason, or lift it if it is recorded."""
    state, row = _load_unit(turn, sheet_id)
    ground = _get_ground(state, number)
    toggle = lift_ineligibility if ground.code in row.grounds else record_ineligibility
    toggle(
        turn.session, turn.me, state.period.period_id, row.unit_id, ground.code, turn.text, turn.now
    )
    return list_ineligibility_grounds(turn, sheet_id).with_notice(turn.t("✅ Recorded."))
