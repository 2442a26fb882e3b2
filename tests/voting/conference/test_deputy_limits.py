"""What stays the head's while the deputy chairs a meeting."""

from contextlib import nullcontext
from datetime import timedelta

import pytest

from models.honours.actions.honours import propose_units, set_quota, withdraw_proposal
from models.honours.tables import HonourProposal, HonourState
from models.meetings.actions.rollcall import open_roll
from models.meetings.tables import Meeting
from models.people.access import Right, holds_right
from models.people.refusals import ChairNeedsVote, NotForYou
from models.scoring.actions.period_helpers import list_period_heads
from models.scoring.actions.score_table.self_scores import publish_self_scores
from models.scoring.actions.stage_changes import ask_reopening, confirm_reopening
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.voting.actions.conferences.acting_chair import take_chair
from models.voting.actions.conferences.conference import close_meeting, waive_approval
from models.voting.actions.corrections.revoting import NewQuestion, draft_revote
from models.voting.actions.score_table_votes import lock_table, publish_table
from models.voting.actions.witnessing import dispute_hand
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.session_heads import list_session_heads
from models.voting.tables import Motion, MotionState
from tests.honours.honour_years import edit_honours, list_proposed
from tests.meetings.meetings import Gathering
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall
from tests.voting.conference.sitting_helpers import score_units
from tests.voting.corrections.repair_helpers import YES, close, pass_honours
from tests.voting.deciding.deciding_helpers import order_vote
from tests.voting.preparing.agenda_helpers import in_order
from tests.voting.sessions import SessionDriver

WHY = "Đơn vị xin rút đề nghị"


def seat_deputy(stage, kind):
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(days=1))
    stage.do(
        lambda session: session.get_one(Meeting, meeting.id).sqlmodel_update({"kind": kind}).id
    )
    stage.clock.advance(timedelta(days=1))
    meeting.by(take_chair, meeting.id, who=DEPUTY)
    return meeting


async def test_only_the_head_withdraws_an_honour(stage):
    await close(await pass_honours(stage))
    proposal_id = stage.rows(HonourProposal)[0].id

    meeting = seat_deputy(stage, "year_end")
    with pytest.raises(NotForYou):
        meeting.by(withdraw_proposal, proposal_id, WHY, who=DEPUTY)
    meeting.by(withdraw_proposal, proposal_id, WHY)

    assert stage.rows(HonourProposal, id=proposal_id)[0].state is HonourState.WITHDRAWN


async def test_the_calendar_asks_only_the_head_for_a_new_date(stage):
    head = await stage.head()
    deputy = await stage.joins(DEPUTY)
    seat_deputy(stage, "signing")

    def is_asked(phone):
        return stage.rows(Card, chat_id=phone.user_id)[0].route.startswith("calendar.move")

    for phone in (head, deputy):
        await phone.send("/start")
        await phone.tap_data("calendar.move:1:2026:dossier")

    assert (is_asked(head), is_asked(deputy)) == (True, False)


@pytest.mark.parametrize(("kind", "is_told"), [("year_end", True), ("mid_year", False)])
async def test_the_deputy_gets_the_heads_letters_only_about_her_meeting(stage, kind, is_told):
    await stage.joins(DEPUTY)
    score_units(stage)
    later = SessionDriver(stage, meeting_id=Gathering(stage).id)
    meeting = seat_deputy(stage, kind)
    own = SessionDriver(stage, meeting_id=meeting.id)
    deputy = stage.do(lambda session: meeting.actor(session, DEPUTY)).person_id
    period = stage.period()
    today = get_local_date(stage.clock())

    assert (deputy in stage.do(lambda s: list_period_heads(s, period, stage.clock()))) is is_told
    assert deputy in stage.do(lambda session: list_session_heads(session, own.id, today))
    assert deputy not in stage.do(lambda session: list_session_heads(session, later.id, today))


@pytest.mark.in_ci
@pytest.mark.parametrize(("denier", "may_deny"), [("Cục Thuế", True), (DEPUTY, False)])
async def test_the_heads_unit_can_deny_the_hand_that_the_deputy_has_entered(
    stage, denier, may_deny
):
    score_units(stage)
    hall = Hall(stage, await stage.joins(DEPUTY))
    await hall.arrive()
    await hall.follow("Bắt đầu họp, chủ trì thay", "Có mặt đủ", "Trình bảng điểm")
    await hall.tap("Giơ tay")
    await hall.follow("Mở biểu quyết thông qua", "giơ tay đồng ý", "Kiểm phiếu")
    [table_vote] = stage.rows(Motion, state=MotionState.CLOSED)
    await hall.follow("Mở bình xét")
    hall.meeting.by(dispute_hand, table_vote.id, hall.meeting.unit(denier), who=denier)

    assert (stage.rows(Motion, id=table_vote.id)[0].state is MotionState.VOID) is may_deny


