"""A submitted sheet's receipt: six lines at most, the same on the card and in the letter."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.buttons import set_button_role
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.sheets.attachments.papers_view import name_paper, offer_paper
from handlers.scoring.sheets.submitting.submission_view import (
    describe_lateness,
    lay_out_sheet,
    make_total_figure,
    name_sheet,
)
from handlers.scoring.wording.proxy_words import describe_entry_on_behalf
from handlers.toolkit.formatting import address_as_comrade, cite_item
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status, warn
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Rows, Screen, button, compose, join_lines, split_into_rows
from models.reports.queries.papers import PaperState, SheetPaper, select_missing_papers
from models.scoring.queries.sheets.sheet import SheetDetails, SheetStatus
from models.scoring.rules.stages import Stage

PAPERS_OFFERED = 4
"""How many missing papers are named and have a button; the others follow once these are in."""


def lay_out_receipt(view: SheetDetails, papers: Sequence[SheetPaper], t: Translator) -> Layout:
    """Return the receipt: state, total and number, what counts 0, and which papers are missing."""
    status = view.status
    receipt = view.receipt
    is_waiting = status.period.stage.is_running and not (status.told or status.proxy)
    warnings = (*_warn_of_zeros(view, t), *warn_of_papers(view, papers, t))
    outlook = t("You are all done. You will get a message with the result.")
    layout = replace(
        lay_out_sheet(status, t),
        title=name_sheet(status, t),
        context="",
        kind="success" if is_waiting else "card",
        figure=make_total_figure(view, t),
        entries=warnings,
        footnote=outlook if is_waiting and not warnings else "",
    )
    if receipt is None:
        return layout
    number = t("Receipt: <code>%(receipt)s</code>", receipt=receipt.receipt)
    if status.proxy:
        may_object = status.period.stage is Stage.REVIEW
        body = join_lines(
            describe_entry_on_behalf(view, t),
            number,
            describe_lateness(status, t),
            may_object
            and t("If the points are wrong, object in the score table or tell the head."),
        )
        return replace(layout, body=body)
    return replace(
        layout,
        status=_name_lateness(status, t) or layout.status,
        due=t.moment(receipt.at),
        body=join_with_dots(number, address_as_comrade(receipt.by, t)),
    )


def _name_lateness(status: SheetStatus, t: Translator) -> Status | None:
    if not status.late_days:
        return None
    label = t.n("Submitted %(count)s day late", "Submitted %(count)s days late", status.late_days)
    if status.late_points:
        label += t(", minus %(points)s points", points=t.points(status.late_points))
    return Status(label, "waiting")


def _warn_of_zeros(view: SheetDetails, t: Translator) -> tuple[Entry, ...]:
    """Say in one row how many items count 0. It leads to evidence that can still be sent."""
    sheet_id = view.status.sheet_id
    missing = set(view.totals.missing)
    unproven = [state for state in view.list_unproven() if state.item.code not in missing]
    if not (missing or unproven):
        return ()
    count = len(missing) + len(unproven)
    label = t.n("%(count)s item scores 0", "%(count)s items score 0", count)
    if missing and unproven:
        note = t(
            "%(blank)s unanswered, %(unproven)s without evidence",
            blank=len(missing),
            unproven=len(unproven),
        )
    else:
        note = t("no answer") if missing else t("no evidence")
    for state in unproven:
        if view.takes_evidence(state.item.code):
            row = warn(label, t("Send"), pack("evidence.show", sheet_id, state.number), note)
            return (
                replace(row, short=t("Evidence for %(code)s", code=cite_item(state.item.label, t))),
            )
    return (Entry(label, note=note, warns=True),)


def warn_of_papers(
    view: SheetDetails, papers: Sequence[SheetPaper], t: Translator
) -> tuple[Entry, ...]:
    """Name in one row the papers that the unit still owes; no row if there are none."""
    names = [
        t("a new signature, as the total has changed")
        if paper.state is PaperState.OUTDATED
        else name_paper(paper, view.status, t)
        for paper in select_missing_papers(view.status, papers)[:PAPERS_OFFERED]
    ]
    label = t("Still to send: %(papers)s", papers=Markup("; ").join(names))
    return (Entry(label, warns=True),) if names else ()


def offer_missing_papers(view: SheetDetails, papers: Sequence[SheetPaper], t: Translator) -> Rows:
    """Return a button for each paper that the receipt names."""
    buttons = [
        offer_paper(paper, view.status, t)
        for paper in select_missing_papers(view.status, papers)[:PAPERS_OFFERED]
    ]
    return split_into_rows(buttons, 2)


def render_receipt(view: SheetDetails, t: Translator, papers: Sequence[SheetPaper]) -> Screen:
    """Render the letter that tells the submitter's colleagues of the submission."""
    link = button(t("📋 See the submitted sheet"), "sheet.show", view.status.sheet_id)
    layout = replace(
        lay_out_receipt(view, papers, t),
        title=t("Your unit's self-assessment has been received"),
        context=name_sheet(view.status, t),
        kind="card",
    )
    rows = ((link,), *offer_missing_papers(view, papers, t))
    return compose(layout, set_button_role("link", rows))
