"""Which sheet and item a photo or a document is for."""

from dataclasses import replace
from datetime import timedelta

from handlers.scoring.sheets.attachments import file_targets
from handlers.scoring.sheets.attachments.last_sent import (
    FOLLOWING_HANDLER,
    list_album,
    list_last_sent,
)
from handlers.scoring.sheets.batch import batch
from handlers.scoring.sheets.importing.unexpected_criteria import may_send_criteria
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.scoring.sheets.part import read_field_numbers
from handlers.scoring.sheets.sheet_routes import is_own_sheet_route
from handlers.sheet_messages.message import (
    Destination,
    Handling,
    SentFile,
    ShownScreen,
    is_sheet_field,
)
from handlers.toolkit.arguments import with_args
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.turn import Turn
from models.criteria.rules.partial_answers import read_lone_amount
from models.criteria.rules.sentence_answers.answers import is_bare_answer
from models.scoring.queries.sheets.evidence import list_evidence_pieces
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.rules.captions import list_caption_items, read_coded_caption
from models.scoring.rules.item_mentions import describes_subject
from models.shared.refusals import Refusal
from models.shared.topic_names import make_sheet_topic

FOLLOWS_ANSWER_FOR = timedelta(hours=2)
"""For so long after an answer or its last photo, a photo is taken to prove that item."""
EVIDENCE_HANDLER = "evidence.take"
"""Takes a file for the item that is open, or has just been answered."""
_NAMED_ITEM_HANDLER = "evidence.named"
ITEM_HANDLERS = (EVIDENCE_HANDLER, _NAMED_ITEM_HANDLER, FOLLOWING_HANDLER)
WORKBOOK_HANDLER = "workbook.take"
"""Receives a workbook that is sent to a screen which asks for no file."""
UNASSIGNED_FILE_HANDLER = "filing.take"
"""Receives any other such file, and reads from its caption, or asks, what it is."""
_EXPLANATION_HANDLER = "explaining.take"
_PAPER_HANDLER = "sheetfiles.take"
_OWN_SHEET_HANDLERS = (
    *ITEM_HANDLERS,
    UNASSIGNED_FILE_HANDLER,
    WORKBOOK_HANDLER,
    _EXPLANATION_HANDLER,
)
_ANSWERED_ARGUMENT = {EVIDENCE_HANDLER: 1, FOLLOWING_HANDLER: 1, UNASSIGNED_FILE_HANDLER: 2}
"""Where a file's handler has the number of the item that was just answered."""
_ITEM_ROUTES = ("sheet.item:", "evidence.show:", "explaining.item:")
"""These show one item of the unit's sheet, for which a file is then meant."""


def find_file_destination(turn: Turn, shown: ShownScreen, file: SentFile) -> Destination | None:
    """Decide where a file goes; None if the screen's own handler takes it.

    A code in its caption comes first, then the item that is open or has just been answered, then
    the caption's words, and last the item of the file before it. Raises Refusal if nothing can
    take it.
    """
    if destination := _direct_by_code(turn, shown, file):
        return destination
    if destination := _resume_interrupted_paper(shown, file):
        return destination
    if file.is_late:
        return _direct_unexpected_file(turn, replace(shown, route="", asks=""), file)
    if shown.takes:
        return _heed_words(turn, shown, file) or _doubt_old_answer(turn, shown, file)
    return _direct_unexpected_file(turn, shown, file)


def _direct_by_code(turn: Turn, shown: ShownScreen, file: SentFile) -> Destination | None:
    """Direct a file to the item whose code is in its caption, unless another paper is awaited."""
    is_other_paper = shown.takes and not shown.takes.startswith(_OWN_SHEET_HANDLERS)
    may_be_evidence = file.caption and not is_other_paper
    sheet = file_targets.find_sheet_for_evidence(turn, shown.topic) if may_be_evidence else None
    if sheet is None:
        return None
    if shown.takes.startswith(_EXPLANATION_HANDLER):
        return _direct_beside_explanation(turn, shown, sheet, file.caption)

    beside = read_field_numbers(shown.asks) if is_sheet_field(shown.asks) else ()
    coded = read_coded_caption(file.caption, sheet.loaded, *filter(None, beside))
    if coded is None:
        return None
    sheet_id = sheet.status.sheet_id
    if len(coded.items) != 1 or not _takes_files(turn, sheet, coded.items[0].code):
        return Destination(Handling.OFFER, UNASSIGNED_FILE_HANDLER, file.caption, sheet_id)

    destination = _direct_to_item(turn, sheet, coded.items[0].code, coded.description)
    if destination.handler != EVIDENCE_HANDLER:
        return destination
    options = [int(coded.may_answer), _read_placed_id(shown)]
    return replace(destination, handler=_NAMED_ITEM_HANDLER, options=options)


