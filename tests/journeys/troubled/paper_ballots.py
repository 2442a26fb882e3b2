"""A vote on paper, whose ballots two tellers count."""

import re

from tests.journeys.troubled.checks import NAME
from tests.journeys.troubled.story import Choice
from tests.journeys.year_helpers import wait_for_news

WAYS_TO_COUNT = ("Kiểm phiếu giấy", "Số liệu kiểm phiếu")
ASKS_FOR_NUMBERS = "(?i)gõ (liền )?các số"
NONE_INVALID = 0
COMPLETE_ROLL = "Điểm danh bổ sung"


async def enter_counts(review, counts):
    await wait_for_news(review.stage)
    await review.return_to_chair()
    [invited] = re.findall("Đã mời: .*", review.chair.screen)
    names = re.findall(NAME, invited)
    tellers = [review.voters[unit] for unit in review.hall.present if unit.name in names]
    assert len(tellers) == len(names), "a teller is not in the hall"

    for teller in tellers:
        if not re.search(ASKS_FOR_NUMBERS, teller.screen):
            await teller.choose(next(filter(teller.is_offered, WAYS_TO_COUNT), WAYS_TO_COUNT[0]))
        await teller.send(_write_numbers(counts))
        while review.unrecorded:
            await _complete_roll(review, teller, review.unrecorded.pop())
        await teller.choose("Xác nhận")


def _write_numbers(counts):
    """Write the ballots and the votes. Questions on one ballot get a line each."""
    ballots = f"{counts[0].present} {len(counts[0].answers)}"
    lines = []
    for count in counts:
        numbers = list(count.votes.values())
        if not count.question.is_choice:
            numbers.append(len(count.list_voters(Choice.ABSTAIN.value)))
        lines.append(" ".join(map(str, numbers)))
    if len(counts) == 1:
        return f"{ballots} {NONE_INVALID} {lines[0]}"
    return "\n".join([ballots, *lines])


async def _complete_roll(review, teller, latecomer):
    """The count must wait until the chair has recorded the unit whose ballot is too many."""
    chair = review.chair
    assert "nhưng chỉ" in teller.screen, "ballots may outnumber the units that are present"
    if teller is not chair:
        await teller.choose("Xác nhận")
        assert "Chưa ghi số phiếu" in teller.screen
        await wait_for_news(review.stage)
    await chair.choose(COMPLETE_ROLL, latecomer.name)


async def end_vote(review, _counts):
    await review.take_step("Công bố kết quả")
