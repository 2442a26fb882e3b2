"""Check a sheet, submit it and withdraw it."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers import on
from handlers.arguments import PageNumber
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.submitting import submission_view
from handlers.scoring.sheets.submitting.receipt_view import render_receipt
from handlers.scoring.sheets.submitting.shortfall_view import render_shortfalls
from handlers.screen import Screen
from handlers.turn import Turn
from models.reports.actions.papers import submit_with_report
from models.reports.queries.papers import list_papers
from models.scoring import access
from models.scoring.actions.sheets import submission
from models.scoring.actions.sheets.approval import find_approver
from models.scoring.queries.sheets.evidence import find_reused_evidence
from models.scoring.queries.sheets.sheet import SheetView
from models.scoring.tables import SheetState
from models.shared.points import to_hundredths
from models.shared.refusals import UnknownButton


@on.show("sheet.check")
def show_checklist(turn: Turn, sheet_id: int) -> Screen:
    """Show the checklist before submitting, or the overview if the sheet cannot be changed."""
    sheet = load_sheet(turn, sheet_id)
    if not sheet.status.editable:
        return show_sheet(turn, sheet_id)
    return render_checklist(turn, sheet)


def render_checklist(turn: Turn, sheet: SheetView) -> Screen:
    """Render the check before handing in."""
    opened = access.own_sheet(turn.session, turn.me, sheet.status.sheet_id, turn.today)
    leader = find_approver(turn.session, turn.me, opened, turn.now)
    uses, name = find_reused_evidence(turn.session, opened), leader.name if leader else ""
    papers = list_papers(turn.session, sheet)
    return submission_view.render_checklist(sheet, turn.now, turn.t, uses, name, papers)


@on.show("sheet.short")
def show_shortfalls(turn: Turn, sheet_id: int, page: PageNumber = 0) -> Screen:
    """List the items that are scored below their maximum."""
    return render_shortfalls(load_sheet(turn, sheet_id), page, turn.t)


@on.act("sheet.submit")
def submit_sheet(turn: Turn, sheet_id: int, hundredths: int | None = None) -> Screen:
    """Submit the sheet if its total is still the one shown; otherwise show the checklist again."""
    sheet = load_sheet(turn, sheet_id)
    if hundredths is None:  # checked after the right, whose refusal says more
        raise UnknownButton
    if to_hundredths(sheet.points) != hundredths:
        notice = turn.t("⚠️ The total has changed meanwhile. Please check again before submitting.")
        return show_checklist(turn, sheet_id).with_notice(notice)
    submit_with_report(turn.session, turn.me, sheet, turn.now)
    receipt = show_sheet(turn, sheet_id)
    if not (turn.by_zalo and receipt.layout):
        return receipt
    layout = replace(receipt.layout, title="")  # the check has just named the sheet
    return replace(receipt, layout=layout, text=layout.to_text())


@on.show("sheet.recall")
def confirm_withdrawal(turn: Turn, sheet_id: int) -> Screen:
    """Ask before a submitted sheet is withdrawn."""
    sheet = load_sheet(turn, sheet_id)
    if not sheet.status.withdrawable:
        return show_sheet(turn, sheet_id)
    return submission_view.confirm_withdrawal(sheet, turn.t)


@on.act("sheet.withdraw")
def withdraw_sheet(turn: Turn, sheet_id: int) -> Screen:
    """Withdraw the submitted sheet, which makes it a draft again."""
    submission.withdraw_sheet(turn.session, turn.me, sheet_id, turn.now)
    return show_sheet(turn, sheet_id).with_notice(
        turn.t("↩️ The sheet has been withdrawn and is a draft again.")
    )


@on.letter("receipt")
def write_receipt_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Send the receipt of a submission, unless it has been withdrawn or replaced since."""
    sheet = load_sheet(turn, params["sheet"])
    if sheet.receipt is None or sheet.receipt.receipt != params["receipt"]:
        return None
    return render_receipt(sheet, turn.t, list_papers(turn.session, sheet))


@on.letter("withdrawn")
def write_withdrawal_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell colleagues that the sheet was withdrawn, unless it has been submitted again."""
    sheet = load_sheet(turn, params["sheet"])
    if sheet.status.state == SheetState.SUBMITTED:
        return None
    return submission_view.render_withdrawal_letter(sheet.status, turn.t)
