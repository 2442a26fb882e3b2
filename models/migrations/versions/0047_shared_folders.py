"""which folders the processes of an installation share

Revision: 0047, after 0046
"""

import sqlalchemy as sa
from alembic import op


revision = '0047'
down_revision = '0046'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        'sharedfolder',
        sa.Column('setting', sa.String(length=20), nullable=False),
        sa.Column('mark', sa.String(length=32), nullable=False),
        sa.PrimaryKeyConstraint('setting', name=op.f('pk_sharedfolder')),
    )


def downgrade() -> None:
    op.drop_table('sharedfolder')
