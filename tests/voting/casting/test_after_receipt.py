"""A vote's receipt leads to a further open ballot, and then back to the interrupted sheet."""

import pytest

from models.voting.tables import Motion, OpenVote
from tests.scoring.way import PeriodDriver
from tests.voting.casting.ballot_helpers import VOTER
from tests.voting.deciding.deciding_helpers import open_table_vote
from tests.voting.preparing.agenda_helpers import in_order
from tests.voting.sessions import SessionDriver
from tests.zalo.vote_helpers import call_vote, seat_voter
from tests.zalo.zalo_chat_helpers import notified, start

FUND = "Góp quỹ 2 triệu?"


async def test_a_receipt_leads_to_the_ballot_of_another_session(either_stage):
    phone = await either_stage.joins(VOTER)
    other_session = await open_table_vote(either_stage)
    await call_vote(other_session, FUND)
    table, fund = either_stage.rows(Motion)
    assert table.session_id != fund.session_id

    await phone.tap_data(f"ballot.show:{table.id}")
    await phone.tap("Đồng ý")
    await phone.tap(f"Biểu quyết tiếp: {FUND}")
    await phone.tap("Đồng ý")

    assert len(either_stage.rows(OpenVote)) == 2
    assert phone.buttons == ["↩️ Bỏ phiếu lại", "◀️ Các nội dung", "🏠 Trang chính"]


async def test_zalo_asks_the_other_ballot_below_the_receipt(stage):
    voter = await (await start(stage)).join(VOTER)
    other_session = await open_table_vote(stage)
    await call_vote(other_session, FUND)

    assert FUND in await voter.send("P1")
    assert (await voter.send("Q1")).endswith("Muốn đổi, nhắn mã khác.")


@pytest.mark.by_page_too
async def test_a_receipt_leads_back_to_a_sheet_while_that_can_be_submitted(stage):
    phone = await stage.joins(VOTER)
    period = PeriodDriver(stage)
    await call_vote(SessionDriver(stage))
    await phone.tap_data("ballot.show:1")
    await phone.tap("Đồng ý")
    assert phone.data("tự chấm điểm") == f"sheet.next:{period.sheet_of(VOTER)}"

    period.submit_all(in_order(8))
    await phone.tap_data("ballot.show:1")
    assert phone.buttons == ["↩️ Bỏ phiếu lại", "◀️ Các nội dung", "🏠 Trang chính"]


async def test_zalo_offers_the_sheet_that_a_ballot_has_interrupted(stage):
    voter, sitting = await seat_voter(stage)
    stage.open_period()
    await notified(stage)
    question = await voter.send("CHẤM")
    await call_vote(sitting)

    assert "A. 📋 Bắt đầu tự chấm điểm" in await voter.send("P1")
    assert await voter.send("A") == question
