"""A count offers its next round, or else publishing beside any optional vote."""

import pytest

from models.scoring.rules.stages import Stage
from models.voting.tables import Motion, MotionState
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote

NEXT_ROUND, PUBLISH = "Mở vòng tiếp theo", "Công bố kết quả"


def offers(phone, label):
    return any(label in button for button in phone.buttons)


@pytest.mark.parametrize("route", ["", "home.show"], ids=["result", "home"])
async def test_passed_scores_offer_publishing_beside_the_honours(stage, route):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    await review.let_clock_count(*["yes"] * 8)
    if route:
        await head.tap_data(route)
    assert offers(head, "hen thưởng")

    await head.tap(PUBLISH)
    skipped = "Chưa quyết định: Khen thưởng; Bầu Cụm trưởng năm 2027; Bầu Cụm phó năm 2027."
    assert skipped in head.card
    await head.tap("📣 Công bố")

    assert stage.period().stage is Stage.PUBLISHED


async def count_quick_vote(stage, first_votes):
    head = await stage.head()
    review = RemoteReview(stage)
    await head.send("/bieuquyet Họp ở đâu?\nHà Nội\nHuế")
    await head.tap("Việc khác")
    await head.tap("Mở biểu quyết công khai")
    [motion] = stage.rows(Motion)
    first, second = (option["key"] for option in motion.options)
    await review.let_clock_count(*[first] * first_votes, *[second] * (8 - first_votes))
    return head


@pytest.mark.parametrize("route", ["", "home.show"], ids=["result", "home"])
async def test_a_tied_quick_vote_leads_to_its_second_round(either_stage, route):
    head = await count_quick_vote(either_stage, 4)
    if route:
        await head.tap_data(route)

    await head.tap(NEXT_ROUND)
    await head.tap("Mở bỏ phiếu")

    [second_round] = either_stage.rows(Motion, state=MotionState.OPEN)
    assert second_round.round == 2
    await head.tap_data("home.show")
    assert not offers(head, NEXT_ROUND)


async def test_a_decided_quick_vote_offers_no_round(stage):
    head = await count_quick_vote(stage, 7)
    assert not offers(head, NEXT_ROUND)

    await head.tap_data("home.show")

    assert not offers(head, NEXT_ROUND)
