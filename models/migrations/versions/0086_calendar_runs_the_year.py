"""A year inherits its dates, and self-scoring opens by itself.

Revision: 0086, after 0085
"""

import sqlalchemy as sa
import sqlmodel
from alembic import op

revision = "0086"
down_revision = "0085"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the settings. A cluster that exists already is asked before anything opens."""
    op.create_table(
        "calendarnotice",
        sa.Column("cluster_id", sa.Integer(), nullable=False),
        sa.Column("key", sa.String(60), nullable=False),
        sa.Column("at", sqlmodel.sql.sqltypes.UTCDateTime(), nullable=False),
        sa.ForeignKeyConstraint(
            ["cluster_id"], ["cluster.id"], name=op.f("fk_calendarnotice_cluster_id")
        ),
        sa.PrimaryKeyConstraint("cluster_id", "key", name=op.f("pk_calendarnotice")),
    )
    for table, name, kind, default in (
        ("cluster", "scoring_scope", sa.String(20), "all"),
        ("cluster", "opening_mode", sa.String(20), "undecided"),
        ("cluster", "reminds_of_reviews", sa.Boolean(), sa.text("true")),
        ("calendarstep", "source", sa.String(20), "calendar"),
    ):
        op.add_column(table, sa.Column(name, kind, nullable=False, server_default=default))
    with op.batch_alter_table("calendarstep") as batch:
        batch.alter_column("by", existing_type=sa.Integer(), nullable=True)
    with op.batch_alter_table("period") as batch:
        batch.alter_column("opened_by", existing_type=sa.Integer(), nullable=True)


def downgrade() -> None:
    """Drop the settings. The authors stay optional, because some rows have none."""
    op.drop_column("calendarstep", "source")
    op.drop_column("cluster", "reminds_of_reviews")
    op.drop_column("cluster", "opening_mode")
    op.drop_column("cluster", "scoring_scope")
    op.drop_table("calendarnotice")
