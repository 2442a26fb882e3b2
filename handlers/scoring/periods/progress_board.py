"""The progress board: the head follows the units, reminds them, reads and returns sheets."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from handlers.people.reminder_receipt import mention_unreached, say_units_reminded
from handlers.scoring.cross_scoring.cross_view import list_menu_rows
from handlers.scoring.period_state import find_own_unit, read_own_status
from handlers.scoring.periods import progress_board_view
from handlers.scoring.periods import progress_board_view as view
from handlers.scoring.schedule import cap_deadlines_to_schedule
from handlers.scoring.sheets.submitting import submission_view
from handlers.scoring.sheets.submitting.receipt_view import warn_of_papers
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import Rows, Screen, button, join_lines
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.people.queries.members import list_review_speakers
from models.reports.queries.papers import list_papers
from models.scoring import access
from models.scoring.actions import period as act
from models.scoring.queries.cross_scores import summarize_cross_scoring
from models.scoring.queries.progress_board import (
    Board,
    list_cluster_periods,
    load_board,
)
from models.scoring.queries.returned_sheets import can_undo_return
from models.scoring.queries.sheets.sheet import SheetDetails, load_sheet_details, load_sheet_status
from models.scoring.tables import Period, SheetState
from models.scoring.visibility import build_reader
from models.shared.dates import compute_day_end
from models.shared.duties import make_duty_key
from models.shared.text import require_reason
from models.voting.queries.deciding.score_table_votes import awaits_new_vote
from models.year.rules.review_deadlines import Milestone

RETURN_DAYS = (3, 5, 7, 14)
"""Days that are offered for correcting a returned sheet."""


def _load_board(turn: Turn, period_id: int) -> Board:
    period = access.load_period(turn.session, turn.me, period_id)
    return load_board(turn.session, period, turn.me, turn.now, turn.today)


def show_board(turn: Turn, period_id: int, page: int = 0) -> Screen:
    """Show a page of a period's progress board; a wide page shows all units as a table."""
    period = access.load_period(turn.session, turn.me, period_id)
    board = load_board(turn.session, period, turn.me, turn.now, turn.today)
    state = replace(board, awaits_new_vote=awaits_new_vote(turn.session, period))
    unit_id = find_own_unit(turn, period.cluster_id, period.id)
    links = _list_board_links(turn, period, state)
    screen = progress_board_view.render_board(state, page, turn.now, turn.t, unit_id, links)
    if not turn.by_page:
        return screen
    return screen.with_page(table=progress_board_view.tabulate_board(state, turn.t, unit_id))


def _list_board_links(turn: Turn, period: Period, board: Board) -> Rows:
    """Offer the period's cross-scoring, and the cluster's other periods."""
    session = turn.session
    t = turn.t
    name = board.period.cluster_name
    crossing = summarize_cross_scoring(session, turn.me, period, name, turn.now, turn.today)
    rows = list_menu_rows(crossing, appraises=board.may_appraise, t=t) if crossing else []
    if len(list_cluster_periods(session, period.cluster_id)) > 1:
        rows.append((button(t("All periods"), "period.all", period.cluster_id),))
    return tuple(rows)


