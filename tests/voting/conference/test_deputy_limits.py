"""What stays the head's while the deputy chairs a meeting."""

from datetime import timedelta

import pytest

from models.honours.actions.honours import withdraw_proposal
from models.honours.tables import HonourProposal, HonourState
from models.meetings.tables import Meeting
from models.people.refusals import NotForYou
from models.scoring.actions.period_helpers import list_period_heads
from models.shared.dates import local_date
from models.shared.messaging_tables import Card
from models.voting.actions.conferences.acting_chair import take_chair
from models.voting.actions.witnessing import dispute_hand
from models.voting.queries.session_heads import list_session_heads
from models.voting.tables import Motion, MotionState
from tests.meetings.meetings import Gathering
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.voting.conference.chairing import Hall
from tests.voting.conference.sitting_helpers import score_units
from tests.voting.corrections.repair_helpers import close, pass_honours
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


async def test_only_the_chair_of_the_years_review_withdraws_an_honour(stage):
    await close(await pass_honours(stage))
    proposal_id = stage.rows(HonourProposal)[0].id

    with pytest.raises(NotForYou):
        seat_deputy(stage, "signing").by(withdraw_proposal, proposal_id, WHY, who=DEPUTY)
    seat_deputy(stage, "year_end").by(withdraw_proposal, proposal_id, WHY, who=DEPUTY)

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
    today = local_date(stage.clock())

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
