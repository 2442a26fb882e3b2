"""The head departs from a review's usual course: other honours, no deputy, a cancelled vote."""

import pytest

from models.people.tables import Office, OfficeTerm
from models.scoring.rules.stages import Stage
from models.voting.tables import Motion, MotionState
from tests.voting.deciding.deciding_helpers import RemoteReview, open_table_vote_in_zalo, order_vote
from tests.zalo.zalo_chat_helpers import notified

OPEN = "Mở biểu quyết"


async def decide(head, review, *labels, mark="yes"):
    await order_vote(head, *labels, OPEN)
    await review.let_clock_count(*[mark] * 8)


async def test_the_receipt_offers_cancelling(stage):
    head = await stage.head()
    RemoteReview(stage)
    await order_vote(head, "Thông qua", OPEN, "Hủy", "nhầm", "Hủy")

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID]


@pytest.mark.parametrize(
    "texts",
    [["nhầm"], ["mở nhầm biểu quyết rồi"], ["HỦY BIỂU QUYẾT", "A"], ["CANCEL THE VOTE", "A"]],
)
async def test_only_the_head_cancels_by_words_at_her_ballot(stage, texts):
    head, member, review = await open_table_vote_in_zalo(stage)
    assert "Chưa tính là phiếu" in await member.send(texts[0])
    for text in texts:
        await head.send(text)
    assert len(review.running) == 1

    await head.send("chốt")
    assert review.running == []


async def test_after_her_vote_a_mistake_is_about_her_choice(stage):
    head, _, _ = await open_table_vote_in_zalo(stage)
    await head.send("P1")

    assert "P2. Không đồng ý" in await head.send("nhầm")


async def test_an_order_that_names_a_unit_opens_the_honours_for_editing(stage):
    head, _, review = await open_table_vote_in_zalo(stage)
    await review.let_clock_count()
    await notified(stage)
    await head.send("biểu quyết tặng cờ cho Hải quan")
    for label in ("Khen thưởng", "Hải quan", "Cờ thi đua", "Cục Thuế", "Không đề nghị", "Tiếp tục"):
        await head.choose(label)
    await head.send("mở")

    proposed = {motion.subject["unit"] for motion in review.running}
    assert review.unit("Hải quan") in proposed
    assert review.unit("Cục Thuế") not in proposed


async def test_honours_that_were_voted_down_stay_listed_until_publishing(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    await decide(head, review, "Thông qua")
    await decide(head, review, "Khen thưởng", mark="no")
    assert "honours" not in review.list_due()

    await decide(head, review, "Khen thưởng", "Hải quan", "Cờ thi đua")
    assert stage.rows(Motion)[-1].subject["unit"] == review.unit("Hải quan")

    review.way.publish()
    await order_vote(head)
    assert "Khen thưởng" not in head.buttons


@pytest.mark.parametrize(
    ("route", "labels"),
    [
        ("", ["Công bố kết quả"]),
        ("home.show", ["Công bố kết quả"]),
        ("decide.list:1", ["Bầu Cụm phó", "Công bố kết quả"]),
        ("agreeing.next:1", []),
    ],
    ids=["result", "home", "list", "table"],
)
async def test_publishing_without_a_deputy_records_the_elected_head(stage, route, labels):
    head = await stage.head()
    review = RemoteReview(stage)
    await decide(head, review, "Thông qua")
    await decide(head, review, "Khen thưởng")

    await decide(head, review, "Bầu", "Hải quan")
    if route:
        await head.tap_data(route)
    for label in (*labels, "📣 Công bố"):
        await head.tap(label)

    elected = {term.office: term.unit_id for term in stage.rows(OfficeTerm) if term.motion_id}
    assert elected == {Office.HEAD: review.unit("Hải quan")}
    assert stage.period().stage is Stage.PUBLISHED
