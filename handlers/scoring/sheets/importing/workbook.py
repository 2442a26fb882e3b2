"""Fill in a sheet as an Excel workbook: send it, compare the upload, and save when confirmed."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from markupsafe import Markup

from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from handlers.scoring.sheet_workbook.book import build_sheet_workbook, name_sheet_workbook
from handlers.scoring.sheet_workbook.reading import Filled, WorkbookChange, compare_workbook
from handlers.scoring.sheets import sheet_view as view
from handlers.scoring.sheets.answer_confirmation_view import describe_typed_answer
from handlers.scoring.sheets.attachments import evidence, file_targets, unassigned_files
from handlers.scoring.sheets.attachments.captioned_files import attach_by_words
from handlers.scoring.sheets.attachments.unassigned_files_view import (
    FileOrigin,
    keep_files,
    make_stamp,
    offer_filing_as_evidence,
)
from handlers.scoring.sheets.importing import workbook_view
from handlers.scoring.sheets.importing.filled_grid import (
    add_file,
    correct_file,
    find_sent_file,
    keep_file,
)
from handlers.scoring.sheets.importing.filled_table import (
    compare_cells_to_sheet,
    find_workbook,
    list_named_units,
    read_filled_table,
    sum_changed_sheet,
)
from handlers.scoring.sheets.importing.pasting.kept_paste import PASTE, KeptPaste
from handlers.scoring.sheets.importing.unexpected_criteria import try_as_criteria
from handlers.scoring.sheets.importing.written_totals import check_totals, keep_totals
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.sheet_fields import MAX_REASON_LENGTH
from handlers.scoring.sheets.submitting.submission import show_checklist
from handlers.scoring.sheets.unsaved_answers import name_file_part, name_table_part
from handlers.toolkit import on
from handlers.toolkit.route import pack
from handlers.toolkit.screen import File, Screen, join_lines, to_plain_text
from handlers.toolkit.turn import Turn, Upload
from handlers.toolkit.unsaved_input import UnsavedInput, Work
from models.criteria.rules.answers import Answer, deserialize_answer, serialize_answer
from models.scoring.actions.sheets import sheet as act
from models.scoring.actions.sheets.sheet import lock_sheet_for_editing
from models.scoring.actions.sheets.sheet_files import attach_files
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.refusals import (
    NoSelfScores,
    NotOurWorkbook,
    NoWorkbookChanges,
    PasteAgain,
    TextFileNotRead,
    WorkbookAgain,
)
from models.scoring.rules.filled_table import FilledTable
from models.scoring.rules.sheet_papers import ORIGINAL
from models.shared.refusals import Refusal, StaleCard


@on.show("workbook.show", needs="file")
def show_instructions(turn: Turn, sheet_id: int) -> Screen:
    """Explain how the workbook is filled in and sent back."""
    return workbook_view.render_instructions(load_sheet(turn, sheet_id), turn.t)


@on.show("workbook.get", needs="file")
def send_workbook(turn: Turn, sheet_id: int) -> Screen:
    """Send the sheet's workbook, with the screen that receives it back."""
    sheet = load_sheet(turn, sheet_id)
    make = partial(build_sheet_workbook, sheet, turn.t, turn.now)
    caption = workbook_view.format_caption(turn.t) if sheet.status.editable else turn.t("A copy.")
    return workbook_view.render_instructions(sheet, turn.t).with_files(
        File(name_sheet_workbook(sheet, turn.t.year_kind), make, caption=caption)
    )


@on.file("workbook.take", accepts={"sheet"})
def import_workbook(turn: Turn, sheet_id: int | None = None) -> Screen:
    """Preview what an uploaded workbook would change in the sheet.

    Without `sheet_id`, the screen expected no file, and the workbook itself names its sheet.
    """
    return _preview_workbook(turn, sheet_id, "", "")


def import_unexpected_workbook(turn: Turn, about: str, route: str) -> Screen:
    """Preview a workbook sent to a screen with this topic and route, which expected no file."""
    return _preview_workbook(turn, None, about, route)


