"""The scoring periods that stay open to a unit after it has left its cluster.

A unit that was a member on a period's last day keeps its place there, for at most six months after
that day. It keeps none in a period that was finished before it left.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Row, column, literal_column
from sqlalchemy import table as table_named
from sqlmodel import Session, col
from sqlmodel.sql.sqltypes import UTCDateTime

from models.people.rules.year_head import has_time_to_finish
from models.people.tables import Cluster, Membership, has_left_lately
from models.shared.dates import get_local_date
from models.shared.grammar.period_days import find_last_day
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class KeptPlace:
    """A former member's place in one scoring period."""

    cluster_id: int
    unit_id: int
    left_on: date
    """The unit's first day outside the cluster."""
    sheet_id: int
    period_id: int
    year: int
    code: str


# Named in SQL, because the package of these tables builds on this one.
_PERIOD = table_named(
    "period",
    *map(column, ("id", "cluster_id", "year", "code", "stage")),
    *(column(name, UTCDateTime()) for name in ("due_at", "locked_at", "published_at")),
)
_SHEET = table_named("sheet", *map(column, ("id", "period_id", "unit_id", "excused_at")))
_SHEETS_OF_LEAVERS = (
    select_columns(
        Membership.cluster_id,
        Membership.unit_id,
        Membership.to_on,
        Cluster.year_kind,
        _SHEET.c.id.label("sheet_id"),
        _PERIOD.c.id,
        _PERIOD.c.year,
        _PERIOD.c.code,
        _PERIOD.c.due_at,
        _PERIOD.c.locked_at,
        _PERIOD.c.published_at,
    )
    .select_from(Membership)
    .join(Cluster, col(Cluster.id) == Membership.cluster_id)
    .join(_SHEET, _SHEET.c.unit_id == Membership.unit_id)
    .join(_PERIOD, (_PERIOD.c.id == _SHEET.c.period_id) & (_PERIOD.c.cluster_id == Cluster.id))
    .where(
        col(Membership.cluster_id).in_(CLUSTERS),
        col(Cluster.archived_at).is_(None),
        has_left_lately(TODAY),
        _SHEET.c.excused_at.is_(None),
        _PERIOD.c.stage != literal_column("'cancelled'"),  # see `inline`
    )
    .order_by(_PERIOD.c.id)
)


def list_kept_places(session: Session, cluster_ids: Sequence[int], today: date) -> list[KeptPlace]:
    """List the places that former members of these clusters keep, the oldest period first."""
    rows = fetch_prepared(session, _SHEETS_OF_LEAVERS, clusters=cluster_ids, today=today)
    return [
        KeptPlace(
            cluster_id=row.cluster_id,
            unit_id=row.unit_id,
            left_on=row.to_on + timedelta(days=1),
            sheet_id=row.sheet_id,
            period_id=row.id,
            year=row.year,
            code=row.code,
        )
        for row in rows
        if _keeps_place(row, today)
    ]


def _keeps_place(row: Row[Any], today: date) -> bool:
    last_day = find_last_day(row.code, row.year, row.year_kind, row.due_at)
    # Only the year's table is sure to be published, at its conference.
    finished_at = row.published_at if row.code == "TK" else row.locked_at
    if finished_at is not None and get_local_date(finished_at) <= row.to_on:
        return False
    return bool(last_day <= row.to_on) and has_time_to_finish(last_day, today)
