"""A vote remembers that it was called as a show of hands.

Revision: 0085, after 0084
"""

import sqlalchemy as sa
from alembic import op

revision = "0085"
down_revision = "0084"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. A running vote goes on as one by phone, in which hands can be entered too."""
    op.add_column(
        "motion",
        sa.Column("is_by_hands", sa.Boolean(), nullable=False, server_default=sa.text("false")),
    )


def downgrade() -> None:
    """Drop it."""
    op.drop_column("motion", "is_by_hands")
