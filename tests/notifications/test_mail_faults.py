"""What a mail server's refusals mean, against aiosmtpd."""

import asyncio
import ssl
from datetime import UTC, datetime, timedelta

import pytest
from aiosmtpd.smtp import AuthResult

from bot.commands.status import write_status_lines
from bot.notifications.mail import LOGIN_PAUSE, Mail, MailServer
from bot.sending.channel import (
    ChannelUnavailable,
    ChatUnreachable,
    LoginRefused,
    NotConfigured,
    Notification,
    RateLimited,
)
from bot.storage.disk_space import Room
from handlers.toolkit.i18n import translator
from models.installation_status import load_overview
from models.people.queries.delivery_settings import is_reached
from models.people.refusals import NotAnAddress
from models.people.rules.email_addresses import read_address
from models.people.tables import AddressKind, NotificationAddress
from tests.bot.sending.letters_helpers import person_of
from tests.notifications.mail_helpers import opens_a_period
from tests.notifications.notifications_helpers import with_bells
from tests.notifications.smtp_helpers import Handler, Logins, mailing
from tests.reminders.passing_on_helpers import moves_to_the_page
from tests.reminders.reminding_helpers import until

ADDRESS = "user.unknown.sender@tinh.gov.vn"
SOUND = Notification(ADDRESS, "Nhắc", "Nhắc việc", "ring-1", datetime(2026, 11, 9, tzinfo=UTC))
FAULTS = (
    "550 relay not permitted",
    "554 5.7.1 <a@b.vn>: Relay access denied",
    "530 Authentication required",
    "504 5.5.2 <vm>: Helo command rejected: need fully-qualified hostname",
    "550 5.1.0 <thidua@tinh.gov.vn>: Sender address rejected: User unknown",
    "550 Sender verify failed: unknown user",
    "552 5.2.2 Mailbox full",
)


@pytest.mark.parametrize(
    ("reply", "trouble"),
    [
        *((reply, NotConfigured) for reply in FAULTS),
        ("450 4.1.1 User unknown, for now", RateLimited),
        (f"550 5.1.1 <{ADDRESS}>: Recipient address rejected: User unknown", ChatUnreachable),
        ("550 5.1.10 RESOLVER.ADR.RecipientNotFound", ChatUnreachable),
        ("550 No such user here", ChatUnreachable),
    ],
)
async def test_only_an_unknown_recipient_ends_an_address(reply, trouble):
    async with mailing(Handler(reply)) as mail:
        with pytest.raises(trouble) as raised:
            await mail.notify(SOUND)
    assert "@" not in str(raised.value)


@pytest.mark.parametrize(
    ("handler", "options", "named"),
    [
        (Handler("550 relay not permitted"), {}, "relaying"),
        (Handler("454 4.7.1 Relay access denied"), {}, "454 4.7.1"),
        (Handler(mail="553 5.7.1 Sender address rejected"), {}, "SMTP_SENDER"),
        (Handler(), {"auth_required": True}, "SMTP_USER"),
        (Handler(mail="530 Must issue a STARTTLS command first"), {}, "SMTP_SECURITY"),
        (Handler(), {"security": "starttls"}, "SMTP_SECURITY"),
    ],
)
async def test_the_check_finds_a_server_that_would_take_no_mail(handler, options, named):
    async with mailing(handler, **options) as mail:
        with pytest.raises(NotConfigured, match=named):
            await mail.check_connection()


@pytest.mark.parametrize(
    ("codes", "said"),
    [
        ("535 5.7.8", "the server does not know SMTP_USER with SMTP_PASSWORD"),
        ("535 5.7.139", "the server refuses the login of SMTP_USER"),
        ("550 5.7.30", "the server refuses the login of SMTP_USER"),
        ("534 5.7.9", "the server refuses the login of SMTP_USER"),
    ],
)
async def test_a_refused_login_blames_the_password_only_if_the_server_does(codes, said):
    def refuse(*_login):
        return AuthResult(success=False, handled=False, message=f"{codes} not for {ADDRESS}")

    async with mailing(Handler(), user="lan", authenticator=refuse, auth_require_tls=False) as mail:
        with pytest.raises(NotConfigured) as raised:
            await mail.check_connection()

    assert raised.value.words == f"{said} ({codes})"


@pytest.mark.parametrize(
    "options", [{}, {"auth_require_tls": False, "auth_exclude_mechanism": ["LOGIN", "PLAIN"]}]
)
async def test_a_server_without_a_known_way_to_log_in_is_named(options):
    async with mailing(Handler(), user="lan", **options) as mail:
        with pytest.raises(NotConfigured, match="offers no login by password"):
            await mail.check_connection()


