"""A named or secret vote on the units' phones."""

from datetime import timedelta

from tests.journeys.troubled import checks
from tests.journeys.troubled.model.counts import Matter
from tests.journeys.troubled.review import DECISIONS, News
from tests.journeys.troubled.story import Choice, Manner
from tests.journeys.vote_command_helpers import VOTE
from tests.journeys.year_helpers import wait_for_news

LAST_CALL = "Báo còn 5 phút"
BLANK = "Phiếu trắng"


async def cast_votes(review, counts):
    await wait_for_news(review.stage)
    for unit in counts[0].answers:
        await cast_ballots(review, unit, counts)


def _map_voters(review, count):
    """A substitute votes only on what is opened at the meeting."""
    return review.people if count.present is None else review.voters


async def cast_ballots(review, unit, counts):
    person = _map_voters(review, counts[0])[unit]
    for count in counts:
        is_secret = count.manner is Manner.SECRET
        abstention = BLANK if is_secret and count.question.is_choice else Choice.ABSTAIN.value
        if not person.is_offered(abstention) or count.question.matter.value not in person.screen:
            await person.send(VOTE)
        if count.question.matter is Matter.TABLE:
            checks.check_ballot(person.screen, review.table)

        answer = count.answers[unit]
        await person.choose(abstention if answer == Choice.ABSTAIN.value else answer)
        if is_secret and person.is_offered("Xác nhận"):
            await person.choose("Xác nhận")


async def end_vote(review, counts):
    """Let the chair count if all who are there have voted, and otherwise the clock."""
    count = counts[0]
    hall = review.hall
    expected = review.list_joined_members() if count.present is None else hall.present
    silent = [unit for unit in expected if unit not in count.answers]
    if not silent:
        await _count_early(review, count)
    elif hall.is_sitting:
        await _call_last_minutes(review, silent, _map_voters(review, count))
    else:
        await review.wait_until(review.running_vote.closes_at + timedelta(minutes=1))


async def _count_early(review, count):
    chair = review.chair
    await wait_for_news(review.stage)
    if not chair.is_offered("Kiểm phiếu"):
        await review.choose_decision(DECISIONS[count.question.matter])
    await chair.choose("Kiểm phiếu")
    if chair.is_offered("Kết thúc và"):
        await chair.choose("Kết thúc và")


async def _call_last_minutes(review, silent, voters):
    chair = review.chair
    awaited = [voters[unit] for unit in silent if unit.channel]
    await review.return_to_chair()
    news = News(person for person in awaited if person is not chair)
    await chair.send("kiểm phiếu")
    assert chair.is_offered(LAST_CALL), "the vote cannot be ended in the hall"
    await chair.choose(LAST_CALL)
    await wait_for_news(review.stage)
    assert news.list_readers("chỉ còn 5 phút") == list(news.read)
    await review.wait_until(review.now + timedelta(minutes=5))
