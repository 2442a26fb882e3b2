"""Ask which item or paper a file belongs to, when it was sent to a screen that expects none."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any

from markupsafe import Markup

from handlers.scoring.appraising import explanations
from handlers.scoring.sheets.attachments import evidence, sheet_files, unassigned_files_view
from handlers.scoring.sheets.attachments.evidence_words import ask_if_proven
from handlers.scoring.sheets.attachments.file_targets import (
    explain_closed_sheet,
    find_questioned_items,
    list_wanted_papers,
    takes_signed_copy,
)
from handlers.scoring.sheets.attachments.last_sent import await_following_file
from handlers.scoring.sheets.attachments.unassigned_files_view import (
    CRITERIA_ROWS,
    NOWHERE,
    PREVIEWED_FILE,
    FileOrigin,
    format_caption,
    make_stamp,
)
from handlers.scoring.sheets.importing.pasting.paste_view import explain_pasting_as_text
from handlers.scoring.sheets.loading import find_named_item, load_sheet, only_names_item
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.submitting.submission import show_checklist
from handlers.scoring.sheets.unsaved_answers import name_file_part
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnValue
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import NoticeCue, Screen
from handlers.toolkit.turn import Turn, Upload
from handlers.toolkit.unsaved_input import UnsavedInput, Work
from models.criteria.rules.item_codes import list_item_codes
from models.criteria.rules.item_names import find_item_names
from models.criteria.rules.transcript.model import FileRow
from models.reports.actions import report
from models.reports.queries.papers import PaperPlace
from models.scoring.actions import explanations as explain
from models.scoring.actions.sheets import evidence as act
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.queries.sheets.evidence import list_evidence_pieces
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.refusals import UnknownItem
from models.scoring.rules.captions import count_first_subject, list_caption_items
from models.scoring.rules.item_mentions import describes_subject, list_named_items
from models.scoring.tables import REVIEWS, EvidenceKind
from models.shared.refusals import FileNotExpected, StaleCard
from models.year.queries.half_years import HalfYear

HeldFiles = tuple[Mapping[str, Any], ...]
"""The files that wait for their item, as their card keeps them."""


def _list_open_items(
    turn: Turn, sheet: SheetDetails, origin: FileOrigin = NOWHERE, named: Collection[str] = ()
) -> tuple[ItemState, ...]:
    """List the items that accept a file now, beginning with those that wait for one.

    First come the codes that a caption has `named`, the item that was just answered, and the part
    that was on screen. A returned sheet waits most for the items that its reason names.
    """
    questioned = find_questioned_items(turn, sheet)
    open_items = [
        state
        for code, state in sheet.items.items()
        if code in questioned or (not state.not_assigned and sheet.takes_evidence(code))
    ]
    required = sheet.loaded.evidence_required
    on_screen = [group.code for group in sheet.loaded.table.parts[origin.part - 1 : origin.part]]

    requested = _find_requested_items(sheet)

    def rank(state: ItemState) -> int:
        if state.item.code in requested:
            return -1
        if state.item.code in questioned or state.unproven:
            return 0
        if state.proof.pieces:
            return 3
        return 1 if state.item.code in required and state.answer is not None else 2

    def order(state: ItemState) -> tuple[bool, bool, bool, int]:
        is_answered = state.number == origin.answered
        return (
            state.item.code not in named,
            not is_answered,
            state.part not in on_screen,
            rank(state),
        )

    return tuple(sorted(open_items, key=order))


def _find_requested_items(sheet: SheetDetails) -> set[str]:
    """Return the codes of the items that are named in the reason for returning the sheet."""
    reason = sheet.status.returned_why or sheet.status.handed_back_why
    table = sheet.loaded
    if not reason:
        return set()
    keys = (match[match.lastindex or 0] for match in list_item_codes(reason))
    coded = (item for key in keys for item in table.list_meant(key))
    named = (item for name in find_item_names(reason, table.table.items) for item in name.items)
    return {item.code for item in (*coded, *named)}


def keep_upload_and_ask_item(
    turn: Turn, sheet_id: int, origin: FileOrigin = NOWHERE, criteria_rows: Sequence[FileRow] = ()
) -> Screen:
    """Keep the file with the card and ask for its item. Several files may come in a row.

    `criteria_rows` are the file's rows, if it may also be the cluster's criteria table.
    """
    file = _serialize_upload(turn.require_upload())
    if criteria_rows:
        file[CRITERIA_ROWS] = [asdict(row) for row in criteria_rows]
    return _render_question(turn, sheet_id, (*get_held_files(turn.kept, sheet_id), file), origin)


def _serialize_upload(upload: Upload) -> dict[str, Any]:
    return {
        "kind": upload.kind,
        "sha256": upload.sha256,
        "name": upload.name,
        "size": upload.size,
        "caption": upload.caption,
        "album": upload.album,
    }


def keep_as_possible_evidence(upload: Upload, number: int) -> dict[str, Any]:
    """Return what a filled table's preview keeps, in case it proves an item such as `number`."""
    return {} if upload.kind == "txt" else {PREVIEWED_FILE: [_serialize_upload(upload), number]}


