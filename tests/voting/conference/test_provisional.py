"""A meeting counts its shows of hands at once; one confirmation makes them final."""

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest

from models.elections.actions.election import record_elected_term
from models.honours.actions.honours import forward_proposals
from models.honours.tables import HonourProposal
from models.meetings.actions import rollcall
from models.meetings.actions.rollcall import end_meeting
from models.meetings.tables import Meeting, Presence
from models.people.tables import OfficeTerm, Role
from models.record.tables import RecordEntry
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.actions import tie_break_lots, witnessing
from models.voting.actions.counting import number_count_minutes
from models.voting.actions.open_votes import draft_next_round
from models.voting.actions.opening import repeat_motion
from models.voting.actions.score_table_votes import publish_table
from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands
from models.voting.queries.hall.witnessing import list_hand_lists
from models.voting.refusals import NotAWitness, ResultProvisional, WitnessNeeded
from models.voting.rules.motion import (
    Absent,
    Base,
    MotionKind,
    MotionTerms,
    Op,
    Threshold,
    TieStep,
    VotingForm,
)
from models.voting.tables import HandCheck, Motion, MotionState
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.record.record_votes_helpers import PLAIN
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall
from tests.voting.conference.provisional_helpers import count_by_hands, deny
from tests.voting.room import Room
from tests.voting.sessions import USUAL
from tests.voting.witnesses import witness_hands

BY_HANDS = ("giơ tay đồng ý", "Kiểm phiếu")
ASK, RIGHT, WRONG, AGAIN = "Mời xác nhận", "Đúng", "Chưa đúng", "Ghi sai, biểu quyết lại"
NEXT_YEAR = (date(2027, 1, 1), date(2027, 12, 31))
HALF = (Threshold(Op.AT_LEAST, 1, 2, Base.CAST),)


@remembered_conversation
async def hold_conference(stage):
    """Approve the table, pass the honours and elect both offices, all by hands."""
    member, way = await stage.joins("Hải quan"), PeriodDriver(stage)
    way.submit_all()
    way.close()
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    await hall.arrive()
    await hall.follow("Có mặt đủ 8", "Trình bảng điểm", "Mở biểu quyết thông qua", *BY_HANDS)
    await hall.tap("Bỏ qua bước")
    for unit in ("Cục Thống kê", "Kho bạc"):
        await hall.tap(unit)
        await hall.follow("Mở bầu", *BY_HANDS)
    await hall.tap("Bỏ qua bước")
    return hall, member


@remembered_conversation
async def open_room(stage):
    phones = await stage.head(), await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    return Room(stage), *phones


def list_states(room, *motions):
    return [room.motion(motion).state.value for motion in motions]


@pytest.mark.by_page_too
async def test_a_conference_stops_once_for_its_witness(stage):
    hall, member = await hold_conference(stage)
    assert len(stage.rows(HandCheck, is_pending=True)) == 3
    assert "mới có kết quả tạm thời" in checked(stage)
    assert "3 nội dung" in hall.text

    await hall.follow(ASK)
    await stage.later(seconds=2)
    assert "Chờ xác nhận" in hall.text
    assert "Cục Thống kê" in member.text
    await member.tap(RIGHT)
    await stage.later(seconds=2)
    await hall.follow("Bế mạc")

    assert len([term for term in stage.rows(OfficeTerm) if term.motion_id]) >= 2
    assert stage.rows(Period)[0].stage is Stage.PUBLISHED
    assert "CHÚ Ý" not in checked(stage)


async def test_final_actions_refuse_a_provisional_result(stage):
    hall, _ = await hold_conference(stage)
    votes, today = hall.votes, get_local_date(stage.clock())
    election = stage.rows(Motion, kind=MotionKind.HEAD)[0]
    for action, *args in (
        (number_count_minutes, election.session_id),
        (record_elected_term, election.id, NEXT_YEAR),
        (publish_table, stage.rows(Period)[0].id),
        (forward_proposals, votes.cluster_id, 2026, today),
    ):
        with pytest.raises(ResultProvisional):
            votes.by(action, *args)

    await hall.phone.tap_data(f"results.show:{election.id}")
    assert "Thông qua (tạm thời)" in hall.text
    assert "nhiệm kỳ" not in " ".join(hall.phone.buttons)


async def test_a_denied_election_is_held_again_with_the_deputys(stage):
    hall, member = await hold_conference(stage)
    await hall.follow(ASK)
    await stage.later(seconds=2)
    await member.tap(WRONG)
    await member.tap("Bầu Cụm trưởng")
    assert "Biểu quyết lại cùng: Bầu Cụm phó" in living(member)
    await member.tap(AGAIN)
    await member.tap(RIGHT, message_id=member.card_id)  # the table's list was right
    await stage.later(seconds=2)

    assert [motion.state.value for motion in stage.rows(Motion)] == ["closed", "void", "void"]
    assert any("Hải quan Thanh Hóa báo danh sách giơ tay chưa đúng" in x for x in hall.phone.texts)
    for _ in ("head", "deputy"):
        await hall.follow("Mở bỏ phiếu lại", *BY_HANDS)
        assert len(hall.open_motions) == 1  # from now on, each list is checked first
        await witness_hands(stage)
    await hall.follow("Bế mạc")

    report = checked(stage)
    assert report.startswith("ĐẠT")
    assert report.count("bị hủy vì") == 2
    assert stage.rows(Meeting)[0].closed_at


