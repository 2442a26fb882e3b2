"""A unit that leaves can go without a rank, and an administrator can keep a spare key.

Revision: 0070, after 0069
"""

import sqlalchemy as sa
from alembic import op

revision = "0070"
down_revision = "0069"
branch_labels = None
depends_on = None

_COLUMNS = (("sheet", "unranked"), ("adminkey", "is_spare"))


def upgrade() -> None:
    """Add both marks. Units that left earlier keep their ranks."""
    for table, name in _COLUMNS:
        column = sa.Column(name, sa.Boolean(), server_default=sa.text("false"), nullable=False)
        op.add_column(table, column)


def downgrade() -> None:
    """Drop the marks, and the spare keys, which would pass for ordinary links."""
    op.execute("DELETE FROM adminkey WHERE is_spare")
    for table, name in _COLUMNS:
        with op.batch_alter_table(table) as batch_op:
            batch_op.drop_column(name)
