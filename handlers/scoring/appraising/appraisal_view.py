"""One sheet as its appraiser sees it: the list of what deserves a look, and its parts."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.appraising.uncounted_words import warn_of_uncounted
from handlers.scoring.buttons import make_sheet_part_button, set_button_role
from handlers.scoring.layouts import join_with_dots, name_item, name_row
from handlers.scoring.rulings.typed_points_view import explain_quick_entry, write_fewer_points
from handlers.scoring.sheets.submitting.submission_view import describe_lateness, make_total_figure
from handlers.scoring.wording.item_points import format_item_points, format_maximum, format_out_of
from handlers.scoring.wording.item_view import (
    format_answer,
    format_stated_answer,
    is_in_points,
    mark_confirmed_together,
    mark_stated_points,
)
from handlers.scoring.wording.proxy_words import describe_entry_on_behalf, offer_files
from handlers.toolkit.formatting import (
    PART_SHOWN,
    format_with_code,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import list_neighbour_buttons, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from models.criteria.rules.kinds import ADDED
from models.scoring.queries.appraisal import AppraisalDetails, AppraisalMark, AppraisedItem
from models.scoring.rules.stages import Stage
from models.shared.points import ZERO, convert_to_hundredths
from models.shared.topic_names import make_sheet_topic

MARKS = {AppraisalMark.WAITING: "⬜", AppraisalMark.AGREED: "✅", AppraisalMark.CHANGED: "✏️"}
LISTED = 12
"""At most this many items of a kind are named on one screen."""
SAID = 80
"""Characters of a name or a reason in a list."""


def render_sheet(
    view: AppraisalDetails,
    *,
    may_run: bool,
    t: Translator,
    others: Sequence[int],
    list_page: int,
    total: Decimal | None,
    number: int,
) -> Screen:
    """List a sheet's changed and doubtful items above the button that accepts it.

    `others`: the ids of the other sheets that wait, the next one first. `list_page`: the page of
    their list to go back to. `total`: the appraised total, if any item was changed. `number`: the
    sheet's place among those that the reader judges.
    """
    sheet = view.sheet
    status = view.sheet.status
    together = sum(bool(item.state.batch) for item in view.items.values())
    body = (
        warn_of_uncounted(view, view.differing, t)
        or warn_of_uncounted(view, view.items.values(), t),
        not view.items
        and t("Your items have no points of their own here; the head appraises the total."),
        together and t("Items confirmed in bulk: %(count)s", count=together),
        not view.from_outside and describe_lateness(status, t),
        _describe_delivery(view, t),
        _describe_awaited(view, t),
        _name_amended_items(view, t),
    )
    figure = make_total_figure(sheet, t)
    if total is not None:
        caption = t("points after appraisal (self-scored %(points)s)", points=figure.value)
        figure = Figure(t.points(total), caption)
    layout = replace(
        lay_out_appraisal(view, t, *body),
        status=_name_pending_step(view, t),
        figure=figure if view.items else None,
        entries=_list_notable_items(view, t),
        footnote=explain_typing(view.items.values(), t) if can_appraise(view) else "",
    )
    remaining = button(
        t("📋 Remaining sheets"), "appraisal.show", status.period.period_id, list_page
    )
    return compose(
        layout,
        (
            *([(step,)] if (step := _offer_next_step(view, others, number, t)) else []),
            *([(remaining,)] if others and can_appraise(view) and not view.from_outside else []),
            *_list_part_buttons(view, t),
            *_list_links(view, may_run=may_run, t=t),
        ),
        route=pack("appraisal.sheet", status.sheet_id),
        topic=make_sheet_topic(status.sheet_id),
        asks=_route_typing(view) if can_appraise(view) else "",
        page=PageParts(
            grid=pack("grid.appraisal", status.sheet_id), grid_is_optional=not can_appraise(view)
        ),
    )


def _name_pending_step(view: AppraisalDetails, t: Translator) -> Status | None:
    if not view.submitted:
        return Status(t("Returned for correction"), "waiting")
    return Status(t("Needs resending"), "bad") if view.changed_since_told else None


def _route_typing(view: AppraisalDetails) -> str:
    """Return where typed text goes: bare points are for a sheet's only item."""
    sheet_id = view.sheet.status.sheet_id
    if len(view.items) != 1:
        return pack("appraisal.typed", sheet_id)
    (only,) = view.items.values()
    return pack("appraisal.typed", sheet_id, only.state.number, only.version)


