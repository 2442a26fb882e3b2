"""Whether the return of a sheet can still be taken back."""

from sqlmodel import Session, col, select

from models.criteria.rules.settings import Layer
from models.scoring.queries.sheets.sheet import LAYER_OF
from models.scoring.tables import Sheet, SheetState
from models.shared import audit_verbs
from models.shared.audit import Audit

_EDITS = [
    verb for verb, layer in LAYER_OF.items() if layer is Layer.SELF and verb != audit_verbs.COMPUTED
]


def find_undoable_return(session: Session, sheet: Sheet) -> Audit | None:
    """Return the audit row of a sheet's return, if the sheet has not changed since."""
    if sheet.state != SheetState.RETURNED:
        return None
    query = select(Audit).where(
        Audit.thing == f"sheet:{sheet.id}",
        col(Audit.verb).in_([audit_verbs.SHEET_RETURNED, audit_verbs.CRITERIA_SWAPPED, *_EDITS]),
    )
    last = session.exec(query.order_by(col(Audit.id).desc()).limit(1)).first()
    return last if last is not None and last.verb == audit_verbs.SHEET_RETURNED else None
