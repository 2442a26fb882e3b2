"""What stays the head's while the deputy chairs a meeting."""

from datetime import timedelta

import pytest

from models.honours.actions.honours import withdraw_proposal
from models.honours.tables import HonourProposal, HonourState
from models.meetings.tables import Meeting
from models.people.refusals import NotForYou
from models.shared.messaging_tables import Card
from models.voting.actions.conferences.acting_chair import take_chair
from tests.meetings.meetings import Gathering
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.voting.corrections.repair_helpers import close, pass_honours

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
