"""The chair ends a vote in the hall, wherever it was opened, and no ballot is lost."""

import re
from datetime import timedelta

import pytest

from handlers.toolkit.i18n import translator
from models.meetings.actions.meeting import change_meeting
from models.meetings.actions.rollcall import end_meeting
from models.meetings.actions.start_now import mark_units_present
from models.meetings.refusals import MeetingStarted
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting
from models.record.tables import IssuedPaper
from models.scoring.rules.stages import Stage
from models.shared.messaging_tables import Letter
from models.voting.actions.counting import number_count_minutes
from models.voting.actions.last_call import announce_last_call
from models.voting.actions.open_votes import extend_vote
from models.voting.queries.motion import list_roll
from models.voting.queries.outcome.minutes import count_minutes
from models.voting.refusals import NoLastCall, VoteClosed
from models.voting.tables import MotionState, ReviewSession
from tests.documents.minutes.minutes_helpers import split_annex
from tests.documents.rendering_helpers import render_count_minutes_docx
from tests.meetings.meetings import Gathering
from tests.record.record_helpers import checked
from tests.voting.corrections.repair_helpers import begin_election, close, list_elected_heads
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.zalo.zalo_chat_helpers import join_without_page, notified

LAST_CALL = "Báo còn 5 phút"
ANNOUNCED = "Chủ trì báo chỉ còn 5 phút bỏ phiếu"


async def open_on_the_eve(stage, voters=7):
    """Open the vote on the table, let the first units agree, and go on to the meeting's hour."""
    head = await stage.head()
    review = RemoteReview(stage)
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(days=1))
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    [motion] = review.running
    review.cast_all(motion.id, *["yes"] * voters)
    await stage.later(days=1)
    await head.tap_data(f"chair.show:{meeting.id}")
    return head, review, motion.id


def count_last_calls(stage):
    return sum("last_call" in letter.params for letter in stage.rows(Letter))


@pytest.mark.in_ci
async def test_a_vote_from_the_eve_is_counted_five_minutes_after_the_call(either_stage):
    stage = either_stage
    head, review, motion_id = await open_on_the_eve(stage)
    await head.tap("Có mặt đủ")
    press = head.data(LAST_CALL)
    await head.tap_data(press)
    assert "Bot đang báo các đơn vị" in head.card
    await head.tap_data(press)
    assert "Biểu quyết sắp kết thúc" in head.card

    assert review.motion(motion_id).closes_at == stage.clock() + timedelta(minutes=5)
    assert count_last_calls(stage) == 1
    await stage.later(minutes=4)
    assert stage.period().stage is Stage.REVIEW

    await stage.later(minutes=1)
    assert review.motion(motion_id).result["votes"]["yes"] == 7
    assert stage.period().stage is Stage.LOCKED
    assert checked(stage).startswith("ĐẠT")


async def test_a_chair_who_has_not_voted_is_offered_her_ballot_and_the_call(stage):
    head, review, motion_id = await open_on_the_eve(stage, voters=0)
    others = [name for _, name in review.units() if "Cục Thuế" not in name]
    for name in others[:6]:
        review.cast(motion_id, name, "yes")
    await head.tap("Có mặt đủ")
    await head.tap_data(f"voting.waiting:{motion_id}")

    assert head.buttons[:2] == ["Bỏ phiếu của đơn vị mình", LAST_CALL]


@pytest.mark.parametrize(("voters", "has_roll"), [(7, False), (5, True), (8, True)])
async def test_it_takes_the_roll_the_quorum_and_a_missing_vote(stage, voters, has_roll):
    head, review, motion_id = await open_on_the_eve(stage, voters)
    if has_roll:
        await head.tap("Có mặt đủ")
    await head.tap_data(f"voting.show:{motion_id}")

    assert LAST_CALL not in head.buttons
    with pytest.raises(NoLastCall):
        review.by(announce_last_call, motion_id)


@pytest.mark.in_ci
async def test_secret_ballots_from_before_and_after_two_calls_are_counted(stage):
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")
    [motion] = hall.open_motions
    votes = hall.votes
    votes.cast_all(motion.id, *["yes"] * 6)
    await hall.show()
    await hall.follow(LAST_CALL)
    votes.by(extend_vote, motion.id, stage.clock() + timedelta(minutes=20))
    votes.by(announce_last_call, motion.id)
    votes.cast_all(motion.id, *[None] * 6, "no")
    stage.clock.advance(timedelta(minutes=6))
    with pytest.raises(VoteClosed):
        votes.cast_all(motion.id, *[None] * 7, "no")
    await votes.count()
    await close(hall)

    assert votes.motion(motion.id).result["votes"] == {"abstain": 0, "no": 1, "yes": 6}
    assert list_elected_heads(stage) == [votes.unit("Kho bạc")]
    assert stage.keys.list_seals() == []
    assert checked(stage).startswith("ĐẠT")


async def test_in_zalo_the_count_leads_to_the_call_and_an_earlier_code_still_votes(stage):
    head, silent = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    review = RemoteReview(stage)
    Gathering(stage, starts_at=stage.clock() + timedelta(days=1))
    await notified(stage)
    for text in ("/bieuquyet", "1", "mở"):
        await head.send(text)
    [motion] = review.running
    await notified(stage)
    review.cast_all(motion.id, "yes", "yes", None, "yes", "yes", "yes", "yes")
    await stage.later(days=1)
    for text in ("bắt đầu họp", "không ai", "điểm danh"):
        await head.send(text)

    assert "Nhắn CHỐT để báo còn 5 phút" in await head.send("kiểm phiếu")
    await head.send("chốt")
    await notified(stage)
    assert ANNOUNCED in silent.last
    await silent.send("P2")
    assert len(review.open_votes(motion.id)) == 7