@pytest.mark.parametrize("reply", ["", "556 5.1.10 null MX", "550 Unrouteable address"])
async def test_the_check_passes_a_good_server_and_sends_nothing(reply):
    handler = Handler(reply)
    async with mailing(handler) as mail:
        assert "takes mail" in await mail.check_connection()
    assert not handler.taken


async def test_a_fault_is_shown_to_the_operator_and_ends_when_the_server_is_mended(either_stage):
    stage, handler = either_stage, Handler(FAULTS[0])

    def read_status():
        state = stage.do(lambda session: load_overview(session, stage.clock()))
        return "\n".join(write_status_lines(state, Room(0, 0), 0, translator("en")))

    person = await with_bells(stage, AddressKind.MAIL)
    async with mailing(handler) as stage.notifiers[AddressKind.MAIL]:
        await stage.restart()
        await until(stage, 20, 9)
        await stage.later(seconds=20)
        assert "Not delivered by mail to 1 addresses" in read_status()
        assert "relaying (550)" in read_status()
        assert not stage.do(lambda session: is_reached(session, person))

        handler.rcpt = ""
        await stage.later(minutes=10)
    assert len(handler.taken) == 1
    assert "Not delivered" not in read_status()
    assert stage.do(lambda session: is_reached(session, person))


async def test_a_refused_login_pauses_everybodys_mail_and_loses_none(stage):
    handler, logins = Handler(), Logins()
    await stage.head()
    for number, unit in enumerate(("Kho bạc", "Cục Hải quan", "Cục Thống kê")):
        phone = await stage.joins(unit)
        address = NotificationAddress(
            person_id=person_of(stage, phone),
            kind=AddressKind.MAIL,
            address=f"{number}@tinh.gov.vn",
        )
        moves_to_the_page(stage, phone, number)
        stage.do(lambda session, address=address: session.add(address))

    async with mailing(handler, clock=stage.clock, **logins.options) as mail:
        stage.notifiers[AddressKind.MAIL] = mail
        await stage.restart()
        await opens_a_period(stage)
        for _ in range(7):
            await stage.later(minutes=4)
        assert logins.attempts == 2  # one connection, which tries two mechanisms

        logins.is_accepted = True
        await stage.later(minutes=10)

    assert len(handler.taken) == 3


@pytest.mark.parametrize("hangs_up", [False, True])
async def test_a_login_is_tried_again_only_after_the_pause(flat, hangs_up):
    logins, attempts = Logins(hangs_up=hangs_up), []
    second = timedelta(seconds=1)
    async with mailing(Handler(), clock=flat.clock, **logins.options) as mail:
        for wait in (timedelta(), LOGIN_PAUSE - second, second):
            flat.clock.advance(wait)
            with pytest.raises(LoginRefused, match="SMTP_PASSWORD"):
                await mail.notify(SOUND)
            attempts.append(logins.attempts)

    assert attempts == ([1, 1, 2] if hangs_up else [2, 2, 4])


@pytest.mark.parametrize("security", ["starttls", "none"])
async def test_the_port_for_tls_is_named_if_its_server_sends_no_greeting(monkeypatch, security):
    monkeypatch.setattr("bot.notifications.mail.TIMEOUT", 0.2)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    async with await asyncio.start_server(lambda *_: None, "127.0.0.1", ssl=context) as server:
        port = server.sockets[0].getsockname()[1]
        mail = Mail(MailServer("127.0.0.1", port, "thidua@tinh.gov.vn", security=security))
        with pytest.raises(ChannelUnavailable):
            await mail.check_connection()

        monkeypatch.setattr("bot.notifications.mail.TLS_PORT", port)
        with pytest.raises(NotConfigured, match=r"port 465 .* SMTP_SECURITY=tls"):
            await mail.check_connection()


@pytest.mark.parametrize("typed", ["Lan <lan@Tinh.gov.vn>", '"Trần, Thị Lan" <lan@tinh.gov.vn>;'])
def test_an_address_may_come_with_its_name(typed):
    assert read_address(typed) == "lan@tinh.gov.vn"


@pytest.mark.parametrize("typed", ["A <a@b.vn>, B <b@b.vn>", "a@b.vn <b@b.vn>", "Lan <lan>"])
def test_a_name_does_not_make_two_addresses_one(typed):
    with pytest.raises(NotAnAddress):
        read_address(typed)
