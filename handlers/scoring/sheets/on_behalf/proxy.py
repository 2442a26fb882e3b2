"""The head or secretary enters a sheet on a unit's behalf; the unit confirms or replaces it."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from handlers.criteria.sheetbook.file import OpenedWorkbook
from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from handlers.scoring.sheet_workbook.book import build_sheet_workbook, name_sheet_workbook
from handlers.scoring.sheet_workbook.reading import compare_workbook
from handlers.scoring.sheets import sheet
from handlers.scoring.sheets.importing.filled_grid import (
    add_file,
    correct_file,
    find_sent_file,
    get_kept_file,
    keep_file,
)
from handlers.scoring.sheets.importing.filled_table import find_workbook, read_filled_table
from handlers.scoring.sheets.importing.pasting.coded_rows import (
    check_own_heading,
    find_coded_answers,
)
from handlers.scoring.sheets.loading import find_meant_item
from handlers.scoring.sheets.on_behalf import proxy_view as view
from handlers.scoring.sheets.on_behalf.proxy_draft import ProxyDraft, split_typed_points
from handlers.scoring.sheets.on_behalf.proxy_paste import read_paste_for_unit
from handlers.scoring.sheets.submitting.last_sheet import say_entry_was_last
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.screen import File, Screen, join_lines
from handlers.toolkit.turn import Turn
from models.criteria.rules.table import CriteriaTable
from models.people.access import Right, get_seat
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.sheets import proxy as act
from models.scoring.actions.sheets.sheet_files import FILES_AT_MOST
from models.scoring.queries.progress_board import load_board
from models.scoring.queries.sheets.proxy import list_files
from models.scoring.queries.sheets.sheet import (
    SheetDetails,
    load_sheet_details,
    load_sheet_status,
    load_sheet_table,
)
from models.scoring.refusals import OldWorkbook, ProxyChanged, SheetFilesFull
from models.scoring.rules.filled_table import FilledTable, fill_with_totals
from models.scoring.tables import SheetState
from models.shared.dates import parse_past_day
from models.shared.refusals import Refusal, StaleCard


@on.show("proxy.units")
def show_units(turn: Turn, period_id: int, page: int = 0) -> Screen:
    """List the units for which a sheet can be entered or corrected."""
    period = access.load_period(turn.session, turn.me, period_id, Right.PREPARE)
    overview = load_board(turn.session, period, turn.me, turn.now, turn.today)
    own_unit_id = get_seat(turn.me, period.cluster_id).unit_id
    sheet_id = next((row.sheet_id for row in overview.rows if row.may_enter), 0)
    example = _suggest_total(turn, sheet_id) if sheet_id else 0
    takes_files = not turn.by_zalo
    return view.list_units(overview, page, turn.t, own_unit_id, example, takes_files=takes_files)


def _suggest_total(turn: Turn, sheet_id: int) -> int:
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    return view.suggest_total(_load_table(turn, opened))


def open_draft(turn: Turn, sheet_id: int) -> tuple[OpenSheet, ProxyDraft]:
    """Check the right; return the card's draft, or a new one that starts from the saved entry."""
    opened = access.load_proxy_sheet(turn.session, turn.me, sheet_id, turn.today)
    if "proxy" in turn.kept:
        stored = ProxyDraft.model_validate_json(turn.kept["proxy"])
        current = (sheet_id, opened.entry_number, opened.content_hash)
        if (stored.sheet_id, stored.seen, stored.criteria) == current:
            return opened, stored
    return opened, _start_draft(turn, opened)


def _start_draft(turn: Turn, opened: OpenSheet) -> ProxyDraft:
    """Return a draft that holds the saved entry, if there is one."""
    draft = ProxyDraft(
        sheet_id=opened.sheet.id,
        seen=opened.entry_number,
        criteria=opened.content_hash,
        received_on=turn.today,
    )
    if entry := opened.entry:
        draft.received_on = entry.proxy.received_on
        draft.notes = dict(entry.notes)
        files = list_files(turn.session, opened.sheet.id)
        draft.files = {file.sha256: file.name for file in files if file.by_proxy}
        for code, answer in entry.answers.items():
            draft.put(_load_table(turn, opened), code, answer)
    return draft


