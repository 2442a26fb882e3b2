"""What is entered after a meeting's last day does not date the meeting."""

from datetime import timedelta

import pytest

from handlers.documents.blanks import count_dotted_blanks
from handlers.documents.paper_content import make_deferred_paper_file
from handlers.toolkit.i18n import translator
from handlers.voting.papers.meeting_minutes_paper import build_minutes_paper
from models.meetings.actions import rollcall
from models.meetings.queries.rollcall import load_roll_call
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting, Presence
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.voting.actions.conferences.acting_chair import take_chair, take_chair_back
from models.voting.queries.outcome.minutes import load_minutes
from models.voting.rules.motion import MotionKind, VotingForm
from tests.documents.minutes.minutes_helpers import split_annex
from tests.documents.rendering_helpers import render_minutes_docx
from tests.honours.honour_years import reach_honours
from tests.meetings.meetings import STARTS, Gathering
from tests.voting.conference.chairing import Hall
from tests.voting.conference.provisional_helpers import count_by_hands
from tests.voting.corrections.repair_helpers import (
    DEPUTY,
    DISTINCT,
    YES,
    begin_election,
    close,
    correct_points,
    elect,
    elect_on_paper,
    join_deputy,
    pass_honours,
)
from tests.voting.room import Room
from tests.voting.witnesses import witness_hands
from tests.zalo.zalo_chat_helpers import join_without_page, notified

VI = translator("vi")
DAYS_LATER = STARTS + timedelta(days=5, hours=6)
IS_OVER = "Cuộc họp đã kết thúc"
BLANK_ENDING = "Cuộc họp kết thúc lúc ……………………"


def load(meeting):
    def read(session, me, now):
        return load_minutes(
            session, load_roll_call(session, me, meeting.id, get_local_date(now)), now
        )

    return meeting.by(read)


def read_minutes(meeting):
    """Return the body and the annex as one text."""
    return "\n".join(split_annex(render_minutes_docx(load(meeting), VI)))


def count_gaps(meeting):
    paper = build_minutes_paper(load(meeting), VI, with_annex=True, closing_table=None)
    return count_dotted_blanks(make_deferred_paper_file("a.docx", paper, VI, STARTS))


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("days", "ending"),
    [(1, "kết thúc lúc 14:00, ngày 16 tháng 12"), (2, BLANK_ENDING)],
)
async def test_minutes_give_an_ending_only_within_the_meetings_days(stage, days, ending):
    await stage.head()
    meeting = Gathering(stage)
    meeting.change({MeetingField.ENDS: STARTS + timedelta(days=1)})
    stage.clock.set(STARTS)
    meeting.by(take_chair, meeting.id, who=DEPUTY)
    gaps_while_open = count_gaps(meeting)

    stage.clock.set(STARTS + timedelta(days=days, hours=6))
    meeting.by(rollcall.end_meeting, meeting.id)

    assert ending in read_minutes(meeting)
    assert count_gaps(meeting) == gaps_while_open - 1


