"""Store until when each channel was heard, and which units a vote waits for.

Revision: 0087, after 0086
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import AutoString, UTCDateTime

revision = "0087"
down_revision = "0086"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "channelhearing",
        sa.Column("channel", AutoString(length=20), nullable=False),
        sa.Column("until", UTCDateTime(), nullable=False),
        sa.PrimaryKeyConstraint("channel", name=op.f("pk_channelhearing")),
    )
    op.add_column(
        "motion", sa.Column("unheard_units", sa.JSON(), server_default="[]", nullable=False)
    )
    op.add_column("motion", sa.Column("held_until", UTCDateTime(), nullable=True))


def downgrade() -> None:
    op.drop_column("motion", "held_until")
    op.drop_column("motion", "unheard_units")
    op.drop_table("channelhearing")
