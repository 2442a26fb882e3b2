"""An imported table's sheets, from the unit's answers through their appraisal to the paper."""

from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook

from models.criteria.rules.answers import Answer
from tests.criteria.own_tables import DOCX, word_file
from tests.documents import sample_files
from tests.remembered import remembered_conversation
from tests.scoring.appraising.outsiders import comes
from tests.scoring.own_table.own_table_helpers import (
    BANK,
    CUSTOMS,
    ROWS,
    TREASURY,
    amends_in_excel,
    imports_table,
    locks_table,
    opens_table,
    read_agreed,
    reads_pdf,
)
from tests.scoring.way import PeriodDriver

UNIT = "Cục Hải quan"
WHY = "theo số liệu quyết toán"


async def submits(phone, sheet_id):
    await phone.tap_data(f"sheet.show:{sheet_id}")
    await phone.tap("Kiểm tra và nộp")
    await phone.tap("📤 Nộp")


async def test_units_score_themselves_in_the_chat_and_by_their_own_file(stage):
    head = await imports_table(stage)
    typist, sender = await stage.joins(UNIT), await stage.joins("Kho bạc")
    way = PeriodDriver(stage)
    way.submit_all(but=(TREASURY, CUSTOMS))
    await typist.tap_data(f"sheet.show:{way.sheet_of(UNIT)}")
    await typist.send("I.1=36,5\nI.2=20\nII.1=25\nII.2=2 lần")
    await submits(typist, way.sheet_of(UNIT))

    scores = ("57", "38", "19", "38", "30", "8", "95")
    filled = word_file([(*row, score) for row, score in zip(ROWS, scores, strict=True)])
    await sender.tap_data(f"sheet.show:{way.sheet_of('Kho bạc')}")
    await sender.send_file("kho-bac.docx", filled, mime=DOCX)
    await sender.tap("Ghi nhận 4 thay đổi")
    await submits(sender, way.sheet_of("Kho bạc"))
    way.close()
    await locks_table(head, way)
    paper = await reads_pdf(head, way)

    assert "7 Kho bạc Nhà nước tỉnh 57 38 95" in paper
    assert "8 Cục Hải quan Thanh Hóa 56,5 31 87,5" in paper  # two faults cost 4


async def test_an_item_that_requires_evidence_scores_nothing_without_it(stage):
    head, unit = await imports_table(stage), await stage.joins(UNIT)
    await amends_in_excel(
        head,
        rows=[
            ("Minh chứng", "M01", {"Tài liệu": "Báo cáo cải cách hành chính"}),
            ("Tiêu chí", "I.2", {"Minh chứng": "M01", "Bắt buộc minh chứng": "Có"}),
        ],
    )
    way = PeriodDriver(stage)
    await unit.tap_data(f"sheet.item:{way.sheet_of(UNIT)}:2")
    await unit.tap("Minh chứng")
    await unit.send_file("bao-cao.pdf", sample_files.pdf())
    way.submit_all()
    way.close()
    await locks_table(head, way)

    assert read_agreed(stage, way) == ["80.00"] * 4 + ["100.00"] + ["80.00"] * 3
    assert "1 Cục Hải quan Thanh Hóa 60 40 100" in await reads_pdf(head, way)


async def test_the_workbook_has_no_column_for_a_lateness_that_an_item_deducts(stage):
    head = await imports_table(stage)
    await amends_in_excel(head, rows=[("Vi phạm", "II.2", {"Tự đếm theo": "Nhật ký nộp"})])
    way = PeriodDriver(stage, days=1)
    way.submit_all(but=(CUSTOMS,))
    await stage.later(days=3)
    way.submit_all(but=set(range(8)) - {CUSTOMS})
    way.close()
    await locks_table(head, way)
    await head.tap("Excel")
    summary = load_workbook(BytesIO(head.files[-1][1])).active
    late = next(cell for cell in summary[5] if cell.value == "Nộp chậm")

    assert read_agreed(stage, way)[CUSTOMS] == "96.00"  # two days at 2 points
    assert summary.column_dimensions[late.column_letter].hidden
    assert summary.cell(13, late.column).value is None


