"""The screens for submitting a sheet, withdrawing it and returning it for correction."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button, set_button_role
from handlers.scoring.layouts import list_warnings
from handlers.scoring.schedule import format_deadline_day
from handlers.scoring.sheets.answer_confirmation_view import TO_EDIT
from handlers.scoring.sheets.attachments.papers_view import list_paper_rows
from handlers.scoring.sheets.next_step import (
    PartPage,
    find_part_index,
    has_one_part,
    list_blank_extra_parts,
    pack_step,
)
from handlers.scoring.sheets.submitting.shortfall_view import (
    sum_up_shortfalls,
)
from handlers.scoring.wording.item_view import format_answer
from handlers.scoring.wording.proxy_words import describe_entry_on_behalf
from handlers.toolkit.formatting import (
    address_as_comrade,
    cite_item,
    format_deadline,
    period_of,
    quote,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, Status, warn
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
)
from models.criteria.rules.plausibility import is_implausible
from models.reports.queries.papers import SheetPaper
from models.scoring.queries.sheets.evidence import Uses
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, SheetStatus
from models.scoring.rules.stages import Stage
from models.scoring.tables import SheetState
from models.shared.points import ZERO, convert_to_hundredths
from models.shared.topic_names import make_sheet_topic

# -- submission -----------------------------------------------------------------------------------


NOT_USED_TWICE: Uses = {}
MAX_ITEM_BUTTONS = 3
ITEMS_SHOWN = 4
"""How many items a checklist names; the rest are counted."""


def lay_out_sheet(status: SheetStatus, t: Translator) -> Layout:
    """Return the heading of a screen about a whole sheet: period, unit and state."""
    return Layout(
        t("Self-assessment sheet"),
        context=name_sheet(status, t),
        status=_name_state(status, t),
        section=t("Self-assessment"),
    )


def name_sheet(status: SheetStatus, t: Translator) -> Markup:
    """Name a sheet by its period and unit."""
    return t("%(period)s · %(unit)s", period=period_of(status.period, t), unit=status.unit_name)


def _name_state(status: SheetStatus, t: Translator) -> Status:
    if status.state == SheetState.SUBMITTED:
        if status.late_days:
            return Status(t("Submitted late"), "waiting")
        return Status(t("Submitted on time"), "good")
    if status.handed_up_at:
        return Status(t("Awaiting approval"), "waiting")
    if status.state == SheetState.RETURNED or status.handed_back_why:
        return Status(t("Returned for correction"), "bad")
    return Status(t("Not submitted"), "bad" if status.late_days else "waiting")


def make_total_figure(view: SheetDetails, t: Translator) -> Figure:
    """Return the sheet's total as a screen's figure."""
    return Figure(t.points(view.points), t("self-scored points"))


def explain_total(view: SheetDetails, t: Translator) -> Markup:
    """Say what the total leaves out, and which points are still to be computed."""
    totals = view.totals
    to_come = sum((view.items[code].item.highest for code in totals.pending), ZERO)
    return join_lines(
        totals.rescaled_base != totals.base
        and t(
            "Items not assigned are left out: %(base)s/%(assigned)s, converted to %(points)s.",
            base=t.points(totals.base),
            assigned=t.points(totals.assigned_max),
            points=t.points(totals.rescaled_base),
        ),
        totals.pending
        and t.n(
            "Excludes %(count)s item (up to %(max)s points), added once all units are compared.",
            "Excludes %(count)s items (up to %(max)s points), added once all units are compared.",
            len(totals.pending),
            max=t.points(to_come),
        ),
    )


def describe_lateness(status: SheetStatus, t: Translator) -> Markup:
    """Say how late the sheet is and what that costs; empty if it is on time."""
    if not status.late_days:
        return Markup("")
    if not status.late_points:
        return t.n("Late by %(count)s day.", "Late by %(count)s days.", status.late_days)
    return t.n(
        "Late by %(count)s day: %(points)s points are deducted.",
        "Late by %(count)s days: %(points)s points are deducted.",
        status.late_days,
        points=t.points(status.late_points),
    )


def can_ask_for_time(view: SheetDetails) -> bool:
    """Return whether the unit still has to submit, and may ask the head for more time."""
    status = view.status
    period = view.status.period
    is_pending = status.state != SheetState.SUBMITTED and period.stage.is_running
    return is_pending and not view.is_heads_own and not period.of_periods


def list_lateness(view: SheetDetails, t: Translator) -> tuple[Entry, ...]:
    """Return a late draft's row. It leads to asking for more time where that is possible."""
    if not (lateness := describe_lateness(view.status, t)):
        return ()
    if not can_ask_for_time(view):
        # A draft that can no longer be handed in is missing, not late.
        return (Entry(lateness),) if view.status.period.stage is Stage.SCORING else ()
    action = t("⏳ Ask for more time").removeprefix("⏳ ")
    return list_warnings(lateness, action=action, to=pack("extension.ask", view.status.sheet_id))


