"""A unit asks for more time; the head grants it to one unit, or declines."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from handlers.scoring.period_changes import deadline_extension_view as view
from handlers.scoring.period_state import read_own_status
from handlers.scoring.periods.progress_board import show_board
from handlers.scoring.schedule import cap_deadlines_to_schedule, warn_of_date
from handlers.toolkit import on
from handlers.toolkit.deadlines import is_only_time, parse_extension
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, describe_text
from models.people.access import Right, holds_right
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions import deadline_extension as act
from models.scoring.queries.sheets.sheet import load_sheet_status
from models.scoring.tables import SheetState
from models.shared.dates import compute_working_day_end
from models.shared.text import require_reason
from models.year.rules.review_deadlines import Milestone

OFFERED_DAYS = (1, 3, 5)
"""Working days after the present deadline."""


def _show_request(turn: Turn, sheet_id: int, reason: str) -> Screen:
    opened = access.load_own_sheet(turn.session, turn.me, sheet_id, turn.today)
    act.require_extendable(opened)
    # The head needs nobody's consent.
    if holds_right(turn.me, opened.period.cluster_id, Right.RUN, opened.period.year):
        return ask_date(turn, sheet_id)
    status = load_sheet_status(opened, turn.now)
    if opened.sheet.time_asked_why:
        return view.render_pending_extension_request(
            status, opened.sheet.time_asked_why, turn.now, turn.t
        )
    return view.ask_extension_reason(status, reason, turn.now, turn.t)


def _describe_reason(turn: Turn, sheet_id: int) -> UnsavedInput | None:
    return describe_text(_read_reason(turn, sheet_id), turn.t)


@on.show("extension.ask", holds=_describe_reason)
def ask_extension_reason_or_show_request(turn: Turn, sheet_id: int) -> Screen:
    """Ask the unit why it needs more time, or show the request that waits."""
    return _show_request(turn, sheet_id, _read_reason(turn, sheet_id))


def _read_reason(turn: Turn, sheet_id: int) -> str:
    return turn.get_kept_text(view.make_reason_draft_key(sheet_id))


@on.text("extension.ask", kind=ForOthers(draft=_read_reason))
def preview_extension_request(turn: Turn, sheet_id: int) -> Screen:
    """Read a typed request back before it is sent."""
    return _show_request(turn, sheet_id, require_reason(turn.text))


@on.act("extension.send")
def send_extension_request(turn: Turn, sheet_id: int) -> Screen:
    """Send the request on screen to the head."""
    reason = _read_reason(turn, sheet_id)
    act.ask_for_time(turn.session, turn.me, sheet_id, reason, turn.now)
    return _show_request(turn, sheet_id, "")


def _open_sheet(turn: Turn, sheet_id: int) -> OpenSheet:
    opened = access.load_sheet_for_head(turn.session, turn.me, sheet_id, turn.today)
    act.require_extendable(opened)
    return opened


@on.show("extension.date", takes_reply="date")
def ask_date(turn: Turn, sheet_id: int) -> Screen:
    """Ask the head until when one unit may hand in."""
    opened = _open_sheet(turn, sheet_id)
    status = load_sheet_status(opened, turn.now)
    usual = [compute_working_day_end(max(turn.now, status.due_at), days) for days in OFFERED_DAYS]
    offers = [
        at
        for at in cap_deadlines_to_schedule(turn, opened.period, Milestone.APPRAISAL, usual)
        if at > status.due_at
    ]
    return view.ask_date(status, opened.sheet.time_asked_why, offers, turn.now, turn.t)


def _preview_grant(turn: Turn, sheet_id: int, due_at: datetime, reason: str) -> Screen:
    opened = _open_sheet(turn, sheet_id)
    act.require_later(opened, due_at, turn.now)
    warning = warn_of_date(turn, opened.period, Milestone.LATE, due_at)
    status = load_sheet_status(opened, turn.now)
    reason = reason or opened.sheet.time_asked_why
    return view.confirm_deadline_extension(status, due_at, reason, warning, turn.t)


@on.text("extension.date", kind=ForOthers(claims=is_only_time))
def read_extension_deadline(turn: Turn, sheet_id: int) -> Screen:
    """Read a typed deadline."""
    present = load_sheet_status(_open_sheet(turn, sheet_id), turn.now).due_at
    return _preview_grant(turn, sheet_id, parse_extension(turn.text, present, turn.written), "")


@on.show("extension.confirm", holds=_describe_reason)
def confirm_deadline_extension(turn: Turn, sheet_id: int, due_at: datetime) -> Screen:
    """Show the new deadline with its reason: the unit's own, unless the head types one."""
    return _preview_grant(turn, sheet_id, due_at, _read_reason(turn, sheet_id))


@on.text("extension.confirm", kind=ForOthers(draft=_read_reason))
def read_extension_reason(turn: Turn, sheet_id: int, due_at: datetime) -> Screen:
    """Read the head's reason."""
    return _preview_grant(turn, sheet_id, due_at, require_reason(turn.text))


@on.act("extension.grant")
def grant_deadline_extension(turn: Turn, sheet_id: int, due_at: datetime) -> Screen:
    """Grant the deadline on screen."""
    reason = _read_reason(turn, sheet_id)
    act.grant_time(turn.session, turn.me, sheet_id, due_at, reason, turn.now)
    opened = _open_sheet(turn, sheet_id)
    notice = turn.t(
        "✅ %(unit)s has until %(when)s.", unit=opened.unit_name, when=turn.t.moment(due_at)
    )
    return show_board(turn, opened.sheet.period_id).with_notice(notice)


@on.act("extension.decline")
def decline_extension_request(turn: Turn, sheet_id: int) -> Screen:
    """Decline the request that waits."""
    act.decline_time(turn.session, turn.me, sheet_id, turn.now)
    notice = turn.t("The deadline stays. The unit is being told.")
    return show_board(turn, _open_sheet(turn, sheet_id).sheet.period_id).with_notice(notice)


@on.letter("time-asked", calls=True)
def write_request_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head of a request, while it waits."""
    opened = _open_sheet(turn, params["sheet"])
    reason = opened.sheet.time_asked_why
    if not reason:
        return None
    return view.render_extension_request_letter(load_sheet_status(opened, turn.now), reason, turn.t)


@on.letter("time-granted", "time-declined")
def write_answer_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the unit the head's answer, unless it has handed in or has another deadline by now."""
    status = read_own_status(turn, params["sheet"])
    is_overtaken = status.due_at != datetime.fromisoformat(params["due"])
    if status.state == SheetState.SUBMITTED or is_overtaken:
        return None
    return view.render_extension_decision_letter(status, params.get("why", ""), turn.now, turn.t)
