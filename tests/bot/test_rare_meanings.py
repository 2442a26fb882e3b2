"""Messages that take a rare way through reading and routing."""

from dataclasses import replace

import pytest

from bot.turns.zalo_chat.option_keys import Option
from bot.turns.zalo_chat.stored_prompt import Prompt
from models.reminders.requested import OWN_REMINDER
from models.shared.messaging_tables import Card, Letter, LetterState
from tests.bot.test_quotes import FORWARDED, send_as
from tests.zalo.zalo_chat_helpers import reminded

pytestmark = pytest.mark.telegram


async def test_a_members_command_with_an_invitation_code_presents_that_code(stage):
    member = await stage.joins("Kho bạc")

    await member.send(f"/thamgia {stage.code_for('Hải quan')}")

    assert "Hải quan" in member.card


async def test_a_forwarded_yes_presses_no_button_that_acts(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    stage.open_period()
    await head.send("/chamdiem")
    await head.send("sửa mục I.1.1 thành 98%")

    await send_as(head, "message", "đúng", **FORWARDED)
    assert "chuyển tiếp" in head.card

    await head.send("đúng")
    assert "✓ I.1.1" in head.card


async def test_a_reminder_is_cancelled_from_a_receipt_that_is_no_longer_the_card(stage):
    member = await stage.joins("Kho bạc")
    await member.send("10h thứ sáu nhắc tôi xin chữ ký")
    cancel = member.data("Hủy")
    await member.send("/start")

    await member.tap_data(cancel)

    assert "Đã hủy" in member.card
    assert not stage.rows(Letter, kind=OWN_REMINDER, state=LetterState.WAITING)


async def test_a_held_letter_for_what_zalo_cannot_carry_refers_to_the_page(stage):
    chat = await reminded(stage)
    [card] = (card for card in stage.rows(Card) if "zalo" in card.screen)

    def offer_download(session):
        held = session.get_one(Card, card.chat_id)
        options = {"B": Option("record.take:1:2026", "Tải nhật ký")}
        held.screen = replace(Prompt.from_stored(held.screen), options=options).store_in(
            held.screen
        )

    stage.do(offer_download)
    reply = await chat.send("B")

    assert "Tải nhật ký" in reply
    assert "http" in reply
