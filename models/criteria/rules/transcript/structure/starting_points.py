"""A table that only lists faults: give it the points that they are taken from."""

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.transcript.model import FileRow, Line
from models.criteria.rules.transcript.structure.nesting_search import LevelReading
from models.criteria.rules.transcript.structure.totals import TableBody
from models.criteria.rules.transcript.wording import is_minus, list_point_mentions

_USUAL_START = Decimal(100)
_FEWEST_FAULTS = 3


def add_starting_points(body: TableBody, above: Sequence[FileRow]) -> TableBody | None:
    """Put a line of starting points before a list of faults; None for any other table.

    The points are a proposal, from the total or the text above the table, and are asked about.
    """
    lines = body.reading.lines
    faults = [at for at, line in enumerate(lines) if line.minus or (line.points or 0) < 0]
    scored = [at for at, line in enumerate(lines) if line.is_scored]
    if not body.reading.worth and lines and is_minus(lines[0].name):
        faults = faults + scored
        scored = []
    unsigned = [at for at in scored if not lines[at].written.startswith("+")]
    if len(faults) < _FEWEST_FAULTS * max(len(unsigned), 1) or body.reading.confirmed:
        return None
    # Standard points come before their faults; a few points after them all are asked about.
    if unsigned and unsigned[0] <= faults[-1]:
        return None
    named = (
        figure
        for row in above
        for figure in list_point_mentions(row.text)
        if figure and not figure % 10
    )
    points = body.total or max(named, default=_USUAL_START)
    rest = list(lines)
    for at in scored:
        rest[at] = replace(
            lines[at], points=None, plus=lines[at].points, is_unsigned=at in unsigned
        )
    start = Line(0, "", "Điểm ban đầu, trước khi trừ", points, assumed=True)
    return replace(body, reading=LevelReading([start, *rest], 0, 0, points))
