"""The verifier tells a vote that a last call has shortened from one that was given up."""

from datetime import timedelta

import pytest

from models.record.tables import RecordEntry
from models.voting.actions.corrections.cancelling import cancel_votes
from models.voting.actions.last_call import announce_last_call
from models.voting.actions.open_votes import extend_vote
from tests.record.record_helpers import add, checked
from tests.voting.corrections.repair_helpers import begin_election


async def test_a_last_call_is_no_cancelled_vote(stage):
    hall = await begin_election(stage)
    await hall.open_free_election()
    votes = hall.votes
    [unwanted] = hall.open_motions
    votes.by(cancel_votes, [unwanted.id], "Mở nhầm nội dung")
    motion_id = votes.add()
    votes.open(motion_id)
    votes.cast_all(motion_id, *["yes"] * 6)

    votes.by(announce_last_call, motion_id)
    votes.by(extend_vote, motion_id, stage.clock() + timedelta(minutes=20))
    votes.by(announce_last_call, motion_id)
    await votes.run_out(motion_id)

    report = checked(stage)
    assert "Phiếu bị hủy, không có kết quả: 1." in report
    assert "Số lần chủ trì báo còn 5 phút bỏ phiếu: 2." in report


@pytest.mark.parametrize(("minutes_ahead", "minutes_raised"), [(3, 3), (15 * 60, 0)])
async def test_a_last_call_verifies_after_the_clock_was_put_back(
    stage, minutes_ahead, minutes_raised
):
    hall = await begin_election(stage)
    await hall.open_free_election()
    votes = hall.votes
    motion_id = votes.add()
    votes.open(motion_id)
    votes.cast_all(motion_id, *["yes"] * 6)
    now = stage.clock()
    stage.clock.set(now + timedelta(minutes=minutes_ahead))
    add(stage)
    stage.clock.set(now)

    votes.by(announce_last_call, motion_id)

    assert stage.rows(RecordEntry, kind="opened")[-1].at == now + timedelta(minutes=minutes_raised)
    assert (await votes.run_out(motion_id)).closed_at == now + timedelta(minutes=5)
    assert "Số lần chủ trì báo còn 5 phút bỏ phiếu: 1." in checked(stage)
