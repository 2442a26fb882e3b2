"""“Connected” expires when messages go out and none comes back; operator and head are told."""

from datetime import timedelta
from functools import partial

import httpx
import pytest

from bot.config import Config
from bot.notifications.mail import Mail, MailServer
from bot.playground import mail_server
from bot.serving.monitor import monitor_app
from bot.serving.serve import schedule_silence_alarm
from bot.zalo.quota import Quota
from models.people.actions.channels.zalo_plan import WARN_FROM
from models.people.outbox import enqueue_letters
from models.people.tables import Account, AddressKind, AddressProblem, NotificationAddress
from models.reminders.actions.notifications import GATHERED
from models.shared.channel_status import load_proof, record_traffic
from models.shared.messaging_tables import Letter
from tests.admin.clerk import Clerk, served
from tests.notifications.mail_helpers import opens_a_period
from tests.zalo.platforms import TOKEN, Chat
from tests.zalo.zalo_chat_helpers import notified, start

pytestmark = pytest.mark.telegram
OPERATOR, HEAD = "it@tinh.gov.vn", "head@tinh.gov.vn"
REFUSED = "không cho bot trả lời"
SETTINGS = {"zalo_bot_token": TOKEN, "telegram_token": "1:a", "push_contact": OPERATOR}


def read_proof(stage, channel):
    return stage.do(lambda session: load_proof(session, channel))


def send_on(stage, channel, days):
    for day in days:
        now = stage.clock() + timedelta(days=day)
        stage.do(partial(record_traffic, channel=channel, direction="sent_at", now=now))


@pytest.mark.parametrize(
    ("channel", "days", "is_connected"),
    [
        ("zalo-bot", (0, 1, 3, 5, 8), False),
        ("push", (0, 1, 30, 60, 90), False),
        ("zalo-bot", (0, 1, 2, 3, 4, 5, 6, 7), True),  # not yet a week since the first
        ("zalo-bot", (0, 1, 1.1, 1.2, 30, 60), True),  # too few days to expect an answer
        ("mail", range(30), True),
    ],
)
def test_a_channel_expires_after_four_unanswered_days_over_a_week(
    flat, channel, days, is_connected
):
    hear = partial(record_traffic, channel=channel, direction="heard_at")
    flat.do(partial(hear, now=flat.clock()))
    send_on(flat, channel, days)

    assert read_proof(flat, channel).is_connected is is_connected

    flat.do(partial(hear, now=flat.clock() + timedelta(days=100)))

    assert read_proof(flat, channel).is_connected


async def add_mail(stage, port, person_id):
    """Set up mail beside Zalo, and give the head an address that has never been used."""
    mail = Mail(MailServer("127.0.0.1", port, "thidua@tinh.gov.vn", "", "", "none"))
    mail.pause = 0.0
    stage.notifiers[AddressKind.MAIL] = mail
    await stage.restart()
    bell = NotificationAddress(person_id=person_id, kind=AddressKind.MAIL, address=HEAD)
    stage.do(lambda session: session.add(bell))


async def remind_in_vain(stage, person_id):
    """Send somebody a message every third day, for ten days."""
    for day in range(4):
        await stage.later(days=3)
        await stage.later(minutes=1)
        letter = {"kind": "new-way", "key": f"{stage.clock()}", "people": [person_id], "chat": day}
        stage.do(partial(enqueue_letters, now=stage.clock(), **letter))
        await stage.settle()
        await stage.later(seconds=GATHERED.seconds)


async def warn(stage):
    await schedule_silence_alarm(stage.app, Config(_env_file=None, **SETTINGS)).warn()
    await stage.settle()
    await stage.later(seconds=GATHERED.seconds)


