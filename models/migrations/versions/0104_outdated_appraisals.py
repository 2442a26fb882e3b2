"""Drop the appraisals of answers that their units have since replaced.

Tables that are open or locked keep theirs, and so their totals. The audit log keeps every dropped
appraisal with its points and its reason.

Revision: 0104, after 0103
"""

import json
from decimal import Decimal
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0104"
down_revision = "0103"
branch_labels = None
depends_on = None

# The appraisals of sheets that were submitted again afterwards, with the submission that was
# appraised and the latest one.
_RESUBMITTED = sa.text("""
    SELECT appraisal.sheet_id, appraisal.code, appraisal.points, appraisal.reason,
        latest.entries AS latest,
        (SELECT entries FROM submission
            WHERE submission.sheet_id = sheet.id AND submission.at <= appraisal.at
            ORDER BY number DESC LIMIT 1) AS appraised,
        EXISTS (SELECT 1 FROM entry
            WHERE entry.sheet_id = sheet.id AND entry.code = appraisal.code
            AND entry.at > appraisal.at) AS is_edited,
        EXISTS (SELECT 1 FROM audit
            WHERE audit.thing = 'sheet:' || CAST(sheet.id AS TEXT) AND audit.verb = 'table-swapped'
            AND audit.at > appraisal.at) AS is_swapped
    FROM appraisal
    JOIN sheet ON sheet.id = appraisal.sheet_id
    JOIN period ON period.id = sheet.period_id
    JOIN submission AS latest ON latest.sheet_id = sheet.id AND latest.at > appraisal.at
        AND latest.number = (SELECT MAX(number) FROM submission WHERE sheet_id = sheet.id)
    WHERE period.stage NOT IN ('review', 'locked', 'published')
        AND sheet.id NOT IN (SELECT sheet_id FROM proxysheet)
""")
_DROP = sa.text("DELETE FROM appraisal WHERE sheet_id = :sheet AND code = :code")
_UNSEND = sa.text("UPDATE sheet SET appraised_at = NULL WHERE id = :sheet")


def upgrade() -> None:
    """Let these items wait for appraisal, and their sheets' results be sent again."""
    connection = op.get_bind()
    for row in connection.execute(_RESUBMITTED).all():
        if _is_outdated(row):
            connection.execute(_DROP, {"sheet": row.sheet_id, "code": row.code})
            connection.execute(_UNSEND, {"sheet": row.sheet_id})


def _is_outdated(row: sa.Row[Any]) -> bool:
    if row.is_swapped:  # its submissions have other codes, so any edit counts, as it did before
        return bool(row.is_edited)

    appraised = json.loads(row.appraised or "{}").get(row.code, {})
    latest = json.loads(row.latest).get(row.code, {})
    if row.is_edited and _read_answer(appraised) != _read_answer(latest):
        return True

    # An agreement with points that new evidence has changed would be a cut that nobody made.
    if row.reason or row.points is None or latest.get("points", "None") == "None":
        return False
    return bool(row.points != Decimal(latest["points"]) * 100)


def _read_answer(entry: dict[str, Any]) -> dict[str, Any]:
    answer = entry.get("answer") or {}
    figures = {key: Decimal(answer[key]) for key in ("actual", "target", "points") if key in answer}
    return {**answer, **figures}


def downgrade() -> None:
    """Leave the items waiting, as earlier releases showed them."""
