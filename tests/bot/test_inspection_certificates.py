"""An office's root certificate works in the forms that inspecting proxies really issue."""

import asyncio
from contextlib import asynccontextmanager
from functools import partial

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from aiosmtpd.smtp import SMTP
from cryptography.hazmat.primitives.serialization import Encoding

from bot.commands.doctor import check_notifiers
from bot.notifications.mail import Mail, MailServer
from bot.sending.channel import CertificateUntrusted
from bot.telegram.channel import make_bot, translate_errors
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind
from tests.bot.tls_helpers import trust_office

IDENTITY = {"id": 1, "is_bot": True, "first_name": "Bot", "username": "bot", "account_name": "bot"}


@pytest.fixture
def inspect(tmp_path, monkeypatch):
    """Return a function that configures an office's root, and returns a server's TLS context."""
    return partial(trust_office, tmp_path, monkeypatch)


@asynccontextmanager
async def serve_identity(context):
    async def answer(_request):
        return web.json_response({"ok": True, "result": IDENTITY})

    server = RawTestServer(answer)
    await server.start_server(ssl=context)
    async with server:
        yield f"https://127.0.0.1:{server.port}"


async def greet_telegram(context):
    async with serve_identity(context) as url:
        with translate_errors():
            async with make_bot("1:a", url) as bot:
                return bot.username


async def greet_zalo(context):
    async with serve_identity(context) as url:
        bot = ZaloBot("1:a", url)
        try:
            return await bot.check_connection()
        finally:
            await bot.stop()


async def greet_mail(context):
    loop = asyncio.get_running_loop()
    server = await loop.create_server(
        lambda: SMTP(object(), hostname="mx", tls_context=context), "127.0.0.1"
    )
    async with server:
        port = server.sockets[0].getsockname()[1]
        return await Mail(MailServer("127.0.0.1", port, "bot@tinh.gov.vn")).check_connection()


ANSWERS = {
    greet_telegram: "bot",
    greet_zalo: "bot",
    greet_mail: "127.0.0.1 takes mail from bot@tinh.gov.vn",
}


@pytest.mark.parametrize("greet", ANSWERS)
@pytest.mark.parametrize("encoding", [Encoding.PEM, Encoding.DER])
async def test_a_loosely_formed_certificate_of_the_configured_root_works(inspect, greet, encoding):
    assert await greet(inspect(encoding)) == ANSWERS[greet]


@pytest.mark.parametrize("greet", ANSWERS)
@pytest.mark.parametrize(
    ("fault", "reason"),
    [
        ({"is_forged": True}, "certificate signature failure"),
        ({"last_year": 2021}, "certificate has expired"),
        ({"host": "127.0.0.2"}, "IP address mismatch, certificate is not valid for '127.0.0.1'."),
    ],
)
async def test_chain_dates_and_host_are_still_verified(inspect, greet, fault, reason):
    with pytest.raises(CertificateUntrusted) as raised:
        await greet(inspect(**fault))

    assert raised.value.code == f"TLS: {reason}"


async def test_the_doctor_says_why_a_certificate_is_not_trusted(inspect):
    async with serve_identity(inspect(last_year=2021)) as url:
        bot = ZaloBot("1:a", url)
        (finding,) = await check_notifiers({AddressKind.ZALO_BOT: bot})
        await bot.stop()

    assert not finding.good
    assert finding.said == "its certificate is not trusted here (TLS: certificate has expired)"
    assert "office's root certificate in SSL_CERT_FILE" in finding.mend
