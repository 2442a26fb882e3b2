"""Targets of the year: each unit reports its progress, and the head sees who has not."""

from collections.abc import Mapping
from typing import Any

from handlers.pledges import goal_view as view
from handlers.scoring.sheets.attachments.evidence import convert_upload
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnValue, is_plain_value
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right, holds_right, list_own_unit_ids
from models.people.refusals import NotForYou
from models.pledges.actions import goal as act
from models.pledges.queries.goal import GoalsState, UnitGoals, load_goals
from models.pledges.rules.goal import read_verdict
from models.scoring.queries.progress_board import find_latest_period, find_sheet_id
from models.scoring.rules.stages import Stage
from models.shared.refusals import UnknownButton


def _load_goals(turn: Turn, cluster_id: int, year: int | None) -> GoalsState:
    """Load a year's targets, by default this year's; refuse years that are not adjacent."""
    year = turn.get_current_year(cluster_id) if year is None else year
    if abs(year - turn.get_current_year(cluster_id)) > 1:
        raise UnknownButton
    return load_goals(turn.session, turn.me, cluster_id, year, turn.now)


@on.show("goal.year")
def open_goals(turn: Turn, cluster_id: int, year: int | None = None) -> Screen:
    """List the targets of the person's unit; without a unit, show the progress of all units."""
    state = _load_goals(turn, cluster_id, year)
    my_units = list_own_unit_ids(turn.me, cluster_id)
    unit_id = turn.seat.unit_id if turn.seat.unit_id in my_units else min(my_units, default=None)
    if unit_id is None:
        return _render_board(turn, state)
    return _render_unit_goals(turn, state, state.get_unit(unit_id), 0, own=True)


def _render_unit_goals(
    turn: Turn, state: GoalsState, unit: UnitGoals, page: int, *, own: bool
) -> Screen:
    sees_all = holds_right(turn.me, state.cluster_id, Right.SEE_BOARD)
    sheet = _find_open_sheet(turn, state, unit.unit_id) if own else 0
    return view.render_unit_goals(
        state, unit, page, turn.t, own=own, sees_all=sees_all, sheet=sheet
    )


def _find_open_sheet(turn: Turn, state: GoalsState, unit_id: int) -> int:
    """Return the id of the unit's sheet while the year's self-scoring is open, else 0."""
    period = find_latest_period(turn.session, state.cluster_id)
    if period is None or period.year != state.year or period.stage is not Stage.SCORING:
        return 0
    return find_sheet_id(turn.session, period.id, unit_id) or 0


@on.show("goal.list")
def list_unit_goals(
    turn: Turn, cluster_id: int, year: int, unit_id: int, page: PageNumber = 0
) -> Screen:
    """List one unit's targets."""
    state = _load_goals(turn, cluster_id, year)
    unit, own = _get_readable_unit(turn, state, unit_id)
    return _render_unit_goals(turn, state, unit, page, own=own)


def _get_readable_unit(turn: Turn, state: GoalsState, unit_id: int) -> tuple[UnitGoals, bool]:
    """Return a unit's targets, and whether the unit is the person's own.

    All but its own people and office holders get NotForYou.
    """
    own = unit_id in list_own_unit_ids(turn.me, state.cluster_id)
    if not own and not holds_right(turn.me, state.cluster_id, Right.SEE_BOARD):
        raise NotForYou
    return state.get_unit(unit_id), own


@on.show("goal.one")
def show_goal(turn: Turn, cluster_id: int, year: int, unit_id: int, key: str) -> Screen:
    """Show one target of a unit, with its progress."""
    state = _load_goals(turn, cluster_id, year)
    unit, own = _get_readable_unit(turn, state, unit_id)
    sheet = _find_open_sheet(turn, state, unit_id) if own else 0
    return view.render_goal(state, unit, unit.get_goal(key), turn.t, own=own, sheet=sheet)


def _is_figure_or_verdict(turn: Turn) -> bool:
    return is_plain_value(turn) or read_verdict(turn.text) is not None


