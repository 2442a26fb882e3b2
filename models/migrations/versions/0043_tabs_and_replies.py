"""the input of other tabs, replies to browsers, and counts of changes

Revision: 0043, after 0042
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime


revision = '0043'
down_revision = '0042'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('card', sa.Column('parked', sa.JSON(none_as_null=True), nullable=True))
    op.create_table(
        'topic',
        sa.Column('name', sa.String(length=40), nullable=False),
        sa.Column('changes', sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint('name', name=op.f('pk_topic')),
    )
    op.create_table(
        'pagereply',
        sa.Column('id', sa.BigInteger().with_variant(sa.Integer(), 'sqlite'), autoincrement=True, nullable=False),
        sa.Column('update_id', sa.BigInteger(), nullable=False),
        sa.Column('chat_id', sa.BigInteger(), nullable=False),
        sa.Column('device', sa.String(length=64), nullable=False),
        sa.Column('kind', sa.String(length=20), nullable=False),
        sa.Column('origin', sa.String(length=80), nullable=False),
        sa.Column('route', sa.String(length=80), nullable=False),
        sa.Column('refused', sa.Boolean(), nullable=False),
        sa.Column('sealed', sa.Text(), nullable=False),
        sa.Column('files', sa.JSON(none_as_null=True), nullable=True),
        sa.Column('made_at', UTCDateTime(), nullable=False),
        sa.PrimaryKeyConstraint('id', name=op.f('pk_pagereply')),
    )
    op.create_index('ix_pagereply_browser', 'pagereply', ['chat_id', 'device', 'id'])
    op.create_index('ix_pagereply_made_at', 'pagereply', ['made_at'])
    op.create_index('ix_pagereply_update_id', 'pagereply', ['update_id'])


def downgrade() -> None:
    op.drop_table('pagereply')
    op.drop_table('topic')
    op.drop_column('card', 'parked')
