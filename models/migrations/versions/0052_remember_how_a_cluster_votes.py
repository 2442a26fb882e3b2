"""Remember how a cluster votes

Revision: 0052, after 0051
"""

import sqlalchemy as sa
from alembic import op


revision = '0052'
down_revision = '0051'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('cluster', sa.Column('voting_manner', sa.String(length=10), server_default='', nullable=False))


def downgrade() -> None:
    op.drop_column('cluster', 'voting_manner')