def _preview_workbook(turn: Turn, sheet_id: int | None, about: str, route: str) -> Screen:
    upload = turn.require_upload()
    book = find_workbook(turn, upload)
    if book is None:
        if sheet_id is None:
            return _receive_other_file(turn, about, route)
        if upload.kind != "xlsx":
            return receive_unassigned_file(turn, sheet_id)
        if screen := preview_table(turn, sheet_id):
            return screen
        raise NotOurWorkbook
    sheet_id = book.sheet_id if sheet_id is None else sheet_id
    sheet = load_sheet(turn, sheet_id)
    # Refuse before comparing.
    lock_sheet_for_editing(turn.session, turn.me, sheet.status.sheet_id, turn.now)
    filled = compare_workbook(book, sheet)
    if not (filled.changes or filled.faults or filled.both):
        raise NoWorkbookChanges
    kept = _serialize_preview(sheet, filled, turn) | {"source": upload.sha256}
    return _render_preview(replace(turn, kept=kept), sheet, 0)


@on.file("filing.take", accepts={"evidence", "sheet"})
def receive_unassigned_file(
    turn: Turn, sheet_id: int, part: int = 0, answered: int = 0, placed_id: int = 0
) -> Screen:
    """Read a file as the cluster's table, filled in; else go by its caption, or ask what it proves.

    `part` and `answered` are its `FileOrigin`. For `placed_id`, see `attach_to_named_item`.
    """
    if preview := preview_table(turn, sheet_id, answered):
        return preview
    held = unassigned_files.get_held_files(turn.kept, sheet_id)
    origin = FileOrigin(part, answered)
    # Below a part's list, a photo proves the item just answered, as it does below the next item.
    if part and answered and not held and turn.require_upload().kind == "image":
        return evidence.attach_file(turn, sheet_id, answered)
    return attach_by_words(turn, sheet_id, placed_id) or _ask_what_it_proves(turn, sheet_id, origin)


def _read_table(turn: Turn, sheet: SheetDetails, upload: Upload) -> FilledTable | None:
    """Read a file as the sheet's filled table; None if it may be evidence instead.

    A text file is never evidence, so it is refused with the reason why it was not read.
    """
    read = partial(turn.parse, read_filled_table, upload.content, upload.kind, sheet.loaded.table)
    if upload.kind == "txt":
        if not sheet.status.editable:
            raise file_targets.explain_closed_sheet(sheet.status)
        try:
            return read()
        except NoSelfScores:
            raise TextFileNotRead from None
    if sheet.status.editable:
        with suppress(Refusal):
            return read()
    return None


def preview_table(turn: Turn, sheet_id: int, number: int = 0) -> Screen | None:
    """Show what the file's self-score column would change; None if it has nothing to say.

    Should she call the file evidence instead, item `number` is offered first.
    """
    upload = turn.require_upload()
    if upload.kind == "image":
        return None
    sheet = load_sheet(turn, sheet_id)
    table = _read_table(turn, sheet, upload)
    if table is None:
        return None
    kept = _serialize_table(turn, sheet, table)
    has_warnings = kept["faults"] or check_totals(kept, sheet, (), turn.t).mismatches
    if not (kept["changes"] or has_warnings or table.rivals):
        if upload.kind in ("xlsx", "txt"):
            raise NoWorkbookChanges
        return None
    kept |= {"original": {upload.sha256: upload.name}, **keep_file(sheet_id, table)}
    kept |= unassigned_files.keep_as_possible_evidence(upload, number)
    kept["other_unit"] = _name_other_unit(turn, sheet, table)
    kept["source"] = upload.sha256
    return _render_preview(replace(turn, kept=kept), sheet, 0)


def preview_pasted_table(
    turn: Turn, sheet: SheetDetails, table: FilledTable, paste: KeptPaste
) -> Screen:
    """Show what a pasted table would change, with what she has corrected so far."""
    kept = _serialize_table(turn, sheet, table) | paste.store()
    kept["corrections"] = turn.kept.get("corrections", {})
    if table.file:
        kept |= keep_file(sheet.status.sheet_id, table)
        kept["other_unit"] = _name_other_unit(turn, sheet, table)
    return _render_preview(replace(turn, kept=_apply_corrections(turn, sheet, kept)), sheet, 0)


def _name_other_unit(turn: Turn, sheet: SheetDetails, table: FilledTable) -> str:
    """Return the name of the unit that a table names in place of the sheet's own; else nothing."""
    period = sheet.status.period
    named = list_named_units(turn, period.cluster_id, period.year, table)
    is_own = any(unit.unit_id == sheet.status.unit_id for unit in named)
    return named[0].name if named and not is_own else ""


