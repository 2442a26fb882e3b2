"""A show of hands can be counted before its witness, and a substitute can hold the unit's vote.

Revision: 0072, after 0071
"""

import sqlalchemy as sa
from alembic import op

revision = "0072"
down_revision = "0071"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns. Earlier results stay final, and earlier substitutes get no vote."""
    op.add_column(
        "handcheck", sa.Column("is_pending", sa.Boolean(), server_default=sa.text("false"), nullable=False)
    )
    with op.batch_alter_table("invitee") as batch_op:
        batch_op.add_column(sa.Column("proxy_id", sa.Integer(), nullable=True))
        batch_op.add_column(
            sa.Column("leader_votes", sa.Boolean(), server_default=sa.text("false"), nullable=False)
        )
        batch_op.create_foreign_key(
            "fk_invitee_proxy_id_person", "person", ["proxy_id"], ["id"]
        )


def downgrade() -> None:
    """Drop the columns."""
    with op.batch_alter_table("invitee") as batch_op:
        batch_op.drop_constraint("fk_invitee_proxy_id_person", type_="foreignkey")
        batch_op.drop_column("leader_votes")
        batch_op.drop_column("proxy_id")
    with op.batch_alter_table("handcheck") as batch_op:
        batch_op.drop_column("is_pending")
