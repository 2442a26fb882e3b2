"""A returned sheet that does not come back counts as last submitted."""

from datetime import timedelta

import pytest

from models.scoring.actions.cancelling import undo_return
from models.scoring.actions.period import return_sheet
from models.scoring.actions.score_table.self_scores import publish_self_scores
from models.scoring.actions.sheets.evidence import attach_link, remove_evidence
from models.scoring.actions.sheets.sheet import record_answer
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.score_table.ranking import compute_unfiltered_score_table
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import ReturnStands
from models.scoring.tables import Evidence, Period, PeriodCode, SheetState
from tests.scoring.period_changes.steps import (
    UNIT,
    WHY,
    as_head,
    as_unit,
    november,
    read_sheet,
    was_told,
)
from tests.scoring.way import PeriodDriver


def compute_table(way):
    def compute(session):
        return compute_unfiltered_score_table(session, session.get_one(Period, way.period_id))[1:]

    return way.stage.do(compute)


def return_and_edit(way):
    sheet_id = way.sheet_of(UNIT)
    as_head(way, return_sheet, sheet_id, WHY, november(30, 17))
    for figure in ("50", "60"):
        as_unit(way, record_answer, sheet_id, "1", figure, None)


async def test_the_open_table_has_the_submitted_answers_and_the_unit_is_told(either_stage):
    unit = await either_stage.joins(UNIT)
    way = PeriodDriver(either_stage)
    way.submit_all()
    way.close()
    before = compute_table(way)
    return_and_edit(way)
    as_head(way, end_timer, way.period_id, Timer.SHEETS)
    way.open()
    await either_stage.settle()

    assert compute_table(way) == before
    assert was_told(unit, "Phần đã sửa mà chưa nộp không được tính")


def test_published_self_scores_include_it(flat):
    way = PeriodDriver(flat, code=PeriodCode.MID_YEAR)
    way.submit_all()
    return_and_edit(way)
    as_head(way, end_timer, way.period_id, Timer.SHEETS)
    as_head(way, publish_self_scores, way.period_id)

    assert read_sheet(way).state is SheetState.SUBMITTED
    assert read_sheet(way).points == read_sheet(way, "Kho bạc").points


def test_the_head_gets_a_changed_sheet_back_for_appraisal_only_after_its_time(flat):
    way = PeriodDriver(flat)
    sheet_id = way.sheet_of(UNIT)
    piece = as_unit(way, attach_link, sheet_id, "I.1.1", "https://example.org/bao-cao")
    way.submit_all()
    return_and_edit(way)
    as_unit(way, remove_evidence, piece.evidence_id)
    with pytest.raises(ReturnStands):
        as_head(way, undo_return, sheet_id)

    as_head(way, end_timer, way.period_id, Timer.SHEETS)
    as_head(way, undo_return, sheet_id)
    assert read_sheet(way).state is SheetState.SUBMITTED
    assert [(row.removed_at, row.later) for row in flat.rows(Evidence)] == [(None, False)]


def test_it_needs_no_cross_scores_if_it_missed_the_round(flat):
    way = PeriodDriver(flat)
    way.submit_all()
    way.close()
    return_and_edit(way)
    way.cross_score()
    as_head(way, end_timer, way.period_id, Timer.SHEETS)
    way.open()

    units, _ = compute_table(way)
    assert [unit.unit_id for unit in units if not unit.asked_of_peers] == [read_sheet(way).unit_id]


def test_only_evidence_that_was_not_submitted_counts_as_added_later(flat):
    way = PeriodDriver(flat)
    sheet_id = way.sheet_of(UNIT)
    as_unit(way, attach_link, sheet_id, "I.1.1", "https://example.org/bao-cao")
    way.submit_all()
    flat.clock.advance(timedelta(hours=1))
    return_and_edit(way)
    as_unit(way, attach_link, sheet_id, "I.1.3", "https://example.org/bo-sung")
    as_head(way, end_timer, way.period_id, Timer.SHEETS)
    as_head(way, undo_return, sheet_id)

    assert {row.code: row.later for row in flat.rows(Evidence)} == {"I.1.1": False, "I.1.3": True}