def _serialize_table(turn: Turn, sheet: SheetDetails, table: FilledTable) -> dict[str, Any]:
    changes, warnings = compare_cells_to_sheet(table, sheet, turn.t)
    return _serialize_preview(sheet, Filled(changes, ()), turn) | {
        "faults": _serialize_warnings(warnings),
        "total": turn.t.points(sum_changed_sheet(turn, sheet, changes)),
        "heading": table.heading,
        "unread_columns": table.unread_columns,
        "lost_notes": table.lost_notes,
        "is_rounded": table.is_rounded,
        **keep_totals(sheet, table),
    }


def _serialize_warnings(warnings: Sequence[tuple[str, Markup]]) -> list[list[str]]:
    return [["", label, to_plain_text(reason, MAX_REASON_LENGTH)] for label, reason in warnings]


@on.form("workbook.correct")
@on.act("workbook.column", light=True)
def correct_reading(turn: Turn, sheet_id: int, rival: int | None = None) -> Screen:
    """Read the filled table again with what was changed in its grid, or with a chosen column."""
    sheet = load_sheet(turn, sheet_id)
    file, table = correct_file(turn, sheet_id, sheet.loaded.table, rival)
    kept = {**turn.kept, **file, **_serialize_table(turn, sheet, table)}
    return _render_preview(replace(turn, kept=_apply_corrections(turn, sheet, kept)), sheet, 0)


def correct_preview(turn: Turn, sheet: SheetDetails, answers: Mapping[str, Answer]) -> Screen:
    """Put typed answers in place of the file's own, by item code. One press then saves all."""
    if not _is_current(turn.kept, sheet):
        return _render_expired(turn, sheet)

    typed = {code: serialize_answer(answer) for code, answer in answers.items()}
    kept = {**turn.kept, "corrections": {**turn.kept.get("corrections", {}), **typed}}
    preview = _render_preview(replace(turn, kept=_apply_corrections(turn, sheet, kept)), sheet, 0)
    lines = (
        turn.t(
            "%(code)s will be saved as <b>%(answer)s</b>, with the rest of the table.",
            code=sheet.items[code].item.label,
            answer=describe_typed_answer(sheet, sheet.items[code], answer, turn.t),
        )
        for code, answer in answers.items()
    )
    return preview.with_chat(below=turn.by_zalo).with_notice(join_lines(*lines))


def _apply_corrections(
    turn: Turn, sheet: SheetDetails, kept: Mapping[str, Any]
) -> Mapping[str, Any]:
    """Return a stored preview in which the typed corrections outrank what the file says."""
    corrections = kept.get("corrections")
    if not corrections:
        return kept

    changes = dict(kept["changes"])
    for code, answer in corrections.items():
        _, note = changes.get(code, (None, sheet.items[code].note))
        changes[code] = [answer, note]
    corrected = {
        **kept,
        "changes": changes,
        "both": {code: x for code, x in kept.get("both", {}).items() if code not in corrections},
        "faults": [fault for fault in kept["faults"] if fault[1] not in corrections],
        "unread": [code for code in kept.get("unread", ()) if code not in corrections],
    }
    if "total" in kept:
        total = sum_changed_sheet(turn, sheet, _list_changes(sheet, corrected, "changes"))
        corrected["total"] = turn.t.points(total)
    return corrected


def _receive_other_file(turn: Turn, about: str, route: str) -> Screen:
    """Read a file that we have not made as the head's criteria, a filled table, or evidence."""
    sheet_id = file_targets.find_sheet_for_file(turn, about)
    if screen := try_as_criteria(turn, sheet_id, route):
        return screen
    if sheet_id is None:
        raise file_targets.explain_unkept_file(turn, about, route)
    return preview_table(turn, sheet_id) or _ask_what_it_proves(turn, sheet_id, FileOrigin())


def _ask_what_it_proves(turn: Turn, sheet_id: int, origin: FileOrigin) -> Screen:
    """Ask for a file's item. A workbook may have been meant as the sheet, so say what it lacks."""
    question = unassigned_files.keep_upload_and_ask_item(turn, sheet_id, origin)
    if turn.require_upload().kind == "xlsx" and load_sheet(turn, sheet_id).status.editable:
        return question.with_notice(NoSelfScores().describe(turn.t))
    return question


