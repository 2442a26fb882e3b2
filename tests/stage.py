"""The stage for talks: the real App, the playground, a clock that obeys, and people at phones."""

import atexit
import shutil
import tempfile
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random

from sqlalchemy import delete
from sqlmodel import col, select
from telegram import Bot

from bot.database import Database
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.page.channel import PageChannel
from bot.page.site import Site
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.sending.outbox_sender import RateLimiter
from bot.telegram.channel import Telegram
from bot.telegram.payloads import get_raw_update
from bot.timing.clock import MovableClock
from bot.wiring.app import App
from bot.zalo.channel import ZaloChats
from bot.zalo.quota import Quota
from models.people import access
from models.people.actions import joining, mandates
from models.people.queries.members import list_member_units, list_representatives
from models.people.tables import Cluster, Role
from models.reminders.queries import load_snapshots
from models.scoring.actions import period as period_act
from models.scoring.queries.progress_board import find_latest_period
from models.scoring.tables import PeriodCode
from models.shared.dates import ZONE, compute_day_end, get_local_date
from models.shared.messaging_tables import Alarm, Letter
from tests.databases import CLUSTER, AtOnce, share_statements
from tests.inprocess import InProcess
from tests.page.phone import PagePhone, all_go_on
from tests.phone import Phone
from tests.remembered import remembered_conversation

MONDAY = datetime(2026, 11, 9, 1, 30, tzinfo=UTC)
"""8:30 in Vietnam."""
EVERYBODY = "everybody"


async def run_jobs(app):
    """Run the frequent jobs once, in order, since no scheduler runs in a test."""
    for job, _ in app._periodic.values():
        await job()
    await app.settle()


