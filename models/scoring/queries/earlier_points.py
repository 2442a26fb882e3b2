"""The points that an item had before its changes, from which a typed difference may count."""

from decimal import Decimal

from sqlmodel import Session, col

from models.criteria.rules.settings import Layer
from models.scoring.queries.sheets.sheet import list_item_history
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.tables import select_columns


def list_earlier_points(
    session: Session, sheet_id: int, code: str, layer: Layer
) -> tuple[Decimal, ...]:
    """List the points that an item's latest changes in one layer have replaced, oldest first."""
    changes = list_item_history(session, sheet_id, code, frozenset({layer}))
    return tuple(Decimal(change.old_points) for change in reversed(changes) if change.old_points)


def list_earlier_cross_scores(session: Session, task_id: int, code: str) -> tuple[Decimal, ...]:
    """List the points that a unit has given to an item and then replaced, oldest first."""
    query = (
        select_columns(Audit.old)
        .where(col(Audit.thing) == f"cross:{task_id}", col(Audit.part) == code)
        .where(col(Audit.verb) == audit_verbs.CROSS_SCORED)
        .order_by(col(Audit.id))
    )
    return tuple(Decimal(old["points"]) for old in session.scalars(query) if old)
