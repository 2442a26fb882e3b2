"""Keep which browsers have changed hands, and still need a new token.

Revision: 0109, after 0108
"""

import sqlalchemy as sa
from alembic import op

revision = "0109"
down_revision = "0108"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns. Browsers that are signed in keep their tokens."""
    op.add_column("device", sa.Column("inherited_hash", sa.String(length=64), nullable=True))
    op.add_column(
        "device", sa.Column("token_salt", sa.String(length=32), server_default="", nullable=False)
    )
    op.create_index(op.f("ix_device_inherited_hash"), "device", ["inherited_hash"])


def downgrade() -> None:
    """Drop the columns."""
    op.drop_index(op.f("ix_device_inherited_hash"), table_name="device")
    op.drop_column("device", "token_salt")
    op.drop_column("device", "inherited_hash")