def _heed_words(turn: Turn, shown: ShownScreen, file: SentFile) -> Destination | None:
    """Keep a file from following the one before it, if its caption has words of its own."""
    name, args = unpack(shown.takes)
    if name != FOLLOWING_HANDLER or not file.caption:
        return None
    sheet_id, number = map(int, args[:2])
    if is_sheet_field(shown.asks) and read_field_numbers(shown.asks)[0] == number:
        return None  # that item's own question is open
    sheet = load_sheet(turn, sheet_id)
    if not _has_own_subject(turn, sheet, get_item_code(sheet, number), file.caption):
        return None
    options = [0, 0, _read_placed_id(shown)]
    return Destination(
        Handling.OFFER, UNASSIGNED_FILE_HANDLER, file.caption, sheet_id, options=options
    )


def _has_own_subject(turn: Turn, sheet: SheetDetails, code: str, caption: str) -> bool:
    """Say whether a caption does more than repeat the last one, or give an item's result."""
    state = sheet.items[code]
    if is_bare_answer(state.item, caption):
        return False
    if any(piece.caption == caption for piece in list_last_sent(turn, sheet.status.sheet_id)):
        return False
    named = list_caption_items(caption, sheet.loaded)
    if read_lone_amount(state.item, caption, state.target):
        return any(item.code != code for item in named)
    return bool(named) or describes_subject(caption)


def _read_placed_id(shown: ShownScreen) -> int:
    """Return the id of the piece that files at this screen follow; 0 if they follow none."""
    is_following = get_route_name(shown.takes) == FOLLOWING_HANDLER
    return int(unpack(shown.takes)[1][3]) if is_following else 0


def _direct_to_item(turn: Turn, sheet: SheetDetails, code: str, caption: str) -> Destination:
    """Direct a file to an item's evidence or explanation. Raises Refusal if both are closed."""
    sheet_id = sheet.status.sheet_id
    number = sheet.loaded.number_of[code]
    if sheet.takes_evidence(code):
        return Destination(Handling.SAVE, EVIDENCE_HANDLER, caption, sheet_id, number)
    if code in file_targets.find_questioned_items(turn, sheet):
        return Destination(Handling.SAVE, _EXPLANATION_HANDLER, caption, sheet_id, number, [0])
    raise file_targets.explain_closed_sheet(sheet.status)


def _direct_beside_explanation(
    turn: Turn, shown: ShownScreen, sheet: SheetDetails, caption: str
) -> Destination | None:
    """Direct a file to a named item that can be explained.

    Any other caption may be the explanation of the item on screen.
    """
    coded = read_coded_caption(caption, sheet.loaded)
    if coded is None:
        return None
    questioned = file_targets.find_questioned_items(turn, sheet)
    if len(coded.items) != 1 or coded.items[0].code not in questioned:
        return None

    sheet_id, on_screen, *_ = unpack(shown.takes)[1]
    number = sheet.loaded.number_of[coded.items[0].code]
    return Destination(
        Handling.SAVE, _EXPLANATION_HANDLER, coded.description, int(sheet_id), number, [on_screen]
    )


def _resume_interrupted_paper(shown: ShownScreen, file: SentFile) -> Destination | None:
    """Take a file for the sheet's paper that was being asked for when news came."""
    if shown.takes or get_route_name(file.interrupted_handler) != _PAPER_HANDLER:
        return None
    sheet_id, *position = unpack(file.interrupted_handler)[1]
    return Destination(Handling.SAVE, _PAPER_HANDLER, file.caption, int(sheet_id), options=position)


