"""Add the codes with which the first cluster is started in a chat.

Revision: 0106, after 0105
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0106"
down_revision = "0105"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Create the table."""
    op.create_table(
        "startcode",
        sa.Column("code_hash", sa.String(length=64), nullable=False),
        sa.Column("expires_at", UTCDateTime(), nullable=False),
        sa.Column("user_id", sa.BigInteger(), nullable=True),
        sa.Column("answers", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("code_hash", name=op.f("pk_startcode")),
    )


def downgrade() -> None:
    """Drop the table, with any cluster that was being described."""
    op.drop_table("startcode")