def describe_receipt(view: SheetDetails, t: Translator) -> Markup:
    """Give the receipt's number, who submitted when, and any lateness; empty for a draft."""
    receipt = view.receipt
    if receipt is None:
        return Markup("")
    return join_lines(
        describe_entry_on_behalf(view, t)
        or t(
            "Submitted at %(when)s by %(who)s",
            when=t.moment(receipt.at),
            who=address_as_comrade(receipt.by, t),
        ),
        t("Receipt: <code>%(receipt)s</code>", receipt=receipt.receipt),
        describe_lateness(view.status, t),
    )


def warn_unproven_items(view: SheetDetails, t: Translator) -> Markup:
    """Name the items that bring no points because their evidence is missing."""
    if not view.list_unproven():
        return NO_WORDS
    return t.n(
        "%(count)s item has no evidence yet and scores no points: %(codes)s",
        "%(count)s items have no evidence yet and score no points: %(codes)s",
        len(view.list_unproven()),
        codes=_join_codes(view.list_unproven(), t),
    )


def _join_codes(states: Sequence[ItemState], t: Translator) -> str:
    codes = [state.item.label for state in states]
    return ", ".join([*codes[:ITEMS_SHOWN], "…"]) if len(codes) > ITEMS_SHOWN else t.joined(codes)


def list_evidence_warnings(
    view: SheetDetails, t: Translator, uses: Uses = NOT_USED_TWICE
) -> list[Entry]:
    """Warn of missing evidence, decisions without a number, and evidence that is used twice."""

    def lead_to_first(states: Sequence[ItemState], label: str, action: str) -> Entry:
        first = states[0]
        if not view.takes_evidence(first.item.code):
            return Entry(label, warns=True)
        row = warn(label, action, pack("evidence.show", view.status.sheet_id, first.number))
        return replace(row, short=t("Evidence for %(code)s", code=cite_item(first.item.label, t)))

    warnings = []
    if unproven := view.list_unproven():
        warnings.append(lead_to_first(unproven, warn_unproven_items(view, t), t("Send")))
    if view.status.editable and (unnamed := view.list_unnamed()):
        label = t(
            "%(codes)s: the decision's number is missing",
            codes=cite_item(_join_codes(unnamed, t), t),
        )
        warnings.append(lead_to_first(unnamed, label, t("Add it")))
    codes = {use.code for other_uses in uses.values() for use in other_uses}
    if reused := [state for code, state in view.items.items() if code in codes]:
        label = t(
            "The same evidence is used more than once (%(codes)s); an achievement counts only "
            "once.",
            codes=_join_codes(reused, t),
        )
        warnings.append(lead_to_first(reused, label, t("View")))
    return warnings


def describe_approval(status: SheetStatus, t: Translator) -> Markup:
    """Say that the sheet waits for the unit's leader, or why the leader has returned it."""
    if status.handed_up_at is not None:
        when = t.moment(status.handed_up_at)
        return t("⏳ Awaiting the unit leader's approval since %(when)s.", when=when)
    if not status.handed_back_why:
        return Markup("")
    return join_lines(t("The unit's leader has returned it:"), quote(status.handed_back_why))


