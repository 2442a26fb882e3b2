"""The manifest under which the record continues a vote after its last call.

Revision: 0098, after 0097
"""

import sqlalchemy as sa
from alembic import op

revision = "0098"
down_revision = "0097"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. No stored vote has had a last call."""
    column = sa.Column("last_call_manifest", sa.Text(), nullable=False, server_default="")
    op.add_column("motion", column)


def downgrade() -> None:
    """Drop the column."""
    with op.batch_alter_table("motion") as batch_op:
        batch_op.drop_column("last_call_manifest")