def get_previewed_file(kept: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Return the file that a filled table's preview was read from, if it could be evidence."""
    return kept[PREVIEWED_FILE][0] if PREVIEWED_FILE in kept else None


@on.act("filing.instead", light=True)
def ask_item_of_previewed_file(turn: Turn, sheet_id: int) -> Screen:
    """Ask which item a file proves, instead of taking the points that were read from it."""
    if PREVIEWED_FILE not in turn.kept:
        raise FileNotExpected
    file, number = turn.kept[PREVIEWED_FILE]
    return _render_question(turn, sheet_id, (file,), FileOrigin(answered=number))


def get_held_files(kept: Mapping[str, Any], sheet_id: int) -> HeldFiles:
    """Return the files that wait for their item in this sheet."""
    return tuple(kept["files"]) if kept.get("filing") == sheet_id else ()


def _split_files(files: HeldFiles) -> tuple[HeldFiles, HeldFiles]:
    """Split the waiting files into those that are asked about, and those with later captions."""
    count = count_first_subject([file["caption"] for file in files])
    return files[:count], files[count:]


def _find_subject(files: HeldFiles) -> str:
    """Return the first of the files' captions that says what they show; empty if none does."""
    return next(filter(describes_subject, (str(file["caption"]) for file in files)), "")


def attach_waiting_album(turn: Turn, sheet_id: int, code: str) -> HeldFiles:
    """Attach the waiting files that came with the upload, and return those that still wait.

    Files whose album has a caption of its own stay with that.
    """
    files = get_held_files(turn.kept, sheet_id)
    album = turn.require_upload().album
    of_album = tuple(file for file in files if file.get("album") == album)
    if _find_subject(of_album):
        return files
    for file in of_album:
        piece = _convert_held_file(file, album)
        act.attach_file(turn.session, turn.me, sheet_id, code, piece, file["caption"], turn.now)
    return tuple(file for file in files if file not in of_album)


def _convert_held_file(file: Mapping[str, Any], album: str) -> NewEvidence:
    kind = EvidenceKind(file["kind"])
    return NewEvidence(kind, file["sha256"], file["name"], file["size"], album=album)


def ask_below_receipt(turn: Turn, sheet_id: int, waiting: HeldFiles, receipt: Screen) -> Screen:
    """Ask for the item of the files that still wait, below the receipt for other evidence."""
    if not waiting or receipt.cue is not NoticeCue.EVIDENCE_CHANGED:
        return receipt
    question = _render_question(turn, sheet_id, waiting, NOWHERE)
    # Below the question, “remove the one just sent” would seem to mean a file that waits.
    mending = tuple(
        button
        for button in receipt.buttons
        if button.role == "notice" and get_route_name(button.to) != "evidence.remove"
    )
    rows = (*question.rows, mending) if mending else question.rows
    return replace(question, rows=rows, takes=receipt.takes).with_notice(receipt.notice)


def _render_question(
    turn: Turn,
    sheet_id: int,
    files: HeldFiles,
    origin: FileOrigin,
    page: int = 0,
) -> Screen:
    sheet = load_sheet(turn, sheet_id)
    asked, later = _split_files(files)
    caption = _find_subject(asked)
    items = sheet.loaded.table.items
    likely = (*list_caption_items(caption, sheet.loaded), *list_named_items(caption, items))
    named = {item.code for item in likely}
    open_items = _list_open_items(turn, sheet, origin, named)
    papers = [
        paper
        for paper in list_wanted_papers(turn, sheet)
        if paper.kind is not PaperPlace.REPORT or len(files) == 1  # a report is one file
    ]
    takes_others = open_items or any(paper.kind is not PaperPlace.SIGNED_SHEET for paper in papers)
    if takes_signed_copy(sheet.status) and not takes_others:
        # In Telegram, a typed “đồng ý” may be her vote, which has no code there.
        takes_yes = turn.by_zalo or turn.by_page
        return unassigned_files_view.offer_as_signed_copy(sheet, files, turn.t, takes_yes=takes_yes)
    if not (open_items or papers):
        raise explain_closed_sheet(sheet.status)
    is_answering = any(origin) or (sheet.status.editable and sheet.list_missing_items())
    is_returned = sheet.status.editable and sheet.status.returned_why
    papers_lead = not (is_answering or is_returned or find_questioned_items(turn, sheet))
    return unassigned_files_view.ask_item(
        sheet,
        open_items,
        files,
        turn.t,
        papers,
        origin,
        papers_lead=papers_lead and bool(papers),
        page=page,
        named=named,
        caption=caption,
        hint=_offer_text_for_picture(turn, sheet, files),
        others_wait=bool(later),
    )


def _offer_text_for_picture(
    turn: Turn, sheet: SheetDetails, files: Sequence[Mapping[str, Any]]
) -> str:
    """Say how to paste as text, since a chat may make a picture of Excel's cells."""
    if turn.by_page or files[-1]["kind"] != "image":
        return ""
    return explain_pasting_as_text(sheet, turn.t, by_zalo=turn.by_zalo)


def describe_files(turn: Turn, sheet_id: int) -> UnsavedInput | None:
    """Describe the files that wait for their item; None if there are none."""
    files = get_held_files(turn.kept, sheet_id)
    if not files:
        return None
    # A file stops waiting once the caption of its album has filed it.
    filed = Counter(piece.sha256 for piece in list_evidence_pieces(turn.session, sheet_id))
    return UnsavedInput(
        name=turn.t.n("%(count)s file that you sent", "%(count)s files that you sent", len(files)),
        parts={name_file_part(file["sha256"]): filed[file["sha256"]] for file in files},
        work=Work.SHEET,
        work_ids=(sheet_id,),
        is_file=True,
        ends_at_field=True,
    )


@on.show("filing.where", holds=describe_files)
def ask_item(
    turn: Turn,
    sheet_id: int,
    part: int = 0,
    answered: int = 0,
    page: PageNumber = 0,
    stamp: str = "",
) -> Screen:
    """Ask again which item the waiting files belong to.

    The `stamp` tells this question from one about earlier files, which go on waiting.
    """
    _check_stamp(turn, sheet_id, stamp)
    files = get_held_files(turn.kept, sheet_id)
    if not files:
        raise FileNotExpected
    return _render_question(turn, sheet_id, files, FileOrigin(part, answered), page)


@on.show("filing.parts", holds=describe_files)
def list_parts(turn: Turn, sheet_id: int) -> Screen:
    """Offer the sheet's parts, through which any item is found for the waiting files."""
    sheet = load_sheet(turn, sheet_id)
    takers = _list_open_items(turn, sheet)
    return unassigned_files_view.ask_part(ask_item(turn, sheet_id), sheet, takers, turn.t)


def _names_item(turn: Turn, sheet_id: int) -> bool:
    return only_names_item(turn, load_sheet(turn, sheet_id).loaded)


def _read_item_back(turn: Turn, sheet_id: int, listed: int = 0) -> Markup:
    item = find_named_item(load_sheet(turn, sheet_id).loaded, turn.text, listed)
    return ask_if_proven(item, turn.t)


@on.text("filing.typed", kind=OwnValue(_names_item, _read_item_back))
def attach_to_typed_item(turn: Turn, sheet_id: int, listed: int = 0) -> Screen:
    """Attach the waiting files to the item whose name, number or code was typed."""
    item = find_named_item(load_sheet(turn, sheet_id).loaded, turn.text, listed)
    return _attach_files(turn, sheet_id, item.code)


@on.act("filing.put", light=True, amends=True)
def attach_to_chosen_item(turn: Turn, sheet_id: int, number: int, stamp: str = "") -> Screen:
    """Attach the waiting files to the item whose button was pressed."""
    _check_stamp(turn, sheet_id, stamp)
    item = load_sheet(turn, sheet_id).loaded.find_item_by_number(number)
    if item is None:
        raise UnknownItem(str(number))
    return _attach_files(turn, sheet_id, item.code)


def _check_stamp(turn: Turn, sheet_id: int, stamp: str) -> None:
    """Raise StaleCard if a button was made for other files than those that are asked about now."""
    files = get_held_files(turn.kept, sheet_id)
    if stamp and files and stamp != make_stamp(files):
        raise StaleCard


def _attach_files(turn: Turn, sheet_id: int, code: str) -> Screen:
    """Attach the files that were asked about to the item, and ask about any others."""
    sheet = load_sheet(turn, sheet_id)
    files, waiting = _split_files(get_held_files(turn.kept, sheet_id))
    if not files:
        raise FileNotExpected
    is_late = not sheet.takes_evidence(code)
    if is_late and code not in find_questioned_items(turn, sheet):
        raise explain_closed_sheet(sheet.status)
    # One receipt confirms them all, however they were sent.
    album = files[-1].get("album") or f"filed:{files[-1]['sha256']}"
    attached = None
    for file in files:
        piece = _convert_held_file(file, album)
        caption = file["caption"]
        if is_late:
            explain.attach_explanation_evidence(
                turn.session, turn.me, sheet_id, code, piece, caption, turn.now
            )
        else:
            attached = act.attach_file(
                turn.session, turn.me, sheet_id, code, piece, caption, turn.now
            )
    if attached is None:
        added = explanations.show_added_evidence(turn, sheet_id, code, str(files[-1]["name"]))
        if waiting:
            return _render_question(turn, sheet_id, waiting, NOWHERE).with_notice(added.notice)
        return added
    receipt = await_following_file(turn, evidence.acknowledge_evidence(turn, sheet_id, attached))
    return ask_below_receipt(turn, sheet_id, waiting, receipt)


@on.act("filing.drop", light=True, typable=True)
def drop_asked_files(turn: Turn, sheet_id: int, stamp: str) -> Screen:
    """Drop the files that were asked about, and ask about any with later captions."""
    _check_stamp(turn, sheet_id, stamp)
    files, waiting = _split_files(get_held_files(turn.kept, sheet_id))
    if not waiting:
        return show_sheet(turn, sheet_id)
    notice = turn.t("Not saved: “%(caption)s”.", caption=format_caption(_find_subject(files)))
    return _render_question(turn, sheet_id, waiting, NOWHERE).with_notice(notice)


@on.act("filing.signed", light=True, typable=True)
def attach_as_signed(turn: Turn, sheet_id: int, position: int = 0, stamp: str = "") -> Screen:
    """Attach the waiting files to the whole sheet, as its signed copy or another paper.

    With a `stamp`, those with later captions are asked about next.
    """
    _check_stamp(turn, sheet_id, stamp)
    held = get_held_files(turn.kept, sheet_id)
    asked, waiting = _split_files(held) if stamp else (held, ())
    files = {file["sha256"]: file["name"] for file in asked}
    if not files:
        raise FileNotExpected
    receipt = sheet_files.attach_signed_copy(turn, sheet_id, files, position)
    if waiting:
        return _render_question(turn, sheet_id, waiting, NOWHERE).with_notice(receipt.notice)
    return receipt


@on.act("filing.report", light=True)
def hand_in_as_report(turn: Turn, sheet_id: int) -> Screen:
    """Hand in the one waiting file as the unit's report, and go back to the check or receipt."""
    status = load_sheet(turn, sheet_id).status
    files = get_held_files(turn.kept, sheet_id)
    period = status.period
    if len(files) != 1 or period.code not in REVIEWS:
        raise FileNotExpected
    half = HalfYear(period.cluster_id, period.year, period.code)
    name = files[0]["name"]
    report.attach_report_file(
        turn.session, turn.me, half, status.unit_id, files[0]["sha256"], name, turn.now
    )
    notice = turn.t("✅ The report has been submitted: %(name)s", name=name)
    return show_checklist(turn, sheet_id).with_notice(notice)
