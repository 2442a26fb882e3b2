"""Say why no criteria table was found in a file."""

from collections.abc import Sequence

from models.criteria.refusals import NoPointsColumn, NoTableFound, TooFewCriteria, UnclearColumns
from models.criteria.rules.transcript.model import FileRow
from models.criteria.rules.transcript.wording import cell_points


def explain_missing_table(rows: Sequence[FileRow]) -> NoTableFound:
    """Return the refusal that names what a file's rows lack."""
    in_columns = [row for row in rows if not row.hidden and sum(map(bool, row.cells)) > 1]
    if len(in_columns) <= 1:
        return NoTableFound()

    scored = sum(
        any(cell_points(cell.removesuffix("%")) for cell in row.cells[1:]) for row in in_columns
    )
    if not scored:
        return NoPointsColumn()
    return TooFewCriteria() if scored == 1 else UnclearColumns()
