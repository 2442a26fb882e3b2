"""The head hears once that all sheets are in, as soon as her quiet hours allow."""

from datetime import timedelta

import pytest

from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.sheets.submission_helpers import submits
from tests.scoring.way import PeriodDriver

NEWS = "Cả 8 đơn vị đã nộp bảng tự chấm điểm Tổng kết năm 2026."


def count_news(head):
    return sum(NEWS in text for text in head.texts)


async def await_one_sheet(stage, unit):
    """Open scoring, let all other units submit, and return the head."""
    head = await stage.head()
    await stage.joins(unit)
    way = PeriodDriver(stage)
    sheet_ids = stage.do(lambda session: [sheet.id for sheet in way.sheets(session)])
    place = sheet_ids.index(way.sheet_of(unit))
    way.submit_all(but=(place,))
    await stage.settle()
    assert count_news(head) == 0
    return head


async def test_the_last_sheet_leads_the_head_to_the_vote(either_stage):
    head = await await_one_sheet(either_stage, "Cục Hải quan")
    member = await submits(either_stage, "Cục Hải quan")

    assert (head.text, count_news(member)) == (NEWS, 0)
    await head.tap("Biểu quyết bảng điểm")
    assert "Mở biểu quyết" in head.buttons


async def test_her_own_last_sheet_is_told_in_its_receipt(stage):
    head = await await_one_sheet(stage, "Cục Thuế")
    await submits(stage, "Cục Thuế")

    assert "Mã tiếp nhận" in head.card
    assert NEWS in head.card
    assert head.buttons[:2] == ["Biểu quyết bảng điểm", "Thẩm định trước"]
    assert count_news(head) == 1


@pytest.mark.parametrize("is_last", [True, False])
async def test_a_sheet_that_she_enters_for_a_unit_is_told_in_its_receipt(stage, is_last):
    head = await stage.head()
    way = Absent(stage)
    way.submit_all(but=(way.place,) if is_last else (way.place, way.place - 1))
    await way.type_in("950")

    await head.tap("Lưu")

    assert "950 điểm" in head.card
    assert count_news(head) == int(is_last)


@pytest.mark.telegram  # quiet hours hold nothing back on the page
async def test_at_night_the_news_waits_and_is_told_once(stage):
    head = await await_one_sheet(stage, "Cục Hải quan")
    stage.clock.advance(timedelta(hours=14))  # 22:30
    member = await submits(stage, "Cục Hải quan")
    for label in ("Rút lại", "↩️ Rút lại", "Kiểm tra và nộp", "Vẫn nộp"):
        await member.tap(label)
    await stage.later(hours=8)
    assert count_news(head) == 0

    await stage.later(minutes=30)
    assert count_news(head) == 1


@pytest.mark.telegram
async def test_the_news_is_dropped_if_the_sheet_is_withdrawn_first(stage):
    head = await await_one_sheet(stage, "Cục Hải quan")
    stage.clock.advance(timedelta(hours=14))
    member = await submits(stage, "Cục Hải quan")
    for label in ("Rút lại", "↩️ Rút lại"):
        await member.tap(label)
    await stage.later(hours=9)

    assert count_news(head) == 0
