"""Web Push subscriptions and their key; delivery faults of bells

Revision: 0050, after 0049
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime


revision = '0050'
down_revision = '0049'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('bell', sa.Column('fault', sa.String(length=200), server_default='', nullable=False))
    op.add_column('bell', sa.Column('fault_at', UTCDateTime(), nullable=True))
    # Faults of the mail server used to end addresses too. The next mail judges each one anew.
    op.execute("UPDATE bell SET trouble = NULL WHERE kind = 'mail' AND trouble = 'gone'")
    op.create_table('pushkey',
    sa.Column('number', sa.Integer(), autoincrement=False, nullable=False),
    sa.Column('private_pem', sa.String(length=400), nullable=False),
    sa.Column('public_pem', sa.String(length=400), nullable=False),
    sa.Column('application_server_key', sa.String(length=100), nullable=False),
    sa.PrimaryKeyConstraint('number', name=op.f('pk_pushkey'))
    )
    op.create_table('pushsubscription',
    sa.Column('device', sa.String(length=64), nullable=False),
    sa.Column('endpoint', sa.String(length=2000), nullable=False),
    sa.Column('p256dh', sa.String(length=100), nullable=False),
    sa.Column('auth', sa.String(length=30), nullable=False),
    sa.Column('confirmed', sa.Boolean(), nullable=False),
    sa.Column('confirm_by', UTCDateTime(), nullable=True),
    sa.Column('letters', sa.JSON(), nullable=False),
    sa.Column('since', UTCDateTime(), nullable=False),
    sa.Column('due_at', UTCDateTime(), nullable=True),
    sa.Column('attempts', sa.Integer(), nullable=False),
    sa.Column('fault', sa.String(length=200), nullable=False),
    sa.Column('fault_at', UTCDateTime(), nullable=True),
    sa.ForeignKeyConstraint(['device'], ['device.token_hash'], name=op.f('fk_pushsubscription_device_device'), ondelete='CASCADE'),
    sa.PrimaryKeyConstraint('device', name=op.f('pk_pushsubscription'))
    )
    op.create_index(op.f('ix_pushsubscription_confirm_by'), 'pushsubscription', ['confirm_by'], unique=False)
    op.create_index(op.f('ix_pushsubscription_due_at'), 'pushsubscription', ['due_at'], unique=False)


def downgrade() -> None:
    op.drop_table('pushsubscription')
    op.drop_table('pushkey')
    op.drop_column('bell', 'fault_at')
    op.drop_column('bell', 'fault')
