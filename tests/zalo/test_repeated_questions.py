"""Lost and doubled replies at a meeting that is held in Zalo, without a page."""

from datetime import timedelta

from models.meetings.tables import Presence
from models.voting.tables import OpenVote
from tests.meetings.meetings import Gathering
from tests.zalo.zalo_chat_helpers import join_without_page, notified

AGAIN = "chưa nhận được trả lời"


async def enter_hall(stage):
    chair, delegate = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(minutes=5))
    await notified(stage)
    await chair.send("menu")
    await chair.choose("Điều hành")
    return chair, delegate, meeting


async def call_roll(stage):
    chair, delegate, meeting = await enter_hall(stage)
    await chair.choose("Điểm danh từng")
    await notified(stage)
    return chair, delegate, meeting


async def test_a_silent_delegate_is_asked_twice_more_and_the_chair_sees_her_come(either_stage):
    stage = either_stage
    chair, delegate, meeting = await call_roll(stage)
    to_chair = len(chair.received)
    await stage.later(minutes=1)

    assert AGAIN not in delegate.last

    for _ in range(4):
        await stage.later(seconds=125)

    assert sum(AGAIN in text for text in delegate.received) == 2
    assert len(chair.received) == to_chair
    assert "Kho bạc" in chair.last

    await delegate.send("có mặt")
    await stage.later(seconds=125)

    assert meeting.unit("Kho bạc") in [stay.unit_id for stay in stage.rows(Presence)]
    assert AGAIN not in delegate.last
    assert "2/8" in chair.last
    assert "Kho bạc" not in chair.last


async def test_a_lost_confirmation_of_a_vote_is_asked_for_again(stage):
    chair, delegate, _ = await enter_hall(stage)
    await chair.choose("Có mặt đủ")
    await chair.send("/bieuquyet Họp ngày 10/12?")
    await chair.send("A")
    await notified(stage)
    await delegate.send("B")
    await stage.later(seconds=125)

    assert AGAIN in delegate.last
    assert stage.rows(OpenVote) == []

    await delegate.choose("Xác nhận")

    assert [vote.marks for vote in stage.rows(OpenVote)] == [["no"]]
    assert "chưa làm đổi phiếu" in await delegate.send("khoan, cho tôi rút lại phiếu")
    assert "Phiếu chưa được gửi" in await delegate.send("à thôi, tôi nghĩ lại rồi, tôi đồng ý")

    await delegate.choose("Xác nhận: Đồng ý")

    assert "Lựa chọn hiện tại:\nĐồng ý" in delegate.last


async def test_a_doubled_letter_takes_no_step_and_a_code_does(stage):
    chair, _, meeting = await enter_hall(stage)
    stage.mind_reading()

    assert "hai lần liền" in await chair.send("A")

    await chair.send("A")

    assert meeting.row.roll_opened_at is None

    await chair.choose("Có mặt đủ")

    assert meeting.row.roll_opened_at is not None


async def test_the_same_letter_takes_the_step_once_there_was_time_to_read(stage):
    chair, _, meeting = await enter_hall(stage)
    stage.mind_reading()
    await stage.later(seconds=5)
    await chair.send("A")

    assert meeting.row.roll_opened_at is not None


async def test_the_chairs_own_vote_sent_twice_raises_no_hands(stage):
    chair, _, _ = await enter_hall(stage)
    await chair.choose("Có mặt đủ")
    await chair.send("/bieuquyet Họp ngày 10/12?")
    await chair.send("A")
    await notified(stage)

    assert "Mời biểu quyết" not in chair.last

    await chair.choose("đơn vị mình")
    await chair.send("nhất trí")

    assert "A. 7 đơn vị còn lại giơ tay" in await chair.send("A")
    assert "Chưa ghi nhận" in await chair.send("A")
    assert len(stage.rows(OpenVote)) == 1
