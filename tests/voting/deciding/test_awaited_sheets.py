"""The vote on the scores takes no unit's time, and its read-back comes true."""

from decimal import Decimal

import pytest

from handlers.voting.deciding.planned_vote import hash_table_state
from models.scoring.actions.period import return_sheet
from models.scoring.queries.score_table.settled_totals import map_settled_totals
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from tests.scoring.period_changes.steps import WHY, as_head, november, was_told
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote

OPEN = "Mở biểu quyết"
UNIT = "Cục Thống kê"
"""The second unit of the roster."""


def read_totals(stage):
    return stage.do(lambda session: map_settled_totals(session, session.get_one(Period, 1)))


@pytest.mark.by_page_too
async def test_the_table_waits_until_the_head_ends_the_time_and_all_are_told(stage):
    head = await stage.head()
    other = await stage.joins("Kho bạc")
    await stage.joins(UNIT)
    review = RemoteReview(stage, but=(1,))
    await order_vote(head)
    assert f"còn chờ {UNIT}, hạn nộp" in head.card

    await head.tap("Thông qua")
    assert OPEN not in head.buttons
    await head.tap("Nhắc 1 đơn vị")
    assert f"còn chờ {UNIT}" in head.card

    await head.tap("Kết thúc nhận bảng")
    await head.tap("Kết thúc ngay")
    assert was_told(head, f"xếp hạng: {UNIT}")
    assert was_told(other, "đã kết thúc nhận bảng")

    await head.tap(OPEN)
    await other.tap_data(f"ballot.show:{review.running[0].id}")
    assert "chưa có điểm, không xếp hạng" in other.card


@pytest.mark.by_page_too
async def test_entering_the_missing_sheet_leads_back_to_the_vote(stage):
    head = await stage.head()
    await stage.joins(UNIT)
    RemoteReview(stage, but=(1,))
    await order_vote(head, "Thông qua", "Nhập thay", "Về biểu quyết", "Nhập thay", UNIT)
    await head.send("900")
    await head.tap("Lưu")

    assert OPEN in head.buttons
    assert stage.period().stage is Stage.SCORING


async def test_a_held_button_presents_no_table_while_a_late_sheet_is_accepted(stage):
    head = await stage.head()
    await stage.joins(UNIT)
    RemoteReview(stage, but=(1,))
    await stage.later(days=16)
    await order_vote(head, "Thông qua")
    assert "được nộp muộn đến" in head.card

    stamp = stage.do(lambda session: hash_table_state(session, session.get_one(Period, 1)))
    await head.tap_data(f"decide.present:1:{stamp}")
    assert (stage.period().stage, stage.period().late_until) == (Stage.SCORING, None)


async def test_totals_are_read_back_only_once_they_are_the_ballots(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    assert read_totals(stage) == {}  # the sample table compares units

    review.way.close()
    totals = read_totals(stage)
    await order_vote(head, "Thông qua")
    assert "Cục Thuế: 1.000 · Cục Thống kê: 990" in head.card

    await head.tap(OPEN)
    ballot = [(unit["unit_id"], Decimal(unit["total"])) for unit in review.running[0].ranking]
    assert ballot == list(totals.items())


def test_a_returned_sheet_is_awaited_and_leaves_the_totals_open(flat):
    review = RemoteReview(flat)
    review.way.close()
    assert review.list_due()["table"] is None

    as_head(review.way, return_sheet, review.way.sheet_of(UNIT), WHY, november(30, 17))
    assert review.list_due()["table"] == "AWAITED_SHEETS"
    assert read_totals(flat) == {}
