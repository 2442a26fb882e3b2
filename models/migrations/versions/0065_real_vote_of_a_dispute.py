"""A unit that disputes its hand can say how it voted.

Revision: 0065, after 0064
"""

import sqlalchemy as sa
from alembic import op

revision = "0065"
down_revision = "0064"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the answer, which earlier disputes leave empty."""
    op.add_column(
        "handdispute", sa.Column("answer", sa.String(length=64), server_default="", nullable=False)
    )


def downgrade() -> None:
    """Drop the answer."""
    with op.batch_alter_table("handdispute") as batch_op:
        batch_op.drop_column("answer")
