"""The screens that explain a sheet's Excel workbook and preview what an upload would change."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.sheet_workbook.reading import WorkbookChange
from handlers.scoring.sheets.importing.filled_table_view import (
    name_column,
    say_points_rounded,
    say_what_is_left_out,
    warn_of_other_unit,
)
from handlers.scoring.sheets.importing.pasting.kept_paste import KeptPaste
from handlers.scoring.sheets.importing.pasting.paste_view import (
    count_read_items,
    name_open_extras,
    name_open_items,
    name_staying_answers,
)
from handlers.scoring.sheets.submitting.submission_view import name_sheet
from handlers.scoring.wording.item_points import format_item_points, format_out_of
from handlers.scoring.wording.item_view import (
    format_resulting_points,
    format_signed_answer,
)
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.kinds import ADDED
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import SheetDetails
from models.shared.topic_names import make_sheet_topic

LINES_PER_PAGE = 12
"""Lines of a preview on one screen: the longest still fit a message."""
_POINTS_PER_LINE = 6
MAX_TEXT_LENGTH = 60
"""Characters of an answer or a note in a preview."""


@dataclass(frozen=True, slots=True)
class CellFault:
    """An invalid cell: its address, its item's code and the reason."""

    cell: str
    code: str
    why: str


@dataclass(frozen=True, slots=True)
class Preview:
    """What a workbook would change in the sheet with this stamp, and its invalid cells."""

    checksum: str
    changes: tuple[WorkbookChange, ...]
    faults: tuple[CellFault, ...]
    both: tuple[WorkbookChange, ...]
    """Changes to items that were also changed in the sheet after the workbook was made."""
    total: str
    """The sheet's total once a filled table is saved; empty for our own workbook."""
    heading: str
    """That of the filled table's column."""
    unread: tuple[str, ...]
    """The items for which the filled table gives no points."""
    other_unit: str
    """The unit that the file names, if that is not the sheet's."""
    unread_columns: tuple[str, ...]
    """The headings of the filled table's columns from which nothing is taken."""
    lost_notes: tuple[str, ...]
    """Its items or rows whose explanation is not taken."""
    is_rounded: bool
    """It has points with more than two decimals."""
    paste: KeptPaste | None
    """It was pasted, and is no file."""
    adds_up: bool
    """The answers that the sheet will have add up to the total that the table states."""
    corrected: tuple[str, ...]
    """The items whose typed answer has replaced the table's."""


def render_instructions(view: SheetDetails, t: Translator) -> Screen:
    """Explain how the workbook is filled in and sent back; a file sent to this screen is read."""
    status = view.status
    instruction = (
        t("Fill in the yellow cells, save, and send the file here. You see the changes first.")
        if status.editable
        else t("📄 The workbook is a copy: the sheet cannot be changed at present.")
    )
    layout = Layout(
        t("Fill in the sheet in Excel"),
        context=name_sheet(status, t),
        body=instruction,
        file_buttons="file" if status.editable else "",
        section=t("Self-assessment"),
    )
    fetch = make_secondary_button(t("📄 Send the workbook"), "workbook.get", status.sheet_id)
    return compose(
        layout,
        ((fetch,), make_back_row(t, "sheet.show", view.status.sheet_id)),
        route=pack("workbook.show", status.sheet_id),
        topic=make_sheet_topic(status.sheet_id),
        takes=pack_upload_route(view),
    )


def pack_upload_route(view: SheetDetails) -> str:
    """Return the route that receives a workbook; empty if the sheet cannot be changed."""
    return pack("workbook.take", view.status.sheet_id) if view.status.editable else ""


def format_caption(t: Translator) -> Markup:
    """Return the caption that is sent with the workbook."""
    return t("Please fill in the yellow cells, save, and send the file back here.")


