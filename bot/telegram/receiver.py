"""Receives updates by long polling or by webhook, and stores them before acknowledging them."""

import asyncio
import hmac
import json
from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route
from telegram import Bot
from telegram.error import Conflict, InvalidToken, NetworkError, RetryAfter

from bot.network.web_server import list_health_routes
from bot.system.logs import LOG, log_error
from bot.telegram.channel import read_retry_after
from bot.telegram.interface import Accept
from bot.telegram.payloads import get_raw_update
from bot.turns.events import ALLOWED_UPDATES

POLL_SECONDS = 50
READ_SECONDS = 10.0
"""How long an answer may take beyond the seconds that a poll waits."""
FIRST_PAUSE = 0.5
LONGEST_PAUSE = 10.0
LARGEST_BODY = 1 << 20


class Poller:
    """Long polling. The offset moves only after the updates are in the inbox."""

    def __init__(
        self,
        bot: Bot,
        accept: Accept,
        on_alive: Callable[[], None],
        on_token: Callable[[bool], None] = lambda _valid: None,
    ) -> None:
        self._bot = bot
        self._accept = accept
        self._on_alive = on_alive
        self._on_token = on_token
        self._offset = 0
        self._has_webhook = False

    async def run(self) -> None:
        """Poll until cancelled."""
        pause = FIRST_PAUSE
        while True:
            try:
                await self._poll_once()
                pause = FIRST_PAUSE
            except (InvalidToken, Conflict) as error:
                LOG.error("polling refused: %s", type(error).__name__)
                self._on_token(not isinstance(error, InvalidToken))
                self._has_webhook = "webhook is active" in error.message
                await asyncio.sleep(LONGEST_PAUSE)
            except RetryAfter as error:
                await asyncio.sleep(read_retry_after(error))
            except Exception as error:  # noqa: BLE001 - polling must go on after any error
                is_first_failure = pause == FIRST_PAUSE
                if is_first_failure or not isinstance(error, NetworkError):
                    log_error("polling", error)
                await asyncio.sleep(pause)
                pause = min(pause * 2, LONGEST_PAUSE)

    async def _poll_once(self) -> None:
        if self._has_webhook:  # another program has set it
            await self._bot.delete_webhook()
            self._has_webhook = False
        raws = await self._fetch(POLL_SECONDS)
        if raws:
            await self._accept(raws)
            self._offset = raws[-1]["update_id"] + 1
        self._on_token(True)
        self._on_alive()

    async def confirm(self) -> None:
        """Acknowledge what is in the inbox, so that a clean restart is not given it again."""
        if self._offset:
            await self._fetch(0, limit=1)

    async def _fetch(self, seconds: int, limit: int = 100) -> list[Mapping[str, Any]]:
        """Wait up to `seconds` for updates, and return them as Telegram sent them."""
        updates = await self._bot.get_updates(
            offset=self._offset,
            limit=limit,
            timeout=seconds,
            allowed_updates=ALLOWED_UPDATES,
            read_timeout=READ_SECONDS,
        )
        return [get_raw_update(update) for update in updates]


def make_webhook_app(
    accept: Accept, secret: str, is_ready: Callable[[], Awaitable[bool]]
) -> Starlette:
    """Create the application of webhook mode: `/telegram` for updates, `/live` and `/ready`."""

    async def receive(request: Request) -> Response:
        given = request.headers.get("X-Telegram-Bot-Api-Secret-Token", "")
        if not hmac.compare_digest(given.encode(), secret.encode()):
            return PlainTextResponse("unauthorised", 401)
        raw = _update_in(await request.body())
        if raw is None:
            return PlainTextResponse("not an update", 400)
        try:
            await accept([raw])
        except Exception as error:  # noqa: BLE001 - not stored, so Telegram must resend it
            log_error("webhook", error)
            return PlainTextResponse("later", 503, headers={"Retry-After": "5"})
        return PlainTextResponse("taken")

    updates = Route("/telegram", receive, methods=["POST"])
    return Starlette(routes=[updates, *list_health_routes(is_ready)])


def _update_in(body: bytes) -> dict[str, Any] | None:
    if len(body) > LARGEST_BODY:
        return None
    try:
        raw = json.loads(body)
    except ValueError:
        return None
    good = isinstance(raw, dict) and isinstance(raw.get("update_id"), int)
    return raw if good else None
