"""What a firewall or proxy answers is a failure of the line, named by its step and code."""

import errno
import socket
from contextlib import asynccontextmanager

import httpx
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from bot.notifications.channel_traffic import CallLog
from bot.sending.channel import (
    ChannelError,
    ChannelUnavailable,
    ChatUnreachable,
    MessageRejected,
    convert_network_error,
)
from bot.telegram.channel import Telegram, make_bot, translate_errors
from bot.zalo.photo_download import fetch_photo
from bot.zalo.zalo_bot import ZaloBot
from models.shared.channel_status import CallError

PAGE = "<html>Blocked by policy</html>"


@asynccontextmanager
async def serve_answer(status, text, content_type="text/html"):
    async def answer(_request):
        return web.Response(status=status, text=text, content_type=content_type)

    async with RawTestServer(answer) as server:
        yield f"http://127.0.0.1:{server.port}"


async def send_by_telegram(url, calls):
    bot = make_bot("1:a", url, calls)
    async with bot.request:
        await Telegram(bot).send(7, {"text": "Chào", "rows": []})


async def send_by_zalo(url, calls):
    bot = ZaloBot("1:a", url)
    bot.calls = calls
    try:
        await bot.write("lan", "Chào")
    finally:
        await bot.stop()


by_either_bot = pytest.mark.parametrize("send", [send_by_telegram, send_by_zalo])


@by_either_bot
@pytest.mark.parametrize("status", [200, 400, 401, 403, 410])
@pytest.mark.parametrize("text", [PAGE, '{"message": "blocked"}'])
async def test_a_gateways_answer_says_nothing_of_person_token_or_message(send, status, text):
    calls = CallLog()
    async with serve_answer(status, text) as url:
        with pytest.raises(ChannelUnavailable) as raised:
            await send(url, calls)

    assert raised.value.code == f"gateway: HTTP {status}"
    assert calls.failures == {"sent_at": CallError("sendMessage", raised.value.code)}


@pytest.mark.parametrize(("send", "code"), [(send_by_telegram, 403), (send_by_zalo, 410)])
async def test_the_services_own_refusal_marks_the_person(send, code):
    calls = CallLog()
    async with serve_answer(code, f'{{"ok": false, "error_code": {code}}}') as url:
        with pytest.raises(ChatUnreachable):
            await send(url, calls)

    assert calls.failures == {}


async def test_a_portals_page_is_not_taken_for_a_file_from_telegram():
    async with serve_answer(200, PAGE) as url, make_bot("1:a", url).request as request:
        with pytest.raises(ChannelUnavailable), translate_errors():
            await request.retrieve(f"{url}/file")


async def name_failure(send, url):
    with pytest.raises(ChannelError) as raised:
        await send(url, CallLog())
    return raised.value.code


@by_either_bot
async def test_a_proxy_that_wants_a_password_is_named(send, monkeypatch):
    async with serve_answer(407, PAGE) as proxy:
        monkeypatch.setenv("https_proxy", proxy)
        monkeypatch.setenv("no_proxy", "localhost")

        assert await name_failure(send, "https://bot.invalid") == "proxy: HTTP 407"


@by_either_bot
async def test_a_refused_connection_is_named(send):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"

        assert await name_failure(send, url) == "connection: ECONNREFUSED"


@by_either_bot
async def test_a_failed_handshake_is_named(send):
    async with serve_answer(200, PAGE) as url:
        code = await name_failure(send, url.replace("http:", "https:"))

    assert code.startswith("TLS: ")  # the reason depends on OpenSSL's version


@pytest.mark.parametrize(
    ("cause", "code"),
    [
        (socket.gaierror(-2, "secret"), "DNS: error -2"),
        (ExceptionGroup("secret", [OSError(errno.ENETDOWN, "secret")]), "connection: ENETDOWN"),
        (TimeoutError("secret"), "no answer"),
    ],
)
def test_a_cause_is_named_without_its_text(cause, code):
    error = httpx.ConnectError("secret")
    error.__cause__ = cause

    assert convert_network_error(error).code == code


class RedirectingHosts(httpx.AsyncBaseTransport):
    """Redirects to each of the locations in turn, and then gives a file."""

    def __init__(self, *locations, content_type="application/pdf"):
        self.locations = list(locations)
        self.content_type = content_type
        self.asked = []

    async def handle_async_request(self, request):
        self.asked.append(request.url.host)
        if self.locations:
            return httpx.Response(302, headers={"Location": self.locations.pop(0)})
        return httpx.Response(
            200, headers={"Content-Type": self.content_type}, stream=httpx.ByteStream(b"%PDF")
        )

    async def fetch(self):
        async with httpx.AsyncClient(transport=self) as client:
            return await fetch_photo(client, "https://f.dlfl.vn/1", CallLog())


async def test_a_zalo_document_is_followed_through_three_redirects():
    hosts = RedirectingHosts("https://f.flchat.vn/2", "/3", "https://f.dlmd.me/4")

    assert await hosts.fetch() == b"%PDF"
    assert hosts.asked == ["f.dlfl.vn", "f.flchat.vn", "f.flchat.vn", "f.dlmd.me"]


@pytest.mark.parametrize(
    "locations",
    [
        ["/2", "/3", "/4", "/5"],
        ["/2", "https://f.dlmd.me.invalid/3"],
        ["http://f.dlmd.me/2"],
        ["https://f.dlmd.me:8443/2"],
    ],
)
async def test_a_redirect_too_many_or_away_from_zalo_is_not_followed(locations):
    hosts = RedirectingHosts(*locations)
    with pytest.raises(MessageRejected):
        await hosts.fetch()

    assert hosts.asked == ["f.dlfl.vn"] * len(locations)


async def test_a_portals_page_is_not_taken_for_a_file_from_zalo():
    with pytest.raises(ChannelUnavailable):
        await RedirectingHosts(content_type="text/html; charset=utf-8").fetch()