@pytest.mark.in_ci
async def test_a_check_that_does_not_ask_for_the_chair_refuses_her(stage):
    meeting = seat_deputy(stage, "year_end")
    deputy = stage.do(lambda session: meeting.actor(session, DEPUTY))
    chair = deputy.grant_meeting_chair_rights(meeting.id)

    assert holds_right(chair, 1, Right.RUN, 2026)
    assert not holds_right(deputy, 1, Right.RUN, 2026)
    assert not holds_right(chair.grant_meeting_chair_rights(meeting.id + 1), 1, Right.RUN, 2026)
    assert not holds_right(
        chair.grant_review_chair_rights(2026, PeriodCode.MID_YEAR), 1, Right.RUN, 2026
    )


@pytest.mark.in_ci
async def test_only_the_head_locks_and_publishes_without_a_vote(stage):
    way = score_units(stage)
    way.open()
    meeting = seat_deputy(stage, "year_end")

    for settle in (lock_table, publish_table):
        with pytest.raises(ChairNeedsVote):
            meeting.by(settle, way.period_id, who=DEPUTY)
        meeting.by(settle, way.period_id)

    assert stage.period().stage is Stage.PUBLISHED


@pytest.mark.parametrize("is_voted", [False, True])
async def test_she_publishes_a_table_only_after_its_vote(stage, is_voted):
    if is_voted:
        meeting = (await pass_table_as_deputy(stage, [])).meeting
    else:
        way = score_units(stage)
        way.open()
        meeting = seat_deputy(stage, "year_end")
        meeting.by(lock_table, way.period_id)

    with nullcontext() if is_voted else pytest.raises(ChairNeedsVote):
        meeting.by(publish_table, stage.period().id, who=DEPUTY)

    assert stage.period().stage is (Stage.PUBLISHED if is_voted else Stage.LOCKED)


@pytest.mark.parametrize(
    ("who", "is_waived", "reached"),
    [
        ("Cục Thuế", True, Stage.PUBLISHED),
        ("Cục Thuế", False, Stage.LOCKED),
        (DEPUTY, True, Stage.LOCKED),
    ],
)
async def test_only_the_heads_closing_publishes_a_table_taken_without_a_vote(
    stage, who, is_waived, reached
):
    way = score_units(stage)
    way.open()
    meeting = seat_deputy(stage, "year_end")
    meeting.by(open_roll, meeting.id, None, who=DEPUTY)
    meeting.by(lock_table, way.period_id)
    if is_waived:
        meeting.by(waive_approval, meeting.id)

    def close_it(session, me, now):
        conference = load_conference(session, session.get_one(Meeting, meeting.id), now)
        close_meeting(session, me, conference, now)

    meeting.by(close_it, who=who)

    assert stage.rows(Meeting)[0].closed_at == stage.clock()
    assert stage.period().stage is reached


@pytest.mark.parametrize(("who", "office"), [("Cục Thuế", "Cụm trưởng"), (DEPUTY, "Cụm phó")])
async def test_more_time_is_given_in_the_name_of_whoever_gives_it(stage, who, office):
    stage.open_period()
    phone = await stage.joins(who)
    seat_deputy(stage, "year_end")
    await stage.settle()

    await phone.send("gia hạn cho Hải quan thêm 2 ngày")

    assert f"Theo quyết định của {office}" in phone.card


@pytest.mark.parametrize("who", ["Cục Thuế", DEPUTY])
async def test_only_the_head_is_offered_to_correct_a_unit(stage, who):
    way = score_units(stage)
    way.open()
    phone = await stage.joins(who)
    seat_deputy(stage, "year_end")
    await stage.settle()

    await phone.tap_data(f"ranking.unit:{way.sheet_of('Hải quan')}")

    assert any("Điều kiện" in label for label in phone.buttons)
    assert ("Sửa đơn vị" in phone.buttons) is (who != DEPUTY)


async def test_only_the_head_publishes_self_scores(stage):
    way = PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    way.submit_all({})
    meeting = seat_deputy(stage, "mid_year")

    with pytest.raises(ChairNeedsVote):
        meeting.by(publish_self_scores, way.period_id, who=DEPUTY)
    meeting.by(publish_self_scores, way.period_id)

    assert stage.period().stage is Stage.PUBLISHED


