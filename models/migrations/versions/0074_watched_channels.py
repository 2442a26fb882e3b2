"""A channel remembers how long it has gone unanswered, and whether it receives by its webhook.

Revision: 0074, after 0073
"""

from typing import Any

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0074"
down_revision = "0073"
branch_labels = None
depends_on = None


def _make_columns() -> list[sa.Column[Any]]:
    return [
        sa.Column("unanswered_since", UTCDateTime(), nullable=True),
        sa.Column("unanswered_days", sa.Integer(), server_default="0", nullable=False),
        sa.Column(
            "is_operator_warned", sa.Boolean(), server_default=sa.text("false"), nullable=False
        ),
        sa.Column("receiving", sa.String(10), server_default="", nullable=False),
        sa.Column("receiving_since", UTCDateTime(), nullable=True),
        sa.Column("webhook_fault", sa.String(200), server_default="", nullable=False),
    ]


def upgrade() -> None:
    """Add the columns. Unanswered days are counted from now on."""
    with op.batch_alter_table("channelproof") as batch_op:
        for column in _make_columns():
            batch_op.add_column(column)


def downgrade() -> None:
    """Drop them."""
    with op.batch_alter_table("channelproof") as batch_op:
        for column in _make_columns():
            batch_op.drop_column(column.name)
