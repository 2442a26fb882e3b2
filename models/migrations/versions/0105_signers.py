"""Keep who chairs and signs for the head's unit."""

import sqlalchemy as sa
from alembic import op

revision = "0105"
down_revision = "0104"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. Until a head answers, her papers name whom they have named so far."""
    op.add_column(
        "dossierdraft", sa.Column("signer", sa.JSON(), server_default="{}", nullable=False)
    )


def downgrade() -> None:
    """Drop the column."""
    op.drop_column("dossierdraft", "signer")
