"""What became of a returned sheet, and whether its return can be taken back."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.criteria.rules.settings import Layer
from models.scoring.queries.sheet_deadlines import is_sheet_closed
from models.scoring.queries.sheets.sheet import LAYER_OF
from models.scoring.tables import Period, Sheet, SheetState
from models.shared import audit_verbs
from models.shared.audit import Audit

_EDITS = [
    verb for verb, layer in LAYER_OF.items() if layer is Layer.SELF and verb != audit_verbs.COMPUTED
]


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
