"""Runs the server. Each channel starts independently, and one working channel is enough."""

import asyncio
from collections.abc import Mapping
from contextlib import AsyncExitStack
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

from apscheduler.triggers.cron import CronTrigger
from apscheduler.triggers.date import DateTrigger
from sqlalchemy.exc import SQLAlchemyError

from bot.admin.admin_request import AdminVisits, Services
from bot.admin.routes import list_admin_routes
from bot.admin.settings_reload import Bind, serve_with_stored_settings
from bot.admin.welcome import Welcome, offer_start_in_chat, print_link, starts_in_chat
from bot.backups.schedule import run_backup_jobs
from bot.config import Config
from bot.database import Database
from bot.files.store import Store
from bot.jobs.receiver_lease import ReceiverLease
from bot.jobs.silent_channels import LOGS_EVERY, SilenceAlarm
from bot.jobs.timekeeper import Timekeeper
from bot.jobs.webhook_watch import store_receiving
from bot.key_places.ballot_key_store import KeyStore
from bot.key_places.choice import find_chosen_state_folder
from bot.network.web_server import bind_socket, serve_on_socket
from bot.notifications.channel_traffic import CallLog
from bot.notifications.push import WebPusher
from bot.page.channel import PageChannel
from bot.page.service import serve_page
from bot.page.site import Site
from bot.sending.channel import Channel, Notifier
from bot.serving.monitor import monitor_app
from bot.system.garbage_collector import pause_collector
from bot.system.logs import LOG, log_error
from bot.system.os_limits import forbid_core_dumps, raise_open_file_limit
from bot.system.signals import limit_time_to_stop, listen_for_stop, sleep_unless_stopped
from bot.telegram.bot_name import note_bot_name
from bot.telegram.interface import Callbacks, WebhookEndpoint
from bot.telegram.trial import TelegramTrial
from bot.timing.clock import read_system_clock
from bot.timing.scheduler import repeat_every
from bot.timing.service_clock import ServiceClock, forget_service_time
from bot.wiring.app import App
from bot.wiring.notifiers import create_notifiers, map_zalo_clients
from bot.zalo.channel import ZaloChats
from bot.zalo.incoming import Doorway
from bot.zalo.quota import Quota
from bot.zalo.service import (
    add_webhooks,
    choose_zalo_webhook,
    receive_zalo_messages,
    select_webhook_channels,
)
from handlers.intents.preloading import preload_indexes
from handlers.toolkit.i18n import set_default_language, translator
from models.people.queries.zalo_consent import ZALO_KINDS
from models.people.tables import AddressKind
from models.shared.dates import get_local_date
from models.shared.restores import redate_future_restore

if TYPE_CHECKING:
    from bot.telegram.service import Connection

RETRY_SECONDS = 3.0
PRELOAD_AFTER = timedelta(seconds=1)
"""Those who have waited for the start are answered first."""


def make_callbacks(app: App) -> Callbacks:
    """Return the app's methods that the Telegram channel calls."""
    report = partial(store_receiving, app.database, app.clock, "telegram")
    accept = TelegramTrial(app).accept
    lease = ReceiverLease(app.database, "telegram", app.holder, app.clock)
    return Callbacks(
        accept=accept,
        on_alive=app.note_telegram_answer,
        is_ready=app.is_ready,
        on_telegram=app.use_telegram,
        on_token=app.note_token_validity,
        on_receiving=report,
        clock=app.clock,
        lease=lease,
    )


def schedule_silence_alarm(app: App, config: Config) -> SilenceAlarm:
    """Have the app watch for channels that are down or have fallen silent."""
    alarm = SilenceAlarm(
        database=app.database,
        clock=app.clock,
        holder=app.holder,
        # A stored token that Telegram refused at the start is missing from `config`.
        channels=config.with_stored().list_channels(),
        mail=app.notifiers.get(AddressKind.MAIL),
        operator=config.push_contact,
        t=translator(config.language),
        get_running_since=lambda: app.presence.back_at,
    )
    app.jobs.add_job("outages", alarm.log_outages, repeat_every(LOGS_EVERY))
    app.jobs.add_job("silence", alarm.warn, CronTrigger(minute=40, timezone="UTC"))
    return alarm


