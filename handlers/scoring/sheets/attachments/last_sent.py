"""The evidence that a person has sent last: one receipt covers it, and more may follow it."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from handlers.route import get_route_name, pack, unpack
from handlers.screen import Screen
from handlers.turn import Turn
from models.scoring.queries.sheets.evidence import Piece, list_evidence_pieces, list_just_sent
from models.scoring.queries.sheets.sheet import SheetView
from models.scoring.rules.captions import list_caption_items

ALBUM_GAP = timedelta(seconds=5)
"""Files that arrive closer than this were sent together: nobody picks another photo so quickly."""
FOLLOWING_HANDLER = "evidence.follow"
"""Takes a file for an item that only an earlier file has brought up."""


def find_album_start(moments: Sequence[datetime]) -> int:
    """Return the position of the first file that was sent together with the last one."""
    start = max(len(moments) - 1, 0)
    while start and moments[start] - moments[start - 1] < ALBUM_GAP:
        start -= 1
    return start


def list_last_sent(turn: Turn, sheet_id: int) -> list[Piece]:
    """List the pieces of the person's last receipt, unless she has gone on with the sheet since."""
    sent = list_just_sent(turn.session, turn.me.person_id, sheet_id, turn.now)
    return sent[find_album_start([piece.at for piece in sent]) :]


def list_album_codes(turn: Turn, sheet_id: int) -> list[str]:
    """List the items under which the album that is now arriving has been filed, the latest last."""
    pieces = list_evidence_pieces(turn.session, sheet_id)
    start = find_album_start([*(piece.at for piece in pieces), turn.now])
    latest_first = dict.fromkeys(piece.code for piece in reversed(pieces[start:]))
    return [*reversed(latest_first)]


def find_misplaced(sheet: SheetView, pieces: list[Piece]) -> tuple[list[Piece], int] | None:
    """Return an album's last pieces whose caption names one other item, and that item's number.

    Pieces without a caption go with the caption before them, or else with the album's first.
    """
    number = 0
    start = 0
    for position, piece in enumerate(pieces):
        if not (piece.caption or piece.number):
            continue
        named = [] if piece.number else list_caption_items(piece.caption or "", sheet.loaded)
        meant = sheet.items[named[0].code if len(named) == 1 else piece.code].number
        if number and meant != number:
            start = position
        number = meant
    if not number or number == sheet.items[pieces[0].code].number:
        return None
    return pieces[start:], number


def await_following_file(
    turn: Turn, receipt: Screen, *, may_answer: bool = True, placed_id: int = 0
) -> Screen:
    """Let the next file follow a receipt's own, unless its caption says otherwise.

    `placed_id` is the last piece that was put there by a caption or by her choice, by default the
    receipt's own. See `attach_following_file`, which takes these arguments.
    """
    if get_route_name(receipt.route) != "evidence.show" or not receipt.takes:
        return receipt
    sheet_id, number, _, other, *_ = *unpack(receipt.route)[1], 0, 0
    if not placed_id:
        sent = list_last_sent(turn, int(sheet_id))
        placed_id = max((piece.evidence_id for piece in sent), default=0)
    takes = pack(FOLLOWING_HANDLER, sheet_id, number, int(may_answer), placed_id, other)
    return replace(receipt, takes=takes)
