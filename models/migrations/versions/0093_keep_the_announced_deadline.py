"""A sheet keeps its announced deadline when the head ends its time early.

Revision: 0093, after 0092
"""

import sqlalchemy as sa
import sqlmodel
from alembic import op

revision = "0093"
down_revision = "0092"
branch_labels = None
depends_on = None


def upgrade() -> None:
    moment = sqlmodel.sql.sqltypes.UTCDateTime()
    op.add_column("sheet", sa.Column("announced_due_at", moment, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("sheet") as batch_op:
        batch_op.drop_column("announced_due_at")
