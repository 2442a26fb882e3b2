"""Clusters' Zalo groups, and the posts for them.

Revision: 0064, after 0063
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0064"
down_revision = "0063"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "zalogroup",
        sa.Column("cluster_id", sa.Integer(), nullable=False),
        sa.Column("address", sa.String(length=254), nullable=True),
        sa.Column("code_hash", sa.String(length=64), nullable=False),
        sa.Column("code_until", UTCDateTime(), nullable=True),
        sa.Column("muted", sa.String(length=100), nullable=False),
        sa.Column("trouble", sa.String(length=20), nullable=True),
        sa.Column("posted_at", UTCDateTime(), nullable=True),
        sa.ForeignKeyConstraint(
            ["cluster_id"], ["cluster.id"], name=op.f("fk_zalogroup_cluster_id")
        ),
        sa.PrimaryKeyConstraint("cluster_id", name=op.f("pk_zalogroup")),
        sa.UniqueConstraint("address", name=op.f("uq_zalogroup_address")),
    )
    op.create_table(
        "grouppost",
        sa.Column("id", sa.BigInteger().with_variant(sa.Integer(), "sqlite"), nullable=False),
        sa.Column("key", sa.String(length=120), nullable=False),
        sa.Column("cluster_id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.String(length=40), nullable=False),
        sa.Column("params", sa.JSON(), nullable=False),
        sa.Column("made_at", UTCDateTime(), nullable=False),
        sa.Column("not_before", UTCDateTime(), nullable=False),
        sa.Column("due_at", UTCDateTime(), nullable=True),
        sa.Column("attempts", sa.Integer(), nullable=False),
        sa.Column("sent_at", UTCDateTime(), nullable=True),
        sa.ForeignKeyConstraint(
            ["cluster_id"], ["cluster.id"], name=op.f("fk_grouppost_cluster_id")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_grouppost")),
        sa.UniqueConstraint("key", name=op.f("uq_grouppost_key")),
    )
    op.create_index(op.f("ix_grouppost_cluster_id"), "grouppost", ["cluster_id"])
    op.create_index(op.f("ix_grouppost_due_at"), "grouppost", ["due_at"])


def downgrade() -> None:
    op.drop_table("grouppost")
    op.drop_table("zalogroup")