async def test_the_head_an_appointed_unit_and_an_outside_body_appraise(stage):
    head, bank, unit = (
        await imports_table(stage),
        await stage.joins("Ngân hàng"),
        await stage.joins(UNIT),
    )
    body = await comes(stage, "II")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    sheet = f"appraisal.sheet:{way.sheet_of(UNIT)}"
    await head.tap_data(f"appraisal.team:{way.period_id}")
    await head.tap("Ngân hàng")
    await body.tap_data(sheet)
    await body.enter("II.1=27 vì thiếu một phong trào")
    await body.tap("Công nhận")
    await bank.tap_data(sheet)
    await bank.enter("I.2=18 vì hồ sơ trễ hạn")
    await head.tap_data(sheet)
    await head.enter(f"I.1=30 vì {WHY}")
    await head.tap("Gửi kết quả")

    await unit.tap_data(f"explaining.item:{way.sheet_of(UNIT)}:1")
    await unit.send("Đơn vị đã thu bổ sung trong tháng 11")
    await unit.tap("Gửi giải trình")
    await head.tap_data("appraisal.exchange:1")
    await head.send("36 vì đã có chứng từ thu bổ sung")
    await head.tap("Gửi trả lời")
    await locks_table(head, way)
    paper = await reads_pdf(head, way)

    assert "8 Cục Hải quan Thanh Hóa 54 37 91" in paper  # 36 + 18, and 27 + 10
    assert "tự chấm 30; thẩm định 27 (thiếu một phong trào)" in paper


async def test_the_table_is_graded_objected_to_locked_and_published(stage):
    head, unit = await imports_table(stage), await stage.joins(UNIT)
    await head.tap("Bảng tiêu chí")
    await head.tap("Xếp loại, khen thưởng")
    await head.tap("Xếp loại")
    await head.enter("Xuất sắc = 90\nHoàn thành = 0")
    for label in ("Về dự thảo", "Thông qua bản này", "Đồng ý, thông qua"):
        await head.tap(label)
    way = PeriodDriver(stage)
    way.submit_all({CUSTOMS: {"I.1": Answer(Decimal(25))}, BANK: {"I.1": Answer(Decimal(29))}})
    way.close()
    await opens_table(head, way)
    await unit.tap_data(f"objections.object:{way.sheet_of(UNIT)}:1")
    await unit.send(f"32 vì {WHY}")
    await unit.tap("Gửi")
    await head.tap_data("objections.objection:1")
    await head.tap("Chấp nhận")
    await stage.later(days=7)
    for label in ("Thống nhất và khóa", "📣 Công bố"):
        await head.tap_data(f"agreeing.next:{way.period_id}")
        await head.tap(label)
    paper = await reads_pdf(unit, way)

    assert "7. Cục Hải quan: 92 · XS\n8. Ngân hàng Nhà nước: 89 · HT" in unit.card
    assert "XS: Xuất sắc; HT: Hoàn thành." in paper
    assert "Đã công bố" in paper


# -- results that are compared across the cluster --------------------------------------------------


@remembered_conversation
async def compares_revenue(stage):
    """Give half of I.1's 40 points for 100%. The treasury leads with 120%; the rest have 110%."""
    head = await imports_table(stage)
    compared = {
        "Cách tính": "So dẫn đầu",
        "Đơn vị tính": "%",
        "Chỉ tiêu": 100,
        "Tỷ lệ khi đạt chỉ tiêu": 0.5,
    }
    await amends_in_excel(head, rows=[("Tiêu chí", "I.1", compared)])
    way = PeriodDriver(stage)
    way.submit_all({TREASURY: {"I.1": Answer(Decimal(120))}})
    way.close()
    return head, way


@pytest.mark.in_ci
async def test_a_typed_result_is_read_back_with_its_unit_and_its_points(stage):
    head, way = await compares_revenue(stage)
    await head.tap_data(f"appraisal.sheet:{way.sheet_of(UNIT)}")
    await head.send(f"I.1=8 vì {WHY}")

    assert "8%, được 1,6 điểm" in head.card

    await head.send("à nhầm, 105")

    assert "105%, được 25 điểm" in head.card  # 20, and a quarter of the leader's other 20

    await head.tap("Lưu")

    assert "85 điểm sau thẩm định" in head.card

    await head.tap("Công nhận")
    await locks_table(head, way)

    assert "8 Cục Hải quan Thanh Hóa 45 40 85" in await reads_pdf(head, way)


async def test_a_result_is_read_back_in_a_list_and_in_the_open_table(stage):
    head, way = await compares_revenue(stage)
    await head.tap_data(f"appraisal.sheet:{way.sheet_of(UNIT)}")
    await head.send(f"I.1=90 vì {WHY}\nI.2=15 vì hồ sơ trễ hạn")

    assert "90%, được 18 điểm" in head.card
    assert "20 → 15" in head.card

    await head.tap("Quay lại")
    await opens_table(head, way)
    await head.tap_data(f"agreeing.correct:{way.sheet_of(UNIT)}:1")
    await head.send(f"115 vì {WHY}")

    assert "Kết quả mới: 115%, được 35 điểm" in head.card

    unit = await stage.joins(UNIT)
    await unit.tap_data(f"objections.object:{way.sheet_of(UNIT)}:1")
    await unit.send(f"120 vì {WHY}")

    assert "120%, được 40 điểm" in unit.card
