"""A unit reads its own result first: rank, points, what was changed and why, and the trend."""

from decimal import Decimal

from models.criteria.rules.answers import Answer
from models.scoring.actions.score_table.review import record_agreed_points
from models.scoring.tables import Exchange, Period, PeriodCode
from tests.scoring.score_table.agreeing_helpers import MINUS_10, under_review
from tests.scoring.sheets.submission_helpers import presses

UNIT, PLACE = "Cục Thống kê", 1
REASON = "hai văn bản trả lời chậm"
LOWERED = {PLACE: {"I.1.1": ("84", REASON)}}


async def test_the_letter_leads_to_the_changed_item_and_on_to_an_objection(stage):
    member = await stage.joins(UNIT)
    await under_review(stage, changes=LOWERED)
    await member.tap("Xem kết quả")

    assert "Hạng 8/8" in member.card
    assert "984 điểm · tự chấm 990" in member.card
    assert "1 mục khác điểm tự chấm" in member.card
    assert f"−6 · Tự chấm 90, được tính 84.\n{REASON}" in member.card
    assert "I.1.2" not in member.card

    await member.tap("Nêu ý kiến mục I.1.1")

    assert REASON in member.card

    await member.send("Hai văn bản này đã gửi đúng hạn")
    await member.tap("Gửi ý kiến")

    assert [row.code for row in stage.rows(Exchange)] == ["I.1.1"]
    assert member.card.count(UNIT) == 1


async def test_a_cut_that_was_partly_given_back_shows_both_reasons(stage):
    member = await stage.joins(UNIT)
    way = await under_review(stage, changes=LOWERED)
    change = (way.sheet_of(UNIT), "I.1.1", "87", "một văn bản đúng hạn", stage.clock())
    stage.do(lambda session: record_agreed_points(session, way.head(session), *change))
    await presses(member, f"ranking.own:{way.period_id}")

    assert f"được tính 87.\nthẩm định: {REASON}; thống nhất: một văn bản đúng hạn" in member.card


async def test_home_leads_a_unit_to_its_own_result_and_on_to_the_ranking(stage):
    member = await stage.joins(UNIT)
    await under_review(stage, changes=LOWERED)
    await member.send("/start")

    assert member.buttons[0] == "Điểm của đơn vị"

    await member.tap("Điểm của đơn vị")

    assert "Hạng 8/8" in member.card

    await member.tap("Bảng tổng hợp điểm")

    assert f"👉 8. {UNIT}" in member.buttons


async def test_the_unchanged_items_are_behind_one_row(stage):
    member = await stage.joins(UNIT)
    way = await under_review(stage, changes=LOWERED)
    await presses(member, f"ranking.own:{way.period_id}")
    await member.tap("mục giữ nguyên")

    assert "I.1.2" in member.card
    assert "I.1.1" not in member.card


async def test_after_the_time_for_objections_a_changed_item_only_opens(stage):
    member = await stage.joins(UNIT)
    way = await under_review(stage, changes=LOWERED)
    await stage.later(days=5)
    await presses(member, f"ranking.own:{way.period_id}")

    assert member.data("I.1.1") == f"ranking.item:{way.sheet_of(UNIT)}:1"


async def test_the_ranking_marks_the_own_unit_and_leads_to_its_result(stage):
    member = await stage.joins(UNIT)
    way = await under_review(stage, changes=LOWERED)
    await presses(member, f"ranking.show:{way.period_id}")

    assert "984 điểm của đơn vị mình · Hạng 8/8" in member.card
    assert [label for label in member.buttons if "👉" in label] == [f"👉 8. {UNIT}"]
    assert member.data(member.buttons[0]) == f"ranking.own:{way.period_id}"


async def test_the_year_end_result_is_compared_with_mid_year_and_last_year(stage):
    member = await stage.joins(UNIT)
    earlier = (
        ({"year": 2025}, {2: MINUS_10}),
        ({"code": PeriodCode.MID_YEAR}, {PLACE: {"I.1.1": Answer(Decimal(50))}}),
    )
    for fields, answers in earlier:
        way = await under_review(stage, answers)
        await stage.later(days=5)
        way.agree()

        def refile(session, period_id=way.period_id, fields=fields):
            session.get_one(Period, period_id).sqlmodel_update(fields)

        stage.do(refile)
    way = await under_review(stage, changes=LOWERED)
    await presses(member, f"ranking.own:{way.period_id}")

    assert "2026: +84 điểm · Khi đó 900 điểm" in member.card
    assert "2025: −16 điểm · giảm 7 bậc · Khi đó 1.000 điểm · Đồng hạng 1/8" in member.card

    await presses(member, f"ranking.unit:{way.sheet_of('Cục Hải quan')}:0")

    assert "So với" not in member.card
