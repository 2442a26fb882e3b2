"""Creates the notifiers that are configured: mail, a Zalo Bot and an Official Account.

Each is imported only if it is configured: its libraries cost memory and start-up time.
"""

from collections.abc import Mapping
from functools import partial
from typing import TYPE_CHECKING, cast

from bot.config import Config
from bot.database import Database
from bot.sending.channel import Notifier
from bot.timing.clock import Clock
from models.people.tables import AddressKind

if TYPE_CHECKING:
    from bot.zalo.official_account import OfficialAccount
    from bot.zalo.zalo_bot import ZaloBot


def create_notifiers(
    config: Config, database: Database, clock: Clock
) -> dict[AddressKind, Notifier]:
    """Create each notifier that has its settings. Nothing is started."""
    notifiers = dict[AddressKind, Notifier]()
    if config.smtp_host:
        notifiers[AddressKind.MAIL] = _make_mail(config, clock)
    if config.zalo_bot_token:
        from bot.zalo.webhook_key import load_webhook_key
        from bot.zalo.zalo_bot import ZaloBot

        notifiers[AddressKind.ZALO_BOT] = ZaloBot(
            config.zalo_bot_token.get_secret_value(),
            load_key=partial(load_webhook_key, config.keys_dir, config.public_url),
        )
    if config.zalo_oa_app_id:
        notifiers[AddressKind.ZALO_OA] = _make_official_account(config, database, clock)
    return notifiers


def map_zalo_clients(
    notifiers: Mapping[AddressKind, Notifier],
) -> dict[str, ZaloBot | OfficialAccount]:
    """Map each of Zalo's configured channels to its client."""
    return {
        kind.value: cast("ZaloBot | OfficialAccount", notifiers[kind])
        for kind in (AddressKind.ZALO_BOT, AddressKind.ZALO_OA)
        if kind in notifiers
    }


def _make_mail(config: Config, clock: Clock) -> Notifier:
    from bot.notifications.mail import Mail, MailServer

    password = config.smtp_password
    server = MailServer(
        host=config.smtp_host,
        port=config.smtp_port,
        sender=config.smtp_sender,
        user=config.smtp_user,
        password=password.get_secret_value() if password else "",
        security=config.smtp_security,
    )
    return Mail(server, clock)


def _make_official_account(config: Config, database: Database, clock: Clock) -> Notifier:
    from bot.zalo.access_tokens import OaApp
    from bot.zalo.official_account import OfficialAccount

    secrets = (config.zalo_oa_secret, config.zalo_oa_secret_key, config.zalo_oa_refresh_token)
    values = [secret.get_secret_value() for secret in secrets if secret is not None]
    return OfficialAccount(OaApp(config.zalo_oa_app_id, *values), database, clock)
