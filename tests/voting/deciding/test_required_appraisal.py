"""Where the cluster's method needs appraised points, no self-score stands in for them."""

import pytest

from bot.files.import_export import import_criteria
from models.scoring.actions.cancelling import undo_return
from models.scoring.actions.period import return_sheet
from models.scoring.actions.stage_changes import open_table
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.derived_periods import load_agreed_totals
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import NotAppraised
from models.scoring.rules.stages import Stage
from tests.authorization.cast import make_criteria
from tests.databases import CLUSTER
from tests.scoring.period_changes.steps import UNIT, WHY, as_head, november
from tests.scoring.way import PeriodDriver
from tests.voting.deciding.deciding_helpers import order_vote


def begin_appraisal(stage):
    table = make_criteria() | {"final_score": {"method": "standing"}}
    stage.do(lambda session: import_criteria(session, CLUSTER, table, stage.clock(), adopted=True))
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    return way


def appraise_all_but_a_lapsed_return(stage):
    way = begin_appraisal(stage)
    as_head(way, return_sheet, way.sheet_of(UNIT), WHY, november(30, 17))
    way.appraise_all()
    as_head(way, end_timer, way.period_id, Timer.SHEETS)
    return way


def lock_and_count_totals(way):
    as_head(way, end_timer, way.period_id, Timer.OBJECTIONS)
    way.agree()
    return len(way.stage.do(lambda session: load_agreed_totals(session, way.period_id)))


async def test_the_vote_waits_until_every_sheet_is_appraised(stage):
    head = await stage.head()
    way = begin_appraisal(stage)
    await order_vote(head, "Thông qua")
    assert head.data(head.buttons[0]) == "appraisal.show:1"

    way.appraise_all()
    await order_vote(head, "Thông qua")
    assert "Mở biểu quyết" in head.buttons


async def test_opening_by_hand_says_who_has_no_total_and_stays_possible(stage):
    head = await stage.head()
    begin_appraisal(stage)
    await order_vote(head)
    await head.tap_data("agreeing.next:1")
    assert "chưa có tổng điểm" in head.card
    assert "tự chấm" not in head.card
    assert head.data(head.buttons[0]) == "appraisal.show:1"

    await head.tap(head.buttons[1])
    assert stage.period().stage is Stage.REVIEW


@pytest.mark.in_ci
async def test_both_ways_wait_for_the_appraisal_of_a_returned_sheet(stage):
    head = await stage.head()
    way = appraise_all_but_a_lapsed_return(stage)
    await order_vote(head)
    for route in ("decide.show:1:2026:TK:table", "agreeing.next:1"):
        await head.tap_data(route)
        assert head.data(head.buttons[0]) == f"board.unit:{way.sheet_of(UNIT)}"
    with pytest.raises(NotAppraised):
        as_head(way, open_table, way.period_id, november(30, 17))

    as_head(way, undo_return, way.sheet_of(UNIT))
    way.appraise_all()
    as_head(way, open_table, way.period_id, november(30, 17))
    assert lock_and_count_totals(way) == 8
