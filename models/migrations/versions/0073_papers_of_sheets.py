"""A sheet's file says which paper it is, and for which total it was sent.

Revision: 0073, after 0072
"""

import sqlalchemy as sa
from alembic import op

revision = "0073"
down_revision = "0072"
branch_labels = None
depends_on = None

_NOTE_TOTALS = """
UPDATE sheetfile SET points = (
    SELECT s.points FROM submission s
    WHERE s.sheet_id = sheetfile.sheet_id AND s.withdrawn_at IS NULL
    ORDER BY s.number DESC LIMIT 1
)
WHERE NOT by_proxy
"""


def upgrade() -> None:
    """Add both. Earlier files are taken for signed copies of the sheet as it is submitted now."""
    with op.batch_alter_table("sheetfile") as batch_op:
        batch_op.add_column(sa.Column("paper", sa.String(20), server_default="", nullable=False))
        batch_op.add_column(sa.Column("points", sa.BigInteger(), nullable=True))
    op.execute(_NOTE_TOTALS)


def downgrade() -> None:
    """Drop both."""
    with op.batch_alter_table("sheetfile") as batch_op:
        batch_op.drop_column("points")
        batch_op.drop_column("paper")
