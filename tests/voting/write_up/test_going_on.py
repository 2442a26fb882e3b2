"""A write-up goes on as soon as its last vote ends, and until then says for whom it waits."""

from datetime import timedelta

import pytest

from bot.sending.outbox import record_letter_edits
from models.voting.actions.counting import close_early
from models.voting.actions.tellers import put_count
from models.voting.actions.write_up.letters import outdate_notices
from models.voting.ballot_sealing import NoKeys
from models.voting.queries.witnessing import hash_hand_lists
from models.voting.queries.write_up import find_entered_slips
from models.voting.rules.motion import NO, YES
from models.voting.rules.write_up import HallMatter, Way
from models.voting.tables import Motion, MotionState
from tests.voting.corrections.repair_helpers import confirm_from_home, join_deputy
from tests.voting.write_up.test_dialogue import enter_rejected_table
from tests.voting.write_up.write_up_helpers import PastConference, ZaloConference

QUESTION = "Có đúng như đồng chí thấy"


def record_deputy_on_slips(past):
    """Record hands for all but the deputy, whose slips were 6 to 1; return that vote's id."""
    ways = dict.fromkeys(HallMatter, Way.UNANIMOUS) | {HallMatter.DEPUTY: Way.SLIPS}
    past.record(past.draft(ways=ways, slips={HallMatter.DEPUTY: {YES: 6, NO: 1}}))
    return past.motions[-1].id


async def await_teller(stage):
    """Return the head, a member and the conference, of which only the slips are unconfirmed."""
    head = await stage.head()
    member = await stage.joins("Dự trữ")
    past = PastConference(stage)
    vote_id = record_deputy_on_slips(past)
    await past.wait()
    stamp = hash_hand_lists(past.load_confirmation(5).lists)
    await member.tap_data(f"hands.confirm:{past.session_id}:{stamp}")
    await past.wait()
    return head, member, past, vote_id


async def count_slips(teller, vote_id, figures):
    await teller.tap_data(f"tellers.show:{vote_id}")
    await teller.send(figures)
    await teller.tap("Xác nhận số liệu")


@pytest.mark.by_page_too
async def test_the_tellers_screen_closes_the_meeting(either_stage):
    head, teller, past, vote_id = await await_teller(either_stage)
    await head.tap_data(f"writeup.news:{past.id}")
    assert "Cần thêm một đơn vị đã dự họp xác nhận số phiếu" in head.card

    await count_slips(teller, vote_id, "7 7 0 6 1 0")

    assert past.row.closed_at == either_stage.clock()
    assert "Sửa số liệu" not in teller.buttons
    await head.tap_data(f"writeup.news:{past.id}")
    assert "Đang chờ" not in head.card


async def test_a_teller_in_zalo_closes_the_meeting(stage):
    past = await ZaloConference.prepare(stage)
    _, teller, *_ = past.chats
    past.record(past.draft(ways={HallMatter.HEAD: Way.SLIPS}, slips={"head": {NO: 7}}))
    await past.wait()

    await teller.choose("Chưa đúng")
    await teller.send("7 7 0 0 7 0")
    await teller.choose("Xác nhận số liệu")

    assert [motion.state for motion in past.motions] == [MotionState.CLOSED]


async def test_figures_that_differ_are_named_as_the_reason(stage):
    head, teller, past, vote_id = await await_teller(stage)

    await count_slips(teller, vote_id, "7 7 0 5 2 0")

    await head.tap_data(f"writeup.news:{past.id}")
    assert "chưa khớp" in head.card
    assert past.row.closed_at is None


async def test_a_cancelled_vote_is_asked_of_the_head_again(stage):
    deputy = await join_deputy(stage)
    head, _, past, vote_id = await await_teller(stage)

    await head.tap_data(f"voting.voiding:{vote_id}:1")
    await head.tap("Hủy và xin xác nhận")
    await confirm_from_home(deputy)
    await past.wait()

    assert past.motions[-1].state is MotionState.VOID
    assert [text for text in head.texts if "ghi tiếp các nội dung còn lại" in text]


@pytest.mark.telegram  # the page has one form in place of the questions
async def test_the_head_is_told_when_a_vote_has_run_out_without_its_witness(stage):
    await stage.joins("Dự trữ")
    head, _ = await enter_rejected_table(stage, "Giơ tay, đồng ý hết")
    assert "mới thay được kết quả cũ" in head.card

    stage.clock.set(stage.rows(Motion)[-1].closes_at - timedelta(seconds=1))
    for seconds in (0, 2, 40, 40):
        await stage.later(seconds=seconds)
    await stage.later(hours=9)

    assert stage.rows(Motion)[-1].state is MotionState.VOID
    assert "Ghi tiếp cuộc họp" in head.buttons


async def test_a_write_up_that_waits_for_nobody_can_be_closed_by_the_head(stage):
    head, _, past, vote_id = await await_teller(stage)
    figures = stage.do(lambda session: find_entered_slips(session, vote_id))
    past.by(put_count, vote_id, figures, who=past.names[5])
    past.by(lambda session, me, now: close_early(session, NoKeys(), me, vote_id, now))

    await head.tap_data(f"writeup.news:{past.id}")
    await head.tap("Ghi tiếp cuộc họp")
    await head.tap("Ghi cuộc họp")

    assert past.row.closed_at == stage.clock()


@pytest.mark.by_page_too
async def test_nobody_is_asked_to_confirm_what_another_unit_has_confirmed(stage):
    await stage.head()
    member = await stage.joins("Hải quan")
    past = PastConference(stage)
    past.record()
    await past.wait()
    assert len([text for text in member.texts if QUESTION in text]) == 1

    past.confirm()
    await past.wait()

    assert not [text for text in member.texts if QUESTION in text]


async def test_a_confirmation_during_the_edit_of_a_message_has_it_edited_again(either_stage):
    stage = either_stage
    member = await stage.joins("Hải quan")
    past = PastConference(stage)
    record_deputy_on_slips(past)
    await past.wait()
    stage.do(lambda session: outdate_notices(session, past.row))
    edits = stage.do(stage.app.reminders._claim_outdated)

    past.confirm()
    stage.do(lambda session: record_letter_edits(session, edits, stage.clock()))
    await past.wait()

    assert edits
    assert not [text for text in member.texts if QUESTION in text]
