"""The clusters in which the calendar has anybody to write to."""

from datetime import datetime

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.people.tables import Account, Cluster, Mandate

_FIRST_JOININGS = (
    select(Cluster.id, func.min(Account.made_at))
    .join(Mandate, col(Mandate.cluster_id) == Cluster.id)
    .join(Account, col(Account.person_id) == Mandate.person_id)
    .where(col(Cluster.archived_at).is_(None))
    .group_by(col(Cluster.id))
)


def map_first_joinings(session: Session) -> dict[int, datetime | None]:
    """Map each cluster in use to when its first person joined; None if that was not recorded."""
    return dict(session.exec(_FIRST_JOININGS).all())


def find_first_joining(session: Session, cluster_id: int) -> datetime | None:
    """Return when a cluster's first person joined, if that was recorded."""
    row = session.exec(_FIRST_JOININGS.where(Cluster.id == cluster_id)).first()
    return row[1] if row else None
