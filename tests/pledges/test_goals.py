"""How far units are with the year's targets: told as people write numbers, seen by the head."""

from datetime import UTC, datetime
from decimal import Decimal

import pytest
from sqlmodel import select

from models.pledges.rules.agreement import AgreementItem
from models.pledges.rules.goal import (
    GoalStanding,
    compute_percent_done,
    parse_planned_figure,
    read_standing,
    read_verdict,
)
from models.pledges.tables import GoalReport
from models.reports.tables import UnitReport
from models.shared.refusals import NotANumber
from tests.documents.sample_files import picture
from tests.pledges.agreement_helpers import put_up
from tests.pledges.registration_helpers import types
from tests.scoring.sheets.sheet_helpers import open_overview
from tests.year.calendar_helpers import Year
from tests.zalo.zalo_chat_helpers import join_without_page, notified

CLUSTER_11 = """1. Thực hiện tốt các văn bản chỉ đạo về công tác thi đua, khen thưởng
2. Hưởng ứng các phong trào thi đua do Trung ương và tỉnh phát động
3. Vận động tham gia các hoạt động an sinh xã hội | triệu đồng | 1.200"""
"""Of the nine contents that Cụm thi đua số 11 signed for 2020."""
TREES = AgreementItem("Trồng cây", "cây", "1.500")


# -- numbers --------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("typed", "actual", "said"),
    [
        ("1.200", "1200", ""),
        ("1 200 cây, đã nghiệm thu", "1200", "đã nghiệm thu"),
        ("1200/1.500", "1200", ""),
        ("80%", "1200", ""),
        ("1,2 nghìn cây", "1200", ""),
    ],
)
def test_a_number_is_read_as_people_write_it(typed, actual, said):
    standing = read_standing(TREES, typed)

    assert (standing.actual, standing.said) == (Decimal(actual), said)
    assert compute_percent_done(TREES, standing.actual) == 80


def test_an_ambiguous_or_missing_number_is_refused():
    for typed in ("1,200", "nhiều", "1200/1600"):
        with pytest.raises(NotANumber):
            read_standing(TREES, typed)


def test_a_plan_without_one_number_to_reach_has_no_percentage():
    for plan in ("", "≤ 5", "không quá 5", "2-3", "trước 20/12", "năm 2026"):
        content = AgreementItem("Nợ thuế", "%", plan)
        assert parse_planned_figure(content) is None
        assert compute_percent_done(content, Decimal(4)) is None
    assert parse_planned_figure(AgreementItem("Thu ngân sách", "tỷ đồng", "14.500")) == 14_500
    assert parse_planned_figure(AgreementItem("Hộ giỏi", "hộ", "từ 1.200 hộ trở lên")) == 1200
    assert read_standing(AgreementItem("Nhân rộng điển hình"), "Đã có 2 mô hình") == GoalStanding(
        said="Đã có 2 mô hình"
    )


# -- telling --------------------------------------------------------------------------------------


async def test_a_unit_tells_its_targets_and_the_head_sees_who_has_not(either_stage):
    stage, year = either_stage, Year(either_stage, 2026)
    head, leader = await put_up(stage, CLUSTER_11), await stage.joins("Kho bạc")
    await types(leader, year, targets="Trồng cây | cây | 500")
    await leader.tap("✅ Xác nhận đăng ký")
    await leader.tap("Kết quả chỉ tiêu")

    assert "0/4 chỉ tiêu đã báo" in leader.card

    await leader.tap("▶️ Báo: Thực hiện tốt")
    await leader.tap("✅ Đã hoàn thành")
    await leader.enter("3 hội nghị quán triệt")
    assert "Đến nay · ✅ đã hoàn thành" in leader.card, "what is said of it takes nothing back"
    assert "3 hội nghị quán triệt" in leader.card

    await leader.tap("▶️ Báo: Hưởng ứng")
    await leader.enter("Đã phát động 2 phong trào")
    await leader.tap("▶️ Báo: Vận động")
    await leader.enter("0,96 tỷ, nộp quỹ ngày 30/10")

    assert "Đến nay: 0,96 tỷ · 80%" in leader.card
    assert "nộp quỹ ngày 30/10" in leader.card

    await leader.send_photo(picture("PNG"))
    assert stage.rows(GoalReport)[-1].sha256
    assert stage.rows(GoalReport)[-1].actual == "960"

    await leader.tap("Mở tệp")
    assert leader.files

    await head.send("/start")
    await head.tap_data(f"goal.board:{year.at()}")
    assert "Kho bạc Nhà nước · ⏳ đã báo 3/4 · đạt 1" in head.card
    assert "Chưa báo đủ: Cục Thuế" in head.card

    await head.tap("Xem từng chỉ tiêu")
    await head.tap("▶️")
    await head.tap("▶️")
    assert "Kho bạc Nhà nước: 0,96 tỷ · 80%" in head.card
    assert "Cục Hải quan · ⏳ chưa báo" in head.card

    customs = await stage.joins("Hải quan")
    await head.tap_data(f"goal.board:{year.at()}")
    await head.tap("📨 Nhắc")
    assert "đang được nhắc" in head.card

    await leader.tap_data(f"report.year:{year.at('TK')}")
    await leader.tap("Lấy từ kết quả chỉ tiêu")
    await leader.enter("Không có nợ đọng.")
    results = stage.rows(UnitReport)[0].results
    assert "khen thưởng: đã hoàn thành; 3 hội nghị quán triệt\n- Hưởng ứng" in results
    assert results.endswith("xã hội: 0,96 tỷ; 80% kế hoạch; nộp quỹ ngày 30/10\nKhông có nợ đọng.")
    await stage.later(minutes=1)
    assert "Cục Hải quan: còn 3 chỉ tiêu" in customs.text
    await customs.tap("🎯 Báo kết quả")
    assert "0/3 chỉ tiêu đã báo" in customs.card
    await head.tap_data(f"goal.remind:{year.at()}")
    assert "hôm nay đã được nhắc" in head.card


