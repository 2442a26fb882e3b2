"""Read a head's file as a criteria table, although her screen has not asked for one."""

from contextlib import suppress

from handlers.criteria import transcript
from handlers.criteria.table_file_reader import is_in_senders_layout, read_criteria_rows
from handlers.scoring.sheets.attachments.unassigned_files import (
    get_held_files,
    keep_upload_and_ask_item,
)
from handlers.scoring.sheets.attachments.unassigned_files_view import CRITERIA_ROWS, may_be_criteria
from handlers.scoring.sheets.importing.filled_table import read_filled_table
from handlers.scoring.sheets.loading import load_sheet
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.refusals import NoTableFound
from models.criteria.rules.transcript.model import restore_rows
from models.people.access import Right, has_right
from models.scoring.rules.score_column import has_self_scores
from models.shared.refusals import FileNotExpected, PictureNotRead, Refusal


def may_send_criteria(turn: Turn) -> bool:
    """Say whether the person may import the criteria table of her cluster."""
    return turn.me.seat is not None and has_right(turn.seat, Right.RUN)


def try_as_criteria(turn: Turn, sheet_id: int | None, route: str) -> Screen | None:
    """Import or offer the upload as criteria; None if it holds none, or her sheet claims it.

    `sheet_id` is the sheet that still takes files. Without one, a file that cannot be read is
    refused with the reason. `route` is that of her screen, whose own paper the file may be.
    """
    if not may_send_criteria(turn) or turn.require_upload().kind == "image":
        return None
    if sheet_id is None and on.get_traits(route).has_papers:
        return None
    if sheet_id is None:
        with suppress(NoTableFound, PictureNotRead):
            return transcript.import_file(turn, turn.seat.cluster_id)
    elif not _is_filled_copy(turn, sheet_id):
        with suppress(Refusal):
            return _offer_as_criteria(turn, sheet_id)
    return None


def _offer_as_criteria(turn: Turn, sheet_id: int) -> Screen:
    """Ask what a file with a table of points is, since evidence and reports have such tables too.

    A text file and our own criteria workbook can be nothing else, and are imported at once.
    """
    upload = turn.require_upload()
    if upload.kind == "txt" or not turn.parse(is_in_senders_layout, upload.content, upload.kind):
        return transcript.import_file(turn, turn.seat.cluster_id)
    rows = turn.parse(read_criteria_rows, upload.content, upload.kind)
    return keep_upload_and_ask_item(turn, sheet_id, criteria_rows=rows)


@on.act("filing.criteria", light=True)
def import_held_file(turn: Turn, sheet_id: int) -> Screen:
    """Import the one waiting file as the cluster's criteria table."""
    files = get_held_files(turn.kept, sheet_id)
    if not may_be_criteria(files):
        raise FileNotExpected
    cluster_id = load_sheet(turn, sheet_id).status.period.cluster_id
    rows = restore_rows(files[0][CRITERIA_ROWS])
    return transcript.import_rows(turn, cluster_id, files[0]["name"], rows)


def _is_filled_copy(turn: Turn, sheet_id: int) -> bool:
    """Say whether the upload is the sheet's table with a unit's points in it."""
    sheet = load_sheet(turn, sheet_id)
    upload = turn.require_upload()
    try:
        filled = turn.parse(read_filled_table, upload.content, upload.kind, sheet.loaded.table)
    except Refusal:
        return False
    # Once the sheet is closed, other numbers beside its criteria are likelier new maxima.
    return sheet.status.editable or has_self_scores(filled.file)
