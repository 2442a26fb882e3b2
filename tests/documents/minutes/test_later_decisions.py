"""Minutes state what their meeting decided, and give anything later as a dated note."""

from dataclasses import replace
from datetime import timedelta

import pytest

from models.honours.actions.honours import withdraw_proposal
from models.honours.tables import HonourProposal
from models.meetings.actions import rollcall
from models.meetings.tables import Meeting
from models.scoring.actions.score_table.review import answer_objection, object_to
from models.scoring.tables import Exchange
from models.voting.rules.motion import MotionKind, OwnUnitRule
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.documents.minutes.minutes_helpers import split_annex
from tests.honours.honours_helpers import FLAG
from tests.meetings.meetings import Gathering
from tests.scoring.score_table.correcting_helpers import show
from tests.voting.corrections.table_votes_helpers import Review
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.room import Room
from tests.voting.sessions import USUAL, SessionDriver

NOTE = "\nGHI CHÚ SAU CUỘC HỌP\n"


async def read_minutes(head, review):
    """Return what the minutes say of the meeting, and their note on later events."""
    await show(head, f"rollcall.minutes:{review.meeting.id}")
    meeting, _, note = split_annex(head.files[-2][1])[0].partition(NOTE)
    return meeting, note


def agree_scores(stage):
    review = Review(stage)
    review.lock()
    review.decide(review.open_vote())
    return review


def close_and_wait(stage, review):
    review.by(rollcall.end_meeting, review.meeting.id)
    stage.clock.advance(timedelta(days=2))


@pytest.mark.in_ci
async def test_an_honour_that_is_voted_on_later_is_only_a_dated_note(stage):
    head, review = await stage.head(), agree_scores(stage)
    close_and_wait(stage, review)
    before, _ = await read_minutes(head, review)
    review.id = SessionDriver(stage).id
    review.voted("Hải quan", FLAG)

    meeting, note = await read_minutes(head, review)

    assert sorted(meeting.splitlines()) == sorted(f"{before.partition('./.')[0]}.".splitlines())
    assert "ĐỀ NGHỊ KHEN THƯỞNG" not in meeting
    assert note.startswith(
        "- Ngày 13/11/2026, bổ sung đề nghị khen thưởng theo kết quả biểu quyết: Cục Hải quan"
    )


async def test_an_honour_that_is_withdrawn_later_stays_in_the_meetings_table(stage):
    head, review = await stage.head(), agree_scores(stage)
    review.voted("Hải quan", FLAG)
    close_and_wait(stage, review)
    before, no_note = await read_minutes(head, review)
    review.by(withdraw_proposal, stage.rows(HonourProposal)[0].id, "Đơn vị xin rút")

    meeting, note = await read_minutes(head, review)

    assert no_note == ""
    assert "ĐỀ NGHỊ KHEN THƯỞNG" in meeting
    assert meeting.count("Đề nghị") == before.count("Đề nghị")
    assert note.startswith("- Ngày 13/11/2026, rút đề nghị khen thưởng: Cục Hải quan")


async def test_a_table_that_is_agreed_later_is_only_a_dated_note(stage):
    head, review = await stage.head(), Review(stage)
    close_and_wait(stage, review)
    review.lock()

    meeting, note = await read_minutes(head, review)

    assert "ĐIỂM THỐNG NHẤT" not in meeting
    assert note.startswith(
        "- Cuộc họp chưa thống nhất bảng điểm. Bảng điểm được khóa ngày 13/11/2026"
    )
    assert "(hạng 1)" in note


async def test_count_minutes_say_why_the_unit_voted_on_got_no_ballot(stage):
    room = Room(stage)
    SessionDriver.everybody_joins(room)
    terms = replace(USUAL, own_unit=OwnUnitRule.EXCLUDED)
    motion = room.add(MotionKind.HONOUR, terms=terms, subject={"unit": room.unit("Kho bạc")})
    room.open()
    room.cast_all(motion, *(None if "Kho bạc" in name else "yes" for _, name in room.units()))
    room.close_early(motion)

    text = said_in(room, numbered(room))

    assert "Đơn vị được bình xét không bỏ phiếu cho mình nên không được phát phiếu." in text
    assert "điều kiện bỏ phiếu điện tử" not in text


async def test_the_years_honours_are_no_note_of_the_mid_year_minutes(stage):
    head, review = await stage.head(), agree_scores(stage)
    close_and_wait(stage, review)
    stage.do(
        lambda s: s.get_one(Meeting, review.meeting.id).sqlmodel_update({"kind": "mid_year"}).id
    )
    review.id = SessionDriver(stage).id
    review.voted("Hải quan", FLAG)

    await show(head, f"rollcall.minutes:{review.meeting.id}")

    papers = [split_annex(content)[0] for name, content in head.files if name.endswith(".docx")]
    assert papers
    assert not any("bổ sung đề nghị khen thưởng" in paper for paper in papers)


async def test_a_table_that_passed_in_the_hall_counts_as_agreed_although_it_is_locked_later(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(days=1))
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    [motion] = review.running
    review.by(object_to, review.way.sheet_of("Kho bạc"), "I.1.1", "Xem lại", who="Hải quan")
    stage.clock.advance(timedelta(days=1))
    meeting.by(rollcall.open_roll, meeting.id, None)
    for unit_id, _ in review.units():
        meeting.by(rollcall.mark_unit_present, meeting.id, unit_id, 0)
    review.cast_all(motion.id, *["yes"] * 8)
    review.close_early(motion.id)
    meeting.by(rollcall.end_meeting, meeting.id)
    review.by(answer_objection, stage.rows(Exchange)[-1].id, "", "Minh chứng đã đầy đủ")
    stage.clock.advance(timedelta(days=5))
    review.way.agree()

    await show(head, f"rollcall.minutes:{meeting.id}")

    minutes = split_annex(head.files[-2][1])[0]
    assert "ĐIỂM THỐNG NHẤT" in minutes
    assert "chưa thống nhất bảng điểm" not in minutes
