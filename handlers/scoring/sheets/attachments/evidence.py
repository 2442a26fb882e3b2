"""Evidence for a sheet's items: the unit adds, describes and removes it, and reviewers see it."""

from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.layouts import SHEET_PAGE
from handlers.scoring.sheets import answer_confirmation_view
from handlers.scoring.sheets.answer_confirmation import confirm_doubtful_answer
from handlers.scoring.sheets.attachments import evidence_view as view
from handlers.scoring.sheets.attachments import evidence_words
from handlers.scoring.sheets.attachments.last_sent import (
    await_following_file,
    find_misplaced,
    list_album,
    list_last_sent,
)
from handlers.scoring.sheets.attachments.sheet_files import attach_signed_copy
from handlers.scoring.sheets.follow_up_question import ask_target
from handlers.scoring.sheets.loading import (
    find_named_item,
    find_state,
    get_item_code,
    only_names_item,
)
from handlers.scoring.sheets.saving import confirm_and_advance
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnValue
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Button, NoticeCue, Screen, button, join_lines
from handlers.toolkit.turn import Turn, Upload
from models.criteria.queries import get_cached_table
from models.criteria.rules.partial_answers import is_answer, read_lone_amount
from models.criteria.rules.readings import list_readings
from models.criteria.rules.sentence_answers.answers import is_bare_answer
from models.criteria.rules.table import Item
from models.people.refusals import NotForYou
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.sheets import evidence as act
from models.scoring.actions.sheets.sheet import answer_if_clear
from models.scoring.queries.cross_scores import find_own_cross_task
from models.scoring.queries.sheets.evidence import (
    Piece,
    Use,
    find_cross_duplicates,
    find_evidence_piece,
    find_reused_evidence,
    list_evidence_pieces,
)
from models.scoring.queries.sheets.sheet import (
    ItemState,
    SheetDetails,
    load_own_sheet_details,
    load_sheet_details,
)
from models.scoring.refusals import (
    ChangedMeanwhile,
    DecisionIncomplete,
    EnteredByProxy,
    EvidenceGone,
    NoDocumentDetails,
    NotAsked,
    NothingToDescribe,
)
from models.scoring.rules.evidence import (
    Decision,
    asks_decision,
    names_document,
    parse_decision,
    reads_as_link,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import EvidenceKind
from models.scoring.visibility import build_reader
from models.shared.refusals import UnknownButton

LAST_PAGE = 999
"""Stands for the last page of any list, which holds the newest evidence."""


def convert_upload(upload: Upload) -> act.NewEvidence:
    """Convert an uploaded file to the evidence that the actions take."""
    kind = EvidenceKind(upload.kind)
    return act.NewEvidence(kind, upload.sha256, upload.name, upload.size, album=upload.album)


# -- the unit's sheet -------------------------------------------------------------------------


def _load_own_sheet(turn: Turn, sheet_id: int) -> tuple[OpenSheet, SheetDetails]:
    opened = access.load_own_sheet(turn.session, turn.me, sheet_id, turn.today)
    return opened, load_own_sheet_details(turn.session, turn.me, sheet_id, turn.now)


def _find_own_item_code(turn: Turn, sheet_id: int, number: int) -> str:
    _, sheet = _load_own_sheet(turn, sheet_id)
    return get_item_code(sheet, number)


def _list_pieces(turn: Turn, sheet: SheetDetails, code: str) -> tuple[Piece, ...]:
    return tuple(
        filter(sheet.shows_piece, list_evidence_pieces(turn.session, sheet.status.sheet_id, code))
    )


def _load_sheet_of(turn: Turn, piece: Piece) -> tuple[OpenSheet, SheetDetails]:
    opened, sheet = _load_own_sheet(turn, piece.sheet_id)
    if not sheet.shows_piece(piece):
        raise EnteredByProxy
    return opened, sheet


def _render_list(
    turn: Turn, sheet_id: int, code: str, page: int = LAST_PAGE, other: int = 0
) -> Screen:
    opened, sheet = _load_own_sheet(turn, sheet_id)
    pieces = _list_pieces(turn, sheet, code)
    uses = find_reused_evidence(turn.session, opened)
    sent = list_last_sent(turn, sheet_id) if pieces else []
    fresh = [piece for piece in sent if piece in pieces and sheet.may_change(piece)]
    fresh, other = find_misplaced(sheet, fresh) or (fresh, other)
    folds = not turn.by_zalo
    return view.render_list(sheet, code, pieces, uses, page, turn.t, fresh, other, folds=folds)


@on.show("evidence.show", word=Word.EVIDENCE, about={"item"})
def list_evidence(
    turn: Turn, sheet_id: int, number: int, page: PageNumber = 0, other: int = 0
) -> Screen:
    """List a page of an item's evidence; what was just sent may be meant for item `other`."""
    code = _find_own_item_code(turn, sheet_id, number)
    return _render_list(turn, sheet_id, code, page, other)


@on.file("evidence.take", accepts={"evidence"})
def attach_file(
    turn: Turn,
    sheet_id: int,
    number: int,
    asked: int = 0,
    seen: int = 0,
    result: str = "",
    other: int = 0,
) -> Screen:
    """Attach a file to item `number`. Its caption may answer that item, or else describes it.

    `asked` is the item that is asked on screen, at version `seen`. Only the page, where the text is
    typed in that item's field, lets an answer take the file there. A `result` waits for its target,
    which is asked for again. The file can be moved to `asked`, or else to item `other`, by one
    press.
    """
    if turn.upload is None:
        raise UnknownButton
    _, sheet = _load_own_sheet(turn, sheet_id)
    file = convert_upload(turn.upload)
    text = turn.upload.caption
    state = sheet.items[get_item_code(sheet, asked or number)]
    is_question_open = (asked == number or turn.by_page) if asked else state.answer is None
    if sheet.status.editable and is_question_open and not result:
        reading = list_readings(state.item, text, state.target, is_asked=True)[0]
        if is_answer(state.item, reading, state.target) and is_bare_answer(state.item, text):
            version = seen if asked else state.version
            return _answer_with_file(
                turn, sheet_id, state, turn.upload, version, is_asked=bool(asked)
            )
        if amount := read_lone_amount(state.item, text, state.target):
            number = state.number
            text = ""
            result = amount
    attached = act.attach_file(
        turn.session, turn.me, sheet_id, get_item_code(sheet, number), file, text, turn.now
    )
    if result:
        question = ask_target(turn, sheet_id, number, result)
        return question.with_notice(turn.t("✅ The evidence has been received."))
    receipt = acknowledge_evidence(turn, sheet_id, attached, asked or other)
    if _was_just_answered_by_caption(turn, sheet, attached):
        # This receipt takes the place of the one that has named the points.
        confirmation = answer_confirmation_view.confirm_answer(sheet, attached.code, turn.t)
        return receipt.with_notice(confirmation, NoticeCue.EVIDENCE_CHANGED)
    return receipt


def _was_just_answered_by_caption(
    turn: Turn, sheet: SheetDetails, attached: act.AttachedEvidence
) -> bool:
    """Say whether an item's answer has come with an earlier file of the same album."""
    answered_at = sheet.items[attached.code].at
    album = list_album(turn, sheet.status.sheet_id, turn.require_upload().album)
    earlier = (x for x in album if x.evidence_id != attached.evidence_id)
    return any(x.code == attached.code and x.at == answered_at for x in earlier)


def _answer_with_file(
    turn: Turn,
    sheet_id: int,
    state: ItemState,
    upload: Upload,
    expected_version: int,
    *,
    is_asked: bool,
) -> Screen:
    code = state.item.code
    file = convert_upload(upload)
    text = upload.caption
    attached = act.attach_file(turn.session, turn.me, sheet_id, code, file, "", turn.now)
    try:
        saved = answer_if_clear(
            turn.session, turn.me, sheet_id, str(state.number), text, expected_version, turn.now
        )
    except ChangedMeanwhile as refusal:
        # The colleague's answer stays; this text describes the file.
        act.attach_file(turn.session, turn.me, sheet_id, code, file, text, turn.now)
        return acknowledge_evidence(turn, sheet_id, attached).with_notice(refusal.describe(turn.t))
    if saved is None:
        return _confirm_answer(turn, sheet_id, state.number, text, expected_version)
    if is_asked and not turn.by_page:
        receipt = acknowledge_evidence(turn, sheet_id, attached)
        step = confirm_and_advance(turn, sheet_id, saved).extend_notice(receipt.notice)
        # The rest of an album follows its first photo, also where a file is otherwise asked about.
        follows = get_route_name(step.takes) == "evidence.take"
        return step if follows else replace(step, takes=receipt.takes)
    confirmation = answer_confirmation_view.confirm_answer(
        _load_own_sheet(turn, sheet_id)[1], code, turn.t
    )
    return acknowledge_evidence(turn, sheet_id, attached).with_notice(confirmation)


def _confirm_answer(
    turn: Turn, sheet_id: int, number: int, text: str, expected_version: int
) -> Screen:
    screen = confirm_doubtful_answer(turn, sheet_id, number, text, expected_version)
    return screen.with_notice(turn.t("✅ The evidence has been received."))


@on.text("evidence.typed", kind=OwnValue())
def save_link_or_decision(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Attach a typed link, or save a typed decision for the newest evidence that has none."""
    code = _find_own_item_code(turn, sheet_id, number)
    if reads_as_link(turn.text):
        attached = act.attach_link(turn.session, turn.me, sheet_id, code, turn.text, turn.now)
        return acknowledge_evidence(turn, sheet_id, attached)
    _, sheet = _load_own_sheet(turn, sheet_id)
    is_decision_due = asks_decision(sheet.loaded.table, sheet.items[code].item)
    needs_issuer = is_decision_due or not names_document(turn.text)
    try:
        decision = parse_decision(turn.text, turn.today, needs_issuer=needs_issuer)
    except DecisionIncomplete as incomplete:
        # Nobody has asked for a decision here, so a text without its number and date is none.
        if {"number", "date"}.issubset(incomplete.missing):
            raise NoDocumentDetails from None
        raise
    editable = tuple(filter(sheet.may_change, list_evidence_pieces(turn.session, sheet_id, code)))
    newest = next((piece for piece in reversed(editable) if _awaits(piece, decision)), None)
    if newest is None:
        raise NothingToDescribe
    act.describe_evidence(turn.session, turn.me, newest.evidence_id, decision, turn.now)
    return _acknowledge_decision(turn, sheet_id, newest)


def _awaits(piece: Piece, decision: Decision) -> bool:
    """Say whether a piece has no number yet, or this decision's number without its issuer."""
    return not piece.number or (piece.number == decision.number and not piece.issuer)


def acknowledge_evidence(
    turn: Turn, sheet_id: int, attached: act.AttachedEvidence, other: int = 0
) -> Screen:
    """List the item's evidence, confirming the new one and warning of its format or its reuse."""
    opened = access.load_own_sheet(turn.session, turn.me, sheet_id, turn.today)
    piece = find_evidence_piece(turn.session, attached.evidence_id)
    uses = find_reused_evidence(turn.session, opened).get(attached.evidence_id, ())
    loaded = get_cached_table(turn.session, opened.period.criteria_set_id, opened.content_hash)
    item = loaded.items[attached.code]
    notice = evidence_words.confirm_received(item, turn.t)
    if not attached.new:
        name = evidence_words.name_proven_item(item, turn.t)
        notice = turn.t("This evidence is already attached to %(item)s.", item=name)
    if piece is not None:
        format_warning = view.warn_other_format(loaded.table, piece, turn.t)
        # A chat leaves out the list, which would show what was read from the caption.
        decision = not turn.by_page and evidence_words.format_decision_reference(piece, turn.t)
        notice = join_lines(
            notice,
            decision,
            format_warning,
            *evidence_words.list_reuse_warnings(piece, uses, turn.t),
        )
    return _render_list(turn, sheet_id, attached.code, other=other).with_notice(
        notice, NoticeCue.EVIDENCE_CHANGED
    )


def _acknowledge_decision(turn: Turn, sheet_id: int, piece: Piece) -> Screen:
    opened = access.load_own_sheet(turn.session, turn.me, sheet_id, turn.today)
    uses = find_reused_evidence(turn.session, opened).get(piece.evidence_id, ())
    updated = find_evidence_piece(turn.session, piece.evidence_id) or piece
    confirmation = turn.t(
        "✅ Saved: %(decision)s", decision=evidence_words.format_decision_reference(updated, turn.t)
    )
    notice = join_lines(confirmation, *evidence_words.list_reuse_warnings(updated, uses, turn.t))
    return _render_list(turn, sheet_id, piece.code).with_notice(notice, NoticeCue.EVIDENCE_CHANGED)


# -- one piece --------------------------------------------------------------------------------


def _load_piece(turn: Turn, evidence_id: int) -> Piece:
    piece = find_evidence_piece(turn.session, evidence_id)
    if piece is None:
        raise EvidenceGone
    return piece


def _find_position(turn: Turn, piece: Piece) -> int:
    """Return the position of the evidence in its item's list, counted from 1."""
    pieces = list_evidence_pieces(turn.session, piece.sheet_id, piece.code)
    return [other.evidence_id for other in pieces].index(piece.evidence_id) + 1


@on.show("evidence.piece")
def show_evidence(turn: Turn, evidence_id: int) -> Screen:
    """Show one file or link of the unit's own sheet."""
    piece = _load_piece(turn, evidence_id)
    opened, sheet = _load_sheet_of(turn, piece)
    uses = find_reused_evidence(turn.session, opened).get(piece.evidence_id, ())
    return view.render_evidence(sheet, piece, _find_position(turn, piece), uses, turn.t)


@on.show("evidence.see", needs="file")
def send_own_file(turn: Turn, evidence_id: int) -> Screen:
    """Send a file of the unit's own evidence."""
    piece = _load_piece(turn, evidence_id)
    _, sheet = _load_sheet_of(turn, piece)
    screen = show_evidence(turn, evidence_id)
    return screen.with_files(view.make_file(piece, sheet, turn.t)) if piece.is_file else screen


@on.show("evidence.describe")
def ask_decision_reference(turn: Turn, evidence_id: int) -> Screen:
    """Ask for the number, date and issuer of the decision that the evidence shows."""
    piece = _load_piece(turn, evidence_id)
    _, sheet = _load_sheet_of(turn, piece)
    return view.render_decision_question(sheet, piece, _find_position(turn, piece), turn.t)


@on.text("evidence.described", kind=OwnValue())
def save_decision_reference(turn: Turn, evidence_id: int) -> Screen:
    """Save the typed number, date and issuer of the evidence."""
    piece = _load_piece(turn, evidence_id)
    access.load_own_sheet(turn.session, turn.me, piece.sheet_id, turn.today)
    decision = parse_decision(turn.text, turn.today)
    act.describe_evidence(turn.session, turn.me, piece.evidence_id, decision, turn.now)
    return _acknowledge_decision(turn, piece.sheet_id, piece)


@on.show("evidence.drop")
def confirm_removal(turn: Turn, evidence_id: int) -> Screen:
    """Ask before evidence is removed."""
    piece = _load_piece(turn, evidence_id)
    _, sheet = _load_sheet_of(turn, piece)
    return view.confirm_removal(sheet, piece, _find_position(turn, piece), turn.t)


@on.act("evidence.remove", light=True, amends=True)
def remove_evidence(turn: Turn, evidence_id: int, first_id: int = 0) -> Screen:
    """Remove a piece, and those that the person sent before it from `first_id` on."""
    piece = _load_piece(turn, evidence_id)
    piece_ids = act.list_sent_together(turn.session, turn.me, first_id, evidence_id)
    for piece_id in piece_ids:
        act.remove_evidence(turn.session, turn.me, piece_id, turn.now)
    notice = evidence_words.confirm_removed(len(piece_ids), turn.t)
    return _render_list(turn, piece.sheet_id, piece.code).with_notice(
        notice, NoticeCue.EVIDENCE_CHANGED
    )


def pack_removal(turn: Turn, sheet_id: int, on_screen: str) -> str:
    """Return the route for a typed wish to remove a photo; empty if there is no evidence.

    What was just sent and is `on_screen` goes at once. Any other piece is shown first.
    """
    name, args = unpack(on_screen)
    if name in ("evidence.piece", "evidence.drop"):
        return pack("evidence.drop", args[0])
    _, sheet = _load_own_sheet(turn, sheet_id)
    pieces = list_evidence_pieces(turn.session, sheet_id)
    if name == "evidence.show":
        pieces = _list_pieces(turn, sheet, get_item_code(sheet, int(args[1])))
        fresh = list_last_sent(turn, sheet_id)
        if fresh and fresh[-1] in pieces:
            return pack("evidence.remove", fresh[-1].evidence_id, fresh[0].evidence_id)
    ids = [
        piece.evidence_id
        for piece in pieces
        if sheet.shows_piece(piece) and sheet.may_change(piece)
    ]
    return pack("evidence.drop", max(ids)) if ids else ""


def offer_moving_to(turn: Turn, sheet: SheetDetails, code: str) -> list[Button]:
    """Return the button that moves what was just sent to an item; none if nothing is elsewhere."""
    sent = list_last_sent(turn, sheet.status.sheet_id)
    if not sent or sent[0].code == code:
        return []
    return [view.offer_move(sheet, sent, sheet.items[code].number, turn.t)]


@on.show("evidence.where")
def ask_item_to_move_evidence_to(turn: Turn, evidence_id: int, first_id: int = 0) -> Screen:
    """Ask to which item a piece is to move, with those sent before it from `first_id` on."""
    piece = _load_piece(turn, evidence_id)
    sheet = _load_sheet_of(turn, piece)[1]
    count = len(act.list_sent_together(turn.session, turn.me, first_id, evidence_id))
    return view.ask_item_to_move_evidence_to(sheet, piece, turn.t, first_id, count)


def _names_item(turn: Turn, evidence_id: int) -> bool:
    return only_names_item(turn, _load_sheet_of(turn, _load_piece(turn, evidence_id))[1].loaded)


def _find_destination(turn: Turn, sheet: SheetDetails, piece: Piece) -> Item:
    listed = (state.number for state in view.list_destinations(sheet, piece))
    return find_named_item(sheet.loaded, turn.text, *listed)


def _read_destination_back(turn: Turn, evidence_id: int) -> Markup:
    piece = _load_piece(turn, evidence_id)
    item = _find_destination(turn, _load_sheet_of(turn, piece)[1], piece)
    return evidence_words.ask_if_proven(item, turn.t)


@on.act("evidence.move", light=True, amends=True)
@on.text("evidence.moved", kind=OwnValue(_names_item, _read_destination_back))
def move_evidence(turn: Turn, evidence_id: int, pressed: str, first_id: int) -> Screen:
    """Move a piece, or all from `first_id` on, to the item that was pressed or typed."""
    piece = _load_piece(turn, evidence_id)
    sheet = _load_sheet_of(turn, piece)[1]
    item = find_state(sheet, pressed).item if pressed else _find_destination(turn, sheet, piece)
    piece_ids = act.list_sent_together(turn.session, turn.me, first_id, evidence_id)
    album = f"moved:{evidence_id}"  # so that they can be moved back together
    for piece_id in piece_ids:
        act.move_evidence(turn.session, turn.me, piece_id, item.code, turn.now, album)
    notice = evidence_words.confirm_moved(item, len(piece_ids), turn.t)
    origin = sheet.items[piece.code].number
    screen = _render_list(turn, piece.sheet_id, item.code, other=origin)
    return await_following_file(turn, screen.with_notice(notice, NoticeCue.EVIDENCE_CHANGED))


@on.act("evidence.signed", light=True, amends=True)
def move_to_signed_copy(turn: Turn, evidence_id: int, first_id: int) -> Screen:
    """Make a file, or all from `first_id` on, the sheet's signed copy instead of evidence."""
    sheet_id = _load_sheet_of(turn, _load_piece(turn, evidence_id))[1].status.sheet_id
    piece_ids = act.list_sent_together(turn.session, turn.me, first_id, evidence_id)
    files = [piece for piece in (_load_piece(turn, x) for x in piece_ids) if piece.is_file]
    for piece in files:
        act.remove_evidence(turn.session, turn.me, piece.evidence_id, turn.now)
    return attach_signed_copy(turn, sheet_id, {piece.sha256: piece.name for piece in files})


# -- for reviewers ----------------------------------------------------------------------------


def _load_for_reviewer(turn: Turn, sheet_id: int) -> tuple[OpenSheet, SheetDetails]:
    opened = access.load_sheet_for_evidence(turn.session, turn.me, sheet_id, turn.today)
    part = access.find_permitted_items(turn.session, turn.me, opened, turn.today)
    return opened, load_sheet_details(turn.session, opened, turn.now, part=part)


@on.show("evidence.of")
def list_for_reviewer(turn: Turn, sheet_id: int, number: int, page: PageNumber = 0) -> Screen:
    """List an item's evidence read-only, for anyone who may see it."""
    opened, sheet = _load_for_reviewer(turn, sheet_id)
    return _render_reviewer_list(turn, opened, sheet, get_item_code(sheet, number), page)


def _render_reviewer_list(
    turn: Turn, opened: OpenSheet, sheet: SheetDetails, code: str, page: int
) -> Screen:
    if code not in sheet.items:
        raise NotForYou
    task_id = _find_cross_task(turn, opened, code)
    number = sheet.items[code].number
    back = (
        button(turn.t("◀️ Back to the item"), "cross.item", task_id, number)
        if task_id
        else _offer_back(turn, opened, sheet, code)
    )
    pieces = _list_pieces(turn, sheet, code)
    screen = view.render_reviewer_list(
        sheet, code, pieces, _find_other_uses(turn, opened), page, back, turn.t
    )
    return replace(screen, kept={"task": task_id} if task_id else {})


def _find_cross_task(turn: Turn, opened: OpenSheet, code: str) -> int | None:
    """Return the id of the cross-scoring task for which the reader is looking, if any.

    Raises NotAsked if the item is not part of that task.
    """
    task = find_own_cross_task(turn.session, turn.me, opened.sheet.id, turn.now, turn.today)
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    if task is None or not (
        reader.is_only_rater(opened.sheet) or turn.kept.get("task") == task.task_id
    ):
        return None
    if code not in task.items:
        raise NotAsked(code)
    return task.task_id


def _find_other_uses(turn: Turn, opened: OpenSheet) -> dict[int, tuple[Use, ...]]:
    """Return where else the sheet's evidence is used, as far as this reader may know."""
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    if reader.is_only_rater(opened.sheet) or reader.sees_only_part(opened.sheet):
        return {}  # this reader may not learn about other items or units
    uses = {
        # The year's other sheet of this unit may not be public yet.
        evidence_id: tuple(use for use in own if use.period is None)
        for evidence_id, own in find_reused_evidence(turn.session, opened).items()
    }
    for evidence_id, others in find_cross_duplicates(
        turn.session, turn.me, opened, turn.today
    ).items():
        uses[evidence_id] = (*uses.get(evidence_id, ()), *others)
    return uses


def _offer_back(turn: Turn, opened: OpenSheet, sheet: SheetDetails, code: str) -> Button:
    """Return a button to the item's appraisal, else to the open score table, else to the board."""
    sheet_id = sheet.status.sheet_id
    number = sheet.items[code].number
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    is_outside_body = reader.appraises_part(opened.sheet)
    if is_outside_body or (
        opened.period.stage is Stage.APPRAISAL and reader.may_appraise(opened.sheet)
    ):
        return button(turn.t("◀️ Back to the item"), "appraisal.item", sheet_id, number)
    if opened.period.stage.is_open:
        return button(turn.t("◀️ Back to the item"), "ranking.item", sheet_id, number)
    page = (number - 1) // SHEET_PAGE
    return button(turn.t("◀️ Back to the sheet"), "board.sheet", sheet_id, page)


@on.show("evidence.send", needs="file")
def send_file_to_reviewer(turn: Turn, evidence_id: int) -> Screen:
    """Send one file of evidence to a reviewer."""
    piece = _load_piece(turn, evidence_id)
    opened, sheet = _load_for_reviewer(turn, piece.sheet_id)
    if not sheet.shows_piece(piece):
        raise NotForYou
    page = (_find_position(turn, piece) - 1) // view.SENT_AT_ONCE
    screen = _render_reviewer_list(turn, opened, sheet, piece.code, page)
    return screen.with_files(view.make_file(piece, sheet, turn.t)) if piece.is_file else screen


@on.show("evidence.all", needs="file")
def send_page_of_files(turn: Turn, sheet_id: int, number: int, page: PageNumber = 0) -> Screen:
    """Send all files on a page of the reviewer's list; pictures go as an album."""
    opened, sheet = _load_for_reviewer(turn, sheet_id)
    code = get_item_code(sheet, number)
    screen = _render_reviewer_list(turn, opened, sheet, code, page)
    start = page * view.SENT_AT_ONCE
    shown = _list_pieces(turn, sheet, code)[start:][: view.SENT_AT_ONCE]
    return screen.with_files(
        *(view.make_file(piece, sheet, turn.t) for piece in shown if piece.is_file)
    )
