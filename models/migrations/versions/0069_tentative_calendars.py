"""a calendar says whether its usual dates were chosen

Revision: 0069, after 0068

A calendar that came into force with a conference's deadlines left no `planned` line in the audit
log. Every other calendar was issued by its head, and keeps binding.
"""

import sqlalchemy as sa
from alembic import op


revision = '0069'
down_revision = '0068'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column(
        'emulationyear', sa.Column('is_tentative', sa.Boolean(), server_default=sa.text('false'), nullable=False)
    )
    logged = (
        "SELECT 1 FROM audit WHERE verb = '{}' AND thing = 'year:'"
        " || CAST(emulationyear.cluster_id AS VARCHAR) || ':' || CAST(emulationyear.year AS VARCHAR)"
    )
    op.execute(
        'UPDATE emulationyear SET is_tentative = true WHERE planned_at IS NOT NULL'
        f" AND EXISTS ({logged.format('scheduled')}) AND NOT EXISTS ({logged.format('planned')})"
    )


def downgrade() -> None:
    with op.batch_alter_table('emulationyear') as batch_op:
        batch_op.drop_column('is_tentative')
