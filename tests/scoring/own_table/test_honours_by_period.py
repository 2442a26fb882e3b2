"""Of an imported table's periods, only the year-end suggests honours."""

import json

import pytest
from sqlalchemy import update

from models.scoring.tables import PeriodCode, TableVersion
from tests.scoring.own_table.own_table_helpers import (
    FLAG,
    imports_table,
    locks_table,
    read_agreed,
    reads_pdf,
    revenue,
)
from tests.scoring.way import PeriodDriver

POINTS = revenue(30, 31, 40, 38, 35, 20, 21, 22)


async def publishes_mid_year(stage):
    head = await imports_table(stage)
    way = PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    way.submit_all(POINTS)
    await stage.settle()
    await head.tap_data(f"agreeing.close:{way.period_id}")
    await head.tap("công bố điểm tự chấm")
    return head, way


@pytest.mark.in_ci
async def test_the_mid_year_table_ranks_and_suggests_no_honour(stage):
    head, way = await publishes_mid_year(stage)

    assert "1. Kho bạc Nhà nước: 100\n2. Ngân hàng Nhà nước: 98\n" in head.card
    assert FLAG not in head.card
    assert FLAG not in await reads_pdf(head, way)
    assert read_agreed(stage, way, "rank") == [5, 4, 1, 2, 3, 8, 7, 6]
    assert read_agreed(stage, way, "honour") == [""] * 8


async def test_the_year_end_table_suggests_the_honour_and_states_its_method(stage):
    head = await imports_table(stage)
    way = PeriodDriver(stage)
    way.submit_all(POINTS)
    way.close()
    await locks_table(head, way)
    method = "Điểm cuối cùng tính theo thứ tự ưu tiên: thống nhất, thẩm định, tự chấm."

    assert f"1. Kho bạc Nhà nước: 100 · → {FLAG}" in head.card
    assert method in head.card

    paper = await reads_pdf(head, way)

    assert f"Kho bạc Nhà nước tỉnh Đề nghị: {FLAG}" in paper
    assert method in paper


async def test_a_mid_year_table_that_was_locked_with_a_suggestion_stays_as_it_is(stage):
    head, way = await publishes_mid_year(stage)
    content = json.loads(stage.rows(TableVersion)[0].content)
    content["units"][0]["honour"] = "CTD_CTDCUT"
    stage.do(lambda s: s.execute(update(TableVersion).values(content=json.dumps(content))))
    await head.tap_data(f"ranking.show:{way.period_id}:0")

    assert f"1. Kho bạc Nhà nước: 100 · → {FLAG}" in head.card
