"""The environment's proxy and private authority are honoured, and break no channel."""

import asyncio
from datetime import UTC, datetime

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

from bot.channel import ChannelUnavailable
from bot.notifications.push import WebPusher
from bot.outbound_proxy import find_proxy, make_ssl_context
from bot.zalo.access_tokens import OaApp
from bot.zalo.official_account import OfficialAccount
from bot.zalo.zalo_bot import ZaloBot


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
    pusher = WebPusher("https://thidua.example.vn")

    assert not pusher._client.is_closed

    for client in (pusher, ZaloBot("1:a"), OfficialAccount(OaApp("1", "s", "k", "r"), None, None)):
        await client.stop()

    assert find_proxy("https://zalo.invalid") is None
    assert "A SOCKS proxy is not used" in caplog.text


async def test_zalo_is_called_through_an_http_proxy(monkeypatch):
    asked = []

    async def refuse(reader, writer):
        asked.append(await reader.readline())
        writer.close()

    async with await asyncio.start_server(refuse, "127.0.0.1", 0) as server:
        monkeypatch.setenv("HTTPS_PROXY", f"127.0.0.1:{server.sockets[0].getsockname()[1]}")
        bot = ZaloBot("1:a", "https://zalo.invalid")
        with pytest.raises(ChannelUnavailable):
            await bot.check_connection()
        await bot.stop()

    assert asked == [b"CONNECT zalo.invalid:443 HTTP/1.1\r\n"]
