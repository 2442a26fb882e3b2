"""feature switches

Revision: 0042, after 0041
"""

import sqlalchemy as sa
from alembic import op


revision = '0042'
down_revision = '0041'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column(
        'cluster', sa.Column('features', sa.String(length=200), server_default='', nullable=False)
    )
    # Existing clusters keep everything that they have.
    op.execute(
        "UPDATE cluster SET features = 'consultation registration movements practices reports cross'"
    )


def downgrade() -> None:
    with op.batch_alter_table('cluster') as table:
        table.drop_column('features')
