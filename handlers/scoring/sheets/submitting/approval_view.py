"""The screens on which a unit's leader approves a sheet or returns it to the officer."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.sheets.attachments.papers_view import list_paper_rows
from handlers.scoring.sheets.sheet_view import render_collapsed_part_points
from handlers.scoring.sheets.submitting.submission_view import (
    describe_lateness,
    explain_total,
    lay_out_sheet,
    list_answer_warnings,
    list_evidence_warnings,
    make_total_figure,
    name_sheet,
)
from handlers.toolkit.formatting import format_deadline, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import LetterParts, Screen, button, compose, join_lines
from models.reports.queries.papers import SheetPaper
from models.scoring.queries.sheets.sheet import SheetDetails, SheetStatus
from models.shared.topic_names import make_sheet_topic


def render_approval_request(
    view: SheetDetails, now: datetime, t: Translator, papers: Sequence[SheetPaper]
) -> Screen:
    """Render the letter that asks the leader to approve the sheet, with its totals."""
    status = view.status
    sheet_id = view.status.sheet_id
    layout = Layout(
        t("A sheet is waiting for your approval"),
        context=name_sheet(status, t),
        figure=make_total_figure(view, t),
        body=join_lines(explain_total(view, t), describe_lateness(status, t)),
        entries=(
            *list_answer_warnings(view, t),
            *list_evidence_warnings(view, t),
            *list_paper_rows(papers, status, t),
        ),
        details=render_collapsed_part_points(view, t),
        footnote=format_deadline(status.due_at, now, t),
    )
    approve = button(
        t("✅ Approve and submit"),
        "approval.submit",
        sheet_id,
        compute_sheet_stamp(view),
        style="primary",
    )
    return compose(
        layout,
        (
            (approve,),
            (
                make_secondary_button(t("↩️ Return to the officer"), "approval.back", sheet_id),
                make_secondary_button(t("📋 View the sheet"), "sheet.show", sheet_id),
            ),
        ),
    )


def ask_return_reason(view: SheetDetails, t: Translator) -> Screen:
    """Ask the leader what the officer should correct."""
    sheet_id = view.status.sheet_id
    question = t("What should the officer correct?")
    layout = replace(lay_out_sheet(view.status, t), question=question, placeholder=t("Reason"))
    return compose(
        layout,
        (make_back_row(t, "sheet.show", sheet_id),),
        route=pack("approval.back", sheet_id),
        topic=make_sheet_topic(sheet_id),
        asks=pack("approval.why", sheet_id),
    )


def render_return_letter(status: SheetStatus, t: Translator) -> Screen:
    """Render the letter that tells the officers why their leader has returned the sheet."""
    layout = Layout(
        t("Your leader has returned the self-assessment"),
        context=name_sheet(status, t),
        body=quote(status.handed_back_why),
    )
    link = button(t("📋 Open the sheet"), "sheet.show", status.sheet_id, style="primary")
    return compose(layout, ((link,),), letter=LetterParts(duty=f"sheet:{status.period.period_id}"))
