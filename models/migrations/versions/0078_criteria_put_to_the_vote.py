"""A version of the criteria remembers that it was put to the vote.

Revision: 0078, after 0077
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0078"
down_revision = "0077"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. Earlier votes named no version."""
    op.add_column("criteriaset", sa.Column("put_to_vote_at", UTCDateTime(), nullable=True))


def downgrade() -> None:
    """Drop it."""
    with op.batch_alter_table("criteriaset") as batch_op:
        batch_op.drop_column("put_to_vote_at")
