"""Read a table of percentage weights as one of 100 points."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.transcript.model import FileRow
from models.criteria.rules.transcript.structure.cells import UnplacedLine
from models.criteria.rules.transcript.structure.columns import Columns, get_cell
from models.criteria.rules.transcript.structure.row_numbers import find_parents
from models.criteria.rules.transcript.wording import parse_cell_points
from models.shared.points import HUNDREDTH, ZERO

_WHOLE = 100


def convert_weights(rows: Sequence[FileRow], columns: Columns) -> list[FileRow]:
    """Write the weights of a grid as points: 25% is 25, and so is 0,25 among fractions of one."""
    place = columns.points if columns.weight is None else columns.weight
    cells = [get_cell(row.cells, place) for row in rows]
    read = [parse_cell_points(cell.removesuffix("%")) for cell in cells]
    values = [reading.points for reading in read if reading]
    has_weights = place == columns.weight or 2 * sum("%" in cell for cell in cells) > len(values)
    if place is None or not values or not has_weights:
        return list(rows)
    # The items add up to one; so do the parts and the total, where the table has them.
    are_fractions = min(values) < 1 >= max(values) and not sum(values) % 1
    factor = _WHOLE if are_fractions else 1
    converted = []
    for row, reading in zip(rows, read, strict=True):
        own = list(row.cells)
        if reading:
            own[place] = f"{(reading.points * factor).normalize():f}"
        converted.append(replace(row, cells=tuple(own)))
    return converted


def share_points_by_weight(entries: Sequence[UnplacedLine]) -> None:
    """Where the weights inside most parts add up to 100, make them shares of their part."""
    parents = find_parents([entry.line.level for entry in entries])
    added: dict[int, Decimal] = defaultdict(Decimal)
    for entry, parent in zip(entries, parents, strict=True):
        if entry.weighted and parent >= 0 and entries[parent].line.is_scored:
            added[parent] += entry.line.points or ZERO
    if 2 * list(added.values()).count(Decimal(_WHOLE)) <= len(added):
        return
    for entry, parent in zip(entries, parents, strict=True):
        if parent in added and entry.line.points:
            share = entry.line.points * (entries[parent].line.points or ZERO) / _WHOLE
            points = min(share, Decimal(_WHOLE)).quantize(HUNDREDTH)
            entry.line = replace(entry.line, points=points, written=f"{points.normalize():f}")
