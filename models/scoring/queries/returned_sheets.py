"""What a unit has changed in a returned sheet, and whether the return can be taken back."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlmodel import Session, col, select

from models.criteria.rules.answers import deserialize_answer
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.settings import Layer
from models.scoring.queries.sheet_deadlines import is_sheet_closed
from models.scoring.queries.sheets.sheet import LAYER_OF
from models.scoring.tables import Appraisal, Entry, Period, Sheet, SheetState
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.points import ZERO

_EDITS = [
    verb for verb, layer in LAYER_OF.items() if layer is Layer.SELF and verb != audit_verbs.COMPUTED
]
_ENTRY_VERBS = (audit_verbs.ANSWERED, audit_verbs.ANNOTATED, audit_verbs.UNDONE)


def find_undoable_return(session: Session, sheet: Sheet) -> Audit | None:
    """Return the audit row of a sheet's return, if the sheet has not changed since."""
    if sheet.state != SheetState.RETURNED:
        return None
    returned = load_last_return(session, sheet)
    if returned.verb != audit_verbs.SHEET_RETURNED or list_edits_since(session, returned):
        return None
    return returned


def can_undo_return(session: Session, sheet: Sheet, period: Period, now: datetime) -> bool:
    """Say whether a sheet is returned, and either unchanged or out of time to come back."""
    if sheet.state != SheetState.RETURNED:
        return False
    return is_sheet_closed(sheet, period, now) or find_undoable_return(session, sheet) is not None


def load_last_return(session: Session, sheet: Sheet) -> Audit:
    """Return the audit row of a returned sheet's last return, or of a later change of criteria."""
    verbs = [audit_verbs.SHEET_RETURNED, audit_verbs.CRITERIA_SWAPPED]
    query = select(Audit).where(Audit.thing == f"sheet:{sheet.id}", col(Audit.verb).in_(verbs))
    return session.exec(query.order_by(col(Audit.id).desc()).limit(1)).one()


def list_edits_since(session: Session, returned: Audit) -> list[Audit]:
    """List the unit's changes to a sheet after that row of its audit log, the oldest first."""
    query = select(Audit).where(
        Audit.thing == returned.thing, col(Audit.id) > returned.id, col(Audit.verb).in_(_EDITS)
    )
    return list(session.exec(query.order_by(col(Audit.id))))


def map_first_edits(edits: Sequence[Audit]) -> dict[str, Audit]:
    """Map item codes to the first edit of their answer or note, which holds what was submitted."""
    return {edit.part: edit for edit in reversed(edits) if edit.verb in _ENTRY_VERBS}


def list_outdated_appraisals(
    session: Session, sheet: Sheet, workings: Mapping[str, Working]
) -> list[Appraisal]:
    """List the appraisals of a returned sheet that no longer fit their items.

    That is so if the item has another answer. New evidence or a note keeps a cut, but an agreement
    with points that are no longer those of `workings` would become a change that nobody made.
    """
    if sheet.state != SheetState.RETURNED:
        return []
    appraisals = session.exec(select(Appraisal).filter_by(sheet_id=sheet.id)).all()
    if not appraisals:
        return []

    edits = map_first_edits(list_edits_since(session, load_last_return(session, sheet)))
    answered_anew = {code for code, edit in edits.items() if _has_new_answer(session, sheet, edit)}
    return [
        row
        for row in appraisals
        if row.code in answered_anew or _agrees_with_other_points(row, workings.get(row.code))
    ]


def _has_new_answer(session: Session, sheet: Sheet, first_edit: Audit) -> bool:
    submitted = (first_edit.old or {}).get("answer")
    present = session.get_one(Entry, (sheet.id, first_edit.part)).answer
    return deserialize_answer(submitted or {}) != deserialize_answer(present or {})


def _agrees_with_other_points(row: Appraisal, working: Working | None) -> bool:
    if working is None or row.reason or row.points is None:
        return False
    return row.points != (working.points or ZERO)
