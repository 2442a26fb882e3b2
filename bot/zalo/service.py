"""Decides how Zalo's messages reach us, by webhook or by polling, and receives them.

Each platform is imported only if it is configured: its libraries cost memory and start-up time.
"""

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from functools import partial
from typing import TYPE_CHECKING, cast
from urllib.parse import urlsplit

from starlette.types import ASGIApp

from bot.config import Config, is_local_host
from bot.jobs.receiver_lease import UNRIVALLED, ReceiverLease
from bot.jobs.webhook_watch import WebhookWatch, store_receiving
from bot.sending.channel import Notifier
from bot.system.supervisor import supervise
from bot.zalo.incoming import Doorway
from bot.zalo.webhook import Webhook
from models.people.tables import AddressKind
from models.shared.channel_status import Receiving

if TYPE_CHECKING:
    from bot.zalo.official_account import OfficialAccount
    from bot.zalo.zalo_bot import ZaloBot

WATCH_SECONDS = 60.0


def explain_polling(config: Config) -> str:
    """Return why the Zalo bot gets no webhook; empty if it gets one."""
    if config.zalo_bot_polling:
        return "ZALO_BOT_POLLING is set"
    url = urlsplit(config.public_url)
    if url.scheme != "https" or is_local_host(url.hostname or ""):
        return "there is no public HTTPS name"
    if config.public_url_has_path:  # whether the proxy takes the path off again is not known
        return "PUBLIC_URL has a path"
    # Zalo sends the secret there, so an administrator who chose the address could forge messages.
    return "" if config.is_fixed("address") else "PUBLIC_URL is not set on the server"


def select_webhook_channels(
    config: Config, notifiers: Mapping[AddressKind, Notifier]
) -> dict[AddressKind, Notifier]:
    """Return the channels whose webhook calls may be accepted."""
    allowed = not explain_polling(config)
    return {
        kind: notifier
        for kind, notifier in notifiers.items()
        if allowed or kind != AddressKind.ZALO_BOT
    }


async def choose_zalo_webhook(config: Config) -> str:
    """Return the URL that the Zalo bot registers for a running page; empty if it must poll."""
    if not config.zalo_bot_token or explain_polling(config):
        return ""
    from bot.zalo.zalo_bot import HOOK

    return config.public_url + HOOK


def add_webhooks(
    page: ASGIApp, notifiers: Mapping[AddressKind, Notifier], door: Doorway
) -> ASGIApp:
    """Wrap the page's application so that it also takes Zalo's calls for these channels."""
    if bot := notifiers.get(AddressKind.ZALO_BOT):
        from bot.zalo.zalo_bot import HOOK

        page = Webhook(page, HOOK, partial(cast("ZaloBot", bot).receive, door=door))
    if account := notifiers.get(AddressKind.ZALO_OA):
        from bot.zalo.official_account import Hooked

        page = Hooked(page, cast("OfficialAccount", account), door)
    return page


async def _receive(bot: ZaloBot, door: Doorway, webhook: str) -> None:
    """Keep the bot receiving, by the URL `webhook` whenever there is one and it works."""
    from bot.zalo.webhook_check import ZaloSource

    report = partial(store_receiving, door.database, door.clock, AddressKind.ZALO_BOT.value)
    try:
        if webhook:
            watch = WebhookWatch("Zalo", ZaloSource(bot, door, webhook), door.clock, report)
            await watch.run(asyncio.Event(), WATCH_SECONDS)
        else:
            await report(Receiving.POLLING, "")
            await bot.listen(door)
    finally:
        bot.receiving = None  # only the holder of the lease can tell whether messages arrive


@asynccontextmanager
async def receive_zalo_messages(
    notifiers: Mapping[AddressKind, Notifier],
    door: Doorway,
    webhook: str = "",
    lease: ReceiverLease = UNRIVALLED,
) -> AsyncIterator[None]:
    """Receive Zalo's messages during a block. Without the URL `webhook`, the bot is polled."""
    tasks = []
    if bot := cast("ZaloBot | None", notifiers.get(AddressKind.ZALO_BOT)):
        receive = partial(_receive, bot, door, webhook)
        receive_with_lease = partial(lease.run, receive, bot.greet, asyncio.Event())
        tasks.append(supervise("zalo-bot", receive_with_lease))
    if account := notifiers.get(AddressKind.ZALO_OA):
        tasks.append(supervise("zalo-oa", partial(cast("OfficialAccount", account).listen, door)))
    try:
        yield
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
