"""The checks of `thidua doctor`, each with advice on fixing what it finds."""

import os
from collections.abc import Mapping
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path

from sqlalchemy.exc import SQLAlchemyError
from sqlmodel import Session

from bot.admin.channel_status import describe_proof
from bot.backups.nightly import find_newest_backup
from bot.backups.schedule import OVERDUE_AFTER
from bot.commands.key_checks import list_key_faults
from bot.commands.startup_checks import require_free_port
from bot.commands.status import describe_backup
from bot.commands.terminal import (
    describe_endangered,
    describe_public_path,
    get_translator,
    read_time,
)
from bot.config import Config, ConfigError, find_proxy_host, is_loopback_url, load_config
from bot.database import NEWEST, Database
from bot.key_places.choice import judge_state_folder, needs_place, read_choice
from bot.network.outbound_proxy import is_socks, load_proxy_settings
from bot.notifications.channel_traffic import UPDATE, CallLog
from bot.sending.channel import (
    CertificateUntrusted,
    ChannelError,
    NotConfigured,
    Notifier,
    convert_network_error,
)
from bot.settings.installation_folder import (
    find_installation_folder,
    is_relocating,
    list_endangered_folders,
)
from bot.storage.disk_space import LOW_BELOW, measure_database_and_disk
from bot.system.refusals import NewerDatabase, PortTaken, RelocationUnfinished
from bot.telegram.interface import TokenUnknownError, WebhookState
from bot.timing.service_clock import ServiceClock
from bot.wiring.notifiers import create_notifiers, map_zalo_clients
from bot.zalo.quota import Quota, count_sent
from handlers.home.silent_channel_view import describe_usage
from handlers.toolkit.i18n import N_
from models.people.queries.members import has_any_cluster
from models.people.tables import AddressKind
from models.shared.channel_status import list_errors, load_proof
from models.shared.refusals import Refusal

ERRORS_SHOWN = 5
_LET_ZALO_IN = N_(
    "let Zalo in (the whole certificate chain, TLS 1.2, the agent Java/…), or set "
    "ZALO_BOT_POLLING=true"
)


