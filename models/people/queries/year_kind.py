"""Load a cluster's kind of year, where no seat or calendar is at hand that carries it."""

from sqlmodel import Session

from models.people.tables import Cluster
from models.shared.years import YearKind


def load_year_kind(session: Session, cluster_id: int) -> YearKind:
    """Load whether a cluster works in calendar years or in school years."""
    return session.get_one(Cluster, cluster_id).year_kind