def is_own_editable_workbook(turn: Turn, upload: Upload) -> bool:
    """Return whether the file is the workbook of the unit's editable sheet, and so no evidence."""
    try:
        book = find_workbook(turn, upload)
        return book is not None and load_sheet(turn, book.sheet_id).status.editable
    except Refusal:
        return False


def _serialize_preview(sheet: SheetDetails, filled: Filled, turn: Turn) -> dict[str, Any]:
    """Return what the card must keep for the confirmation; nothing is saved before that."""
    return {
        "workbook": sheet.status.sheet_id,
        "stamp": compute_sheet_stamp(sheet),
        "changes": _serialize_changes(filled.changes),
        "both": _serialize_changes(filled.both),
        "is_rounded": filled.is_rounded,
        "faults": [
            [
                error.cell,
                error.code,
                to_plain_text(error.refusal.describe(turn.t), MAX_REASON_LENGTH),
            ]
            for error in filled.faults
        ],
    }


def _serialize_changes(changes: Sequence[WorkbookChange]) -> dict[str, Any]:
    return {
        change.code: [None if change.new is None else serialize_answer(change.new), change.note_new]
        for change in changes
    }


def _describe_preview(turn: Turn, sheet_id: int) -> UnsavedInput | None:
    if "workbook" not in turn.kept:
        return unassigned_files.describe_files(turn, sheet_id)
    sheet = load_sheet(turn, sheet_id)
    is_current = _is_current(turn.kept, sheet)
    file = unassigned_files.get_previewed_file(turn.kept)
    if not (is_current or (file and sheet.status.editable)):
        return None
    name = turn.t("the points in the file that you sent")
    if PASTE in turn.kept:
        awaits_column = "file" in turn.kept and not turn.kept["heading"]
        if not (turn.kept["changes"] or awaits_column):
            return None
        name = turn.t("the points that you pasted")
    points = UnsavedInput(
        name=name,
        parts={name_table_part(sheet_id): 0 if is_current else 1},
        work=Work.SHEET,
        work_ids=(sheet_id,),
        is_file=True,
        source=PASTE if PASTE in turn.kept else turn.get_kept_text("source"),
    )
    if file is None:
        return points
    # Newer points overtake those of the file. The file itself then waits for its item.
    return replace(
        points,
        name=Markup("{} ({})").format(name, file["name"]),
        parts={**points.parts, name_file_part(file["sha256"]): 0},
        drop_parts=lambda _: keep_files(sheet_id, (file,)),
    )


@on.show("workbook.preview", holds=_describe_preview)
def show_preview(turn: Turn, sheet_id: int, page: int, _stamp: str = "") -> Screen:
    """Show a page of the workbook's changes, if the sheet has not changed since.

    If only the file is left of the preview, ask for its item. The stamp only tells the routes of
    two files apart.
    """
    if "workbook" not in turn.kept and unassigned_files.get_held_files(turn.kept, sheet_id):
        return unassigned_files.ask_item(turn, sheet_id)
    sheet = load_sheet(turn, sheet_id)
    return _render_preview(turn, sheet, page)


@on.show("workbook.grid", needs="grid")
def show_sent_file(turn: Turn, sheet_id: int) -> Screen:
    """Go on with the filled table that was sent in a chat; if it is gone, ask for it again."""
    sheet = load_sheet(turn, sheet_id)
    kept = find_sent_file(turn, sheet_id, "workbook")
    return _render_preview(replace(turn, kept=kept), sheet, 0)


