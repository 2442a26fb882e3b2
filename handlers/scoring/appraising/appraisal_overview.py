"""A period's appraisal: the list of its sheets, who appraises, which explanations wait."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from handlers.scoring.appraising import appraisal_overview_view as view
from handlers.scoring.appraising import explanations_view
from handlers.scoring.schedule import fit_deadline_to_schedule
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import Work
from models.people.queries.members import list_member_units
from models.people.refusals import NotForYou
from models.people.tables import Office
from models.scoring import access
from models.scoring.actions import appraisal as act
from models.scoring.actions.stage_changes import close_scoring
from models.scoring.queries.appraisal import load_appraisal
from models.scoring.queries.appraisal_overview import AppraisalOverview, load_appraisal_overview
from models.scoring.queries.period import PeriodState
from models.scoring.queries.waiting_sheets import compute_list_checksum, summarize_waiting_sheet
from models.scoring.tables import Period
from models.scoring.visibility import build_reader
from models.shared.dates import compute_working_day_end
from models.year.rules.review_deadlines import Milestone


def read_overview(turn: Turn, period_id: int) -> AppraisalOverview:
    """Return a period's appraisal to the head and its appraisers. Raises NotForYou."""
    period = access.load_appraised_period(turn.session, turn.me, period_id)
    reader = build_reader(turn.session, turn.me, period, turn.today)
    state = load_appraisal_overview(turn.session, period, reader, turn.now, turn.today)
    if not state.may_run and not any(row.mine for row in state.rows):
        raise NotForYou
    return state


def choose_time_to_explain(turn: Turn, period: Period | PeriodState) -> datetime:
    """Return until when a unit that is told now may explain: the published day, if there is one."""
    usual = compute_working_day_end(turn.now, act.DAYS_TO_EXPLAIN)
    return fit_deadline_to_schedule(turn, period, Milestone.EXPLANATIONS, usual)


@on.show("appraisal.show")
def show_overview(turn: Turn, period_id: int, page: PageNumber | None = None) -> Screen:
    """List the sheets with what is doubtful in them; by default from the first one that waits."""
    state = read_overview(turn, period_id)
    page = view.find_waiting_page(state) if page is None else page
    appraisals = {
        row.sheet_id: load_appraisal(turn.session, turn.me, row.sheet_id, turn.now)
        for row in view.list_acceptable(state, page)
    }
    waiting = {key: summarize_waiting_sheet(turn.session, x) for key, x in appraisals.items()}
    checksum = compute_list_checksum(appraisals.values())
    screen = view.render_overview(state, page, waiting, checksum, turn.t)
    # A table of all units would show more sheets than the page's button accepts.
    if turn.by_page and not waiting:
        return screen.with_page(table=view.tabulate_appraisal(state, turn.t))
    return screen


@on.act("appraisal.all", word=Word.ACCEPT_ALL, concludes=Work.ALL_APPRAISALS)
def accept_listed_sheets(turn: Turn, period_id: int, page: PageNumber, checksum: int) -> Screen:
    """Accept the waiting sheets of the page on screen, tell their units, and show the next page.

    If one of them has changed since it was listed, none is accepted, and the page is shown again.
    """
    state = read_overview(turn, period_id)
    rows = view.list_acceptable(state, page)
    if not rows:
        notice = turn.t("No sheet on that page is waiting for you any more.")
        return show_overview(turn, period_id).with_notice(notice).with_chat(unasked=True)

    desks = [act.open_appraisal(turn.session, turn.me, row.sheet_id, turn.now) for row in rows]
    if compute_list_checksum(desk.view for desk in desks) != checksum:
        notice = turn.t("⚠️ A sheet has just changed, so none was accepted. Please check again.")
        return show_overview(turn, period_id, page).with_notice(notice).with_chat(unasked=True)

    until = choose_time_to_explain(turn, state.period)
    for desk in desks:
        act.accept_sheet(desk, until)
    held_back = {desk.sheet_id for desk in desks if desk.view.awaited}
    notice = view.describe_accepted_sheets(rows, held_back, turn.t)
    return show_overview(turn, period_id).with_notice(notice).with_chat(unasked=True)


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
