"""Append entries to the record (*nhật ký*). Each entry's hash covers the one before."""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

from sqlalchemy import Row, bindparam
from sqlmodel import Session, col

from models.people.access import Actor, Right, has_right
from models.people.outbox import invalidate_screens
from models.people.tables import Cluster, Unit
from models.record.rules import FIRST, hash_entry, serialize_canonically
from models.record.tables import RecordEntry
from models.shared.tables import select_columns
from models.shared.topic_names import make_cluster_topic


def append_entry(
    session: Session,
    cluster_id: int,
    year: int,
    kind: str,
    facts: Mapping[str, Any],
    now: datetime,
    me: Actor | None = None,
    *,
    deadline: datetime | None = None,
) -> RecordEntry:
    """Add an entry to the cluster's record of a year, chained to the last one.

    Call it late in the transaction: it locks the chain until the end. If the clock has been put
    back, the entry gets the time of the last one, unless that would miss its `deadline`.
    """
    code = _lock_chain(session, cluster_id)
    last = _find_last_entry(session, cluster_id, year)
    before, seq = (last.hash, last.seq + 1) if last else (FIRST, 1)
    at = _choose_time(last, now, deadline)
    body = serialize_canonically(
        {
            "seq": seq,
            "cluster": code,
            "year": year,
            "kind": kind,
            "at": at.astimezone(UTC).isoformat(timespec="seconds"),
            "by": _describe_actor(session, me, cluster_id, year),
            "facts": dict(facts),
        }
    )
    entry = RecordEntry(
        cluster_id=cluster_id,
        year=year,
        seq=seq,
        kind=kind,
        body=body,
        hash=hash_entry(before, body),
        at=at,
    )
    session.add(entry)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat if me else None)
    return entry


def reserve_entry_time(
    session: Session, cluster_id: int, year: int, now: datetime, deadline: datetime
) -> datetime:
    """Lock the chain, and return the time of its next entry, for facts that must repeat it."""
    _lock_chain(session, cluster_id)
    return _choose_time(_find_last_entry(session, cluster_id, year), now, deadline)


def _choose_time(last: Row[Any] | None, now: datetime, deadline: datetime | None) -> datetime:
    # Verifiers refuse an entry that misses its deadline, and no clock may move an announced one.
    if last is None or (deadline is not None and last.at >= deadline):
        return now
    last_at: datetime = last.at
    return max(now, last_at)


_LOCK = (
    select_columns(Cluster.code)
    .where(col(Cluster.id) == bindparam("cluster"))
    .with_for_update(key_share=True)
)
_LAST_ENTRY = (
    select_columns(RecordEntry.seq, RecordEntry.hash, RecordEntry.at)
    .filter_by(cluster_id=bindparam("cluster"), year=bindparam("year"))
    .order_by(col(RecordEntry.seq).desc())
    .limit(1)
)


def _lock_chain(session: Session, cluster_id: int) -> str:
    """Wait for others who add to the cluster's record, and return the cluster's code."""
    code: str = session.execute(_LOCK, {"cluster": cluster_id}).scalar_one()
    return code


def _find_last_entry(session: Session, cluster_id: int, year: int) -> Row[Any] | None:
    return session.execute(_LAST_ENTRY, {"cluster": cluster_id, "year": year}).first()


def _describe_actor(
    session: Session, me: Actor | None, cluster_id: int, year: int
) -> dict[str, Any] | None:
    """Describe the actor by offices and unit, never by name; None for the scheduler."""
    if me is None:
        return None
    seats = [seat for seat in me.grant_chair_rights().seats if seat.cluster_id == cluster_id]
    seat = next(
        (seat for seat in seats if has_right(seat, Right.RUN, year)), seats[0] if seats else None
    )
    if seat is None or seat.unit_id is None:
        return {"offices": [], "unit": None}
    unit = session.get_one(Unit, seat.unit_id)
    return {
        "offices": sorted(office.value for office in seat.list_offices(year)),
        "unit": unit.code,
    }
