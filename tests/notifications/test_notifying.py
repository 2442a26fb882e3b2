"""A ring that is owed is neither lost nor doubled: whoever dies, whoever refuses, at any moment."""

import asyncio
import re
from datetime import timedelta

import pytest
import yaml
from sqlalchemy.exc import OperationalError

from bot.database import Database
from bot.files.import_export import SAMPLES
from bot.notifications.queue import GIVE_UP_AFTER, HOLD, TRIES
from bot.notifications.sender import NotificationSender
from bot.sending.channel import (
    ChatUnreachable,
    ConversationClosed,
    NotConfigured,
    QuotaExhausted,
    RateLimited,
)
from handlers.reminders.notification_text import MAX_ALERT_LENGTH, sum_up_letters
from handlers.toolkit.i18n import LOCALES, translator
from handlers.toolkit.turn import Installation, Turn
from models.people import access
from models.people.actions.channels.notification_addresses import queue_test_message
from models.people.tables import (
    PAGE_NUMBERS,
    Account,
    AddressKind,
    AddressProblem,
    Cluster,
    NotificationAddress,
    Role,
)
from models.reminders.actions.notifications import GATHERED, enqueue_notifications
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter, PendingNotification
from tests.bot.sending.letters_helpers import owe_all, person_of
from tests.notifications.notifications_helpers import GATHERED_BY, Ringer, with_bells
from tests.reminders.passing_on_helpers import passed_on
from tests.reminders.reminding_helpers import until


class KilledError(BaseException):
    """The process is no more."""


async def hears(stage, person, key="one"):
    """A letter comes to their page, and what rings for it leaves."""
    owe_all(stage, [person], key)
    await stage.settle()
    await stage.later(**GATHERED_BY)


@pytest.mark.parametrize("step", range(1, 15))
async def test_a_kill_between_any_two_steps_loses_nothing(stage, step):
    person = await with_bells(stage, AddressKind.MAIL)
    bell = stage.notifiers[AddressKind.MAIL]
    steps, real, answered = [], stage.database.run, []

    def at_step():
        steps.append(1)
        if len(steps) == step:
            answered.append(len(bell.arrived))
            raise KilledError

    async def run(work):
        at_step()
        result = await real(work)
        at_step()
        return result

    owe_all(stage, [person], "one")
    stage.database.run = run
    try:
        await stage.app.letter_sender.send_due()
        stage.clock.advance(GATHERED)
        await stage.app.notification_sender.send_due()
    except KilledError:
        await stage.restart()
    await stage.later(minutes=1)
    await stage.later(seconds=HOLD.seconds)
    await stage.later(**GATHERED_BY)
    keys = {notification.key for notification in bell.arrived}

    assert len(keys) == 1
    assert len(bell.arrived) <= 1 + (answered == [1])
    assert answered, "there are more steps than are tried"


async def test_two_processes_send_one_notification(postgresql_stage):
    stage = postgresql_stage
    person = await with_bells(stage, AddressKind.MAIL)
    bell = stage.notifiers[AddressKind.MAIL]
    database = Database(stage.url)
    other = NotificationSender(
        database, stage.notifiers, stage.clock, stage.rng, "b" * 32, "", get_bot_name=str
    )
    [opened] = stage.rows(Letter, kind="opened", person_id=person)
    for _ in range(5):
        stage.do(
            lambda session: enqueue_notifications(
                session, {person: [opened.id]}, stage.clock(), urgent=()
            )
        )
        stage.clock.advance(timedelta(minutes=1))
        await asyncio.gather(stage.app.notification_sender.send_due(), other.send_due())
    database.close()

    assert len(bell.arrived) == len({notification.key for notification in bell.arrived}) == 5


async def test_letters_that_arrive_during_a_notification_cause_another(either_stage):
    stage = either_stage
    person = await with_bells(stage, AddressKind.MAIL)
    bell = stage.notifiers[AddressKind.MAIL]
    real, [opened] = bell.notify, stage.rows(Letter, kind="opened", person_id=person)

    async def slowly(sound):
        await real(sound)
        if len(bell.arrived) == 1:
            now = stage.clock()
            stage.do(
                lambda session: enqueue_notifications(
                    session, {person: [opened.id]}, now, urgent=()
                )
            )

    bell.notify = slowly
    await hears(stage, person)

    assert len(bell.arrived) == 1

    await stage.later(**GATHERED_BY)

    assert len(bell.arrived) == 2
    assert stage.rows(PendingNotification)[0].letters == []


@pytest.mark.parametrize(
    ("trouble", "kept"),
    [
        (ChatUnreachable(), AddressProblem.GONE),
        (ConversationClosed(), AddressProblem.CLOSED),
        (QuotaExhausted(), AddressProblem.SPENT),
        (NotConfigured("no such thing"), None),
    ],
)
async def test_the_next_address_is_used_when_one_fails(stage, trouble, kept):
    person = await with_bells(stage, AddressKind.MAIL, AddressKind.ZALO_BOT)
    mail, zalo = stage.notifiers.values()
    mail.errors = [trouble] * (TRIES if kept is None else 1)
    await hears(stage, person)
    await stage.later(minutes=5)
    await stage.later(minutes=5)
    await stage.later(minutes=5)

    assert (len(mail.arrived), len(zalo.arrived)) == (0, 1)
    assert stage.rows(NotificationAddress, kind=AddressKind.MAIL)[0].trouble == kept