def _render_preview(turn: Turn, sheet: SheetDetails, page: int) -> Screen:
    kept = turn.kept
    if not _is_current(kept, sheet):
        return _render_expired(turn, sheet)
    changes = _list_changes(sheet, kept, "changes")
    totals = check_totals(kept, sheet, changes, turn.t)
    errors = (*kept["faults"], *_serialize_warnings(totals.mismatches))
    faults = tuple(workbook_view.CellFault(*error) for error in errors)
    preview = workbook_view.Preview(
        checksum=kept["stamp"],
        changes=changes,
        faults=faults,
        both=_list_changes(sheet, kept, "both"),
        total=kept.get("total", ""),
        heading=kept.get("heading", ""),
        unread=tuple(kept.get("unread", ())),
        other_unit=kept.get("other_unit", ""),
        unread_columns=tuple(kept.get("unread_columns", ())),
        lost_notes=tuple(kept.get("lost_notes", ())),
        is_rounded=kept.get("is_rounded", False),
        paste=KeptPaste.load(kept),
        adds_up=totals.adds_up,
        corrected=tuple(kept.get("corrections", ())),
    )
    has_grid = turn.by_page and "file" in kept
    screen = workbook_view.render_preview(sheet, preview, page, turn.t, has_grid=has_grid)
    sheet_id = sheet.status.sheet_id
    table = sheet.loaded.table
    screen = replace(screen, kept=kept)
    screen = add_file(turn, screen, sheet_id, table, "workbook", len(totals.mismatches))
    if file := unassigned_files.get_previewed_file(kept):
        # Each file has a route of its own, so that an earlier one can wait beside it.
        screen = replace(screen, route=pack("workbook.preview", sheet_id, page, make_stamp([file])))
    return offer_filing_as_evidence(screen, sheet_id, turn.t)


def _list_changes(
    sheet: SheetDetails, kept: Mapping[str, Any], key: str
) -> tuple[WorkbookChange, ...]:
    return tuple(
        WorkbookChange(code, state.answer, wanted.answer, state.note, wanted.note)
        for code, wanted in _read_changes(kept, key).items()
        if (state := sheet.items.get(code)) is not None
    )


def _render_expired(turn: Turn, sheet: SheetDetails) -> Screen:
    """Show the instructions: there was no file, or a colleague has changed the sheet since."""
    if PASTE in turn.kept and not sheet.status.editable:
        return show_sheet(turn, sheet.status.sheet_id)
    if PASTE in turn.kept:
        notice = Markup("⚠️ ") + PasteAgain().describe(turn.t)
        return show_sheet(turn, sheet.status.sheet_id).with_notice(notice)
    screen = workbook_view.render_instructions(sheet, turn.t)
    if turn.kept.get("workbook") != sheet.status.sheet_id:
        return screen
    return screen.with_notice(Markup("⚠️ ") + WorkbookAgain().describe(turn.t))


def _is_current(kept: Mapping[str, Any], sheet: SheetDetails) -> bool:
    return (
        kept.get("workbook") == sheet.status.sheet_id
        and kept.get("stamp") == compute_sheet_stamp(sheet)
        and sheet.status.editable
    )


def _read_changes(kept: Mapping[str, Any], key: str = "changes") -> dict[str, act.WantedEntry]:
    return {
        code: act.WantedEntry(None if answer is None else deserialize_answer(answer), note)
        for code, (answer, note) in kept.get(key, {}).items()
    }


@on.act("workbook.apply")
def apply_changes(turn: Turn, sheet_id: int, checksum: str, scope: str = "") -> Screen:
    """Save exactly the previewed changes; with the scope `all`, also over a colleague's changes."""
    kept = turn.kept
    if kept.get("workbook") != sheet_id or kept.get("stamp") != checksum:
        raise StaleCard
    if PASTE in kept and not _is_current(kept, sheet := load_sheet(turn, sheet_id)):
        lock_sheet_for_editing(turn.session, turn.me, sheet_id, turn.now)  # says why it is closed
        return _render_expired(turn, sheet)
    wanted = _read_changes(kept)
    if scope == "all":
        wanted |= _read_changes(kept, "both")
    count = act.apply_workbook(
        turn.session, turn.me, sheet_id, wanted, str(kept["stamp"]), turn.now
    )
    if not count:
        raise NoWorkbookChanges
    notice = turn.t.n(
        "✅ Saved from the workbook: %(count)s item.",
        "✅ Saved from the workbook: %(count)s items.",
        count,
    )
    if "original" in kept:
        attach_files(turn.session, turn.me, sheet_id, kept["original"], turn.now, ORIGINAL)
    if "original" in kept or PASTE in kept:
        return show_checklist(turn, sheet_id).with_notice(
            turn.t.n("✅ Saved: %(count)s item.", "✅ Saved: %(count)s items.", count)
        )
    sheet = load_sheet(turn, sheet_id)
    if not any(cell for cell, *_ in kept["faults"]):
        return view.render_sheet(sheet, turn.now, turn.t).with_notice(notice)
    request = turn.t("Please mend the wrong cells in the same file and send it again.")
    return workbook_view.render_instructions(sheet, turn.t).with_notice(notice + " " + request)
