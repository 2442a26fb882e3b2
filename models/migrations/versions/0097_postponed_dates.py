"""When a date in the calendar was put off.

Revision: 0097, after 0096
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0097"
down_revision = "0096"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. No stored date counts as put off."""
    op.add_column("calendarstep", sa.Column("postponed_at", UTCDateTime(), nullable=True))


def downgrade() -> None:
    """Drop the column."""
    with op.batch_alter_table("calendarstep") as batch_op:
        batch_op.drop_column("postponed_at")
