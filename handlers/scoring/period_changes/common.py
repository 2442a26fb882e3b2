"""What the head's screens about a period share: its state, and dates that fit its conference."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.cross_scoring.cross_view import list_menu_rows
from handlers.scoring.periods import progress_board_view
from handlers.scoring.periods.schedule_words import warn_of_conference_conflict
from handlers.screen import Rows, Screen, button
from handlers.turn import Turn
from models.people.access import seat_in
from models.scoring import access
from models.scoring.queries.cross_scores import summarize_cross_scoring
from models.scoring.queries.period import PeriodState, period_state
from models.scoring.queries.progress_board import Board, list_cluster_periods, load_board
from models.scoring.queries.sheets.sheet import SheetStatus, sheet_status
from models.scoring.tables import Period
from models.voting.queries.score_table_votes import awaits_new_vote
from models.year.queries.review_deadlines import load_current_schedule, load_schedule
from models.year.rules.review_deadlines import Milestone


def read_period_state(turn: Turn, period: Period) -> PeriodState:
    """Return the period's present state, as its screens show it."""
    seat = seat_in(turn.me.for_period(period.id), period.cluster_id)
    return period_state(period, seat.cluster_name, turn.now)


def read_own_status(turn: Turn, sheet_id: int) -> SheetStatus:
    """Return the status of a sheet of the reader's own unit."""
    return sheet_status(access.own_sheet(turn.session, turn.me, sheet_id, turn.today), turn.now)


def show_board(turn: Turn, period_id: int, page: int = 0) -> Screen:
    """Show a page of a period's progress board; a wide page shows all units as a table."""
    period = access.period_for(turn.session, turn.me, period_id)
    board = load_board(turn.session, period, turn.me, turn.now, turn.today)
    state = replace(board, awaits_new_vote=awaits_new_vote(turn.session, period))
    unit_id = find_own_unit(turn, period.cluster_id, period.id)
    links = _list_board_links(turn, period, state)
    screen = progress_board_view.render_board(state, page, turn.now, turn.t, unit_id, links)
    if not turn.by_page:
        return screen
    return replace(screen, table=progress_board_view.tabulate_board(state, turn.t, unit_id))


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


def find_own_unit(turn: Turn, cluster_id: int, period_id: int) -> int | None:
    """Return the id of the unit that the reader represents in a cluster, or in its period."""
    seats = (seat for seat in turn.me.for_period(period_id).seats if seat.cluster_id == cluster_id)
    return next((seat.unit_id for seat in seats if seat.unit_id is not None), None)


def warn_of_date(
    turn: Turn, period: Period | PeriodState, milestone: Milestone, at: datetime
) -> Markup:
    """Say why a deadline does not fit the period's conference; empty if it fits."""
    schedule = load_current_schedule(turn.session, period.cluster_id, period.year, period.code)
    return warn_of_conference_conflict(schedule, milestone, at, turn.now, turn.t)


def fit_deadline_to_schedule(
    turn: Turn, period: Period | PeriodState, milestone: Milestone, usual: datetime
) -> datetime:
    """Return the planned end of a stage, or `usual` as far as the conference allows."""
    schedule = load_schedule(turn.session, period.cluster_id, period.year, period.code)
    return schedule.fit_deadline(milestone, usual, turn.now)


def cap_deadlines_to_schedule(
    turn: Turn, period: Period | PeriodState, milestone: Milestone, usual: Iterable[datetime]
) -> list[datetime]:
    """Sort the usual dates, each brought forward as far as the conference needs."""
    schedule = load_schedule(turn.session, period.cluster_id, period.year, period.code)
    return sorted({min(at, schedule.propose_deadline(milestone, at, turn.now)) for at in usual})
