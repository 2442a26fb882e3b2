"""When each channel last worked in each direction.

Revision: 0066, after 0065
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0066"
down_revision = "0065"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "channelproof",
        sa.Column("channel", sa.String(length=20), nullable=False),
        sa.Column("sent_at", UTCDateTime(), nullable=True),
        sa.Column("heard_at", UTCDateTime(), nullable=True),
        sa.Column("report", sa.String(length=1000), nullable=False),
        sa.Column("reported_at", UTCDateTime(), nullable=True),
        sa.Column("code_hash", sa.String(length=64), nullable=False),
        sa.PrimaryKeyConstraint("channel", name=op.f("pk_channelproof")),
    )


def downgrade() -> None:
    op.drop_table("channelproof")
