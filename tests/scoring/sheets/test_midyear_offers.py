"""At year-end a unit is offered what it stated at mid-year."""

import pytest

from models.people.tables import Role
from models.scoring.tables import Evidence
from tests.scoring.sheets.parts_helpers import UNIT, after_midyear, read_figures
from tests.scoring.sheets.sheet_helpers import by_parts, entries, sheet_of


async def open_item(phone, number):
    await phone.tap_data(f"sheet.item:{sheet_of(phone)}:{number}")


async def test_the_answer_is_taken_over_with_its_note_and_evidence(either_stage):
    phone = await after_midyear(either_stage)
    await open_item(phone, 6)

    assert "Kỳ sơ kết: 7/12 cuộc · “Theo kế hoạch số 3” · 1 tệp" in phone.card
    assert not entries(either_stage, phone)

    await phone.send("lấy như sơ kết")
    entry = entries(either_stage, phone)["I.2.2"]
    (copy,) = either_stage.rows(Evidence, sheet_id=sheet_of(phone))

    assert (*read_figures(entry), entry.note) == (7, 12, "Theo kế hoạch số 3")
    assert (copy.code, copy.doc_number) == ("I.2.2", "15/QĐ-UBND")


@pytest.mark.in_ci
async def test_a_new_result_gets_the_known_target_and_may_take_the_attachments(stage):
    phone = await after_midyear(stage)
    await open_item(phone, 6)

    assert "12 cuộc · theo sơ kết" in phone.card

    await phone.send("11")
    await open_item(phone, 6)
    await phone.tap("Lấy ghi chú, minh chứng của sơ kết")
    entry = entries(stage, phone)["I.2.2"]

    assert (*read_figures(entry), entry.note) == (11, 12, "Theo kế hoạch số 3")
    assert "Kỳ sơ kết" not in phone.card


async def test_a_fault_of_the_first_half_is_not_confirmed_away(stage):
    phone = await after_midyear(stage)
    by_parts(stage)
    await phone.tap_data(f"sheet.next:{sheet_of(phone)}")

    assert "Hoàn thành xuất sắc nhiệm vụ · sơ kết: Hoàn thành tốt nhiệm vụ" in phone.card

    await phone.tap("6 mục còn lại")

    assert "I.2.3" not in entries(stage, phone)


async def test_the_offer_does_not_replace_a_colleagues_answer(stage):
    phone = await after_midyear(stage)
    await open_item(phone, 6)
    offer = phone.data("Như sơ kết")
    colleague = await stage.joins(UNIT, Role.OFFICER)
    await colleague.tap_data(f"sheet.set:{sheet_of(phone)}:6:12/12:0")
    await phone.tap_data(offer)

    assert "vừa sửa nội dung I.2.2" in phone.card
    assert read_figures(entries(stage, phone)["I.2.2"]) == (12, 12)
    assert not stage.rows(Evidence, sheet_id=sheet_of(phone))


@pytest.mark.in_ci
@pytest.mark.parametrize(("number", "submits"), [(1, True), (6, False)])
async def test_only_what_was_submitted_is_offered(stage, number, submits):
    phone = await after_midyear(stage, submits=submits)
    await open_item(phone, number)
    await phone.send("như sơ kết")

    assert "không có câu trả lời nào của kỳ sơ kết" in phone.card

    await phone.tap_data(f"sheet.midyear:{sheet_of(phone)}:{number}:0")

    assert phone.card.startswith("⚠️")
    assert not entries(stage, phone)