def is_saved(turn: Turn, opened: OpenSheet, draft: ProxyDraft) -> bool:
    """Say whether the draft is the saved entry, without any change."""
    return opened.entry is not None and draft == _start_draft(turn, opened)


def _load_table(turn: Turn, opened: OpenSheet) -> CriteriaTable:
    return load_sheet_table(turn.session, opened, draft=True).table


def convert_draft(table: CriteriaTable, draft: ProxyDraft) -> act.Received:
    """Return a draft as the action takes it."""
    answers = fill_with_totals(table, draft.answers, draft.totals)
    return act.Received(answers, draft.received_on, draft.files, draft.notes)


def preview_draft(turn: Turn, open_sheet: OpenSheet, draft: ProxyDraft) -> SheetDetails:
    """Return the sheet as saving the draft would leave it."""
    received = convert_draft(_load_table(turn, open_sheet), draft)
    return act.preview_sheet(turn.session, turn.me, open_sheet, received, turn.now)


def _render_draft(turn: Turn, opened: OpenSheet, draft: ProxyDraft, page: int = 0) -> Screen:
    table = _load_table(turn, opened)
    preview = preview_draft(turn, opened, draft)
    saved = is_saved(turn, opened, draft)
    return view.render_draft(
        preview, table, draft, page, turn.t, by_page=turn.by_page, is_saved=saved
    )


@on.show("proxy.form", needs="grid")
def show_form(turn: Turn, sheet_id: int) -> Screen:
    """Show the page's form for all points at once."""
    opened, draft = open_draft(turn, sheet_id)
    return view.render_form(
        load_sheet_status(opened, turn.now), _load_table(turn, opened), draft, turn.t
    )


@on.show("proxy.show")
def review_draft(turn: Turn, sheet_id: int, page: int = 0) -> Screen:
    """Ask for the unit's points, or read back those that were given."""
    return _render_with_file(turn, *open_draft(turn, sheet_id), turn.kept, page)


@on.show("proxy.grid", needs="grid")
def show_sent_file(turn: Turn, sheet_id: int) -> Screen:
    """Go on with the unit's filled table that was sent in a chat."""
    kept = find_sent_file(turn, sheet_id, "proxy")
    return review_draft(replace(turn, kept=kept or turn.kept), sheet_id)


def _render_with_file(
    turn: Turn, opened: OpenSheet, draft: ProxyDraft, kept: Mapping[str, Any], page: int = 0
) -> Screen:
    """Show the draft above the grid of the file that its points were just read from."""
    screen = _render_draft(turn, opened, draft, page)
    if get_kept_file(kept, draft.sheet_id):
        screen = replace(screen, kept={**kept, **screen.kept})
    return add_file(turn, screen, draft.sheet_id, _load_table(turn, opened), "proxy")


@on.form("proxy.correct")
@on.act("proxy.column", light=True)
def correct_reading(turn: Turn, sheet_id: int, rival: int | None = None) -> Screen:
    """Read the unit's filled table again with its grid's changes, or with a chosen column."""
    opened, draft = open_draft(turn, sheet_id)
    file, filled = correct_file(turn, sheet_id, _load_table(turn, opened), rival)
    return _take_file(turn, opened, draft, file, filled)


def _take_file(
    turn: Turn, opened: OpenSheet, draft: ProxyDraft, kept: Mapping[str, Any], filled: FilledTable
) -> Screen:
    draft.take_table(filled, turn.t)
    return _render_with_file(turn, opened, draft, kept)


@on.text("proxy.typed", kind=OwnDraft())
def enter_typed_points(turn: Turn, sheet_id: int) -> Screen:
    """Put typed totals or item points, or a pasted table, into the draft."""
    opened, draft = open_draft(turn, sheet_id)
    loaded = load_sheet_table(turn.session, opened, draft=True)
    table = loaded.table
    if coded := find_coded_answers(turn.text, table):
        check_own_heading(coded, table)
        pairs = [*coded.values.items(), *coded.strays]
    elif filled := read_paste_for_unit(turn, table):
        kept = keep_file(sheet_id, filled) if filled.file else {}
        return _take_file(turn, opened, draft, kept, filled)
    else:
        pairs = []
        for key, points in split_typed_points(table, turn.text):
            item = None if key in table.caps else find_meant_item(loaded, key)
            pairs.append((item.code if item else key, points))
    draft.take_pairs(table, pairs, opened.targets, turn.t)
    return _render_draft(turn, opened, draft)


