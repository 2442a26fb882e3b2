"""The evidence that a person has sent last: one receipt covers it, and more may follow it."""

from dataclasses import replace
from datetime import timedelta

from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.scoring.queries.sheets.evidence import (
    Piece,
    find_recent_albums,
    list_evidence_pieces,
    list_just_sent,
)
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.rules.captions import list_caption_items

PAGE_ALBUM_GAP = timedelta(seconds=5)
"""A browser sends the files of one choice singly and without an id, at most this far apart."""
FOLLOWING_HANDLER = "evidence.follow"
"""Takes a file for an item that only an earlier file has brought up."""


def list_last_sent(turn: Turn, sheet_id: int) -> list[Piece]:
    """List the pieces of the person's last receipt, unless she has gone on with the sheet since."""
    sent = list_just_sent(turn.session, turn.me.person_id, sheet_id, turn.now)
    if not sent[1:]:
        return sent
    if turn.by_page:
        return _list_chosen_together(sent)

    albums = find_recent_albums(turn.session, turn.me.person_id, sheet_id, turn.now)
    album = albums.get(sent[-1].evidence_id)
    return [x for x in sent if albums.get(x.evidence_id) == album] if album else sent[-1:]


def _list_chosen_together(pieces: list[Piece]) -> list[Piece]:
    """List the pieces that a browser has sent in one go with the last one."""
    start = len(pieces) - 1
    while start and pieces[start].at - pieces[start - 1].at < PAGE_ALBUM_GAP:
        start -= 1
    return pieces[start:]


def list_album(turn: Turn, sheet_id: int, album: str) -> list[Piece]:
    """List what has been filed of the album that is now arriving, under any item."""
    if not album:
        sent = list_last_sent(turn, sheet_id) if turn.by_page else []
        return sent if sent and turn.now - sent[-1].at < PAGE_ALBUM_GAP else []

    albums = find_recent_albums(turn.session, turn.me.person_id, sheet_id, turn.now)
    pieces = list_evidence_pieces(turn.session, sheet_id)
    return [piece for piece in pieces if albums.get(piece.evidence_id) == album]


def list_album_codes(turn: Turn, sheet_id: int, album: str) -> list[str]:
    """List the items under which an album has been filed, the latest last."""
    pieces = list_album(turn, sheet_id, album)
    latest_first = dict.fromkeys(piece.code for piece in reversed(pieces))
    return [*reversed(latest_first)]


def find_misplaced(sheet: SheetDetails, pieces: list[Piece]) -> tuple[list[Piece], int] | None:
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
