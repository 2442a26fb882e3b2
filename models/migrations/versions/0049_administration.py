"""sign-ins of administrators, and archived clusters

Revision: 0049, after 0048
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime


revision = '0049'
down_revision = '0048'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('cluster', sa.Column('archived_at', UTCDateTime(), nullable=True))
    op.create_table(
        'adminkey',
        sa.Column('token_hash', sa.String(length=64), nullable=False),
        sa.Column('role', sa.Enum('admin', 'desk', name='adminrole', native_enum=False, length=20), nullable=False),
        sa.Column('is_link', sa.Boolean(), nullable=False),
        sa.Column('browser', sa.String(length=40), nullable=False),
        sa.Column('made_at', UTCDateTime(), nullable=False),
        sa.Column('expires_at', UTCDateTime(), nullable=False),
        sa.PrimaryKeyConstraint('token_hash', name=op.f('pk_adminkey')),
    )
    op.create_table(
        'administration',
        sa.Column('id', sa.Integer(), autoincrement=False, nullable=False),
        sa.Column('person_id', sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(['person_id'], ['person.id'], name=op.f('fk_administration_person_id')),
        sa.PrimaryKeyConstraint('id', name=op.f('pk_administration')),
    )


def downgrade() -> None:
    op.drop_table('administration')
    op.drop_table('adminkey')
    op.drop_column('cluster', 'archived_at')
