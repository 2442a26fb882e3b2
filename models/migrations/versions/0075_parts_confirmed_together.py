"""A part's answers can be confirmed together, and "no bonuses or penalties" is remembered.

Revision: 0075, after 0074
"""

import sqlalchemy as sa
from alembic import op

revision = "0075"
down_revision = "0074"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns."""
    for table in ("cluster", "person"):
        op.add_column(
            table,
            sa.Column("item_by_item", sa.Boolean(), server_default=sa.text("false"), nullable=False),
        )
    op.add_column("entry", sa.Column("batch", sa.Integer(), nullable=True))
    op.add_column(
        "sheet",
        sa.Column("extras_declared", sa.Boolean(), server_default=sa.text("false"), nullable=False),
    )


def downgrade() -> None:
    """Drop them."""
    for table, column in (
        ("sheet", "extras_declared"),
        ("entry", "batch"),
        ("person", "item_by_item"),
        ("cluster", "item_by_item"),
    ):
        with op.batch_alter_table(table) as batch_op:
            batch_op.drop_column(column)