@on.text("goal.told", kind=OwnValue(_is_figure_or_verdict))
def save_progress(turn: Turn, cluster_id: int, year: int, unit_id: int, key: str) -> Screen:
    """Save the typed number or words as the target's progress."""
    act.report_progress(
        turn.session, turn.me, (cluster_id, year, unit_id), key, turn.text, turn.now
    )
    return show_goal(turn, cluster_id, year, unit_id, key).with_notice(turn.t("✅ Recorded."))


@on.act("goal.done", light=True, typable=True)
def set_goal_done(
    turn: Turn, cluster_id: int, year: int, unit_id: int, key: str, done: bool
) -> Screen:
    """Mark a target without a number as done, or as under way."""
    act.set_target_reached(
        turn.session, turn.me, (cluster_id, year, unit_id), key, turn.now, done=done
    )
    return show_goal(turn, cluster_id, year, unit_id, key).with_notice(turn.t("✅ Recorded."))


@on.file("goal.proof")
def attach_proof(turn: Turn, cluster_id: int, year: int, unit_id: int, key: str) -> Screen:
    """Keep the uploaded file as proof of the target's progress."""
    upload = turn.require_upload()
    act.attach_progress_file(
        turn.session, turn.me, (cluster_id, year, unit_id), key, convert_upload(upload), turn.now
    )
    notice = turn.t("📎 The file is kept with the target.")
    return show_goal(turn, cluster_id, year, unit_id, key).with_notice(notice)


@on.show("goal.file", needs="file")
def send_proof(turn: Turn, cluster_id: int, year: int, unit_id: int, key: str) -> Screen:
    """Send the file that proves the target's progress, if there is one."""
    unit, _ = _get_readable_unit(turn, _load_goals(turn, cluster_id, year), unit_id)
    report = unit.get_goal(key).told
    screen = show_goal(turn, cluster_id, year, unit_id, key)
    if report is None or not report.sha256:
        return screen
    return screen.with_files(File(report.file_name, stored=report.sha256))


def _render_board(turn: Turn, state: GoalsState, page: int = 0) -> Screen:
    access.require_right(turn.me, state.cluster_id, Right.SEE_BOARD)
    is_head = holds_right(turn.me, state.cluster_id, Right.RUN)
    screen = view.render_goal_progress_board(state, page, turn.t, runs=is_head)
    return (
        screen.with_page(table=view.build_goal_progress_table(state, turn.t))
        if turn.by_page
        else screen
    )


@on.show("goal.board")
def show_goal_progress_board(
    turn: Turn, cluster_id: int, year: int | None = None, page: PageNumber = 0
) -> Screen:
    """List each unit's progress on its targets, and who has not reported."""
    return _render_board(turn, _load_goals(turn, cluster_id, year), page)


@on.show("goal.across")
def show_goal_by_unit(
    turn: Turn, cluster_id: int, year: int | None = None, page: PageNumber = 0
) -> Screen:
    """Show every unit's progress on one target of the agreement."""
    access.require_right(turn.me, cluster_id, Right.SEE_BOARD)
    return view.render_goal_by_unit(_load_goals(turn, cluster_id, year), page, turn.t)


@on.act("goal.remind")
def remind_of_goals(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Remind the units that have not reported on all their targets."""
    count = act.remind_units(turn.session, turn.me, cluster_id, year, turn.now)
    notice = turn.t.n(
        "📨 %(count)s person is being reminded.", "📨 %(count)s people are being reminded.", count
    )
    return show_goal_progress_board(turn, cluster_id, year).with_notice(notice)


@on.letter("goals", daytime=True, calls=True)
def write_reminder_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask the reader's units to report on their targets, unless they have by now."""
    state = load_goals(turn.session, turn.me, params["cluster"], params["year"], turn.now)
    my_units = list_own_unit_ids(turn.me, state.cluster_id)
    units = [unit for unit in state.units if unit.unit_id in my_units and unit.untold]
    return view.render_reminder_letter(state, units, turn.t) if units else None
