"""Letters of a person with Telegram and the page: one sounds, both can be read, none is doubled."""

import pytest

from bot.sending.channel import ChatUnreachable
from bot.sending.outbox import UNANSWERED
from models.people.tables import PAGE_NUMBERS, Account, AddressKind, NotificationAddress, Role
from models.shared.messaging_tables import Letter, LetterState, PageLetter, PendingNotification
from tests.bot.sending.letters_helpers import owe_all, person_of
from tests.notifications.notifications_helpers import Ringer
from tests.page.visitor import Visitor, served
from tests.people.ways_helpers import adds_telegram
from tests.reminders.reminding_helpers import DUE_IN, reminded, until
from tests.scoring.sheets.submission_helpers import submits


@pytest.fixture
async def both(stage):
    """A person's page, their Telegram, and their number."""
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Kho bạc")
        phone = await adds_telegram(stage, visitor)
        stage.open_period(DUE_IN)
        await stage.settle()
        yield visitor, phone, person_of(stage, phone)


def moved(phone):
    """How often they were told of another deadline."""
    return len([text for text in phone.texts if "hạn nộp" in text])


async def test_a_letter_sounds_in_telegram_and_stands_on_the_page(stage, both):
    visitor, phone, _person = both
    await visitor.look()

    assert len([text for text in phone.texts if "mở đợt tự chấm điểm" in text]) == 1
    assert len([text for text in visitor.letters if "mở đợt tự chấm điểm" in text]) == 1
    assert stage.rows(PendingNotification) == []


async def test_a_letter_that_is_tried_again_stands_there_once(stage, both):
    _visitor, _phone, person = both
    stage.world.faults.order({"method": "sendMessage", "times": 2, "error_code": 502})
    owe_all(stage, [person], "one")
    await stage.settle()
    await stage.later(minutes=1)
    await stage.later(minutes=1)
    letters = stage.rows(Letter, kind="moved")

    assert [letter.state for letter in letters] == [LetterState.SENT]
    assert len(stage.rows(PageLetter, letter_id=letters[0].id)) == 1


async def test_a_person_who_blocked_the_bot_gets_the_letter_on_the_page_and_is_notified(
    stage, both
):
    _visitor, phone, person = both
    stage.notifiers = {AddressKind.MAIL: Ringer()}
    await stage.restart()
    stage.do(
        lambda session: session.add(
            NotificationAddress(person_id=person, kind=AddressKind.MAIL, address="a")
        )
    )
    real = stage.app.ways.telegram.send

    async def gone(chat, *shown, **more):
        if chat == phone.user_id:
            raise ChatUnreachable
        return await real(chat, *shown, **more)

    stage.app.ways.telegram.send = gone
    owe_all(stage, [person], "one")
    await stage.settle()
    [letter] = stage.rows(Letter, kind="moved")

    assert letter.state is LetterState.SENT
    assert letter.chat_id >= PAGE_NUMBERS
    assert stage.rows(PendingNotification)[0].letters == [letter.id]


async def test_notifications_are_sent_while_telegram_is_unavailable(stage, both):
    _visitor, phone, person = both
    mail = Ringer()
    stage.notifiers = {AddressKind.MAIL: mail}
    await stage.restart()
    stage.do(
        lambda session: session.add(
            NotificationAddress(person_id=person, kind=AddressKind.MAIL, address="a")
        )
    )
    stage.world.faults.order({"method": "sendMessage", "times": 8, "error_code": 502})
    owe_all(stage, [person], "one")
    await stage.settle()
    for _ in range(UNANSWERED):
        assert mail.arrived == []

        await stage.later(minutes=1)
    for _ in range(5):
        await stage.later(minutes=5)

    assert len(mail.arrived) == 1
    assert moved(phone) == 1


async def test_the_account_that_was_used_last_is_written_to(stage, both):
    _visitor, phone, person = both
    other = stage.stranger("Điện thoại mới")
    stage.do(lambda session: session.add(Account(person_id=person, user_id=other.user_id)))
    await stage.later(minutes=1)
    await other.send("/start")
    owe_all(stage, [person], "one")
    await stage.settle()

    assert [moved(other), moved(phone)] == [1, 0]

    await stage.later(minutes=1)
    await phone.send("/start")
    owe_all(stage, [person], "two")
    await stage.settle()

    assert [moved(other), moved(phone)] == [1, 1]


async def test_a_finished_duty_is_marked_in_both_channels(stage, both):
    visitor, phone, _person = both
    await until(stage, 20, 9)
    await visitor.look()
    [told] = reminded(phone)

    assert "✅" not in told
    assert "✅" not in visitor.letters[-1]

    await submits(stage, "Kho bạc", Role.OFFICER)
    await visitor.look()

    for read in (phone.texts, visitor.letters):
        assert len([text for text in read if "✅ Đã xong: Bảng tự chấm điểm" in text]) == 1
