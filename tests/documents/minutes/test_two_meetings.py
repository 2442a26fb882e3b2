"""After a preparatory meeting: its minutes, the agreement, and what the conference takes up."""

import re

from models.meetings.tables import Meeting, MeetingKind
from models.voting.rules.conference import StepKind
from tests.documents.years import read_text
from tests.pledges.agreement_helpers import NINE
from tests.remembered import remembered_conversation
from tests.scoring.score_table.correcting_helpers import DEPUTY, confirm
from tests.voting.conference.chairing import Hall
from tests.voting.conference.sitting_helpers import WHY, score_units

YES = ["yes"] * 8


@remembered_conversation
async def hold_preparatory_meeting(stage):
    """Change a score by a vote, approve the table, correct it, approve it again, and close."""
    await stage.joins("Hải quan")
    deputy = await stage.joins(DEPUTY)
    score_units(stage)
    hall = Hall(stage, await stage.head())
    await hall.phone.send("/start")
    await hall.phone.tap_data("chair.begin:1:preparatory", hall.card.message_id)
    await hall.follow("Có mặt đủ 8", "Trình bảng điểm")
    await hall.phone.send(f"Thống kê mục I.1.1 còn 85 vì {WHY}")
    await hall.tap("Đưa ra biểu quyết")
    await hall.vote(*YES[1:], "no")
    await hall.follow("Mở biểu quyết thông qua")
    await hall.vote(*YES)
    await hall.phone.send("Thống kê mục I.1.1 còn 84 vì cộng nhầm")
    await hall.tap("xin xác nhận")
    await confirm(deputy)
    await hall.phone.tap_data(f"chair.show:{stage.rows(Meeting)[-1].id}")
    await hall.follow("iểu quyết")
    await hall.vote(*YES)
    await hall.tap("Cả chương trình", "Bế mạc", "Bế mạc dù còn")
    return hall


async def hold_conference(stage):
    hall = await hold_preparatory_meeting(stage)
    await hall.arrive()
    await hall.tap("Có mặt đủ 8", "Đã trình bày", "Kết thúc thảo luận")
    return hall


async def test_the_conference_takes_up_the_last_approval_with_the_changes(stage):
    hall = await hold_conference(stage)
    await hall.phone.tap_data(f"chair.show:{hall.meeting.id}:{StepKind.DECISIONS}")
    await hall.tap(hall.action)
    assert hall.text.count("bảng điểm thi đua") == 1
    assert "I.1.1: 90 → 85" in hall.text

    await hall.phone.tap_data(f"rollcall.minutes:{hall.meeting.id}")
    minutes = read_text(hall.phone.files[-2][1])
    assert minutes.count("bảng điểm thi đua") == 1
    assert re.search(f"I.1.1 .{{9,80}} 90 85 {WHY} [^:]+: 7/8", minutes)


async def test_a_member_gets_the_minutes_of_the_closed_meeting_only(stage):
    hall, member = await hold_conference(stage), await stage.joins("Hải quan")
    (closed,) = stage.rows(Meeting, kind=MeetingKind.PREPARATORY)
    await member.tap_data(f"rollcall.minutes:{hall.meeting.id}")
    await member.send("cho tôi xin biên bản hội nghị tổng kết")
    assert not member.files

    await member.send("cho tôi xin biên bản họp trù bị")
    await member.tap_data(f"meeting.show:{closed.id}")
    await member.tap("Tải biên bản")
    await hall.phone.tap_data(f"rollcall.minutes:{closed.id}")

    copies = [read_text(file) for name, file in member.files if name.endswith(".docx")]
    assert copies == [read_text(hall.phone.files[-2][1])] * 2


async def test_between_the_meetings_home_leads_to_the_agreement_until_it_is_sent(stage):
    hall = await hold_preparatory_meeting(stage)
    await stage.later(days=1)
    await hall.phone.send("/start")
    await hall.phone.tap("Soạn giao ước")
    await hall.phone.send(NINE)
    await hall.tap("Tiếp tục", "Gửi các đơn vị ký")
    await hall.phone.send("/start")

    assert not any("Soạn giao ước" in label for label in hall.phone.buttons)
