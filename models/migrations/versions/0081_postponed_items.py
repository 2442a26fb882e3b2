"""A sheet remembers the items that its unit has put off.

Revision: 0081, after 0080
"""

import sqlalchemy as sa
from alembic import op

revision = "0081"
down_revision = "0080"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. No item of an existing sheet is put off."""
    op.add_column("sheet", sa.Column("postponed", sa.JSON(), nullable=True))


def downgrade() -> None:
    """Drop it."""
    op.drop_column("sheet", "postponed")
