"""a handover that was ticked in the calendar, and never confirmed, is open again

Revision: 0058, after 0057
"""

from alembic import op


revision = '0058'
down_revision = '0057'
branch_labels = None
depends_on = None


def upgrade() -> None:
    # The audit log keeps who ticked it, and when.
    op.execute(
        "DELETE FROM stepdone WHERE code = 'handover' AND EXISTS ("
        'SELECT 1 FROM handover WHERE handover.cluster_id = stepdone.cluster_id'
        ' AND handover.year = stepdone.year AND handover.incoming_at IS NULL)'
    )


def downgrade() -> None:
    pass
