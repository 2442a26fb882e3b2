"""What the bot sends to Zalo unasked is short, is sent once, and is needed."""

from functools import partial

from models.meetings.actions import rollcall
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.tables import Reply
from models.people.actions.mandates import create_invitation
from models.people.queries.members import list_representatives
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.rules.motion import VotingForm
from tests.meetings.meetings import TITLE, Gathering
from tests.reminders.reminding_helpers import DUE_IN, until
from tests.scoring.way import PeriodDriver
from tests.voting.room import Room, SparseSitting
from tests.voting.sessions import SessionDriver
from tests.voting.witnesses import confirm_waiting_hands
from tests.zalo.zalo_chat_helpers import join_without_page, notified, start

CHECKPOINT = "Mã đối chiếu"


async def decide(sitting, title):
    motion = sitting.add(form=VotingForm.OPEN, title=title)
    sitting.open()
    sitting.cast_all(motion, *["yes"] * 3, *["no"] * 5)
    sitting.close_early(motion)
    await notified(sitting.stage)


async def test_a_result_begins_with_its_outcome_and_has_a_checkpoint(either_stage):
    stage = either_stage
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    sitting = SessionDriver(stage)
    await decide(sitting, "Góp quỹ?")
    await decide(sitting, "Đi Huế?")
    await stage.later(hours=24)
    await decide(sitting, "Đi Vinh?")

    results = [text for text in member.received if "3/8 đồng ý" in text]
    assert results[0].startswith("Không thông qua: 3/8 đồng ý, cần 6; 5 không đồng ý.\n\nGóp quỹ?")
    assert [CHECKPOINT in text for text in results] == [True, True, True]
    assert [text for text in head.received if "3/8 đồng ý" in text] == [], "she has counted them"


async def test_a_meeting_has_one_checkpoint_at_its_end(either_stage):
    stage = either_stage
    (member,) = await join_without_page(stage, "Kho bạc")
    await stage.head()
    room = Room(stage)
    SessionDriver.everybody_joins(room)
    await decide(room, "Góp quỹ?")
    await decide(room, "Đi Huế?")
    room.meeting.by(rollcall.end_meeting, room.meeting.id)
    await notified(stage)

    assert [text for text in member.received if CHECKPOINT in text] == [member.last]


async def test_own_hands_follow_the_results_and_say_what_they_are(stage):
    (member,) = await join_without_page(stage, "Kho bạc")
    await stage.head()
    room = Room(stage)
    motions = [room.add(form=VotingForm.OPEN, title=title) for title in ("Góp quỹ?", "Đi Huế?")]
    room.open()
    for motion, answer in zip(motions, ("yes", "no"), strict=True):
        room.by(enter_remaining_hands, motion, [answer])
    room.count_or_ask(*motions)
    await notified(stage)

    results, _, hands = member.last.partition("Đơn vị mình được tính theo giơ tay: ")
    assert "8/8 đồng ý.\nGóp quỹ?" in results
    assert hands.startswith("Đồng ý. (Góp quỹ?)")


async def test_closing_alerts_only_who_must_appraise_or_has_missed_it(stage):
    way = PeriodDriver(stage)
    with_sheet, without = await join_without_page(stage, "Kho bạc", "Cục Thống kê")
    places = stage.do(lambda session: [sheet.id for sheet in way.sheets(session)])
    way.submit_all(but=(places.index(way.sheet_of("Cục Thống kê")),))
    await stage.later(days=25)
    way.close()
    await notified(stage)

    assert "Đã chốt tự chấm điểm" in without.last
    assert [text for text in with_sheet.received if "Đã chốt" in text] == []


async def test_the_deputy_is_asked_to_appraise_when_self_scoring_closes(stage):
    way = PeriodDriver(stage)
    (deputy,) = await join_without_page(stage, "Cục Quản lý")
    way.submit_all()
    way.close()
    await notified(stage)

    assert "Mời đồng chí thẩm định 1 bảng." in deputy.last


