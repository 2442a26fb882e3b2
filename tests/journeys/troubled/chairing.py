"""Who runs the meeting: the head, her substitute, her clerk or the deputy."""

from tests.journeys.troubled.cluster import join_clerk
from tests.journeys.troubled.model.hall import CLERK
from tests.journeys.troubled.review import News
from tests.journeys.troubled.story import Presence
from tests.journeys.year_helpers import wait_for_news

QUESTION = "Ai chủ trì cuộc họp?"


async def take_chair(review):
    """Bring whoever chairs to the question about the roll."""
    unit = review.hall.chairing_unit
    review.chair = review.voters[unit]
    if unit.presence is Presence.BY_CLERK:
        review.chair = review.clerk = await join_clerk(review.head.installation)
    await review.return_to_chair()

    if unit is not review.members[0]:
        news = News([review.head])
        await review.chair.choose("chủ trì thay")
        await wait_for_news(review.stage)
        assert "chủ trì thay đồng chí" in news.read_for(review.head)


async def take_over(review):
    """The head arrives at the meeting that the deputy has begun."""
    review.chair = review.head
    await review.return_to_chair("Nhận lại việc chủ trì")


async def name_chair(review):
    """Only the clerk is asked, since the attendance list tells who else has chaired."""
    chair = review.chair
    assert (QUESTION in chair.screen) == (chair is review.clerk)
    if chair is review.clerk:
        await chair.choose(CLERK)
