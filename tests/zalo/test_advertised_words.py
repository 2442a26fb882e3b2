"""CHẤM and NỘP keep their meaning, whatever came before."""

import pytest

from models.scoring.tables import Submission
from tests.zalo.zalo_chat_helpers import answered, at_first_item, notified, reminded

DETOURS = ("hello", "bao giờ hết hạn?", "menu", "/settings", "tuần sau nhắc tôi in bảng")
ORDERS_TO_SUBMIT = ("nộp", "submit", "nộp bảng điểm đi", "/nop")
FIRST_PART = "I.1.1"
CHECK = "Kiểm tra trước khi nộp"


@pytest.mark.parametrize(
    ("word", "shown"),
    [("chấm", FIRST_PART), ("SCORE", FIRST_PART), ("nộp ạ", CHECK), ("submit", CHECK)],
)
async def test_a_word_opens_the_same_screen_after_any_detour(stage, word, shown):
    chat = await reminded(stage)
    replies = {}
    for detour in DETOURS:
        await chat.send(detour)
        replies[detour] = await chat.send(word)

    assert {detour: reply for detour, reply in replies.items() if shown not in reply} == {}
    assert answered(stage) == {}


async def test_all_met_away_from_the_sheet_only_brings_the_sheet(stage):
    chat = await reminded(stage)
    await chat.send("menu")

    assert FIRST_PART in await chat.send("đạt hết")
    assert answered(stage) == {}


async def test_a_sheet_is_offered_for_submission_once_it_has_an_answer(stage):
    chat = await reminded(stage)
    assert "Vẫn nộp" not in await chat.send("nộp")

    await chat.send("I.1.1=95")
    await chat.send("menu")

    assert "Vẫn nộp" in await chat.send("nộp")
    assert stage.rows(Submission) == []


async def test_a_word_with_other_accents_opens_no_sheet(stage):
    chat = await reminded(stage)
    await chat.send("thứ ba hằng tuần nhắc tôi")

    assert "“chậm”" in await chat.send("chậm")


async def test_on_a_ballot_the_sheet_comes_with_a_warning_that_no_vote_is_cast(stage):
    chat = await reminded(stage)
    head = await stage.head()
    for unit in ("Cục Hải quan", "Cục Thống kê", "Bảo hiểm xã hội", "Ngân hàng"):
        await stage.joins(unit)
    await head.send("/bieuquyet Góp quỹ cụm 2 triệu?")
    await head.tap("Việc khác")
    await head.tap("Mở biểu quyết")
    await notified(stage)

    reply = await chat.send("nộp")

    assert CHECK in reply
    assert "⚠️ Tin nhắn vừa rồi không được tính là phiếu." in reply


@pytest.mark.parametrize(("reply", "saved"), [("A", "90.0"), ("B", "100.0")])
async def test_a_correction_is_settled_before_the_sheet_is_submitted(stage, reply, saved):
    chat = await at_first_item(stage)
    for text in ("I.1.1=100", "mục I.1.1", "sửa lại thành 90% nhé"):
        await chat.send(text)

    for order in ORDERS_TO_SUBMIT:
        assert "xác nhận hoặc sửa mục này trước" in await chat.send(order)

    await chat.send(reply)
    assert answered(stage) == {"I.1.1": {"actual": saved}}
    assert "Kiểm tra trước khi nộp" in await chat.send("nộp")


@pytest.mark.parametrize(
    ("typed", "reply", "saved"), [("I.1.1 90%, I.1.3 80%", "A", "90.0"), ("I.1.1=75", "B", "75.0")]
)
async def test_a_list_of_answers_is_settled_before_submitting(stage, typed, reply, saved):
    chat = await at_first_item(stage)
    for text in ("I.1.1=100", "mục I.1.1", typed):
        await chat.send(text)

    for order in ORDERS_TO_SUBMIT:
        assert "xác nhận hoặc sửa mục này trước" in await chat.send(order)

    await chat.send(reply)
    assert answered(stage)["I.1.1"] == {"actual": saved}
    assert "Kiểm tra trước khi nộp" in await chat.send("/nop")
