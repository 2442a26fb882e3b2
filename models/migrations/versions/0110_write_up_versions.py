"""Store a write-up as versions that the units confirm before they are applied.

Revision: 0109, after 0108
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0110"
down_revision = "0109"
branch_labels = None
depends_on = None

_INDEXED = ("cluster_id", "meeting_id", "remind_at", "sha256")


def upgrade() -> None:
    """Create the tables."""
    op.create_table(
        "writeupversion",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("cluster_id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.String(length=20), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("meeting_id", sa.Integer(), nullable=True),
        sa.Column("title", sa.String(length=200), nullable=False),
        sa.Column("draft", sa.String(length=60), nullable=False),
        sa.Column("document", sa.JSON(), nullable=False),
        sa.Column("outcome", sa.JSON(), nullable=False),
        sa.Column("entries", sa.JSON(), nullable=False),
        sa.Column("sha256", sa.String(length=64), nullable=False),
        sa.Column("state", sa.String(length=20), nullable=False),
        sa.Column("by", sa.Integer(), nullable=False),
        sa.Column("at", UTCDateTime(), nullable=False),
        sa.Column("applied_at", UTCDateTime(), nullable=True),
        sa.Column("remind_at", UTCDateTime(), nullable=True),
        _refer("writeupversion", "by", "person"),
        _refer("writeupversion", "cluster_id", "cluster"),
        _refer("writeupversion", "meeting_id", "meeting"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_writeupversion")),
        sa.UniqueConstraint("draft", name=op.f("uq_writeupversion_draft")),
    )
    for column in _INDEXED:
        op.create_index(op.f(f"ix_writeupversion_{column}"), "writeupversion", [column])

    op.create_table(
        "writeupanswer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("version_id", sa.Integer(), nullable=False),
        sa.Column("unit_id", sa.Integer(), nullable=False),
        sa.Column("why", sa.String(length=1000), nullable=False),
        sa.Column("person_id", sa.Integer(), nullable=False),
        sa.Column("at", UTCDateTime(), nullable=False),
        _refer("writeupanswer", "person_id", "person"),
        _refer("writeupanswer", "unit_id", "unit"),
        _refer("writeupanswer", "version_id", "writeupversion"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_writeupanswer")),
    )
    op.create_index(op.f("ix_writeupanswer_version_id"), "writeupanswer", ["version_id"])


def _refer(table: str, column: str, target: str) -> sa.ForeignKeyConstraint:
    name = op.f(f"fk_{table}_{column}_{target}")
    return sa.ForeignKeyConstraint([column], [f"{target}.id"], name=name)


def downgrade() -> None:
    """Drop the tables, with any write-up that waits. What was applied stays."""
    op.drop_table("writeupanswer")
    op.drop_table("writeupversion")
