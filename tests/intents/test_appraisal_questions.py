"""Questions and explanations of an appraisal are typed from any screen, and read back first."""

from models.scoring.tables import Exchange
from tests.scoring.appraising.appraisal_helpers import UNIT, closed, rows, to_sheet


async def test_a_question_is_asked_answered_and_asked_after_in_words(stage):
    unit = await stage.joins("Hải quan")
    head, _ = await closed(stage)
    await unit.send("co ket qua tham dinh chua")
    assert "đang được thẩm định" in unit.card

    await head.send("hỏi Hải quan xem mục I.1.1 đã có quyết định công nhận chưa")
    assert not stage.rows(Exchange)
    await head.tap("Xác nhận")
    await head.send("Hải quan trả lời chưa")
    assert "“mục I.1.1 đã có quyết định công nhận chưa”" in head.card

    await unit.send("/start")
    await unit.send("cụm trưởng hỏi gì cô thế")
    assert "đã có quyết định công nhận chưa" in unit.card

    await unit.send("/start")
    await unit.send("I.1.1 có quyết định số 1523 rồi nhé")
    assert not stage.rows(Exchange)[0].answer
    await unit.tap("Xác nhận")
    await head.send("Hải quan trả lời chưa")
    assert "số 1523" in head.card


async def test_points_that_are_given_back_answer_the_explanation(stage):
    unit = await stage.joins("Hải quan")
    head, way = await closed(stage)
    await to_sheet(head)
    await head.send("I.1.1 còn 80 vì thiếu hồ sơ, còn lại đồng ý hết")
    await head.tap("Đúng, lưu lại")
    await head.tap_data(f"appraisal.tell:{way.sheet_of(UNIT)}")
    await unit.send("/start")
    await unit.send("cô ko đồng ý mục I.1.1, hồ sơ đã gửi qua thư điện tử rồi")
    await unit.tap("Gửi")

    await to_sheet(head)
    await head.send("I.1.1 cho 95 điểm")
    await head.tap("Gửi")

    assert stage.rows(Exchange)[0].accepted
    assert rows(stage, way)["I.1.1"].points == 95