def render_checklist(
    view: SheetDetails,
    now: datetime,
    t: Translator,
    uses: Uses,
    leader: str,
    papers: Sequence[SheetPaper],
) -> Screen:
    """Render the check before submitting: the total, what is amiss, and a row for each paper.

    `uses`: where the unit has used its evidence more than once. `leader`: who approves the sheet
    before it is submitted, if the reader may not do that alone.
    """
    status = view.status
    entries = [
        *list_answer_warnings(view, t),
        *list_evidence_warnings(view, t, uses),
        *_list_additions(view, t),
        *sum_up_shortfalls(view, t),
        *_list_deductions(view, t),
    ]
    layout = replace(
        lay_out_sheet(status, t),
        title=t("Check before submitting"),
        context=period_of(status.period, t),
        due=t("%(done)s/%(all)s items", done=status.answered, all=status.countable),
        figure=make_total_figure(view, t),
        keeps_list=has_one_part(view),
        body=describe_approval(status, t),
        entries=(*list_lateness(view, t), *entries, *list_paper_rows(papers, status, t)),
        footnote=join_lines(
            explain_total(view, t),
            view.totals.over_caps
            and t(
                "Points were capped at the limit: %(codes)s",
                codes=t.joined(view.totals.over_caps),
            ),
            not status.replaces and format_deadline(status.due_at, now, t),
        ),
    )
    if leader and view.totals.answered:
        steps = _offer_approval(view, leader, t)
    else:
        steps = _offer_submission(view, t)
    review = make_secondary_button(t("Review the whole sheet"), "sheet.parts", status.sheet_id)
    if has_one_part(view):
        review = replace(review, to=pack_step(view, PartPage(0)))
    return compose(
        layout,
        (*steps, (review,), make_back_row(t, "sheet.show", status.sheet_id)),
        route=pack("sheet.check", status.sheet_id),
        topic=make_sheet_topic(status.sheet_id),
    )


def list_answer_warnings(view: SheetDetails, t: Translator) -> Iterator[Entry]:
    """Warn of items without an answer, and of answers that look like slips."""
    sheet_id = view.status.sheet_id
    if missing := view.list_missing_items():
        part = pack("sheet.part", sheet_id, find_part_index(view, missing[0].item.code))
        row = warn(warn_missing(view, t), t("View"), part, _join_codes(missing, t))
        yield replace(row, short=t("Unanswered items"))
    if implausible := _describe_implausible(view, t):
        code = next(iter(implausible))
        answers = [*implausible.values()]
        label = t(
            "Unusual, please check: %(answers)s", answers=_join_first(answers, MAX_ITEM_BUTTONS)
        )
        row = warn(
            label,
            t("Change answer"),
            pack("sheet.item", sheet_id, view.items[code].number, *TO_EDIT),
        )
        yield replace(
            row, short=t("Check %(code)s", code=cite_item(view.items[code].item.label, t))
        )


def _list_additions(view: SheetDetails, t: Translator) -> Iterator[Entry]:
    """Yield the row for bonuses and penalties that are not stated."""
    table = view.loaded.table
    sheet_id = view.status.sheet_id
    if blank := list_blank_extra_parts(view):
        is_bonus = table.parts[blank[0]] is table.bonus
        label = t("Bonuses") if is_bonus else t("Penalties")
        yield Entry(
            t("Bonuses, penalties") if len(blank) > 1 else label,
            note=t("not filled in, so counted as none"),
            to=pack("sheet.part", sheet_id, blank[0]),
            action=t("Fill in"),
        )


def _list_deductions(view: SheetDetails, t: Translator) -> Iterator[Entry]:
    """Yield the row for the stated penalties, which lower the total."""
    part = view.loaded.table.deductions
    states = [view.items[item.code] for item in part.items] if part else []
    deducted = {state.item.code: abs(state.points) for state in states if state.points}
    if not deducted:
        return

    named = [f"{code} (−{t.points(points)})" for code, points in deducted.items()]
    index = find_part_index(view, next(iter(deducted)))
    yield Entry(
        t("Penalties"),
        note=_join_first(named, ITEMS_SHOWN),
        to=pack("sheet.part", view.status.sheet_id, index),
    )


def _describe_implausible(view: SheetDetails, t: Translator) -> dict[str, Markup]:
    """Return the stored answers that look like slips, in words, by their items' codes."""
    return {
        code: Markup("{} ({})").format(state.item.label, format_answer(state.item, state.answer, t))
        for code, state in view.items.items()
        if state.answer and is_implausible(state.item, state.answer, state.target)
    }


def _join_first(names: Sequence[str], count: int) -> Markup:
    return Markup("; ").join(names[:count]) + ("; …" if len(names) > count else "")


def warn_missing(view: SheetDetails, t: Translator) -> Markup:
    """Say how many items have no answer; empty if all have one."""
    if not view.totals.missing:
        return Markup()
    return t.n(
        "%(count)s item is unanswered and scores 0.",
        "%(count)s items are unanswered and score 0.",
        len(view.totals.missing),
    )


def offer_signed_copy(view: SheetDetails, t: Translator) -> Button:
    """Offer the unit to attach its signed sheet."""
    return button(t("Attach the signed sheet"), "sheetfiles.show", view.status.sheet_id)