@on.form("proxy.filled")
def enter_form_points(turn: Turn, sheet_id: int) -> Screen:
    """Put the filled fields of the page's form into the draft."""
    opened, draft = open_draft(turn, sheet_id)
    pairs = [(code, text) for code, text in turn.filled.items() if text.strip()]
    draft.take_pairs(_load_table(turn, opened), pairs, opened.targets, turn.t)
    return _render_draft(turn, opened, draft)


@on.file("proxy.take", accepts={"sheet"})
def attach_original(turn: Turn, sheet_id: int) -> Screen:
    """Attach a file as the original, and put its points into the draft if they can be read."""
    opened, draft = open_draft(turn, sheet_id)
    upload = turn.require_upload()
    draft.files[upload.sha256] = upload.name
    if len(draft.files) > FILES_AT_MOST:
        raise SheetFilesFull(FILES_AT_MOST)
    if book := find_workbook(turn, upload):
        read_workbook_into_draft(turn, opened, draft, book)
    elif upload.kind != "image":
        try:
            filled = turn.parse(
                read_filled_table, upload.content, upload.kind, _load_table(turn, opened)
            )
        except Refusal as refusal:
            notice = turn.t("📎 The file is attached as the original; no points were read from it.")
            reason = not (draft.answers or draft.totals) and refusal.describe(turn.t)
            return _render_draft(turn, opened, draft).with_notice(join_lines(notice, reason))
        return _take_file(turn, opened, draft, keep_file(sheet_id, filled), filled)
    return _render_draft(turn, opened, draft)


def _load_blank_sheet(turn: Turn, opened: OpenSheet) -> SheetDetails:
    """Return the unit's sheet without any answer, so that nothing of its own draft shows."""
    blank = act.preview_sheet(turn.session, turn.me, opened, act.Received({}, turn.today), turn.now)
    status = replace(blank.status, editable=True, proxy=None)
    return replace(blank, status=status)


def read_workbook_into_draft(
    turn: Turn, opened: OpenSheet, draft: ProxyDraft, book: OpenedWorkbook
) -> None:
    """Replace the draft's points and notes by those of the unit's workbook."""
    blank = _load_blank_sheet(turn, opened)
    if book.criteria not in ("", blank.loaded.content_hash):
        raise OldWorkbook
    # Compared with a blank sheet, everything in the file is a change.
    filled = compare_workbook(replace(book, checksum=compute_sheet_stamp(blank)), blank)
    answers = {change.code: change.new for change in filled.changes if change.new}
    refused = [(error.code, error.cell, error.refusal) for error in filled.faults]
    draft.take_table(FilledTable(answers, refused=refused), turn.t)
    draft.notes = {change.code: change.note_new for change in filled.changes if change.note_new}


@on.show("proxy.workbook", needs="file")
def send_workbook(turn: Turn, sheet_id: int) -> Screen:
    """Send the unit's blank workbook, to be passed on to it."""
    opened, draft = open_draft(turn, sheet_id)
    blank = _load_blank_sheet(turn, opened)
    name = name_sheet_workbook(blank, turn.t.year_kind)
    file = File(name, partial(build_sheet_workbook, blank, turn.t, turn.now))
    return _render_draft(turn, opened, draft).with_files(file)


@on.act("proxy.clear")
def clear_draft(turn: Turn, sheet_id: int, files: bool) -> Screen:
    """Drop the draft's files, or its points."""
    opened, draft = open_draft(turn, sheet_id)
    if files:
        draft.files = {}
    else:
        draft.clear_points()
    return _render_draft(turn, opened, draft)


@on.show("proxy.day")
def ask_day_sheet_received(turn: Turn, sheet_id: int) -> Screen:
    """Ask on which day the sheet was received."""
    opened, draft = open_draft(turn, sheet_id)
    return view.ask_day_sheet_received(
        load_sheet_status(opened, turn.now), draft, turn.today, turn.t
    )


