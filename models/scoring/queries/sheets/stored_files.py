"""Decide who may look at a stored file that is named by its hash alone."""

from contextlib import suppress
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.scoring import access
from models.scoring.queries.cross_scores import find_own_cross_task
from models.scoring.queries.sheets.proxy import select_handed_in
from models.scoring.tables import Evidence, EvidenceKind, Period, Sheet, SheetFile
from models.scoring.visibility import build_reader
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal


def may_see_file(session: Session, me: Actor, sha256: str, now: datetime) -> bool:
    """Return whether the file is evidence, an original or a signed copy that the actor may see."""
    pieces = select(Evidence).where(
        Evidence.sha256 == sha256,
        Evidence.kind != EvidenceKind.LINK,
        col(Evidence.removed_at).is_(None),
    )
    for piece in session.exec(pieces).all():
        with suppress(Refusal):
            if _may_see_evidence(session, me, piece, now):
                return True
    clusters = col(Period.cluster_id).in_([seat.cluster_id for seat in me.everywhere])
    sheets = select(Sheet.id).join(Period, col(Period.id) == Sheet.period_id).where(clusters)
    files = select(SheetFile).where(
        col(SheetFile.sheet_id).in_(sheets),
        SheetFile.sha256 == sha256,
        col(SheetFile.removed_at).is_(None),
    )
    for file in session.exec(files).all():
        with suppress(Refusal):
            if _may_see_sheet_file(session, me, file, now):
                return True
    return False


def _may_see_evidence(session: Session, me: Actor, piece: Evidence, now: datetime) -> bool:
    today = get_local_date(now)
    open_sheet = access.load_sheet_for_evidence(session, me, piece.sheet_id, today)
    if access.is_own_sheet(me, open_sheet):
        return True
    if open_sheet.entry and not piece.later:  # it belongs to the unit's draft, not to the entry
        return False
    if build_reader(session, me, open_sheet.period, today).is_only_rater(open_sheet.sheet):
        task = find_own_cross_task(session, me, piece.sheet_id, now, today)
        return task is not None and piece.code in task.items
    part = access.find_permitted_items(session, me, open_sheet, today)
    return part is None or piece.code in part


def _may_see_sheet_file(session: Session, me: Actor, file: SheetFile, now: datetime) -> bool:
    today = get_local_date(now)
    open_sheet = access.load_readable_sheet(session, me, file.sheet_id, today)
    if access.is_own_sheet(me, open_sheet):
        return True
    reader = build_reader(session, me, open_sheet.period, today)
    return reader.sees_evidence(open_sheet.sheet) and bool(
        select_handed_in([file], open_sheet.entry)
    )
