"""the text that was sent with a file of evidence

Revision: 0044, after 0043
"""

import sqlalchemy as sa
from alembic import op


revision = '0044'
down_revision = '0043'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('evidence', sa.Column('caption', sa.String(length=1000), nullable=True))


def downgrade() -> None:
    op.drop_column('evidence', 'caption')
