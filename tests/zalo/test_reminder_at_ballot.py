"""A reminder that is set or cancelled at a ballot gets its receipt on every channel."""

import pytest

from models.reminders.requested import list_pending_reminders
from tests.statements import record_statements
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


async def test_a_vote_loads_no_reminders(stage):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting)
    with record_statements(stage.database.engine) as listing:
        stage.do(lambda session: list_pending_reminders(session, 1, stage.clock()))

    with record_statements(stage.database.engine) as voting:
        await voter.send("P1")

    assert [*list_votes(stage)] == [motion]
    assert [voting.count(statement) for statement in listing] == [0]


@pytest.mark.by_page_too
async def test_a_ballot_with_buttons_tells_of_the_reminder(stage):
    voter = await stage.joins("Kho bạc")
    await stage.head()
    motion = await call_vote(SparseSitting(stage))

    for text in REQUESTS:
        await voter.tap_data(f"ballot.show:{motion}")
        await voter.send(text)
        assert "09:00" in voter.card, text