def lay_out_appraisal(view: AppraisalDetails, t: Translator, *body: object) -> Layout:
    """Return a sheet's heading for its appraiser, above the lines of `body`."""
    status = view.sheet.status
    return Layout(
        status.unit_name,
        context=t("Appraisal · %(period)s", period=period_of(status.period, t)),
        body=join_lines(describe_entry_on_behalf(view.sheet, t), *body),
        section=t("Appraising"),
    )


def can_appraise(view: AppraisalDetails) -> bool:
    """Return whether the sheet is submitted and its period is in appraisal."""
    return view.submitted and view.sheet.status.period.stage is Stage.APPRAISAL


def _list_notable_items(view: AppraisalDetails, t: Translator) -> tuple[Entry, ...]:
    """List the changed items, then the doubtful ones that wait; an outside body gets all."""
    doubtful = [
        x for x in view.list_marked(AppraisalMark.WAITING) if view.from_outside or _is_doubtful(x)
    ]
    heading = "" if view.from_outside else t("Below full marks, or without evidence")
    entries: list[Entry] = []
    for title, items, describe in (
        (t("Changed from the self-score"), view.differing, list_appraised_item),
        (heading, doubtful, _list_declared_item),
    ):
        for position, item in enumerate(items[:LISTED]):
            to = pack("appraisal.item", *make_item_route_args(view, item))
            entries.append(replace(describe(item, t), to=to, heading="" if position else title))
        if len(items) > LISTED:
            entries.append(Entry(t("… and %(more)s more", more=len(items) - LISTED)))
    return tuple(entries)


def _is_doubtful(item: AppraisedItem) -> bool:
    """Return whether the item lacks points or evidence, or is a bonus or deduction that counts."""
    points = item.declared
    maximum = item.state.item.max
    if item.working.not_assigned:
        return False
    if item.state.item.kind in ADDED:
        return bool(points)
    return item.state.unproven or points is None or points < maximum


def _list_declared_item(item: AppraisedItem, t: Translator) -> Entry:
    state = item.state
    pieces = item.state.proof.pieces
    is_said = state.answer and is_in_points(state.item, state.answer)
    answer = "" if is_said else to_plain_text(format_stated_answer(state, t))
    return Entry(
        name_item(state.item, t, SAID),
        format_out_of(state.item, item.declared, t),
        note=join_with_dots(answer, pieces and t("Evidence: %(count)s", count=pieces)),
        short=item.label,
    )


def list_appraised_item(item: AppraisedItem, t: Translator, reason_limit: int = SAID) -> Entry:
    """Return an item's row: its points, and the reason if they were changed."""
    reason = item.judgement.reason if item.judgement and item.mark is AppraisalMark.CHANGED else ""
    return Entry(
        name_item(item.state.item, t, SAID),
        to_plain_text(format_points(item, t), SAID),
        note=to_plain_text(reason, reason_limit),
        short=item.label,
    )


def explain_typing(items: Iterable[AppraisedItem], t: Translator) -> str:
    """Explain how to change points, with one of these items as the example."""
    item = next((item for item in items if not item.computed), None)
    if item is None:
        return ""
    return explain_quick_entry(t, item.label, write_fewer_points(item.state.item, item.declared, t))


def describe_acceptance(view: AppraisalDetails, t: Translator) -> Markup:
    """Word the notice that a sheet is accepted, from its state before the acceptance."""
    unit = view.sheet.status.unit_name
    if view.from_outside:
        return t("✅ Scored: %(unit)s.", unit=unit)
    if view.awaited:
        return t(
            "✅ Accepted: %(unit)s. The result can be sent once %(bodies)s has scored its part.",
            unit=unit,
            bodies=t.joined(list(dict.fromkeys(item.scored_by for item in view.awaited))),
        )
    if view.unreachable:
        return join_lines(t("✅ Accepted: %(unit)s.", unit=unit), warn_unreachable(t))
    return t("✅ Accepted: %(unit)s. The unit is being notified.", unit=unit)


def warn_unreachable(t: Translator) -> Markup:
    """Say that no message brings the result to the unit."""
    return t("Nobody in this unit receives messages here. Please tell them the result yourself.")


