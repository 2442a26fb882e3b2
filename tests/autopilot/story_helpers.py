"""A cluster's years under one kind of head: what it plans, and how its people live them."""

from dataclasses import dataclass
from datetime import date, timedelta
from functools import partial
from random import Random

from sqlalchemy import delete

from bot.jobs.unattended_votes import settle_unattended_votes
from handlers.meetings.meeting_letters_view import propose_title
from handlers.toolkit.i18n import translator
from models.elections.actions.succession import name_successor
from models.meetings.actions.meeting import call_meeting, create_draft
from models.meetings.actions.review_deadlines import adopt_schedule, propose_schedule
from models.meetings.actions.rollcall import end_meeting
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.queries.rollcall import load_roll_call
from models.people.tables import Cluster
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import (
    find_working_day_by,
    find_working_day_from,
    get_local_date,
    is_working,
)
from models.shared.messaging_tables import IS_WAITING, Alarm, Letter
from models.shared.years import YearKind
from models.voting.actions.casting import cast_vote
from models.voting.actions.counting import close_early, number_count_minutes
from models.voting.queries.outcome.minutes import count_minutes, load_minutes
from models.voting.tables import Motion
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import make_moment_at_hour
from tests.autopilot.home_helpers import find_stale_task
from tests.autopilot.years_helpers import (
    Mornings,
    connect_and_invite,
    create_cluster,
    enter_conference,
    set_clock,
)
from tests.journeys.people_helpers import TelegramUser, ZaloUser
from tests.journeys.year_helpers import join, wait_for_news
from tests.newcomer.mind import PEOPLE
from tests.scoring.way import PeriodDriver

MID_YEAR = PeriodCode.MID_YEAR
YEAR_END = PeriodCode.YEAR_END
NAMES = {MID_YEAR: "Hội nghị sơ kết", YEAR_END: "Hội nghị tổng kết"}
CHANNELS = (ZaloUser, TelegramUser, ZaloUser, TelegramUser)
ROTATION = (0, 2, 3)
"""The places in `UNITS` of the heads, in turn. The second unit stays the deputy."""
SHORTEST_REVIEW = timedelta(days=18)
CONFERENCES = {
    (YearKind.CALENDAR, "bot"): {MID_YEAR: (0, 7, 27), YEAR_END: (1, 1, 21)},
    (YearKind.CALENDAR, "paper"): {MID_YEAR: (0, 6, 25), YEAR_END: (0, 11, 26)},
    (YearKind.CALENDAR, "idle"): {MID_YEAR: (0, 7, 10), YEAR_END: (0, 12, 10)},
    (YearKind.CALENDAR, "vote"): {MID_YEAR: (0, 6, 21), YEAR_END: (0, 12, 6)},
    (YearKind.SCHOOL, "bot"): {MID_YEAR: (0, 12, 29), YEAR_END: (1, 8, 24)},
    (YearKind.SCHOOL, "paper"): {MID_YEAR: (1, 1, 20), YEAR_END: (1, 5, 26)},
}
"""Calendar years after the year's number, month and day. In the bot, a year closes in the next."""


@dataclass(frozen=True)
class Conference:
    year: int
    code: PeriodCode
    day: date
    is_typed: bool


@dataclass(frozen=True)
class Story:
    """What is to happen. It asks the program for nothing but the working days."""

    year_kind: YearKind
    way: str
    """In the `bot` she dates and calls each conference. On `paper` she dates the first two, and
    closes the scoring in the hall. An `idle` head does nothing after the set-up. Who decides by
    `vote` dates no conference, and holds the votes on its day instead."""
    month: int
    years: int = 2
    diligence: float = 1
    """The chance that she does a step of a review in the bot."""
    has_table: bool = True

    @property
    def is_school(self):
        return self.year_kind is YearKind.SCHOOL

    @property
    def first_day(self):
        return date(2027, self.month, 1)

    def find_year(self, day):
        return day.year - (self.is_school and day.month < 8)

    def name_year(self, year):
        return f"năm học {year}–{year + 1}" if self.is_school else f"năm {year}"

    def list_conferences(self):
        conferences = []
        last_days = {}
        for year in range(2026, 2033):
            for code, (later, month, day_of_month) in CONFERENCES[self.year_kind, self.way].items():
                day = date(year + later, month, day_of_month)
                if day < self.first_day + SHORTEST_REVIEW:
                    continue
                is_default = self.way == "idle" and code is MID_YEAR
                is_inherited = self.way != "bot" and code in last_days and not is_default
                if is_inherited:
                    day = last_days[code].replace(year=day.year)
                last_days[code] = find_working_day_by(day)
                is_typed = not (is_default or is_inherited)
                conferences.append(Conference(year, code, last_days[code], is_typed))
        return [x for x in conferences if x.year < conferences[0].year + self.years]


