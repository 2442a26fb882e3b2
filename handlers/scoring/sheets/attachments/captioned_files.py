"""File a photo under the item that its caption names, and let its album follow it."""

from handlers.scoring.sheets.attachments import evidence, unassigned_files
from handlers.scoring.sheets.attachments.file_targets import list_wanted_papers
from handlers.scoring.sheets.attachments.last_sent import (
    FOLLOWING_HANDLER,
    await_following_file,
    list_album,
    list_last_sent,
)
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.toolkit import on
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.reports.queries.papers import PaperPlace
from models.scoring.actions.sheets import evidence as act
from models.scoring.queries.sheets.evidence import Piece
from models.scoring.rules.captions import find_captioned_item


def attach_by_words(turn: Turn, sheet_id: int, placed_id: int = 0) -> Screen | None:
    """Attach the upload to the one item that its caption names; None if she must be asked.

    Such a caption never answers the item, and neither do those of the files that follow it.
    """
    upload = turn.require_upload()
    sheet = load_sheet(turn, sheet_id)
    item = find_captioned_item(upload.caption, sheet.loaded)
    if item is None or not sheet.status.editable:
        return None
    state = sheet.items[item.code]
    # A report's title shares words with the items that it reports on.
    may_be_report = upload.kind != "image" and any(
        paper.kind is PaperPlace.REPORT for paper in list_wanted_papers(turn, sheet)
    )
    if state.not_assigned or may_be_report:
        return None
    return attach_to_named_item(turn, sheet_id, state.number, placed_id=placed_id)


@on.file("evidence.named", accepts={"evidence"})
def attach_to_named_item(
    turn: Turn, sheet_id: int, number: int, may_answer: bool = False, placed_id: int = 0
) -> Screen:
    """Attach a file to the item that its caption has named, with the rest of its album.

    An album's caption may be on any of its photos. Those before it are waiting for their item, or
    have followed the piece `placed_id` to another one.
    """
    sheet = load_sheet(turn, sheet_id)
    code = get_item_code(sheet, number)
    waiting = unassigned_files.get_held_files(turn.kept, sheet_id)
    followers = []
    upload = turn.require_upload()
    if upload.is_of_album and sheet.status.editable:
        followers = [x for x in _list_followers(turn, sheet_id, placed_id) if x.code != code]
        for piece in followers:
            act.move_evidence(
                turn.session, turn.me, piece.evidence_id, code, turn.now, upload.album
            )
        waiting = unassigned_files.attach_waiting_album(turn, sheet_id, code)

    receipt = _attach(turn, sheet_id, number, may_answer=may_answer)
    if followers and turn.by_zalo:  # where the same message holds their own receipt
        moved = turn.t.n(
            "✓ As its caption says, %(count)s photo before it has been moved here from %(code)s.",
            "✓ As its caption says, %(count)s photos before it have been moved here from %(code)s.",
            len(followers),
            code=cite_item(sheet.loaded.table.get_label(followers[0].code), turn.t),
        )
        receipt = receipt.extend_notice(moved)
    receipt = await_following_file(turn, receipt, may_answer=may_answer)
    return unassigned_files.ask_below_receipt(turn, sheet_id, waiting, receipt)


@on.file(FOLLOWING_HANDLER, accepts={"evidence"})
def attach_following_file(
    turn: Turn,
    sheet_id: int,
    number: int,
    may_answer: bool = False,
    placed_id: int = 0,
    other: int = 0,
) -> Screen:
    """Attach a file whose caption says nothing of its own to the item of the file before it.

    `placed_id` is the last piece that did not merely follow another. One press moves the file to
    item `other`.
    """
    receipt = _attach(turn, sheet_id, number, other, may_answer=may_answer)
    receipt = await_following_file(turn, receipt, may_answer=may_answer, placed_id=placed_id)
    waiting = unassigned_files.get_held_files(turn.kept, sheet_id)
    return unassigned_files.ask_below_receipt(turn, sheet_id, waiting, receipt)


def _attach(turn: Turn, sheet_id: int, number: int, other: int = 0, *, may_answer: bool) -> Screen:
    if may_answer:
        return evidence.attach_file(turn, sheet_id, number, other=other)

    upload = turn.require_upload()
    code = get_item_code(load_sheet(turn, sheet_id), number)
    file = evidence.convert_upload(upload)
    attached = act.attach_file(
        turn.session, turn.me, sheet_id, code, file, upload.caption, turn.now
    )
    return evidence.acknowledge_evidence(turn, sheet_id, attached, other)


def _list_followers(turn: Turn, sheet_id: int, placed_id: int) -> list[Piece]:
    """List the upload's album so far, if all of it has only followed the piece `placed_id`."""
    sent = list_last_sent(turn, sheet_id) if placed_id else []
    is_same_album = sent and sent[-1] in list_album(turn, sheet_id, turn.require_upload().album)
    return sent if is_same_album and sent[0].evidence_id > placed_id else []
