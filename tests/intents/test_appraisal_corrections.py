"""Agreeing, correcting a cut and answering explanations in ordinary words."""

import pytest

from tests.intents.commands_helpers import route_of
from tests.intents.test_appraising_in_words import DECLARED, list_saved, told
from tests.intents.test_unexplained_words import clinic, document
from tests.scoring.appraising.appraisal_helpers import UNIT, closed, to_item, to_sheet
from tests.scoring.appraising.explaining_helpers import explains
from tests.scoring.way import PeriodDriver

__all__ = ["clinic", "document"]

CUT = ("tài chính cho 3 vì bị xuất toán", "lưu đi")
TWO_CUTS = "dân số cho 3 vì thiếu hồ sơ, tài chính cho 4 vì bị xuất toán"


@pytest.mark.parametrize(
    ("texts", "saved"),
    [
        (["mục này ok"], {"II.1": (5, "")}),
        (["bệnh án thì nhất trí"], {"II.1": (5, "")}),
        (["dân số thì nhất trí"], {}),
        (
            [*CUT, "à tôi xem nhầm, tài chính giữ nguyên như đơn vị chấm", "lưu đi"],
            {"II.2": (5, "")},
        ),
        ([*CUT, "thôi tài chính trả lại cho họ 5", "lưu đi"], {"II.2": (5, "")}),
        ([*CUT, "trả lại cho họ 5", "lưu đi"], {"II.2": (3, "bị xuất toán")}),
        ([TWO_CUTS, "à thôi dân số để nguyên cho họ", "lưu đi"], {"II.2": (4, "bị xuất toán")}),
        ([CUT[0], "sửa lại là 4 điểm", "lưu đi"], {"II.2": (4, "bị xuất toán")}),
        ([TWO_CUTS, "II.4 vẫn 5", "lưu đi"], {"II.2": (4, "bị xuất toán"), "II.4": (5, "")}),
        (
            ["chất lượng bệnh viện chỉ loại khá", "cho 2", "theo kết luận của Sở", "lưu đi"],
            {"I.4": (2, "theo kết luận của Sở")},
        ),
        (
            [
                "chất lượng bệnh viện chỉ loại khá",
                "Xin lỗi, loại trung bình mới đúng",
                "theo kết luận của Sở",
                "lưu đi",
            ],
            {"I.4": (2, "theo kết luận của Sở")},
        ),
    ],
)
async def test_what_the_appraiser_means_is_saved(clinic, texts, saved):
    head, way = await closed(clinic, {})
    await to_item(head, "II.1")
    for text in texts:
        await head.send(text)

    assert list_saved(clinic, way) == saved, head.card


@pytest.mark.parametrize(
    ("texts", "answer"),
    [
        ([*CUT, "tài chính giữ nguyên"], "Chưa đổi gì: II.2 vẫn là 3."),
        ([*CUT, "II.2 cho 5", "bảo họ gửi thêm giấy tờ"], "chưa áp dụng được “bảo họ gửi"),
        ([*CUT, "sao giường bệnh lại 9 điểm?"], "Đơn vị tự chấm: 95%"),
        (["Còn trường nào chưa thẩm định xong?"], "Chưa thẩm định xong: "),
        (["Còn lại tôi nhất trí với đơn vị"], "đồng chí bấm “✅ Công nhận"),
    ],
)
async def test_the_appraiser_is_told_how_things_stand(clinic, texts, answer):
    head, _ = await closed(clinic, DECLARED)
    await to_item(head, "II.1")
    for text in texts:
        await head.send(text)

    assert answer in head.card


async def test_one_answer_leads_to_the_next_explanation(clinic):
    head, unit, way = await told(clinic)
    for code in ("I.1", "II.2"):
        await explains(unit, code=code)
    await to_sheet(head)
    await head.send("có đơn vị nào giải trình không?")
    await head.send("Đã kiểm tra lại. Chấp nhận, trả lại 5 điểm")

    assert "chọn giải trình" in head.card

    await head.tap("II.2")
    for text in ("chấp nhận, cho 5 điểm", "không chấp nhận, báo cáo chưa có dấu"):
        await head.send(text)
        await head.tap("Gửi trả lời")
    await clinic.later(minutes=5)

    assert {code: list_saved(clinic, way)[code][0] for code in ("I.1", "II.2")} == {
        "I.1": 8,
        "II.2": 5,
    }
    assert "Điểm hiện nay: 8" in unit.card


async def test_a_unit_speaks_of_the_cuts_on_screen(clinic):
    _, unit, _ = await told(clinic)
    for text in ("sao mục tài chính bị trừ vậy", "Mục này tôi không đồng ý, đã có quyết toán"):
        await unit.send(text)

    assert route_of(clinic, unit).startswith("explaining.sure")

    await unit.send("thoi, may muc con lai dong y")

    assert "không cần giải trình" in unit.card

    await unit.tap("Gửi giải trình")
    await unit.send("Mục kia thì xã nhất trí")

    assert "không cần giải trình" in unit.card

    await unit.send("giuong benh tuan sau moi co so lieu, bo sung sau duoc khong")

    assert not route_of(clinic, unit).startswith("explaining.sure")


async def test_lost_points_of_an_unsent_sheet_are_listed(clinic):
    unit = await clinic.joins(UNIT)
    await unit.tap_data(f"sheet.item:{PeriodDriver(clinic).sheet_of(UNIT)}:1")
    for text in ("95%", "chị bị mất điểm ở những mục nào?"):
        await unit.send(text)

    assert "bị mất điểm:\nI.1 Công suất giường bệnh" in unit.card
