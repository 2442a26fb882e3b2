"""Count tries at a PIN by person; keep a yes that waits for a second one

Revision: 0056, after 0055
"""

import sqlalchemy as sa
from alembic import op


revision = '0056'
down_revision = '0055'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('consentrequest', sa.Column('endorsed_by', sa.Integer(), nullable=True))
    op.add_column('pin', sa.Column('invitation_tries', sa.Integer(), server_default='0', nullable=False))
    op.add_column('pin', sa.Column('browser_tries', sa.Integer(), server_default='0', nullable=False))


def downgrade() -> None:
    op.drop_column('pin', 'browser_tries')
    op.drop_column('pin', 'invitation_tries')
    op.drop_column('consentrequest', 'endorsed_by')