async def test_a_denied_table_takes_its_honours_with_it(either_stage):
    stage = either_stage
    room, *_ = await open_room(stage)
    table, other = count_by_hands(room, MotionKind.SCORE_TABLE), count_by_hands(room)
    about = [{"unit": room.unit(name), "honour": "BK_UBND"} for name in ("Kho bạc", "Hải quan")]
    counted = count_by_hands(room, MotionKind.HONOUR, subject=about[0])
    running = room.add(MotionKind.HONOUR, subject=about[1])
    room.open()
    assert len(stage.rows(HonourProposal)) == 1

    deny(room, table)

    assert list_states(room, table, other, counted, running) == ["void", "closed", "void", "void"]
    assert stage.rows(HonourProposal) == stage.rows(Letter, kind="honour") == []
    assert await witness_hands(stage) == [other]
    assert "Kho bạc Nhà nước tỉnh báo danh sách giơ tay chưa đúng" in said_in(room, numbered(room))
    assert checked(stage).startswith("ĐẠT")


async def test_a_unit_hears_of_its_honour_once_the_result_is_final(stage):
    room, *_ = await open_room(stage)
    about = {"unit": room.unit("Kho bạc"), "honour": "BK_UBND"}
    count_by_hands(room, MotionKind.HONOUR, subject=about)
    assert stage.rows(Letter, kind="honour") == []
    await witness_hands(stage)
    assert len(stage.rows(Letter, kind="honour")) == 1

    again = room.add(MotionKind.HONOUR, VotingForm.OPEN, subject=about)
    room.declare_revote(again)
    room.open(again)
    room.by(enter_remaining_hands, again, ["yes"])
    room.count_or_ask(again)
    assert list_states(room, again) == ["open"]  # it could overturn a final proposal


async def test_a_unit_annuls_a_provisional_result_by_denying_its_own_hand(stage):
    room, _, _, customs = await open_room(stage)
    motion = count_by_hands(room)
    await stage.later(seconds=2)
    assert "tạm thời" in customs.text
    await customs.tap("không biểu quyết như vậy")
    await customs.tap(AGAIN)

    assert list_states(room, motion) == ["void"]
    assert checked(stage).startswith("ĐẠT")


@pytest.mark.in_ci
async def test_the_office_cannot_annul_its_own_count(stage):
    room, *_ = await open_room(stage)
    motion = count_by_hands(room)
    room.by(witnessing.dispute_hand, motion, room.unit("Cục Thuế"))
    with pytest.raises(NotAWitness):
        deny(room, motion, who="Cục Thuế")
    with pytest.raises(NotAWitness):
        deny(room, motion + 1)

    assert list_states(room, motion) == ["closed"]


async def test_after_five_minutes_the_chair_goes_on_without_a_witness(stage):
    room, head, *_ = await open_room(stage)
    motion = count_by_hands(room)
    await stage.later(minutes=10)
    with pytest.raises(WitnessNeeded):  # the time counts from her request
        room.by(witnessing.finalize_without_witness, room.id)
    room.by(rollcall.end_meeting, room.meeting.id)
    await head.send("/start")
    await head.tap("Xem kết quả giơ tay cần xác nhận")
    await head.tap(ASK)
    await stage.later(minutes=4)
    with pytest.raises(WitnessNeeded):
        room.by(witnessing.finalize_without_witness, room.id)

    await stage.later(minutes=1)
    await stage.later(seconds=2)
    await head.tap("Chốt kết quả, không có xác nhận")

    assert list_states(room, motion) == ["closed"]
    assert "Không có đơn vị khác xác nhận" in said_in(room, numbered(room))
    assert "chốt kết quả mà không ai xác nhận" in checked(stage)


async def test_only_who_saw_the_hands_is_a_witness(stage):
    phones = await stage.head(), await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    await stage.joins("Kho bạc", Role.OFFICER)
    room = Room(stage, "Kho bạc", "Hải quan")
    treasury = room.unit("Kho bạc")
    room.by(rollcall.check_in, room.meeting.id, treasury, 0, who="Kho bạc", role=Role.OFFICER)
    count_by_hands(room, terms=replace(USUAL, absent=Absent.NONE))
    await stage.later(minutes=1)
    room.admit("Hải quan")  # too late to have seen anything
    room.by(witnessing.ask_to_confirm_results, room.id)
    await stage.later(seconds=2)

    (hand_list,) = stage.do(lambda session: list_hand_lists(session, room.id, stage.clock()))
    assert hand_list.witnesses == {}
    assert "sắp được chốt" in phones[1].text
    assert RIGHT not in phones[1].buttons

    (stay,) = stage.rows(Presence, unit_id=treasury)
    leader = room.voter("Kho bạc")[0]
    room.by(rollcall.name_guest, room.meeting.id, stay.id, f"{stay.name}; {leader.name}")
    (hand_list,) = stage.do(lambda session: list_hand_lists(session, room.id, stage.clock()))
    assert hand_list.witnesses == {treasury: leader.id}


