"""Papers by mail

Revision: 0088, after 0087
"""

import sqlalchemy as sa
import sqlmodel
from alembic import op

revision = "0088"
down_revision = "0087"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "papermail",
        sa.Column("person_id", sa.Integer(), nullable=False),
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column(
            "paper",
            sa.Enum("sheet", "minutes", name="mailedpaper", native_enum=False, length=20),
            nullable=False,
        ),
        sa.Column("subject_id", sa.Integer(), nullable=False),
        sa.Column("address", sqlmodel.sql.sqltypes.AutoString(length=254), nullable=False),
        sa.Column("asked_at", sqlmodel.sql.sqltypes.UTCDateTime(), nullable=False),
        sa.Column("due_at", sqlmodel.sql.sqltypes.UTCDateTime(), nullable=True),
        sa.Column("attempts", sa.Integer(), nullable=False),
        sa.Column("has_failed", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(["person_id"], ["person.id"], name=op.f("fk_papermail_person_id")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_papermail")),
    )
    with op.batch_alter_table("papermail", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_papermail_due_at"), ["due_at"], unique=False)
        batch_op.create_index(batch_op.f("ix_papermail_person_id"), ["person_id"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("papermail", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_papermail_person_id"))
        batch_op.drop_index(batch_op.f("ix_papermail_due_at"))

    op.drop_table("papermail")
