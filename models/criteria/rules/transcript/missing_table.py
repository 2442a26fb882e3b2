"""Say why no criteria table was found in a file."""

from collections.abc import Sequence

from models.criteria.refusals import (
    NoPointsColumn,
    NoTableFound,
    TooFewCriteria,
    TooManyCriteria,
    UnclearColumns,
)
from models.criteria.rules.transcript.model import FileRow
from models.criteria.rules.transcript.structure.blocks import list_grids
from models.criteria.rules.transcript.wording import parse_cell_points
from models.criteria.rules.validation import MOST_ROWS


def explain_missing_table(rows: Sequence[FileRow]) -> NoTableFound:
    """Return the refusal that names what a file's rows lack."""
    below_headings = (row for grid in list_grids(rows) for row in rows[grid.first : grid.end])
    in_columns = [row for row in below_headings if not row.hidden and sum(map(bool, row.cells)) > 1]
    scored = sum(
        any(parse_cell_points(cell.removesuffix("%")) for cell in row.cells[1:])
        for row in in_columns
    )

    if not scored:
        return NoPointsColumn() if len(in_columns) > 1 else NoTableFound()
    if scored > MOST_ROWS:
        return TooManyCriteria(scored, MOST_ROWS)
    return TooFewCriteria() if scored == 1 else UnclearColumns()
