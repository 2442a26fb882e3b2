"""A channel counts its errors, remembers whether it is failing, and keeps its last trial.

Revision: 0077, after 0076
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0077"
down_revision = "0076"
branch_labels = None
depends_on = None

FAILURES = ("send_failure", "receive_failure")


def upgrade() -> None:
    """Add the columns and tables. Errors are counted from now on."""
    with op.batch_alter_table("channelproof") as batch_op:
        for name in FAILURES:
            batch_op.add_column(sa.Column(name, sa.String(200), server_default="", nullable=False))
    op.create_table(
        "channelerrorcount",
        sa.Column("channel", sa.String(20), nullable=False),
        sa.Column("call", sa.String(40), nullable=False),
        sa.Column("code", sa.String(200), nullable=False),
        sa.Column("times", sa.Integer(), nullable=False),
        sa.Column("last_at", UTCDateTime(), nullable=False),
        sa.Column("outline", sa.String(1000), nullable=False),
        sa.PrimaryKeyConstraint("channel", "call", "code", name=op.f("pk_channelerrorcount")),
    )
    op.create_table(
        "channeltrial",
        sa.Column("channel", sa.String(20), nullable=False),
        sa.Column("code", sa.String(6), nullable=False),
        sa.Column("step", sa.String(20), nullable=False),
        sa.Column("ends_at", UTCDateTime(), nullable=False),
        sa.Column("writer", sa.String(16), nullable=False),
        sa.Column("seen", sa.JSON(), nullable=False),
        sa.Column("digits", sa.String(10), nullable=False),
        sa.Column("paused_at", sa.BigInteger(), nullable=False),
        sa.Column("results", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("channel", name=op.f("pk_channeltrial")),
    )


def downgrade() -> None:
    """Drop them."""
    op.drop_table("channeltrial")
    op.drop_table("channelerrorcount")
    with op.batch_alter_table("channelproof") as batch_op:
        for name in FAILURES:
            batch_op.drop_column(name)
