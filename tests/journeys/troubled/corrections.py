"""A score is corrected after the honours, so that the first two units change places."""

import re
from math import floor

from tests.journeys.troubled import checks
from tests.journeys.troubled.model.counts import HONOURS, Matter, Question
from tests.journeys.troubled.objections import send_points
from tests.journeys.troubled.review import choose_from_pages
from tests.journeys.troubled.story import Choice, Manner, Sheet
from tests.journeys.troubled.table_votes import TABLE
from tests.journeys.troubled.votes import cast_votes, count_votes, open_vote
from tests.journeys.year_helpers import take_task

WAYS_TO_EXCHANGE = ("Theo thứ hạng mới", "Biểu quyết lại")


async def correct_in_hall(review):
    """The hall approves the corrected table, and leaves the honours as they are."""
    has_quorum = len(review.list_able_units(Manner.NAMED)) >= max(review.rules.quorum, 3)
    if review.chair is review.head and has_quorum and not review.unrecorded:
        review.decisions.is_corrected_in_hall = await _correct_runner_up(review)


async def correct_after_review(review):
    if await _correct_runner_up(review):
        review.decisions.corrected_on = review.now.date()
    if review.decisions.exchanged:
        await _exchange_honours(review)


async def _correct_runner_up(review):
    """Put the second unit first, let the units vote on the table, and say whether that was done."""
    table = review.table
    leaders = table.list_leaders()
    seconds = table.list_leaders(without=leaders)
    if len(review.people) < 2 or (len(leaders), len(seconds)) != (1, 1):
        return False
    [unit] = (unit for unit in table.points if unit.name in seconds)
    # A vote on paper is repeated on paper, and the stories repeat this one on phones.
    manners = {x.manner for x in review.decisions.counts if x.question.matter is not Matter.HEAD}
    if unit.sheet is Sheet.ON_PAPER or Manner.PAPER in manners:
        return False

    places = table.rank_units()
    gain = floor(places[leaders[0]].total - places[unit.name].total) + 1
    await _add_points(review, unit, gain)
    await review.choose_vote(Matter.TABLE)
    await open_vote(review, [TABLE], Manner.NAMED)
    [count] = await _vote_in_favour(review, [TABLE], Manner.NAMED)
    review.decisions.is_table_agreed = count.has_passed

    proposed = [review.decisions.list_proposed(honour) for honour in HONOURS]
    if count.has_passed and proposed == [leaders, seconds]:
        review.decisions.exchanged = (*seconds, *leaders)
    return True


async def _exchange_honours(review):
    """Both honours now differ from the ranks, and one vote must mend both."""
    head = review.head
    first, second = review.decisions.exchanged
    await take_task(review.stage, head)
    checks.check_doubtful_honours(head, review.decisions)
    await head.choose(next(filter(head.is_offered, WAYS_TO_EXCHANGE)))
    questions = [Question(Matter.FLAG, (first,)), Question(Matter.CERTIFICATE, (second,))]
    for question in questions:
        assert f"{question.matter.value} cho Xã {question.candidates[0]}" in head.screen

    await head.choose("Mở biểu quyết")
    was_secret = review.decisions.find_last_count(Matter.FLAG).manner is Manner.SECRET
    manner = Manner.SECRET if was_secret else Manner.NAMED
    for count in await _vote_in_favour(review, questions, manner):
        review.decisions.withdraw_proposals(count.question.matter, count.day)
        review.decisions.add_winner(count.question.matter, *count.list_winners(), count.day)


async def _add_points(review, unit, gain):
    head = review.head
    await take_task(review.stage, head, "Kết quả")
    await choose_from_pages(head, unit.name)
    await head.choose("Chuyên môn")
    points = checks.read_points(re.search(rf"({checks.POINTS})/\d+ điểm", head.screen)[1])
    await head.send(f"{points + gain} vì cộng sót điểm")
    await send_points(review)
    review.table.add_points(unit, gain)


async def _vote_in_favour(review, questions, manner):
    answers = dict.fromkeys(review.list_able_units(manner), Choice.YES.value)
    counts = [review.expect_count(question, manner, answers) for question in questions]
    await cast_votes(review, counts)
    await count_votes(review, counts)
    return counts
