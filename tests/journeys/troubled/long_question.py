"""A question that the head asks in the hall, and that the units answer from their offices."""

from tests.journeys.troubled.model.counts import Matter, Question
from tests.journeys.troubled.papers import read_count_minutes
from tests.journeys.troubled.story import Choice, Manner
from tests.journeys.troubled.votes import cast_votes
from tests.journeys.vote_command_helpers import VOTE
from tests.journeys.year_helpers import wait_for_news

QUESTION = Question(Matter.FUND)


async def ask(review):
    """Only the head's unit can open a remote vote."""
    head = review.head
    if review.chair is not head or len(review.list_joined_members()) < review.rules.quorum:
        return

    await wait_for_news(review.stage)
    await head.send(f"{VOTE} {Matter.FUND.value} 2 triệu đồng? Hạn 6 ngày")
    if head.is_offered("Việc khác"):  # decisions of the review are still open
        await head.choose("Việc khác")
    assert "từ xa" in head.screen, "the read-back does not say that the vote is from afar"
    await head.choose("Mở biểu quyết")
    assert review.running_vote, "the vote has not opened"
    await wait_for_news(review.stage)


async def answer(review):
    """Every leader votes, also those who were absent, and the head counts."""
    motion = review.running_vote
    if motion is None:
        return

    answers = dict.fromkeys(review.list_joined_members(), Choice.YES.value)
    count = review.expect_count(QUESTION, Manner.NAMED, answers)
    await cast_votes(review, [count])
    await wait_for_news(review.stage)
    if review.running_vote:
        await review.head.go_home()
        await review.head.send("kiểm phiếu")
    if review.running_vote:  # these words count at once where home's main button has them
        labels = ("Kết thúc", "Kiểm phiếu", "xác nhận")
        await review.head.choose(next(filter(review.head.is_offered, labels)))
    assert review.running_vote is None, "the vote has not ended"
    review.decisions.counts.append(count)

    # A quick vote is the successor's from her first day, so its minutes are numbered today.
    await read_count_minutes(review, motion.id)
