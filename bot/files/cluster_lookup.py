"""Find the cluster that a command names."""

from sqlmodel import Session, col, select

from models.people.tables import Cluster


def load_cluster_by_code(session: Session, code: str) -> Cluster:
    """Return the cluster with this code. Raises LookupError, which lists the known codes."""
    cluster = session.exec(select(Cluster).where(Cluster.code == code)).first()
    if cluster is None:
        known = session.exec(select(Cluster.code).order_by(col(Cluster.code)).limit(20)).all()
        raise LookupError(f"no cluster {code!r}; there are: {', '.join(known) or 'none yet'}")
    return cluster
