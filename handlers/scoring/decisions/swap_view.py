"""The preview of a swap of criteria tables, and the letter about it."""

from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import Screen, blocks, button, lines, to_plain_text
from handlers.words import bold, deadline, period_of, small, whose
from models.scoring.queries.period import PeriodState
from models.scoring.queries.sheet import SheetStatus
from models.scoring.queries.swap import SwapPlan
from models.scoring.tables import SheetState

PER_PAGE = 12


def _heading(period: PeriodState, t: Translator) -> Markup:
    return lines(bold(t("📑 Swap the criteria table")), small(period_of(period, t)))


def ask_for_table(period: PeriodState, t: Translator) -> Screen:
    """There is no other table yet: the way to adopt one."""
    text = t("The period uses the table in force. Send and adopt the right table first, then swap.")
    where = (period.cluster_id, period.year)
    rows = (
        (button(t("📑 Criteria table"), "criteria.show", *where, style="primary"),),
        (button(t("◀️ Back to the board"), "board.show", period.period_id),),
    )
    return Screen(blocks(_heading(period, t), text), rows, pack("swap.show", period.period_id))


def preview_swap(
    period: PeriodState,
    plan: SwapPlan,
    names: Mapping[int, str],
    due_at: datetime,
    page: int,
    t: Translator,
) -> Screen:
    """The new table, what each unit keeps, and every item whose answers are not kept."""
    period_id, swap = period.period_id, plan.swap
    details = [*_list_units(plan, names, t), *_list_losses(plan, t)]
    here = paged(details, page, PER_PAGE, "swap.show", period_id)
    text = blocks(
        _heading(period, t),
        lines(
            t("New table: %(title)s", title=plan.criteria.title),
            t(
                "It has %(new)s items; %(same)s of them match the %(old)s used so far.",
                new=len(swap.new.table.standard_codes),
                same=len(swap.old.table.standard_codes.intersection(swap.matches)),
                old=len(swap.old.table.standard_codes),
            ),
        ),
        _list_warnings(plan, due_at, t),
        lines(*here.rows) or t("No unit has scored anything yet."),
    )
    args = (period_id, plan.fingerprint, due_at)
    rows = (
        *here.turning,
        (button(t("✅ Swap to the new table"), "swap.apply", *args, style="primary"),),
        (button(t("◀️ Not yet"), "board.show", period_id),),
    )
    return Screen(text, rows, here.route)


def _list_warnings(plan: SwapPlan, due_at: datetime, t: Translator) -> Markup:
    going_back = sum(each.goes_back for each in plan.sheets.values())
    return lines(
        going_back
        and t.n(
            "⚠️ %(count)s submitted sheet (↩️) has to be submitted again by %(when)s.",
            "⚠️ %(count)s submitted sheets (↩️) have to be submitted again by %(when)s.",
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


def _say_counts(kept: int, lost: int, t: Translator) -> Markup:
    if not lost:
        return t("all answers kept (%(kept)s)", kept=kept)
    return t("items kept: %(kept)s, not kept: %(lost)s", kept=kept, lost=lost)


def _list_units(plan: SwapPlan, names: Mapping[int, str], t: Translator) -> Iterator[Markup]:
    for each in plan.sheets.values():
        if each.drops_entry:
            yield t(
                "⚠️ %(unit)s: the sheet entered for it is removed; enter it again.",
                unit=names[each.unit_id],
            )
        elif each.kept or each.lost:
            counts = _say_counts(each.kept, len(each.lost), t)
            yield Markup("{} {}: {}").format(
                "↩️" if each.goes_back else "•", names[each.unit_id], counts
            )


def _list_losses(plan: SwapPlan, t: Translator) -> Iterator[Markup]:
    units = Counter(code for each in plan.sheets.values() for code in each.lost)
    for code, item in plan.swap.old.items.items():
        if code in units:
            yield t.n(
                "✖️ Not kept: %(code)s %(name)s (%(count)s unit)",
                "✖️ Not kept: %(code)s %(name)s (%(count)s units)",
                units[code],
                code=code,
                name=to_plain_text(t.pick(item.name_vi, item.name_en)),
            )


def tell_swap(status: SheetStatus, kept: int, lost: int, now: datetime, t: Translator) -> Screen:
    """The letter that tells a unit what it keeps and what it has to do."""
    text = blocks(
        t(
            "%(cluster)s now scores %(period)s by another criteria table.",
            **whose(status.period, t),
        ),
        (kept or lost) and t("The unit's sheet: %(counts)s.", counts=_say_counts(kept, lost, t)),
        status.state == SheetState.SUBMITTED and t("It stays submitted; nothing has to be done."),
        status.state == SheetState.RETURNED and bold(t("Please check it and submit it again.")),
        status.editable and deadline(status.due_at, now, t),
    )
    way = button(t("📋 Open the sheet"), "sheet.show", status.sheet_id, style="primary")
    return Screen(text, ((way,),))
