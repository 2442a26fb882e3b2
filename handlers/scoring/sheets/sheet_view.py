"""The sheet: its overview, downloads and notes."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from markupsafe import Markup

from handlers.scoring.buttons import (
    lead_with_primary,
    list_appraisal_buttons,
    make_secondary_button,
    set_button_role,
)
from handlers.scoring.sheets.answer_confirmation_view import explain_how_answer_was_read
from handlers.scoring.sheets.importing.pasting.paste_view import offer_pasting
from handlers.scoring.sheets.next_step import (
    find_first_step,
)
from handlers.scoring.sheets.part_view import offer_step
from handlers.scoring.sheets.submitting.receipt_view import lay_out_receipt, offer_missing_papers
from handlers.scoring.sheets.submitting.submission_view import (
    can_ask_for_time,
    describe_approval,
    explain_total,
    lay_out_sheet,
    list_evidence_warnings,
    list_lateness,
    offer_signed_copy,
)
from handlers.scoring.wording.item_view import lay_out_item, list_note_lines
from handlers.scoring.wording.proxy_words import offer_files
from handlers.toolkit.formatting import format_deadline, format_standard_points, part_name, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from models.criteria.rules.plausibility import Doubt
from models.criteria.rules.table import Group
from models.reports.queries.papers import SheetPaper
from models.scoring.queries.appraisal_overview import AppraisalSummary
from models.scoring.queries.sheets.sheet import Loss, SheetDetails
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import SheetState
from models.shared.topic_names import make_sheet_topic


def render_sheet(
    view: SheetDetails,
    now: datetime,
    t: Translator,
    told: AppraisalSummary | None = None,
    untold: int = 0,
    *,
    takes_tables: bool = True,
    papers: Sequence[SheetPaper] = (),
    is_uncorrected: bool = False,
) -> Screen:
    """Render the sheet's overview: its state, its parts and the next step.

    `told` is the appraisal that the unit has been notified of, if any. `untold` counts the year's
    goals whose progress the unit has yet to report; they fill in items of the sheet. A submitted
    sheet is shown as its receipt, which names the `papers` that are missing. One that
    `is_uncorrected` since its return leads to its items.
    """
    status = view.status
    steps = (
        *(list_appraisal_buttons(told, t) if told else ()),
        *_offer_main_steps(view, t, is_uncorrected=is_uncorrected),
        *_offer_proxy_steps(view, t),
        *_offer_goals(view, untold, t),
    )
    layout = (
        lay_out_receipt(view, papers, t)
        if status.state == SheetState.SUBMITTED
        else _lay_out_overview(view, now, t, takes_tables=takes_tables)
    )
    return compose(
        layout,
        (
            *lead_with_primary(steps),
            *_offer_secondary(view, now, offer_missing_papers(view, papers, t), t),
            make_home_row(t),
        ),
        route=pack("sheet.show", status.sheet_id),
        topic=make_sheet_topic(status.sheet_id),
        asks=pack("sheet.typed", status.sheet_id) if status.editable else "",
        takes=pack("workbook.take", status.sheet_id) if status.editable and takes_tables else "",
        page=PageParts(
            grid=pack("grid.sheet", status.sheet_id), grid_is_optional=not status.editable
        ),
    )


def _lay_out_overview(
    view: SheetDetails, now: datetime, t: Translator, *, takes_tables: bool
) -> Layout:
    status = view.status
    return replace(
        lay_out_sheet(status, t),
        due=t("Total: %(points)s points", points=t.points(view.points)),
        body=_describe_draft(view, t),
        entries=(
            *list_lateness(view, t),
            *list_evidence_warnings(view, t),
            *_list_part_entries(view, t),
        ),
        footnote=join_lines(
            t("%(done)s/%(all)s items", done=status.answered, all=status.countable)
            + ("" if status.replaces else " · " + format_deadline(status.due_at, now, t)),
            explain_total(view, t),
            offer_pasting(view, t, takes_files=takes_tables),
        ),
    )


def list_parts(view: SheetDetails, t: Translator) -> Screen:
    """List the sheet's parts with their points; each row opens its items."""
    sheet_id = view.status.sheet_id
    layout = replace(
        lay_out_sheet(view.status, t),
        due=t("Total: %(points)s points", points=t.points(view.points)),
        entries=_list_part_entries(view, t),
        footnote=explain_total(view, t),
    )
    back = "sheet.check" if view.status.editable else "sheet.show"
    return compose(
        layout,
        (make_back_row(t, back, sheet_id, label=t("◀️ Back")),),
        route=pack("sheet.parts", sheet_id),
        topic=make_sheet_topic(sheet_id),
    )


def _list_part_entries(view: SheetDetails, t: Translator) -> tuple[Entry, ...]:
    return tuple(
        replace(
            make_part_entry(view, part, t),
            to="" if part.code in view.items else pack("sheet.part", view.status.sheet_id, index),
        )
        for index, part in enumerate(view.loaded.table.parts)
    )


