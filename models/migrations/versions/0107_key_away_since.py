"""Store since when the key of an open secret vote has been out of reach.

Revision: 0107, after 0106
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0107"
down_revision = "0106"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. The program fills it when it first misses a key."""
    op.add_column("motion", sa.Column("key_away_since", UTCDateTime(), nullable=True))


def downgrade() -> None:
    """Drop the column."""
    op.drop_column("motion", "key_away_since")
