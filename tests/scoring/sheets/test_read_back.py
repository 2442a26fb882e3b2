"""An implausible answer is stored only after it has been read back."""

import pytest

from models.people.tables import Role
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to


@pytest.mark.parametrize(
    ("number", "typed", "label", "stored"),
    [
        (1, "950", "95%", {"actual": "95.0"}),
        (1, "950", "950%", {"actual": "950.0"}),
        (1, "15/11", "Đúng", {"actual": "15.0", "target": "11.0"}),
        (1, "đạt 0,95", "95%", {"actual": "95.0"}),
        (1, "950 trên 100", "95%", {"actual": "95.0", "target": "100.0"}),
        (5, "không", "Đúng", {"tier": 4}),
    ],
)
async def test_the_chosen_reading_is_stored_once(stage, number, typed, label, stored):
    phone = await at_item(stage, number)
    await phone.send(typed)

    assert "Chưa lưu" in phone.card
    assert not entries(stage, phone)

    press = phone.data(label)
    await phone.tap_data(press)
    await phone.tap_data(press)

    assert [(row.answer, row.version) for row in entries(stage, phone).values()] == [(stored, 1)]


async def test_confirming_does_not_overwrite_a_colleagues_newer_answer(stage):
    phone = await at_item(stage, 1)
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)
    await phone.send("0,95")
    await go_to(colleague, 1)
    await colleague.send("80")
    await phone.tap("95%")

    assert "vừa sửa" in phone.card
    assert entries(stage, phone)["I.1.1"].answer == {"actual": "80.0"}


async def test_several_lines_are_read_back_together(stage):
    phone = await at_item(stage, 1)
    await phone.send("I.1.1=950\nI.1.3=90")

    assert "I.1.1: hiểu là 950%" in phone.card
    assert not entries(stage, phone)

    await phone.tap("Đúng, lưu lại")

    assert set(entries(stage, phone)) == {"I.1.1", "I.1.3"}
