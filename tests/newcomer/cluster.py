"""A cluster of newcomers on an empty installation, from the set-up link through the days."""

import contextlib
import re
from collections import Counter
from datetime import UTC, datetime, time, timedelta

from sqlalchemy import func
from sqlmodel import col, select

from bot.admin.admin_request import AdminVisits, Services
from bot.admin.links import ROOT, SIGN_IN
from bot.admin.routes import list_admin_routes
from bot.config import Config
from bot.jobs.calendar_run import CalendarJob
from bot.page.site import Site
from models.autopilot.queries.reviews import list_coming_reviews
from models.meetings.tables import Meeting
from models.people.tables import Person
from models.shared.audit import Audit
from models.shared.dates import ZONE, get_local_date
from models.shared.messaging_tables import Alarm, Letter, LetterState
from tests.admin.clerk import new_secret
from tests.databases import switch_everything_on
from tests.newcomer.browser import Browser
from tests.newcomer.mind import Mind, read_as_meant
from tests.newcomer.mistakes import MISTAKES
from tests.newcomer.user import Newcomer, log
from tests.stage import Stage

MORNING = time(9)
PATIENCE = 3
"""How often in a row the hall waits for nothing before a meeting counts as stuck."""
SET_UP_TAPS = 15
_RUNNING = select(Meeting.id).where(
    col(Meeting.roll_opened_at).is_not(None), col(Meeting.closed_at).is_(None)
)
_MESSAGES = (
    select(Person.name, func.count())
    .join(Letter, col(Letter.person_id) == Person.id)
    .where(Letter.state == LetterState.SENT)
    .group_by(Person.name)
)


@contextlib.asynccontextmanager
async def open_cluster(plan, url, folder, *, joins=True):
    """Start the program on an empty database, set the cluster up, and let its people join."""
    stage = Stage(url)
    stage.moment = datetime.combine(plan.start, MORNING, ZONE).astimezone(UTC)
    await stage.begin()
    try:
        cluster = Cluster(plan, stage, folder)
        await cluster.set_up()
        for unit in plan.units[: plan.joined] if joins else ():
            user = await cluster.join(unit)
            await user.follow()
            await user.run_errands()
        if plan.preparatory:
            await cluster.date_preparatory_meeting()
        if plan.has_all_features:
            stage.do(switch_everything_on)
        yield cluster
    finally:
        await stage.end()


