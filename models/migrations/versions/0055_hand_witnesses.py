"""A show of hands has a witness and can be disputed

Revision: 0055, after 0054
"""

import sqlalchemy as sa
import sqlmodel
from alembic import op


revision = '0055'
down_revision = '0054'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table('handcheck',
    sa.Column('motion_id', sa.Integer(), nullable=False),
    sa.Column('asked_by', sa.Integer(), nullable=True),
    sa.Column('asked_at', sqlmodel.sql.sqltypes.UTCDateTime(), nullable=True),
    sa.Column('is_notice_running', sa.Boolean(), nullable=False),
    sa.Column('witness_id', sa.Integer(), nullable=True),
    sa.Column('witness_unit_id', sa.Integer(), nullable=True),
    sa.ForeignKeyConstraint(['asked_by'], ['person.id'], name=op.f('fk_handcheck_asked_by')),
    sa.ForeignKeyConstraint(['motion_id'], ['motion.id'], name=op.f('fk_handcheck_motion_id')),
    sa.ForeignKeyConstraint(['witness_id'], ['person.id'], name=op.f('fk_handcheck_witness_id')),
    sa.ForeignKeyConstraint(['witness_unit_id'], ['unit.id'], name=op.f('fk_handcheck_witness_unit_id')),
    sa.PrimaryKeyConstraint('motion_id', name=op.f('pk_handcheck'))
    )
    with op.batch_alter_table('handcheck', schema=None) as batch_op:
        batch_op.create_index(batch_op.f('ix_handcheck_is_notice_running'), ['is_notice_running'], unique=False)

    op.create_table('handdispute',
    sa.Column('motion_id', sa.Integer(), nullable=False),
    sa.Column('unit_id', sa.Integer(), nullable=False),
    sa.Column('list_hash', sqlmodel.sql.sqltypes.AutoString(length=64), nullable=False),
    sa.Column('person_id', sa.Integer(), nullable=False),
    sa.Column('at', sqlmodel.sql.sqltypes.UTCDateTime(), nullable=False),
    sa.ForeignKeyConstraint(['motion_id'], ['motion.id'], name=op.f('fk_handdispute_motion_id')),
    sa.ForeignKeyConstraint(['person_id'], ['person.id'], name=op.f('fk_handdispute_person_id')),
    sa.ForeignKeyConstraint(['unit_id'], ['unit.id'], name=op.f('fk_handdispute_unit_id')),
    sa.PrimaryKeyConstraint('motion_id', 'unit_id', 'list_hash', name=op.f('pk_handdispute'))
    )


def downgrade() -> None:
    op.drop_table('handdispute')
    with op.batch_alter_table('handcheck', schema=None) as batch_op:
        batch_op.drop_index(batch_op.f('ix_handcheck_is_notice_running'))

    op.drop_table('handcheck')
