"""A waiting correction of a score table gets its request for a second office.

Revision: 0083, after 0082
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0083"
down_revision = "0082"
branch_labels = None
depends_on = None

_WAITING = sa.text(
    """
    SELECT reopening.id, reopening.period_id, reopening."by", reopening.at, period.cluster_id,
        sheet.unit_id AS points_of,
        (
            SELECT unit_id FROM mandate
            WHERE person_id = reopening."by" AND cluster_id = period.cluster_id
            ORDER BY id DESC LIMIT 1
        ) AS own_unit
    FROM reopening JOIN period ON period.id = reopening.period_id
    LEFT JOIN sheet ON sheet.id = reopening.sheet_id
    WHERE reopening.confirmed_at IS NULL AND reopening.dropped_at IS NULL
    ORDER BY reopening.id
    """
).columns(at=UTCDateTime())
_REQUESTS = sa.table(
    "consentrequest",
    *map(sa.column, ("cluster_id", "kind", "asked_by", "state", "given_as")),
    *(sa.column(name, sa.JSON()) for name in ("units", "awaited", "details")),
    sa.column("at", UTCDateTime()),
)


def upgrade() -> None:
    """Add one request for each correction that waits."""
    for row in op.get_bind().execute(_WAITING).all():
        request = _REQUESTS.insert().values(
            cluster_id=row.cluster_id,
            kind="correction",
            asked_by=row.by,
            at=row.at,
            units=[row.own_unit or 0],
            awaited=[row.own_unit or 0],
            details={"reopening": row.id, "period": row.period_id, "points_of": row.points_of},
            state="waiting",
            given_as="",
        )
        op.execute(request)


def downgrade() -> None:
    """Delete the requests of the kinds that earlier versions do not know."""
    op.execute(_REQUESTS.delete().where(_REQUESTS.c.kind.in_(("correction", "decision"))))
