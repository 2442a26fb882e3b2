"""The head finds the schedule from any reply about reminders, and is told its real dates."""

import pytest

from models.people.tables import Role
from tests.scoring.sheets.submission_helpers import presses
from tests.zalo.zalo_chat_helpers import start

PLAN = "reminders.plan:1"


@pytest.fixture
async def head(stage):
    """It is Monday 9 November, and the sheets are due on Saturday the 21st."""
    head = await stage.head()
    await stage.joins("Kho bạc")
    stage.open_period(days=12)
    await stage.later(seconds=5)
    await head.send("/language")
    await head.tap("English")
    await head.send("/start")
    return head


def list_routes(phone):
    return [phone.data(label) for label in phone.buttons]


@pytest.mark.parametrize(
    "text",
    [
        "/remind",
        "/reminders 8am",
        "change the reminder time to 8am",
        "đổi giờ nhắc sang 8 giờ",
        "remind the units 10 days and 2 days before the deadline",
        "remind me tomorrow to call Lan",
        "move the reminders to Monday and Thursday at 14:00",
        "quiet hours",
        "đừng nhắn tôi sau 22h",
    ],
)
async def test_a_reply_about_reminders_leads_to_the_schedule(head, text):
    await head.send(text)

    assert PLAN in list_routes(head)


async def test_the_request_for_an_exact_day_leads_to_the_schedule(head):
    await head.send("nhắc tôi trước 10 ngày")

    assert "I need an exact day" in head.card
    assert list_routes(head).count(PLAN) == 1


async def test_the_question_for_the_addressee_says_what_is_left_out(head):
    await head.send("move the reminders to Monday and Thursday at 14:00")

    assert "“Thursday” is left out." in head.card


async def test_the_receipt_of_a_reminder_leads_to_the_schedule(head):
    await head.send("/remind")
    await head.tap("Send the reminder")

    [receipt] = [post for post in head.from_bot if "Reminded" in post.data["text"]]
    assert PLAN in str(receipt.data["reply_markup"])


async def test_a_change_of_the_hour_is_not_taken_for_quiet_hours(head):
    await head.send("đổi giờ nhắc sang 8 giờ")

    assert "quiet" not in "\n".join([head.card, *head.buttons])


async def test_the_help_leads_a_member_to_her_card(stage):
    member = await stage.joins("Kho bạc")
    await member.send("/help")
    assert "/lichnhac" in member.card

    await member.send("/lichnhac")
    assert "Dự kiến họp ngày 15/01/2027" in member.card


@pytest.mark.in_ci
async def test_the_head_moves_days_and_hour_and_the_reminder_comes_then(stage, head):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    await head.send("/help")
    assert "/reminders" in head.card

    await head.send("/reminders")
    for label in ("Days and time", "Change the days"):
        await head.tap(label)
    await head.send("11, 10 and 2")
    assert "Next reminders: 09:00 Tue 10 Nov, 09:00 Wed 11 Nov, 09:00 Thu 19 Nov," in head.card

    await head.tap("Change the time")
    await head.send("3pm")
    assert "Next reminders: 15:00 Tue 10 Nov, 15:00 Wed 11 Nov, 15:00 Thu 19 Nov," in head.card
    assert "09:00" not in head.card

    await stage.later(hours=30, minutes=29)
    assert "Kính nhắc" not in "\n".join(officer.texts)
    await stage.later(minutes=1)
    assert "Kính nhắc" in officer.text


async def test_the_receipt_leaves_out_days_that_are_past_or_skipped(head):
    await head.send("/reminders")
    await head.tap("Skip, send or cancel")
    await head.tap("18 Nov")
    await head.tap("Skip this reminder")
    await presses(head, "ladders.after:1:sheet:0")
    await presses(head, "ladders.days:1:sheet")

    await head.send("20, 7, 3")

    assert "Next reminders: 09:00 Fri 13 Nov\n" in head.card


async def test_the_receipt_says_if_nothing_is_planned(head):
    await presses(head, "ladders.hour:1:ballot:8")

    assert "No reminder is planned by this schedule" in head.card


async def test_in_zalo_a_bare_number_is_the_hour(stage):
    chat = await (await start(stage)).join("Cục Thuế")
    stage.open_period(days=12)
    await stage.later(minutes=5)
    for text in ("/lichnhac", "đổi ngày, giờ nhắc", "đổi giờ nhắc", "8"):
        await chat.send(text)

    assert "Các lần nhắc tới: 08:00 thứ Sáu 13/11" in chat.last
