"""A question whose deadline outlasts the meeting's day is a remote vote."""

from datetime import timedelta

import pytest

from models.voting.actions.conferences.acting_chair import take_chair
from models.voting.actions.open_votes import extend_vote
from models.voting.actions.quick_vote import add_quick_vote
from models.voting.refusals import OutlastsChair
from models.voting.rules.motion import USUAL_BALLOT, Absent, VotingForm, read_terms
from models.voting.rules.quick_vote import parse_question
from models.voting.tables import ReviewSession
from tests.meetings.meetings import STARTS
from tests.voting.conference.chairing import Hall
from tests.voting.corrections.repair_helpers import DEPUTY, begin_election, close

QUESTION = "Mỗi đơn vị góp quỹ 2 triệu?"
NEXT_WEEK = STARTS + timedelta(days=7)


async def ask(hall, deadline):
    await hall.phone.tap_data(f"quick.new:{hall.meeting.cluster_id}", hall.card.message_id)
    await hall.phone.send(f"{QUESTION} {deadline}")


@pytest.mark.parametrize(
    ("deadline", "is_remote"),
    [("hạn 17h hôm nay", False), ("hạn 17h thứ sáu", True), ("hạn 20 tiếng", True)],
)
async def test_the_deadline_decides_whether_it_is_the_meetings_vote(stage, deadline, is_remote):
    hall = await begin_election(stage)
    await ask(hall, deadline)
    assert ("biểu quyết từ xa" in hall.text) is is_remote

    await hall.follow("Mở biểu quyết")

    [motion] = hall.open_motions
    [agenda] = stage.rows(ReviewSession, id=motion.session_id)
    assert agenda.meeting_id == (None if is_remote else hall.meeting.id)
    assert read_terms(motion.terms).absent is (Absent.CAST if is_remote else Absent.NONE)


@pytest.mark.in_ci
async def test_the_meeting_closes_while_it_is_open(stage):
    hall = await begin_election(stage)
    await ask(hall, "hạn 17h thứ sáu")
    await hall.follow("Mở biểu quyết")

    minutes, _ = await close(hall)

    assert "ngày 15 tháng 12 năm 2026./." in minutes
    assert "góp quỹ" not in minutes
    assert len(hall.open_motions) == 1


async def test_a_question_that_is_extended_beyond_the_day_lets_it_close_too(stage):
    hall = await begin_election(stage)
    await ask(hall, "hạn 10 phút")
    await hall.follow("Mở biểu quyết")
    [motion] = hall.open_motions
    closing = f"rollcall.ending:{hall.meeting.id}"
    await hall.phone.tap_data(closing, hall.card.message_id)
    assert not any(label.startswith("Bế mạc ") for label in hall.phone.buttons)

    hall.meeting.by(extend_vote, motion.id, NEXT_WEEK)
    await hall.phone.tap_data(closing, hall.card.message_id)
    await hall.tap("Bế mạc ")

    assert hall.meeting.row.closed_at == stage.clock()
    assert hall.open_motions[0].closes_at == NEXT_WEEK


async def test_the_deputy_in_the_chair_is_asked_for_an_earlier_deadline(stage):
    hall = Hall(stage, await stage.joins(DEPUTY))
    meeting = hall.meeting
    stage.clock.set(STARTS)
    meeting.by(take_chair, meeting.id, who=DEPUTY)
    await hall.show()
    await hall.follow("Có mặt đủ")
    content = parse_question(QUESTION, VotingForm.OPEN, USUAL_BALLOT, at_meeting=False)
    cluster_id = meeting.cluster_id

    def add(session, me, now):
        add_quick_vote(session, me, cluster_id, content, "Quỹ", "a", now, 0, NEXT_WEEK)

    with pytest.raises(OutlastsChair):
        meeting.by(add, who=DEPUTY)
    await ask(hall, "hạn 17h thứ sáu")
    assert "chọn hạn trong ngày họp" in hall.text
    await hall.tap("30 phút")
    await hall.follow("Mở biểu quyết")

    assert hall.open_motions[0].title == QUESTION