async def test_changing_points_restarts_a_vote_from_afar_in_the_hall(stage):
    head, review, motion_id = await open_on_the_eve(stage, voters=2)
    await head.tap("Có mặt đủ")
    await head.send("Kho bạc mục I.1.1 còn 50 vì giải ngân chậm")
    await head.tap("biểu quyết lại")

    [restarted] = review.running
    [agenda] = stage.rows(ReviewSession, id=restarted.session_id)
    assert review.motion(motion_id).state is MotionState.VOID
    assert (agenda.meeting_id, restarted.subject["version"]) == (1, stage.period().version)


async def test_the_minutes_state_a_vote_from_the_eve_that_ended_at_the_meeting(either_stage):
    stage = either_stage
    head, _, _ = await open_on_the_eve(stage)
    await head.tap("Có mặt đủ")
    await head.tap(LAST_CALL)
    await stage.later(minutes=5)

    await head.tap_data("rollcall.minutes:1")
    [minutes] = (content for name, content in head.files if name.endswith(".docx"))
    body, _ = split_annex(minutes)
    assert re.search(r"ngày 09/11/2026, nội dung “Thông qua bảng điểm.* 7/8 đơn vị đồng ý", body)
    assert "Đến sau khi" not in body

    await head.tap_data("rollcall.decisions:1")
    assert "7/8" in head.card


async def test_a_unit_in_the_hall_that_has_not_joined_does_not_hold_up_the_vote(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(days=1))
    await stage.later(days=1)
    await head.tap_data(f"chair.show:{meeting.id}")
    await head.tap("Có mặt đủ")
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    [motion] = review.running
    review.cast_all(motion.id, *["yes"] * 7)

    def remove_voter(session):
        for elector in list_roll(session, motion.id)[7:]:
            elector.person_id = None

    stage.do(remove_voter)
    review.by(announce_last_call, motion.id)

    assert review.motion(motion.id).closes_at == stage.clock() + timedelta(minutes=5)


@pytest.mark.in_ci
@pytest.mark.parametrize(("share", "needed"), [("2/3", 6), ("7/8", 7), ("1/8", 6)])
async def test_the_roll_must_have_the_quorum_of_the_meeting_and_of_the_vote(stage, share, needed):
    _, review, motion_id = await open_on_the_eve(stage)
    stage.do(lambda session: setattr(session.get_one(Meeting, 1), "quorum", share))
    unit_ids = [unit_id for unit_id, _ in review.units()]

    review.by(mark_units_present, 1, unit_ids[: needed - 1])
    with pytest.raises(NoLastCall):
        review.by(announce_last_call, motion_id)
    review.by(mark_units_present, 1, unit_ids[:needed])

    assert review.by(announce_last_call, motion_id)


@pytest.mark.parametrize("ends_early", [False, True])
async def test_both_minutes_give_the_first_deadline_and_the_silent_units(either_stage, ends_early):
    stage = either_stage
    t = translator("vi")
    head, review, motion_id = await open_on_the_eve(stage)
    motion = review.motion(motion_id)
    await head.tap("Có mặt đủ")
    await head.tap(LAST_CALL)
    sentence = (
        f"Hạn bỏ phiếu đã định là {t.moment(motion.closes_at)}; lúc {t.moment(stage.clock())}, "
        f"chủ trì báo còn 5 phút. Các đơn vị khi đó chưa bỏ phiếu: {review.units()[7][1]}."
    )
    if ends_early:
        review.by(end_meeting, 1)
    await stage.later(minutes=5)

    await head.tap_data("rollcall.minutes:1")
    [minutes] = (content for name, content in head.files if name.endswith(".docx"))
    review.by(number_count_minutes, motion.session_id)
    paper_id = stage.rows(IssuedPaper)[-1].id
    count = review.by(lambda session, me, _now: count_minutes(session, me, paper_id))
    count_body, _ = split_annex(render_count_minutes_docx(count, t))

    assert sentence in split_annex(minutes)[0]
    assert sentence in count_body
    assert "không họp tập trung" not in count_body


async def test_the_closing_waits_for_a_vote_from_afar_that_the_meeting_has_cut_short(stage):
    head, review, motion_id = await open_on_the_eve(stage)
    await head.tap("Có mặt đủ")
    await head.tap_data("rollcall.ending:1")
    press = head.data("Bế mạc")
    review.by(announce_last_call, motion_id)

    await head.tap_data(press)

    assert "Chưa bế mạc được" in head.card
    assert stage.rows(Meeting)[0].closed_at is None


async def test_the_roll_that_allowed_a_call_cannot_be_dropped_by_moving_the_meeting(stage):
    head, review, _ = await open_on_the_eve(stage)
    await head.tap("Có mặt đủ")
    await head.tap(LAST_CALL)

    with pytest.raises(MeetingStarted):
        review.by(change_meeting, 1, {MeetingField.STARTS: stage.clock() + timedelta(days=3)}, 1)