class Cluster:
    """The people of one plan, and the clock. People look in only when they have been written to."""

    def __init__(self, plan, stage, folder):
        self.plan, self.stage, self.users = plan, stage, []
        self.mistakes = [MISTAKES[mishap.kind](mishap, self) for mishap in plan.mishaps]
        self.wishes = []
        """What the hall wants besides the main button, in order: a screen's words, and the act."""
        self.archives = {}
        """Each year's dossier as it was fetched last."""
        self.homes_changed_overnight = 0
        self.after_acts = []
        """Checks that run whenever somebody has done something outside a meeting."""
        self._codes, self._read, self._nights = {}, Counter(), 0
        self._config = Config(_env_file=None, public_url="https://thidua.example.vn").resolve_paths(
            folder
        )
        self._site = self._make_site()
        self.admin = self._make_user("")

    def _make_site(self):
        stage, config = self.stage, self._config
        database, clock = stage.database, stage.clock
        services = Services(
            config,
            database,
            stage.store,
            clock,
            AdminVisits(database, clock),
            bot_name=str,
            notifier_contacts={},
        )
        return Site(
            database, stage.page, stage.app.accept, stage.keys, clock,
            store=stage.store, more_routes=list_admin_routes(services),has_zalo=False,
        ).make_app()  # fmt: skip

    async def site(self, *call):
        """Serve the page of the program that runs just now."""
        await self._site(*call)

    @property
    def today(self):
        return get_local_date(self.stage.clock())

    def count_changes(self):
        return self.stage.do(lambda session: session.exec(select(func.max(Audit.id))).one())

    def _make_user(self, unit):
        return Newcomer(Browser(self.site), Mind(self.plan, unit), self)

    async def interrupt(self, user):
        """Let the user act on a wish, or make or mend a mistake; say whether she did."""
        if self.wishes and re.search(self.wishes[0][0], user.browser.text):
            await self.wishes.pop(0)[1](user)
            return True
        for mistake in self.mistakes:
            if await mistake.interrupt(user):
                return True
        return False

    async def set_up(self):
        """Follow the administrator's main button from the set-up link to the invitations."""
        admin = self.admin
        browser = admin.browser
        await browser.open(ROOT + SIGN_IN)
        await browser.press(browser.main_button, {"line.link": new_secret(self.stage)})
        while not (codes := browser.tree.xpath("string(//input[@name='line.codes']/@value)")):
            assert await admin.take_step(), browser.text
            assert admin.taps < SET_UP_TAPS, browser.text
        self._codes = dict(zip(self.plan.units, codes.split(), strict=True))

    async def join(self, unit):
        """Enter a unit's invitation code in a new browser."""
        user = self._make_user(unit)
        await user.browser.open("/")
        await user.press(user.browser.main_button, {"code": self._codes[unit]})
        self.users.append(user)
        return user

    async def date_preparatory_meeting(self):
        """Let the head type its day into the calendar. Everything else must follow from that."""
        head = self.users[0]
        await head.go_home()
        await head.tap("Thêm", "Lịch năm", "Họp trù bị", "Đổi ngày")
        await head.send(self.plan.preparatory)
        await head.press(head.browser.main_button)

    async def live_until(self, day):
        """Let everybody do what they are led to, until the morning of that day."""
        while self.today < day:
            await self._work_for_a_day()
            morning = datetime.combine(min(self._find_next_day(), day), MORNING, ZONE)
            if self._nights in self.plan.nights_off:
                await self._switch_off_until(morning)
            self._nights += 1
            await self.stage.later(seconds=(morning - self.stage.clock()).total_seconds())
            await CalendarJob(self.stage.database, self.stage.clock).run_calendars()
            await self.stage.settle()

    async def _switch_off_until(self, morning):
        """Leave every page at home and stop the program. Once it runs, they open on the new day."""
        log.debug("== %s, switched off until %s", self.today, morning.date())
        for user in self.users:
            await user.send(
                "/start"
            )  # unlike a link, this stores home as the screen to come back to
        await self.stage.app.stop()
        self.stage.clock.set(morning)
        await self.stage.restart()
        self._site = self._make_site()
        for browser in (user.browser for user in self.users):
            left = browser.text
            await browser.open("/")
            opened = browser.text
            await browser.press(browser.home_button)
            assert opened == browser.text, self.today
            self.homes_changed_overnight += opened != left

    def _find_next_day(self):
        """Leave out the days on which the product has nothing scheduled."""
        waiting = self.stage.rows(Letter, state=LetterState.WAITING)
        moments = [row.at for row in self.stage.rows(Alarm)] + [row.not_before for row in waiting]
        moments += self.stage.do(self._list_opening_times)
        meetings = [day for day in self._list_meeting_days() if day > self.today]
        return max(self.today + timedelta(days=1), min([*map(get_local_date, moments), *meetings]))

    def _list_opening_times(self, session):
        openings = (
            review.opening for review in list_coming_reviews(session, 1, self.stage.clock())
        )
        return [x.opens_at if x.is_announced else x.notice_at for x in openings if x]

    async def _work_for_a_day(self):
        if self.today in self._list_meeting_days():
            await self._hold_meeting()
        while users := self._list_notified():
            log.debug("== %s", self.today)
            for user in users:
                await self._visit(user)
            if self._is_meeting():
                await self._hold_meeting()

    async def _hold_meeting(self):
        """Let the hall act on its messages. When nothing moves, all look, and then they wait."""
        log.debug("== %s, meeting", self.today)
        waits = 0
        while True:
            if await self._let_hall_act(self.users):
                waits = 0
                while await self._let_hall_act(self._list_notified()):
                    pass
            elif self._is_meeting():
                waits += 1
                assert waits <= PATIENCE, [user.browser.text for user in self.users]
                await self.stage.later(minutes=6)
            else:
                return

    async def _let_hall_act(self, users):
        return any([await self._visit(user, is_in_meeting=True) for user in users])

    async def _visit(self, user, *, is_in_meeting=False):
        has_acted = await user.run_errands(is_in_meeting=is_in_meeting)
        if has_acted:
            await self.stage.later(seconds=5)
            for check in () if is_in_meeting else self.after_acts:
                await check()
        return has_acted

    def _list_meeting_days(self):
        return [get_local_date(row.starts_at) for row in self.stage.rows(Meeting) if row.called_at]

    def _is_meeting(self):
        return self.stage.do(lambda session: session.exec(_RUNNING).first()) is not None

    def _list_notified(self):
        counts = self.stage.do(lambda session: session.exec(_MESSAGES).all())
        sent = Counter({read_as_meant(name): count for name, count in counts})
        unread, self._read = sent - self._read, sent
        return [user for user in self.users if user.mind.name in unread]
