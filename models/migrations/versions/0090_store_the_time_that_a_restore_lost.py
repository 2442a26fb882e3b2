"""Store the time that each restore has lost.

Revision: 0090, after 0089
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0090"
down_revision = "0089"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "restore",
        sa.Column("at", UTCDateTime(), nullable=False),
        sa.Column("lost_from", UTCDateTime(), nullable=False),
        sa.PrimaryKeyConstraint("at", name=op.f("pk_restore")),
    )


def downgrade() -> None:
    op.drop_table("restore")