async def test_targets_are_told_where_movements_and_the_sheet_ask_and_owe_no_reminder(stage):
    year, leader = Year(stage, 2026), await stage.joins("Kho bạc")
    await put_up(stage, CLUSTER_11)
    await leader.send("/start")
    await leader.tap_data(f"movement.list:{year.cluster_id}")
    await leader.tap("Chỉ tiêu thi đua")

    assert "Cần báo trước đợt chấm điểm ngày 13/11/2026" in leader.card

    await leader.tap_data(f"report.year:{year.at('TK')}")

    assert "⚠️ Báo kết quả chỉ tiêu (3)" in leader.buttons
    assert not any("Lấy từ kết quả" in label for label in leader.buttons)

    stage.open_period()
    await leader.send("/start")
    await open_overview(leader)
    await leader.tap("🎯 Báo kết quả chỉ tiêu (3)")

    assert "0/3 chỉ tiêu đã báo" in leader.card


async def test_progress_is_asked_again_for_the_next_scoring(stage):
    year, leader = Year(stage, 2026), await stage.joins("Kho bạc")
    await put_up(stage, "Trồng cây | cây | 500")
    await leader.send("/start")
    await leader.tap_data(f"goal.year:{year.cluster_id}")
    await leader.tap("▶️ Báo: Trồng cây")
    await leader.send("250")

    def in_june(session):
        [row] = session.exec(select(GoalReport)).all()
        row.at = datetime(2026, 6, 10, 2, tzinfo=UTC)
        session.add(row)

    stage.do(in_june)
    await leader.tap("◀️ Các chỉ tiêu")

    assert "0/1 chỉ tiêu đã báo" in leader.card
    assert "250 · 50% · 10/06/2026" in leader.card

    await leader.tap("▶️ Báo: Trồng cây")
    assert "Kết quả này báo cho đợt trước" in leader.card

    await leader.send("250")
    assert len(stage.rows(GoalReport)) == 2, "the same number, for another scoring"

    await leader.send("250")
    assert len(stage.rows(GoalReport)) == 2


ANSWERS = [("rồi", True), ("chưa", False), ("xong rồi ạ", True), ("not yet", False), ("xong", True)]


@pytest.mark.parametrize("text", ["đã báo cáo rồi", "báo cáo xong"])
def test_having_reported_is_no_verdict_on_a_target(text):
    assert read_verdict(text) is None


def list_verdicts(stage):
    return [(row.done, row.is_under_way, row.said) for row in stage.rows(GoalReport)]


@pytest.mark.by_page_too
async def test_a_typed_yes_or_no_says_whether_a_target_is_reached(stage):
    leader = await stage.joins("Kho bạc")
    await put_up(stage, "Chấp hành tốt pháp luật")
    await leader.send("/start")
    await leader.tap_data("goal.year:1")
    await leader.tap("▶️ Báo: Chấp hành")

    for answer, _ in ANSWERS:
        await leader.send(answer)

    assert list_verdicts(stage) == [(done, not done, "") for _, done in ANSWERS]


async def test_a_typed_yes_or_no_does_so_in_zalo(stage):
    [leader] = await join_without_page(stage, "Kho bạc")
    await put_up(stage, "Chấp hành tốt pháp luật")
    await notified(stage)
    await leader.send("báo cáo chỉ tiêu")
    await leader.send("A")

    for answer, _ in ANSWERS:
        await leader.send(answer)

    assert list_verdicts(stage) == [(done, not done, "") for _, done in ANSWERS]
