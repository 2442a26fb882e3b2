"""What is decided or corrected after the meeting has closed, or the result is published."""

import re
from math import floor

from tests.journeys.troubled import checks
from tests.journeys.troubled.choices import decide_honours
from tests.journeys.troubled.model.counts import HONOURS, Matter, Question
from tests.journeys.troubled.objections import send_points
from tests.journeys.troubled.review import News, choose_from_pages
from tests.journeys.troubled.story import Addition, Choice, Manner, Sheet
from tests.journeys.troubled.table_votes import TABLE
from tests.journeys.troubled.votes import cast_votes, count_votes, open_vote
from tests.journeys.year_helpers import take_task, wait_for_news

MONDAY = 30
WAYS_TO_EXCHANGE = ("Theo thứ hạng mới", "Biểu quyết lại")
WITHOUT_VOTE = "Đã thống nhất, ghi vào hồ sơ"


async def finish_year(review):
    story = review.story
    if not review.decisions.is_table_agreed:
        return

    if story.postpones_honours and review.hall.is_held:
        await review.wait_for_day(MONDAY)
        await decide_honours(review)
    if story.addition is not Addition.NOT_TRIED:
        await review.wait_for_day(MONDAY)
        await _add_flag(review)
    elif story.corrects_runner_up:
        await review.wait_for_day(MONDAY)
        await _correct_runner_up(review)


async def _add_flag(review):
    """Let the head enter the flag whose vote was void, or else one for the last unit."""
    head, *members = (review.people[unit] for unit in review.list_joined_members())
    places = review.table.rank_units()
    name = max(places, key=lambda name: places[name].rank)
    honour_counts = [x for x in review.decisions.counts if x.question.matter in HONOURS]
    count = review.decisions.find_last_count(Matter.FLAG)
    if count.is_void:
        name = count.question.candidates[0]
    is_asked = any(name in x.question.candidates and not x.is_void for x in honour_counts)
    if is_asked or not members:
        return

    await review.show_honours()
    if not head.is_offered(name):
        await head.choose("còn lại")
    await choose_from_pages(head, name)
    await head.choose(Matter.FLAG.value, WITHOUT_VOTE)
    picks = re.findall(rf"Xã ({checks.NAME}) · (.+)", head.screen)
    assert (name, Matter.FLAG.value) in picks
    news = News(members)
    assert head.is_offered("Xin xác nhận"), "the head alone can add an honour"
    await head.choose("Xin xác nhận")
    await wait_for_news(review.stage)
    second_office, *_ = news.list_readers("Cần đồng chí xác nhận")
    if review.story.addition is Addition.CONFIRMED:
        news = News(members)
        await second_office.choose("Tôi xác nhận")
        await wait_for_news(review.stage)
        for unit, honour in picks:
            review.decisions.add_winner(Matter(honour), unit, review.now.date())
        assert news.list_readers(Matter.FLAG.value) == members


async def _correct_runner_up(review):
    """Give the second unit the points that put it first, and let the units approve the table."""
    table = review.table
    leaders = table.list_leaders()
    seconds = table.list_leaders(without=leaders)
    if len(review.people) < 2 or (len(leaders), len(seconds)) != (1, 1):
        return
    [unit] = (unit for unit in table.points if unit.name in seconds)
    # A vote on paper is repeated on paper, which the stories count only in the hall.
    manners = {x.manner for x in review.decisions.counts if x.question.matter is not Matter.HEAD}
    if unit.sheet is Sheet.ON_PAPER or Manner.PAPER in manners:
        return

    places = table.rank_units()
    gain = floor(places[leaders[0]].total - places[unit.name].total) + 1
    await _add_points(review, unit, gain)
    review.decisions.corrected_on = review.now.date()
    await review.choose_vote(Matter.TABLE)
    await open_vote(review, [TABLE], Manner.NAMED)
    [count] = await _vote_in_favour(review, [TABLE], Manner.NAMED)
    review.decisions.is_table_agreed = count.has_passed

    proposed = [review.decisions.list_proposed(honour) for honour in HONOURS]
    if count.has_passed and proposed == [leaders, seconds]:
        await _exchange_honours(review, *seconds, *leaders)


async def _exchange_honours(review, first, second):
    """Both honours now differ from the ranks, and one vote must mend both."""
    head = review.head
    await take_task(review.stage, head)
    assert f"thuộc về {second}, không phải {first}" in head.screen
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
    await head.choose("I.1")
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
