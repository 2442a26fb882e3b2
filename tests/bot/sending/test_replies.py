"""A reply to a text stays as it was written, like any other message in a chat."""

import pytest

from models.people.outbox import invalidate_screens
from models.people.tables import Account
from models.shared.topic_names import make_person_topic

REMINDER = "10h thứ sáu nhắc tôi xin chữ ký"


async def restart(stage):
    await stage.restart()
    stage.app.use_telegram(stage.app.ways.telegram)
    await stage.later(seconds=5)


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "text",
    [
        pytest.param(REMINDER, marks=pytest.mark.in_ci),
        "bao giờ hết hạn nộp",
        "ai chưa nộp? bao giờ hết hạn nộp?",
        "nộp muộn bị trừ bao nhiêu điểm",
        "làm sao để gửi minh chứng",
        "kiểm phiếu",
    ],
)
async def test_a_reply_outlasts_a_restart_a_night_and_a_change_elsewhere(stage, text):
    stage.open_period()
    head = await stage.head()
    await head.send(text)
    written = (head.card, head.buttons)

    await restart(stage)
    assert (head.card, head.buttons) == written

    await stage.later(days=1)
    assert (head.card, head.buttons) == written

    [account] = stage.rows(Account, user_id=head.user_id)
    stage.do(lambda session: invalidate_screens(session, make_person_topic(account.person_id)))
    await stage.later(seconds=5)
    assert (head.card, head.buttons) == written


async def test_a_reminder_can_be_cancelled_from_its_receipt_on_the_next_day(stage):
    member = await stage.joins("Kho bạc")
    await member.send(REMINDER)
    await stage.later(days=1)

    await member.tap("Hủy")

    assert "Đã hủy" in member.card


@pytest.mark.parametrize("text", ["cảm ơn", "xyzzy", REMINDER])
@pytest.mark.parametrize("screen", ["/start", "/chamdiem"])
async def test_a_restart_keeps_a_reply_that_stands_above_a_screen(stage, screen, text):
    stage.open_period()
    member = await stage.joins("Kho bạc")
    await member.send(screen)
    await member.send(text)
    written = (member.card, member.buttons)

    await restart(stage)

    assert (member.card, member.buttons) == written
