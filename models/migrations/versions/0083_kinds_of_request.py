"""A request for a second office may be about a correction or a decided fact.

Revision: 0083, after 0082
"""

from alembic import op

revision = "0083"
down_revision = "0082"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Change nothing: the column takes any word, but earlier versions cannot read the new ones."""


def downgrade() -> None:
    """Delete the requests of the kinds that earlier versions do not know."""
    op.execute("DELETE FROM consentrequest WHERE kind IN ('correction', 'decision')")
