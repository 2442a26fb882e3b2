"""Ending the time for sheets early fines nobody, and everybody hears of it."""

from datetime import date

import pytest

from models.scoring import access
from models.scoring.actions.sheets.proxy import Received, preview_sheet
from models.scoring.actions.time_limits import end_timer, set_timer
from models.scoring.queries.time_limits import Timer
from tests.scoring.period_changes.steps import UNIT, as_head, find_place, november, was_told
from tests.scoring.way import PeriodDriver


def count_late_days(session, head, sheet_id, day, _now):
    now = november(28, 9)
    opened = access.load_proxy_sheet(session, head, sheet_id, now.date())
    received = Received({}, date(2026, 11, day))
    return preview_sheet(session, head, opened, received, now).status.late_days


def test_lateness_counts_from_the_announced_deadline_however_often_the_time_is_cut(flat):
    way = PeriodDriver(flat)
    as_head(way, set_timer, way.period_id, Timer.SHEETS, november(12, 10))
    as_head(way, end_timer, way.period_id, Timer.SHEETS)

    late = [as_head(way, count_late_days, way.sheet_of(UNIT), day) for day in (18, 23, 25)]
    assert late == [0, 0, 2]


@pytest.mark.parametrize(("day", "is_told"), [(12, True), (25, False)])
async def test_a_unit_that_has_submitted_is_told_if_the_deadline_is_cut(stage, day, is_told):
    other = await stage.joins("Kho bạc")
    way = PeriodDriver(stage)
    way.submit_all(but=(find_place(way),))
    await stage.settle()
    as_head(way, set_timer, way.period_id, Timer.SHEETS, november(day, 10))
    await stage.settle()

    assert was_told(other, f"10:00 ngày {day}/11/2026") is is_told
