"""The ballot on the score table shows the ranking that it approves."""

from models.voting.rules.motion import MotionKind, VotingForm
from tests.voting.conference.sitting_helpers import Sitting
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def test_the_ballot_lists_every_unit_with_its_rank_and_total(either_stage):
    (voter,) = await join_without_page(either_stage, "Hải quan")
    room = Sitting(either_stage)
    room.open(room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN))
    await notified(either_stage)

    assert "Hạng 1 · Kho bạc Nhà nước: 1.000\nHạng 2 · Cục Thuế: 998\n" in voter.last
    assert "👉 Hạng 3 · Cục Hải quan: 990" in voter.last
    assert voter.last.count("Hạng 3 · ") == 6


async def test_a_ballot_on_another_matter_shows_no_scores(stage):
    (voter,) = await join_without_page(stage, "Hải quan")
    room = Sitting(stage)
    room.open(room.add(form=VotingForm.OPEN))
    await notified(stage)

    assert "Không đồng ý" in voter.last
    assert "998" not in voter.last
