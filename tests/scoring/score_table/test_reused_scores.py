"""A transaction gathers a period's scores once, and again after anything that they rest on."""

from decimal import Decimal

import pytest
from sqlalchemy import delete, update

from models.scoring.queries.progress_board import list_sheets
from models.scoring.queries.score_table.ranking import (
    compute_unfiltered_score_table,
    load_score_table,
)
from models.scoring.queries.score_table.scores import Recognised, gather_scores
from models.scoring.tables import Agreed, Appraisal, Period
from models.scoring.visibility import build_reader
from models.shared.messaging_tables import Letter
from models.shared.savepoint import open_savepoint
from tests.scoring.score_table.agreeing_helpers import under_review

ITEM = "I.1.1"


class OpenTable:
    """An open table in one transaction, and the sheet of its first unit."""

    def __init__(self, stage, way, session):
        self.session = session
        self.now = stage.clock()
        self.head = way.head(session)
        self.period = session.get_one(Period, way.period_id)
        self.sheet = list_sheets(session, self.period)[0]

    def read_points(self):
        _, _, ranking = compute_unfiltered_score_table(self.session, self.period)
        [standing] = (x for x in ranking.standings if x.unit_id == self.sheet.unit_id)
        return standing.points[ITEM]

    def load_row(self):
        today = self.now.date()
        reader = build_reader(self.session, self.head, self.period, today)
        table = load_score_table(self.session, self.period, reader, self.now, today)
        return next(row for row in table.rows if row.sheet_id == self.sheet.id)

    def agree_on(self, points):
        by = self.head.person_id
        row = Agreed(
            sheet_id=self.sheet.id, code=ITEM, points=points, reason="", by=by, at=self.now
        )
        self.session.add(row)
        return row


@pytest.fixture
async def with_table(stage):
    way = await under_review(stage)
    return lambda work: stage.do(lambda session: work(OpenTable(stage, way, session)))


async def test_scores_are_reused_in_their_transaction_after_other_writes(stage, with_table):
    def gather_twice(table):
        first = gather_scores(table.session, table.period)
        table.session.execute(delete(Letter))
        return first, gather_scores(table.session, table.period)

    first, second = with_table(gather_twice)

    assert (first is second) == stage.database.is_sqlite
    assert with_table(gather_twice)[0] is not first


async def test_every_way_of_changing_points_shows_at_once(with_table):
    def change(table):
        seen = [table.read_points()]
        row = table.agree_on(Decimal(3))
        seen.append(table.read_points())
        row.points = Decimal(2)
        seen.append(table.read_points())
        table.session.execute(delete(Agreed))
        seen.append(table.read_points())
        table.session.execute(update(Appraisal).filter_by(code=ITEM).values(points=Decimal(1)))
        return [*seen, table.read_points()]

    first, *later = with_table(change)

    assert first > 3
    assert later == [3, 2, first, 1]


async def test_points_that_were_rolled_back_are_forgotten(with_table):
    def rehearse(table):
        before = table.read_points()
        with open_savepoint(table.session) as savepoint:
            table.agree_on(Decimal(3))
            during = table.read_points()
            savepoint.undo()
        return before, during, table.read_points()

    before, during, after = with_table(rehearse)

    assert after == before != during


async def test_a_preview_neither_takes_nor_leaves_a_reused_result(with_table):
    def preview(table):
        stored = gather_scores(table.session, table.period)
        tried = {(table.sheet.id, ITEM): Recognised(Decimal(1), None, "")}
        previewed = gather_scores(table.session, table.period, tried)
        return stored.layers, previewed.layers, gather_scores(table.session, table.period).layers

    before, previewed, after = with_table(preview)

    assert after == before != previewed


async def test_a_rows_items_are_equal_until_one_of_them_changes(with_table):
    def compare(table):
        first, second = table.load_row().items, table.load_row().items
        table.agree_on(Decimal(3))
        return first == second, first == dict(second), first == table.load_row().items

    assert with_table(compare) == (True, True, False)