def _offer_submission(view: SheetDetails, t: Translator) -> Rows:
    sheet_id = view.status.sheet_id
    missing = view.list_missing_items()
    shown = convert_to_hundredths(view.points)  # only the total that was shown may be submitted
    if missing:
        label = t("▶️ Complete %(code)s", code=cite_item(missing[0].item.label, t))
        fill = button(label, "sheet.item", sheet_id, missing[0].number, style="primary")
        if not view.totals.answered:  # an empty sheet is refused
            return ((fill,),)
        return (fill,), (button(t("📤 Submit anyway"), "sheet.submit", sheet_id, shown),)
    label = t("📤 Submit %(points)s points", points=t.points(view.points))
    return ((button(label, "sheet.submit", sheet_id, shown, style="primary"),),)


def _offer_approval(view: SheetDetails, leader: str, t: Translator) -> Rows:
    """Offer to send the sheet to the unit's leader, unless it is waiting there unchanged."""
    sheet_id = view.status.sheet_id
    if view.status.handed_up_at is not None:
        return ()
    label = t("📨 To %(leader)s for approval", leader=address_as_comrade(leader, t))
    style = "" if view.list_missing_items() else "primary"
    send = button(label, "approval.hand", sheet_id, convert_to_hundredths(view.points), style=style)
    return ((send,),)


def confirm_withdrawal(view: SheetDetails, t: Translator) -> Screen:
    """Ask before a submitted sheet is withdrawn; the main button keeps it."""
    sheet_id = view.status.sheet_id
    layout = Layout(
        t("Withdraw the sheet to edit it?"),
        context=period_of(view.status.period, t),
        body=t(
            "It will count as not submitted until you submit it again. Please do so before "
            "%(when)s.",
            when=t.moment(view.status.due_at),
        ),
        section=t("Self-assessment"),
    )
    # One row, so that the page keeps both in sight however large the text is.
    row = (
        button(t("◀️ Keep it submitted"), "sheet.show", sheet_id, style="primary"),
        button(t("↩️ Withdraw"), "sheet.withdraw", sheet_id, style="danger"),
    )
    return compose(
        layout, (row,), route=pack("sheet.recall", sheet_id), topic=make_sheet_topic(sheet_id)
    )


def render_withdrawal_letter(status: SheetStatus, t: Translator) -> Screen:
    """Render the letter that tells a unit that a colleague has withdrawn its sheet."""
    layout = Layout(
        t("A colleague has withdrawn your unit's self-assessment"),
        context=name_sheet(status, t),
        body=t("After editing it, submit it again before %(when)s.", when=t.moment(status.due_at)),
    )
    link = button(t("📋 Open the sheet"), "sheet.show", status.sheet_id, style="primary")
    return compose(layout, ((link,),))


# -- returning ------------------------------------------------------------------------------------


def ask_return_reason(view: SheetDetails, t: Translator) -> Screen:
    """Ask the head why the sheet is returned for correction."""
    status = view.status
    layout = Layout(
        t("Return for correction"),
        context=name_sheet(status, t),
        question=t("What should the unit correct or add?"),
        placeholder=t("Reason"),
        footnote=t("The unit will see exactly what you write."),
    )
    return compose(
        layout,
        (make_back_row(t, "board.unit", status.sheet_id),),
        route=pack("board.return", status.sheet_id),
        asks=pack("board.reason", status.sheet_id),
    )


def confirm_returning_sheet(
    view: SheetDetails, why: str, dates: list[datetime], t: Translator
) -> Screen:
    """Read the reason back, and offer new deadlines; pressing one returns the sheet."""
    status = view.status
    layout = Layout(
        t("Return for correction"),
        context=name_sheet(status, t),
        body=join_lines(t("Reason:"), quote(why)),
        question=t("When should the unit resubmit by? Choosing a date returns the sheet."),
    )
    rows = []
    for due_at in dates:
        label = t("↩️ Return, due %(day)s", day=format_deadline_day(due_at, t))
        rows.append((button(label, "board.returned", status.sheet_id, due_at),))
    back = make_back_row(t, "board.unit", status.sheet_id, label=t("◀️ Do not return"))
    return compose(
        layout,
        (*set_button_role("choice", rows), back),
        route=pack("board.reasoned", status.sheet_id),
        asks=pack("board.due", status.sheet_id),
        kept={"why": why},
    )