async def test_a_reopened_table_goes_straight_to_her_vote(stage):
    way = score_units(stage)
    way.open()
    hall = Hall(stage, await stage.joins(DEPUTY))
    hall.meeting.by(lock_table, way.period_id)
    hall.meeting.by(ask_reopening, way.period_id, "Cộng nhầm điểm")
    hall.meeting.by(confirm_reopening, way.period_id, stage.clock() + timedelta(days=1), who=DEPUTY)
    await hall.arrive()
    await hall.follow("chủ trì thay", "Có mặt đủ")
    assert not any("Khóa" in label for label in hall.phone.buttons)

    await hall.follow("Mở biểu quyết thông qua")
    await hall.vote(*YES)

    assert stage.period().stage is Stage.LOCKED


async def pass_table_as_deputy(stage, honours):
    stage.do(lambda session: edit_honours(session, lambda _honours: honours))
    way = PeriodDriver(stage)
    way.submit_all(in_order(8))
    way.close()
    hall = Hall(stage, await stage.joins(DEPUTY))
    await hall.arrive()
    await hall.follow("chủ trì thay", "Có mặt đủ", "Trình bảng điểm", "Mở biểu quyết thông qua")
    await hall.vote(*YES)
    return hall


@pytest.mark.in_ci
async def test_she_records_only_the_honours_that_the_table_gives_by_rank(stage):
    flag = {"rank": 1, "code": "CTD", "vi": "Cờ thi đua", "count": 1, "needs_ballot": False}
    hall = await pass_table_as_deputy(stage, [flag])
    own_flag = (hall.meeting.unit(DEPUTY), "CTD")

    with pytest.raises(ChairNeedsVote):
        hall.meeting.by(propose_units, 1, 2026, [own_flag], who=DEPUTY)
    await hall.tap(hall.action)

    assert list_proposed(stage) == [(1, "Cờ thi đua")]


@pytest.mark.in_ci
async def test_what_she_cannot_record_by_rank_goes_to_the_vote(stage):
    certificate = {"rank": 1, "code": "BK", "vi": "Bằng khen", "count": 1, "needs_ballot": False}
    hall = await pass_table_as_deputy(stage, [certificate])
    hall.meeting.by(set_quota, 1, 2026, "BK", 2)

    await hall.show()
    await hall.follow("Mở bình xét")
    assert [vote.title for vote in hall.open_motions] == ["Bằng khen cho Cục Thống kê Thanh Hóa"]
    await hall.vote(*YES)
    await hall.tap("Đề nghị")

    assert [honour for _, honour in list_proposed(stage)] == ["Bằng khen"] * 2


async def test_once_her_day_is_over_the_head_records_honours_without_a_vote(stage):
    head = await stage.head()
    certificate = {"rank": 1, "code": "BK", "vi": "Bằng khen", "count": 1, "needs_ballot": False}
    hall = await pass_table_as_deputy(stage, [certificate])
    await stage.later(days=3)
    hall.meeting.by(set_quota, 1, 2026, "BK", 2)

    await order_vote(head, "Khen thưởng")
    await head.tap(next(iter(head.buttons)))

    assert not hall.open_motions
    assert [honour for _, honour in list_proposed(stage)] == ["Bằng khen"] * 2


async def test_the_vote_command_lets_her_choose_the_honours(stage):
    hall = await pass_table_as_deputy(stage, [])

    await order_vote(hall.phone, "Khen thưởng", "UBND tỉnh", "Sửa danh sách đề nghị")
    await order_vote(hall.phone, "Khen thưởng", "Mở biểu quyết")

    assert [motion.kind for motion in hall.open_motions] == ["honour"] * 4


async def test_she_takes_an_honour_back_by_a_new_vote(stage):
    flag = {"rank": 1, "code": "CTD", "vi": "Cờ thi đua", "count": 1, "needs_ballot": True}
    hall = await pass_table_as_deputy(stage, [flag])
    await hall.follow("Mở bình xét")
    await hall.vote(*YES)
    assert list_proposed(stage) == [(1, "Cờ thi đua")]

    vote = stage.rows(Motion)[-1]
    hall.meeting.by(
        draft_revote, vote.id, NewQuestion(vote.title, vote.subject, ()), WHY, "", who=DEPUTY
    )
    await hall.show()
    await hall.follow("Mở")
    await hall.vote(*["no"] * 8)

    assert list_proposed(stage) == []
