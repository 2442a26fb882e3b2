"""Which bells the operator has set up."""

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from functools import partial

from starlette.types import ASGIApp

from bot.bells.incoming import Doorway
from bot.bells.mail import Mail, MailServer
from bot.bells.official import Hooked, OfficialAccount
from bot.bells.tokens import OaApp
from bot.bells.webhook import Webhook
from bot.bells.zalo_bot import HOOK, ZaloBot
from bot.channel import Ringer
from bot.clock import Clock
from bot.config import Config
from bot.database import Database
from models.people.tables import BellKind


def bells_of(config: Config, database: Database, clock: Clock) -> dict[BellKind, Ringer]:
    """Each kind that has its settings; none of them, and nothing is started."""
    found = dict[BellKind, Ringer]()
    if config.smtp_host:
        found[BellKind.MAIL] = Mail(mail_server(config))
    if config.zalo_bot_token:
        found[BellKind.ZALO_BOT] = ZaloBot(config.zalo_bot_token.get_secret_value())
    if app := oa_app(config):
        found[BellKind.ZALO_OA] = OfficialAccount(app, database, clock)
    return found


@asynccontextmanager
async def listening(
    bells: Mapping[BellKind, Ringer], door: Doorway, public_url: str = ""
) -> AsyncIterator[None]:
    """Hear what people write there, for the length of a block.

    `public_url`: where Zalo can reach the page; the bot is polled unless that is HTTPS.
    """
    webhook = public_url.rstrip("/") + HOOK if public_url.startswith("https://") else ""
    tasks = [
        asyncio.create_task(
            bell.listen(door, webhook) if isinstance(bell, ZaloBot) else bell.listen(door)
        )
        for bell in bells.values()
        if isinstance(bell, ZaloBot | OfficialAccount)
    ]
    try:
        yield
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def mail_server(config: Config) -> MailServer:
    """The operator's mail server."""
    password = config.smtp_password
    return MailServer(
        config.smtp_host,
        config.smtp_port,
        config.smtp_sender,
        config.smtp_user,
        password.get_secret_value() if password else "",
        config.smtp_security,
    )


def oa_app(config: Config) -> OaApp | None:
    """The app of the operator's Official Account, if there is one."""
    secrets = (config.zalo_oa_secret, config.zalo_oa_secret_key, config.zalo_oa_refresh_token)
    told = [each.get_secret_value() for each in secrets if each is not None]
    return OaApp(config.zalo_oa_app_id, *told) if config.zalo_oa_app_id else None


def hooked(page: ASGIApp, bells: Mapping[BellKind, Ringer], door: Doorway) -> ASGIApp:
    """The page's server, which takes Zalo's calls, too."""
    if isinstance(bot := bells.get(BellKind.ZALO_BOT), ZaloBot):
        page = Webhook(page, HOOK, partial(bot.receive, door=door))
    account = bells.get(BellKind.ZALO_OA)
    return Hooked(page, account, door) if isinstance(account, OfficialAccount) else page
