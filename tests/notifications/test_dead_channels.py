"""Who is told of a channel that is down, and how often."""

import asyncio
import json
from datetime import timedelta

import pytest
from telegram.error import NetworkError

from bot.config import Config
from bot.jobs.presence import ABSENT_AFTER
from bot.jobs.silent_channels import LASTING
from bot.notifications.channel_traffic import CallLog
from bot.notifications.mail import Mail, MailServer
from bot.playground.mail_server import LocalMailServer
from bot.sending.channel import ChatUnreachable, NotConfigured
from bot.serving.serve import schedule_silence_alarm
from bot.settings.stored_settings import locate_group
from bot.telegram.error_reports import note_answer
from bot.telegram.receiver import Poller
from models.people.tables import AddressKind, NotificationAddress
from models.shared.channel_status import TrafficProof
from models.shared.messaging_tables import NOT_NOTIFIED, Letter
from tests.bot.sending.letters_helpers import person_of
from tests.kills.absence_helpers import HOUR, MINUTE, TelegramLine, ZaloLine, run_for
from tests.notifications.mail_helpers import opens_a_period
from tests.notifications.notifications_helpers import Ringer
from tests.reminders.passing_on_helpers import moves_to_the_page, passed_on
from tests.voting.sessions import SessionDriver
from tests.zalo.platforms import TOKEN

OPERATOR = "it@tinh.gov.vn"
MEMBER = "Kho bạc"
UNITS = (MEMBER, "Cục Hải quan", "Cục Thống kê")


@pytest.fixture
async def server(stage):
    server = LocalMailServer(stage.clock)
    async with server.listen() as port:
        server.mail = Mail(MailServer("127.0.0.1", port, "bot@tinh.gov.vn", security="none"))
        yield server


async def run_alarm(stage, server):
    """Run both jobs of a new alarm, and return the operator's mails so far."""
    stage.app.notifiers = {**stage.app.notifiers, AddressKind.MAIL: server.mail}
    alarm = make_alarm(stage)
    await alarm.log_outages()
    await alarm.warn()
    return [mail.text for mail in server.arrivals.list_messages(OPERATOR)]


def make_alarm(stage):
    settings = {"zalo_bot_token": TOKEN, "telegram_token": "1:a", "push_contact": OPERATOR}
    return schedule_silence_alarm(stage.app, Config(_env_file=None, **settings))


@pytest.mark.parametrize(("kind", "channel"), [(TelegramLine, "telegram"), (ZaloLine, "zalo-bot")])
async def test_each_outage_is_logged_once_while_it_lasts(stage, caplog, kind, channel):
    line = await kind(stage).connect(MEMBER)
    alarm, counts = make_alarm(stage), []
    for fault in ("", "hangs", "hangs", "", "refuses"):
        line.fault = fault
        await run_for(stage, 2 * MINUTE)
        await alarm.log_outages()
        counts.append(caplog.text.count(f"channel={channel} is down"))

    assert counts == [0, 1, 1, 1, 2]


async def test_a_lasting_outage_is_mailed_once_a_day_also_across_restarts(stage, server):
    line = await ZaloLine(stage).connect(MEMBER)
    line.fault = "gateway"
    await run_for(stage, LASTING - MINUTE)
    assert await run_alarm(stage, server) == []

    await run_for(stage, MINUTE)
    [mail] = await run_alarm(stage, server)
    assert "Bot Zalo: mất kết nối từ 08:30" in mail
    assert "gateway: HTTP 200" in mail
    assert "kiểm tra đường mạng" in mail

    await stage.restart()
    await run_for(stage, 23 * HOUR)
    assert len(await run_alarm(stage, server)) == 1

    await run_for(stage, HOUR)
    assert len(await run_alarm(stage, server)) == 2

    await line.mend()
    await run_for(stage, 24 * HOUR)
    assert len(await run_alarm(stage, server)) == 2


async def test_the_mail_about_a_revoked_token_does_not_blame_the_network(stage, server):
    line = await ZaloLine(stage).connect(MEMBER)
    line.fault = "revoked"
    await run_for(stage, LASTING)

    [mail] = await run_alarm(stage, server)

    assert "vì token không còn hiệu lực" in mail
    assert "mạng" not in mail


@pytest.mark.parametrize(("status", "is_refused"), [(401, True), (409, False), (502, False)])
def test_telegram_refuses_a_token_only_by_its_401(status, is_refused):
    calls = CallLog()
    note_answer(calls, "getUpdates", status, b"{}")

    proof = TrafficProof(receive_failure=str(calls.failures["heard_at"]))

    assert proof.is_token_refused is is_refused


