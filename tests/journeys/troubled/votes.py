"""Open, cast and count a vote, in any manner."""

from datetime import timedelta

from tests.journeys.troubled import checks, hands, paper_ballots, phones
from tests.journeys.troubled.model.counts import Matter
from tests.journeys.troubled.story import ON_PHONES, Manner
from tests.journeys.year_helpers import wait_for_news

CASTING = {
    Manner.NAMED: phones.cast_votes,
    Manner.SECRET: phones.cast_votes,
    Manner.HANDS: hands.record_hands,
    Manner.PAPER: paper_ballots.enter_counts,
}
COUNTING = {
    Manner.NAMED: phones.end_vote,
    Manner.SECRET: phones.end_vote,
    Manner.HANDS: hands.end_vote,
    Manner.PAPER: paper_ballots.end_vote,
}
WARNINGS = ("sẽ không đủ phiếu", "Có đơn vị dự họp chưa bỏ phiếu được", "chưa được giao quyền")


async def open_vote(review, questions, manner):
    """Open the vote that is read back, in this manner."""
    chair = review.chair
    if manner.value not in chair.screen.partition("Hình thức:")[2].partition("\n")[0]:
        await chair.choose("Đổi hình thức", manner.value)
    read_back = chair.screen
    if questions[0].matter is Matter.TABLE:
        checks.check_totals(read_back, review.table)
    has_one_rule = len({question.is_choice for question in questions}) == 1
    if has_one_rule and not questions[0].is_further_round:
        checks.check_needed_votes(read_back, review.rules)

    await chair.choose("Mở biểu quyết")
    if any(warning in chair.screen for warning in WARNINGS):
        await chair.choose("Vẫn mở")
    if "Vì sao phải biểu quyết lại" in chair.screen:
        await chair.send("Các đơn vị đã trao đổi thêm")
        await chair.choose("ác nhận", "Mở b")
    assert review.running_vote, "the vote has not opened"
    if manner in ON_PHONES:
        checks.check_deadline(read_back, review.running_vote)


async def cast_votes(review, counts):
    await CASTING[counts[0].manner](review, counts)


async def count_votes(review, counts):
    """End a vote. One that lacks its quorum runs to its deadline, unless tellers count it."""
    if counts[0].is_void and counts[0].manner is not Manner.PAPER:
        await review.wait_until(review.running_vote.closes_at + timedelta(minutes=1))
    else:
        await COUNTING[counts[0].manner](review, counts)
    await wait_for_news(review.stage)
    assert review.running_vote is None, "the vote has not ended"
    review.decisions.counts += counts

    reader = review.people[review.list_joined_members()[-1]]
    await reader.send("/ketqua")
    for count in counts:
        checks.check_result(reader.screen, count)
