"""A vote on the score table keeps the ranking that its ballot shows.

Revision: 0089, after 0088
"""

import sqlalchemy as sa
from alembic import op

revision = "0089"
down_revision = "0088"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. The ballots of running votes stay as their voters have seen them."""
    op.add_column("motion", sa.Column("ranking", sa.JSON(), nullable=False, server_default="[]"))


def downgrade() -> None:
    """Drop it."""
    op.drop_column("motion", "ranking")
