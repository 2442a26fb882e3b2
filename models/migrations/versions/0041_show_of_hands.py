"""a named vote may be a raised hand that the office entered

Revision: 0041, after 0040
"""

import sqlalchemy as sa
from alembic import op


revision = '0041'
down_revision = '0040'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column('openvote', sa.Column('hand', sa.JSON(none_as_null=True), nullable=True))


def downgrade() -> None:
    op.drop_column('openvote', 'hand')
