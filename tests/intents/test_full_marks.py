"""Full marks in words reach the items that are meant, and no other."""

import pytest

from models.scoring.tables import Entry
from tests.intents.commands_helpers import route_of
from tests.intents.test_leftovers import document, period

__all__ = ["document", "period"]


@pytest.fixture
async def member(stage, period):
    """A representative at an item of 30 points."""
    phone = await stage.joins("Hải quan")
    await phone.tap_data(f"sheet.item:{period.sheet_of('Hải quan')}:1")
    return phone


async def test_full_marks_without_diacritics_are_no_pause(stage, member):
    for pause in ("để tôi xem lại đã", "chờ tôi đã"):
        await member.send(pause)
        assert route_of(stage, member) == "sheet.item:5:1", pause

    await member.send("cho toi da")
    assert route_of(stage, member) == "sheet.propose:5:1:30"


@pytest.mark.parametrize(
    "texts", [["I.1 28", "the rest are full marks"], ["I.1 28 and the rest are full marks"]]
)
async def test_the_rest_leaves_out_an_item_that_is_not_confirmed(member, texts):
    for text in texts:
        await member.send(text)

    assert "28/30" in member.card
    assert "1 mục khác: đủ điểm" in member.card


@pytest.mark.parametrize("text", ["the rest are full marks", "phần I đạt hết"])
async def test_a_doubtful_answer_is_settled_before_the_rest(stage, member, text):
    await member.send("27 hay 28 điểm")
    question = route_of(stage, member)
    await member.send(text)

    assert "xác nhận hoặc sửa mục này trước" in member.card
    assert route_of(stage, member) == question
    assert stage.rows(Entry) == []


@pytest.mark.parametrize("place", ["sheet.item:5:1", "sheet.part:5:0"])
async def test_loose_words_about_the_rest_leave_a_saved_item_alone(stage, member, place):
    await member.send("28")

    for text in ("the others are fine, full points", "các mục khác ổn cả, cho tối đa"):
        await member.tap_data(place)
        await member.send(text)

        assert "xem các mục dưới đây rồi xác nhận" in member.card, text
        assert [entry.code for entry in stage.rows(Entry)] == ["I.1"]