def render_preview(
    view: SheetDetails, preview: Preview, page: int, t: Translator, *, has_grid: bool = False
) -> Screen:
    """List the invalid cells and the changes, a page at a time, with buttons to apply them.

    Above the file's grid, only notes and the changes that overwrite an answer are listed.
    """
    status = view.status
    listed = [
        change
        for change in preview.changes
        if not (preview.total and _gives_full_points(view, change))
    ]
    full = len(preview.changes) - len(listed)
    listed = [change for change in listed if change.old or not has_grid]
    if preview.paste:
        entries = _list_pasted_changes(view, preview, listed, t)
    else:
        entries = [*_list_errors(view, preview.faults, t), *_list_changes(view, listed, t)]
    shown = {change.code for change in listed}
    entries += _list_notes(
        view, [change for change in preview.changes if change.code not in shown], t
    )
    entries += _list_conflicts(view, preview, t)
    if not preview.paste:  # a paste names them in one line, since it is often only a part
        entries += _list_unchanged(view, preview, t)
    current_page = select_page(entries, page, LINES_PER_PAGE, "workbook.preview", status.sheet_id)
    pages = current_page.last + 1
    invalid = _count_invalid_cells(preview)
    preview_status = (
        Status(t.n("%(count)s cell is wrong", "%(count)s cells are wrong", invalid), "bad")
        if invalid
        else Status(t("Not saved yet"), "waiting")
    )
    page_number = (
        t("Page %(page)s of %(pages)s", page=current_page.number + 1, pages=pages)
        if pages > 1
        else ""
    )
    layout = Layout(
        t.n("%(count)s item would change", "%(count)s items would change", len(preview.changes)),
        context=name_sheet(status, t),
        status=preview_status,
        figure=Figure(preview.total, t("self-scored points")) if preview.total else None,
        body=join_lines(
            preview.other_unit and warn_of_other_unit(preview.other_unit, status.unit_name, t),
            name_column(preview.heading, t),
            preview.is_rounded and say_points_rounded(t),
            say_what_is_left_out(preview.unread_columns, preview.lost_notes, t),
            full
            and t.n("%(count)s item has full points.", "%(count)s items have full points.", full),
            invalid
            and t("Please mend these cells and send the file again; nothing has been saved yet."),
        ),
        entries=tuple(current_page.rows),
        footnote=page_number,
        file_buttons="file" if invalid else "",
        section=t("Self-assessment"),
    )
    if preview.paste:
        title = count_read_items(view.loaded.table, preview.unread, t)
        layout = replace(layout, title=title, body=_describe_paste(view, preview, preview.paste, t))
        if len(preview.unread) == len(view.items):
            layout = replace(layout, figure=None)
        elif not (preview.changes or invalid):
            layout = replace(layout, status=None)
    rows = (
        *_offer_applying(view, preview, t),
        *current_page.turning,
        make_back_row(t, "sheet.show", view.status.sheet_id),
    )
    return compose(
        layout,
        rows,
        route=current_page.route,
        topic=make_sheet_topic(status.sheet_id),
        takes=pack_upload_route(view),
    )


def _describe_paste(
    view: SheetDetails, preview: Preview, paste: KeptPaste, t: Translator
) -> Markup:
    """Say what a pasted table lacks, and which of its figures no total vouches for."""
    doubted = set(paste.cut_codes).difference(preview.unread, preview.corrected)
    cut = [change for change in preview.changes if change.code in doubted and not preview.adds_up]
    is_read = len(preview.unread) < len(view.items)
    return join_lines(
        preview.other_unit and warn_of_other_unit(preview.other_unit, view.status.unit_name, t),
        preview.adds_up and t("The points match the table's total."),
        is_read and not preview.changes and t("The sheet has these points already."),
        name_open_items(view, preview.unread, paste, t),
        is_read and name_staying_answers(view, preview.unread, t),
        is_read and name_open_extras(view, preview.unread, t),
        bool(cut)
        and t("⚠️ Please check where a message ends: %(items)s.", items=_list_points(view, cut, t)),
        preview.is_rounded and say_points_rounded(t),
        paste.has_remarks and t("Only the points were taken, not the words beside them."),
        say_what_is_left_out(preview.unread_columns, preview.lost_notes, t),
    )


def _list_pasted_changes(
    view: SheetDetails, preview: Preview, changes: Sequence[WorkbookChange], t: Translator
) -> list[Entry]:
    """List the warnings and changes. New points share a line, since each piece repeats them."""
    table = view.loaded.table
    missing = set(preview.unread).intersection(view.totals.missing)
    unfinished = {part.code for part in table.sections if not part.codes.isdisjoint(missing)}
    entries = _list_errors(
        view, [fault for fault in preview.faults if fault.code not in unfinished], t
    )
    plain = table.standard_codes.difference(preview.corrected, preview.unread)
    new = [change for change in changes if change.code in plain and not change.old]
    for start in range(0, len(new), _POINTS_PER_LINE):
        points = _list_points(view, new[start : start + _POINTS_PER_LINE], t)
        entries.append(
            Entry(
                points, heading="" if start else t("Items that differ from their standard points")
            )
        )
    others = [change for change in changes if change.code not in plain or change.old]
    return [*entries, *_list_changes(view, others, t), *_list_notes(view, new, t)]


