"""A request can correct one score, and a sent dossier remembers the facts that it states.

Revision: 0071, after 0070
"""

import sqlalchemy as sa
from alembic import op

revision = "0071"
down_revision = "0070"
branch_labels = None
depends_on = None

_REMEMBER_FACTS = """
INSERT INTO dossierfact (cluster_id, year, kind, ref, value)
SELECT d.cluster_id, d.year, 'table', p.id,
    CAST(CASE WHEN p.stage IN ('locked', 'published') THEN p.version ELSE 0 END AS VARCHAR)
FROM dossier d JOIN period p ON p.cluster_id = d.cluster_id AND p.year = d.year
WHERE p.code = 'TK' AND p.stage != 'cancelled'
UNION
SELECT d.cluster_id, d.year, 'honour', h.id, h.code
FROM dossier d JOIN honourproposal h ON h.cluster_id = d.cluster_id AND h.year = d.year
WHERE h.state != 'withdrawn'
UNION
SELECT d.cluster_id, d.year, 'office', t.id, CAST(t.unit_id AS VARCHAR)
FROM dossier d JOIN reviewsession s ON s.cluster_id = d.cluster_id AND s.year = d.year
JOIN motion m ON m.session_id = s.id JOIN officeterm t ON t.motion_id = m.id
UNION
SELECT d.cluster_id, d.year, 'unit', n.unit_id, n.name || ' | ' || n.short_name
FROM dossier d JOIN membership m ON m.cluster_id = d.cluster_id AND m.from_on <= d.sent_on
JOIN unitname n ON n.unit_id = m.unit_id AND n.from_on = (
    SELECT MAX(from_on) FROM unitname WHERE unit_id = m.unit_id AND from_on <= d.sent_on
)
"""


def upgrade() -> None:
    """Add both. Dossiers that were sent earlier are taken to state today's facts."""
    with op.batch_alter_table("reopening") as batch_op:
        batch_op.add_column(sa.Column("sheet_id", sa.Integer(), nullable=True))
        batch_op.add_column(sa.Column("code", sa.String(20), server_default="", nullable=False))
        batch_op.add_column(sa.Column("typed", sa.String(200), server_default="", nullable=False))
        batch_op.add_column(sa.Column("old_points", sa.BigInteger(), nullable=True))
        batch_op.add_column(sa.Column("new_points", sa.BigInteger(), nullable=True))
        batch_op.create_foreign_key("fk_reopening_sheet_id_sheet", "sheet", ["sheet_id"], ["id"])
    op.create_table(
        "dossierfact",
        sa.Column("cluster_id", sa.Integer(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("kind", sa.String(20), nullable=False),
        sa.Column("ref", sa.Integer(), nullable=False),
        sa.Column("value", sa.String(410), nullable=False),
        sa.ForeignKeyConstraint(
            ["cluster_id"], ["cluster.id"], name="fk_dossierfact_cluster_id_cluster"
        ),
        sa.PrimaryKeyConstraint("cluster_id", "year", "kind", "ref", name="pk_dossierfact"),
    )
    op.execute(_REMEMBER_FACTS)


def downgrade() -> None:
    """Drop both."""
    op.drop_table("dossierfact")
    with op.batch_alter_table("reopening") as batch_op:
        batch_op.drop_constraint("fk_reopening_sheet_id_sheet", type_="foreignkey")
        for name in ("sheet_id", "code", "typed", "old_points", "new_points"):
            batch_op.drop_column(name)
