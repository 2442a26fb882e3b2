"""The clusters in which the calendar has anybody to write to."""

from datetime import datetime

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.people.tables import Account, Cluster, Mandate


def map_first_joinings(session: Session) -> dict[int, datetime | None]:
    """Map each cluster in use to when its first person joined; None if that was not recorded."""
    query = (
        select(Cluster.id, func.min(Account.made_at))
        .join(Mandate, col(Mandate.cluster_id) == Cluster.id)
        .join(Account, col(Account.person_id) == Mandate.person_id)
        .where(col(Cluster.archived_at).is_(None))
        .group_by(col(Cluster.id))
    )
    return dict(session.exec(query).all())