async def test_a_pc_that_was_switched_off_raises_no_alarm(stage, server, caplog):
    line = await TelegramLine(stage).connect(MEMBER)
    stage.clock.advance(timedelta(days=3))
    line.fault = "refuses"  # the network comes up after the program
    await stage.restart()
    await run_for(stage, MINUTE)

    assert await run_alarm(stage, server) == []
    assert "is down" not in caplog.text

    await run_for(stage, LASTING)

    assert len(await run_alarm(stage, server)) == 1


async def test_a_pc_that_is_just_waking_up_logs_no_outage(stage, caplog, monkeypatch):
    await TelegramLine(stage).connect(MEMBER)
    await run_for(stage, MINUTE)
    alarm, presence = make_alarm(stage), stage.app.presence
    store, looks = presence._store, []

    async def store_and_look(channel, **options):
        await store(channel, **options)
        looks.append(await alarm.log_outages())

    monkeypatch.setattr(presence, "_store", store_and_look)
    presence.absent_after = ABSENT_AFTER
    stage.clock.advance(timedelta(days=1))
    await presence.record_heartbeat()

    assert looks
    assert "is down" not in caplog.text


async def test_a_stored_token_that_was_refused_at_the_start_is_still_watched(
    stage, tmp_path, caplog
):
    await TelegramLine(stage).connect(MEMBER)
    stored = locate_group(tmp_path, "telegram")
    stored.parent.mkdir()
    stored.write_text(json.dumps({"telegram_token": stage.bot.token}))
    config = Config(_env_file=None, keys_dir=tmp_path).with_stored()
    stage.probes.clear()
    await stage.restart()
    alarm = schedule_silence_alarm(stage.app, config.with_values({"telegram_token": ""}))

    await run_for(stage, 2 * MINUTE)
    await alarm.log_outages()

    assert "channel=telegram is down" in caplog.text


async def test_the_first_of_a_row_of_failed_polls_is_logged(caplog, monkeypatch):
    monkeypatch.setattr("bot.telegram.receiver.FIRST_PAUSE", 0.001)
    outcomes = [NetworkError("cut")] * 3 + [None] + [NetworkError("cut")] * 3

    class Line:
        async def get_updates(self, **_):
            if not outcomes:
                raise asyncio.CancelledError
            if error := outcomes.pop(0):
                raise error
            return []

    with pytest.raises(asyncio.CancelledError):
        await Poller(Line(), None, lambda: None).run()

    assert caplog.text.count("where=polling") == 2


async def open_period_with_failing_channel(stage, error):
    """Let three units depend on a channel that fails once it has told them of the period."""
    head = await stage.head()
    for number, unit in enumerate(UNITS):
        phone = await stage.joins(unit)
        person_id = person_of(stage, phone)
        address = NotificationAddress(person_id=person_id, kind=AddressKind.MAIL, address="a@b.vn")
        moves_to_the_page(stage, phone, number)
        stage.do(lambda session, address=address: session.add(address))
    SessionDriver(stage)  # the other units join in Telegram
    stage.notifiers = {AddressKind.MAIL: Ringer()}
    await stage.restart()
    await opens_a_period(stage)
    stage.notifiers[AddressKind.MAIL].errors = [error] * 10_000
    return head


async def pass_days(stage, days):
    for _ in range(days):
        await stage.later(days=1)
        await stage.later(seconds=30)


def list_requests(stage, head):
    """List the texts that have asked the head to remind any of the three units by hand."""
    hers = (letter for letter in passed_on(stage) if letter.person_id == person_of(stage, head))
    texts = (head.at(letter.message_id).data["text"] for letter in hers if letter.message_id)
    return [text for text in texts if any(unit in text for unit in UNITS)]


async def test_addresses_that_fail_together_make_one_request_to_the_head(either_stage):
    head = await open_period_with_failing_channel(either_stage, ChatUnreachable())

    await pass_days(either_stage, 9)

    [request] = list_requests(either_stage, head)
    assert all(unit in request for unit in UNITS)


async def test_the_head_is_asked_once_for_each_round_while_a_channel_is_down(stage):
    head = await open_period_with_failing_channel(stage, NotConfigured("the token is revoked"))
    await stage.later(hours=2)  # past the hour of the reminders

    await pass_days(stage, 14)

    failed = stage.rows(Letter, kind="remind", error=NOT_NOTIFIED)
    requests = list_requests(stage, head)
    assert len(requests) == len({letter.params["slot"] for letter in failed}) > 1
    assert all(unit in request for unit in UNITS for request in requests)