async def test_when_zalo_falls_silent_only_the_operator_hears_of_it(either_stage, tmp_path):
    stage, server = either_stage, mail_server.LocalMailServer(either_stage.clock)
    chat = await (await start(stage)).join("Cục Thuế")
    head = stage.rows(Account)[0].person_id
    await remind_in_vain(stage, head)
    async with server.listen() as port:
        await add_mail(stage, port, head)
        await warn(stage)
        await stage.later(hours=1)
        await warn(stage)

    (to_operator,) = server.arrivals.list_messages(OPERATOR)
    assert "Bot Zalo" in to_operator.text
    assert "12/11/2026" in to_operator.text
    assert stage.rows(Letter, kind="channel-silent") == []

    config = Config(_env_file=None, **SETTINGS).resolve_paths(tmp_path)
    monitor = httpx.AsyncClient(transport=httpx.ASGITransport(monitor_app(stage.app, config)))
    async with monitor, served(stage, tmp_path, **SETTINGS) as url:
        admin = await Clerk(stage, url).sign_in()

        assert "Bot Zalo: đã gửi tin từ ngày 12/11/2026" in admin.words
        assert "channels_silent 1\n" in (await monitor.get("http://here/metrics")).text

        await admin.open("/cai-dat/zalo-bot")

        assert "Không có tin về" in admin.words
        assert "kiểm tra kết nối" in admin.words

        await chat.send("kiểm tra kết nối")
        await admin.open("/cai-dat/zalo-bot")

        assert "Đã thông hai chiều" in admin.words
        assert "channels_silent 0\n" in (await monitor.get("http://here/metrics")).text


@pytest.mark.parametrize("is_member", [False, True])
async def test_a_refused_reply_is_told_to_head_and_operator_once_a_day(stage, tmp_path, is_member):
    zalo, server = await start(stage), mail_server.LocalMailServer(stage.clock)
    await zalo.join("Cục Thuế")
    lan = await zalo.join("Kho bạc") if is_member else Chat(zalo, "lan")
    await lan.send("menu")

    assert stage.rows(Letter, kind="channel-silent") == []

    async with server.listen() as port:
        await add_mail(stage, port, stage.rows(Account)[0].person_id)
        for _ in range(2):
            await stage.later(minutes=61)
            event = lan.write("menu")
            zalo.platform.inactive.add(lan.address)
            await lan.deliver(event)
            await notified(stage)
            await warn(stage)
    async with served(stage, tmp_path, **SETTINGS) as url:
        admin = await Clerk(stage, url).sign_in()

    (to_head,), (to_operator,) = (
        server.arrivals.list_messages(HEAD),
        server.arrivals.list_messages(OPERATOR),
    )
    assert REFUSED in to_operator.text
    assert REFUSED in admin.words
    assert REFUSED in to_head.text


async def test_a_refused_reminder_alarms_nobody(stage):
    chat = await (await start(stage)).join("Kho bạc")
    await stage.head()
    chat.platform.inactive.add(chat.address)
    await opens_a_period(stage)

    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.CLOSED
    assert stage.rows(Letter, kind="channel-silent") == []


@pytest.mark.parametrize(("monthly", "warnings"), [(3000, 1), (20_000, 0)], ids=["free", "paid"])
async def test_the_head_is_warned_once_near_the_plans_people(either_stage, monthly, warnings):
    stage, stage.quota = either_stage, Quota(monthly)
    zalo = await start(stage)
    head = await zalo.accept_invitation(stage.code_for("Cục Thuế"), "head")
    for stranger in (*range(WARN_FROM - 2), 0):
        await Chat(zalo, f"stranger {stranger}").send("chào")

    assert stage.rows(Letter, kind="channel-silent") == []

    await Chat(zalo, "the 45th").send("chào")

    assert len(stage.rows(Letter, kind="channel-silent")) == warnings

    await stage.later(days=1)
    await Chat(zalo, "the 46th").send("chào")
    await notified(stage)

    assert sum("sắp hết chỗ" in text for text in head.received) == warnings


async def test_the_operators_mail_is_tried_again_until_it_has_left(stage):
    server = mail_server.LocalMailServer(stage.clock)
    send_on(stage, "zalo-bot", (-9, -6, -3, 0))
    async with server.listen() as port:
        await add_mail(stage, port, 1)
    await warn(stage)

    assert not read_proof(stage, "zalo-bot").is_operator_warned

    async with server.listen(port):
        await warn(stage)

    assert len(server.arrivals.list_messages(OPERATOR)) == 1
