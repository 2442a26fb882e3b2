"""A period's appraisal: how far each unit is, who appraises, which explanations wait."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.scoring.appraising import appraisal_overview_view as view
from handlers.scoring.appraising import explanations_view
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.queries.members import list_member_units
from models.people.refusals import NotForYou
from models.people.tables import Office
from models.scoring import access
from models.scoring.actions import appraisal as act
from models.scoring.actions.stage_changes import close_scoring
from models.scoring.queries.appraisal_overview import AppraisalOverview, load_appraisal_overview
from models.scoring.visibility import build_reader


def read_overview(turn: Turn, period_id: int) -> AppraisalOverview:
    """Return a period's appraisal to the head and its appraisers. Raises NotForYou."""
    period = access.load_appraised_period(turn.session, turn.me, period_id)
    reader = build_reader(turn.session, turn.me, period, turn.today)
    state = load_appraisal_overview(turn.session, period, reader, turn.now, turn.today)
    if not state.may_run and not any(row.mine for row in state.rows):
        raise NotForYou
    return state


@on.show("appraisal.show")
def show_overview(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """Show how far the appraisal of each unit is."""
    state = read_overview(turn, period_id)
    screen = view.render_overview(state, page, turn.t)
    return replace(screen, table=view.tabulate_appraisal(state, turn.t)) if turn.by_page else screen


@on.act("appraisal.begin")
def begin_appraisal(turn: Turn, period_id: int) -> Screen:
    """Close self-scoring, and list the sheets that wait."""
    close_scoring(turn.session, turn.me, period_id, turn.now)
    notice = turn.t("✅ Self-scoring is closed, and appraisal can begin.")
    return show_overview(turn, period_id).with_notice(notice)


@on.show("appraisal.answers")
def list_explanations(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """List the explanations that wait for the reader's answer."""
    return view.render_explanations(read_overview(turn, period_id), turn.t, page)


@on.show("appraisal.team")
def list_appraisers(turn: Turn, period_id: int) -> Screen:
    """List the units that the head has appointed to appraise, or could appoint."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    state = read_overview(turn, period_id)
    units = list_member_units(turn.session, period.cluster_id, turn.today)
    candidates = tuple(unit for unit in units if Office.HEAD not in unit.offices)
    return view.render_appraisers(state, candidates, state.appointed_ids, turn.t)


@on.act("appraisal.appoint")
def appoint_appraiser(turn: Turn, period_id: int, unit_id: int) -> Screen:
    """Appoint a unit to appraise beside the head."""
    act.appoint_appraiser(turn.session, turn.me, period_id, unit_id, turn.now)
    return list_appraisers(turn, period_id)


@on.act("appraisal.dismiss")
def dismiss_appraiser(turn: Turn, period_id: int, unit_id: int) -> Screen:
    """Take a unit's appointment back."""
    act.dismiss_appraiser(turn.session, turn.me, period_id, unit_id, turn.now)
    return list_appraisers(turn, period_id)


@on.letter("appointed", calls=True)
def write_appointed_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit of its appointment, unless that is taken back or the table is locked."""
    state = read_overview(turn, params["period"])
    if params["unit"] not in state.appointed_ids or state.period.stage.is_fixed:
        return None
    return explanations_view.render_appointed_letter(state.period, turn.t)
