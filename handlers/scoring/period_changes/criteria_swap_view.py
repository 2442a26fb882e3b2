"""The preview of a swap of criteria tables, and the letter about it."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.criteria.unmatched_view import warn_of_unmatched
from handlers.scoring.layouts import lay_out_news, lay_out_period, list_warnings, name_item
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.formatting import (
    bold,
    cite_item,
    format_deadline,
    format_table_title,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Rows, Screen, button, compose, join_lines, to_plain_text
from models.scoring.queries.criteria_swap import SwapPlan
from models.scoring.queries.period import PeriodState
from models.scoring.queries.sheets.sheet import SheetStatus
from models.scoring.tables import SheetState
from models.shared.refusals import UnknownButton

PER_PAGE = 12
REWORDINGS_PER_PAGE = 4
NAME_SHOWN = 300
UNASKED = "-"
"""In place of the answers about reworded items, before the head has given any."""


@dataclass(frozen=True, slots=True)
class ShownSwap:
    """A planned swap with the arguments of its screens."""

    period: PeriodState
    plan: SwapPlan
    draft_id: int
    """The draft that is adopted with it; 0 for the table in force."""
    same: str

    @property
    def key(self) -> tuple[int, int]:
        """The first arguments of its routes."""
        return self.period.period_id, self.draft_id

    @property
    def back_to(self) -> str:
        """The route that leaves the period as it is."""
        if self.draft_id:
            return pack("criteria.preview", self.draft_id)
        return pack("board.show", self.period.period_id)

    @property
    def loses_by_rewording(self) -> bool:
        """Whether anything was entered or assigned for an item that may only have been reworded."""
        lost = {code for sheet in self.plan.sheets.values() for code in sheet.lost}
        lost.update(self.plan.unmatched.codes)
        return any(old in lost for old, _ in self.plan.rewordings)


def write_positions(positions: Iterable[int]) -> str:
    """Pack positions in a list into a button's argument: a bit for each, in hexadecimal."""
    return f"{sum(1 << position for position in positions):x}"


def read_positions(packed: str) -> set[int]:
    """Unpack what `write_positions` wrote. Raises UnknownButton."""
    if packed == UNASKED:
        return set()
    if not re.fullmatch("[0-9a-f]{1,15}", packed):
        raise UnknownButton
    bits = int(packed, 16)
    return {position for position in range(bits.bit_length()) if bits >> position & 1}


def ask_for_table(period: PeriodState, t: Translator) -> Screen:
    """Say that there is no other table to swap to, and offer to adopt one."""
    body = t("The period uses the table in force. Send and adopt the right table first, then swap.")
    rows = (
        (
            button(
                t("📑 Criteria table"),
                "criteria.show",
                period.cluster_id,
                period.year,
                style="primary",
            ),
        ),
        make_back_row(t, "board.show", period.period_id),
    )
    layout = lay_out_period(t("Swap the criteria table"), period, t, body=body)
    return compose(layout, rows, route=pack("swap.show", period.period_id))


def _compare_wording(swap: ShownSwap, position: int, t: Translator) -> tuple[Entry, Entry]:
    old_code, new_code = swap.plan.rewordings[position]
    old, new = swap.plan.swap.old.items[old_code], swap.plan.swap.new.items[new_code]
    before, after = (to_plain_text(t.pick(x.name_vi, x.name_en), NAME_SHOWN) for x in (old, new))
    return (
        Entry(t("Before: %(name)s", name=before), heading=t("Item %(code)s", code=new.label)),
        Entry(t("Now: %(name)s", name=after)),
    )


def _ask_if_same(
    swap: ShownSwap, positions: Iterable[int], answers: tuple[str, str], t: Translator
) -> tuple[Layout, Rows]:
    """Return the question about these items, and its buttons to the routes of yes and no."""
    layout = Layout(
        t("Is it still the same criterion?"),
        entries=tuple(row for position in positions for row in _compare_wording(swap, position, t)),
        footnote=t("If only the words changed, the units keep their answers and submitted sheets."),
        section=t("Swap the criteria table"),
    )
    labels = (t("The same, in other words"), t("A new one: score it again"))
    choices = zip(labels, answers, strict=True)
    return layout, tuple(
        (Button(to_plain_text(label), to, role="choice"),) for label, to in choices
    )


