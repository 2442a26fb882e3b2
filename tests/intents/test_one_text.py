"""A question for a remark or for the agreement's contents takes one text, and no order."""

import pytest

from models.meetings.tables import Meeting
from models.shared.messaging_tables import Card
from tests.voting.conference.chairing import Hall
from tests.zalo.zalo_chat_helpers import join_without_page

REMARK = "Kho bạc: đề nghị giảm số nội dung chấm điểm"
STEERING = ("xong", "Dạ xong hết rồi ạ", "nhầm", "à nhầm", "bế mạc", "CHỐT 2", "ok", "đồng ý")
CONTENTS = [f"Nội dung {number} là " + "thi đua " * 25 + "thật tốt" for number in range(1, 13)]


async def ask_for_remark(stage):
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    await hall.phone.tap_data("rollcall.notes:1")
    return hall.phone


def list_remarks(stage):
    return stage.rows(Meeting)[0].discussion


def list_contents(stage):
    [card] = [card for card in stage.rows(Card) if "agreement" in card.kept]
    return [text for text, _, _ in card.kept["agreement"]["contents"]]


def cut_in_two(text):
    cut = text.rindex(" ", 0, 2000)
    return text[:cut], text[cut + 1 :]


async def test_a_remark_returns_to_the_chairs_step(stage):
    head = await ask_for_remark(stage)
    await head.send(REMARK)

    assert "Đã ghi vào biên bản" in head.card
    assert stage.rows(Card, chat_id=head.user_id)[0].route.startswith("chair.show")

    await head.send("Hải quan phát biểu sau")
    assert list_remarks(stage) == [REMARK]


async def test_a_word_for_the_bot_is_no_remark(stage):
    head = await ask_for_remark(stage)
    for word in STEERING:
        await head.tap_data("rollcall.notes:1")
        await head.send(word)
        assert list_remarks(stage) == [], word

    await head.tap_data("rollcall.notes:1")
    await head.send("xong")
    assert "Chưa lưu “xong”" in head.card
    assert stage.rows(Card, chat_id=head.user_id)[0].route.startswith("chair.show")

    await head.tap_data("rollcall.notes:1")
    await head.send("Kho bạc đã làm xong, số liệu cũ bị nhầm")
    assert list_remarks(stage) == ["Kho bạc đã làm xong, số liệu cũ bị nhầm"]


async def test_the_pieces_of_a_pasted_remark_are_one_remark(stage):
    head = await ask_for_remark(stage)
    speech = ", ".join(CONTENTS).lower()
    for piece in cut_in_two(speech):
        await head.send(piece)
    assert list_remarks(stage) == []

    await head.send("lưu")

    assert list_remarks(stage) == [speech]
    assert stage.rows(Card, chat_id=head.user_id)[0].route.startswith("chair.show")


@pytest.fixture
async def drafter(stage):
    [head] = await join_without_page(stage, "Cục Thuế")
    await head.send("giao ước")
    await head.choose("Soạn giao ước")
    return head


async def test_the_agreement_takes_a_further_text_only_when_asked(stage, drafter):
    await drafter.send("1. Thu đủ ngân sách\n2. Giữ vững kỷ cương")
    await drafter.send("bỏ dòng 1 và 2")
    assert list_contents(stage) == ["Thu đủ ngân sách", "Giữ vững kỷ cương"]

    await drafter.choose("Thêm nội dung")
    await drafter.send("nhầm")
    await drafter.choose("Thêm nội dung")
    await drafter.send("Trồng thêm cây xanh")

    assert list_contents(stage) == ["Thu đủ ngân sách", "Giữ vững kỷ cương", "Trồng thêm cây xanh"]


async def test_the_pieces_of_a_pasted_agreement_are_one_text(stage, drafter):
    for piece in cut_in_two("\n".join(CONTENTS)):
        await drafter.send(piece)
    await drafter.send("lưu")

    assert list_contents(stage) == CONTENTS
