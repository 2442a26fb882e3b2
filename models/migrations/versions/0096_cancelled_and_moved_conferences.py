"""When a conference that had only a date was cancelled, and when a called meeting was put off.

Revision: 0096, after 0095
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0096"
down_revision = "0095"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("calendarstep", sa.Column("cancelled_at", UTCDateTime(), nullable=True))
    op.add_column("meeting", sa.Column("postponed_at", UTCDateTime(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("meeting") as batch_op:
        batch_op.drop_column("postponed_at")
    with op.batch_alter_table("calendarstep") as batch_op:
        batch_op.drop_column("cancelled_at")