def ask_about_rewordings(swap: ShownSwap, page: int, t: Translator) -> Screen:
    """Ask whether the items with other words are the same criteria; one answer may do for all."""
    positions = range(len(swap.plan.rewordings))
    listed = select_page(positions, page, REWORDINGS_PER_PAGE, "swap.plan", *swap.key, UNASKED)
    yes, no = (
        pack("swap.plan", *swap.key, write_positions(same_positions))
        for same_positions in (positions, ())
    )
    layout, rows = _ask_if_same(swap, listed.rows, (yes, no), t)
    if len(positions) > 1:
        context = t("Items with other words: %(count)s", count=len(positions))
        layout = replace(layout, context=context)
        item_by_item_button = button(
            t("Choose for each item"), "swap.one", *swap.key, 0, 0, role="link"
        )
        rows = (*listed.turning, *rows, (item_by_item_button,))
    back = Button(to_plain_text(t("◀️ Not yet")), swap.back_to, role="back")
    return compose(layout, (*rows, (back,)), route=listed.route, is_dialog=True)


def ask_about_rewording(swap: ShownSwap, position: int, t: Translator) -> Screen:
    """Ask about one item; either answer leads to the next."""
    earlier = read_positions(swap.same) - {position}
    yes, no = (
        pack("swap.one", *swap.key, write_positions(same), position + 1)
        for same in ({*earlier, position}, earlier)
    )
    layout, rows = _ask_if_same(swap, [position], (yes, no), t)
    return compose(
        replace(layout, context=f"{position + 1}/{len(swap.plan.rewordings)}"),
        (*rows, make_back_row(t, "swap.plan", *swap.key, UNASKED)),
        route=pack("swap.one", *swap.key, swap.same, position),
        is_dialog=True,
    )


def preview_criteria_table_swap(
    period: PeriodState,
    plan: SwapPlan,
    names: Mapping[int, str],
    due_at: datetime,
    page: int,
    t: Translator,
    *,
    draft_id: int,
    same: str,
    doubts: Sequence[tuple[str, str]],
) -> Screen:
    """Show what each unit keeps, and every item whose answers are lost.

    `doubts` are warnings about a draft, each with the route at which it is settled.
    """
    swap = ShownSwap(period, plan, draft_id, same)
    old, new = plan.swap.old.table, plan.swap.new.table
    details = [*_list_units(plan, names, t), *_list_losses(plan, t)]
    listed = select_page(details, page, PER_PAGE, "swap.plan", *swap.key, swap.same)
    warnings = (
        row for doubt, to in doubts for row in list_warnings(doubt, action=t("View"), to=to)
    )
    adoption_note = (
        t("Please adopt it only when the members have agreed to it.") if swap.draft_id else ""
    )
    correction = Correction(
        section=t("Swap the criteria table"),
        change=t("New table: %(title)s", title=format_table_title(plan.criteria.title, t)),
        consequences=[
            *warnings,
            *_warn_of_losses(plan, due_at, t),
            *_list_new_maxima(plan, t),
            t("This version is adopted, and the units are told") if swap.draft_id else None,
            *(listed.rows or [Entry(t("No unit has scored anything yet."))]),
        ],
        stays=adoption_note,
        context=join_lines(
            period_of(swap.period, t),
            t(
                "It has %(new)s items; %(same)s of them match the %(old)s used so far.",
                new=len(new.standard_codes),
                same=len(old.standard_codes.intersection(plan.swap.matches)),
                old=len(old.standard_codes),
            ),
        ),
    )
    label = t("✅ Swap to the new table")
    checked = plan.fingerprint
    confirm = (
        button(label, "swap.adopt", *swap.key, plan.criteria.stamp, checked, swap.same)
        if swap.draft_id
        else button(label, "swap.apply", swap.period.period_id, checked, due_at, swap.same)
    )
    return preview_correction(
        correction, confirm, swap.back_to, t, other_rows=listed.turning, route=listed.route
    )


def _list_new_maxima(plan: SwapPlan, t: Translator) -> list[Entry]:
    pairs = (
        (plan.swap.old.items[old], plan.swap.new.items[new])
        for old, new in plan.swap.matches.items()
    )
    return [
        Entry(
            t("Maximum of %(code)s", code=cite_item(new.label, t)),
            f"{t.points(old.max)} → {t.points(new.max)}",
        )
        for old, new in pairs
        if old.max != new.max
    ][:REWORDINGS_PER_PAGE]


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
        *warn_of_unmatched(plan.unmatched, t),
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


def render_table_swapped_letter(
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
