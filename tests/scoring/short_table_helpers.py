"""Periods on a table of two items, for quick tests of the actions by themselves."""

from datetime import timedelta
from decimal import Decimal

from bot.files.import_export import import_criteria
from models.criteria.rules.answers import Answer
from models.scoring.actions.derived_periods import add_up
from models.scoring.actions.sheets.proxy import Received, enter_sheet
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from tests.criteria.rules.criteria_tables import document_of, sample_document
from tests.databases import CLUSTER
from tests.scoring.period_changes.steps import as_head
from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.way import PeriodDriver

PLAIN = "I.1"
COMPUTED = "I.2"
DECLARED = {PLAIN: Answer(Decimal(30)), COMPUTED: Answer(Decimal(60), Decimal(50))}
"""Worth 30 and 45 points: the target is exceeded by half as much as the leader's."""
LEADING = {COMPUTED: Answer(Decimal(140), Decimal(100))}


def adopt_short_table(stage, **changes):
    params = {"share_at_target": "0.5", "leader_by": "exceed_rate"}
    table = document_of(
        (PLAIN, "points", 40, {}),
        (COMPUTED, "target_leader", 60, {"unit": "%", "params": params, "na_allowed": True}),
    )
    sample = sample_document()
    table |= {key: sample[key] for key in ("final_score", "ineligibility", "not_assigned_rule")}
    stage.do(lambda s: import_criteria(s, CLUSTER, table | changes, stage.clock(), adopted=True))


def start_scoring(stage, **changes):
    adopt_short_table(stage, **changes)
    return Absent(stage)


def start_appraisal(stage, answers=DECLARED, **changes):
    """Close self-scoring. The driver's own unit has given `answers`, and another one leads."""
    way = start_scoring(stage, **changes)
    way.submit_all({1: LEADING, way.place: answers})
    way.close()
    return way


def start_review(stage, **changes):
    way = start_appraisal(stage, **changes)
    way.open()
    return way


def start_review_of_paper(stage):
    """Open a table in which the head has entered `DECLARED` for the driver's own unit."""
    way = start_scoring(stage)
    way.submit_all({1: LEADING}, but=(way.place,))
    way.do(way.head, enter_sheet, Received(DECLARED, get_local_date(stage.clock())), 0)
    way.close()
    way.open()
    return way


def start_quarter(stage):
    """Open the only quarter of a table whose year comes of its quarters."""
    year_end = {"code": "TK", "name_vi": "Tổng kết", "from_periods": "average"}
    adopt_short_table(stage, periods=[{"code": PeriodCode.Q4.value, "name_vi": "Quý IV"}, year_end])
    return PeriodDriver(stage, code=PeriodCode.Q4)


def lock_quarter(way):
    way.submit_all()
    way.close()
    way.open()
    lock_table(way)


def lock_table(way):
    """Wait until the time for objections is over, and lock the table."""
    way.stage.clock.advance(timedelta(days=7))
    way.agree()


def derive_period(way, code=PeriodCode.YEAR_END):
    return as_head(way, add_up, way.stage.period().cluster_id, 2026, code)