def _describe_delivery(view: AppraisalDetails, t: Translator) -> Markup:
    if not view.submitted:
        return t(
            "The sheet has been returned for correction. You can appraise it once it is "
            "resubmitted."
        )
    if view.told_at is None or view.explain_until is None:
        if view.from_outside or view.awaited or not can_appraise(view):
            return Markup("")
        if view.unreachable:
            return warn_unreachable(t)
        return t(
            "The unit is notified once you accept or send the result. You can still change it."
        )
    times = {"when": t.moment(view.told_at), "until": t.moment(view.explain_until)}
    delivery = (
        t("Recorded at %(when)s; explanations are accepted until %(until)s.", **times)
        if view.unreachable
        else t(
            "📨 Sent to the unit at %(when)s; explanations are accepted until %(until)s.", **times
        )
    )
    return join_lines(
        delivery,
        view.unreachable and warn_unreachable(t),
        view.accepted and t("The unit agrees."),
        view.changed_since_told and t("It has changed since then; please send the result again."),
    )


def _name_amended_items(view: AppraisalDetails, t: Translator) -> Markup | str:
    codes = [item.label for item in view.items.values() if item.is_amended]
    if not codes or not can_appraise(view) or view.sheet.status.period.of_periods:
        return ""
    return t(
        "The unit has edited %(items)s since the appraisal. Please see its evidence and notes.",
        items=to_plain_text(", ".join(codes), SAID),
    )


def _describe_awaited(view: AppraisalDetails, t: Translator) -> Markup | str:
    """Name the items that wait for an outside body, and say how to go on without it."""
    items = view.awaited if can_appraise(view) else ()
    if not items:
        return ""
    return join_lines(
        t(
            "🏛 Waiting for %(bodies)s to score: %(items)s.",
            bodies=t.joined(list(dict.fromkeys(item.scored_by for item in items))),
            items=to_plain_text(", ".join(item.label for item in items), SAID),
        ),
        t("If it does not, agree in the part itself, or appraise the items."),
    )


def _count_appraised(view: AppraisalDetails, part: str) -> ProgressBar:
    total = len(view.sheet.list_in_part(part))
    return ProgressBar(total - len(view.list_marked(AppraisalMark.WAITING, part)), total)


def format_points(item: AppraisedItem, t: Translator) -> Markup:
    """Format the declared points and, where they were changed, the recognised ones."""
    declared = format_declared_points(item, t)
    if item.mark is not AppraisalMark.CHANGED:
        return declared
    new = format_recognised_points(item, t)
    return t("%(declared)s → <b>%(recognised)s</b>", declared=declared, recognised=new)


def format_recognised_points(item: AppraisedItem, t: Translator) -> Markup:
    """Format the points that count at present, or the result if they are computed."""
    judgement = item.judgement
    if judgement and judgement.points is not None:
        return Markup("{}").format(format_item_points(item.state.item, judgement.points, t))
    if judgement and judgement.answer is not None:
        return format_answer(item.state.item, judgement.answer, t)
    return format_declared_points(item, t)


def format_declared_points(item: AppraisedItem, t: Translator) -> Markup:
    """Format the declared points, or the result of an item whose points are computed."""
    if item.working.not_assigned:
        return t("not assigned")
    if item.computed:
        answer = item.state.answer
        return format_answer(item.state.item, answer, t) if answer else t("no answer")
    return Markup("{}").format(format_item_points(item.state.item, item.declared or ZERO, t))


def _offer_next_step(
    view: AppraisalDetails, others: Sequence[int], number: int, t: Translator
) -> Button | None:
    if not can_appraise(view):
        return None
    sheet_id = view.sheet.status.sheet_id
    waiting = len(view.list_agreeable())
    if waiting:
        label = (
            t("✅ Accept and continue (%(left)s left)", left=len(others))
            if others
            else t("✅ Accept this sheet")
        )
        return button(
            label,
            "appraisal.accept",
            sheet_id,
            waiting,
            convert_to_hundredths(view.sheet.points),
            style="primary",
            number=number,
        )
    if not view.awaited and view.told_at is None and not view.from_outside:
        return button(t("📨 Send the result"), "appraisal.tell", sheet_id, style="primary")
    if not view.awaited and view.changed_since_told:
        return button(t("📨 Send the result again"), "appraisal.tell", sheet_id, style="primary")
    if others:
        return button(t("Next sheet"), "appraisal.sheet", others[0], style="primary")
    return None


def offer_agreeing_with_rest(sheet_id: int, part: int, waiting: int, t: Translator) -> Button:
    """Offer to agree with the waiting items of a part, counted from 1."""
    label = t.n(
        "✅ Agree with the last %(count)s item", "✅ Agree with the other %(count)s items", waiting
    )
    return button(label, "appraisal.rest", sheet_id, part, waiting, style="primary")


