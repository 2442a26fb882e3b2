"""Connects to Telegram, retrying until it answers, and then receives its updates."""

import asyncio
import hashlib
import hmac
import socket
from collections.abc import Awaitable, Callable, Mapping
from typing import Any
from urllib.parse import urlparse

from telegram import Bot, BotCommand, BotCommandScopeAllPrivateChats
from telegram.error import BadRequest, InvalidToken, RetryAfter, TelegramError

from bot.logs import LOG, log_trouble
from bot.signals import pause
from bot.telegram.channel import Telegram, read_retry_after
from bot.telegram.interface import Callbacks, TokenUnknownError, WebhookEndpoint
from bot.telegram.receiver import Poller, webhook_app
from bot.turns.events import ALLOWED_UPDATES
from bot.web import served
from handlers.home.welcome_view import list_commands
from handlers.i18n import LOCALES, translator

RETRY_SECONDS = 3.0
GREET_SECONDS = 8.0
WATCH_SECONDS = 300.0


async def greet(bot: Bot) -> None:
    """Make one attempt to initialise the bot, which fetches its name.

    Raises TokenUnknownError, and TelegramError or TimeoutError if Telegram does not answer.
    """
    try:
        async with asyncio.timeout(GREET_SECONDS):
            await bot.initialize()
    except InvalidToken:
        raise TokenUnknownError from None


async def greeted(bot: Bot, stop: asyncio.Event) -> bool:
    """Retry `greet` until Telegram answers; False if stopped first. Raises TokenUnknownError."""
    while not stop.is_set():
        try:
            await greet(bot)
        except (TelegramError, TimeoutError) as error:
            log_trouble("telegram", error)
            await pause(stop, _choose_pause(error))
        else:
            return True
    return False


def _choose_pause(error: Exception) -> float:
    """Return the seconds until the next try: at least as many as Telegram asks for."""
    return max(RETRY_SECONDS, read_retry_after(error) if isinstance(error, RetryAfter) else 0)


class Connection:
    """The connection to Telegram, which is retried indefinitely while other channels serve."""

    def __init__(self, bot: Bot) -> None:
        self._bot = bot

    async def greet_first(self, callbacks: Callbacks) -> None:
        """Try to connect once at start-up. Raises TokenUnknownError; other errors are logged."""
        try:
            await greet(self._bot)
        except (TelegramError, TimeoutError) as error:
            log_trouble("telegram", error)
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
                await listen_at(self._bot, hook.url, hook.listener, callbacks, stop)
            else:
                await listen(self._bot, callbacks, stop)
        except TokenUnknownError:
            LOG.error("Telegram does not know this TELEGRAM_TOKEN")
            callbacks.on_token(False)

    async def close(self) -> None:
        """Close the connections."""
        await self._bot.shutdown()


async def set_commands(bot: Bot) -> None:
    """Register the bot's command menu in each language."""
    for locale in LOCALES:
        menu = [BotCommand(name, words) for name, words in list_commands(translator(locale))]
        await bot.set_my_commands(
            menu,
            scope=BotCommandScopeAllPrivateChats(),
            language_code=None if locale == LOCALES[0] else locale,
        )


async def listen(bot: Bot, callbacks: Callbacks, stop: asyncio.Event) -> None:
    """Connect, remove any webhook, and receive updates by long polling until told to stop."""
    if await _heard(bot, callbacks, stop) and await _told(bot, stop, bot.delete_webhook):
        LOG.info("polling as @%s", bot.username)
        await poll(bot, callbacks, stop)


async def _heard(bot: Bot, callbacks: Callbacks, stop: asyncio.Event) -> bool:
    """Wait until Telegram answers, and report a late connection; False if stopped first."""
    late = not Telegram(bot).username
    if not await greeted(bot, stop):
        return False
    if late:
        callbacks.on_telegram(Telegram(bot))
    return True


async def _told(bot: Bot, stop: asyncio.Event, how: Callable[[], Awaitable[object]]) -> bool:
    """Register the delivery method and the command menu, with retries; False if stopped first."""
    while not stop.is_set():
        try:
            await how()
            await set_commands(bot)
        except BadRequest as error:  # its text says what the operator has to fix
            LOG.error("Telegram refuses: %s", error.message)
            await pause(stop, RETRY_SECONDS)
        except TelegramError as error:
            log_trouble("telegram", error)
            await pause(stop, _choose_pause(error))
        else:
            return True
    return False


async def poll(bot: Bot, callbacks: Callbacks, stop: asyncio.Event) -> None:
    """Receive by long polling until told to stop; then acknowledge the stored updates."""
    poller = Poller(bot, callbacks.accept, callbacks.on_alive, callbacks.on_token)
    task = asyncio.create_task(poller.run())
    await stop.wait()
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)
    try:
        async with asyncio.timeout(1.0):
            await poller.confirm()
    except (TelegramError, TimeoutError) as error:
        log_trouble("confirm", error)


def webhook_secret(token: str) -> str:
    """Derive the webhook's secret from the token, so that all processes have the same one."""
    return hmac.new(token.encode(), b"webhook secret", hashlib.sha256).hexdigest()


async def listen_at(
    bot: Bot, url: str, listener: socket.socket, callbacks: Callbacks, stop: asyncio.Event
) -> None:
    """Serve the webhook on `listener`, and register its public URL, until told to stop.

    If Telegram cannot deliver anything there, the bot is polled instead.
    """
    has_heard = asyncio.Event()

    async def accept(raws: list[Mapping[str, Any]]) -> None:
        has_heard.set()
        await callbacks.accept(raws)

    secret = webhook_secret(bot.token)
    address = f"{url.rstrip('/')}/telegram"

    async def tell() -> None:
        await bot.set_webhook(
            address, secret_token=secret, allowed_updates=list(ALLOWED_UPDATES), max_connections=40
        )

    async with served(webhook_app(accept, secret, callbacks.is_ready), listener):
        if await _heard(bot, callbacks, stop) and await _told(bot, stop, tell):
            LOG.info("webhook at %s as @%s", urlparse(address).netloc, bot.username)
            await watch_token(bot, callbacks, stop, has_heard)
            if not stop.is_set():
                LOG.warning("Telegram cannot reach the webhook: polling instead")
                await listen(bot, callbacks, stop)


async def watch_token(
    bot: Bot, callbacks: Callbacks, stop: asyncio.Event, has_heard: asyncio.Event | None = None
) -> None:
    """Ask now and then whether the token is valid: once it is revoked, a webhook falls silent.

    Returns early if updates pile up at Telegram while the webhook `has_heard` none.
    """
    while True:
        await pause(stop, WATCH_SECONDS)
        if stop.is_set():
            return
        try:
            async with asyncio.timeout(RETRY_SECONDS):
                await bot.get_me()
                if has_heard is not None and not has_heard.is_set():
                    state = await bot.get_webhook_info()
                    if state.pending_update_count and state.last_error_date:
                        return
        except InvalidToken:
            LOG.error("Telegram does not know this TELEGRAM_TOKEN")
            callbacks.on_token(False)
        except (TelegramError, TimeoutError):
            continue
        else:
            callbacks.on_token(True)
