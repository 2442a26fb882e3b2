"""What the operator sets for bells: faults are named, and the doctor tries each of them."""

import httpx
import pytest

from bot.commands.doctor import check_notifiers, run_checks
from bot.config import ConfigError, load_config
from bot.playground.mail_server import LocalMailServer
from bot.playground.zalo.bot_platform import BotPlatform
from bot.playground.zalo.official_account import AccountPlatform
from bot.sending.channel import Notification
from bot.timing.clock import read_system_clock
from bot.wiring.notifiers import create_notifiers
from bot.zalo.access_tokens import OaApp
from bot.zalo.official_account import OfficialAccount
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind


@pytest.fixture
def env(monkeypatch, tmp_path, sqlite_url):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("DATABASE_URL", sqlite_url)
    return monkeypatch.setenv


def test_without_settings_there_are_no_notifiers(env, stage):
    assert create_notifiers(load_config(), stage.database, stage.clock) == {}


def test_every_fault_is_named_and_no_secret(env):
    env("SMTP_HOST", "mail")
    env("SMTP_PORT", "0")
    env("SMTP_PASSWORD", "mật khẩu")
    env("SMTP_SECURITY", "ssl")
    env("ZALO_OA_APP_ID", "413")
    env("ZALO_OA_SECRET", "x")
    with pytest.raises(ConfigError) as told:
        load_config()
    named = [line.partition(":")[0] for line in str(told.value).splitlines()]

    assert named == [
        "SMTP_PORT",
        "SMTP_SECURITY",
        "SMTP_PASSWORD",
        "SMTP_SENDER",
        "ZALO_OA_SECRET_KEY",
        "ZALO_OA_REFRESH_TOKEN",
    ]
    assert "mật khẩu" not in str(told.value)


@pytest.mark.parametrize("sender", ["Thi đua", "a@b.vn\nBcc: c@d.vn", "đạt@tinh.gov.vn", "a@b@c"])
def test_a_sender_is_one_address(env, sender):
    env("SMTP_HOST", "mail")
    env("SMTP_SENDER", sender)
    with pytest.raises(ConfigError, match="SMTP_SENDER"):
        load_config()


async def test_the_doctor_hands_in_no_mail_but_tries_to_log_in(env):
    server = LocalMailServer(read_system_clock, "thidua", "right")
    env("SMTP_HOST", "127.0.0.1")
    env("SMTP_SENDER", "Thi đua <thidua@tinh.gov.vn>")
    env("SMTP_SECURITY", "none")
    env("SMTP_USER", "thidua")
    async with server.listen() as port:
        env("SMTP_PORT", f"{port}")
        mail_findings = []
        for password in ("right", "wrong"):
            env("SMTP_PASSWORD", password)
            mail_findings += [finding for finding in await run_checks() if finding.what == "mail"]
        good, bad = mail_findings

    assert good.good
    assert not bad.good
    assert "SMTP_PASSWORD" in bad.said + bad.mend
    assert "wrong" not in str(bad)
    assert server.arrivals == []


async def test_the_doctor_tries_both_ways_of_zalo(stage):
    bots = BotPlatform(stage.clock, "1783:right")
    oa = AccountPlatform(stage.clock, "413", "secret", "key")
    tokens = oa.issue_first_refresh_token(), "refresh-lost"

    async def findings(token, refresh):
        app, wire = OaApp("413", "secret", "key", refresh), httpx.ASGITransport(oa.app)
        notifiers = {
            AddressKind.ZALO_BOT: ZaloBot(token, "http://bots", httpx.ASGITransport(bots.app)),
            AddressKind.ZALO_OA: OfficialAccount(
                app, stage.database, stage.clock, "http://oa", "http://oauth", wire
            ),
        }
        bell_findings = await check_notifiers(notifiers)
        for bell in notifiers.values():
            await bell.stop()
        return bell_findings

    good = await findings("1783:right", tokens[0])
    bad = await findings("1783:wrong", tokens[1])

    assert [finding.said for finding in good if finding.good] == ["bot.thidua", "Thi đua tỉnh"]
    assert not [finding for finding in bad if finding.good]
    assert "ZALO_BOT_TOKEN" in bad[0].said
    assert "allow the app again" in bad[1].said


async def test_mail_greets_by_a_name_and_takes_a_comma_in_the_senders(env, stage, monkeypatch):
    monkeypatch.setattr("socket.getfqdn", lambda: "server")
    monkeypatch.setattr("socket.gethostbyname", lambda _: "127.0.0.1")
    server = LocalMailServer(read_system_clock)
    env("SMTP_HOST", "127.0.0.1")
    env("SMTP_SENDER", "Ban Thi đua, Khen thưởng <thidua@tinh.gov.vn>")
    env("SMTP_SECURITY", "none")
    async with server.listen() as port:
        env("SMTP_PORT", f"{port}")
        mail = create_notifiers(load_config(), stage.database, stage.clock)[AddressKind.MAIL]
        await mail.notify(Notification("an@tinh.example", "Hạn nộp", "Hạn", "1", stage.clock()))

    assert [arrival.subject for arrival in server.arrivals] == ["Hạn nộp"]


@pytest.mark.parametrize(
    ("url", "contact", "chosen"),
    [
        ("https://thidua.tinh.gov.vn", "", ""),
        ("https://192.168.1.10", "", "a@tinh.gov.vn"),
        ("https://thidua.local", "", "a@tinh.gov.vn"),
        ("https://thidua.tinh.internal", "", "a@tinh.gov.vn"),
        ("https://thidua.home.arpa", "", "a@tinh.gov.vn"),
        ("https://192.168.1.10", "b@tinh.gov.vn", "b@tinh.gov.vn"),
    ],
)
def test_push_services_get_no_contact_at_a_local_host(env, url, contact, chosen):
    env("PUBLIC_URL", url)
    env("SMTP_HOST", "mail")
    env("SMTP_SENDER", "Thi đua <a@tinh.gov.vn>")
    env("PUSH_CONTACT", contact)

    assert load_config().choose_push_contact() == chosen
