"""A called meeting is held by its roll call or by the head's word, and no longer by the clock.

Those that the clock has counted as held stay so.

Revision: 0094, after 0093
"""

from datetime import UTC, datetime, timedelta

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0094"
down_revision = "0093"
branch_labels = None
depends_on = None

COUNTED_AS_HELD_AFTER = timedelta(hours=12)
SAME_ROLL = timedelta(hours=4)

meeting = sa.table(
    "meeting",
    sa.column("id", sa.Integer()),
    sa.column("starts_at", UTCDateTime()),
    sa.column("called_at", UTCDateTime()),
    sa.column("cancelled_at", UTCDateTime()),
    sa.column("roll_opened_at", UTCDateTime()),
    sa.column("closed_at", UTCDateTime()),
    sa.column("is_held_on_paper", sa.Boolean()),
)


def upgrade() -> None:
    op.add_column(
        "meeting",
        sa.Column("is_held_on_paper", sa.Boolean(), server_default=sa.text("false"), nullable=False),
    )
    left_open = sa.select(meeting).where(
        meeting.c.called_at.is_not(None),
        meeting.c.cancelled_at.is_(None),
        meeting.c.closed_at.is_(None),
        meeting.c.starts_at < datetime.now(UTC) - COUNTED_AS_HELD_AFTER,
    )
    for row in op.get_bind().execute(left_open).all():
        if row.roll_opened_at is None or row.starts_at - row.roll_opened_at > SAME_ROLL:
            op.execute(meeting.update().where(meeting.c.id == row.id).values(is_held_on_paper=True))


def downgrade() -> None:
    op.drop_column("meeting", "is_held_on_paper")
