"""Send a sheet to the unit's leader for approval, in clusters that require it."""

from collections.abc import Mapping
from typing import Any

from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from handlers.people import representatives
from handlers.scoring.sheets import sheet
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.submitting import approval_view as view
from handlers.scoring.sheets.submitting.submission import show_checklist
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import Work
from models.reports.actions.papers import submit_with_report
from models.reports.queries.papers import list_papers
from models.scoring.actions.sheets import approval as act
from models.scoring.refusals import NotAwaitingApproval
from models.shared.points import convert_to_hundredths


@on.act("approval.choose")
def set_approval_required(turn: Turn, cluster_id: int, required: bool) -> Screen:
    """Set whether the cluster requires leaders to approve their units' sheets."""
    act.set_approval_required(turn.session, turn.me, cluster_id, turn.now, wanted=required)
    return representatives.list_units(turn, cluster_id)


@on.act("approval.hand", concludes=Work.SHEET)
def send_for_approval(turn: Turn, sheet_id: int, hundredths: int) -> Screen:
    """Send the sheet to the unit's leader, if its total is still the one shown."""
    if convert_to_hundredths(load_sheet(turn, sheet_id).points) != hundredths:
        notice = turn.t("⚠️ The total has just changed. Please check it again before submitting.")
        return show_checklist(turn, sheet_id).with_notice(notice)
    leader = act.request_leader_approval(turn.session, turn.me, sheet_id, turn.now)
    if not leader:  # nobody needs to approve it any more
        return show_checklist(turn, sheet_id)
    confirmation = turn.t("📨 The sheet has been sent to %(leader)s for approval.", leader=leader)
    return sheet.show_sheet(turn, sheet_id).with_notice(confirmation)


@on.act("approval.submit", idempotent=True, concludes=Work.SHEET)
def approve_and_submit(turn: Turn, sheet_id: int, checksum: str) -> Screen:
    """Submit the sheet that the leader was shown; if it has changed since, show it first."""
    state = load_sheet(turn, sheet_id)
    if not state.status.editable:
        return sheet.show_sheet(turn, sheet_id)
    if compute_sheet_stamp(state) != checksum:
        notice = turn.t("⚠️ The sheet has changed since it was sent to you. Please check it again.")
        return show_checklist(turn, sheet_id).with_notice(notice)
    submit_with_report(turn.session, turn.me, state, turn.now)
    return sheet.show_sheet(turn, sheet_id)


@on.show("approval.back")
def ask_return_reason(turn: Turn, sheet_id: int) -> Screen:
    """Ask the leader what the officer should correct."""
    state = load_sheet(turn, sheet_id)
    if not state.status.editable:
        return sheet.show_sheet(turn, sheet_id)
    if state.status.handed_up_at is None:
        return sheet.show_sheet(turn, sheet_id).with_notice(NotAwaitingApproval().describe(turn.t))
    return view.ask_return_reason(state, turn.t)


@on.text("approval.why", kind=ForOthers())
def return_to_officer(turn: Turn, sheet_id: int) -> Screen:
    """Return the sheet to the officer with the typed reason."""
    act.return_sheet_to_officers(turn.session, turn.me, sheet_id, turn.text, turn.now)
    return sheet.show_sheet(turn, sheet_id).with_notice(
        turn.t("↩️ Your comments are being sent to the officer.")
    )


@on.letter("approval", calls=True)
def write_approval_request(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask the leader to approve the sheet, if it still waits unchanged."""
    state = load_sheet(turn, params["sheet"])
    sent_at = state.status.handed_up_at
    if sent_at is None or sent_at.isoformat() != params["at"]:
        return None
    return view.render_approval_request(
        state, turn.now, turn.t, list_papers(turn.session, state, turn.today)
    )


@on.letter("handed-back", calls=True)
def write_return_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the officers that the sheet was returned, unless it has been sent or submitted since."""
    status = load_sheet(turn, params["sheet"]).status
    return view.render_return_letter(status, turn.t) if status.handed_back_why else None