async def test_a_failed_address_works_again_after_a_successful_test(stage):
    person = await with_bells(stage, AddressKind.MAIL)
    [mail] = stage.notifiers.values()
    mail.errors = [ChatUnreachable()]
    await hears(stage, person)

    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.GONE

    def tried(session):
        me = access.load_person_as_actor(session, person, get_local_date(stage.clock()))
        return queue_test_message(session, me, AddressKind.MAIL, stage.clock())

    assert stage.do(tried)

    await stage.settle()

    assert stage.rows(NotificationAddress)[0].trouble is None
    assert not stage.do(tried), "once a minute"


async def test_a_database_that_is_away_for_a_moment_doubles_nothing(stage):
    person = await with_bells(stage, AddressKind.MAIL)
    [mail] = stage.notifiers.values()
    real, failures = stage.database.run, [OperationalError("", {}, Exception())] * 2

    async def run(work):
        if mail.arrived and failures:
            raise failures.pop()
        return await real(work)

    stage.database.run = run
    await hears(stage, person)
    await stage.later(seconds=HOLD.seconds)

    assert failures == []
    assert len(mail.arrived) == 1


async def test_an_address_with_a_spent_quota_is_retried_the_next_day(stage):
    person = await with_bells(stage, AddressKind.ZALO_BOT)
    [zalo] = stage.notifiers.values()
    zalo.errors = [QuotaExhausted()]
    await hears(stage, person)

    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.SPENT

    await stage.later(days=1)
    await hears(stage, person, "two")

    assert len(zalo.arrived) == 1


async def test_an_address_that_fails_for_a_day_is_reported_to_the_head(stage):
    head = await stage.head()
    person = await with_bells(stage, AddressKind.MAIL)
    [mail] = stage.notifiers.values()
    await until(stage, 20, 8)
    await stage.later(**GATHERED_BY)  # the mail of an earlier reminder
    mail.errors = [RateLimited(60)] * 1000
    await until(stage, 20, 10)

    assert stage.rows(PendingNotification)[0].due_at
    [about_unjoined] = [letter for letter in passed_on(stage) if letter.sent_at]
    assert "Kho bạc" not in head.at(about_unjoined.message_id).data["text"]

    await stage.later(seconds=GIVE_UP_AFTER.total_seconds())
    await stage.later(minutes=2)  # its last attempt

    [about_mail] = [letter for letter in passed_on(stage) if letter.params.get("people")]
    assert about_mail.params["people"] == [person]
    assert "Kho bạc" in head.at(about_mail.message_id).data["text"]


async def test_a_person_without_the_page_gets_no_notification(stage):
    phone = await stage.joins("Kho bạc", Role.OFFICER)
    person = person_of(stage, phone)
    stage.open_period()
    stage.notifiers = {AddressKind.MAIL: Ringer()}
    await stage.restart()
    stage.do(
        lambda session: session.add(
            NotificationAddress(person_id=person, kind=AddressKind.MAIL, address="a")
        )
    )
    await hears(stage, person)

    assert stage.rows(PendingNotification) == []


async def test_an_address_of_a_switched_off_channel_does_not_count(stage):
    person = await with_bells(stage, AddressKind.MAIL)
    kept, stage.notifiers = stage.notifiers, {}
    await stage.restart()

    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.OFF

    await hears(stage, person)

    assert stage.rows(PendingNotification) == []

    stage.notifiers = kept
    await stage.restart()

    assert stage.rows(NotificationAddress)[0].trouble is None


@pytest.mark.parametrize("locale", LOCALES)
async def test_the_longest_names_fit_and_the_deadline_stays(stage, locale):
    names = [
        yaml.safe_load(path.read_text("utf-8"))["cluster"]["name"]
        for path in sorted((SAMPLES / "clusters").glob("*.yaml"))
    ]
    phone = await stage.joins("Kho bạc")
    stage.open_period()
    page = "https://thidua.sonoivu.thanhpho-rat-dai.gov.vn"
    for name in [*names, "Cụm thi đua " + "các cơ quan, đơn vị " * 9]:

        def said(session, name=name):
            session.get_one(Cluster, stage.period().cluster_id).name = name
            me = access.find_actor(session, phone.user_id, stage.clock().date())
            turn = Turn(session, stage.clock(), translator(locale), stage.rng, 0)
            turn = Turn(
                session,
                stage.clock(),
                turn.t,
                stage.rng,
                0,
                person=me,
                installation=Installation(page=page),
            )
            return sum_up_letters(turn, [("opened", {"period": 1})]).to_text(turn.t)

        subject, text = stage.do(said)

        assert len(subject) <= MAX_ALERT_LENGTH
        assert "23:59" in subject
        assert re.search(rf"{page}/s/sheet\.next:\d+$", text)
        assert text.startswith(name[:30])


async def test_a_letter_and_its_notification_are_stored_together(stage):
    person = await with_bells(stage, AddressKind.MAIL)
    owe_all(stage, [person], "one")
    await stage.settle()
    [letter] = stage.rows(Letter, kind="moved", person_id=person)

    assert stage.rows(PendingNotification)[0].letters == [letter.id]
    assert stage.rows(Account, person_id=person)[0].user_id >= PAGE_NUMBERS
