"""Number votes within the programme

Revision: 0059, after 0058
"""

import sqlalchemy as sa
from alembic import op


revision = '0059'
down_revision = '0058'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('motion', sa.Column('programme_no', sa.String(length=10), server_default='', nullable=False))


def downgrade() -> None:
    op.drop_column('motion', 'programme_no')