def t(message: str, **values: object) -> str:
    """Translate a message into the command line's language."""
    return str(get_translator()(message, **values))


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of one check. `said` describes it; `mend` says how to fix a failure."""

    what: str
    good: bool
    said: str
    mend: str = ""
    is_open: bool = False
    """Nothing is known to be wrong, but `mend` is still to be done."""


async def run_checks() -> list[Finding]:
    """Run all checks, skipping those that depend on something broken."""
    home = find_installation_folder()
    if is_relocating(home):
        message = RelocationUnfinished(home).describe(get_translator()).unescape()
        return [Finding(t("folder"), good=False, said=message)]
    try:
        config = load_config()
    except ConfigError as error:
        return [
            Finding(
                t("configuration"),
                good=False,
                said=str(error).replace("\n", "; "),
                mend=t("correct these variables in the environment or in .env"),
            )
        ]
    clock = ServiceClock()
    return [
        Finding(t("configuration"), good=True, said=t("complete, in %(folder)s", folder=home)),
        *(
            Finding(t("folder"), good=False, said=describe_endangered(folder))
            for folder in list_endangered_folders()
        ),
        _check_disk(config),
        database := _check_database(config),
        _check_folder(t("files"), config.files_dir, "FILES_DIR"),
        _check_keys(config),
        *(_open_votes_keys(config) if database.good else ()),
        *_check_backups(config, has_database=database.good),
        *await _check_page(config),
        *_push_contact(config),
        *_describe_outbound_proxy(),
        *await _check_telegram(config, clock),
        *await _check_notifiers(config, clock),
        _describe_clock(clock),
        *(_check_real_messages(config) if database.good else ()),
    ]


def _check_disk(config: Config) -> Finding:
    free = measure_database_and_disk(config).free
    return Finding(
        t("disk"),
        free >= LOW_BELOW,
        t("%(free)s MiB free", free=free // 2**20),
        t("free at least 500 MiB where the database lies"),
    )


def _check_folder(what: str, folder: Path, setting: str) -> Finding:
    """Check that the folder of a setting can be written or created."""
    path = folder
    while not path.exists():
        path = path.parent
    good = path.is_dir() and os.access(path, os.W_OK | os.X_OK)
    said = t("%(folder)s can be written" if good else "%(folder)s cannot be written", folder=folder)
    mend = t("give this user the folder %(setting)s, or set it to another one", setting=setting)
    return Finding(what, good, said, mend)


def _check_keys(config: Config) -> Finding:
    """Check that KEYS_DIR is writable and separate from everything that is backed up."""
    keys = config.keys_dir.resolve()
    if not (writing := _check_folder(t("keys"), config.keys_dir, "KEYS_DIR")).good:
        return writing
    kept = [config.files_dir.resolve(), config.backup_dir.resolve()]
    if config.sqlite_path:
        kept.append(config.sqlite_path.resolve().parent)
    apart = not any(keys.is_relative_to(folder) or folder.is_relative_to(keys) for folder in kept)
    if apart and needs_place(config):
        return _describe_key_place(config)
    if apart:
        where = t("%(folder)s is apart from what is backed up", folder=config.keys_dir)
    else:
        where = t("%(folder)s lies with the database or the files", folder=config.keys_dir)
    return Finding(
        t("keys"),
        apart,
        where,
        t("set KEYS_DIR to a folder of its own that no backup copies"),
    )


def _describe_key_place(config: Config) -> Finding:
    """Say where the last start has put the keys of secret votes, or the first one will."""
    choice = read_choice(config) or judge_state_folder(config)
    if choice.is_used:
        said = t(
            "%(folder)s; those of secret votes are kept outside the installation, in %(state)s",
            folder=config.keys_dir,
            state=choice.state,
        )
        return Finding(t("keys"), good=True, said=said)

    said = t(
        "the bot has found no lasting place outside the installation, so a copy of %(folder)s made "
        "during a secret vote opens its ballots",
        folder=config.keys_dir,
    )
    if choice.losses:
        mend = t(
            "%(state)s keeps vanishing; create it if it lasts now, and restart the bot",
            state=choice.state,
        )
    else:
        mend = t(
            "under systemd, install the unit again (thidua show thidua.service); otherwise, while "
            "no secret vote is open, move KEYS_DIR out of the installation's folder"
        )
    return Finding(t("keys"), good=True, said=said, mend=mend, is_open=True)


def _open_votes_keys(config: Config) -> list[Finding]:
    with closing(Database(config.database_url)) as database:
        faults = database.read(partial(list_key_faults, keys_dir=config.keys_dir))
    translator = get_translator()
    return [
        Finding(t("keys"), good=False, said=fault.describe(translator).unescape())
        for fault in faults
    ]


def _check_database(config: Config) -> Finding:
    if config.sqlite_path and not config.sqlite_path.exists():
        said = t("none yet at %(path)s", path=config.sqlite_path)
        mend = t("`thidua migrate` begins one; if yours lies elsewhere: thidua --home FOLDER")
        return Finding(t("database"), good=False, said=said, mend=mend)
    try:
        with closing(Database(config.database_url)) as database:
            revision = database.read_revision()
            if revision == NEWEST and not database.is_sqlite:
                from bot.commands.multi_process_checks import check_folders, check_pooling

                check_pooling(database.engine)
                database.read(partial(check_folders, config=config))
            elif revision < NEWEST:
                database.check_migration()
    except Refusal as refusal:
        return Finding(
            t("database"), good=False, said=refusal.describe(get_translator()).unescape()
        )
    except (SQLAlchemyError, OSError) as error:
        return Finding(
            t("database"),
            good=False,
            said=t("cannot be opened (%(kind)s)", kind=type(error).__name__),
            mend=t(
                "check DATABASE_URL, that its folder exists and can be written, or that the server "
                "runs and lets this user in; then `thidua migrate`"
            ),
        )
    if revision > NEWEST:
        newer = NewerDatabase(revision, NEWEST).describe(get_translator())
        return Finding(t("database"), good=False, said=str(newer))
    current = revision == NEWEST
    message = t("newest schema" if current else "old schema")
    return Finding(t("database"), current, message, t("run `thidua migrate`"))


def _check_backups(config: Config, *, has_database: bool) -> list[Finding]:
    """Check that BACKUP_DIR is writable, and this installation's newest backup recent and whole."""
    if not config.backup_keep:
        return []
    if not (writing := _check_folder(t("backup"), config.backup_dir, "BACKUP_DIR")).good:
        return [writing]
    if not has_database:  # only that tells its backups from others
        return []
    now = read_time()
    with closing(Database(config.database_url)) as database:
        if not database.read(has_any_cluster):
            return []
        newest = find_newest_backup(config, database, now)

    said = describe_backup(config, newest, get_translator())
    if newest is None:
        mend = t("`thidua run` makes the first within 15 minutes; if not, its log says why")
        return [Finding(t("backup"), good=True, said=said, mend=mend, is_open=True)]
    good = newest.complete and now - newest.made_at < OVERDUE_AFTER
    mend = t("`thidua backup` makes one now, or says why it cannot")
    return [Finding(t("backup"), good, said, mend)]


