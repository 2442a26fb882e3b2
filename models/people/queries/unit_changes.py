"""Look up memberships, and the changes that the head has made to the units."""

from datetime import date, timedelta

from sqlalchemy import or_
from sqlmodel import Session, col, select

from models.people.queries.members import MemberUnit, map_unit_names
from models.people.tables import (
    Cluster,
    Mandate,
    Membership,
    OfficeTerm,
    UnitChange,
    has_left_lately,
    holds_office_on,
    is_valid_on,
)
from models.shared.tables import TODAY, select_columns


def list_changes(session: Session, cluster_id: int) -> list[UnitChange]:
    """List the changes that have not been taken back, the newest first."""
    query = select(UnitChange).where(
        UnitChange.cluster_id == cluster_id, col(UnitChange.undone_at).is_(None)
    )
    return list(session.exec(query.order_by(col(UnitChange.id).desc())))


def load_memberships(session: Session, cluster_id: int) -> dict[int, Membership]:
    """Load each unit's latest membership of the cluster, ended or not, by unit id."""
    query = select(Membership).where(Membership.cluster_id == cluster_id)
    return {row.unit_id: row for row in session.exec(query.order_by(col(Membership.from_on)))}


def list_other_clusters(session: Session, cluster_id: int, unit_id: int, since: date) -> list[int]:
    """List the other clusters in use to which the unit belongs on that day or later."""
    in_use = select(Cluster.id).where(col(Cluster.archived_at).is_(None))
    query = select(Membership.cluster_id).where(
        col(Membership.cluster_id).in_(in_use),
        Membership.unit_id == unit_id,
        Membership.cluster_id != cluster_id,
        or_(col(Membership.to_on).is_(None), col(Membership.to_on) >= since),
    )
    return list(session.exec(query))


def list_terms(session: Session, cluster_id: int, since: date) -> list[OfficeTerm]:
    """List the terms of office that are held or carried on that day, or begin later."""
    query = select(OfficeTerm).where(
        OfficeTerm.cluster_id == cluster_id,
        or_(holds_office_on(since), col(OfficeTerm.from_on) > since),
    )
    return list(session.exec(query.order_by(col(OfficeTerm.id))))


def find_last_day_with_unit(session: Session, mandate_id: int, today: date) -> date | None:
    """Return the last day of a unit that has left, if this mandate still speaks in its reviews."""
    query = select_columns(Membership.to_on).where(
        col(Mandate.id) == mandate_id,
        col(Membership.cluster_id) == Mandate.cluster_id,
        col(Membership.unit_id) == Mandate.unit_id,
        has_left_lately(TODAY),
        is_valid_on(Mandate, Membership.to_on),
    )
    last_day: date | None = session.scalar(query, {"today": today})
    return last_day


def find_former_unit(
    session: Session, cluster_id: int, unit_id: int, today: date
) -> tuple[MemberUnit, date] | None:
    """Return a unit that has left the cluster, and its first day outside; None for any other."""
    member = load_memberships(session, cluster_id).get(unit_id)
    if member is None or member.to_on is None or member.to_on >= today:
        return None
    names = map_unit_names(session, [unit_id], today)[unit_id]
    return MemberUnit(unit_id, *names, frozenset()), member.to_on + timedelta(days=1)
