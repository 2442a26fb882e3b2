"""A page's letter is new until it has been on screen. Those that were folded away stay so.

Revision: 0095, after 0094
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0095"
down_revision = "0094"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("pageletter", sa.Column("seen_at", UTCDateTime(), nullable=True))
    op.execute(
        "UPDATE pageletter SET seen_at = made_at "
        "WHERE made_at <= (SELECT used_at FROM card WHERE card.chat_id = pageletter.chat_id)"
    )


def downgrade() -> None:
    with op.batch_alter_table("pageletter") as batch_op:
        batch_op.drop_column("seen_at")
