"""Which optional features a cluster uses."""

from sqlmodel import Session

from models.people.rules.features import Feature, read_features
from models.people.tables import Cluster


def load_features(session: Session, cluster_id: int) -> frozenset[Feature]:
    """Return the features that are switched on."""
    return read_features(session.get_one(Cluster, cluster_id).features)
