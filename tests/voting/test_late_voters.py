"""A leader who joins while a vote is open: admitted if it is named, told why not if secret."""

from datetime import timedelta

import pytest
from sqlalchemy import delete

from handlers.i18n import translator
from handlers.voting.voters_view import describe_voters
from models.people.tables import Account, Mandate, Role
from models.record.tables import RecordEntry
from models.voting.queries.voters import read_notes
from models.voting.refusals import OtherVotes, VotesMissing
from models.voting.rules.motion import Form
from tests.people.consents import answer, invite, mandate_of, sees, use
from tests.record.test_record import checked
from tests.voting.sessions import Sitting

LATE = "Kho bạc"


async def open_without_late_unit(stage, *forms):
    """Open votes while every leader but one has joined; return the head, sitting and motions."""
    head, sitting = await stage.head(), Sitting(stage)
    (leader,) = stage.rows(Mandate, named="Phạm Anh Toàn")
    stage.do(lambda session: session.execute(delete(Account).filter_by(person_id=leader.person_id)))
    motions = [sitting.add(form=form) for form in forms]
    sitting.open()
    await stage.later(minutes=1)
    return head, sitting, motions


@pytest.mark.by_page_too
async def test_a_late_leader_votes_in_a_named_vote_and_everybody_can_see_that(either_stage):
    stage = either_stage
    head, sitting, (named, secret) = await open_without_late_unit(stage, Form.OPEN, Form.SECRET)
    leader = await use(stage.stranger(), stage.code_for(LATE))
    await leader.send("/start")

    assert any("quyết" in label or "Bỏ phiếu" in label for label in leader.buttons)
    assert sees(head, "vừa tham gia và được dự cuộc biểu quyết đang mở")
    with pytest.raises(OtherVotes):
        sitting.cast(secret, LATE, "no")

    sitting.cast_all(named, *(None if LATE in name else "yes" for _, name in sitting.units()))
    with pytest.raises(VotesMissing):
        sitting.close_early(named)
    sitting.cast(named, LATE, "no")
    sitting.close_early(named)

    motion = sitting.motion(named)
    assert motion.result["votes"]["no"] == 1
    assert "khi đang biểu quyết" in describe_voters(read_notes(motion), translator("vi"))[0]
    assert "tham gia khi đang biểu quyết: thanh-hoa-kho-bac" in checked(stage)


@pytest.mark.by_page_too
async def test_in_a_secret_vote_home_says_why_not_and_what_to_do(stage):
    head, _, _ = await open_without_late_unit(stage, Form.SECRET)
    leader = await use(stage.stranger(), stage.code_for(LATE))
    for phone in (head, leader):
        await phone.send("/start")

    assert "không có phiếu trong cuộc bỏ phiếu kín" in leader.card
    assert "hủy và mở lại" in leader.card
    assert "không có phiếu" not in head.card
    assert not stage.rows(RecordEntry, kind="voter-admitted")


async def test_a_leader_who_needs_consent_is_admitted_with_it_and_only_the_first(stage):
    head, sitting, (motion,) = await open_without_late_unit(stage, Form.OPEN)
    officer = await use(stage.stranger(), stage.code_for(LATE, Role.OFFICER))
    await use(stage.stranger(), invite(head, mandate_of(stage, "Phạm Anh Toàn")))
    assert not stage.rows(RecordEntry, kind="voter-admitted")

    await answer(officer)
    roll = sitting.roll(motion)
    assert all(elector.person_id for elector in roll)

    await use(stage.stranger(), stage.code_for(LATE))
    assert sitting.roll(motion) == roll
    assert len(stage.rows(RecordEntry, kind="voter-admitted")) == 1


async def test_a_voter_who_takes_a_second_seat_gets_no_second_vote(stage):
    head, _, _ = await open_without_late_unit(stage, Form.OPEN)
    await use(head, invite(head, mandate_of(stage, "Phạm Anh Toàn")))

    assert not stage.rows(RecordEntry, kind="voter-admitted")


async def test_nobody_is_admitted_after_the_closing_time(stage):
    await open_without_late_unit(stage, Form.OPEN)
    stage.moment += timedelta(hours=1)
    await use(stage.stranger(), stage.code_for(LATE))

    assert not stage.rows(RecordEntry, kind="voter-admitted")