def _list_part_buttons(view: AppraisalDetails, t: Translator) -> Rows:
    sheet_id = view.sheet.status.sheet_id
    buttons = [
        make_sheet_part_button(
            part, _count_appraised(view, part.code), pack("appraisal.sheet", sheet_id, number), t
        )
        for number, part in enumerate(view.sheet.loaded.table.parts)
    ]
    return split_into_rows(buttons, 3)


def _list_links(view: AppraisalDetails, *, may_run: bool, t: Translator) -> Rows:
    status = view.sheet.status
    links = offer_files(view.sheet, t)
    if may_run and can_appraise(view):
        give_back = button(t("↩️ Return for correction"), "board.return", status.sheet_id)
        correct = button(t("✍️ Correct the entry"), "proxy.show", status.sheet_id)
        links = (*links, (correct if status.proxy else give_back,))
    back = make_back_row(t, "appraisal.show", status.period.period_id)
    return (*set_button_role("link", links), back)


def render_appraisal_part(view: AppraisalDetails, number: int, page: int, t: Translator) -> Screen:
    """Show one page of a part's items with their declared and recognised points."""
    status = view.sheet.status
    part = view.sheet.loaded.table.parts[number]
    part_items = [view.items[state.item.code] for state in view.sheet.list_in_part(part.code)]
    items = select_page(part_items, page, PART_SHOWN, "appraisal.sheet", status.sheet_id, number)
    waiting = len(view.list_marked(AppraisalMark.WAITING, part.code))
    layout = Layout(
        format_with_code(part, t),
        context=status.unit_name,
        body=_describe_awaited(view, t) if any(x in view.awaited for x in part_items) else "",
        entries=tuple(_list_item(view, item, t) for item in items.rows),
        footnote=explain_typing(items.rows, t) if can_appraise(view) else "",
        section=t("Appraising"),
    )
    first = part_items[0].state.number if part_items else 0
    rest = (offer_agreeing_with_rest(status.sheet_id, number + 1, waiting, t),)
    return compose(
        layout,
        (
            *((rest,) if waiting and can_appraise(view) else ()),
            *set_button_role("link", (*items.turning, _offer_neighbours(view, number, t))),
            make_back_row(t, "appraisal.sheet", status.sheet_id, label=t("📋 Sheet")),
        ),
        route=items.route,
        topic=make_sheet_topic(status.sheet_id),
        asks=pack("appraisal.typed", status.sheet_id, 0, 0, first) if can_appraise(view) else "",
    )


def make_item_route_args(view: AppraisalDetails, item: AppraisedItem) -> tuple[int, int]:
    """Return the sheet's id and the item's number, as the arguments of a button."""
    return view.sheet.status.sheet_id, item.state.number


def make_mark_status(item: AppraisedItem, t: Translator) -> Status | None:
    """Return whether the appraiser has agreed with the item or changed it; None while it waits."""
    if item.mark is AppraisalMark.AGREED:
        return Status(t("agreed with"), "good")
    return Status(t("corrected")) if item.mark is AppraisalMark.CHANGED else None


def _list_item(view: AppraisalDetails, item: AppraisedItem, t: Translator) -> Entry:
    """Return an item's row in its part, under the number by which it is typed."""
    entry = describe_item(name_row(view.sheet.loaded, item.state.item, t), item, t)
    return replace(entry, to=pack("appraisal.item", *make_item_route_args(view, item)))


def describe_item(name: str, item: AppraisedItem, t: Translator) -> Entry:
    """Return an item's points, state, evidence and any open question, under this name."""
    left_out = item.computed or item.working.not_assigned
    highest = "" if left_out else format_maximum(item.state.item, t)
    pieces = item.state.proof.pieces
    return Entry(
        name,
        to_plain_text(format_points(item, t), SAID) + highest,
        status=make_mark_status(item, t),
        note=join_with_dots(
            mark_confirmed_together(item.state, t),
            mark_stated_points(item.state, t),
            pieces and t("Evidence: %(count)s", count=pieces),
            any(exchange.waits for exchange in item.exchanges) and t("waiting"),
        ),
        short=f"{MARKS[item.mark]} {item.label}",
    )


def _offer_neighbours(view: AppraisalDetails, number: int, t: Translator) -> tuple[Button, ...]:
    sheet_id = view.sheet.status.sheet_id
    routes = [
        (to_plain_text(t("Part %(code)s", code=part.label)), pack("appraisal.sheet", sheet_id, at))
        for at, part in enumerate(view.sheet.loaded.table.parts)
    ]
    return list_neighbour_buttons(routes, number)
