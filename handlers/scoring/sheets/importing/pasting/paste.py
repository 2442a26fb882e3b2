"""Preview a pasted table, or its column of points, as if it had been sent as a file."""

from datetime import timedelta

from handlers.scoring.sheets.importing import workbook
from handlers.scoring.sheets.importing.pasting.coded_answers import propose_coded_answers
from handlers.scoring.sheets.importing.pasting.coded_rows import find_coded_answers
from handlers.scoring.sheets.importing.pasting.column import read_pasted_column
from handlers.scoring.sheets.importing.pasting.kept_paste import KeptPaste
from handlers.scoring.sheets.importing.pasting.reading import read_piece
from handlers.scoring.sheets.importing.pasting.recognition import is_column
from handlers.scoring.sheets.loading import load_sheet
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.scoring.actions.sheets.sheet import lock_sheet_for_editing
from models.scoring.refusals import PasteTooLong
from models.shared.text import FULL_MESSAGE

MOST_PIECES = 60
MOST_CHARACTERS = 120_000
_REST_WITHIN = timedelta(seconds=3)


@on.text("workbook.paste")
def preview_paste(turn: Turn, sheet_id: int) -> Screen:
    """Preview a pasted text, together with the pieces that the turn keeps. Nothing is saved."""
    sheet = load_sheet(turn, sheet_id)
    # Refuse before reading.
    lock_sheet_for_editing(turn.session, turn.me, sheet_id, turn.now)
    table = sheet.loaded.table
    if coded := find_coded_answers(turn.text, table):
        return propose_coded_answers(turn, sheet, coded)
    if is_column(turn.text, table):
        filled = read_pasted_column(turn.text, table)
        return workbook.preview_pasted_table(turn, sheet, filled, KeptPaste())

    earlier = KeptPaste.load(turn.kept) or KeptPaste()
    pieces = [turn.text, *(piece for stretch in earlier.stretches for piece in stretch.pieces)]
    if len(pieces) > MOST_PIECES or sum(map(len, pieces)) > MOST_CHARACTERS:
        raise PasteTooLong(MOST_PIECES, MOST_CHARACTERS)

    heading = str(turn.t("Self-score"))
    pasted = turn.parse(read_piece, earlier.stretches, turn.text, table, heading)
    rest_until = (turn.now + _REST_WITHIN).timestamp() if len(turn.text) >= FULL_MESSAGE else 0
    paste = KeptPaste(
        pasted.stretches,
        pasted.cut_codes,
        pasted.has_remarks,
        rest_until,
        pasted.rest_codes,
        pasted.blank_codes,
        pasted.is_doubtful,
    )
    return workbook.preview_pasted_table(turn, sheet, pasted.filled, paste)
