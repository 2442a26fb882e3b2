"""the head's own parts of a report, and the numbers that a sent dossier bears

Revision: 0067, after 0066
"""

import sqlalchemy as sa
from alembic import op


revision = '0067'
down_revision = '0066'
branch_labels = None
depends_on = None

NUMBERS = ('submission_no', 'report_no')


def upgrade() -> None:
    op.add_column('dossierdraft', sa.Column('report_texts', sa.JSON(), server_default='{}', nullable=False))
    op.add_column('dossierdraft', sa.Column('sent_numbers', sa.JSON(), server_default='{}', nullable=False))
    op.add_column('dossierdraft', sa.Column('renumbered', sa.JSON(), server_default='[]', nullable=False))

    connection = op.get_bind()
    draft = sa.table('dossierdraft', sa.column('cluster_id'), sa.column('year'), sa.column('sent_numbers', sa.JSON()))
    sent = connection.execute(sa.text(
        'SELECT d.cluster_id, d.year, d.submission_no, d.report_no FROM dossierdraft d '
        'JOIN dossier s ON s.cluster_id = d.cluster_id AND s.year = d.year'
    )).mappings().all()
    # A number that was typed after the last edition is already that of a correction.
    typed_since = sa.text(
        "SELECT part FROM audit WHERE thing = :thing AND verb = 'detail set' "
        'AND at > (SELECT max(at) FROM paperedition WHERE subject = :thing)'
    )
    for row in sent:
        changed = set(connection.scalars(typed_since, {'thing': f"dossier:{row['cluster_id']}:{row['year']}"}))
        numbers = {name: row[name] for name in NUMBERS if row[name] and name not in changed}
        own = (draft.c.cluster_id == row['cluster_id'], draft.c.year == row['year'])
        connection.execute(draft.update().where(*own).values(sent_numbers=numbers))


def downgrade() -> None:
    with op.batch_alter_table('dossierdraft') as batch_op:
        batch_op.drop_column('renumbered')
        batch_op.drop_column('sent_numbers')
        batch_op.drop_column('report_texts')
