"""Wires the inbox, the senders and the jobs together, and starts and stops them."""

import asyncio
import time
import uuid
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from random import Random, SystemRandom
from typing import Any

from apscheduler.triggers.base import BaseTrigger
from apscheduler.triggers.cron import CronTrigger
from markupsafe import Markup
from sqlalchemy.exc import DBAPIError

from bot.database import TRANSIENT, Database
from bot.files.store import Store
from bot.jobs.calendar_run import CalendarJob
from bot.jobs.clock_steps import PAUSE_AFTER_STEP, ClockRepair
from bot.jobs.dead_processes import find_jobs_with_work
from bot.jobs.issued_papers import PaperKeeper
from bot.jobs.lost_replies import CHECK_REPLIES_EVERY, LossyChannel, ask_again
from bot.jobs.maintenance import Upkeep
from bot.jobs.presence import Probe
from bot.jobs.reminders import ReminderJobs
from bot.jobs.timekeeper import Timekeeper
from bot.jobs.unattended_votes import settle_unattended_votes
from bot.jobs.vote_counting import VoteCounter
from bot.key_places.ballot_key_store import KeyStore
from bot.notifications.channel_traffic import STORED_EVERY, TrafficLog
from bot.notifications.paper_sender import PaperSender
from bot.notifications.push_sender import PushSender
from bot.notifications.sender import REFRESH_ADDRESSES_EVERY, NotificationSender
from bot.notifications.zalo_group_sender import GroupSender
from bot.sending import cards, outbox
from bot.sending.card_sender import CardSender
from bot.sending.channel import Channel, ChannelError, Notifier, Pusher, RateLimited
from bot.sending.channel_router import ChannelRouter
from bot.sending.file_sender import FileSender, Notice, RenderedFile
from bot.sending.group_letters import follow_group
from bot.sending.outbox_sender import LetterSender, RateLimiter
from bot.sending.paper_rendering import store_paper
from bot.sending.write_batch import GATHER_SECONDS, BatchWriter
from bot.storage.disk_space import is_full
from bot.system.logs import generate_reference, log_error, log_turn
from bot.timing.clock import Clock, read_system_clock
from bot.timing.scheduler import Job, PeriodicJob, Scheduler, repeat_every
from bot.timing.service_clock import FRESH_FOR
from bot.turns import inbox
from bot.turns.browser_channel import DirectChannel
from bot.turns.browser_replies import attach_files
from bot.turns.dispatch import MIN_READING_TIME, Dispatcher
from bot.turns.events import get_lane_id
from bot.turns.inbox import Lanes
from bot.turns.outcome import (
    DownloadNeeded,
    Effects,
    ParsingNeeded,
    PreparationNeeded,
    Prepared,
    TurnFailed,
    TurnRefused,
)
from bot.turns.uploads import Uploads
from handlers.toolkit.screen import TOAST_LIMIT
from models.people.actions.channels.reachability import mark_unreachable
from models.people.actions.channels.telegram_group import record_group_restriction
from models.people.queries.delivery_settings import Bar
from models.people.queries.push import PUSH
from models.people.queries.zalo_group import GROUP_INVITATION
from models.people.tables import AddressKind, identify_channel

SECOND = timedelta(seconds=1)
STOP_WITHIN = 8.0
BRIEF_JOBS = frozenset({"poll", "count", "recover", "heartbeat"})
BRIEF_JOB_STALLS_AFTER = timedelta(minutes=2)
JOB_STALLS_AFTER = timedelta(hours=1)
"""The other jobs work off a backlog in one run, such as a whole province's mail."""
SECRET_TRIES = 5
"""Attempts at a secret while its chat is rate-limited; it is not stored for a later retry."""


class NotifierContacts(Mapping[str, str]):
    """Maps each configured kind of notification to its contact, which may be learned late."""

    def __init__(self, notifiers: Mapping[AddressKind, Notifier], *, pushes: bool = False) -> None:
        self._notifiers = notifiers
        self._push = (PUSH,) if pushes else ()

    def __getitem__(self, kind: str) -> str:
        return self._collect()[kind]

    def __iter__(self) -> Iterator[str]:
        return iter(self._collect())

    def __len__(self) -> int:
        return len(self._collect())

    def _collect(self) -> dict[str, str]:
        contacts: dict[str, str] = {
            kind: notifier.contact for kind, notifier in self._notifiers.items()
        }
        if invitation := getattr(self._notifiers.get(AddressKind.ZALO_BOT), "group_invitation", ""):
            contacts[GROUP_INVITATION] = invitation
        return contacts | dict.fromkeys(self._push, "")


