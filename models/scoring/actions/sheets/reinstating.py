"""Let a returned sheet count again as its unit last submitted it."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.outbox import enqueue_letters
from models.scoring.actions.period_helpers import list_recipients, lock_sheets, log_change
from models.scoring.queries.progress_board import load_period_sheets
from models.scoring.queries.returned_sheets import (
    list_edits_since,
    load_last_return,
    map_first_edits,
)
from models.scoring.queries.sheet_deadlines import is_sheet_closed
from models.scoring.tables import Entry, Evidence, Period, Sheet, SheetState, Submission
from models.shared import audit_verbs
from models.shared.audit import Audit


def reinstate_returned_sheets(session: Session, me: Actor, period: Period, now: datetime) -> None:
    """Reinstate the returned sheets of a locked period whose time for sheets is over."""
    for sheet in lock_sheets(session, period):
        if sheet.state == SheetState.RETURNED and sheet.excused_at is None:
            reinstate_sheet(session, me, period, sheet, now)


def reinstate_sheet(
    session: Session, me: Actor, period: Period, sheet: Sheet, now: datetime
) -> None:
    """Make a locked, returned sheet count as last submitted, and tell its unit.

    What the unit has changed without submitting it stays in the items' history. After a change of
    criteria, the answers that were carried over count. The caller has checked the right, and
    compares the units again.
    """
    is_lapsed = is_sheet_closed(sheet, period, now)
    returned = load_last_return(session, sheet)
    edits = list_edits_since(session, returned)
    submissions = select(Submission).filter_by(sheet_id=sheet.id)
    submission = session.exec(submissions.order_by(col(Submission.number).desc()).limit(1)).one()

    _restore_entries(session, period, sheet, submission, edits, now)
    _restore_evidence(session, submission, edits)
    sheet.state = SheetState.SUBMITTED
    sheet.points = submission.points
    sheet.answered = load_period_sheets(session, period).compute_totals(sheet).answered
    sheet.returned_why = sheet.time_asked_why = sheet.handed_back_why = ""
    sheet.handed_up_at = None

    log_change(session, me, period, "undid-return", now, sheet)
    people = list_recipients(session, me, period, [sheet.unit_id], now)
    key = str(returned.id)
    enqueue_letters(session, now, "return-undone", key, people, sheet=sheet.id, lapsed=is_lapsed)


def _restore_entries(
    session: Session,
    period: Period,
    sheet: Sheet,
    submission: Submission,
    edits: Sequence[Audit],
    now: datetime,
) -> None:
    """Give each edited item the answer and the note that it had before its first edit."""
    for code, edit in sorted(map_first_edits(edits).items()):
        entry = session.get_one(Entry, (sheet.id, code))
        submitted = edit.old or {}
        old = {"answer": entry.answer, "note": entry.note, "version": entry.version}

        entry.answer = submitted.get("answer")
        entry.note = submitted.get("note", "")
        entry.batch = submitted.get("batch")
        entry.version += 1
        entry.by = submission.by
        entry.at = submission.at  # a later time would look like a change after the appraisal

        new = {"answer": entry.answer, "note": entry.note, "version": entry.version}
        verb = audit_verbs.UNDONE
        log_change(session, None, period, verb, now, sheet, part=code, old=old, new=new)


def _restore_evidence(session: Session, submission: Submission, edits: Sequence[Audit]) -> None:
    """Bring back the evidence that was submitted, and mark the rest as added later."""
    removed = {edit.old["evidence"] for edit in edits if edit.verb == audit_verbs.EVIDENCE_REMOVED}
    for piece in session.exec(select(Evidence).filter_by(sheet_id=submission.sheet_id)):
        if piece.at > submission.at:
            piece.later = True
        elif piece.id in removed:
            piece.removed_at = None
            piece.removed_by = None