def schedule_preloading(app: App) -> None:
    """Have the app build the indexes for typed requests, outside the database's thread."""
    preload = partial(asyncio.to_thread, preload_indexes, get_local_date(app.clock()))
    soon = DateTrigger(read_system_clock() + PRELOAD_AFTER, timezone="UTC")
    app.jobs.add_job("preload", preload, soon)


def _make_noting_callbacks(app: App, config: Config) -> Callbacks:
    """Return the app's callbacks, which also note the bot's name once Telegram has answered."""

    def on_telegram(telegram: Channel | None) -> None:
        app.use_telegram(telegram)
        if telegram is not None:
            note_bot_name(config, telegram.username)

    return replace(make_callbacks(app), on_telegram=on_telegram)


def _make_telegram(config: Config, calls: CallLog) -> Connection | None:
    """Create the connection to Telegram. Without a token, its libraries are not even loaded."""
    if not config.telegram_token:
        return None
    with pause_collector():
        from bot.telegram.channel import make_bot
        from bot.telegram.service import Connection

    token = config.telegram_token.get_secret_value()
    return Connection(make_bot(token, config.telegram_api_url, calls))


def _watch_channels(
    app: App,
    telegram: Connection | None,
    notifiers: Mapping[AddressKind, Notifier],
    clock: ServiceClock,
) -> None:
    """Let deadlines wait for each chat channel that is set up, and the clock follow them."""
    clients = {"telegram": telegram} if telegram else {}
    chats = clients | map_zalo_clients(notifiers)
    for channel, client in chats.items():
        app.watch_channel(channel, client.probe)
    if chats:
        app.follow_chat_time(Timekeeper(clock, [client.ask_time for client in chats.values()]))


def _load_clock(config: Config) -> ServiceClock:
    if not config.has_bot:
        forget_service_time(config.keys_dir)
    return ServiceClock(config.keys_dir)


async def _greet(app: App, config: Config, telegram: Connection | None, welcome: Welcome) -> None:
    """Make the first calls, which also tell the time; then do what has waited for that."""
    if telegram is not None:
        await telegram.greet_first(_make_noting_callbacks(app, config))
    await app.presence.settle_time()
    timekeeper = app.presence.timekeeper
    try:
        if timekeeper and timekeeper.clock.is_fresh:
            await app.database.run(partial(redate_future_restore, now=app.clock()))
        if not await starts_in_chat(app, config):
            await print_link(app, welcome)
    except SQLAlchemyError as error:  # the start waits for the database
        log_error("start", error)


async def _start_with_retries(app: App, stop: asyncio.Event) -> bool:
    """Start the app, retrying while the database is unavailable; False if stopped first."""
    while not stop.is_set():
        try:
            await app.start()
        except SQLAlchemyError as error:
            log_error("start", error)
            await sleep_unless_stopped(stop, RETRY_SECONDS)
        else:
            return True
    return False


async def _serve_monitoring(stack: AsyncExitStack, app: App, config: Config) -> None:
    """Serve the monitoring endpoints until the stack closes; a port in use is only logged."""
    try:
        listener = bind_socket(config.monitor_listen)
    except OSError:
        LOG.warning("no metrics: MONITOR_LISTEN=%s is in use", config.monitor_listen)
        return
    await stack.enter_async_context(serve_on_socket(monitor_app(app, config), listener))
    LOG.info("metrics at http://%s/metrics", config.monitor_listen)


async def serve_until_stopped(config: Config, webhook: str | None, welcome: Welcome) -> None:
    """Serve until told to stop (`thidua run`). Telegram is polled, or calls the URL `webhook`.

    Raises TokenUnknownError. Raises OSError if the webhook's port is in use, or if the page's is
    and there is no Telegram bot.
    """
    # A webhook's secret derives from the bot's token, so an administrator who entered that could
    # forge messages. Such a bot is polled.
    if webhook and not config.is_fixed("telegram"):
        LOG.warning("--webhook is ignored: it needs TELEGRAM_TOKEN in .env or the environment")
        webhook = None
    raise_open_file_limit()
    forbid_core_dumps()
    stop = listen_for_stop()
    limit_time_to_stop(partial(LOG.error, "the stop hangs; ending by force"))
    await serve_with_stored_settings(config, partial(_serve, webhook, welcome), stop)