@on.show("board.show", overview=True)
def show_progress(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """Show how far every unit is with its sheet."""
    return show_board(turn, period_id, page)


@on.show("board.unit")
def show_unit(turn: Turn, sheet_id: int) -> Screen:
    """Show one unit's progress and representatives, and what the reader can do for it."""
    opened = access.load_readable_sheet(turn.session, turn.me, sheet_id, turn.today)
    sheet = opened.sheet
    period = opened.period
    state = _load_board(turn, sheet.period_id)
    row = next(row for row in state.rows if row.sheet_id == sheet.id)
    people = list_review_speakers(
        turn.session, period.cluster_id, turn.today, unit_id=sheet.unit_id
    )
    undoable = can_undo_return(turn.session, sheet, period, turn.now)
    warnings = _warn_of_missing_papers(turn, opened)
    return view.render_unit(state, row, people, turn.t, undoable=undoable, warnings=warnings)


def _warn_of_missing_papers(
    turn: Turn, opened: access.OpenSheet, sheet: SheetDetails | None = None
) -> tuple[Entry, ...]:
    """Repeat the receipt's warning of missing papers to a reader who may see the sheet's files."""
    if opened.sheet.state != SheetState.SUBMITTED:
        return ()
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    if not reader.sees_evidence(opened.sheet):
        return ()
    sheet = sheet or load_sheet_details(turn.session, opened, turn.now)
    return warn_of_papers(sheet, list_papers(turn.session, sheet, turn.today), turn.t)


@on.show("board.sheet")
def show_sheet(turn: Turn, sheet_id: int, page: PageNumber) -> Screen:
    """Show one page of a unit's sheet, to be read only."""
    opened = access.load_readable_sheet(turn.session, turn.me, sheet_id, turn.today)
    sheet = load_sheet_details(turn.session, opened, turn.now)
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    proven = reader.sees_evidence(opened.sheet)
    warnings = _warn_of_missing_papers(turn, opened, sheet)
    return view.render_sheet(sheet, page, turn.t, proven=proven, warnings=warnings)


@on.act("board.remind", returns_to="vote")
def remind_units(turn: Turn, period_id: int, sheet_id: int) -> Screen:
    """Remind the unit of one sheet or, with 0, all units that have not submitted."""
    count = act.remind_missing_units(turn.session, turn.me, period_id, sheet_id or None, turn.now)
    t = turn.t
    state = _load_board(turn, period_id)
    screen = show_board(turn, period_id)
    notice = say_units_reminded(turn, count, "reminder")
    unreached = [row for row in state.owing if row.is_unreached and sheet_id in (0, row.sheet_id)]
    if unreached:
        caution = mention_unreached(turn, len(unreached))
        share = button(t("Remind in Zalo"), "zalo.text", state.period.cluster_id, role="notice")
        notice = join_lines(notice, caution)
        screen = replace(screen, rows=((share,), *screen.rows))
    return screen.with_notice(notice)


def _load_sheet_to_return(turn: Turn, sheet_id: int) -> SheetDetails:
    opened = access.load_sheet_for_head(turn.session, turn.me, sheet_id, turn.today)
    return load_sheet_details(turn.session, opened, turn.now)


@on.show("board.return")
def ask_return_reason(turn: Turn, sheet_id: int) -> Screen:
    """Ask the head why the sheet is to be returned."""
    return submission_view.ask_return_reason(_load_sheet_to_return(turn, sheet_id), turn.t)


@on.text("board.reason", kind=ForOthers(draft="why"))
def read_return_reason(turn: Turn, sheet_id: int) -> Screen:
    """Read the typed reason back, and offer deadlines for the correction."""
    return _preview_return(turn, sheet_id, require_reason(turn.text))


@on.show("board.reasoned", holds=describe_kept_text("why"))
def confirm_return(turn: Turn, sheet_id: int) -> Screen:
    """Show the confirmation again, with the reason that was typed."""
    return _preview_return(turn, sheet_id, turn.get_kept_text("why"))


def _preview_return(turn: Turn, sheet_id: int, reason: str) -> Screen:
    sheet = _load_sheet_to_return(turn, sheet_id)
    usual = [compute_day_end(turn.today + timedelta(days=days)) for days in RETURN_DAYS]
    fitting = cap_deadlines_to_schedule(turn, sheet.status.period, Milestone.APPRAISAL, usual)
    # A return never shortens the period's own deadline, so no earlier date is offered.
    offers = sorted({max(due_at, sheet.status.period.due_at) for due_at in fitting})
    return submission_view.confirm_returning_sheet(sheet, reason, offers, turn.t)


@on.text("board.due", kind=ForOthers())
def read_return_deadline(turn: Turn, sheet_id: int) -> Screen:
    """Offer to return the sheet with the typed deadline."""
    sheet = _load_sheet_to_return(turn, sheet_id)
    due_at = max(parse_deadline(turn.text, turn.written), sheet.status.period.due_at)
    return submission_view.confirm_returning_sheet(
        sheet, turn.get_kept_text("why"), [due_at], turn.t
    )


@on.act("board.returned")
def return_sheet_for_correction(turn: Turn, sheet_id: int, due_at: datetime) -> Screen:
    """Return the sheet for correction, with the reason on screen."""
    act.return_sheet(turn.session, turn.me, sheet_id, turn.get_kept_text("why"), due_at, turn.now)
    notice = turn.t("↩️ The sheet has been returned, and the unit is being notified.")
    return show_unit(turn, sheet_id).with_notice(notice)


@on.letter("reminder", daytime=True)
def write_reminder_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Remind a unit of its sheet, while that is still to be submitted."""
    opened = access.load_own_sheet(turn.session, turn.me, params["sheet"], turn.today)
    status = load_sheet_status(opened, turn.now)
    if not status.editable:
        return None
    period = status.period
    subject = f"sheet:{period.period_id}"
    duty_key = make_duty_key(period.cluster_id, subject, status.sheet_id, opened.sheet.unit_id)
    return view.render_reminder(status, duty_key, turn.now, turn.t)


@on.letter("returned", calls=True)
def write_returned_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit that its sheet was returned, unless it has submitted it again."""
    status = read_own_status(turn, params["sheet"])
    if status.state != SheetState.RETURNED:
        return None
    return view.render_returned_letter(status, turn.now, turn.t)