def tie_by_hands(room, tie_step):
    terms = MotionTerms(HALF, ties=(tie_step,))
    motion = room.add(MotionKind.CHOICE, VotingForm.OPEN, options=PLAIN, terms=terms)
    room.open()
    for place, (unit, _) in enumerate(room.units()):
        room.by(enter_hand, motion, unit, ["ab"[place % 2]])
    room.count_or_ask(motion)
    return motion


async def test_a_lot_waits_for_the_witness(stage):
    room, head, *_ = await open_room(stage)
    motion, source = tie_by_hands(room, TieStep.LOT), "Xổ số miền Bắc tối nay"
    with pytest.raises(ResultProvisional):
        room.by(tie_break_lots.announce_lot, motion, source)
    await head.tap_data(f"chair.show:{room.meeting.id}:other")
    assert "tạm thời" in living(head)
    await head.tap_data(f"lots.show:{motion}")
    assert "xác nhận xong mới bốc thăm" in living(head)
    assert head.buttons[0].startswith(ASK)

    await witness_hands(stage)
    await head.tap_data(f"lots.show:{motion}")
    assert "xác nhận xong mới bốc thăm" not in living(head)
    room.by(tie_break_lots.announce_lot, motion, source)
    assert checked(stage).startswith("ĐẠT")


@pytest.mark.in_ci
@pytest.mark.parametrize("is_opened", [False, True])
async def test_a_further_round_falls_with_its_first(stage, is_opened):
    room, *_ = await open_room(stage)
    first = tie_by_hands(room, TieStep.RUN_OFF)
    second = room.by(lambda session, me, _now: draft_next_round(session, me, first))
    if is_opened:
        room.open()
    deny(room, first)

    assert [x.state for x in stage.rows(Motion)] == [MotionState.VOID] * (1 + is_opened)
    assert room.motion(room.by(repeat_motion, second if is_opened else first)).round == 1


@pytest.mark.telegram
async def test_a_meetings_code_covers_the_annulment_of_a_result(stage):
    room, _, treasury, _ = await open_room(stage)
    motion = room.add(form=VotingForm.OPEN)
    room.open()
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    await stage.later(minutes=31)
    deny(room, motion, "Hải quan")
    await stage.later(minutes=31)
    assert list_codes(treasury) == []

    room.meeting.by(end_meeting, room.meeting.id)
    await stage.later(minutes=1)

    assert list_codes(treasury) == [stage.rows(RecordEntry, kind="void")[0].seq]


def list_codes(phone):
    return [int(number) for number in re.findall(r"bị sửa: (\d+):", "\n".join(phone.texts))]


async def test_a_member_that_voted_itself_sees_the_result_after_the_count(stage):
    room, _, treasury, _ = await open_room(stage)
    motion = room.add(form=VotingForm.OPEN)
    room.open()
    room.cast(motion, "Kho bạc", "no")
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    await treasury.tap_data(f"hands.check:{room.id}")

    assert "Đồng ý: 7" in living(treasury)


@pytest.mark.parametrize("honoured", [["Kho bạc"], ["Kho bạc", "Hải quan"]])
async def test_a_unit_that_a_list_is_about_is_asked_last_unless_all_are(stage, honoured):
    room, _, treasury, customs = await open_room(stage)
    for name in honoured:
        about = {"unit": room.unit(name), "honour": "BK_UBND"}
        count_by_hands(room, MotionKind.HONOUR, subject=about)
    room.by(witnessing.ask_to_confirm_results, room.id)
    await stage.later(seconds=2)
    assert RIGHT in customs.buttons
    assert (RIGHT in treasury.buttons) == ("Hải quan" in honoured)

    await stage.later(minutes=2)
    await treasury.tap(RIGHT)
    assert stage.rows(HandCheck, is_pending=True) == []


async def test_after_a_denial_the_chair_reads_who_denied_and_has_one_way_on(stage):
    room, head, *_ = await open_room(stage)
    _, denied = count_by_hands(room), count_by_hands(room)
    stage.clock.advance(timedelta(seconds=5))
    deny(room, denied)
    await stage.settle()
    await head.tap_data(f"chair.show:{room.meeting.id}:other")

    assert "Kho bạc Nhà nước tỉnh cho rằng danh sách giơ tay chưa đúng." in living(head)
    assert "Biểu quyết lại" not in head.buttons


async def test_a_sent_result_is_no_longer_called_provisional_once_confirmed(either_stage):
    stage = either_stage
    hall, member = await hold_conference(stage)
    await stage.later(seconds=30)
    assert any("tạm thời" in text for text in member.texts)

    await hall.follow(ASK)
    await stage.later(seconds=2)
    await member.tap(RIGHT)
    await stage.later(seconds=30)

    assert [text for text in member.texts if "tạm thời" in text] == []
