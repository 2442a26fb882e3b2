"""python-telegram-bot's transport over aiohttp, which takes far less processor time than HTTPX."""

import json
from functools import lru_cache
from http import HTTPStatus
from typing import Any, cast

import aiohttp
from telegram.error import NetworkError, TimedOut
from telegram.request import BaseRequest, RequestData

from bot.network.outbound_proxy import find_proxy, is_web_page, make_ssl_context
from bot.notifications.channel_traffic import CallLog
from bot.sending.channel import LARGEST_FILE, GatewayAnswered, convert_network_error
from bot.telegram.error_reports import DIRECTIONS, name_call, note_answer
from bot.telegram.payloads import reduce_result
from models.shared.channel_status import CallError

LARGEST_ANSWER = LARGEST_FILE + 2**20
"""The most bytes of a response that are read."""
CONNECT_SECONDS, FREE_SECONDS = 5.0, 30.0
"""How long to wait for a new connection, and for a free one in the pool."""


class AnswerTooLargeError(Exception):
    """A response is larger than any that Telegram would send."""


READ_SECONDS = 15.0


class AiohttpRequest(BaseRequest):
    """A pool of persistent connections to one Bot API server."""

    def __init__(
        self,
        api_url: str,
        connections: int,
        calls: CallLog | None,
    ) -> None:
        self._proxy = find_proxy(api_url)
        self._connections = connections
        self._is_https = api_url.startswith("https://")
        self._calls = calls or CallLog()
        self._session: aiohttp.ClientSession | None = None

    @property
    def read_timeout(self) -> float:
        """The default number of seconds to wait for a response."""
        return READ_SECONDS

    async def initialize(self) -> None:
        """Open the pool."""
        if self._session is None:
            connector = aiohttp.TCPConnector(
                limit=self._connections, ssl=make_ssl_context() if self._is_https else True
            )
            self._session = aiohttp.ClientSession(connector=connector, proxy=self._proxy)

    async def shutdown(self) -> None:
        """Close the pool."""
        if self._session is not None:
            await self._session.close()
            self._session = None

    @staticmethod
    def parse_json_payload(payload: bytes) -> dict[str, Any]:
        """Decode an answer, and reduce its result to what the library cannot fail to parse."""
        answer = BaseRequest.parse_json_payload(payload)
        if "result" in answer:
            answer["result"] = reduce_result(answer["result"])
        return answer

    async def do_request(
        self,
        url: str,
        method: str,
        request_data: RequestData | None = None,
        read_timeout: Any = None,
        write_timeout: Any = None,
        connect_timeout: Any = None,
        pool_timeout: Any = None,
    ) -> tuple[int, bytes]:
        """Send a request, and return status and body. Only `read_timeout` is honoured."""
        del write_timeout, connect_timeout, pool_timeout
        if self._session is None:
            raise RuntimeError("not initialized")
        wait = read_timeout if isinstance(read_timeout, int | float) else READ_SECONDS
        options = _build_options(request_data, wait)
        call = name_call(url, method)
        asked_at = self._calls.clock.read_pc()
        try:
            async with self._session.request(method, url, **options) as answer:
                body = await _read(answer)
            _require_own_answer(method, answer, body)
        except (TimeoutError, aiohttp.ClientError, AnswerTooLargeError, GatewayAnswered) as error:
            failure = CallError(call, convert_network_error(error).code)
            self._calls.note_error(failure, DIRECTIONS.get(call))
            if isinstance(error, TimeoutError):
                raise TimedOut from error
            # Only the error's type: its text may hold the URL, which contains the token.
            raise NetworkError(type(error).__name__) from error
        if method != "GET":  # a file has no envelope, and may come from a cache
            self._calls.clock.note_answer(answer.headers, asked_at)
        note_answer(self._calls, call, answer.status, body)
        return answer.status, body


def _require_own_answer(method: str, answer: aiohttp.ClientResponse, body: bytes) -> None:
    """Raise GatewayAnswered unless an answer is a file or has the Bot API's envelope.

    The library goes by the status alone: to it, any 403 is a person who has blocked the bot.
    """
    is_ok = answer.status == HTTPStatus.OK
    if method == "GET" and is_ok and not is_web_page(answer.headers):
        return

    try:
        reply = json.loads(body.decode(errors="replace"))
    except ValueError, RecursionError:
        reply = None
    fields = {"ok", "result" if is_ok else "error_code"}
    if not isinstance(reply, dict) or not fields <= reply.keys():
        raise GatewayAnswered(answer.status)


async def _read(answer: aiohttp.ClientResponse) -> bytes:
    """Read a response's body up to LARGEST_ANSWER, whatever length it declares."""
    content = bytearray()
    async for chunk in answer.content.iter_any():
        content += chunk
        if len(content) > LARGEST_ANSWER:
            raise AnswerTooLargeError
    return bytes(content)


@lru_cache
def _make_total_timeout(wait: float) -> aiohttp.ClientTimeout:
    """Return one overall timeout for a short call: further timers cost as much as its payload."""
    return aiohttp.ClientTimeout(total=wait, sock_connect=CONNECT_SECONDS)


@lru_cache
def _make_idle_timeout(wait: float) -> aiohttp.ClientTimeout:
    """Return the timeouts for a file, which may take any time as long as data keeps arriving."""
    return aiohttp.ClientTimeout(
        total=None, connect=FREE_SECONDS, sock_connect=CONNECT_SECONDS, sock_read=wait
    )


def _build_options(data: RequestData | None, wait: float) -> dict[str, Any]:
    """Return a request's body, headers and timeout, as aiohttp's keyword arguments."""
    if data is None:
        return {"timeout": _make_idle_timeout(wait)}
    if not data.contains_files:
        # `json_payload` would escape each Vietnamese letter to six bytes, and a form to nine.
        body = json.dumps(data.parameters, ensure_ascii=False).encode()
        return {"data": body, "headers": _JSON, "timeout": _make_total_timeout(wait)}
    form = aiohttp.FormData(data.json_parameters, quote_fields=False)
    for name, (file_name, content, kind) in (data.multipart_data or {}).items():
        form.add_field(name, cast("bytes", content), filename=file_name, content_type=kind)
    return {"data": form, "timeout": _make_idle_timeout(wait)}


_JSON = {"Content-Type": "application/json"}
