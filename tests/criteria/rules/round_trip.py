"""Fill in a copy of an imported table, and check that each item gets the points of its own row."""

from collections import defaultdict
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from itertools import chain

import pytest

from models.criteria.refusals import NoTableFound
from models.criteria.rules.kinds import ADDED
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript import corrections
from models.criteria.rules.transcript.review import review_file
from models.criteria.rules.transcript.structure import tables
from models.criteria.rules.transcript.structure.columns import get_cell
from models.scoring.rules.filled_table import read_self_scores
from models.scoring.rules.score_column import SCORE, find_table_starts

_MOST_TABLES = 20
"""So many are sent back of a test that generates its tables."""
_WITH_RANDOM_CELLS = (
    "test_any_rows_and_any_remedies_leave_a_grid_and_a_valid_table",
    "test_every_word_and_number_is_in_the_document_or_its_report",
    "test_whatever_a_table_says_its_answers_end_in_a_document_without_faults",
)
"""These import cells that make no sense together, with the same few names in all rows."""


def map_items_to_rows(review, table):
    """Return the items that have a cell in each row; a bonus beside an item has none."""
    lines = review.table.transcript.lines
    places = {code: lines[at] for at, code in review.written.codes if lines[at].row >= 0}
    items = defaultdict(list)
    for item in (item for item in table.items if item.code in places):
        line = places[item.code]
        is_stacked = "\n" in get_cell(review.table.rows[line.row].cells, line.cell) and line.written
        if (is_stacked and item.kind not in ADDED) or line.row not in items:
            items[line.row].append(item)
    return items


def fill_in(file, review, table):
    """Return the file's table with a column of self-scores, and the points that each item has."""
    shown = {row.sheet for row in file if not row.hidden}
    kept = [row for row in file if row.sheet in shown and any(map(str.isalnum, row.text))]
    width = max(len(row.cells) for row in kept)
    items = map_items_to_rows(review, table)
    points = {
        item.code: min(Decimal(number) / 100, max(item.highest, -item.lowest))
        for number, item in enumerate(chain(*items.values()), 1)
    }
    cells = {grid.start: "Tự chấm" for grid in review.table.grids if grid.start < grid.first}
    cells |= {at: "\n".join(str(points[x.code]) for x in own) for at, own in items.items()}
    rows = [
        replace(row, cells=(*row.cells, *[""] * (width - len(row.cells)), cells.get(at, "")))
        for at, row in enumerate(kept)
        if at in review.table.inside or at in items
    ]
    return rows, points


def read_last_column(rows, table):
    """Read a filled table; its sender chooses the last column unless the headings settle it."""
    last = len(rows[0].cells) - 1
    is_headed = rows[0].cells[last] == "Tự chấm" and len({*find_table_starts(rows)}) == 1
    if is_headed and not (filled := read_self_scores(rows, table)).rivals:
        return filled
    choice = [(f"role.{start}.{last}", SCORE) for start in {*find_table_starts(rows)}]
    return read_self_scores(rows, table, choice)


def check_round_trip(file, review):
    """The table that the review has read is recognised when its file comes back filled in."""
    table = read_table(review.written.data)
    rows, points = fill_in(file, review, table)
    filled = read_last_column(rows, table)
    read = {
        code: abs(answer.actual if answer.points is None else answer.points)
        for code, answer in filled.answers.items()
    }
    assert (read, filled.unmatched) == (points, [])


@pytest.fixture(autouse=True)
def _send_imported_tables_back(request, monkeypatch):
    """After a test, check the round trip of the tables that it has given to the importer."""
    files = {}
    clean_rows = tables.clean_rows

    def record_rows(rows):
        files.setdefault(tuple(row.cells for row in rows), list(rows))
        return clean_rows(rows)

    with monkeypatch.context() as patch:
        for module in (tables, corrections):
            patch.setattr(module, "clean_rows", record_rows)
        yield

    if request.node.originalname in _WITH_RANDOM_CELLS:
        return
    for file in list(files.values())[:_MOST_TABLES]:
        with suppress(NoTableFound):
            review = review_file(file, (), 2026)
            if review.written and not (review.faults or review.nameless):
                check_round_trip(file, review)
