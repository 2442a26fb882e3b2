"""The environment's proxy and private authority are honoured, and break no channel."""

import asyncio
from base64 import b64encode
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from random import Random

import httpx
import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

from bot.admin.connection_checks import advise_on_connection, try_group
from bot.commands.doctor import check_notifiers, run_checks
from bot.config import Config, find_proxy_host, load_config
from bot.network.outbound_proxy import find_proxy, make_ssl_context
from bot.notifications.push import WebPusher
from bot.sending.channel import ChannelUnavailable
from bot.timing.clock import read_system_clock
from bot.zalo.access_tokens import OaApp
from bot.zalo.official_account import OfficialAccount
from bot.zalo.zalo_bot import ZaloBot
from handlers.toolkit.i18n import translator
from models.people.tables import AddressKind


@pytest.fixture(autouse=True)
def plain_environment(monkeypatch):
    for name in ("ALL_PROXY", "HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)
        monkeypatch.delenv(name.lower(), raising=False)
    for name in ("SSL_CERT_FILE", "SSL_CERT_DIR"):
        monkeypatch.delenv(name, raising=False)


def make_authority():
    key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string("CN=Office")
    first, last = (datetime(year, 1, 1, tzinfo=UTC) for year in (2020, 2040))
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, first, last)
    builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
    return builder.sign(key, None).public_bytes(Encoding.PEM)


def count_roots():
    return len(make_ssl_context().get_ca_certs())


def test_a_private_authority_is_trusted_beside_the_public_ones(monkeypatch, tmp_path, caplog):
    public, root = count_roots(), tmp_path / "root.pem"
    monkeypatch.setenv("SSL_CERT_FILE", str(root))

    assert count_roots() == public > 50
    assert "SSL_CERT_FILE cannot be read" in caplog.text

    root.write_bytes(make_authority())

    assert count_roots() == public + 1


def test_the_authority_may_be_named_in_the_env_file(monkeypatch, tmp_path):
    monkeypatch.setenv("THIDUA_HOME", str(tmp_path))
    public = count_roots()
    (tmp_path / "root.pem").write_bytes(make_authority())
    (tmp_path / ".env").write_text("SSL_CERT_FILE=root.pem\n")

    assert count_roots() == public + 1


async def test_a_socks_proxy_is_passed_by_and_stops_no_client(monkeypatch, caplog):
    monkeypatch.setenv("ALL_PROXY", "socks5://127.0.0.1:1080")
    pusher = WebPusher("https://thidua.example.vn", "", read_system_clock)

    assert not pusher._client.is_closed

    for client in (pusher, ZaloBot("1:a"), OfficialAccount(OaApp("1", "s", "k", "r"), None, None)):
        await client.stop()

    assert find_proxy("https://zalo.invalid") is None
    assert "A SOCKS proxy is not used" in caplog.text


@asynccontextmanager
async def refusing_proxy():
    """Yield the host and port of a proxy on loopback, and the requests that it has refused."""
    asked = []

    async def refuse(reader, writer):
        asked.append((await reader.readuntil(b"\r\n\r\n")).decode())
        writer.write(b"HTTP/1.1 403 No\r\nContent-Length: 0\r\n\r\n")
        writer.close()

    async with await asyncio.start_server(refuse, "127.0.0.1", 0) as server:
        yield f"127.0.0.1:{server.sockets[0].getsockname()[1]}", asked


@pytest.fixture
def env_file(monkeypatch, tmp_path):
    monkeypatch.setenv("THIDUA_HOME", str(tmp_path))
    return tmp_path / ".env"


async def call_zalo():
    bot = ZaloBot("1:a", "https://zalo.invalid")
    with pytest.raises(ChannelUnavailable):
        await bot.check_connection()
    await bot.stop()


async def test_zalo_is_called_through_an_http_proxy(monkeypatch):
    async with refusing_proxy() as (place, asked):
        monkeypatch.setenv("HTTPS_PROXY", place)
        await call_zalo()

    assert [request.splitlines()[0] for request in asked] == ["CONNECT zalo.invalid:443 HTTP/1.1"]


async def test_both_chats_and_the_doctor_use_the_proxy_of_the_env_file(env_file):
    async with refusing_proxy() as (place, asked):
        env_file.write_text(
            f"HTTPS_PROXY=http://lan:secret@{place}\nNO_PROXY=mail.invalid\nWEB_LISTEN=\n"
            "TELEGRAM_TOKEN=1:a\nTELEGRAM_API_URL=https://telegram.invalid\nLANGUAGE=en\n"
        )
        findings = {finding.what: finding.said for finding in await run_checks()}
        await call_zalo()

    assert findings["outbound proxy"] == f"{place}, except for mail.invalid"
    assert findings["token"] == "the connection failed (proxy: HTTP 403)"
    assert [request.split()[1] for request in asked] == ["telegram.invalid:443", "zalo.invalid:443"]
    assert all(b64encode(b"lan:secret").decode() in request for request in asked)


