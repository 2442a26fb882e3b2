"""a written opinion names the unit that entered it

Revision: 0060, after 0059
"""

import sqlalchemy as sa
from alembic import op


revision = '0060'
down_revision = '0059'
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table('openvote') as batch_op:
        batch_op.add_column(sa.Column('written_by', sa.String(60), server_default='', nullable=False))


def downgrade() -> None:
    with op.batch_alter_table('openvote') as batch_op:
        batch_op.drop_column('written_by')