async def _check_page(config: Config) -> list[Finding]:
    """Check that people can open the page. It may be local only if a bot is set up."""
    if not config.web_listen:
        return []
    url = config.public_url
    reached = url or t("from this machine only")
    message = t("set to http://%(place)s, %(reached)s", place=config.web_listen, reached=reached)
    if not url:
        mend = t("connect a Zalo or Telegram bot, or put an HTTPS address into PUBLIC_URL")
        return [Finding(t("page"), config.has_bot, message, mend)]
    if config.public_url_has_path:
        message += "; " + describe_public_path()
        return [Finding(t("page"), config.has_bot, message)]
    if url.startswith("http://") and not is_loopback_url(url):
        if not config.plain_http:
            message = t("nobody can sign in at %(url)s, as it is not HTTPS", url=url)
            mend = t("use HTTPS, or accept that ballots can be read on the way: PLAIN_HTTP=true")
            return [Finding(t("page"), good=False, said=message, mend=mend)]
        message += "; " + t("not encrypted: secret ballots can be read on the network")
    if not _is_listening(config):
        message += "; " + t("not tried, as thidua run is not running here")
    else:
        from bot.page.public_address import find_proxy_fault

        if fault := await find_proxy_fault(url, get_translator()):
            return [Finding(t("page"), good=False, said=f"{url}: {fault[0]}", mend=fault[1])]
    return [Finding(t("page"), good=True, said=message)]


def _push_contact(config: Config) -> list[Finding]:
    if not config.lacks_push_contact():
        return []
    message = t(
        "With a local address, iPhones get no notifications until you add a contact address."
    )
    mend = t("enter the operator's e-mail address under Connections, or set PUSH_CONTACT")
    return [Finding(t("Browser notifications"), good=True, said=message, mend=mend, is_open=True)]


def _is_listening(config: Config) -> bool:
    try:
        with suppress(OSError):  # an address that this machine does not have
            require_free_port(config.web_listen, "WEB_LISTEN")
    except PortTaken:
        return True
    return False


async def _check_telegram(config: Config, clock: ServiceClock) -> list[Finding]:
    fault = partial(Finding, t("token"), good=False)
    if config.telegram_token is None and config.web_listen:
        by_page = Finding(t("token"), good=True, said=t("none: people use the web app"))
        return [] if config.has_zalo else [by_page]
    if config.telegram_token is None:
        mend = t("get one from @BotFather (/newbot) and put it into .env")
        return [fault(said=t("TELEGRAM_TOKEN is not set"), mend=mend)]
    from bot.telegram.channel import make_bot, translate_errors
    from bot.telegram.service import fetch_webhook_state, initialise_bot

    calls = CallLog(clock=clock)
    bot = make_bot(config.telegram_token.get_secret_value(), config.telegram_api_url, calls)
    try:
        with translate_errors():
            await initialise_bot(bot)
            webhook = await fetch_webhook_state(bot)
    except TokenUnknownError:
        mend = t("copy it again from @BotFather; it looks like 123456:ABC…")
        return [fault(said=t("Telegram does not recognise this token"), mend=mend)]
    except CertificateUntrusted as error:
        return [_describe_certificate("Telegram", error)]
    except (ChannelError, TimeoutError) as error:
        from bot.admin.connection_checks import advise_on_connection

        failure = error if isinstance(error, ChannelError) else convert_network_error(error)
        said = t("the connection failed (%(why)s)", why=failure.code)
        mend = advise_on_connection(config.telegram_api_url, get_translator()).unescape()
        return [fault(said=said, mend=mend)]
    finally:
        await bot.shutdown()
    token = Finding(t("token"), good=True, said=f"@{bot.username}")
    return [token, *_describe_telegram_webhook(webhook)]