def _list_points(view: SheetDetails, changes: Sequence[WorkbookChange], t: Translator) -> str:
    """Write changes as “I.1 (8/10), I.2 (4.5/8)”."""
    texts = []
    for change in changes:
        item = view.items[change.code].item
        points = compute_item_points(item, change.new).points if change.new else None
        if points is None or (change.new and change.new.not_assigned):
            texts.append(f"{item.label} ({_shorten_answer(item, change.new, t)})")
        else:
            texts.append(f"{item.label} ({format_out_of(item, points, t)})")
    return ", ".join(texts)


def _gives_full_points(view: SheetDetails, change: WorkbookChange) -> bool:
    """Return whether the change gives an unanswered item full points, and so needs no check."""
    state = view.items[change.code]
    if change.old is not None or change.new is None or state.item.kind in ADDED:
        return False
    working = compute_item_points(state.item, change.new, assigned_target=state.target)
    return working.points == state.item.max


def _count_invalid_cells(preview: Preview) -> int:
    """Count the cells to fix. A missing row is not one: it leaves the sheet as it is."""
    return sum(bool(error.cell) for error in preview.faults)


def _list_errors(view: SheetDetails, faults: Sequence[CellFault], t: Translator) -> list[Entry]:
    entries = []
    for error in faults:
        item = view.loaded.table.get_label(error.code)
        label = (
            t("Cell %(cell)s (%(code)s): %(why)s", cell=error.cell, code=item, why=error.why)
            if error.cell
            else f"{item}: {error.why}"
        )
        entries.append(Entry(label, warns=True))
    return entries


def _list_conflicts(view: SheetDetails, preview: Preview, t: Translator) -> list[Entry]:
    """List the items changed on both sides; the sheet wins unless the person chooses the file."""
    entries = _list_changes(view, preview.both, t)
    heading = t("Changed in the sheet as well, after this file was fetched (sheet → file)")
    return [replace(entry, heading=heading) for entry in entries[:1]] + entries[1:]


def _list_unchanged(view: SheetDetails, preview: Preview, t: Translator) -> list[Entry]:
    """List the saved answers that stay, because the file has nothing in their place."""
    return [
        Entry(
            t(
                "%(code)s keeps its %(points)s points.",
                code=cite_item(state.item.label, t),
                points=format_item_points(state.item, state.points, t),
            )
        )
        for code, state in view.items.items()
        if code in preview.unread and state.answer and state.points is not None
    ]


def _list_changes(
    view: SheetDetails, changes: Sequence[WorkbookChange], t: Translator
) -> list[Entry]:
    entries = []
    for change in changes:
        item = view.items[change.code].item
        if change.old != change.new:
            old, new = (_shorten_answer(item, answer, t) for answer in (change.old, change.new))
            name = to_plain_text(t.pick(item.name_vi, item.name_en), MAX_TEXT_LENGTH)
            target = view.items[item.code].target
            days = view.status.late_days
            points = (
                format_resulting_points(item, change.new, target, t, days) if change.new else ""
            )
            entries.append(
                Entry(Markup("{}: {} → <b>{}</b>").format(item.label, old, new), points, note=name)
            )
        entries += _list_notes(view, [change], t)
    return entries


def _list_notes(
    view: SheetDetails, changes: Sequence[WorkbookChange], t: Translator
) -> list[Entry]:
    entries = []
    for change in changes:
        if change.note_old != change.note_new:
            note = to_plain_text(change.note_new, MAX_TEXT_LENGTH) or t("(removed)")
            label = view.items[change.code].item.label
            entries.append(Entry(t("%(code)s, note: %(note)s", code=label, note=note)))
    return entries


def _shorten_answer(item: Item, answer: Answer | None, t: Translator) -> str:
    text = t("no answer") if answer is None else format_signed_answer(item, answer, t)
    return to_plain_text(text, MAX_TEXT_LENGTH)


def _offer_applying(view: SheetDetails, preview: Preview, t: Translator) -> Rows:
    count = len(preview.changes)
    total = len(preview.changes) + len(preview.both)
    args = (view.status.sheet_id, preview.checksum)
    rows: list[tuple[Button, ...]] = []
    if count:
        label = (
            t.n("✅ Take the %(count)s right one", "✅ Take the %(count)s right ones", count)
            if _count_invalid_cells(preview)
            else t.n("✅ Take %(count)s change", "✅ Take %(count)s changes", count)
        )
        if preview.paste:
            label = t.n("✅ Save %(count)s item", "✅ Save %(count)s items", count)
        style = "" if _count_invalid_cells(preview) or preview.other_unit else "primary"
        rows.append((button(label, "workbook.apply", *args, style=style),))
    if preview.both:
        label = t.n(
            "Go by the file for %(count)s item", "Go by the file for all %(count)s items", total
        )
        rows.append((button(label, "workbook.apply", *args, "all"),))
    return tuple(rows)
