"""dossiers that the standing body has returned or received

Revision: 0051, after 0050
"""

import sqlalchemy as sa
from alembic import op


revision = '0051'
down_revision = '0050'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('dossier', sa.Column('returned_why', sa.String(length=1000), server_default='', nullable=False))
    op.add_column('dossier', sa.Column('received_edition', sa.Integer(), nullable=True))


def downgrade() -> None:
    op.drop_column('dossier', 'received_edition')
    op.drop_column('dossier', 'returned_why')
