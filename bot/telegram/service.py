"""Connects to Telegram, retrying until it answers, and then receives its updates."""

import asyncio
import hashlib
import hmac
import socket
from collections.abc import Awaitable, Callable, Mapping
from datetime import datetime
from functools import partial
from typing import Any
from urllib.parse import urlparse

from telegram import Bot, BotCommand, BotCommandScopeAllGroupChats, BotCommandScopeAllPrivateChats
from telegram.error import BadRequest, InvalidToken, RetryAfter, TelegramError

from bot.jobs.webhook_watch import WebhookWatch
from bot.network.web_server import serve_on_socket
from bot.system.logs import LOG, log_error
from bot.system.signals import sleep_unless_stopped
from bot.system.supervisor import supervise
from bot.telegram.channel import Telegram, read_retry_after
from bot.telegram.interface import Callbacks, TokenUnknownError, WebhookEndpoint, WebhookState
from bot.telegram.receiver import Poller, make_webhook_app
from bot.turns.events import ALLOWED_UPDATES
from handlers.home.help_view import list_commands
from handlers.toolkit.i18n import LOCALES, translator
from models.shared.channel_status import Receiving

RETRY_SECONDS = 3.0
GREET_SECONDS = 8.0
ASK_SECONDS = 5.0
WATCH_SECONDS = 30.0
"""Short enough to poll before Telegram discards a waiting press, which it does after 150 s."""
NOT_SET = "Telegram does not have this webhook"


async def initialise_bot(bot: Bot) -> None:
    """Make one attempt to initialise the bot, which fetches its name.

    Raises TokenUnknownError, and TelegramError or TimeoutError if Telegram does not answer.
    """
    try:
        async with asyncio.timeout(GREET_SECONDS):
            await bot.initialize()
    except InvalidToken:
        raise TokenUnknownError from None


async def initialise_with_retries(bot: Bot, stop: asyncio.Event) -> bool:
    """Retry until Telegram answers; False if stopped first. Raises TokenUnknownError."""
    return await _retry(lambda: initialise_bot(bot), stop)


async def _retry(call: Callable[[], Awaitable[object]], stop: asyncio.Event) -> bool:
    """Repeat a call until it succeeds, waiting as long as Telegram asks; False if stopped first."""
    while not stop.is_set():
        asked = 0.0
        try:
            await call()
        except BadRequest as error:  # its text says what the operator has to fix
            LOG.error("Telegram refuses: %s", error.message)
        except (TelegramError, TimeoutError) as error:
            log_error("telegram", error)
            asked = read_retry_after(error) if isinstance(error, RetryAfter) else 0
        else:
            return True
        await sleep_unless_stopped(stop, max(RETRY_SECONDS, asked))
    return False


class Connection:
    """The connection to Telegram, which is retried indefinitely while other channels serve."""

    def __init__(self, bot: Bot) -> None:
        self._bot = bot

    async def greet_first(self, callbacks: Callbacks) -> None:
        """Try to connect once at start-up. Raises TokenUnknownError; other errors are logged."""
        try:
            await initialise_bot(self._bot)
        except (TelegramError, TimeoutError) as error:
            log_error("telegram", error)
            LOG.error(
                "Telegram does not answer. It is tried again and again; the page serves meanwhile. "
                "Check the network and, if there is one, HTTPS_PROXY or TELEGRAM_API_URL."
            )
            callbacks.on_telegram(None)
        else:
            callbacks.on_telegram(Telegram(self._bot))

    async def listen(
        self, callbacks: Callbacks, stop: asyncio.Event, hook: WebhookEndpoint | None
    ) -> None:
        """Receive updates until told to stop: by webhook if one is given, else by polling."""
        try:
            if hook is not None:
                await serve_and_register_webhook(
                    self._bot, hook.url, hook.listener, callbacks, stop
                )
            else:
                poll = partial(connect_and_poll, self._bot, callbacks, stop)
                await supervise("telegram", poll, stop, fatal=(TokenUnknownError,))
        except TokenUnknownError:
            LOG.error("Telegram does not know this TELEGRAM_TOKEN")
            callbacks.on_token(False)

    async def probe(self, _is_awaited: bool) -> bool:
        """Say whether Telegram answers and holds no update back, for a poll or for a webhook."""
        try:
            state = await fetch_webhook_state(self._bot)
        except TelegramError:
            return False
        return not state.pending

    async def ask_time(self) -> None:
        """Make a call for the date of its answer. Raises TelegramError."""
        await self._bot.get_webhook_info()

    async def close(self) -> None:
        """Close the connections."""
        await self._bot.shutdown()


async def set_commands(bot: Bot) -> None:
    """Register the bot's command menu in each language, for private chats and groups."""
    for locale in LOCALES:
        menu = [BotCommand(name, words) for name, words in list_commands(translator(locale))]
        language = None if locale == LOCALES[0] else locale
        for scope in (BotCommandScopeAllPrivateChats(), BotCommandScopeAllGroupChats()):
            await bot.set_my_commands(menu, scope=scope, language_code=language)


async def connect_and_poll(bot: Bot, callbacks: Callbacks, stop: asyncio.Event) -> None:
    """Connect, remove any webhook, and receive updates by long polling until told to stop."""
    await callbacks.on_receiving(Receiving.POLLING, "")
    if await _await_answer(bot, callbacks, stop):
        source = TelegramSource(bot, "", callbacks, stop)
        await callbacks.lease.run(lambda: source.poll(stop), source.check, stop)


