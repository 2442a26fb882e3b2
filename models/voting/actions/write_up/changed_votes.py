"""Remember in which clusters a transaction has changed a vote that a write-up may wait for."""

from sqlmodel import Session

from models.people.outbox import is_silenced

_CLUSTERS = "clusters with changed votes"


def note_changed_vote(session: Session, cluster_id: int) -> None:
    """Have `continue_write_ups` look at a cluster: a vote has ended, or its tellers may agree."""
    if not is_silenced(session):  # a write-up's own actions go on by themselves
        session.info.setdefault(_CLUSTERS, set()).add(cluster_id)


def pop_changed_clusters(session: Session) -> set[int]:
    """Return the ids of the noted clusters, and forget them."""
    cluster_ids: set[int] = session.info.pop(_CLUSTERS, set())
    return cluster_ids