async def test_an_invitation_is_sent_once_and_an_excused_unit_is_not_called(stage):
    coming, excused = await join_without_page(stage, "Kho bạc", "Cục Thống kê")
    meeting = Gathering(stage)
    await notified(stage)

    assert TITLE not in await coming.choose("Dự họp")
    assert "Đã ghi nhận" in coming.last

    meeting.answer("Cục Thống kê", InvitationAnswer(Reply.EXCUSED, why="Bận công tác"))
    stage.clock.advance(meeting.row.starts_at - stage.clock())
    meeting.by(rollcall.open_roll, meeting.id, None)
    await notified(stage)

    assert "Có mặt" in coming.last
    assert [text for text in excused.received if "Có mặt" in text] == []


async def test_a_reminder_and_its_postponement_are_short(stage):
    (member,) = await join_without_page(stage, "Kho bạc")
    stage.open_period(DUE_IN)
    await notified(stage)

    assert member.last.splitlines()[0].endswith("Hạn nộp: 23:59 ngày 23/11/2026 · còn 14 ngày.")
    late_terms = (
        "Nhận bảng nộp muộn đến 23:59 ngày 03/12/2026. Nộp muộn: trừ 1,5 điểm/ngày, tối đa trừ "
        "12 điểm. Đơn vị không nộp bảng sẽ không được xếp hạng."
    )
    assert member.last.splitlines()[1:] == [late_terms, "Nhắn CHẤM để bắt đầu."]

    await until(stage, 20, 9)
    await notified(stage)

    assert member.last.splitlines()[0] == (
        "Kính nhắc: Kho bạc Nhà nước chưa nộp bảng tự chấm điểm Tổng kết năm 2026. "
        "Hạn: 23:59 ngày 23/11/2026 (còn 3 ngày)."
    )
    reply = await member.send("15 giờ nhắc lại tôi")
    assert reply.split("\n\n")[0] == "⏰ Sẽ nhắc đồng chí lúc 15:00 thứ Sáu 20/11."


def invite(session, office, mandate_id):
    head, stage = office.actor(session, "Cục Thuế"), office.stage
    return create_invitation(session, head, mandate_id, stage.clock(), stage.rng)


async def test_the_head_hears_of_several_joinings_at_once(stage):
    zalo = await start(stage)
    head, office = await zalo.join("Cục Thuế"), SparseSitting(stage)
    people = stage.do(lambda s: list_representatives(s, office.cluster_id, stage.clock().date()))
    await notified(stage)  # the first tick after a start sends all that waits
    before = len(head.received)
    for unit in ("Kho bạc", "Cục Thống kê"):
        seat = next(person for person in people if person.unit_id == office.unit(unit))
        code = stage.do(partial(invite, office=office, mandate_id=seat.mandate_id))
        await zalo.accept_invitation(code, unit)
        await notified(stage)
    await stage.later(hours=4)
    await notified(stage)

    (notice,) = head.received[before:]
    assert notice.startswith("2 người đã tham gia bằng lời mời của đồng chí")
    assert (notice.count("Kho bạc"), notice.count("Cục Thống kê")) == (1, 1)


async def test_a_meetings_summary_has_every_result_and_lets_a_unit_deny_its_hand(stage):
    (member,) = await join_without_page(stage, "Kho bạc")
    await stage.head()
    room = Room(stage)
    SessionDriver.everybody_joins(room)
    by_hands = room.add(form=VotingForm.OPEN, title="Góp quỹ?")
    room.open()
    room.by(enter_remaining_hands, by_hands, ["yes"])
    room.count_or_ask(by_hands)
    confirm_waiting_hands(stage)
    by_phone = room.add(form=VotingForm.OPEN, title="Đi Huế?")
    room.open()
    room.cast_all(by_phone, *["yes"] * 8)
    room.close_early(by_phone)
    room.meeting.by(rollcall.end_meeting, room.meeting.id)
    await notified(stage)

    assert member.last.startswith("Cuộc họp đã kết thúc")
    assert member.last.count("8/8 đồng ý") == 2
    assert "B. Đơn vị tôi bị ghi sai: Góp quỹ?" in member.last