def make_part_entry(view: SheetDetails, part: Group, t: Translator) -> Entry:
    """Return a part as a row with its points, and how many of its items are answered."""
    table = view.loaded.table
    points = t.points(view.totals.by_part[part.code])
    note = NO_WORDS
    if part in (table.bonus, table.deductions):
        sign = "+" if part is table.bonus else "−"
        value = sign + points if view.totals.by_part[part.code] else points
    else:
        value = f"{points}/{format_standard_points(part, t)}"
        items = view.list_in_part(part.code)
        if part.code not in view.items:
            missing = sum(state.item.code in view.totals.missing for state in items)
            note = t("%(done)s/%(all)s items", done=len(items) - missing, all=len(items))
    short = t("Part %(code)s", code=part.label)
    name = part_name(part, table, t)
    return Entry(name if part.code == WHOLE else f"{short}. {name}", value, note=note, short=short)


def render_collapsed_part_points(view: SheetDetails, t: Translator) -> Details | None:
    """Fold the points of each part; None where only a total is known."""
    parts = [
        summarize_part(view, part, t) for part in view.loaded.table.parts if part.code != WHOLE
    ]
    return Details(t("By part"), join_lines(*parts)) if parts else None


def _describe_draft(view: SheetDetails, t: Translator) -> Markup:
    status = view.status
    return join_lines(
        status.replaces
        and t(
            "✍️ The sheet entered by %(name)s counts until you submit this one.",
            name=status.replaces.by,
        ),
        status.returned_why
        and join_lines(
            t("The head of the cluster has returned the sheet. Reason:"),
            quote(status.returned_why),
        ),
        describe_approval(status, t),
        not status.editable and t("Submissions have closed."),
    )


def summarize_part(view: SheetDetails, part: Group, t: Translator) -> Markup:
    """Summarize a part in one line: how many of its items are answered, and its points."""
    items = view.list_in_part(part.code)
    done = sum(item.complete for item in items)
    points = t.points(view.totals.by_part[part.code])
    name = part_name(part, view.loaded.table, t)
    if part in (view.loaded.table.bonus, view.loaded.table.deductions):
        sign = "+" if part is view.loaded.table.bonus else "−"
        return t(
            "<b>%(code)s.</b> %(name)s: %(sign)s%(points)s",
            code=part.label,
            name=name,
            sign=sign,
            points=points,
        )
    if part.code in view.items:  # only its total is known
        return Markup("<b>{}.</b> {}: {}/{}").format(
            part.label, name, points, format_standard_points(part, t)
        )
    return t(
        "<b>%(code)s.</b> %(name)s: %(done)s/%(all)s items, %(points)s/%(max)s points",
        code=part.label,
        name=name,
        done=done,
        all=len(items),
        points=points,
        max=format_standard_points(part, t),
    )


def _offer_main_steps(view: SheetDetails, t: Translator, *, is_uncorrected: bool) -> Rows:
    status = view.status
    if not status.editable:
        return ()
    check = button(t("📤 Check and submit"), "sheet.check", status.sheet_id)
    if is_uncorrected and not view.list_missing_items():
        correct = button(t("✏️ Correct the sheet"), "sheet.part", status.sheet_id, 0)
        return ((replace(correct, style="primary"),), (check,))
    if not view.list_missing_items():
        return ((replace(check, style="primary"),),)
    return ((replace(offer_step(view, find_first_step(view), t), style="primary"),), (check,))


def _offer_proxy_steps(view: SheetDetails, t: Translator) -> Rows:
    """Offer to confirm or replace a sheet that was entered on the unit's behalf."""
    status = view.status
    proxy = view.status.proxy
    buttons = []
    if status.replaces:
        buttons.append(button(t("Back to the entered sheet"), "proxy.keep", status.sheet_id))
    if proxy and not proxy.confirmed_by and not status.period.stage.is_fixed:
        buttons.append(
            button(
                t("✅ Confirm these points"),
                "proxy.confirm",
                status.sheet_id,
                proxy.number,
                style="primary",
            )
        )
    if proxy and status.replaceable:
        buttons.append(button(t("✏️ Replace it with our own"), "proxy.replace", status.sheet_id))
    return split_into_rows(buttons, 1)


def _offer_attaching(view: SheetDetails, t: Translator) -> Rows:
    if view.files or view.receipt is None or view.status.period.stage.is_fixed:
        return offer_files(view, t)
    return ((offer_signed_copy(view, t),),)


def _offer_extension(view: SheetDetails, now: datetime, t: Translator) -> Rows:
    """Offer to ask for more time, from a week before the deadline on."""
    status = view.status
    if not can_ask_for_time(view) or status.due_at - now > timedelta(weeks=1):
        return ()
    return ((button(t("⏳ Ask for more time"), "extension.ask", status.sheet_id),),)


