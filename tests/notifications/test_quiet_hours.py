"""Quiet hours hold back what rings. The page shows a letter at once, and nothing comes twice."""

from random import Random

import pytest

from models.admin.actions.broadcasts import send_notice
from models.people.actions.signing_in.logins import ensure_page_account
from models.people.tables import AddressKind
from models.shared.dates import ZONE
from models.shared.messaging_tables import Letter, PageLetter
from tests.bot.sending.letters_helpers import person_of
from tests.notifications.notifications_helpers import with_bells
from tests.scoring.way import PeriodDriver
from tests.voting.preparing.agenda_helpers import in_order
from tests.zalo.zalo_chat_helpers import notified, reminded

UNTIL_MIDNIGHT = {"hours": 15, "minutes": 30}


def list_page_reminders(stage):
    reminders = {letter.id for letter in stage.rows(Letter, kind="reminder")}
    return [row.screen["text"] for row in stage.rows(PageLetter) if row.letter_id in reminders]


async def remind_at_midnight(stage):
    head = await stage.head()
    await stage.later(**UNTIL_MIDNIGHT)
    await head.send("/remind")
    await head.tap("Gửi lời nhắc")
    await notified(stage)


async def join_telegram_and_page(stage):
    phone = await stage.joins("Kho bạc")
    person = person_of(stage, phone)
    rng = Random(1)  # noqa: S311 - seeded
    stage.do(lambda session: ensure_page_account(session, person, stage.clock(), rng))
    period = PeriodDriver(stage)
    await notified(stage)
    return phone, period


async def assert_only_ringing_waits(stage, count_rings):
    before = count_rings()
    await remind_at_midnight(stage)
    assert (len(list_page_reminders(stage)), count_rings()) == (1, before)

    await stage.restart()
    await stage.later(hours=7)
    await notified(stage)
    assert (len(list_page_reminders(stage)), count_rings()) == (1, before + 1)


async def test_telegram_waits_for_the_morning_and_the_page_does_not(either_stage):
    phone, _ = await join_telegram_and_page(either_stage)
    await assert_only_ringing_waits(either_stage, lambda: len(phone.texts))


async def test_zalo_waits_for_the_morning_and_the_page_does_not(stage):
    chat = await reminded(stage)
    await assert_only_ringing_waits(stage, lambda: len(chat.received))


@pytest.mark.before_release
async def test_mail_waits_for_the_morning_and_the_page_does_not(stage):
    await with_bells(stage, AddressKind.MAIL)
    await assert_only_ringing_waits(stage, lambda: len(stage.notifiers[AddressKind.MAIL].arrived))


async def test_a_reminder_that_is_heeded_at_night_says_so_and_never_rings(stage):
    _, period = await join_telegram_and_page(stage)
    await remind_at_midnight(stage)
    period.submit_all(in_order(8))
    await notified(stage)
    [shown] = list_page_reminders(stage)
    assert "✅" in shown

    await stage.later(hours=7)
    assert {letter.sent_at for letter in stage.rows(Letter, kind="reminder")} == {None}


async def test_a_letter_that_is_queued_for_the_morning_is_on_the_page_at_once(stage):
    phone, _ = await join_telegram_and_page(stage)
    await stage.later(**UNTIL_MIDNIGHT)
    text = "Đề nghị các đơn vị nộp đúng hạn."
    stage.do(lambda session: send_notice(session, 1, text, text, stage.clock()))
    await notified(stage)

    assert text in stage.rows(PageLetter)[-1].screen["text"]
    assert text not in phone.text


@pytest.mark.before_release
@pytest.mark.parametrize("text", ["23h nhắc tôi in bảng", "23h nhắc tôi"])
async def test_her_own_reminder_is_on_the_page_at_the_hour_that_she_named(stage, text):
    phone, _ = await join_telegram_and_page(stage)
    await phone.send(text)

    await assert_on_page_at_eleven(stage)


@pytest.mark.before_release
async def test_a_reminder_for_units_is_on_the_page_at_the_hour_that_the_head_named(stage):
    await join_telegram_and_page(stage)
    head = await stage.head()
    await head.send("23h nhắc ai chưa nộp")
    await head.tap(head.buttons[0])

    await assert_on_page_at_eleven(stage)


async def assert_on_page_at_eleven(stage):
    shortly_before = stage.clock().astimezone(ZONE).replace(hour=22, minute=50)
    await stage.later(seconds=(shortly_before - stage.clock()).total_seconds())
    before = len(stage.rows(PageLetter))

    await stage.later(minutes=10)
    await notified(stage)
    assert len(stage.rows(PageLetter)) == before + 1
