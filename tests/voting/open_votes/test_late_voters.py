"""A leader who joins while a vote is open: admitted if it is named, told why not if secret."""

from datetime import timedelta

import pytest
from sqlalchemy import delete

from handlers.toolkit.i18n import translator
from handlers.voting.wording.voters_view import describe_voter_exceptions
from models.people.tables import Account, Mandate, Role
from models.record.tables import RecordEntry
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.actions.voters.late_voters import admit_late_voter
from models.voting.queries.rolls.voters import read_notes
from models.voting.refusals import OtherVotes, VotesMissing, WitnessNeeded
from models.voting.rules.motion import VotingForm
from models.voting.tables import MotionState
from tests.people.consents import answer, invite, mandate_of, sees, use
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver
from tests.voting.witnesses import witness_before_count, witness_hands

LATE = "Kho bạc"
ENTERED = "Đã ghi đơn vị mình giơ tay"


@remembered_conversation
async def open_without_late_unit(stage, *forms):
    """Open votes while every leader but one has joined; return the head, sitting and motions."""
    head, sitting = await stage.head(), SessionDriver(stage)
    (leader,) = stage.rows(Mandate, named="Phạm Anh Toàn")
    stage.do(lambda session: session.execute(delete(Account).filter_by(person_id=leader.person_id)))
    motions = [sitting.add(form=form) for form in forms]
    sitting.open()
    await stage.later(minutes=1)
    return head, sitting, motions


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_a_late_leader_votes_in_a_named_vote_and_everybody_can_see_that(stage):
    head, sitting, (named, secret) = await open_without_late_unit(
        stage, VotingForm.OPEN, VotingForm.SECRET
    )
    leader = await use(stage.stranger(), stage.code_for(LATE))
    await leader.send("/start")

    assert any("Bỏ phiếu" in label for label in leader.buttons)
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
    assert (
        "khi đang biểu quyết" in describe_voter_exceptions(read_notes(motion), translator("vi"))[0]
    )
    assert "tham gia khi đang biểu quyết: thanh-hoa-kho-bac" in checked(stage)


@pytest.mark.by_page_too
async def test_in_a_secret_vote_home_says_why_not_and_what_to_do(stage):
    head, _, _ = await open_without_late_unit(stage, VotingForm.SECRET)
    leader = await use(stage.stranger(), stage.code_for(LATE))
    for phone in (head, leader):
        await phone.send("/start")

    assert "Danh sách người bỏ phiếu đã chốt lúc mở" in leader.card
    assert "hủy và mở lại" in leader.card
    assert "không có phiếu" not in head.card
    assert not stage.rows(RecordEntry, kind="voter-admitted")


async def test_a_leader_who_needs_consent_is_admitted_with_it_and_only_the_first(stage):
    head, sitting, (motion,) = await open_without_late_unit(stage, VotingForm.OPEN)
    officer = await use(stage.stranger(), stage.code_for(LATE, Role.OFFICER))
    await use(stage.stranger(), invite(head, mandate_of(stage, "Phạm Anh Toàn")))
    assert not stage.rows(RecordEntry, kind="voter-admitted")

    await answer(officer)
    roll = sitting.roll(motion)
    assert all(elector.person_id for elector in roll)

    await use(stage.stranger(), stage.code_for(LATE))
    assert sitting.roll(motion) == roll
    assert len(stage.rows(RecordEntry, kind="voter-admitted")) == 1


@pytest.mark.in_ci
async def test_a_voter_who_takes_a_second_seat_gets_no_second_vote(stage):
    head, _, _ = await open_without_late_unit(stage, VotingForm.OPEN)
    await use(head, invite(head, mandate_of(stage, "Phạm Anh Toàn")))

    assert not stage.rows(RecordEntry, kind="voter-admitted")


async def test_nobody_is_admitted_after_the_closing_time(stage):
    await open_without_late_unit(stage, VotingForm.OPEN)
    stage.moment += timedelta(hours=1)
    await use(stage.stranger(), stage.code_for(LATE))

    assert not stage.rows(RecordEntry, kind="voter-admitted")


async def enter_all_hands(stage, *joined):
    """Enter every hand of a vote of an hour, at which only these units and the head have joined."""
    for unit in ("Cục Thuế", *joined):
        await stage.joins(unit)
    room = Room(stage)
    motion = room.add(form=VotingForm.OPEN)
    room.open()
    room.by(enter_remaining_hands, motion, ["yes"])
    return room, motion


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_a_hand_becomes_provisional_when_its_leader_joins_and_they_are_told(stage):
    room, motion = await enter_all_hands(stage)
    leader = await use(stage.stranger(), stage.code_for(LATE))

    assert sum(ENTERED in text for text in leader.texts) == 1
    with pytest.raises(WitnessNeeded):
        room.close_early(motion)

    room.cast(motion, LATE, "no")
    room.close_early(motion)

    assert room.motion(motion).result["votes"]["no"] == 1
    assert checked(stage).startswith("ĐẠT")


async def test_a_notice_that_ran_before_the_leader_joined_begins_again(either_stage, monkeypatch):
    witness_before_count(monkeypatch)
    stage = either_stage
    room, motion = await enter_all_hands(stage, "Hải quan")
    room.count_or_ask(motion)
    await stage.later(minutes=5)
    leader = await use(stage.stranger(), stage.code_for(LATE))
    room.count_or_ask(motion)

    assert room.motion(motion).state is MotionState.OPEN
    assert await witness_hands(stage) == [motion]
    assert sees(leader, "được tính theo giơ tay")
    assert checked(stage).startswith("ĐẠT")


async def test_a_leader_who_joins_in_the_last_minute_gets_time_to_replace_the_hand(stage):
    room, motion = await enter_all_hands(stage)
    await stage.later(minutes=59, seconds=50)
    await use(stage.stranger(), stage.code_for(LATE))
    await stage.later(minutes=5)

    assert room.motion(motion).state is MotionState.OPEN
    assert (await room.run_out(motion)).state is MotionState.CLOSED
    assert checked(stage).startswith("ĐẠT")


@pytest.mark.parametrize("form", [VotingForm.OPEN, VotingForm.SECRET])
async def test_a_person_who_replaces_a_voter_reads_why_the_unit_cannot_vote_unless_it_has(
    stage, form
):
    sitting = SessionDriver(stage)
    motion = sitting.add(form=form)
    sitting.open()
    sitting.cast(motion, "Hải quan", "yes")
    late, other = [await use(stage.stranger(), stage.code_for(x)) for x in (LATE, "Hải quan")]

    assert "Danh sách người bỏ phiếu đã chốt lúc mở" in late.card
    assert "hủy và mở lại" not in other.card


@pytest.mark.in_ci
async def test_a_voter_who_moves_to_another_unit_is_not_on_the_roll_twice(stage):
    _, sitting, (motion,) = await open_without_late_unit(stage, VotingForm.OPEN)
    mover, old_seat = sitting.voter("Hải quan")
    absentee, new_seat = sitting.voter(LATE)

    def swap_seats(session):
        session.get_one(Mandate, old_seat.id).person_id = absentee.id
        session.get_one(Mandate, new_seat.id).person_id = mover.id
        admit_late_voter(session, new_seat.cluster_id, mover.id, stage.clock())

    stage.do(swap_seats)

    voters = {elector.unit_id: elector.person_id for elector in sitting.roll(motion)}
    assert (voters[old_seat.unit_id], voters[new_seat.unit_id]) == (mover.id, None)
