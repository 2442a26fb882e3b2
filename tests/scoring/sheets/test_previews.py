"""The read-back of a typed answer shows the points that saving it leaves."""

import pytest

from models.scoring.tables import Sheet
from tests.scoring.sheets.filled_tables import open_own_table, own_document
from tests.scoring.sheets.sheet_helpers import at_item, go_to, sheet_of


@pytest.mark.parametrize(
    ("text", "points"), [("90%", "Tính ra: 60 điểm"), ("I.1.3 đạt 90%, I.1.1 đạt 0%", "60/70")]
)
async def test_a_new_result_is_read_back_with_the_deductions_that_it_keeps(stage, text, points):
    phone = await at_item(stage, 3)
    sheet_id = sheet_of(phone)
    await phone.send("95; 2")
    await go_to(phone, 3)
    await phone.send(text)
    preview = phone.card
    await phone.tap("Đúng, lưu")
    [sheet] = stage.rows(Sheet, id=sheet_id)

    assert points in preview
    assert sheet.points == 60


async def test_points_that_wait_for_evidence_are_not_promised(stage):
    document = own_document()
    document["sections"][1]["children"][0]["evidence_required"] = True
    sheet_id = open_own_table(stage, document).sheet_of("Hải quan")
    phone = await stage.joins("Hải quan")
    await phone.tap_data(f"sheet.propose:{sheet_id}:4:8")

    assert "chỉ được tính điểm khi đã có minh chứng" in phone.card

    await phone.tap("Đúng, lưu")

    assert stage.rows(Sheet, id=sheet_id)[0].points == 0
