"""A meeting remembers its steps without a vote, and the calendar the dates that the head typed.

Revision: 0079, after 0078
"""

import sqlalchemy as sa
from alembic import op

revision = "0079"
down_revision = "0078"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns. A date counts as typed if it was last set by a move in the calendar."""
    op.add_column(
        "meeting", sa.Column("held_steps", sa.JSON(), server_default="{}", nullable=False)
    )
    op.add_column(
        "calendarstep",
        sa.Column("is_chosen", sa.Boolean(), server_default=sa.text("false"), nullable=False),
    )
    op.execute(
        "UPDATE calendarstep SET is_chosen = true WHERE EXISTS (SELECT 1 FROM audit"
        " WHERE audit.verb = 'moved-step' AND audit.cluster_id = calendarstep.cluster_id"
        " AND audit.part = calendarstep.code AND audit.at = calendarstep.set_at)"
    )


def downgrade() -> None:
    """Drop them."""
    op.drop_column("calendarstep", "is_chosen")
    op.drop_column("meeting", "held_steps")
