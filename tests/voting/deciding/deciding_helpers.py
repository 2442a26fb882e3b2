"""A review of the sample cluster that is decided without a meeting."""

from models.scoring.tables import PeriodCode
from models.voting.queries.deciding.decision_obstacles import find_obstacle
from models.voting.queries.deciding.due_decisions import (
    Decision,
    find_review_to_decide,
    is_decision_due,
)
from models.voting.tables import Motion, MotionState
from tests.scoring.way import PeriodDriver
from tests.voting.preparing.agenda_helpers import in_order
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

WHY = "Đã bổ sung minh chứng"


class RemoteReview(SessionDriver):
    """Its sheets are in, except those at the places `but`. Everybody can vote."""

    def __init__(self, stage, code=PeriodCode.YEAR_END, but=()):
        self.way = PeriodDriver(stage, code=code)
        self.way.submit_all(in_order(8), but=but)
        super().__init__(stage)

    def list_due(self):
        """Return what is due, each with the name of what it waits for."""

        def read(session):
            review = find_review_to_decide(session, 1, self.stage.clock())
            due = [x for x in Decision if review and is_decision_due(session, review, x)]
            obstacles = {
                matter: find_obstacle(session, review, matter, self.stage.clock()) for matter in due
            }
            return {matter: obstacle and obstacle.name for matter, obstacle in obstacles.items()}

        return self.stage.do(read)

    @property
    def running(self):
        return self.stage.rows(Motion, state=MotionState.OPEN)

    async def let_clock_count(self, *marks):
        """Cast all eight votes in each open motion, by default in favour, and wait."""
        motions = self.running
        for motion in motions:
            self.cast_all(motion.id, *(marks or ["yes"] * 8))
        await self.run_out(motions[0].id)
        await self.stage.later(minutes=1)


async def order_vote(head, *labels):
    await head.stage.settle()
    await head.send("/start")
    await head.tap_data("decide.list:1")
    for label in labels:
        await head.tap(label)


async def open_table_vote(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    await stage.later(minutes=2)
    return review


async def open_table_vote_in_zalo(stage):
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    review = RemoteReview(stage)
    await notified(stage)
    for text in ("/bieuquyet", "1", "mở"):
        await head.send(text)
    await notified(stage)
    return head, member, review
