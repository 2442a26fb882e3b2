"""Attach files to a whole sheet: its papers, or the original it was entered from."""

from collections.abc import Mapping
from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.people.outbox import invalidate_screens
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.score_table.review import note_item
from models.scoring.queries.sheets.proxy import list_files
from models.scoring.queries.sheets.sheet import load_sheet_details
from models.scoring.refusals import SheetFilesFull, WrongStage
from models.scoring.rules.evidence import clean_file_name
from models.scoring.tables import SheetFile
from models.shared.dates import get_local_date
from models.shared.topic_names import make_sheet_topic

FILES_AT_MOST = 20
Files = Mapping[str, str]
"""A file's hash in the store -> its name."""


def attach_files(
    session: Session, me: Actor, sheet_id: int, files: Files, now: datetime, paper: str
) -> None:
    """Attach the unit's signed sheet, another `paper`, or the table that it filled in.

    Who: anybody who speaks for the unit. When: until the score table is agreed. Does: stores each
    file once for a paper, with the sheet's present total; no points change. Refuses: NotYourUnit,
    WrongStage, SheetFilesFull.
    """
    open_sheet, present = _lock_own_files(session, me, sheet_id, now)
    points = load_sheet_details(session, open_sheet, now, me.person_id).signed_points
    known = {row.sha256: row for row in present if row.paper == paper}
    if len(present) + len(files.keys() - known.keys()) > FILES_AT_MOST:
        raise SheetFilesFull(FILES_AT_MOST)
    for sha256, name in files.items():
        if (row := known.get(sha256)) and row.points == points:
            continue
        if row:  # sent again, so the unit says that it shows today's total
            _hide_file(session, me, open_sheet, row, now)
        row = _add_file(session, me, open_sheet, sha256, name, now, by_proxy=False)
        row.paper = paper
        row.points = points
    invalidate_screens(session, make_sheet_topic(sheet_id), but=me.chat)


def remove_file(session: Session, me: Actor, sheet_id: int, file_id: int, now: datetime) -> None:
    """Remove a file that the unit attached.

    Who: anybody who speaks for the unit. When: until the score table is agreed. Does: hides the
    file; its row stays. Refuses: NotYourUnit, WrongStage.
    """
    open_sheet, present = _lock_own_files(session, me, sheet_id, now)
    for row in present:
        if row.id == file_id:
            _hide_file(session, me, open_sheet, row, now)
    invalidate_screens(session, make_sheet_topic(sheet_id), but=me.chat)


def _lock_own_files(
    session: Session, me: Actor, sheet_id: int, now: datetime
) -> tuple[OpenSheet, list[SheetFile]]:
    access.hold_period(session, sheet_id)
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    if open_sheet.period.stage.is_fixed:
        raise WrongStage(open_sheet.period.stage)
    return open_sheet, [file for file in list_files(session, sheet_id) if not file.by_proxy]


def set_files(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    wanted: Files,
    now: datetime,
    *,
    by_proxy: bool,
) -> None:
    """Set the unit's own files, or the proxy entry's, to `wanted`, and log each change.

    The caller has locked the sheet. Raises SheetFilesFull.
    """
    if len(wanted) > FILES_AT_MOST:
        raise SheetFilesFull(FILES_AT_MOST)
    sheet_id = open_sheet.sheet.id
    new = dict(wanted)
    for row in list_files(session, sheet_id):
        if row.by_proxy == by_proxy and new.pop(row.sha256, None) is None:
            _hide_file(session, me, open_sheet, row, now)
    for sha256, name in new.items():
        _add_file(session, me, open_sheet, sha256, name, now, by_proxy=by_proxy)
    invalidate_screens(session, make_sheet_topic(sheet_id), but=me.chat)


def _add_file(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    sha256: str,
    name: str,
    now: datetime,
    *,
    by_proxy: bool,
) -> SheetFile:
    row = SheetFile(
        sheet_id=open_sheet.sheet.id,
        sha256=sha256,
        name=clean_file_name(name),
        by_proxy=by_proxy,
        by=me.person_id,
        at=now,
    )
    session.add(row)
    note_item(session, me, open_sheet, "attached-file", "", now, new={"sha256": sha256})
    return row


def _hide_file(
    session: Session, me: Actor, open_sheet: OpenSheet, row: SheetFile, now: datetime
) -> None:
    row.removed_at = now
    note_item(session, me, open_sheet, "removed-file", "", now, old={"sha256": row.sha256})
