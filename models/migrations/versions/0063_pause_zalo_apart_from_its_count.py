"""A refusal by Zalo pauses sending, and leaves the month's count alone.

Revision: 0063, after 0062
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0063"
down_revision = "0062"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column(
        "zalousage", sa.Column("refusals", sa.Integer(), server_default="0", nullable=False)
    )
    op.add_column("zalousage", sa.Column("paused_until", UTCDateTime(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("zalousage") as batch_op:
        batch_op.drop_column("paused_until")
        batch_op.drop_column("refusals")
