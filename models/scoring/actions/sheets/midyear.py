"""Copy what a unit submitted at mid-year into its year-end sheet."""

from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.scoring import access
from models.scoring.actions.sheets import evidence, sheet
from models.scoring.actions.sheets.sheet import SavedAnswer
from models.scoring.queries.sheets.evidence import Piece
from models.scoring.queries.sheets.midyear import load_midyear
from models.scoring.refusals import EvidenceFull
from models.scoring.rules.evidence import Decision
from models.scoring.tables import Entry
from models.shared.refusals import UnknownButton


def copy_answer(
    session: Session, me: Actor, sheet_id: int, code: str, expected_version: int, now: datetime
) -> SavedAnswer:
    """Answer an item as at mid-year, with the note and the evidence of then.

    Who: anybody who speaks for the unit. When: an answer could be typed. Does: as `record_answer`
    and `copy_attachments`. Refuses: as these; ChangedMeanwhile if `expected_version` is an old
    version.
    """
    access.hold_period(session, sheet_id)  # attaching locks the period before the sheet
    desk = sheet.lock_sheet_for_editing(session, me, sheet_id, now)
    midyear = load_midyear(session, desk.found, desk.loaded).get(code)
    if midyear is None:
        raise UnknownButton
    saved = sheet.record_parsed_answer(
        session, me, sheet_id, code, midyear.answer, now, expected_version
    )
    copy_attachments(session, me, sheet_id, code, now)
    return replace(saved, rows=None)  # they lack the note and the evidence


def copy_attachments(session: Session, me: Actor, sheet_id: int, code: str, now: datetime) -> None:
    """Give an item its mid-year evidence, and its mid-year note unless it has a note.

    Who: anybody who speaks for the unit. When: the sheet can be changed. Repeating it changes
    nothing. Refuses: NotYourUnit, SheetHandedIn, PeriodOver, ItemOver.
    """
    access.hold_period(session, sheet_id)
    desk = sheet.lock_sheet_for_editing(session, me, sheet_id, now)
    midyear = load_midyear(session, desk.found, desk.loaded).get(code)
    for piece in midyear.pieces if midyear else ():
        with suppress(EvidenceFull):
            _copy_piece(session, me, sheet_id, piece, now)
    entry = session.get(Entry, (sheet_id, code))
    if midyear and midyear.note and not (entry and entry.note):
        sheet.set_note(session, me, sheet_id, code, midyear.note, now)


def _copy_piece(session: Session, me: Actor, sheet_id: int, piece: Piece, now: datetime) -> None:
    given = evidence.NewEvidence(piece.kind, piece.sha256, piece.name, piece.size, piece.url)
    copy = evidence.attach_file(session, me, sheet_id, piece.code, given, piece.caption or "", now)
    if copy.new and piece.on is not None:
        decision = Decision(piece.number, piece.on, piece.issuer)
        evidence.describe_evidence(session, me, copy.evidence_id, decision, now)
