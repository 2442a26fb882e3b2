"""Let a replaced criteria table keep its targets, outside bodies and links.

Revision: 0111, after 0110
"""

import sqlalchemy as sa
from alembic import op

revision = "0111"
down_revision = "0110"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. Tables that are already replaced share the year's until the next adoption."""
    op.add_column("criteriaset", sa.Column("kept", sa.JSON(none_as_null=True), nullable=True))


def downgrade() -> None:
    """Drop the column."""
    op.drop_column("criteriaset", "kept")
