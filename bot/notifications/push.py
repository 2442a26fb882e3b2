"""Web Push: the `webpush` library encrypts (RFC 8291) and signs (RFC 8292), httpx delivers.

Both are imported on first use: push is offered by default, but perhaps nobody subscribes.
"""

import json
import re
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from functools import cached_property
from http import HTTPStatus
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from bot.sending.channel import (
    ChatUnreachable,
    GatewayAnswered,
    NotConfigured,
    PushMessage,
    RateLimited,
    VapidKey,
    convert_network_error,
)
from bot.timing.clock import Clock, read_system_clock
from models.people.rules.push_endpoints import is_known_endpoint

if TYPE_CHECKING:
    import httpx

TIMEOUT = 8.0
KEPT_SECONDS = 4 * 24 * 3600
"""A push service keeps a message so long for a device that is off: over a long weekend."""
BUSY_SECONDS = 60.0
TOKEN_SECONDS = 6 * 3600
"""A token lasts twice as long. Apple asks for at most one new token an hour."""
_OWN_STATUSES = (HTTPStatus.CREATED, HTTPStatus.GONE)
"""Web Push has no envelope. A firewall has no use for these, so they count even on a web page."""
_THROTTLED = (HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.NOT_ACCEPTABLE)
"""Microsoft's push service throttles with the second."""
_REASON = re.compile(r'"reason"\s*:\s*"([A-Za-z]{1,40})"')


def read_retry_after(header: str, now: datetime) -> float:
    """Return the seconds to wait for a `Retry-After` header, which holds seconds or a date."""
    if header.isdecimal():
        return float(header)
    try:
        until = parsedate_to_datetime(header)
    except ValueError, OverflowError:
        return BUSY_SECONDS
    seconds = (until.replace(tzinfo=until.tzinfo or UTC) - now).total_seconds()
    return seconds if seconds > 0 else BUSY_SECONDS


class WebPusher:
    """Sends to the push services of browser makers, and to no other host."""

    def __init__(
        self,
        public_url: str,
        contact: str,
        clock: Clock,
        transport: httpx.AsyncBaseTransport | None = None,
    ) -> None:
        self._contact = contact or f"postmaster@{urlsplit(public_url).hostname}"
        self._tokens = dict[tuple[str | None, str], tuple[float, str]]()
        """For each push service and key: when its authorization was signed, and its text."""
        self._clock = clock
        self._transport = transport

    @cached_property
    def _client(self) -> httpx.AsyncClient:
        from bot.network.outbound_proxy import make_client

        return make_client(TIMEOUT, self._transport)

    def make_key(self) -> VapidKey:
        """Generate a key pair."""
        from webpush.vapid import VAPID

        private, public, application_server_key = VAPID.generate_keys()
        return VapidKey(private.decode(), public.decode(), application_server_key)

    async def push(self, message: PushMessage, key: VapidKey) -> None:
        """Hand a message to its push service. May raise ChannelError."""
        import httpx

        from bot.network.outbound_proxy import is_web_page

        if not is_known_endpoint(message.endpoint):
            raise ChatUnreachable
        body, headers = self._seal(message, key)
        try:
            answer = await self._client.post(message.endpoint, content=body, headers=headers)
        except httpx.HTTPError as error:
            raise convert_network_error(error) from None
        status = answer.status_code
        if answer.content and is_web_page(answer.headers) and status not in _OWN_STATUSES:
            raise GatewayAnswered(status)
        if status in (HTTPStatus.NOT_FOUND, HTTPStatus.GONE):
            raise ChatUnreachable
        if status in _THROTTLED or answer.is_server_error:
            raise RateLimited(
                read_retry_after(answer.headers.get("Retry-After", ""), self._clock())
            )
        if not answer.is_success:
            reason = _REASON.search(answer.text[:200])
            raise NotConfigured(
                f"{answer.url.host} answers {status}{f' {reason[1]}' if reason else ''}: "
                "check PUSH_CONTACT, PUBLIC_URL and the clock"
            )

    def _seal(self, message: PushMessage, key: VapidKey) -> tuple[bytes, dict[str, str]]:
        from webpush import WebPush
        from webpush.types import WebPushSubscription

        keys = {"p256dh": message.p256dh, "auth": message.auth}
        target = WebPushSubscription.model_validate({"endpoint": message.endpoint, "keys": keys})
        sealer = WebPush(
            key.private_pem.encode(), key.public_pem.encode(), self._contact, ttl=KEPT_SECONDS
        )
        now = self._clock().timestamp()
        # The library adds this to the PC's own time, and its constructor takes no correction.
        sealer.expiration = 2 * TOKEN_SECONDS + round(now - read_system_clock().timestamp())
        sealed = sealer.get(json.dumps(dict(message.payload), ensure_ascii=False), target)
        headers = {name: str(value) for name, value in sealed.headers.items()}
        service = (urlsplit(message.endpoint).hostname, key.public_pem)
        signed_at, token = self._tokens.get(service, (0.0, ""))
        if signed_at <= now < signed_at + TOKEN_SECONDS:
            headers["authorization"] = token
        else:
            self._tokens[service] = now, headers["authorization"]
        # At normal urgency a sleeping Android phone gets it only when it is picked up.
        return sealed.encrypted, headers | {"urgency": "high"}

    async def stop(self) -> None:
        """Close the connections."""
        if "_client" in vars(self):
            await self._client.aclose()
            del self._client