def _doubt_old_answer(turn: Turn, shown: ShownScreen, file: SentFile) -> Destination | None:
    """Keep a file from the item that was answered last, if that was hours ago.

    Only the first files after an answer go there whatever their caption says.
    """
    position = _ANSWERED_ARGUMENT.get(get_route_name(shown.takes))
    is_at_step = shown.route.startswith(("sheet.item:", "sheet.part:", "sheet.check:"))
    if turn.by_page or position is None or not is_at_step:
        return None
    args = (*unpack(shown.takes)[1], "0", "0")
    sheet_id = int(args[0])
    answered = int(args[position])
    asked = read_field_numbers(shown.asks)[0] if shown.asks else 0
    if answered in (0, asked):
        return None

    sheet = load_sheet(turn, sheet_id)
    code = get_item_code(sheet, answered)
    answered_at = sheet.items[code].at
    pieces = list_evidence_pieces(turn.session, sheet_id, code)
    moments = [answered_at, *(piece.at for piece in pieces)]
    if file.caption and _has_own_subject(turn, sheet, code, file.caption):
        album = list_album(turn, sheet_id, file.album)  # whose caption may be on any of its photos
        earlier = (piece for piece in pieces if piece.caption or piece not in album)
        is_first = answered_at and all(piece.at < answered_at for piece in earlier)
        moments = [answered_at] if is_first else []
    if any(turn.now - moment <= FOLLOWS_ANSWER_FOR for moment in filter(None, moments)):
        return None
    return Destination(
        Handling.OFFER, UNASSIGNED_FILE_HANDLER, file.caption, sheet_id, options=[0, answered]
    )


def _direct_unexpected_file(turn: Turn, shown: ShownScreen, file: SentFile) -> Destination:
    """Direct a file for which the screen has no handler. Raises Refusal."""
    if file.is_workbook:
        return Destination(Handling.READ_BACK, WORKBOOK_HANDLER, file.caption)
    try:
        return _direct_to_own_sheet(turn, shown, file)
    except Refusal:
        may_be_other_sheet = file.is_document and not shown.asks
        if may_be_other_sheet and batch.find_batch_period(turn) is not None:
            return Destination(Handling.READ_BACK, "", file.caption)
        raise


def _direct_to_own_sheet(turn: Turn, shown: ShownScreen, file: SentFile) -> Destination:
    """Direct a file to the item on screen, or else ask what it is. Raises Refusal."""
    is_about_sheet = is_own_sheet_route(shown.asks) or shown.asks.startswith("explaining.")
    if shown.asks and not is_about_sheet:
        submitted_id = file_targets.find_submitted_sheet(turn, shown.topic)
        return _ask_what_it_is(turn, shown, file, submitted_id)
    if shown.route.startswith(_ITEM_ROUTES):
        at_item = replace(turn, args=unpack(shown.route)[1][:2])
        sheet, code = with_args(_load_shown_item)(at_item)
        if _takes_files(turn, sheet, code) or not file_targets.takes_signed_copy(sheet.status):
            return _direct_to_item(turn, sheet, code, file.caption)

    sheet_id = file_targets.find_sheet_for_file(turn, shown.topic)
    is_sheet_shown = sheet_id is not None and shown.topic == make_sheet_topic(sheet_id)
    if file.is_document and may_send_criteria(turn) and not is_sheet_shown:
        return Destination(Handling.READ_BACK, WORKBOOK_HANDLER, file.caption)
    return _ask_what_it_is(turn, shown, file, sheet_id)


def _takes_files(turn: Turn, sheet: SheetDetails, code: str) -> bool:
    return sheet.takes_evidence(code) or code in file_targets.find_questioned_items(turn, sheet)


def _ask_what_it_is(
    turn: Turn, shown: ShownScreen, file: SentFile, sheet_id: int | None
) -> Destination:
    """Offer a sheet's items and papers for a file. Raises Refusal if there is no such sheet."""
    if sheet_id is None:
        raise file_targets.explain_unkept_file(turn, shown.topic, shown.route)
    return Destination(Handling.OFFER, UNASSIGNED_FILE_HANDLER, file.caption, sheet_id)


def _load_shown_item(turn: Turn, sheet_id: int, number: int) -> tuple[SheetDetails, str]:
    sheet = load_sheet(turn, sheet_id)
    return sheet, get_item_code(sheet, number)
