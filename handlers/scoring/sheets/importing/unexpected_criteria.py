"""Read a head's file as a criteria table, although her screen has not asked for one."""

from handlers.criteria import transcript
from handlers.scoring.sheets.importing.filled_table import read_filled_table
from handlers.scoring.sheets.loading import load_sheet
from handlers.screen import Screen
from handlers.turn import Turn
from models.criteria.refusals import NoTableFound
from models.people.access import Right, has_right
from models.scoring.rules.score_column import has_self_scores
from models.shared.refusals import PictureNotRead, Refusal


def may_send_criteria(turn: Turn) -> bool:
    """Say whether the person may import the criteria table of her cluster."""
    return turn.me.seat is not None and has_right(turn.seat, Right.RUN)


def try_as_criteria(turn: Turn, sheet_id: int | None) -> Screen | None:
    """Import the upload as criteria; None if it holds none, or her unit's sheet claims it.

    `sheet_id` is the sheet that still takes files. Without one, a file that cannot be read is
    refused with the reason.
    """
    if not may_send_criteria(turn) or turn.require_upload().kind == "image":
        return None
    if sheet_id is not None and _is_filled_copy(turn, sheet_id):
        return None

    try:
        return transcript.import_file(turn, turn.seat.cluster_id)
    except (NoTableFound, PictureNotRead):
        return None
    except Refusal:
        if sheet_id is None:
            raise
        return None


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
