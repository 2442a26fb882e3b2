"""A cluster stores when its year begins, and whether it was set up to close one.

Revision: 0091, after 0090
"""

import sqlalchemy as sa
from alembic import op

revision = "0091"
down_revision = "0090"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns. A cluster that exists already has calendar years."""
    op.add_column(
        "cluster", sa.Column("year_kind", sa.String(20), nullable=False, server_default="calendar")
    )
    op.add_column("emulationyear", sa.Column("closing_chosen_on", sa.Date(), nullable=True))


def downgrade() -> None:
    """Drop them."""
    op.drop_column("emulationyear", "closing_chosen_on")
    op.drop_column("cluster", "year_kind")