@dataclass(frozen=True)
class Paper:
    day: date
    title: str
    signer: str


class Life(PeriodDriver):
    """Plays a story. Heads keep a diary, and everybody answers what the bot asks."""

    aftermath = timedelta(days=14)
    """How long the story goes on after its last conference."""
    invitation_lead = timedelta(days=16)
    """How long before a conference the head sends its invitations."""
    months_to_launch = 4
    """For how many months of a year its launch and agreement are still to be done."""

    def __init__(self, installation, story):
        self.installation = installation
        self.stage = installation.stage
        self.story = story
        self.conferences = story.list_conferences()
        self.first_year = self.conferences[0].year
        self.year = self.first_year
        """The year of the review that is being worked on."""
        self.terms = {date.min: ROTATION[0]}
        """From which day each unit is to be in office."""
        self.rng = Random(3)  # noqa: S311 - the same omissions each time
        self.diary = {}
        self.unasked = []
        self.minutes = []
        self.count_minutes = []
        self.homes = {}
        """For the first of each month, the units' main buttons that are not to be done any more."""

    @property
    def today(self):
        return get_local_date(self.stage.clock())

    def find_year_head(self, year):
        return ROTATION[(year - self.first_year) % len(ROTATION)]

    def find_head_on(self, day):
        return self.terms[max(first_day for first_day in self.terms if first_day <= day)]

    def head(self, session):
        return self.actors(session)[self.find_year_head(self.year) + 1]

    def act(self, action, *args):
        return self.stage.do(lambda s: action(s, self.head(s), *args, self.stage.clock()))

    def remembers(self):
        return self.rng.random() < self.story.diligence

    def plan(self, day, step, *args):
        tomorrow = self.today + timedelta(days=1)
        self.diary.setdefault(find_working_day_from(max(day, tomorrow)), []).append((step, args))

    async def play(self):
        await self.set_up()
        last_day = self.conferences[-1].day + self.aftermath
        days = [self.today + timedelta(days=n) for n in range(1, (last_day - self.today).days)]
        if self.story.way != "idle":
            self.fill_diary(days)

        for day in days:
            if self.story.find_year(day) != self.story.find_year(day + timedelta(days=1)):
                set_clock(self.stage, day, 7)  # elections take effect on the year's last day
                await settle_unattended_votes(self.stage.database, self.stage.clock)
            if day.day == 1:
                self.look_at_homes(day)
            if not self.is_eventful(day):
                continue

            await self.mornings.live_through(day)
            for place, person in enumerate(self.people):
                if place or self.story.way != "idle":
                    await self.answer_messages(person)
            for step, args in self.diary.pop(day, []):
                await step(*args)
                await self.mornings.deliver()

    def look_at_homes(self, day):
        set_clock(self.stage, day, 7)
        stale = self.stage.do(
            lambda s: [find_stale_task(self, s, actor) for actor in self.actors(s).values()]
        )
        self.homes[day] = [task for task in stale if task]

    def is_eventful(self, day):
        """Say whether anything may happen. Between the reviews, most days are skipped."""
        if not is_working(day):
            return False
        is_in_season = any(-12 <= (x.day - day).days <= 55 for x in self.conferences)
        if is_in_season or day in self.diary:
            return True
        return any(get_local_date(alarm.at) <= day for alarm in self.stage.rows(Alarm))

    async def set_up(self):
        set_clock(self.stage, self.story.first_day, 14)
        step = "start" if self.conferences[0].code is MID_YEAR else "review"
        beginning = f"{self.story.year_kind}-{self.first_year}-{step}"
        pc = await create_cluster(self.stage, has_table=self.story.has_table, beginning=beginning)
        await self.enter_first_date(pc)
        invitations = await connect_and_invite(self.installation, pc)

        self.cluster = self.stage.rows(Cluster)[0].code
        self.people = [
            user(self.installation, x) for user, x in zip(CHANNELS, PEOPLE, strict=False)
        ]
        await join(self.people, invitations)
        await self.stage.later(hours=1)
        await wait_for_news(self.stage)
        self.mornings = Mornings(self.stage, self.people)
        self.unasked = list(self.mornings.unasked.values())

    async def enter_first_date(self, pc):
        first = next(x for x in self.conferences if x.is_typed)
        await enter_conference(pc, first.day, NAMES[first.code])

    def list_announced(self):
        """List the conferences of which every unit must be reminded."""
        return self.conferences

    def fill_diary(self, days):
        for day in days:
            if day.day == 6:
                self.plan(day, self.hold_quick_vote)

        for conference in self.conferences:
            self.plan_review(conference)

    def plan_review(self, conference):
        if conference.is_typed and conference is not self.conferences[0]:
            self.plan(conference.day - timedelta(days=100), self.choose_day, conference)
        if self.story.way == "bot":
            self.plan(conference.day - self.invitation_lead, self.invite, conference)
            self.plan(conference.day - timedelta(days=8), self.settle_scores, conference)
        else:
            self.plan(conference.day, self.close_in_hall, conference)

    async def answer_messages(self, person):
        news = "\n".join(x.text for x in self.mornings.unasked[person] if x.day == self.today)
        if "chưa nộp bảng" in news:
            await person.follow_reminder()
            await person.send("đạt hết")
            await person.choose("Nộp")
            assert "Mã tiếp nhận" in person.screen
            await self.stage.settle()
            await self.mornings.send_notifications()  # the head may hear of the last sheet

        if "đã họp chưa" in news:
            await person.choose("Đã họp rồi", "Chỉ đánh dấu đã họp")
            held = [x for x in self.conferences if x.day < self.today][-1]
            if held.code is YEAR_END:
                await self.record_successor(held.year + 1)
                await self.mornings.deliver()

    async def record_successor(self, year):
        self.year = year - 1
        place = self.find_year_head(year)
        self.act(name_successor, 1, self.year, place + 1, None)
        begins_on = date(year, 8 if self.story.is_school else 1, 1)
        self.terms[max(begins_on, self.today + timedelta(days=1))] = place

    async def choose_day(self, conference):
        self.year = conference.year
        args = (1, conference.code, make_moment_at_hour(conference.day))
        proposal = self.act(partial(propose_schedule, year=self.year), *args)
        self.act(partial(adopt_schedule, year=self.year), *args, proposal.fingerprint)

    async def invite(self, conference):
        if not self.remembers():
            return
        self.year = conference.year
        kind = REVIEW_OF[conference.code].kind
        at = make_moment_at_hour(conference.day)
        year = self.stage.do(lambda session: choose_meeting_year(session, 1, kind, at))
        title = propose_title(kind, year, translator("vi").for_years(self.story.year_kind))

        meeting_id = self.act(create_draft, 1, kind, title, at)
        self.act(call_meeting, meeting_id)
        self.plan(conference.day, self.hold_conference, meeting_id)

    async def hold_conference(self, meeting_id):
        self.act(end_meeting, meeting_id)
        minutes = self.stage.do(
            lambda s: load_minutes(s, load_roll_call(s, self.head(s), meeting_id, self.today))
        )
        self.minutes.append(Paper(self.today, minutes.roll.title, minutes.chair.unit))

        held = [x for x in self.conferences if x.day <= self.today][-1]
        if held.code is YEAR_END:
            await self.record_successor(held.year + 1)

    def turn_to(self, conference):
        self.year = conference.year
        [period] = self.stage.rows(Period, year=conference.year, code=conference.code)
        self.period_id = period.id

    async def close_in_hall(self, conference):
        self.turn_to(conference)
        self.close()

    async def settle_scores(self, conference):
        self.turn_to(conference)
        for step in (self.close, self.appraise_all, self.open):
            if not self.remembers():
                return
            step()
        self.plan(conference.day - timedelta(days=1), self.agree_scores)

    async def agree_scores(self):
        self.agree()

    async def hold_quick_vote(self):
        place = self.find_head_on(self.today)
        person = self.people[place]
        await person.send("lấy ý kiến việc góp quỹ cụm 2 triệu")
        if person.is_offered("Việc khác"):  # a review's own decisions are offered first
            await person.choose("Việc khác")
        await person.choose("Mở biểu quyết")
        motion = self.stage.rows(Motion)[-1]

        def vote_and_count(session):
            now = self.stage.clock()
            actors = self.actors(session)
            for unit_id, actor in actors.items():
                cast_vote(session, actor, motion.id, unit_id, ["yes"], now, self.stage.rng)
            head = actors[place + 1]
            close_early(session, self.stage.keys, head, motion.id, now)
            paper_id = number_count_minutes(session, head, motion.session_id, now)
            # Sending each result to everybody would take a quarter of the test's time.
            session.execute(delete(Letter).where(Letter.made_at == now, IS_WAITING))
            return count_minutes(session, head, paper_id)

        minutes = self.stage.do(vote_and_count)
        self.count_minutes.append(Paper(self.today, minutes.session_title, minutes.head.unit))