class Stage:
    """One installation with the sample clusters; nobody has joined yet."""

    def __init__(self, url, by_page=""):
        """`by_page`: who has a browser and no Telegram: part of a name, or everybody."""
        self.by_page, self.page_phones = by_page, []
        self.moment = MONDAY
        self.clock = MovableClock(lambda: self.moment)
        self.world = World(self.clock)
        self.url = url
        self.offset = 0
        self._joined = {}
        self._folder = Path(tempfile.mkdtemp(prefix="thidua-"))
        atexit.register(shutil.rmtree, self._folder, ignore_errors=True)
        self.store = Store(self._folder / "files")
        self.keys = KeyStore(self._folder / "keys")
        self.rng = Random(7)  # noqa: S311 - the same chances each time
        self._lives = 0
        self.notifiers = {}
        self.probes = {}
        self.pusher = None
        self.address = ""
        self.absent_after = timedelta.max  # tests skip days, in which the bot is taken to have run
        self.quota, self.talks_in_zalo = Quota(), False
        self.app = self.new_app()

    def new_app(self):
        """The bot's process, as after a start."""
        self.database = Database(self.url, durable=False)
        share_statements(self.database.engine)
        if self.database.is_sqlite:
            self.database._threads = AtOnce()
        self.bot = Bot(
            DEFAULT_TOKEN, request=InProcess(self.world), get_updates_request=InProcess(self.world)
        )
        self.page = PageChannel(self.database, self.clock, self._folder / "page")
        self._lives += 1
        self.remembers = False  # a test may have set this process up in any way
        pace = RateLimiter(per_second=10_000, chat_seconds=0.0)
        chats = ZaloChats(self.database, self.clock, self.address, self.notifiers, self.quota)
        app = App(
            self.database,
            Telegram(self.bot),
            self.store,
            self.keys,
            self.clock,
            self.rng,
            machine=self.clock,
            pace=pace,
            page=self.page,
            gather=0.0,
            # Where steps are remembered, the rows must not differ by chance.
            holder=f"{self._lives:032x}" if self.database.is_sqlite else "",
            reading=timedelta(),  # the clock stands still between two presses
            notifiers=chats.notifiers if self.talks_in_zalo else self.notifiers,
            zalo=chats,
            pusher=self.pusher,
            address=self.address,
        )
        app.presence.absent_after = self.absent_after
        for channel, probe in self.probes.items():
            app.watch_channel(channel, probe)
        self.site = Site(
            self.database,
            self.page,
            app.accept,
            self.keys,
            self.clock,
            store=self.store,
            has_zalo=False,
        ).make_app()
        return app

    async def serve_page(self, *call):
        """The page of the process that runs just now."""
        await self.site(*call)

    def mind_reading(self):
        """From now on people need a second to read what comes up; what is there they have read."""
        self.app.dispatcher.reading = timedelta(seconds=1)
        self.clock.advance(timedelta(seconds=1))

    async def begin(self):
        """Start without the tick: tests settle by hand."""
        await self.bot.initialize()
        await self.app.upkeep.recover_at_start()
        await self.app.reminders.create_missing_alarms()
        await self.app.notification_sender.refresh_addresses()
        if self.pusher:
            await self.app.push_sender.load_key()

    async def end(self):
        """Stop as on SIGTERM."""
        for phone in self.page_phones:
            await phone.wire.aclose()
        await self.app.stop()
        shutil.rmtree(self._folder, ignore_errors=True)

    async def restart(self):
        """The process dies (its memory with it) and another one takes up."""
        self.app.database.close()
        for phone in self.page_phones:
            phone.close()
        self.app = self.new_app()
        await self.begin()
        await self.settle()

    async def gets_another_bot(self):
        """The token of a new bot, which nobody has met, is entered; how its people come back."""
        people = self.world.people
        self.world = World(self.clock, tokens=["777:new"], bot_username="thidua_moi_bot")
        for person in people.values():
            self.world.add_person(person.first_name)
        self.offset = 0
        await self.restart()
        return lambda phone: Phone(self, phone.user_id)

    async def pull(self):
        """Fetch what waits at Telegram, as polling does; the raw updates."""
        raws = [get_raw_update(update) for update in await self.bot.get_updates(self.offset)]
        if raws:
            self.offset = raws[-1]["update_id"] + 1
        return raws

    async def settle(self):
        """Everything that waits is fetched, served and shown."""
        raws = await self.pull()
        while True:
            await self.app.accept(raws)
            await all_go_on(self.page_phones)
            await self.app.settle()
            if not (raws := await self.pull()):
                break
        for phone in self.page_phones:
            await phone.look_if_rung()

    async def later(self, **by):
        """Time passes, and the bot's tick comes round."""
        self.clock.advance(timedelta(**by))
        await run_jobs(self.app)
        await self.settle()

    def do(self, work):
        """One transaction, from outside the bot."""
        return self.database.do(work)

    # -- people -------------------------------------------------------------------------------

    def code_for(self, unit, role=Role.LEADER, cluster=CLUSTER):
        """A fresh invitation code for a unit's person."""

        def work(session):
            mandate = self._mandate(session, unit, role, cluster)
            return mandates.create_invitation(session, None, mandate, self.clock(), self.rng)

        return self.do(work)

    def _mandate(self, session, unit, role, cluster):
        row = session.exec(select(Cluster).where(Cluster.code == cluster)).one()
        today = get_local_date(self.clock())
        units = {unit.unit_id: unit.name for unit in list_member_units(session, row.id, today)}
        for speaker in list_representatives(session, row.id, today):
            if speaker.role == role and unit in units.get(speaker.unit_id, ""):
                return speaker.mandate_id
        raise LookupError(f"{unit} has no {role}")

    def stranger(self, name="Người lạ"):
        """Somebody with a phone and nothing else."""
        if self.by_page and (self.by_page == EVERYBODY or self.by_page in name):
            return PagePhone(self)
        return Phone(self, self.world.add_person(name))

    async def joins(self, unit, role=Role.LEADER, cluster=CLUSTER):
        """A unit's person joins with their code; the same person however often asked."""
        key = (unit, role, cluster)
        if key not in self._joined:
            self._joined[key] = await self._join(*key)
        return self._joined[key]

    @remembered_conversation
    async def _join(self, unit, role, cluster):
        phone = self.stranger(f"{unit} {role.value}")
        number = phone.user_id or phone.sign_in()
        self.do(lambda session: self._seat(session, number, unit, role, cluster))
        await phone.send("/start")
        return phone

    def _seat(self, session, user_id, unit, role, cluster):
        """What using an invitation does, without the talk about it (which has tests of its own)."""
        now, mandate = self.clock(), self._mandate(session, unit, role, cluster)
        code = mandates.create_invitation(session, None, mandate, now, self.rng)
        invitation = joining.load_invitation_for_code(
            session, user_id, code, now, get_local_date(now)
        )
        joining.accept_invitation(session, user_id, invitation.invitation_id, now)
        session.execute(
            delete(Letter).where(col(Letter.key).startswith(f"seat-changed:{mandate}:"))
        )

    async def head(self):
        """The leader of the head unit, Cục Thuế."""
        return await self.joins("Cục Thuế")

    def open_period(self, days=14, grace=10, cluster=CLUSTER, code=PeriodCode.YEAR_END):
        """The head opens the year-end period by the action itself; returns its id."""

        def work(session):
            row = session.exec(select(Cluster).where(Cluster.code == cluster)).one()
            now = self.clock()
            for speaker in list_representatives(session, row.id, get_local_date(now)):
                me = access.load_person_as_actor(session, speaker.person_id, get_local_date(now))
                if any(access.has_right(seat, access.Right.RUN) for seat in me.seats):
                    due = compute_day_end(get_local_date(now + timedelta(days=days)))
                    return period_act.open_period(
                        session, me, row.id, get_local_date(now).year, code, due, grace, now
                    )
            raise LookupError("no head")

        return self.do(work)

    def period(self, cluster=CLUSTER):
        """The period opened last."""

        def work(session):
            row = session.exec(select(Cluster).where(Cluster.code == cluster)).one()
            return find_latest_period(session, row.id)

        return self.do(work)

    def check_alarms(self):
        """Whatever was done, no reminder will be looked at too late: each action has woken them."""

        def work(session):
            now = self.clock()
            alarms = {alarm.cluster_id: alarm.at for alarm in session.exec(select(Alarm)).all()}
            for cluster_id, book in load_snapshots(session, sorted(alarms), now).items():
                steps = [
                    slot.at
                    for duty in book.duties
                    for slot in book.list_steps(duty, ZONE.key)
                    if slot.at > now
                ]
                assert alarms[cluster_id] <= min(steps, default=alarms[cluster_id])

        self.do(work)

    def rows(self, table, **equals):
        """Rows of a table, by their keys, for looking behind the screens."""

        def work(session):
            query = select(table).order_by(*table.__table__.primary_key)
            for name, value in equals.items():
                query = query.where(col(getattr(table, name)) == value)
            return list(session.exec(query).all())

        return self.do(work)
