"""the codes that open a meeting's hall screen

Revision: 0045, after 0044
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime


revision = '0045'
down_revision = '0044'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        'hallcode',
        sa.Column('code_hash', sa.String(length=64), nullable=False),
        sa.Column('meeting_id', sa.Integer(), nullable=False),
        sa.Column('expires_at', UTCDateTime(), nullable=False),
        sa.ForeignKeyConstraint(['meeting_id'], ['meeting.id'], name=op.f('fk_hallcode_meeting_id')),
        sa.PrimaryKeyConstraint('code_hash', name=op.f('pk_hallcode')),
    )
    op.create_index('ix_hallcode_meeting_id', 'hallcode', ['meeting_id'])


def downgrade() -> None:
    op.drop_table('hallcode')
