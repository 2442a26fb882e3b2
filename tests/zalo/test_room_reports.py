"""The chair says in Zalo who is absent and whose hand stays down. Silence is never a hand."""

import re
from datetime import timedelta

from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.tables import Presence, Reply
from models.voting.rules.motion import VotingForm
from models.voting.tables import MotionState
from tests.meetings.meetings import Gathering
from tests.voting.room import Room
from tests.zalo.zalo_chat_helpers import join_without_page, notified

RECORD = "ghi như trên"


async def start_meeting(stage):
    (chair,) = await join_without_page(stage, "Cục Thuế")
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(minutes=5))
    await notified(stage)
    await chair.send("bắt đầu họp")
    return chair, meeting


async def open_votes(stage, *, by_hands, count=1):
    """Open yes-or-no votes at a meeting from which the statistics office is absent."""
    chair, _ = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    room = Room(stage, "Thống kê")
    motions = [room.add(form=VotingForm.OPEN, title=f"Việc thứ {n + 1}") for n in range(count)]
    room.open(by_hands=by_hands)
    await notified(stage)
    await chair.send("bắt đầu họp")
    return chair, room, motions


def find_number(message, name):
    return re.search(rf"^(\d+)\. .*{name}", message, re.MULTILINE)[1]


def list_present(stage):
    return [stay.unit_id for stay in stage.rows(Presence)]


def list_exceptions(room, motion):
    marks = room.list_marks(motion)
    assert len(marks) == 7
    return {unit_id: answer for unit_id, (answer,) in marks.items() if answer != "yes"}


async def test_one_absentee_takes_two_messages(either_stage):
    chair, meeting = await start_meeting(either_stage)

    assert "Đơn vị nào vắng?\n1. " in chair.last
    assert "Có mặt 7/8, vắng Cục Hải quan." in await chair.send("vắng Hải quan")
    assert list_present(either_stage) == []

    receipt = await chair.send("điểm danh")

    assert receipt.startswith("✅ Đã điểm danh. Có mặt 7/8, vắng Cục Hải quan.")
    assert len(list_present(either_stage)) == 7
    assert meeting.unit("Hải quan") not in list_present(either_stage)


async def test_a_roll_call_is_amended_before_it_is_stored_and_a_latecomer_afterwards(stage):
    chair, meeting = await start_meeting(stage)
    customs = find_number(chair.last, "Hải quan")

    assert "Chưa ghi" in await chair.send("vắng Hải quan và Tây Hồ")
    assert "Cả 8 đơn vị có mặt" in await chair.send("không ai")
    assert "7/8, vắng Cục Hải quan." in await chair.send(customs)
    assert "6/8" in await chair.send("Kho bạc nữa")

    await chair.choose(RECORD)

    assert "7/8, vắng Cục Hải quan." in await chair.send("Kho bạc vừa đến")

    await chair.choose(RECORD)

    assert meeting.unit("Kho bạc") in list_present(stage)

    reply = await chair.send("vắng Kho bạc")

    assert "Kho bạc Nhà nước đã được ghi có mặt" in reply
    assert "7/8, vắng Cục Hải quan." in reply
    assert RECORD not in reply


async def test_an_excused_unit_is_absent_until_the_chair_says_that_it_has_come(stage):
    chair, meeting = await start_meeting(stage)
    meeting.answer("Kho bạc", InvitationAnswer(Reply.EXCUSED, why="đi công tác"))

    assert "Kho bạc Nhà nước (đã tính vắng)" in await chair.send("bắt đầu họp")
    assert "6/8, vắng Kho bạc Nhà nước và Cục Hải quan." in await chair.send("vắng Hải quan")
    assert "7/8, vắng Cục Hải quan." in await chair.send("Kho bạc có mặt")

    await chair.send("điểm danh")

    assert meeting.unit("Kho bạc") in list_present(stage)


async def test_only_the_office_reports_attendance_from_its_home_screen(stage):
    chair, member = await join_without_page(stage, "Cục Thuế", "Hải quan")
    Gathering(stage, starts_at=stage.clock() + timedelta(minutes=5))

    assert RECORD in await chair.send("có mặt đủ, vắng Kho bạc")
    assert RECORD not in await member.send("có mặt đủ, vắng Kho bạc")


async def test_divided_hands_take_two_messages_and_enter_one_item(stage):
    chair, room, (first, second) = await open_votes(stage, by_hands=True, count=2)
    customs = room.unit("Hải quan")

    assert "Đơn vị nào không giơ tay đồng ý?" in chair.last
    assert "Thống kê" not in chair.last

    read_back = await chair.send(find_number(chair.last, "Hải quan"))

    assert "Đồng ý: 6 đơn vị.\nKhông đồng ý: Cục Hải quan." in read_back
    assert room.list_marks(first) == {}
    assert (await chair.send("ghi 1")).startswith("✅ Đã ghi nội dung 1.")
    assert list_exceptions(room, first) == {customs: "no"}
    assert room.list_marks(second) == {}

    await chair.send("ghi 1")

    assert room.list_marks(second) == {}

    await chair.send("không ai")
    await chair.send("ghi 2")
    await chair.send("nội dung 2: Hải quan không giơ tay")
    await chair.choose("không có ý kiến")
    await chair.choose(RECORD)

    assert list_exceptions(room, first) == {customs: "no"}
    assert list_exceptions(room, second) == {customs: "abstain"}


async def test_only_the_hands_that_were_read_back_are_entered_and_an_own_vote_stands(stage):
    chair, room, (motion,) = await open_votes(stage, by_hands=True)

    assert "Không ghi giơ tay cho Cục Thống kê" in await chair.send("Kho bạc, Thống kê phản đối")

    room.cast(motion, "Kho bạc", "abstain")
    room.admit("Thống kê")

    assert "Kho bạc Nhà nước đã tự bỏ phiếu" in await chair.choose(RECORD)
    assert list_exceptions(room, motion) == {room.unit("Kho bạc"): "abstain"}


async def test_asking_for_the_count_names_the_silent_and_casts_no_vote_for_them(stage):
    chair, room, (motion,) = await open_votes(stage, by_hands=False)
    room.cast(motion, "Cục Thuế", "yes")
    reply = await chair.send("kiểm phiếu")

    assert reply.startswith("Chưa kiểm phiếu được")
    assert re.search(r"Kho bạc Nhà nước.* chưa bỏ phiếu\.\nBot tự kiểm lúc \d\d:\d\d\.", reply)
    assert reply.endswith("để nhắc đơn vị chưa bỏ phiếu.")
    assert "tự bỏ phiếu trên điện thoại" in await chair.send("Kho bạc đồng ý")

    for request in ("kiểm phiếu", "đóng biểu quyết", "bắt đầu họp", "không ai"):
        for verb in ("chốt", "đồng ý hết", "ghi 1"):
            await chair.send(request)
            await chair.send(verb)

    assert room.list_marks(motion) == {room.unit("Cục Thuế"): ["yes"]}
    assert room.motion(motion).state is MotionState.OPEN


async def test_in_a_vote_by_phone_a_hand_is_entered_only_for_a_unit_that_is_named(stage):
    chair, room, (motion,) = await open_votes(stage, by_hands=False)
    await chair.choose("Ghi giơ tay")
    await chair.send("Hải quan")
    await chair.choose(RECORD)

    assert room.list_marks(motion) == {room.unit("Hải quan"): ["no"]}

    await chair.send("Kho bạc không có ý kiến")
    await chair.choose(RECORD)

    assert room.list_marks(motion) == {
        room.unit("Hải quan"): ["no"],
        room.unit("Kho bạc"): ["abstain"],
    }