@on.act("proxy.dated")
@on.text("proxy.dated", kind=OwnDraft())
def set_day_sheet_received(turn: Turn, sheet_id: int, pressed: str = "") -> Screen:
    """Set the day on which the sheet was received, from a button or typed text."""
    opened, draft = open_draft(turn, sheet_id)
    # A day just ahead is a slip, and must not become last year's, when the sheet was in time.
    draft.received_on = parse_past_day(pressed or turn.text, turn.today, months_back=6)
    return _render_draft(turn, opened, draft)


@on.act("proxy.save", returns_to="vote")
def save_draft(turn: Turn, sheet_id: int, checksum: str) -> Screen:
    """Save what was read back, then offer the next unit."""
    opened, draft = open_draft(turn, sheet_id)
    if draft.checksum != checksum:
        raise ProxyChanged if "proxy" in turn.kept else StaleCard
    received = convert_draft(_load_table(turn, opened), draft)
    act.enter_sheet(turn.session, turn.me, sheet_id, received, draft.seen, turn.now)
    points = turn.t.points(opened.sheet.points)
    notice = turn.t(
        "✅ Entered for %(unit)s: %(points)s points.", unit=opened.unit_name, points=points
    )
    news = say_entry_was_last(turn, opened.sheet.period_id)
    return show_units(turn, opened.sheet.period_id).with_notice(join_lines(notice, news))


@on.show("proxy.drop")
def ask_removal(turn: Turn, sheet_id: int) -> Screen:
    """Ask before an entry is removed."""
    opened, draft = open_draft(turn, sheet_id)
    return view.ask_removal(load_sheet_status(opened, turn.now), draft, turn.t)


@on.act("proxy.remove")
def remove_entry(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Remove the entry that was on screen."""
    act.remove_entry(turn.session, turn.me, sheet_id, number, turn.now)
    status = load_sheet_status(open_draft(turn, sheet_id)[0], turn.now)
    return show_units(turn, status.period.period_id).with_notice(
        view.describe_removal(status, turn.t)
    )


@on.act("proxy.confirm")
def confirm_entry(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Confirm, for the unit, the entry that was on screen."""
    act.confirm_entry(turn.session, turn.me, sheet_id, number, turn.now)
    return sheet.show_sheet(turn, sheet_id).with_notice(turn.t("✅ Recorded."))


@on.act("proxy.replace")
def start_replacing_proxy_sheet(turn: Turn, sheet_id: int) -> Screen:
    """Open the unit's own sheet in place of the entry."""
    act.begin_replacing(turn.session, turn.me, sheet_id, turn.now)
    return sheet.show_sheet(turn, sheet_id)


@on.act("proxy.keep")
def return_to_proxy_sheet(turn: Turn, sheet_id: int) -> Screen:
    """Go back from the unit's own draft to the entry."""
    act.keep_entry(turn.session, turn.me, sheet_id, turn.now)
    return sheet.show_sheet(turn, sheet_id)


def _open_for_letter(turn: Turn, params: Mapping[str, Any]) -> tuple[OpenSheet, bool]:
    opened = access.load_readable_sheet(turn.session, turn.me, params["sheet"], turn.today)
    return opened, access.is_own_sheet(turn.me, opened)


@on.letter("proxy-entered")
def write_entry_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Send the receipt of an entry, unless it has been corrected or removed since."""
    opened, is_own = _open_for_letter(turn, params)
    if opened.entry_number != params["number"]:
        return None
    return view.write_receipt(
        load_sheet_details(turn.session, opened, turn.now), turn.t, own=is_own
    )


@on.letter("proxy-removed")
def write_removal_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Report that an entry was removed, unless a sheet has been submitted since."""
    opened, is_own = _open_for_letter(turn, params)
    if opened.sheet.state == SheetState.SUBMITTED:
        return None
    status = load_sheet_status(opened, turn.now)
    return view.compose_sheet_notice(
        view.describe_removal(status, turn.t), status, turn.t, own=is_own
    )


@on.letter("proxy-replaced")
def write_replacement_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head and the entry's author that the unit has replaced it with its own sheet."""
    opened, is_own = _open_for_letter(turn, params)
    text = turn.t(
        "%(unit)s has submitted its own sheet in place of the one entered for it.",
        unit=opened.unit_name,
    )
    return view.compose_sheet_notice(text, load_sheet_status(opened, turn.now), turn.t, own=is_own)
