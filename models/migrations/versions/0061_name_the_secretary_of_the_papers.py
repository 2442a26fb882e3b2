"""the head names the secretary of a year's papers

Revision: 0061, after 0060
"""

import sqlalchemy as sa
from alembic import op


revision = '0061'
down_revision = '0060'
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table('dossierdraft') as batch_op:
        batch_op.add_column(sa.Column('secretary', sa.String(100), server_default='', nullable=False))


def downgrade() -> None:
    with op.batch_alter_table('dossierdraft') as batch_op:
        batch_op.drop_column('secretary')