@pytest.mark.parametrize(
    ("host", "is_direct"),
    [("zalo.invalid", True), ("bot.zalo.invalid", True), ("notzalo.invalid", False)],
)
def test_no_proxy_of_the_env_file_exempts_whole_domains(env_file, host, is_direct):
    env_file.write_text("HTTPS_PROXY=127.0.0.1:3128\nNO_PROXY=mail.invalid, .Zalo.invalid\n")

    assert find_proxy(f"https://{host}") == (None if is_direct else "http://127.0.0.1:3128")


def test_the_environment_overrides_the_env_file(env_file, monkeypatch):
    env_file.write_text("HTTPS_PROXY=127.0.0.1:3128\n")
    monkeypatch.setenv("https_proxy", "127.0.0.1:8888")

    assert find_proxy("https://zalo.invalid") == "http://127.0.0.1:8888"


async def test_the_doctor_says_that_socks_is_not_supported(env_file):
    env_file.write_text("HTTPS_PROXY=socks5://lan:secret@127.0.0.1:1080\nLANGUAGE=en\n")

    [finding] = (finding for finding in await run_checks() if finding.what == "outbound proxy")

    assert finding.said == "127.0.0.1:1080 is a SOCKS proxy, which is not supported and not used"
    assert finding.is_open


MALFORMED = [
    "127.0.0.1:3128:lan:m4tkhau",
    "http://lan:m4tkhau#1@127.0.0.1:3128",
    "http://lan:12/m4tkhau@127.0.0.1:3128",
    "http://lan:m4tkhau@127.0.0.1:99999",
    "http://lan:m4tkhau",
    "ftp://lan:m4tkhau@127.0.0.1",
]


@pytest.mark.parametrize("address", MALFORMED)
@pytest.mark.parametrize(
    ("name", "check"), [("HTTPS_PROXY", "configuration"), ("ALL_PROXY", "outbound proxy")]
)
async def test_a_malformed_proxy_is_reported_without_its_password(
    env_file, monkeypatch, caplog, name, check, address
):
    env_file.write_text("LANGUAGE=en\n")
    monkeypatch.setenv(name, address)

    findings = {finding.what: finding for finding in await run_checks()}

    assert not findings[check].good
    assert find_proxy("https://zalo.invalid") is None
    assert "m4tkhau" not in f"{findings} {caplog.text}"


@pytest.mark.parametrize(
    ("address", "host"),
    [
        ("proxy", "proxy"),
        ("lan:p@ss:%23@proxy.invalid:8080", "proxy.invalid:8080"),
        ("HTTPS://[::1]:3128/ ", "[::1]:3128"),
    ],
)
def test_the_usual_forms_of_a_proxy_are_accepted(address, host):
    assert find_proxy_host(Config(https_proxy=address).https_proxy.get_secret_value()) == host


def test_an_accepted_proxy_has_the_host_that_the_client_reads():
    rng = Random(1)  # noqa: S311 - the same addresses each time
    passwords = ("".join(rng.choices("a1:@/#?%", k=4)) for _ in range(300))
    accepted = filter(find_proxy_host, (f"http://lan:{word}@proxy:80/" for word in passwords))

    assert {(find_proxy_host(url), httpx.Proxy(url).url.host) for url in accepted} == {
        ("proxy:80", "proxy")
    }


async def test_the_advice_for_a_failed_connection_names_the_proxy(env_file):
    async with refusing_proxy() as (place, _):
        env_file.write_text(
            f"HTTPS_PROXY=http://lan:secret@{place}\nWEB_LISTEN=\nLANGUAGE=en\n"
            "TELEGRAM_TOKEN=1:a\nTELEGRAM_API_URL=https://telegram.invalid\n"
        )
        bot = ZaloBot("1:a", "https://zalo.invalid")
        findings = [*await run_checks(), *await check_notifiers({AddressKind.ZALO_BOT: bot})]
        await bot.stop()
        on_page = await try_group(None, load_config(), "telegram", translator("en"))

    advice = f"check that the proxy {place} (HTTPS_PROXY) works"
    assert [finding.what for finding in findings if advice in finding.mend] == ["token", "Zalo bot"]
    assert advice in on_page.said


def test_without_a_proxy_the_advice_suggests_one():
    advice = advise_on_connection("https://zalo.invalid", translator("en"))

    assert advice.endswith("if that takes a proxy, set HTTPS_PROXY")
