"""A named vote remembers that its voter's last message left doubt.

Revision: 0082, after 0081
"""

import sqlalchemy as sa
from alembic import op

revision = "0082"
down_revision = "0081"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. No existing vote is in doubt."""
    op.add_column(
        "openvote",
        sa.Column("is_doubted", sa.Boolean(), nullable=False, server_default=sa.text("false")),
    )


def downgrade() -> None:
    """Drop it."""
    op.drop_column("openvote", "is_doubted")