def _offer_goals(view: SheetDetails, unreported: int, t: Translator) -> Rows:
    if not unreported:
        return ()
    period = view.status.period
    label = t("🎯 Targets (%(count)s to tell)", count=unreported)
    return ((button(label, "goal.list", period.cluster_id, period.year, view.status.unit_id),),)


def _offer_secondary(
    view: SheetDetails, now: datetime, missing_papers: Rows, t: Translator
) -> Rows:
    """Offer files and withdrawing; on a receipt, first the buttons for the `missing` papers."""
    sheet_id = view.status.sheet_id
    asked = {paper.to for row in missing_papers for paper in row}
    links = [
        link
        for row in (*_offer_attaching(view, t), *_offer_extension(view, now, t))
        for link in row
        if link.to not in asked
    ]
    downloads = t("Other formats") if view.receipt else t("Downloads")
    links.append(button(downloads, "sheet.downloads", sheet_id))
    if view.status.withdrawable:
        links.append(button(t("↩️ Withdraw to edit"), "sheet.recall", sheet_id))
    if not view.receipt:
        return set_button_role("link", split_into_rows(links, 2))
    review = button(t("Review the whole sheet"), "sheet.parts", sheet_id)
    paper = button(t("Download as PDF"), "sheet.paper", sheet_id)
    return (
        *missing_papers,
        (paper,),
        *set_button_role("menu", split_into_rows([review, *links], 2)),
    )


def list_downloads(view: SheetDetails, t: Translator) -> Screen:
    """Offer the sheet in each format, and the criteria table."""
    status = view.status
    sheet_id = view.status.sheet_id
    files = (
        button(t("📄 Excel file"), "workbook.get", sheet_id),
        button("📄 PDF", "sheet.paper", sheet_id),
        button(t("🖼 Picture"), "sheet.picture", sheet_id),
    )
    table = button(t("📑 Criteria table"), "criteria.table", status.period.cluster_id)
    return compose(
        replace(lay_out_sheet(status, t), section=t("Downloads")),
        (
            *set_button_role("menu", (files, [table])),
            make_back_row(t, "sheet.show", sheet_id, label=t("📋 Sheet")),
        ),
        route=pack("sheet.downloads", sheet_id),
        takes=pack("workbook.take", sheet_id) if status.editable else "",
        topic=make_sheet_topic(sheet_id),
    )


LOSSES_SHOWN = 60


def confirm_doubtful_answers(
    view: SheetDetails, lost: Sequence[Loss], doubts: Mapping[str, Doubt], typed: str, t: Translator
) -> Screen:
    """Read back typed lines that are implausible or would take points from answered items."""
    sheet_id = view.status.sheet_id
    warnings = []
    for code, doubt in doubts.items():
        reading = explain_how_answer_was_read(view.items[code], doubt, t)
        warnings.append(Entry(view.items[code].item.label, t("read as %(answer)s", answer=reading)))
    for loss in lost:
        change = t(
            "%(before)s → %(after)s points",
            before=t.points(loss.before),
            after=t.points(loss.after),
        )
        warnings.append(Entry(view.items[loss.code].item.label, change))
    more = len(warnings) - LOSSES_SHOWN
    layout = Layout(
        t("Please check these answers") if doubts else t("This lowers the points"),
        status=Status(t("Not saved yet"), "waiting"),
        entries=tuple(warnings[:LOSSES_SHOWN]),
        footnote=t("… and %(more)s more", more=more) if more > 0 else "",
        question=t("Is this right?"),
        section=t("Self-assessment"),
    )
    keep = button(t("◀️ No, leave it as it is"), "sheet.show", sheet_id, style="primary")
    return compose(
        layout,
        ((keep,), (button(t("Yes, save it"), "sheet.sure", sheet_id),)),
        route=pack("sheet.again", sheet_id),
        kept={"typed": typed},
    )


def ask_note(view: SheetDetails, code: str, t: Translator) -> Screen:
    """Ask for an item's note, and offer to remove the one it has."""
    state = view.items[code]
    sheet_id = view.status.sheet_id
    layout = replace(
        lay_out_item(view, state, t, *list_note_lines(state, t)),
        kind="question",
        question=t("What note would you like to add?"),
        placeholder=t("Up to 1000 characters"),
    )
    remove = make_secondary_button(t("Remove the note"), "sheet.unnote", sheet_id, state.number)
    back = make_back_row(t, "sheet.item", sheet_id, state.number)
    takes = (
        pack("evidence.take", sheet_id, state.number)
        if view.takes_evidence(state.item.code)
        else ""
    )
    return compose(
        layout,
        ((remove,), back) if state.note else (back,),
        route=pack("sheet.note", sheet_id, state.number),
        topic=make_sheet_topic(sheet_id),
        asks=pack("sheet.noted", sheet_id, state.number),
        takes=takes,
    )
