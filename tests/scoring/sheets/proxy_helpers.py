"""Helpers and values that `test_proxy.py` shares with other tests."""

from decimal import Decimal

from models.criteria.rules.answers import Answer
from models.scoring.actions.sheets import proxy
from models.scoring.queries.score_table.ranking import compute_unfiltered_score_table
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import (
    Period,
    Sheet,
)
from models.shared.dates import get_local_date
from tests.scoring.way import PeriodDriver

UNIT = "Bảo hiểm"


class Absent(PeriodDriver):
    """A period in which one unit sends its sheet on paper."""

    def __init__(self, stage):
        super().__init__(stage)
        self.sheet_id = self.sheet_of(UNIT)
        self.unit_id = self.sheet.unit_id
        self.place = [sheet.id for sheet in stage.do(self.sheets)].index(self.sheet_id)

    @property
    def sheet(self):
        return self.stage.rows(Sheet, id=self.sheet_id)[0]

    @property
    def standing(self):
        ranking = self.stage.do(
            lambda s: compute_unfiltered_score_table(s, s.get(Period, self.period_id))[2]
        )
        return next(standing for standing in ranking.standings if standing.unit_id == self.unit_id)

    def unit(self, session):
        return self.actors(session)[self.unit_id]

    def work(self, who, action, *args):
        return lambda s: action(s, who(s), self.sheet_id, *args, self.stage.clock())

    def do(self, who, action, *args):
        return self.stage.do(self.work(who, action, *args))

    def paper(self, **totals):
        answers = {
            code: Answer(Decimal(points)) for code, points in (totals or {WHOLE: 950}).items()
        }
        return proxy.Received(answers, get_local_date(self.stage.clock()))

    def enter(self, seen=0, **totals):
        self.do(self.head, proxy.enter_sheet, self.paper(**totals), seen)

    async def type_in(self, text):
        head = await self.stage.head()
        await head.tap_data(f"board.unit:{self.sheet_id}")
        await head.send(text)
        return head
