"""A reminder that is set or cancelled at a ballot gets its receipt on every channel."""

import pytest

from tests.voting.room import SparseSitting
from tests.zalo.vote_helpers import call_vote, list_votes, seat_voter

REQUESTS = ("remind me tomorrow morning to vote", "sáng mai nhắc tôi biểu quyết")


@pytest.mark.parametrize("text", REQUESTS)
async def test_zalo_tells_of_the_reminder_and_of_the_missing_vote(stage, text):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting)

    await voter.send(text)
    assert "09:00" in voter.last
    assert "Chưa tính là phiếu" in voter.last

    await voter.send("hello")
    assert voter.last.endswith("chỉ nhắn mã mình chọn.")

    await voter.send("xóa lời nhắc sáng mai")
    assert "Đã hủy" in voter.last

    await voter.send("P1")
    assert [*list_votes(stage)] == [motion]


@pytest.mark.by_page_too
async def test_a_ballot_with_buttons_tells_of_the_reminder(stage):
    voter = await stage.joins("Kho bạc")
    await stage.head()
    motion = await call_vote(SparseSitting(stage))

    for text in REQUESTS:
        await voter.tap_data(f"ballot.show:{motion}")
        await voter.send(text)
        assert "09:00" in voter.card, text
