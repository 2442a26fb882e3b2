"""A text that comes twice stores nothing new, and counts if it is then sent once more."""

import re

import pytest

from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.tables import Motion
from tests.scoring.sheets.parts_helpers import UNIT, adopt_free_table, at_first_part, read_answers
from tests.scoring.sheets.sheet_helpers import at_item
from tests.voting.room import Room
from tests.zalo.zalo_chat_helpers import join_without_page, notified

TWICE = "Tin này đến hai lần"
READ = 5


async def write(stage, chat, text, seconds=READ):
    """Send a text some seconds after the last reply."""
    await stage.later(seconds=seconds)
    return await chat.send(text)


async def at_free_item(stage, channel):
    """Return a chat at the first of four scored items, and a function for its last message."""
    adopt_free_table(stage, [4])
    if channel == "telegram":
        phone = await at_item(stage, 1)
        stage.mind_reading()
        return phone, lambda: phone.card

    (chat,) = await join_without_page(stage, UNIT)
    stage.open_period()
    await notified(stage)
    await chat.send("chấm")
    stage.mind_reading()
    return chat, lambda: chat.last


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
async def test_an_answer_that_comes_again_before_the_next_question_is_read_is_a_double(
    stage, channel
):
    chat, read_reply = await at_free_item(stage, channel)
    await write(stage, chat, "7")

    for answered, seconds in enumerate((0, 1, 2), 1):
        await write(stage, chat, "7", seconds)

        assert len(read_answers(stage)) == answered
        assert TWICE in read_reply()
        assert f"P1.{answered}: 7/10" in read_reply()
        assert f"Nội dung thi đua {answered + 1}" in read_reply()

        await write(stage, chat, "7")

        assert len(read_answers(stage)) == answered + 1


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
async def test_an_equal_answer_to_the_next_item_counts_at_once(stage, channel):
    chat, _ = await at_free_item(stage, channel)
    for seconds in (5, 4, 60, 90):
        await write(stage, chat, "7", seconds)

    assert list(read_answers(stage)) == ["P1.1", "P1.2", "P1.3", "P1.4"]


async def test_an_answer_that_comes_again_while_zalo_holds_back_the_reply_is_a_double(stage):
    chat, _ = await at_free_item(stage, "zalo")
    chat.platform.busy = 100
    await write(stage, chat, "7")
    await write(stage, chat, "7", seconds=30)

    assert list(read_answers(stage)) == ["P1.1"]


async def test_a_doubled_letter_is_not_the_answer_to_the_next_item(stage):
    (chat,) = await join_without_page(stage, UNIT)
    stage.open_period()
    await notified(stage)
    await chat.send("chấm")
    await chat.send("I.2.3=1")
    await chat.send("I.4.1")
    stage.mind_reading()
    await write(stage, chat, "A")
    once = read_answers(stage)

    assert TWICE in await write(stage, chat, "A", seconds=1)
    assert read_answers(stage) == once

    await write(stage, chat, "A")

    assert len(read_answers(stage)) == len(once) + 1

    await write(stage, chat, "A")

    assert len(read_answers(stage)) == len(once) + 2


@pytest.mark.parametrize("seconds", [1, 5, 60])
async def test_a_doubled_all_met_confirms_one_part(stage, seconds):
    adopt_free_table(stage, [4, 2])
    phone = await at_first_part(stage)
    stage.mind_reading()
    await write(stage, phone, "đạt hết")
    await write(stage, phone, "Đạt hết", seconds)

    assert len(read_answers(stage)) == 4
    assert TWICE in phone.card

    await write(stage, phone, "đạt hết")

    assert len(read_answers(stage)) == 6


async def test_the_number_that_opens_an_item_in_telegram_is_not_its_points(stage):
    adopt_free_table(stage, [4, 2])
    phone = await at_first_part(stage)
    stage.mind_reading()
    await write(stage, phone, "4")
    await write(stage, phone, "4")

    assert read_answers(stage) == {}

    await write(stage, phone, "4")

    assert list(read_answers(stage)) == ["P1.4"]


def count_nominees(stage):
    [election] = stage.rows(Motion)
    return len(list_unit_ids_on_ballot(election))


@pytest.mark.parametrize("lists_all", [False, True])
async def test_a_doubled_label_does_not_withdraw_a_nominee(stage, lists_all):
    (chair,) = await join_without_page(stage, "Cục Thuế")
    Room(stage)
    await notified(stage)
    await chair.send("menu")
    await chair.choose("Điều hành")
    if lists_all:
        await chair.choose("Thống kê")
        await chair.choose("Thêm, đổi đơn vị")
    label = re.search(r"^\w+\. (.*Kho bạc.*)", chair.last, re.MULTILINE)[1]
    stage.mind_reading()
    await write(stage, chair, label)

    assert TWICE in await write(stage, chair, label)
    assert count_nominees(stage) == 1 + lists_all

    await write(stage, chair, label)

    assert count_nominees(stage) == lists_all


async def test_after_a_hesitation_the_verb_brings_its_read_back_once(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    await stage.joins(UNIT)
    stage.mind_reading()
    await write(stage, head, "lấy ý kiến việc góp quỹ cụm 2 triệu")
    await write(stage, head, "khoan, để tôi xem lại đã")
    read_back = await write(stage, head, "mở")

    assert "Góp quỹ cụm 2 triệu" in read_back
    assert stage.rows(Motion) == []

    await write(stage, head, "mở")

    assert [motion.title for motion in stage.rows(Motion)] == ["Góp quỹ cụm 2 triệu"]
