"""Who chairs a meeting.

Revision: 0099, after 0098
"""

import sqlalchemy as sa
from alembic import op

revision = "0099"
down_revision = "0098"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns. No stored meeting has a named chair, or a deputy in the chair."""
    op.add_column(
        "presence",
        sa.Column("is_chair", sa.Boolean(), server_default=sa.text("false"), nullable=False),
    )
    with op.batch_alter_table("meeting") as batch_op:
        batch_op.add_column(sa.Column("acting_unit_id", sa.Integer(), nullable=True))
        batch_op.add_column(sa.Column("acting_until", sa.Date(), nullable=True))
        batch_op.create_foreign_key(
            "fk_meeting_acting_unit_id_unit", "unit", ["acting_unit_id"], ["id"]
        )


def downgrade() -> None:
    """Drop the columns."""
    with op.batch_alter_table("meeting") as batch_op:
        batch_op.drop_constraint("fk_meeting_acting_unit_id_unit", type_="foreignkey")
        batch_op.drop_column("acting_until")
        batch_op.drop_column("acting_unit_id")
    with op.batch_alter_table("presence") as batch_op:
        batch_op.drop_column("is_chair")