async def test_neither_minutes_nor_screen_give_the_time_of_a_late_entry(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    meeting = hall.meeting
    *_, forgotten, leaver = stage.rows(Presence)
    meeting.by(rollcall.delete_stay, meeting.id, forgotten.id)

    stage.clock.set(DAYS_LATER)
    meeting.by(rollcall.mark_unit_present, meeting.id, forgotten.unit_id, 0)
    meeting.by(rollcall.mark_unit_departed, meeting.id, leaver.id)
    for act in (rollcall.end_meeting, rollcall.resume_meeting, rollcall.end_meeting):
        stage.clock.advance(timedelta(minutes=1))
        meeting.by(act, meeting.id)
    minutes = read_minutes(meeting)
    await hall.phone.tap_data(f"rollcall.show:{meeting.id}", hall.card.message_id)

    assert "20/12" not in minutes
    assert "muộn" not in minutes
    assert minutes.count("ra về sớm") == 1
    assert "Cuộc họp đã kết thúc; danh sách đã chốt." in hall.text


async def test_the_head_who_closes_days_later_has_not_chaired(stage):
    hall = Hall(stage, await stage.head())
    meeting = hall.meeting
    stage.clock.set(STARTS)
    meeting.by(take_chair, meeting.id, who=DEPUTY)

    stage.clock.set(DAYS_LATER)
    await hall.show()

    assert not any("Nhận lại" in label for label in hall.phone.buttons)
    with pytest.raises(UnknownButton):
        meeting.by(take_chair_back, meeting.id)


async def test_a_vote_on_phones_days_later_follows_as_a_note(stage):
    hall = await reach_honours(stage, percents=DISTINCT)
    stage.clock.set(DAYS_LATER)
    await hall.show()
    await hall.tap("Mở bình xét")  # the main button leads to the write-up
    await hall.vote(*YES)

    minutes, _ = await close(hall)

    body, _, notes = minutes.partition("GHI CHÚ SAU CUỘC HỌP")
    assert "Cờ thi đua" not in body
    assert "Bình xét khen thưởng" not in body
    assert "Ngày 20/12/2026, bổ sung đề nghị" in notes


async def test_a_correction_before_the_late_closing_follows_as_a_note(stage):
    deputy = await join_deputy(stage)
    hall = await pass_honours(stage)
    stage.clock.set(DAYS_LATER)
    correct_points(hall, deputy)
    await stage.later(seconds=60)

    minutes, _ = await close(hall)

    body, _, notes = minutes.partition("GHI CHÚ SAU CUỘC HỌP")
    assert "96,5" not in body
    assert "Ngày 20/12/2026, điểm mục" in notes


async def test_paper_ballots_entered_days_later_stay_the_meetings_without_a_time(stage):
    hall = await begin_election(stage)
    stage.clock.set(DAYS_LATER)
    motion_id = elect_on_paper(hall.votes, "Kho bạc")
    hall.votes.close_early(motion_id)
    await stage.later(seconds=60)

    minutes, counts = await close(hall)

    assert "GHI CHÚ SAU CUỘC HỌP" not in minutes
    assert "bỏ phiếu kín bằng phiếu giấy" in counts
    assert "Thời gian biểu quyết" not in counts


@pytest.mark.parametrize(("days", "prefix"), [(0, "”. "), (5, "”. Ngày 20/12/2026, ")])
async def test_both_minutes_date_a_witness_only_after_the_meeting(stage, days, prefix):
    hall = await begin_election(stage)
    count_by_hands(hall.votes)
    stage.clock.advance(timedelta(days=days))
    await witness_hands(stage)
    [witness] = (result.witness for result in load(hall.meeting).results)

    for paper in await close(hall):
        assert f"{prefix}{witness} đã xác nhận danh sách giơ tay." in paper


@pytest.mark.parametrize(("days", "is_noted"), [(0, True), (4, False)])
async def test_reopening_promises_only_the_note_that_the_minutes_get(stage, days, is_noted):
    hall = await begin_election(stage)
    meeting = hall.meeting
    stage.clock.advance(timedelta(days=days))
    meeting.by(rollcall.end_meeting, meeting.id)

    await hall.phone.tap_data(f"chair.reopening:{meeting.id}", hall.card.message_id)
    assert ("Biên bản ghi việc bế mạc" in hall.text) is is_noted
    await hall.tap("Mở lại cuộc họp")

    assert ("bế mạc lúc" in read_minutes(meeting)) is is_noted


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("hours", "ending"),
    [(11, "kết thúc lúc 19:30"), (12, BLANK_ENDING), (27, "kết thúc lúc 11:30")],
)
@pytest.mark.parametrize("by_zalo", [False, True])
async def test_a_meeting_that_was_left_open_has_no_ending(either_stage, by_zalo, hours, ending):
    stage = either_stage
    room = await begin_two_days(stage, by_zalo=by_zalo)
    pass_vote(room)

    stage.clock.advance(timedelta(hours=hours))
    room.meeting.by(rollcall.end_meeting, room.meeting.id)

    assert ending in read_minutes(room.meeting)


async def test_a_meeting_that_was_reopened_in_the_evening_keeps_its_ending(stage):
    room = await begin_two_days(stage)
    pass_vote(room)

    steps = ((2, rollcall.end_meeting), (9, rollcall.resume_meeting), (2, rollcall.end_meeting))
    for hours, act in steps:
        stage.clock.advance(timedelta(hours=hours))
        room.meeting.by(act, room.meeting.id)

    assert "kết thúc lúc 21:30" in read_minutes(room.meeting)


async def test_a_meeting_of_two_days_is_called_over_only_after_the_second(stage):
    _, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    room = prolong(Room(stage))
    pass_vote(room)

    await stage.later(hours=24)
    await notified(stage)
    assert not any(IS_OVER in text for text in member.received)

    await stage.later(hours=12, minutes=1)
    await notified(stage)
    assert any(IS_OVER in text for text in member.received)


async def test_a_result_after_the_meeting_was_called_over_has_its_own_code_in_zalo(stage):
    _, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    room = Room(stage)
    pass_vote(room)
    await stage.later(hours=12, minutes=1)
    await notified(stage)
    assert IS_OVER in member.last

    pass_vote(room)
    await stage.later(minutes=31)
    await stage.later(hours=10)
    await notified(stage)

    assert IS_OVER not in member.last
    assert "Mã đối chiếu" in member.last


async def begin_two_days(stage, *, by_zalo=True):
    if by_zalo:
        await join_without_page(stage, "Cục Thuế", "Kho bạc")
    else:
        await stage.head()
        await stage.joins("Kho bạc")
    return prolong(Room(stage))


def prolong(room):
    stage = room.stage
    last_day = {"ends_at": stage.clock() + timedelta(days=1)}
    stage.do(lambda session: session.get_one(Meeting, room.meeting.id).sqlmodel_update(last_day))
    return room


def pass_vote(room):
    motion = room.add(MotionKind.DOCUMENT, VotingForm.OPEN)
    room.open(motion)
    for unit in ("Cục Thuế", "Kho bạc"):
        room.cast(motion, unit, "yes")
    room.close_early(motion)