async def _serve(
    webhook: str | None, welcome: Welcome, config: Config, stop: asyncio.Event, bind: Bind
) -> None:
    set_default_language(config.language)
    token = config.telegram_token
    hook = (
        WebhookEndpoint(webhook, bind_socket(config.webhook_listen)) if webhook and token else None
    )
    database = Database(config.database_url)
    keys = KeyStore(config.keys_dir, find_chosen_state_folder(config))
    store = Store(config.files_dir, config.files_most_gb * 10**9)
    clock = _load_clock(config)
    # Zalo's letters pass through this channel too, so it is needed even if no page is served.
    page = PageChannel(database, clock, config.files_dir / "page")
    address = config.link_url
    notifiers = create_notifiers(config, database, clock)
    quota = Quota(config.zalo_bot_monthly)
    chats = ZaloChats(database, clock, address, notifiers, quota)
    pusher = (
        WebPusher(config.public_url, config.choose_push_contact(), clock)
        if config.offers_push
        else None
    )
    app = App(
        database,
        None,
        store,
        keys,
        clock,
        machine=clock,
        reading=timedelta(seconds=config.reading_seconds),
        page=page,
        address=address,
        local_address=config.page_url,
        notifiers=chats.notifiers,
        zalo=chats,
        pusher=pusher,
    )
    door = Doorway(database, clock, address, app.accept, quota)
    telegram = _make_telegram(config, app.traffic.calls["telegram"])
    zalo_webhook = ""
    _watch_channels(app, telegram, notifiers, clock)
    # An administrator who chooses the mail server could read the sign-in codes.
    app.dispatcher.mail_signs_in = config.is_fixed("mail")
    admin = Services(
        config=config,
        database=database,
        store=store,
        clock=clock,
        visits=AdminVisits(database, clock),
        bot_name=lambda: app.ways.username,
        notifier_contacts=app.dispatcher.notifier_contacts,
    )
    try:
        await _greet(app, config, telegram, welcome)
        async with AsyncExitStack() as stack:
            await stack.enter_async_context(run_backup_jobs(config, database, clock))
            if config.web_listen:
                site = Site(
                    database=database,
                    page=page,
                    accept=app.accept,
                    keys=keys,
                    clock=clock,
                    address=config.public_url,
                    mails=AddressKind.MAIL in notifiers and app.dispatcher.mail_signs_in,
                    store=store,
                    more_routes=list_admin_routes(admin),
                    plain_http=config.allows_plain_http,
                    has_zalo=any(kind in notifiers for kind in ZALO_KINDS),
                )
                try:
                    url = await stack.enter_async_context(
                        serve_page(
                            add_webhooks(
                                site.make_app(), select_webhook_channels(config, notifiers), door
                            ),
                            page,
                            config.web_listen,
                            config.trusted_proxies,
                            bind,
                        )
                    )
                    LOG.info("page at %s", url)
                    zalo_webhook = await choose_zalo_webhook(config)
                except OSError as error:
                    if telegram is None:
                        raise
                    log_error("page", error)
            if config.monitor_listen:
                await _serve_monitoring(stack, app, config)
            if await _start_with_retries(app, stop):
                schedule_silence_alarm(app, config)
                schedule_preloading(app)
                lease = ReceiverLease(database, AddressKind.ZALO_BOT.value, app.holder, clock)
                await stack.enter_async_context(
                    receive_zalo_messages(notifiers, door, zalo_webhook, lease)
                )
                await stack.enter_async_context(offer_start_in_chat(app, config, welcome))
                if telegram is not None:
                    await telegram.listen(_make_noting_callbacks(app, config), stop, hook)
                await stop.wait()
    finally:
        await app.stop()
        if telegram is not None:
            await telegram.close()
