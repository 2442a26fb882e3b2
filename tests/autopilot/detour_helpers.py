"""Lives that leave the usual course around a conference's day."""

from dataclasses import replace
from datetime import date, timedelta

from models.autopilot.actions.opening import keep_last_table
from models.meetings.tables import Meeting
from models.scoring.actions.period import open_period
from models.shared.dates import compute_day_end, find_working_day_by
from models.voting.actions.casting import cast_vote
from models.voting.actions.counting import close_early
from models.voting.tables import Motion, MotionState
from tests.autopilot.story_helpers import YEAR_END, Life
from tests.autopilot.years_helpers import UNITS, enter_conference
from tests.journeys.vote_command_helpers import VOTE, open_named_vote


class Postponing(Life):
    """The first conference is put off by telephone. The head tells the bot only when it asks."""

    def __init__(self, installation, story, *, is_invited):
        super().__init__(installation, story)
        self.is_invited = is_invited
        self.moved_on = None

    async def invite(self, conference):
        if self.is_invited or self.moved_on:
            await super().invite(conference)

    async def hold_conference(self, meeting_id):
        if self.moved_on:
            await super().hold_conference(meeting_id)

    async def answer_messages(self, person):
        if self.moved_on or "đã họp chưa" not in person.screen:
            await super().answer_messages(person)
            return

        self.moved_on = self.today
        self.conferences[0] = replace(self.conferences[0], day=date(2028, 3, 3))
        await person.send("dời hội nghị tổng kết sang 8h ngày 3/3")
        assert "năm 2027" in person.screen
        with self.mornings.listen(but=person):
            await person.choose("Đổi" if self.is_invited else "Dùng")
            await self.stage.later(minutes=5)
        for meeting in self.stage.rows(Meeting):
            self.plan(self.conferences[0].day, self.hold_conference, meeting.id)


class LaunchOnPaper(Life):
    """At set-up the head enters the day of the launch, and then holds it without the bot."""

    months_to_launch = 2

    async def enter_first_date(self, pc):
        await enter_conference(pc, date(2027, 2, 26), "Ký kết giao ước")
        self.plan(date(2027, 3, 15), self.choose_day, self.conferences[0])


class VotingAfterwards(Life):
    """Each conference is held on paper. A week later the units vote on its table."""

    async def close_in_hall(self, conference):
        self.plan(conference.day + timedelta(days=7), self.vote_on_table, conference)

    async def vote_on_table(self, conference):
        self.turn_to(conference)
        head = self.people[self.find_year_head(self.year)]
        await head.send("biểu quyết thông qua bảng điểm")
        if not head.is_offered("Mở biểu quyết"):
            await head.choose("Thông qua")
        await head.choose("Mở biểu quyết")
        self.approve_open_vote()
        self.plan(self.today, self.count_open_vote)

    def approve_open_vote(self):
        [motion] = self.stage.rows(Motion, state=MotionState.OPEN)

        def vote(session):
            for unit_id, actor in self.actors(session).items():
                cast_vote(
                    session, actor, motion.id, unit_id, ["yes"], self.stage.clock(), self.stage.rng
                )

        self.stage.do(vote)

    async def count_open_vote(self):
        [motion] = self.stage.rows(Motion, state=MotionState.OPEN)
        self.act(
            lambda session, head, now: close_early(session, self.stage.keys, head, motion.id, now)
        )

    async def hold_quick_vote(self):
        """Leave the votes to the reviews."""


class NeverMeeting(VotingAfterwards):
    """Nobody dates a conference. The units approve the scores and elect the next head by phone."""

    aftermath = timedelta(days=60)

    async def enter_first_date(self, pc):
        """Skip that step of the set-up."""

    def list_announced(self):
        return []

    def plan_review(self, conference):
        if conference.is_typed:
            self.plan(conference.day - timedelta(days=30), self.open_scoring, conference)
        self.plan(conference.day, self.vote_on_table, conference)
        if conference.code is YEAR_END:
            self.plan(conference.day + timedelta(days=7), self.elect_successor)

    async def open_scoring(self, conference):
        self.year = conference.year
        due_at = compute_day_end(find_working_day_by(conference.day - timedelta(days=7)))
        self.stage.do(lambda session: keep_last_table(session, 1, self.year, self.stage.clock()))
        self.act(open_period, 1, conference.year, conference.code, due_at, 0)

    async def elect_successor(self):
        head = self.people[self.find_year_head(self.year)]
        await head.send(VOTE)
        await head.choose("Bầu Cụm", UNITS[self.find_year_head(self.year + 1)])
        await open_named_vote(head)
        self.approve_open_vote()
        await self.count_open_vote()
