"""The preview of a swap of criteria tables, and the letter about it."""

from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry, Status
from handlers.paging import select_page
from handlers.route import pack
from handlers.scoring.buttons import make_back_row
from handlers.scoring.layouts import lay_out_news, lay_out_period, list_warnings, name_item
from handlers.screen import Screen, button, compose, join_lines, to_plain_text
from handlers.words import bold, format_deadline
from models.scoring.queries.period import PeriodState
from models.scoring.queries.sheet import SheetStatus
from models.scoring.queries.swap import SwapPlan
from models.scoring.tables import SheetState

PER_PAGE = 12


def ask_for_table(period: PeriodState, t: Translator) -> Screen:
    """Say that there is no other table to swap to, and offer to adopt one."""
    body = t("The period uses the table in force. Send and adopt the right table first, then swap.")
    args = (period.cluster_id, period.year)
    rows = (
        (button(t("📑 Criteria table"), "criteria.show", *args, style="primary"),),
        make_back_row(t("◀️ Back to the board"), "board.show", period.period_id),
    )
    layout = lay_out_period(t("Swap the criteria table"), period, t, body=body)
    return compose(layout, rows, route=pack("swap.show", period.period_id))


def preview_criteria_table_swap(
    period: PeriodState,
    plan: SwapPlan,
    names: Mapping[int, str],
    due_at: datetime,
    page: int,
    t: Translator,
) -> Screen:
    """Show the new table, what each unit keeps, and every item whose answers are lost."""
    period_id, swap = period.period_id, plan.swap
    details = [*_list_units(plan, names, t), *_list_losses(plan, t)]
    listed = select_page(details, page, PER_PAGE, "swap.show", period_id)
    body = join_lines(
        t("New table: %(title)s", title=plan.criteria.title),
        t(
            "It has %(new)s items; %(same)s of them match the %(old)s used so far.",
            new=len(swap.new.table.standard_codes),
            same=len(swap.old.table.standard_codes.intersection(swap.matches)),
            old=len(swap.old.table.standard_codes),
        ),
        not details and t("No unit has scored anything yet."),
    )
    entries = (*_warn_of_losses(plan, due_at, t), *listed.rows)
    args = (period_id, plan.fingerprint, due_at)
    rows = (
        *listed.turning,
        (button(t("✅ Swap to the new table"), "swap.apply", *args, style="primary"),),
        make_back_row(t("◀️ Not yet"), "board.show", period_id),
    )
    layout = lay_out_period(t("Swap the criteria table"), period, t, body=body, entries=entries)
    return compose(layout, rows, route=listed.route)


def _warn_of_losses(plan: SwapPlan, due_at: datetime, t: Translator) -> tuple[Entry, ...]:
    going_back = sum(sheet.goes_back for sheet in plan.sheets.values())
    return list_warnings(
        going_back
        and t.n(
            "%(count)s submitted sheet has to be submitted again by %(when)s.",
            "%(count)s submitted sheets have to be submitted again by %(when)s.",
            going_back,
            when=t.moment(due_at),
        ),
        plan.lost_appraisals
        and t.n(
            "⚠️ %(count)s appraised score is dropped, with its explanations.",
            "⚠️ %(count)s appraised scores are dropped, with their explanations.",
            plan.lost_appraisals,
        ),
        plan.moved_targets
        and t(
            "⚠️ Assigned targets stay with their item codes. Check those of: %(codes)s.",
            codes=to_plain_text(t.joined(plan.moved_targets), 300),
        ),
    )


def _format_counts(kept: int, lost: int, t: Translator) -> Markup:
    if not lost:
        return t("all answers kept (%(kept)s)", kept=kept)
    return t("items kept: %(kept)s, not kept: %(lost)s", kept=kept, lost=lost)


def _list_units(plan: SwapPlan, names: Mapping[int, str], t: Translator) -> Iterator[Entry]:
    for sheet in plan.sheets.values():
        name = names[sheet.unit_id]
        if sheet.drops_entry:
            yield from list_warnings(
                t("%(unit)s: the sheet entered for it is removed; enter it again.", unit=name)
            )
        elif sheet.kept or sheet.lost:
            status = Status(t("submits again"), "waiting") if sheet.goes_back else None
            yield Entry(name, status=status, note=_format_counts(sheet.kept, len(sheet.lost), t))


def _list_losses(plan: SwapPlan, t: Translator) -> Iterator[Entry]:
    units = Counter(code for sheet in plan.sheets.values() for code in sheet.lost)
    for code, item in plan.swap.old.items.items():
        if code in units:
            lost = t.n("not kept for %(count)s unit", "not kept for %(count)s units", units[code])
            yield Entry(name_item(item, t), note=lost)


def tell_criteria_table_swapped(
    status: SheetStatus, kept: int, lost: int, now: datetime, t: Translator
) -> Screen:
    """Tell a unit which answers it keeps, and what it has to do."""
    body = join_lines(
        (kept or lost) and t("The unit's sheet: %(counts)s.", counts=_format_counts(kept, lost, t)),
        status.state == SheetState.SUBMITTED and t("It stays submitted; nothing has to be done."),
        status.state == SheetState.RETURNED and bold(t("Please check it and submit it again.")),
    )
    due = format_deadline(status.due_at, now, t) if status.editable else ""
    layout = lay_out_news(
        t("The period has another criteria table"), status.period, t, due=due, body=body
    )
    to_sheet = button(t("📋 Open the sheet"), "sheet.show", status.sheet_id, style="primary")
    return compose(layout, ((to_sheet,),))
