"""Zalo's replies to strangers are counted, so that they take only a share of the month.

Revision: 0092, after 0091
"""

import sqlalchemy as sa
from alembic import op

revision = "0092"
down_revision = "0091"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column(
        "zalousage", sa.Column("to_strangers", sa.Integer(), server_default="0", nullable=False)
    )


def downgrade() -> None:
    with op.batch_alter_table("zalousage") as batch_op:
        batch_op.drop_column("to_strangers")