def _describe_outbound_proxy() -> list[Finding]:
    """Name the proxy through which the channels are reached, without its login."""
    settings = load_proxy_settings()
    proxy = settings.get_address("https")
    if not proxy:
        return []

    place = find_proxy_host(proxy)
    mend = t("if a proxy is needed, put one that speaks HTTP into HTTPS_PROXY")
    if not place:
        said = t("the system's proxy address is malformed and not used")
        return [Finding(t("outbound proxy"), good=False, said=said, mend=mend)]
    if is_socks(proxy):
        said = t("%(place)s is a SOCKS proxy, which is not supported and not used", place=place)
        return [Finding(t("outbound proxy"), good=True, said=said, mend=mend, is_open=True)]
    if settings.no_proxy:
        place = t("%(place)s, except for %(hosts)s", place=place, hosts=settings.no_proxy)
    return [Finding(t("outbound proxy"), good=True, said=place)]


def _describe_certificate(what: str, error: CertificateUntrusted) -> Finding:
    from bot.page.public_address import describe_untrusted_certificate

    said, mend = describe_untrusted_certificate(get_translator())
    return Finding(what, good=False, said=f"{said} ({error.code})", mend=mend)


def _describe_telegram_webhook(state: WebhookState) -> list[Finding]:
    """Report the webhook's last error, which is a fault while updates wait behind it."""
    if not state.url:
        return []
    message = t("updates waiting: %(count)s", count=state.pending)
    if state.error_at:
        when = t("last error at %(when)s", when=get_translator().moment(state.error_at))
        message += f"; {when}: {state.error}"
    is_stuck = bool(state.pending and state.error_at)
    mend = t("check the certificate, and that the proxy forwards /telegram to WEBHOOK_LISTEN")
    return [Finding(t("Telegram's webhook"), not is_stuck, message, mend)]


NOTIFIER_NAMES = {
    AddressKind.MAIL: (
        N_("mail"),
        N_("check SMTP_HOST, SMTP_PORT, SMTP_SECURITY, SMTP_USER, SMTP_PASSWORD"),
    ),
    AddressKind.ZALO_BOT: (
        N_("Zalo bot"),
        N_("copy the token again from the message of Zalo Bot Manager"),
    ),
    AddressKind.ZALO_OA: (
        N_("Zalo account"),
        N_("compare the four ZALO_OA_ settings with developers.zalo.me; they are in .env.example"),
    ),
}


async def _check_notifiers(config: Config, clock: ServiceClock) -> list[Finding]:
    """Check the notification channels (mail, Zalo) without sending anything."""
    database = Database(config.database_url)
    notifiers = create_notifiers(config, database, read_time)
    for client in map_zalo_clients(notifiers).values():
        client.calls.clock = clock
    try:
        findings = [*await check_notifiers(notifiers), *await examine_zalo_webhook(notifiers)]
    finally:
        for notifier in notifiers.values():
            await notifier.stop()
        database.close()
    if AddressKind.ZALO_OA in notifiers and not config.public_url.startswith("https://"):
        message = t("Zalo cannot call us")
        mend = t("put the page behind HTTPS, its address into PUBLIC_URL")
        findings.append(Finding(t("Zalo's webhook"), good=False, said=message, mend=mend))
    return findings


async def check_notifiers(notifiers: Mapping[AddressKind, Notifier]) -> list[Finding]:
    """Check the connection of each notification channel."""
    findings = []
    for kind, notifier in notifiers.items():
        what, mend = (t(text) for text in NOTIFIER_NAMES[kind])
        try:
            message = await notifier.check_connection()
            good = True
        except NotConfigured as error:
            good = False
            message = error.words
        except CertificateUntrusted as error:
            findings.append(_describe_certificate(what, error))
            continue
        except ChannelError as error:
            from bot.admin.connection_checks import advise_on_connection, find_zalo_url

            good = False
            message = t("the connection failed (%(why)s)", why=error.code)
            mend = t("check that it can be reached from here")
            if url := find_zalo_url(kind):
                mend = advise_on_connection(url, get_translator()).unescape()
        except SQLAlchemyError as error:
            kind_of = type(error).__name__
            good = False
            message = t("the database cannot be read (%(kind)s)", kind=kind_of)
            mend = t("mend the database first")
        findings.append(Finding(what, good, message, mend))
    return findings


