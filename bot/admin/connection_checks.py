"""Try a group of settings against the service that it names.

The HTTP clients are imported on first use, so that a server with only the page does not load them.
"""

from dataclasses import dataclass

from markupsafe import Markup

from bot.admin.admin_request import Services
from bot.admin.channel_status import send_trial_mail
from bot.config import Config, find_proxy_host, is_loopback_url
from bot.sending.channel import (
    CertificateUntrusted,
    ChannelError,
    ChatUnreachable,
    NotConfigured,
    convert_network_error,
)
from bot.telegram.interface import TokenUnknownError
from bot.wiring.notifiers import create_notifiers
from handlers.toolkit.i18n import Translator
from models.people.tables import AddressKind


@dataclass(frozen=True, slots=True)
class SettingsTrial:
    """The result of testing a group of settings, with a message for the administrator."""

    good: bool
    said: str


async def try_group(services: Services, config: Config, group: str, t: Translator) -> SettingsTrial:
    """Try a group that is set up in `config`. Nothing is sent to anybody."""
    import httpx

    try:
        if group == "address":
            return await _try_address(config, t)
        if group == "contact":
            return _try_contact(config, t)
        if group == "telegram":
            answer = f"@{await fetch_bot_name(config)}"
        else:
            answer = await _try_notifier(services, config, AddressKind(group))
    except TokenUnknownError:
        return SettingsTrial(good=False, said=t("Telegram does not recognise this token"))
    except ChannelError as error:
        message = _describe_failure(error, t, _find_api_url(config, group))
    except (TimeoutError, httpx.HTTPError, httpx.InvalidURL, UnicodeError) as error:
        message = t("There was no response. Please check these settings and the server's network.")
        if url := _find_api_url(config, group):
            message = _describe_failure(convert_network_error(error), t, url)
    else:
        return SettingsTrial(
            good=True, said=t("The settings were accepted: %(answer)s", answer=answer)
        )
    return SettingsTrial(good=False, said=message)


async def try_mail_delivery(
    services: Services, config: Config, address: str, t: Translator
) -> SettingsTrial:
    """Send a trial mail, and say how the mail server has answered."""
    try:
        await send_trial_mail(services, config, address, t)
    except ChatUnreachable:
        message = t("The mail server does not know this address.")
    except ChannelError as error:
        message = _describe_failure(error, t)
    else:
        return SettingsTrial(
            good=True, said=t("The test email is on its way. Please enter its code.")
        )
    return SettingsTrial(good=False, said=message)


def _find_api_url(config: Config, group: str) -> str:
    return config.telegram_api_url if group == "telegram" else find_zalo_url(group)


def find_zalo_url(channel: str) -> str:
    """Return the address of a Zalo channel's API; empty for any other channel."""
    from bot.zalo import official_account, zalo_bot

    urls = {
        AddressKind.ZALO_BOT.value: zalo_bot.API,
        AddressKind.ZALO_OA.value: official_account.API,
    }
    return urls.get(channel, "")


def advise_on_connection(url: str, t: Translator) -> Markup:
    """Say what to check if a service cannot be reached: its proxy, or whether it needs one."""
    from bot.network.outbound_proxy import find_proxy

    if proxy := find_proxy(url):
        return t(
            "check that the proxy %(proxy)s (HTTPS_PROXY) works and allows %(url)s",
            proxy=find_proxy_host(proxy),
            url=url,
        )
    return t(
        "check that %(url)s can be reached from here; if that takes a proxy, set HTTPS_PROXY",
        url=url,
    )


def _describe_failure(error: ChannelError, t: Translator, url: str = "") -> Markup:
    from bot.page.public_address import describe_untrusted_certificate

    if isinstance(error, NotConfigured):
        return t("The service rejected these settings (%(why)s).", why=error.words)
    if isinstance(error, CertificateUntrusted):
        fault, fix = describe_untrusted_certificate(t)
        what = f"{fault} ({error.code})"
        return t("The service cannot be reached: %(what)s; %(fix)s.", what=what, fix=fix)
    if url:
        advice = advise_on_connection(url, t)
        return t("The connection failed (%(why)s): %(fix)s.", why=error.code, fix=advice)
    return t(
        "The connection failed (%(why)s). Please check these settings and the server's network.",
        why=error.code,
    )


async def _try_address(config: Config, t: Translator) -> SettingsTrial:
    from bot.page.public_address import find_proxy_fault

    url = config.public_url
    if url.startswith("http://") and not config.plain_http and not is_loopback_url(url):
        message = t("Nobody could sign in without HTTPS, unless the server has PLAIN_HTTP=true.")
        return SettingsTrial(good=False, said=message)
    if fault := await find_proxy_fault(url, t):
        return SettingsTrial(
            good=False,
            said=t("The address does not work: %(what)s; %(fix)s.", what=fault[0], fix=fault[1]),
        )
    return SettingsTrial(good=True, said=t("It works: %(answer)s", answer=url))


def _try_contact(config: Config, t: Translator) -> SettingsTrial:
    if config.lacks_push_contact():
        return SettingsTrial(
            good=False, said=t("Apple does not accept addresses on a local domain.")
        )
    message = t("The settings were accepted: %(answer)s", answer=config.push_contact)
    return SettingsTrial(good=True, said=message)


async def fetch_bot_name(config: Config) -> str:
    """Ask Telegram for the bot's username. Raises TokenUnknownError, ChannelError, TimeoutError."""
    from bot.telegram.channel import make_bot, translate_errors
    from bot.telegram.service import initialise_bot

    token = config.telegram_token.get_secret_value() if config.telegram_token else ""
    bot = make_bot(token, config.telegram_api_url)
    try:
        with translate_errors():
            await initialise_bot(bot)
        return bot.username
    finally:
        await bot.shutdown()


async def _try_notifier(services: Services, config: Config, kind: AddressKind) -> str:
    notifiers = create_notifiers(config, services.database, services.clock)
    try:
        answer = await notifiers[kind].check_connection()
    finally:
        for notifier in notifiers.values():
            await notifier.stop()
    return config.smtp_host if kind is AddressKind.MAIL else answer
