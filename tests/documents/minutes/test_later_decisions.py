"""Minutes state what their meeting decided, and give anything later as a dated note."""

from dataclasses import replace
from datetime import timedelta

import pytest

from models.honours.actions.honours import withdraw_proposal
from models.honours.tables import HonourProposal
from models.meetings.actions import rollcall
from models.voting.rules.motion import MotionKind, OwnUnitRule
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.documents.minutes.minutes_helpers import split_annex
from tests.honours.honours_helpers import FLAG
from tests.scoring.score_table.correcting_helpers import show
from tests.voting.corrections.table_votes_helpers import Review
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
