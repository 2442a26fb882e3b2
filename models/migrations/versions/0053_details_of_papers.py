"""Details of papers

Revision: 0053, after 0052
"""

import sqlalchemy as sa
from alembic import op


revision = '0053'
down_revision = '0052'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table('dossierdraft',
    sa.Column('cluster_id', sa.Integer(), nullable=False),
    sa.Column('year', sa.Integer(), nullable=False),
    sa.Column('submission_no', sa.String(length=40), nullable=False),
    sa.Column('report_no', sa.String(length=40), nullable=False),
    sa.Column('numbered_in', sa.Integer(), nullable=True),
    sa.Column('mid_report_no', sa.String(length=40), nullable=False),
    sa.Column('left_blank', sa.JSON(), nullable=False),
    sa.Column('downloaded', sa.String(length=64), nullable=False),
    sa.ForeignKeyConstraint(['cluster_id'], ['cluster.id'], name=op.f('fk_dossierdraft_cluster_id')),
    sa.PrimaryKeyConstraint('cluster_id', 'year', name=op.f('pk_dossierdraft'))
    )
    with op.batch_alter_table('cluster', schema=None) as batch_op:
        batch_op.add_column(sa.Column('place', sa.String(length=100), server_default='', nullable=False))

    with op.batch_alter_table('meeting', schema=None) as batch_op:
        batch_op.add_column(sa.Column('conclusion', sa.Text(), server_default='', nullable=False))
        batch_op.add_column(sa.Column('minutes_no', sa.String(length=40), server_default='', nullable=False))



def downgrade() -> None:
    with op.batch_alter_table('meeting', schema=None) as batch_op:
        batch_op.drop_column('minutes_no')
        batch_op.drop_column('conclusion')

    with op.batch_alter_table('cluster', schema=None) as batch_op:
        batch_op.drop_column('place')

    op.drop_table('dossierdraft')
