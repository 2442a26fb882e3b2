"""The state of a story that is being played, and the steps that all its parts take."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from models.scoring.tables import Period
from models.voting.tables import Motion, MotionState
from tests.journeys.troubled.model import Table
from tests.journeys.vote_command_helpers import VOTE
from tests.journeys.year_helpers import wait_for_news

VIETNAM = ZoneInfo("Asia/Ho_Chi_Minh")
NEXT_PAGE = "▶️"
TABLE = "Thông qua bảng điểm"


class Review:
    """`table`, `counts` and `is_agreed` are the model's; they take nothing from the program."""

    def __init__(self, stage, story, people):
        self.stage = stage
        self.story = story
        self.people = people
        self.head = people[story.units[0]]
        self.table = Table(story)
        self.counts = []
        self.is_agreed = False
        self.is_in_hall = False

    @property
    def now(self):
        return self.stage.clock().astimezone(VIETNAM)

    @property
    def period(self):
        [period] = self.stage.rows(Period)
        return period

    @property
    def running_vote(self):
        return next(iter(self.stage.rows(Motion, state=MotionState.OPEN)), None)

    def list_units(self, *sheets):
        return [unit for unit in self.story.units if unit.sheet in sheets]

    async def wait_until(self, moment):
        await self.stage.later(seconds=max(moment - self.now, timedelta()).total_seconds())
        await wait_for_news(self.stage)

    async def choose_decision(self, name):
        await wait_for_news(self.stage)
        await self.head.send(VOTE)
        await self.head.choose(name)


def in_november(day, hour=10):
    return datetime(2026, 11, day, hour, tzinfo=VIETNAM)


async def choose_from_pages(person, label):
    """Choose a line of a list that may have several pages."""
    while not person.is_offered(label) and person.is_offered(NEXT_PAGE):
        await person.choose(NEXT_PAGE)
    await person.choose(label)
