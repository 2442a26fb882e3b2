"""The head swaps a period's criteria table, after seeing what that does to each sheet."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from handlers.criteria.consultation_warning import warn_of_consultation
from handlers.criteria.criteria import preview_draft
from handlers.criteria.import_report_view import describe_sums
from handlers.criteria.table_rules_view import warn_of_added_rules
from handlers.scoring.period_changes import criteria_swap_view as view
from handlers.scoring.period_state import read_own_status, read_period_state
from handlers.scoring.periods.progress_board import show_board
from handlers.scoring.schedule import cap_deadlines_to_schedule
from handlers.toolkit import on
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.actions import adopt_draft
from models.criteria.queries import load_editable, require_version
from models.criteria.tables import CriteriaSet
from models.people.access import Right
from models.people.queries.members import map_unit_names
from models.scoring import access
from models.scoring.actions.criteria_swap import swap_table
from models.scoring.queries.criteria_swap import find_period_for_draft, plan_swap
from models.scoring.tables import Period
from models.shared.dates import compute_working_day_end
from models.year.rules.review_deadlines import Milestone

DAYS_TO_RESUBMIT = 2
"""Working days that a unit has at least, if the swap returns its sheet."""


@on.show("swap.show")
def preview_criteria_table_swap(turn: Turn, period_id: int, page: int = 0) -> Screen:
    """Show what the table in force would keep and lose."""
    return preview_planned_swap(turn, period_id, 0, view.UNASKED, page)


@on.show("swap.draft")
def preview_draft_swap(turn: Turn, set_id: int) -> Screen:
    """Show what adopting a draft for the running period would keep and lose."""
    period = find_period_for_draft(turn.session, require_version(turn.session, turn.me, set_id))
    if period is None:
        return preview_draft(turn, set_id)
    return preview_planned_swap(turn, period.id, set_id, view.UNASKED)


@on.show("swap.plan")
def preview_planned_swap(
    turn: Turn, period_id: int, set_id: int, same: str, page: int = 0
) -> Screen:
    """Ask about reworded items if that matters, then show the swap's consequences.

    `set_id` is a draft to be adopted with it, or 0. `same` holds the head's answers.
    """
    period = access.load_period(turn.session, turn.me, period_id, Right.RUN)
    draft = require_version(turn.session, turn.me, set_id) if set_id else None
    if draft and find_period_for_draft(turn.session, draft) is not period:
        return preview_draft(turn, set_id)
    state = read_period_state(turn, period)
    plan = plan_swap(turn.session, period, draft, view.read_positions(same))
    if plan is None:
        return view.ask_for_table(state, turn.t)
    swap = view.ShownSwap(state, plan, set_id, same)
    if same == view.UNASKED and swap.loses_by_rewording:
        return view.ask_about_rewordings(swap, page, turn.t)
    names = map_unit_names(
        turn.session, [sheet.unit_id for sheet in plan.sheets.values()], turn.today
    )
    short_names = {unit_id: short for unit_id, (_, short) in names.items()}
    doubts = _list_doubts(turn, draft) if draft else []
    return view.preview_criteria_table_swap(
        state,
        plan,
        short_names,
        _find_deadline(turn, period),
        page,
        turn.t,
        draft_id=set_id,
        same=same,
        doubts=doubts,
    )


@on.show("swap.one")
def ask_about_rewording(
    turn: Turn, period_id: int, set_id: int, same: str, position: int
) -> Screen:
    """Ask about one reworded item; `same` holds the answers about those before it."""
    period = access.load_period(turn.session, turn.me, period_id, Right.RUN)
    draft = require_version(turn.session, turn.me, set_id) if set_id else None
    plan = plan_swap(turn.session, period, draft)
    if plan is None or not 0 <= position < len(plan.rewordings):
        return preview_planned_swap(turn, period_id, set_id, same)
    swap = view.ShownSwap(read_period_state(turn, period), plan, set_id, same)
    return view.ask_about_rewording(swap, position, turn.t)


def _list_doubts(turn: Turn, draft: CriteriaSet) -> list[tuple[str, str]]:
    """List what the head should look at before she adopts a draft, each with its route."""
    table = load_editable(turn.session, draft)
    t = turn.t
    doubts = (
        (warn_of_consultation(turn, draft)[0], pack("criteria.adopting", draft.id)),
        (describe_sums(table, t) if table.differences else "", pack("outline.show", draft.id)),
        (warn_of_added_rules(table, t), pack("rules.show", draft.id)),
    )
    return [(doubt, route) for doubt, route in doubts if doubt]


def _find_deadline(turn: Turn, period: Period) -> datetime:
    """Return until when a sheet that the swap returns is to be submitted again."""
    usual = compute_working_day_end(turn.now, DAYS_TO_RESUBMIT)
    return max(
        period.due_at, *cap_deadlines_to_schedule(turn, period, Milestone.APPRAISAL, [usual])
    )


@on.act("swap.apply")
def apply_criteria_table_swap(
    turn: Turn, period_id: int, fingerprint: str, due_at: datetime, same: str
) -> Screen:
    """Swap the table as it was previewed."""
    reason = str(
        turn.t("The criteria table has changed. Please check the sheet and submit it again.")
    )
    positions = view.read_positions(same)
    swap_table(turn.session, turn.me, period_id, fingerprint, reason, due_at, turn.now, positions)
    notice = turn.t("✅ The period has the new criteria table. The units are being told.")
    return show_board(turn, period_id).with_notice(notice)


@on.act("swap.adopt")
def adopt_and_swap(
    turn: Turn, period_id: int, set_id: int, stamp: str, fingerprint: str, same: str
) -> Screen:
    """Adopt the draft and swap to it as it was previewed, or do neither."""
    period = access.lock_period_with_right(turn.session, turn.me, period_id, Right.RUN)
    adopt_draft(turn.session, turn.me, set_id, turn.now, stamp)
    due_at = _find_deadline(turn, period)
    return apply_criteria_table_swap(turn, period_id, fingerprint, due_at, same)


@on.letter("table-swapped")
def write_swap_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell a unit what the swap did to its sheet."""
    status = read_own_status(turn, params["sheet"])
    return view.render_table_swapped_letter(
        status, params["kept"], params["lost"], turn.now, turn.t
    )
