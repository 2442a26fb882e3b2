"""Log what somebody has done in a cluster."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.shared.audit import write_audit_entry


def log_action(
    session: Session,
    me: Actor | None,
    cluster_id: int,
    thing: str,
    verb: str,
    now: datetime,
    **facts: object,
) -> None:
    """Add a line to the audit log; `me` is None for the operator and the scheduler."""
    person_id = me.person_id if me else None
    write_audit_entry(
        session, now, verb, thing, person_id=person_id, cluster_id=cluster_id, **facts
    )