class App:
    """The running bot: inbox, dispatcher, senders and periodic jobs."""

    def __init__(
        self,
        database: Database,
        telegram: Channel | None,
        store: Store,
        keys: KeyStore,
        clock: Clock = read_system_clock,
        rng: Random | None = None,
        machine: Clock = read_system_clock,
        pace: RateLimiter | None = None,
        gather: float = GATHER_SECONDS,
        holder: str = "",
        reading: timedelta = MIN_READING_TIME,
        page: DirectChannel | None = None,
        address: str = "",
        zalo: Channel | None = None,
        pusher: Pusher | None = None,
        *,
        notifiers: Mapping[AddressKind, Notifier],
        local_address: str = "",
    ) -> None:
        self.database = database
        self.clock = clock
        self._data_paths = [store.root]
        if database.is_sqlite:
            self._data_paths.append(Path(str(database.engine.url.database)))
        self.holder = holder or uuid.uuid4().hex
        rng = rng or SystemRandom()
        self.traffic = TrafficLog(database, clock, notifiers)
        note_sent = partial(self.traffic.note, "telegram", "sent_at")
        ways = self.ways = ChannelRouter(keys, telegram, page, zalo, note_sent)
        self.shown: BatchWriter[cards.CardResult] = BatchWriter(self._record_card_results, gather)
        self.posted: BatchWriter[outbox.LetterResult] = BatchWriter(
            self._record_letter_results, gather
        )
        self.card_sender = CardSender(
            channel=ways,
            clock=clock,
            results=self.shown,
            on_gone=self._mark_unreachable,
            on_migrated=self._record_new_chat_id,
            on_bar=self._record_missing_right,
        )
        self.letter_sender = LetterSender(
            database=database,
            channel=ways,
            clock=clock,
            rng=rng,
            holder=self.holder,
            results=self.posted,
            on_gone=self._mark_unreachable,
            on_migrated=self._record_new_chat_id,
            limiter=pace or RateLimiter(),
            address=address,
        )
        self.notifiers = notifiers
        notifications = self.notification_sender = NotificationSender(
            database=database,
            notifiers=self.notifiers,
            clock=clock,
            rng=rng,
            holder=self.holder,
            address=address,
            get_bot_name=lambda: ways.username,
        )
        self.push_sender = PushSender(database, pusher, clock, rng, address)
        self.group_sender = GroupSender(database, self.notifiers, clock, rng, address)
        places = NotifierContacts(self.notifiers, pushes=pusher is not None)
        self.dispatcher = Dispatcher(
            channel=ways,
            rng=rng,
            holder=self.holder,
            keys=keys,
            reading=reading,
            page=address,
            notifier_contacts=places,
        )
        self.dispatcher.local_page = local_address
        self._page = page
        self._token_is_valid = True
        if page is not None:
            page.dispatcher = self.dispatcher
        self.uploads = Uploads(ways, store)
        self.file_sender = FileSender(
            ways,
            store,
            self._mark_unreachable,
            self._record_new_chat_id,
            partial(store_paper, database, store),
        )
        self.papers = PaperKeeper(database, store, clock)
        self.lanes = Lanes(self._serve_lane, self._prepare_turn)
        self._fetched: dict[int, Prepared] = {}
        self.upkeep = Upkeep(
            database=database,
            clock=clock,
            machine=machine,
            holder=self.holder,
            dispatcher=self.dispatcher,
            card_sender=self.card_sender,
            lanes=self.lanes,
        )
        self.presence = self.upkeep.presence
        self.reminders = ReminderJobs(database, ways, clock, rng, address)
        self.counting = VoteCounter(database, keys, clock, self.presence)
        self._on_demand: dict[str, Callable[[], Awaitable[int]]] = {
            "refresh": self.upkeep.redraw_stale_cards,
            "remind": self.reminders.enqueue_due_reminders,
            "letters": self.letter_sender.send_due,
            "edit": self.reminders.edit_outdated_letters,
            "papers": self.papers.render_waiting,
            "push": self.push_sender.send_due,
            "groups": self.group_sender.send_due,
        }
        clock_repair = ClockRepair(database, clock)
        self._periodic: dict[str, PeriodicJob] = {
            "clock": (clock_repair.run_if_requested, repeat_every(SECOND)),
            "day": (self.upkeep.start_new_day, repeat_every(SECOND)),
            "heartbeat": (self.presence.record_heartbeat, repeat_every(SECOND)),
            "recover": (self.upkeep.recover_abandoned_work, repeat_every(5 * SECOND)),
            "editions": (self.papers.issue_missing, repeat_every(SECOND)),
            "count": (self._count_due_votes, repeat_every(SECOND)),
            "addresses": (notifications.refresh_addresses, repeat_every(REFRESH_ADDRESSES_EVERY)),
            "traffic": (self.traffic.store, repeat_every(STORED_EVERY)),
            "notify": (notifications.send_due, repeat_every(SECOND)),
        }
        if isinstance(zalo, LossyChannel):
            repeat = partial(ask_again, zalo, self.card_sender, self.holder)
            self._periodic["replies"] = (repeat, repeat_every(CHECK_REPLIES_EVERY))
        if AddressKind.ZALO_BOT in notifiers:
            last_ballots = self.reminders.enqueue_last_ballots
            self._periodic["last ballots"] = (last_ballots, repeat_every(CHECK_REPLIES_EVERY))
        if mail := self.notifiers.get(AddressKind.MAIL):
            paper_sender = PaperSender(database, mail, store, clock)
            self._periodic["paper mails"] = (paper_sender.send_next, repeat_every(5 * SECOND))
        self.jobs = Scheduler(clock_repair.request, PAUSE_AFTER_STEP)
        self.jobs.never_paused.add("heartbeat")  # or the pause itself would be a gap
        self._effects: set[asyncio.Task[None]] = set()

    # -- lifecycle ----------------------------------------------------------------------------

    def watch_channel(self, channel: str, probe: Probe) -> None:
        """Let deadlines wait for a chat channel. Call it before `start`."""
        self.presence.probes[channel] = probe
        ask = partial(self.presence.ask_channel, channel)
        self._periodic = {f"hear-{channel}": (ask, repeat_every(SECOND)), **self._periodic}
        self.jobs.never_paused.add(f"hear-{channel}")

    def follow_chat_time(self, timekeeper: Timekeeper) -> None:
        """Have the chat services correct the app's clock. Call it before `start`."""
        for calls in self.traffic.calls.values():
            calls.clock = timekeeper.clock
        self.presence.timekeeper = timekeeper
        self.jobs.get_correction = timekeeper.clock.get_correction
        self._periodic["time"] = (timekeeper.ask_if_stale, repeat_every(FRESH_FOR))

    async def start(self) -> None:
        """Resume what the previous process left, and start the jobs."""
        await self.presence.settle_time()
        self.database.relay.start()
        await self.upkeep.recover_at_start()
        await self.reminders.create_missing_alarms()
        await self.notification_sender.refresh_addresses()
        await self.papers.load_backlog()
        await self.push_sender.load_key()
        for name, (job, trigger) in self._periodic.items():
            self._add_watched_job(name, job, trigger)
        self._add_watched_job("poll", self._start_jobs_with_work, repeat_every(SECOND))
        # By the clock, so that frequent restarts do not keep postponing it.
        self.jobs.add_job(
            "retention", self.upkeep.delete_old_rows, CronTrigger(minute=30, timezone="UTC")
        )
        settle_votes = partial(settle_unattended_votes, self.database, self.clock)
        self.jobs.add_job("terms", settle_votes, CronTrigger(minute="*/10", timezone="UTC"))
        calendars = CalendarJob(self.database, self.clock)
        self.jobs.add_job(
            "calendar", calendars.run_calendars, CronTrigger(minute="*/5", timezone="UTC")
        )
        self.jobs.start()

    def _add_watched_job(self, name: str, job: Job, trigger: BaseTrigger | None = None) -> None:
        """Schedule a job without which the bot is not ready."""
        limit = BRIEF_JOB_STALLS_AFTER if name in BRIEF_JOBS else JOB_STALLS_AFTER
        self.jobs.add_job(name, job, trigger, stalls_after=limit)

    async def stop(self) -> None:
        """Finish running work and record its results, within ten seconds."""
        self.letter_sender.stop()
        self.notification_sender.stop()
        try:
            async with asyncio.timeout(STOP_WITHIN):
                await self.presence.record_stop()
                await self.jobs.stop()
                await self.upkeep.stop()
                self.uploads.stop()
                await self.lanes.stop()
                await self.card_sender.wait_until_idle()
                await asyncio.gather(*self._effects, return_exceptions=True)
                await self.shown.flush()
                await self.posted.flush()
        except TimeoutError:
            log_error("stop", TimeoutError())
        await self.ways.stop()
        for notifier in self.notifiers.values():
            await notifier.stop()
        await self.push_sender.stop()
        self.database.close()

    async def settle(self) -> None:
        """Wait until no update, card, invalidation or letter is pending."""
        while True:
            await self.lanes.wait_until_idle()
            await asyncio.gather(*self._effects, return_exceptions=True)
            await self.card_sender.wait_until_idle()
            await self.shown.flush()
            await self.upkeep.wait_until_idle()
            waits = await self._find_jobs_with_work()
            done = await self._count_due_votes() if waits else 0
            for name, job in self._on_demand.items():
                done += await job() if name in waits else 0
            done += await self.notification_sender.send_due() if "bells" in waits else 0
            if not (done or self.lanes.is_busy()):
                return

    async def _start_jobs_with_work(self) -> None:
        """Poll for all on-demand jobs with one query: in most seconds none has work."""
        for name in await self._find_jobs_with_work() & self._on_demand.keys():
            self._add_watched_job(name, self._on_demand[name])

    async def _find_jobs_with_work(self) -> frozenset[str]:
        async with self.presence.attend():
            return await self.database.run(partial(find_jobs_with_work, now=self.clock()))

    async def _count_due_votes(self) -> int:
        async with self.presence.attend():
            return await self.counting.count_due_votes()

    def use_telegram(self, telegram: Channel | None) -> None:
        """Use Telegram once it has answered; None if it did not at the start."""
        self.ways.telegram = telegram
        if telegram is not None:
            self.upkeep.force_daily_redraw()  # cards may have been drawn without the bot's name

    def note_telegram_answer(self) -> None:
        """Note that Telegram has answered, and that nothing waits there."""
        self.presence.note_answer("telegram")

    def note_token_validity(self, valid: bool) -> None:
        """Note whether Telegram accepts the bot's token."""
        self._token_is_valid = valid

    async def is_ready(self) -> bool:
        """Say whether jobs run, the disk has room, and the database has the newest schema."""
        if self.jobs.list_stalled_jobs():
            return False
        if not self._token_is_valid or await asyncio.to_thread(is_full, *self._data_paths):
            return False
        try:
            return await asyncio.to_thread(self.database.is_current)
        except DBAPIError:
            return False

    # -- incoming -----------------------------------------------------------------------------

    async def accept(self, raws: list[Mapping[str, Any]]) -> None:
        """Store updates in the inbox; they may be acknowledged once this returns."""
        channels = {
            raw.get("channel") or identify_channel(lane)
            for raw in raws
            if (lane := get_lane_id(raw))
        }
        await self.presence.settle_time()
        if "telegram" in channels:
            self.traffic.note("telegram", "heard_at")
        write = partial(inbox.store_updates, raws=raws, now=self.clock())
        async with self.presence.attend():
            for channel in channels:
                await self.presence.hear(channel)
            written = self.database.run_soon(partial(self.database.do, write))
            if self.database.is_sqlite:  # their turns come next, and are committed with them
                for lane in filter(None, map(get_lane_id, raws)):
                    self.lanes.schedule_update(lane)
                await written
                return
            for lane in await written:
                self.lanes.schedule_update(lane)

    async def _serve_lane(self, lane: int) -> bool:
        """Handle a lane's next update and start its effects; False if there was none."""
        began = time.perf_counter()
        fetched = self._fetched.get(lane)
        outcome = await self.database.run_soon(partial(self._run_turn, lane, self.clock(), fetched))
        self._fetched.pop(lane, None)
        if outcome is None:
            return False
        log_turn(outcome.kind, outcome.route, (time.perf_counter() - began) * 1000)
        if not outcome.awaited or self._page is None:
            self._start_effects(outcome)
        elif outcome.files:
            self._start_task(self._store_downloads(self._page, outcome))
        else:
            self._page.wake_requests(outcome.update_id)
        return True

    async def _prepare_turn(self, lane: int, wanted: PreparationNeeded) -> None:
        """Download or parse what the lane's turn needs, while no transaction is open."""
        fetched = self._fetched.get(lane)
        if fetched is None or fetched.update_id != wanted.update_id:
            fetched = self._fetched[lane] = Prepared(wanted.update_id)
        if isinstance(wanted, DownloadNeeded):
            fetched.result = await self.uploads.fetch_file(wanted.chat_id, wanted.file)
        elif isinstance(wanted, ParsingNeeded) and (
            done := await self.uploads.run_parser(wanted.job)
        ):
            fetched.parsed.append(done)

    def _run_turn(self, lane: int, now: datetime, fetched: Prepared | None) -> Effects | None:
        """Run a turn in one transaction; after a rollback, show why in a second one."""
        do = self.database.do
        turns = self.dispatcher
        try:
            return do(partial(turns.handle_next_update, lane=lane, now=now, fetched=fetched))
        except TurnRefused as end:
            return self._show_refusal(end, now)
        except TurnFailed as end:
            return self._show_error(end.update_id, end.__cause__ or end, now)

    def _show_refusal(self, end: TurnRefused, now: datetime) -> Effects | None:
        """Show a refusal on the card. A bug in drawing that card must not block the lane."""
        refuse = partial(
            self.dispatcher.show_refusal, update_id=end.update_id, refusal=end.refusal, now=now
        )
        try:
            return self.database.do(refuse)
        except (*TRANSIENT, inbox.LaneBusy):
            raise
        except Exception as error:  # noqa: BLE001 - reported like any other bug
            return self._show_error(end.update_id, error, now)

    def _show_error(self, update_id: int, bug: BaseException, now: datetime) -> Effects | None:
        """Log a bug and report it on the home screen or a bare one; if both fail, go on."""
        reference = generate_reference()
        log_error("turn", bug, reference)
        apologise = partial(
            self.dispatcher.show_error, update_id=update_id, reference=reference, now=now
        )
        for plainly in (False, True):
            try:
                return self.database.do(partial(apologise, plainly=plainly))
            except (*TRANSIENT, inbox.LaneBusy):
                raise
            except Exception as error:  # noqa: BLE001 - the lane must go on
                log_error("apology", error, reference)

        self.database.do(partial(inbox.mark_done, update_id=update_id, now=now, error=reference))
        return Effects(update_id)

    # -- outgoing -----------------------------------------------------------------------------

    def _start_effects(self, effects: Effects) -> None:
        """After the commit: send the card, files and secrets, and answer the press."""
        if effects.files:
            self._start_task(self._send_files(effects))
        shown = None
        if effects.delivery and not (effects.files or len(effects.secrets) > 1):
            shown = self.card_sender.deliver(effects.delivery)
        if effects.secrets:
            self._start_task(self._send_secrets(shown, effects))
        if effects.callback_id:
            self._start_task(self._answer_callback(effects))
        if effects.remove:
            self._start_task(self._delete_input(effects))

    def _start_task(self, work: Any) -> None:
        task = asyncio.create_task(work)
        self._effects.add(task)
        task.add_done_callback(self._effects.discard)

    async def _answer_callback(self, effects: Effects) -> None:
        toast = effects.toast[:TOAST_LIMIT]
        with suppress(ChannelError):  # too old, or answered already: the card says everything
            await self.ways.answer_callback(
                effects.chat_id, effects.callback_id, toast, loud=effects.alert and bool(toast)
            )

    async def _delete_input(self, effects: Effects) -> None:
        with suppress(ChannelError):  # it stays in the chat, which harms nobody
            await self.ways.delete_message(effects.chat_id, effects.remove)

    async def _send_files(self, effects: Effects) -> None:
        """Send the files, then the card below them; a failure is reported on the card.

        The card is already committed. If the process dies here, recovery shows it in its old place,
        and the person presses again.
        """
        notice = await self.file_sender.send_files(effects.chat_id, effects.files)
        try:
            if notice is None:
                await self._move_card_to_bottom(effects.chat_id)
            else:
                await self._show_notice(effects.chat_id, notice, below=True)
        except Exception as error:  # noqa: BLE001 - recovery shows the card in its old place
            log_error("files", error)

    async def _move_card_to_bottom(self, chat_id: int) -> None:
        move = partial(cards.move_card_to_bottom, now=self.clock(), holder=self.holder)
        if delivery := await self.database.run(partial(move, chat_id=chat_id)):
            self.card_sender.deliver(delivery)

    async def _show_notice(self, chat_id: int, notice: Notice, *, below: bool) -> None:
        redraw = partial(self.dispatcher.redrawer.redraw_card, chat_id=chat_id, now=self.clock())
        if delivery := await self.database.run(partial(redraw, notice=notice, below=below)):
            self.card_sender.deliver(delivery)

    async def _store_downloads(self, page: DirectChannel, effects: Effects) -> None:
        """Make a reply's files ready for downloading; a failure is reported on the card."""
        chat_id = effects.chat_id
        files = list[dict[str, Any]]()

        async def keep(file: RenderedFile) -> None:
            about = {"name": file.name, "photo": file.as_photo, "caption": file.caption}
            files.append(
                {"key": await page.store_download(file.content), "size": len(file.content), **about}
            )

        try:
            if notice := await self.file_sender.send_files(chat_id, effects.files, keep):
                await self._show_notice(chat_id, notice, below=False)
            await self.database.run(
                partial(attach_files, update_id=effects.update_id, chat_id=chat_id, files=files)
            )
        except Exception as error:  # noqa: BLE001 - the page says that the file has not come
            log_error("files", error)
        page.wake_requests(effects.update_id)

    async def _send_secrets(self, shown: asyncio.Task[None] | None, effects: Effects) -> None:
        """Send one secret after its card, even if that failed; the card of several follows them."""
        if shown is not None:
            await asyncio.wait([shown])
        for secret in effects.secrets:
            await self._send_secret(effects.chat_id, secret)
        if len(effects.secrets) > 1:
            await self._move_card_to_bottom(effects.chat_id)

    async def _send_secret(self, chat_id: int, secret: Markup) -> None:
        """Send one secret, waiting out rate limits."""
        for _ in range(SECRET_TRIES):
            try:
                await self.ways.send_secret(chat_id, secret)
            except RateLimited as wait:
                await asyncio.sleep(wait.seconds)
            except ChannelError as error:
                log_error("secret", error)
                return
            else:
                return

    async def _record_card_results(self, results: list[cards.CardResult]) -> None:
        work = partial(
            cards.record_card_results, results=results, now=self.clock(), holder=self.holder
        )
        for delivery in await self.database.run(work):
            self.card_sender.deliver(delivery)

    async def _record_letter_results(self, results: list[outbox.LetterResult]) -> None:
        await self.database.run(
            partial(outbox.record_letter_results, results=results, now=self.clock())
        )
        self.letter_sender.note_recorded(results)

    async def _mark_unreachable(self, chat_id: int) -> None:
        """Record that a person has blocked the bot, or a group has removed it."""
        self.card_sender.forget_chat(chat_id)
        await self.database.run(partial(mark_unreachable, chat_id=chat_id, now=self.clock()))

    async def _record_missing_right(self, chat_id: int, bar: Bar) -> None:
        """Record which right the bot lacks in a group; empty if it lacks none."""
        await self.database.run(
            partial(record_group_restriction, chat_id=chat_id, bar=bar, now=self.clock())
        )

    async def _record_new_chat_id(self, old: int, new: int) -> None:
        self.card_sender.forget_chat(old)
        await self.database.run(partial(follow_group, old=old, new=new, now=self.clock()))
