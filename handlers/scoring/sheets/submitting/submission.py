"""Check a sheet, submit it and withdraw it."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.part_view import name_confirmation
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.submitting import submission_view
from handlers.scoring.sheets.submitting.receipt_view import render_receipt
from handlers.scoring.sheets.submitting.shortfall_view import render_shortfalls
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import Work
from models.reports.actions.papers import submit_with_report
from models.reports.queries.papers import list_papers
from models.scoring import access
from models.scoring.actions.sheets import submission
from models.scoring.actions.sheets.approval import find_approver
from models.scoring.actions.sheets.parts import confirm_together
from models.scoring.queries.sheets.claims import Claim, identify_batch, list_claims
from models.scoring.queries.sheets.evidence import find_reused_evidence
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.tables import SheetState
from models.shared.points import convert_to_hundredths
from models.shared.refusals import UnknownButton


@on.show("sheet.check", concludes=Work.SHEET, word=Word.SUBMIT)
def show_checklist(turn: Turn, sheet_id: int) -> Screen:
    """Show the checklist before submitting, or the overview if the sheet cannot be changed."""
    sheet = load_sheet(turn, sheet_id)
    if not sheet.status.editable:
        return show_sheet(turn, sheet_id)
    return render_checklist(turn, sheet)


def render_checklist(turn: Turn, sheet: SheetDetails) -> Screen:
    """Render the check before handing in."""
    opened = access.load_own_sheet(turn.session, turn.me, sheet.status.sheet_id, turn.today)
    leader = find_approver(turn.session, turn.me, opened, turn.now)
    uses = find_reused_evidence(turn.session, opened)
    name = leader.name if leader else ""
    papers = list_papers(turn.session, sheet, turn.today)
    screen = submission_view.render_checklist(sheet, turn.now, turn.t, uses, name, papers)
    if not (claims := _list_full_marks(sheet)) or turn.by_zalo:  # Zalo goes part by part
        return screen
    label = name_confirmation(claims, turn.t, is_whole=not sheet.status.answered)
    fill = button(label, "sheet.full", sheet.status.sheet_id, identify_batch(claims))
    return replace(screen, rows=(screen.rows[0], (fill,), *screen.rows[1:]))


def _list_full_marks(sheet: SheetDetails) -> list[Claim]:
    """Return the claims of the items without an answer, where they mean full marks."""
    return [x for x in list_claims(sheet, sheet.list_missing_items()) if not x.answer.not_assigned]


@on.act("sheet.full", light=True, concludes=Work.SHEET)
def confirm_full_marks(turn: Turn, sheet_id: int, batch: int) -> Screen:
    """Give full marks to the items without an answer, if they are still the `batch` on screen."""
    claims = _list_full_marks(load_sheet(turn, sheet_id))
    stamps = [claim.stamp for claim in claims] if identify_batch(claims) == batch else []
    confirm_together(turn.session, turn.me, sheet_id, stamps, turn.now)
    return show_checklist(turn, sheet_id).with_chat(unasked=True)


@on.show("sheet.short")
def show_shortfalls(turn: Turn, sheet_id: int, page: PageNumber = 0) -> Screen:
    """List the items that are scored below their maximum."""
    return render_shortfalls(load_sheet(turn, sheet_id), page, turn.t)


@on.act("sheet.submit", concludes=Work.SHEET)
def submit_sheet(turn: Turn, sheet_id: int, hundredths: int | None = None) -> Screen:
    """Submit the sheet if its total is still the one shown; otherwise show the checklist again."""
    sheet = load_sheet(turn, sheet_id)
    if hundredths is None:  # checked after the right, whose refusal says more
        raise UnknownButton
    if convert_to_hundredths(sheet.points) != hundredths:
        notice = turn.t("⚠️ The total has just changed. Please check it again before submitting.")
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
    status = sheet.status
    if status.withdrawable:
        return submission_view.confirm_withdrawal(sheet, turn.t)

    screen = show_sheet(turn, sheet_id)
    if status.state != SheetState.SUBMITTED or status.proxy or not status.period.stage.is_running:
        return screen
    notice = turn.t("The sheet can no longer be withdrawn. The head of the cluster can return it.")
    return screen.with_notice(notice)


@on.act("sheet.withdraw", amends=True)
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
    return render_receipt(sheet, turn.t, list_papers(turn.session, sheet, turn.today))


@on.letter("withdrawn")
def write_withdrawal_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell colleagues that the sheet was withdrawn, unless it has been submitted again."""
    sheet = load_sheet(turn, params["sheet"])
    if sheet.status.state == SheetState.SUBMITTED:
        return None
    return submission_view.render_withdrawal_letter(sheet.status, turn.t)
