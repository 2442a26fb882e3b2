"""Move a year's targets and outside bodies to their items in another criteria table."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.criteria.tables import CriteriaSet
from models.people.access import Actor
from models.people.actions.audit_log import log_action
from models.people.actions.outside_bodies import set_outside_body_items
from models.people.tables import Target
from models.scoring.actions.score_table.versions import freeze_targets
from models.scoring.queries.moved_assignments import MovedAssignments
from models.scoring.tables import Period
from models.shared import audit_verbs


def move_assignments(
    session: Session, me: Actor, criteria: CriteriaSet, moved: MovedAssignments, now: datetime
) -> None:
    """Store targets and outside bodies with the codes of `criteria`; the caller checks the right.

    Periods that stay with another table keep a copy of their targets. The audit log keeps the
    targets that have no match.
    """
    of_year = {"cluster_id": criteria.cluster_id, "year": criteria.year}
    rows = session.exec(select(Target).filter_by(**of_year)).all()
    before = {(row.unit_id, row.code): row.value for row in rows}
    after = {
        (unit_id, code): value
        for unit_id, targets in moved.targets.items()
        for code, value in targets.items()
    }
    is_changed = before != after
    if is_changed:
        unfrozen = select(Period).filter_by(**of_year).where(col(Period.targets).is_(None))
        for period in session.exec(unfrozen.where(Period.criteria_set_id != criteria.id)).all():
            freeze_targets(session, period)
        for row in rows:
            session.delete(row)
        session.flush()  # the code is part of the key, and two items may trade their codes
        for (unit_id, code), value in after.items():
            session.add(Target(**of_year, unit_id=unit_id, code=code, value=value))

    for unit_id, codes in moved.charges.items():
        is_changed |= set_outside_body_items(
            session, me, criteria.cluster_id, criteria.year, unit_id, codes, now
        )
    if is_changed:
        old = [[*key, None if value is None else str(value)] for key, value in before.items()]
        thing = f"criteria:{criteria.id}"
        log_action(
            session, me, criteria.cluster_id, thing, audit_verbs.ASSIGNMENTS_MOVED, now, old=old
        )
