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


async def open_quick_vote(stage):
    chair, delegate, _ = await enter_hall(stage)
    await chair.choose("có mặt đủ")
    await chair.send("/bieuquyet Họp ngày 10/12?")
    await chair.choose("Việc khác")
    await chair.send("MỞ")
    await notified(stage)
    return chair, delegate


async def test_a_lost_vote_is_asked_for_again_under_the_same_codes(stage):
    _, delegate = await open_quick_vote(stage)
    code = delegate.key("Không đồng ý")
    delegate.write(code)
    await stage.later(seconds=125)

    assert AGAIN in delegate.last
    assert delegate.key("Không đồng ý") == code

    await delegate.send(code)
    await stage.later(seconds=125)

    assert [vote.marks for vote in stage.rows(OpenVote)] == [["no"]]
    assert AGAIN not in delegate.last


async def test_a_verb_takes_a_step_only_once_there_was_time_to_read(stage):
    chair, _, meeting = await enter_hall(stage)
    stage.mind_reading()

    assert "Bot chưa làm gì" in await chair.send("CÓ ĐỦ")
    assert meeting.row.roll_opened_at is None

    await stage.later(seconds=5)
    await chair.send("CÓ ĐỦ")

    assert meeting.row.roll_opened_at is not None


async def test_a_letter_only_reads_an_act_back_and_a_yes_leaves_it_waiting(stage):
    chair, _, meeting = await enter_hall(stage)
    await chair.send("thêm")
    await chair.send(chair.key("Điểm danh từng"))

    assert await chair.send("ok") == "Bot chưa làm gì.\n\nNhắn CHỐT để xác nhận."
    assert meeting.row.roll_opened_at is None

    await chair.send("chốt")

    assert meeting.row.roll_opened_at is not None
    assert len(stage.rows(Presence)) < 8, "the step's own verb would have entered everybody"


async def test_the_chairs_own_vote_sent_twice_raises_no_hands(stage):
    chair, _ = await open_quick_vote(stage)
    await chair.send("menu")
    await chair.choose("Bỏ phiếu")
    code = chair.key("Đồng ý")
    for text in (code, code, "đồng ý"):
        await chair.send(text)

    assert len(stage.rows(OpenVote)) == 1


async def test_the_chairs_screen_does_not_replace_an_act_that_waits_for_its_verb(stage):
    chair, _, _ = await enter_hall(stage)
    await chair.choose("có mặt đủ")
    await chair.send("thêm")
    read_back = await chair.send(chair.key("Bỏ qua bước"))
    await stage.later(seconds=125)

    assert read_back.endswith("Nhắn CHỐT để xác nhận.")
    assert chair.last == read_back


async def test_the_chairs_own_call_does_not_replace_the_list_from_which_she_is_choosing(stage):
    chair, _, _ = await enter_hall(stage)
    await chair.choose("có mặt đủ")
    await chair.send("/bieuquyet Họp ngày 10/12?")
    await chair.choose("Việc khác")
    await chair.send("MỞ")
    await chair.send("thêm")
    key = chair.key("Cả chương trình")
    await notified(stage)

    assert "Bế mạc" in await chair.send(key)


async def test_a_unit_marked_absent_is_called_once_and_its_code_still_works(either_stage):
    stage = either_stage
    chair, delegate, meeting = await enter_hall(stage)
    await chair.send("vắng Kho bạc")
    await chair.send("điểm danh")
    await notified(stage)
    code = delegate.key("Có mặt")

    await stage.later(seconds=125)
    await chair.send("/bieuquyet Họp ngày 10/12?")
    await chair.choose("Việc khác")
    await chair.send("MỞ")
    await notified(stage)
    for _ in range(3):
        await stage.later(seconds=125)
    await stage.later(minutes=45)
    await notified(stage)
    assert sum("Điểm danh" in text for text in delegate.received) == 1

    await delegate.send(code)

    assert meeting.unit("Kho bạc") in [stay.unit_id for stay in stage.rows(Presence)]
