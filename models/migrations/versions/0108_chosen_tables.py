"""Record the table that an unfinished import has been reading without a question.

Earlier versions took the one table of a file that was over twice as long as each of the others.

Revision: 0108, after 0107
"""

import json

import sqlalchemy as sa
from alembic import op

revision = "0108"
down_revision = "0107"
branch_labels = None
depends_on = None

_IMPORTS = sa.text("SELECT id, content, answers FROM transcription")
_ANSWER = sa.text("UPDATE transcription SET answers = :answers WHERE id = :id")


def upgrade() -> None:
    """Store that table as the head's first answer, so that her corrections still apply to it."""
    connection = op.get_bind()
    for row in connection.execute(_IMPORTS).all():
        answers = json.loads(row.answers)
        taken = _find_taken_table(row.content)
        if taken is not None and all(what != "table" for what, _, _ in answers):
            answers.insert(0, ["table", -1, str(taken)])
            connection.execute(_ANSWER, {"id": row.id, "answers": json.dumps(answers)})


def _find_taken_table(content: str) -> int | None:
    stored = json.loads(content)
    tables = stored if isinstance(stored, list) else stored["tables"]
    lengths = [len(table["lines"]) for table in tables]
    long = [at for at, length in enumerate(lengths) if 2 * length >= max(lengths)]
    return long[0] if len(long) == 1 and len(tables) > 1 else None


def downgrade() -> None:
    """Keep the answer, which earlier versions read too."""
