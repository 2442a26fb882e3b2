"""questions to a cluster's head

Revision: 0048, after 0047
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime


revision = '0048'
down_revision = '0047'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        'inquiry',
        sa.Column('id', sa.Integer(), nullable=False),
        sa.Column('cluster_id', sa.Integer(), nullable=False),
        sa.Column('unit_id', sa.Integer(), nullable=True),
        sa.Column('person_id', sa.Integer(), nullable=False),
        sa.Column('text', sa.String(length=1000), nullable=False),
        sa.Column('at', UTCDateTime(), nullable=False),
        sa.Column('reply', sa.String(length=1000), nullable=False),
        sa.Column('replied_by', sa.Integer(), nullable=True),
        sa.Column('replied_at', UTCDateTime(), nullable=True),
        sa.ForeignKeyConstraint(['cluster_id'], ['cluster.id'], name=op.f('fk_inquiry_cluster_id')),
        sa.ForeignKeyConstraint(['unit_id'], ['unit.id'], name=op.f('fk_inquiry_unit_id')),
        sa.ForeignKeyConstraint(['person_id'], ['person.id'], name=op.f('fk_inquiry_person_id')),
        sa.ForeignKeyConstraint(['replied_by'], ['person.id'], name=op.f('fk_inquiry_replied_by')),
        sa.PrimaryKeyConstraint('id', name=op.f('pk_inquiry')),
    )
    op.create_index('ix_inquiry_cluster_id', 'inquiry', ['cluster_id'])


def downgrade() -> None:
    op.drop_table('inquiry')
