"""A year-end review that is scored in January, after the cluster's units have changed."""

from datetime import UTC, date, datetime, timedelta

from models.scoring.actions.period import open_period
from models.scoring.tables import PeriodCode, Sheet
from models.shared.dates import compute_day_end
from tests.databases import CLUSTER
from tests.people.units_helpers import Units
from tests.scoring.short_table_helpers import adopt_short_table
from tests.scoring.way import PeriodDriver

NEW_YEAR = date(2027, 1, 1)
LEAVER = "Hải quan"
NEWCOMER = "Sở Mới"
REVIEWS = [{"code": "SK6", "name_vi": "Sơ kết"}, {"code": "TK", "name_vi": "Tổng kết"}]


def move_clock(stage, day):
    """Set the clock to 8:30 of a day, without a tick."""
    stage.clock.advance(datetime(day.year, day.month, day.day, 1, 30, tzinfo=UTC) - stage.clock())


class ChangingCluster(Units):
    """The sample cluster with a table of two items."""

    def __init__(self, stage):
        super().__init__(stage)
        adopt_short_table(stage, periods=REVIEWS)

    def change_from(self, day, kind, *units, name=""):
        change = self.change(kind, *units, name=name, days=(day - self.today).days)
        if name:
            self.ids[name] = change.unit_id
        return change

    def open_scoring(self, day=date(2027, 1, 5), code=PeriodCode.YEAR_END):
        """Open a period of 2026 on a day, with ten days for the sheets; return its driver."""
        move_clock(self.stage, day)
        due_at = compute_day_end(day + timedelta(days=10))
        now = self.stage.clock()
        period_id = self.stage.do(
            lambda s: open_period(s, self.head(s), self.cluster_id, 2026, code, due_at, 0, now)
        )
        return OpenedPeriod(self.stage, period_id)

    def list_scored(self, way):
        """Return the ids of the units whose sheets count or are awaited."""
        sheets = self.stage.rows(Sheet, period_id=way.period_id, excused_at=None)
        return {sheet.unit_id for sheet in sheets}

    def find_sheet(self, way, name):
        [sheet] = self.stage.rows(Sheet, period_id=way.period_id, unit_id=self.find(name))
        return sheet


class OpenedPeriod(PeriodDriver):
    """A driver for a period that has been opened."""

    def __init__(self, stage, period_id):
        self.stage, self.cluster, self.period_id = stage, CLUSTER, period_id
