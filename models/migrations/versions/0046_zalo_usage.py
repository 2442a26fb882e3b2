"""the messages sent by Zalo in each month

Revision: 0046, after 0045
"""

import sqlalchemy as sa
from alembic import op


revision = '0046'
down_revision = '0045'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        'zalousage',
        sa.Column('kind', sa.String(length=20), nullable=False),
        sa.Column('month', sa.String(length=7), nullable=False),
        sa.Column('sent', sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint('kind', 'month', name=op.f('pk_zalousage')),
    )


def downgrade() -> None:
    op.drop_table('zalousage')
