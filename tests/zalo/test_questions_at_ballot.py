"""A question below a ballot is answered, and the ballot's codes go on working."""

import pytest

from tests.scoring.score_table.agreeing_helpers import under_review
from tests.zalo.vote_helpers import call_vote, list_votes, seat_voter


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        ("sao đơn vị tôi bị trừ điểm mục I.1.1", "chưa đủ minh chứng"),
        ("điểm của tôi", "990"),
        ("khi nào họp", "Chưa có giấy mời họp"),
        ("bao giờ hết hạn biểu quyết", "nhận phiếu đến 09:35"),
    ],
)
async def test_a_question_is_answered_and_the_code_still_votes(stage, question, answer):
    voter, sitting = await seat_voter(stage)
    await under_review(stage, changes={2: {"I.1.1": ("90", "chưa đủ minh chứng")}})
    await stage.later(minutes=5)
    motion = await call_vote(sitting)

    reply = await voter.send(question)
    assert answer in reply
    assert reply.count("là phiếu") == 1

    await voter.send("P1")
    assert [*list_votes(stage)] == [motion]
