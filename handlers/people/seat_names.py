"""Tell the seats of one person apart."""

from collections.abc import Sequence

from models.people.access import Seat


def name_own_unit(seats: Sequence[Seat], cluster_id: int | None, unit_id: int | None) -> str:
    """Name a unit if it is one of several that a person represents in the cluster."""
    units = {
        seat.unit_id: seat.unit_name
        for seat in seats
        if seat.cluster_id == cluster_id and seat.unit_id
    }
    return units.get(unit_id, "") if unit_id and len(units) > 1 else ""


def name_seat(seats: Sequence[Seat], cluster_id: int | None, unit_id: int | None) -> list[str]:
    """Name a person's unit and cluster, each only if she has several."""
    clusters = {seat.cluster_id: seat.cluster_name for seat in seats}
    cluster = clusters.get(cluster_id, "") if cluster_id and len(clusters) > 1 else ""
    return [name for name in (name_own_unit(seats, cluster_id, unit_id), cluster) if name]
