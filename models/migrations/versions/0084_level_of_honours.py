"""a cluster says whose honours it proposes

Revision: 0084, after 0083
"""

import sqlalchemy as sa
from alembic import op

revision = "0084"
down_revision = "0083"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. A cluster that has worked with the province's honours keeps them."""
    op.add_column("cluster", sa.Column("honour_level", sa.String(10), nullable=False, server_default=""))
    op.execute(
        "UPDATE cluster SET honour_level = 'province' WHERE id IN (SELECT cluster_id FROM"
        " honourquota UNION SELECT cluster_id FROM honourchoice"
        " UNION SELECT cluster_id FROM honourproposal)"
    )


def downgrade() -> None:
    """Drop it."""
    op.drop_column("cluster", "honour_level")
