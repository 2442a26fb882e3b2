"""The screen on which an appraiser accepts a whole sheet with one press."""

from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.formatting import format_standard_points, format_with_code
from handlers.i18n import Translator
from handlers.layout import Entry, Figure
from handlers.navigation import make_back_row
from handlers.route import pack
from handlers.scoring.appraising.appraisal_view import (
    explain_typing,
    lay_out_appraisal,
    list_changes,
    warn_unreachable,
)
from handlers.scoring.buttons import set_button_role
from handlers.scoring.sheets.item_view import format_stated_answer, is_in_points
from handlers.scoring.sheets.on_behalf.proxy_words import offer_files
from handlers.scoring.sheets.sheet_view import render_collapsed_part_points
from handlers.scoring.sheets.submitting.submission_view import describe_lateness, make_total_figure
from handlers.screen import Button, Screen, button, compose, to_plain_text
from models.criteria.rules.kinds import ADDED
from models.scoring.queries.appraisal import AppraisalView, AppraisedItem
from models.shared.points import ZERO, to_hundredths
from models.shared.topic_names import sheet_topic

NAME_LENGTH = 60
ITEMS_SHOWN = 12
"""How many items are listed; the rest are counted."""


def render_whole_sheet(
    view: AppraisalView,
    left: int,
    following: int | None,
    t: Translator,
    total: Decimal | None = None,
) -> Screen:
    """Summarize a unit's sheet for its appraiser, listing the items that lack points.

    `left`: how many sheets wait, this one among them; `following`: the next of them; `total`: the
    appraised total, if the appraiser has changed any item.
    """
    sheet, status = view.sheet, view.sheet.status
    if not view.items:
        return _render_without_items(view, following, t)
    waiting, outside = view.to_agree(), view.from_outside
    below = [item for item in view.items.values() if outside or _needs_attention(item)]
    together = sum(bool(item.state.batch) for item in view.items.values())
    pieces = sum(state.proof.pieces for state in sheet.items.values())
    body = (
        together and t("Confirmed with their parts: %(count)s items", count=together),
        pieces and t("📎 Evidence: %(count)s", count=pieces),
        not outside and describe_lateness(status, t),
        list_changes(view, t),
    )
    entries = [_list_item(item, status.sheet_id, t) for item in below[:ITEMS_SHOWN]]
    if entries and not outside:
        entries[0] = replace(entries[0], heading=t("Below the most, or without evidence"))
    if below[ITEMS_SHOWN:]:
        entries.append(Entry(t("… and %(more)s more", more=len(below) - ITEMS_SHOWN)))
    figure = make_total_figure(sheet, t)
    if total is not None:
        caption = t("points after appraisal (self-scored %(points)s)", points=figure.value)
        figure = Figure(t.points(total), caption)
    layout = replace(
        lay_out_appraisal(view, t, *body),
        figure=figure,
        entries=tuple(entries),
        details=render_collapsed_part_points(sheet, t),
        footnote=explain_typing(view.items.values(), t) if outside else _describe_delivery(view, t),
    )
    args = (status.sheet_id, len(waiting), to_hundredths(sheet.points))
    label = (
        t("✅ Accept and on to the next (%(left)s left)", left=left - 1)
        if following
        else t("✅ Accept this sheet")
    )
    links: list[Button] = [button(t("📋 Item by item"), "appraisal.sheet", status.sheet_id)]
    if following:
        links.append(button(t("⏭ Later"), "appraisal.whole", following))
    back = make_back_row(t, "appraisal.show", status.period.period_id)
    return compose(
        layout,
        (
            (button(label, "appraisal.accept", *args, style="primary"),),
            *set_button_role("link", (links, *offer_files(sheet, t))),
            back,
        ),
        route=pack("appraisal.whole", status.sheet_id),
        topic=sheet_topic(status.sheet_id),
        asks=pack("appraisal.typed", status.sheet_id) if outside else "",
    )


def _describe_delivery(view: AppraisalView, t: Translator) -> Markup:
    if view.unreachable:
        return warn_unreachable(t)
    return t("The unit is told at once. It can be changed and told again afterwards.")


def _render_without_items(view: AppraisalView, following: int | None, t: Translator) -> Screen:
    """Tell an outside body that its items are inside a total, which it does not score."""
    status = view.sheet.status
    layout = lay_out_appraisal(
        view,
        t,
        t("Your items have no points of their own here; the head appraises the total."),
    )
    skip = ((button(t("⏭ Later"), "appraisal.whole", following),),) if following else ()
    back = make_back_row(t, "appraisal.show", status.period.period_id)
    return compose(layout, (*skip, back), route=pack("appraisal.whole", status.sheet_id))


def _needs_attention(item: AppraisedItem) -> bool:
    """Return whether the item lacks points or evidence, or is a bonus or deduction that counts."""
    points, maximum = item.declared, item.state.item.max
    if item.working.not_assigned:
        return False
    if item.state.item.kind in ADDED:
        return bool(points)
    return item.state.unproven or points is None or points < maximum


def _list_item(item: AppraisedItem, sheet_id: int, t: Translator) -> Entry:
    state, pieces = item.state, item.state.proof.pieces
    points = "–" if item.declared is None else t.points(item.declared or ZERO)
    is_said = state.answer and is_in_points(state.item, state.answer)
    answer = "" if is_said else format_stated_answer(state, t)
    files = pieces and t.n("%(count)s attachment", "%(count)s attachments", pieces)
    return Entry(
        to_plain_text(format_with_code(state.item, t), NAME_LENGTH),
        f"{points}/{format_standard_points(state.item, t)}",
        note=" · ".join(to_plain_text(text, NAME_LENGTH) for text in (answer, files) if text),
        to=pack("appraisal.item", sheet_id, state.number),
        short=item.code,
    )
