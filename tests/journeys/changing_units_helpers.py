"""A cluster's years in which its units change on 1 July and on 1 January."""

from dataclasses import dataclass
from datetime import date, timedelta
from functools import partial

from models.meetings.actions.review_deadlines import adopt_schedule, propose_schedule
from models.people.actions.features import set_features
from models.people.actions.mandates import create_invitation, create_seat
from models.people.queries.members import map_unit_names
from models.people.rules.features import Feature
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import Cluster, Role, Unit
from models.scoring.tables import Period, PeriodCode, Sheet, SheetState
from models.shared.dates import get_local_date, is_working
from models.voting.actions.units.membership import change_units
from models.year.rules.steps import make_moment_at_hour
from tests.autopilot.story_helpers import NAMES
from tests.autopilot.years_helpers import (
    UNITS,
    Mornings,
    connect_and_invite,
    create_cluster,
    enter_conference,
    set_clock,
)
from tests.bot.group_helpers import Group
from tests.journeys.people_helpers import TelegramUser, ZaloUser
from tests.journeys.year_helpers import join, wait_for_news
from tests.newcomer.mind import PEOPLE
from tests.people.consents import confirm_latest, do_with_consent
from tests.scoring.way import PeriodDriver

HEAD, DEPUTY, MERGED, LEAVER = UNITS
JOINER = "Hội Khuyến học"
SUCCESSOR = "Hội Nhân đạo"


@dataclass(frozen=True)
class Review:
    year: int
    code: PeriodCode
    name: str
    conference: date
    units: frozenset[str]


class ChangingYears(PeriodDriver):
    """The head keeps a diary. Everybody submits on every second reminder of a sheet."""

    def __init__(self, installation):
        self.installation = installation
        self.stage = installation.stage
        self.people = {}
        self.diary = {}
        self.posts = []
        """What the bot has written in the cluster's group, with the day."""

    @property
    def today(self):
        return get_local_date(self.stage.clock())

    def act(self, action, *args):
        return self.stage.do(lambda s: action(s, self.head(s), *args, self.stage.clock()))

    def plan(self, day, step, *args):
        self.diary.setdefault(day, []).append(partial(step, *args))

    def map_units(self):
        ids = [unit.id for unit in self.stage.rows(Unit)]
        names = self.stage.do(lambda session: map_unit_names(session, ids, self.today))
        return {name: unit_id for unit_id, (name, _) in names.items()}

    def list_submitted(self, review):
        """Map the name of each unit that has a sheet in the review to whether it is submitted."""
        [period] = self.stage.rows(Period, year=review.year, code=review.code)
        names = {unit_id: name for name, unit_id in self.map_units().items()}
        sheets = self.stage.rows(Sheet, period_id=period.id)
        return {names[x.unit_id]: x.state == SheetState.SUBMITTED for x in sheets}

    async def set_up(self, day, beginning, first):
        set_clock(self.stage, day, 14)
        pc = await create_cluster(self.stage, beginning=beginning)
        await enter_conference(pc, first.conference, NAMES[first.code])
        invitations = await connect_and_invite(self.installation, pc)
        self.cluster = self.stage.rows(Cluster)[0].code

        channels = (TelegramUser, TelegramUser, TelegramUser, ZaloUser)
        for unit, channel, name in zip(UNITS, channels, PEOPLE, strict=False):
            self.people[unit] = channel(self.installation, name)
        await join(self.people.values(), invitations)
        self.stage.do(lambda session: set_features(session, 1, Feature.REPORTS))
        self.group = Group(self.stage, self.people[HEAD].phone)
        await self.stage.settle()
        await self.stage.later(minutes=1)
        await self.group.press(self.people[HEAD].phone)
        await self.stage.later(hours=1)
        await wait_for_news(self.stage)
        self.mornings = Mornings(self.stage, self.people.values())

    async def live_until(self, last_day):
        day = self.today
        while (day := day + timedelta(days=1)) <= last_day:
            if not (is_working(day) or day in self.diary):
                continue
            known = len(self.group.posts)
            await self.mornings.live_through(day)
            for person in self.people.values():
                await self.submit_if_reminded(person)
            for step in self.diary.pop(day, []):
                await step()
                await self.mornings.deliver()
            self.posts += [(day, post.data["text"]) for post in self.group.posts[known:]]

    async def submit_if_reminded(self, person):
        reminders = [x for x in self.mornings.unasked[person] if "chưa nộp bảng" in x.text]
        if not reminders or reminders[-1].day != self.today or len(reminders) % 2:
            return
        await person.follow_reminder()
        await person.send("đạt hết")
        await person.choose("Nộp")
        assert "Mã tiếp nhận" in person.screen
        await self.stage.settle()

    async def change(self, kind, day, units=(), name=""):
        ids = [self.map_units()[unit] for unit in units]
        request = UnitRequest(ChangeKind(kind), day, *ids, name=name, short_name=name)
        now = self.stage.clock()
        do_with_consent(self.stage, lambda s: change_units(s, self.head(s), 1, request, now))

    async def invite(self, unit, name):
        unit_id = self.map_units()[unit]

        def make_code(session):
            now, head = self.stage.clock(), self.head(session)
            cluster = session.get_one(Cluster, 1)
            seat = create_seat(session, head, cluster, unit_id, name, Role.LEADER, now, self.today)
            return create_invitation(session, head, seat, now, self.stage.rng)

        person = TelegramUser(self.installation, name)
        await person.send(self.stage.do(make_code))
        await person.choose("Đúng")
        await confirm_latest(self.stage)
        self.people[unit] = person
        self.mornings.unasked[person] = []

    async def choose_day(self, review):
        args = (1, review.code, make_moment_at_hour(review.conference))
        proposal = self.act(partial(propose_schedule, year=review.year), *args)
        self.act(partial(adopt_schedule, year=review.year), *args, proposal.fingerprint)

    async def open_table(self, review):
        [period] = self.stage.rows(Period, year=review.year, code=review.code)
        self.period_id = period.id
        self.close()
        self.open()

    async def publish_table(self):
        self.agree()
        self.publish()

    def plan_review(self, review):
        self.plan(review.conference - timedelta(days=8), self.open_table, review)
        self.plan(review.conference, self.publish_table)
