"""the order of a meeting's steps, and those that were skipped

Revision: 0040, after 0039
"""

import sqlalchemy as sa
from alembic import op


revision = '0040'
down_revision = '0039'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('meeting', sa.Column('step_order', sa.JSON(), server_default='[]', nullable=False))
    op.add_column('meeting', sa.Column('skipped_steps', sa.JSON(), server_default='[]', nullable=False))


def downgrade() -> None:
    op.drop_column('meeting', 'skipped_steps')
    op.drop_column('meeting', 'step_order')
