"""Store a cluster's feature switches."""

from sqlmodel import Session

from models.people.rules.features import Feature, read_features, write_features
from models.people.tables import Cluster


def set_features(session: Session, cluster_id: int, *features: Feature, on: bool = True) -> bool:
    """Switch features on or off, and say whether that changed anything. The caller checks rights.

    Actions that start work for the units call this too, so that no such work begins hidden.
    """
    # FOR NO KEY UPDATE: transactions that only refer to the cluster are not held up.
    cluster = session.get_one(
        Cluster, cluster_id, with_for_update={"key_share": True}, populate_existing=True
    )
    before = read_features(cluster.features)
    after = before.union(features) if on else before.difference(features)
    cluster.features = write_features(after)
    return after != before
