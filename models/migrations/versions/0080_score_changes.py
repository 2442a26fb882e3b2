"""Changes of scores are listed, objections propose points, and the hall follows the chair.

Revision: 0080, after 0079
"""

import sqlalchemy as sa
from alembic import op
from sqlmodel.sql.sqltypes import UTCDateTime

revision = "0080"
down_revision = "0079"
branch_labels = None
depends_on = None

REFERENCES = {"period_id": "period", "sheet_id": "sheet", "confirmed_by": "person"}


def upgrade() -> None:
    """Add the table and the columns. Earlier changes stay in the audit log alone."""
    op.create_table(
        "scorechange",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("period_id", sa.Integer(), nullable=False),
        sa.Column("sheet_id", sa.Integer(), nullable=False),
        sa.Column("code", sa.String(20), nullable=False),
        sa.Column("old_points", sa.BigInteger(), nullable=True),
        sa.Column("new_points", sa.BigInteger(), nullable=True),
        sa.Column("why", sa.String(1000), nullable=False),
        sa.Column("at", UTCDateTime(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=True),
        sa.Column("confirmed_by", sa.Integer(), nullable=True),
        sa.Column("motion_id", sa.Integer(), nullable=True),
        sa.Column("replaced", sa.JSON(none_as_null=True), nullable=True),
        *(
            sa.ForeignKeyConstraint(
                [column], [f"{table}.id"], name=op.f(f"fk_scorechange_{column}_{table}")
            )
            for column, table in REFERENCES.items()
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_scorechange")),
    )
    op.create_index(op.f("ix_scorechange_period_id"), "scorechange", ["period_id"])
    op.add_column("exchange", sa.Column("typed", sa.String(200), server_default="", nullable=False))
    op.add_column("reopening", sa.Column("exchange_id", sa.Integer(), nullable=True))
    op.add_column(
        "reopening",
        sa.Column("is_before_lock", sa.Boolean(), server_default=sa.text("false"), nullable=False),
    )
    for name in ("sheet_id", "item_number"):
        op.add_column("hallcode", sa.Column(name, sa.Integer(), server_default="0", nullable=False))


def downgrade() -> None:
    """Drop them."""
    op.drop_table("scorechange")
    for table, names in (
        ("exchange", ["typed"]),
        ("reopening", ["exchange_id", "is_before_lock"]),
        ("hallcode", ["sheet_id", "item_number"]),
    ):
        with op.batch_alter_table(table) as batch_op:
            for name in names:
                batch_op.drop_column(name)