async def examine_zalo_webhook(notifiers: Mapping[AddressKind, Notifier]) -> list[Finding]:
    """Have Zalo call the bot's webhook, if it has one and the day's tests are not used up."""
    bot = notifiers.get(AddressKind.ZALO_BOT)
    if bot is None:
        return []

    from bot.zalo.zalo_bot import WEBHOOK_OK, ZaloBot

    outcome = ""
    with suppress(ChannelError):  # the check of the bot itself reports that
        outcome = await bot.test_webhook() if isinstance(bot, ZaloBot) else ""
    mend = t(_LET_ZALO_IN)
    return [Finding(t("Zalo's webhook"), outcome == WEBHOOK_OK, outcome, mend)] if outcome else []


def _check_real_messages(config: Config) -> list[Finding]:
    """Say of each channel whether real messages have gone out and come back."""
    names = {kind.value: t(name) for kind, (name, _) in NOTIFIER_NAMES.items()}
    names |= {"telegram": "Telegram", "push": t("Browser notifications")}
    findings = []
    with closing(Database(config.database_url)) as database:
        for channel in config.list_channels():
            findings += database.read(partial(_examine_channel, channel, names[channel]))
        if config.zalo_bot_token:
            quota = Quota(config.zalo_bot_monthly)
            findings.append(database.read(partial(examine_quota, quota, read_time())))
    return findings


def examine_quota(quota: Quota, now: datetime, session: Session) -> Finding:
    """Say how many of the month's messages the Zalo bot has sent, and warn near their end."""
    sent = count_sent(session, AddressKind.ZALO_BOT, now)
    return Finding(
        t("Zalo bot, plan"),
        good=sent < quota.monthly,
        said=describe_usage(sent, quota.monthly, get_translator()),
        mend=t("connect Telegram or the web app; if the plan allows more, set ZALO_BOT_MONTHLY"),
        is_open=sent < quota.monthly and quota.is_nearly_spent(session, AddressKind.ZALO_BOT, now),
    )


def _examine_channel(channel: str, name: str, session: Session) -> list[Finding]:
    proof = load_proof(session, channel)
    text = describe_proof(channel, proof, get_translator())
    what = t("%(channel)s, out and back", channel=name)
    good = not (proof.failures or proof.unheard_since)
    findings = [Finding(what, good, text.traffic, text.advice, good and bool(text.advice))]
    what = t("%(channel)s, incoming", channel=name)
    if text.has_fallen_back:
        mend = t("check the certificate and the proxy; the webhook then comes back by itself")
        if channel == AddressKind.ZALO_BOT:
            mend = t(_LET_ZALO_IN)
        findings.append(Finding(what, good=False, said=text.receiving, mend=mend))
    elif text.receiving and not proof.receive_failure:
        said = text.receiving
        warning = text.warning
        findings.append(Finding(what, good=True, said=said, mend=warning, is_open=bool(warning)))
    return [*findings, *_describe_past_errors(channel, name, session)]


def _describe_past_errors(channel: str, name: str, session: Session) -> list[Finding]:
    """List a channel's failed calls, and warn of updates that it could not read."""
    failed: list[str] = []
    unknown: list[str] = []
    for error, times, last_at in list_errors(session, channel):
        if error.call == UPDATE:
            unknown.append(f"{error.code} ({times}x, {get_translator().moment(last_at)})")
        else:
            failed.append(f"{error} ({times}x)")

    findings = []
    if failed:
        what = t("%(channel)s, earlier errors", channel=name)
        findings.append(Finding(what, good=True, said="; ".join(failed[:ERRORS_SHOWN])))
    if unknown:
        what = t("%(channel)s, updates of unknown shape", channel=name)
        said = "; ".join(unknown[:ERRORS_SHOWN])
        mend = t(
            "messages may have gone unread; send the report under Connections to the developers"
        )
        findings.append(Finding(what, good=True, said=said, mend=mend, is_open=True))
    return findings


def _describe_clock(clock: ServiceClock) -> Finding:
    """Say how far the PC's clock is from the chat service's; warn if none has told the time."""
    if clock.error is None:
        said = t("no chat service has told the time")
        mend = t("switch on time synchronisation (NTP): deadlines are judged by this clock")
        return Finding(t("clock"), good=True, said=said, mend=mend, is_open=True)
    said = t("%(seconds)s s off", seconds=f"{abs(clock.error.total_seconds()):.0f}")
    if clock.get_correction():
        said += "; " + t("the bot follows the chat service's time")
    return Finding(t("clock"), good=True, said=said)
