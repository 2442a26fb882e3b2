"""A vote names the vote that it replaces, and keeps its own corrections.

Revision: 0068, after 0067

An honour that was withdrawn after its vote is noted under that vote, with its reason and no date.
"""

import sqlalchemy as sa
from alembic import op

revision = "0068"
down_revision = "0067"
branch_labels = None
depends_on = None

motion = sa.table("motion", sa.column("id"), sa.column("corrections", sa.JSON()))


def upgrade() -> None:
    op.add_column("motion", sa.Column("replaces_id", sa.Integer(), nullable=True))
    op.add_column(
        "motion",
        sa.Column("replaces_why", sa.String(length=500), server_default="", nullable=False),
    )
    op.add_column(
        "motion", sa.Column("corrections", sa.JSON(), server_default="[]", nullable=False)
    )
    connection, corrections = op.get_bind(), {}
    withdrawn = sa.text(
        "SELECT motion_id, unit_id, why FROM honourproposal"
        " WHERE state = 'withdrawn' AND motion_id IS NOT NULL AND why <> '' ORDER BY id"
    )
    for motion_id, unit_id, why in connection.execute(withdrawn).all():
        correction = {"kind": "withdrawn", "at": None, "why": why, "unit_id": unit_id}
        corrections.setdefault(motion_id, []).append(correction)
    for motion_id, stored in corrections.items():
        connection.execute(
            motion.update().where(motion.c.id == motion_id).values(corrections=stored)
        )


def downgrade() -> None:
    for column in ("corrections", "replaces_why", "replaces_id"):
        op.drop_column("motion", column)
