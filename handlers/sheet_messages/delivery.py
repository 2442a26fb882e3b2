"""Give a text or a downloaded file to the handler that has been chosen for it."""

from dataclasses import replace
from functools import partial

from handlers.intents.fields.unconfirmed_text import submit_text
from handlers.routing_tables import on
from handlers.scoring.sheets.attachments import file_targets
from handlers.scoring.sheets.batch import batch
from handlers.scoring.sheets.importing import workbook
from handlers.sheet_messages.files import ITEM_HANDLERS, WORKBOOK_HANDLER
from handlers.sheet_messages.message import Destination, Handling, SentFile, ShownScreen
from handlers.toolkit.arguments import with_args
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.refusals import FileKindUnknown
from models.shared.topic_names import make_sheet_topic

EVIDENCE_HANDLERS = tuple(name for name in on.FILES if on.is_accepted_by(name, "evidence"))
"""If one of these is sent the unit's own filled-in workbook, it is imported instead."""


def deliver_text(turn: Turn, destination: Destination) -> Screen:
    """Save or preview a text, or read it back above its sheet or its item's evidence."""
    typed = replace(turn, text=destination.text, kept=destination.kept)
    if destination.handling in (Handling.SAVE, Handling.PREVIEW):
        name, args = unpack(destination.route)
        return on.ANSWERS[name](replace(typed, args=args))

    if destination.item:
        screen = pack("evidence.show", destination.sheet_id, destination.item)
    else:
        screen = pack("sheet.show", destination.sheet_id)
    return submit_text(typed, screen, destination.route, is_doubtful=True)


def deliver_upload(
    turn: Turn, shown: ShownScreen, file: SentFile, destination: Destination | None
) -> Screen:
    """Pass the turn's upload to its destination, or else to the screen's own handler.

    Its content may still show that it is a filled table, of this unit or of another.
    """
    upload = replace(turn.require_upload(), is_of_album=file.is_of_album, album=file.album)
    route = shown.takes
    if destination:
        route = destination.route
        upload = replace(upload, caption=destination.text)

    name, args = unpack(route) if route else ("", ())
    is_at_item = name in ITEM_HANDLERS and upload.kind != "image"
    if upload.kind == "txt" and name and not (is_at_item or on.is_accepted_by(name, "table")):
        raise FileKindUnknown(upload.name[-len(".txt") :])

    turn = replace(turn, args=args, upload=upload)
    take = partial(_pass_upload, turn, name, shown, names_sheet=bool(args))
    if name and not (is_at_item or on.is_accepted_by(name, "sheet")):
        return take()

    sheet_id = with_args(partial(_find_sheet_at_hand, topic=shown.topic))(turn)
    return batch.sort_upload(
        turn,
        sheet_id,
        take,
        is_on_screen=bool(shown.takes) or shown.topic == make_sheet_topic(sheet_id),
        is_one_of_many=file.is_of_album,
    )


def _find_sheet_at_hand(turn: Turn, sheet_id: int = 0, *, topic: str) -> int:
    """Return the id of the sheet that a file's handler would fill in; 0 if there is none."""
    return sheet_id or file_targets.find_open_sheet(turn, topic) or 0


def _pass_upload(turn: Turn, name: str, shown: ShownScreen, *, names_sheet: bool) -> Screen:
    upload = turn.require_upload()
    if name in EVIDENCE_HANDLERS and workbook.is_own_editable_workbook(turn, upload):
        return on.FILES[WORKBOOK_HANDLER](replace(turn, args=()))
    if not name:
        raise file_targets.explain_unkept_file(turn, shown.topic, shown.route)

    if name in ITEM_HANDLERS and (preview := with_args(workbook.preview_table)(turn)):
        return preview
    if name == WORKBOOK_HANDLER and not names_sheet:
        return workbook.import_unexpected_workbook(turn, shown.topic, shown.route)
    return on.FILES[name](turn)