async def _await_answer(bot: Bot, callbacks: Callbacks, stop: asyncio.Event) -> bool:
    """Wait until Telegram answers, and report a late connection; False if stopped first."""
    late = not Telegram(bot).username
    if not await initialise_with_retries(bot, stop):
        return False
    if late:
        callbacks.on_telegram(Telegram(bot))
    return True


async def _register_delivery(
    bot: Bot, stop: asyncio.Event, how: Callable[[], Awaitable[object]]
) -> bool:
    """Register the delivery method with retries, then the menu; False if stopped first."""
    if not await _retry(how, stop):
        return False
    try:
        await set_commands(bot)
    except TelegramError as error:  # the commands also work without their menu
        log_error("command menu", error)
    return True


async def poll_updates(bot: Bot, callbacks: Callbacks, stop: asyncio.Event) -> None:
    """Receive by long polling until told to stop; then acknowledge the stored updates."""
    poller = Poller(bot, callbacks.accept, callbacks.on_alive, callbacks.on_token)
    polling = supervise("polling", poller.run)
    try:
        await stop.wait()
    finally:
        polling.cancel()
        await asyncio.wait([polling])
    try:
        async with asyncio.timeout(1.0):
            await poller.confirm()
    except (TelegramError, TimeoutError) as error:
        log_error("confirm", error)


def derive_webhook_secret(token: str) -> str:
    """Derive the webhook's secret from the token, so that all processes have the same one."""
    return hmac.new(token.encode(), b"webhook secret", hashlib.sha256).hexdigest()


async def serve_and_register_webhook(
    bot: Bot, url: str, listener: socket.socket, callbacks: Callbacks, stop: asyncio.Event
) -> None:
    """Serve the webhook on `listener`, and register its public URL, until told to stop.

    While Telegram cannot deliver there, the bot is polled instead.
    """
    source = TelegramSource(bot, f"{url.rstrip('/')}/telegram", callbacks, stop)
    app = make_webhook_app(source.accept, derive_webhook_secret(bot.token), callbacks.is_ready)

    async def watch_webhook() -> None:
        if await _await_answer(bot, callbacks, stop):
            watch = WebhookWatch("Telegram", source, callbacks.clock, callbacks.on_receiving)
            await callbacks.lease.run(lambda: watch.run(stop, WATCH_SECONDS), source.check, stop)

    async with serve_on_socket(app, listener):
        await supervise("telegram", watch_webhook, stop, fatal=(TokenUnknownError,))


async def fetch_webhook_state(bot: Bot) -> WebhookState:
    """Ask Telegram about the bot's webhook. Raises TelegramError."""
    info = await bot.get_webhook_info()
    error = info.last_error_message or "unknown"
    return WebhookState(info.url, info.pending_update_count, info.last_error_date, error)


class TelegramSource:
    """The `Source` of a Telegram bot. It compares none of Telegram's times with our clock."""

    _past_error: datetime | None = None
    """The time of the last error after which Telegram has delivered everything."""

    def __init__(self, bot: Bot, url: str, callbacks: Callbacks, stop: asyncio.Event) -> None:
        self._bot = bot
        self._url = url
        self._callbacks = callbacks
        self._stop = stop
        self._has_heard = False

    async def accept(self, raws: list[Mapping[str, Any]]) -> None:
        """Take the updates of a call to the webhook."""
        self._has_heard = True
        await self._callbacks.accept(raws)

    async def register(self) -> str:
        """Set the webhook, and return Telegram's reason if it refuses the address."""
        fault = ""

        async def set_webhook() -> None:
            nonlocal fault
            try:
                await self._bot.set_webhook(
                    self._url,
                    secret_token=derive_webhook_secret(self._bot.token),
                    allowed_updates=list(ALLOWED_UPDATES),
                    max_connections=40,
                )
            except BadRequest as error:
                fault = error.message

        if await _register_delivery(self._bot, self._stop, set_webhook) and not fault:
            LOG.info("webhook at %s as @%s", urlparse(self._url).netloc, self._bot.username)
        return fault

    async def check(self) -> str | None:
        """Ask whether updates pile up behind an error, and so also whether the token is valid."""
        try:
            async with asyncio.timeout(ASK_SECONDS):
                state = await fetch_webhook_state(self._bot)
        except InvalidToken:
            LOG.error("Telegram does not know this TELEGRAM_TOKEN")
            self._callbacks.on_token(False)
            return None
        except TelegramError, TimeoutError:
            return None
        self._callbacks.on_token(True)
        has_heard = self._has_heard
        self._has_heard = False
        if state.url != self._url:
            return NOT_SET
        if not state.pending:
            self._past_error = state.error_at
            self._callbacks.on_alive()
        if has_heard or state.error_at in (None, self._past_error):
            return ""
        return state.error

    async def poll(self, stop: asyncio.Event) -> None:
        """Delete the webhook, and poll until told to stop."""
        if await _register_delivery(self._bot, stop, self._bot.delete_webhook):
            LOG.info("polling as @%s", self._bot.username)
            await poll_updates(self._bot, self._callbacks, stop)
