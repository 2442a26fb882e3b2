"""Hands that the chair enters cannot take a decision away from the units."""

import pytest

from models.meetings.actions.rollcall import mark_unit_present, name_guest
from models.meetings.tables import Presence
from models.people.refusals import ConsentNeeded
from models.voting.actions.corrections.cancelling import cancel_votes
from models.voting.actions.open_votes import void_vote
from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands
from models.voting.actions.tellers import delete_own_count, put_count
from models.voting.actions.witnessing import dispute_hand
from models.voting.refusals import WitnessNeeded
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import NO_WITNESS, HandDispute, MotionState, is_set_aside
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.voting.refusing import refused
from tests.voting.room import Room
from tests.voting.witnesses import confirm_waiting_hands


@remembered_conversation
async def open_room(stage, *absent):
    await stage.head()
    member = await stage.joins("Kho bạc")
    return Room(stage, *absent), member


def open_election(room, unit, *, again=False):
    options = room.unit_options(unit)
    motion = room.add(MotionKind.HEAD, VotingForm.OPEN, options=options, subject={"year": 2027})
    if again:
        room.declare_revote(motion)
    room.open(motion)
    return motion


def count_hands(room, motion):
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    return motion


@pytest.mark.parametrize("votes_itself", [False, True])
async def test_only_witnessed_hands_replace_an_election(stage, votes_itself):
    room, _ = await open_room(stage)
    first = count_hands(room, open_election(room, "Kho bạc"))
    confirm_waiting_hands(stage)
    second = open_election(room, "Cục Thuế", again=True)
    if votes_itself:  # only the hands of units without a voter are left
        room.cast(second, "Kho bạc", "no")
    count_hands(room, second)
    await stage.later(minutes=6)

    with refused(stage, WitnessNeeded):
        room.close_early(second)
    await room.run_out(second)
    assert room.motion(second).void_why == NO_WITNESS
    assert not is_set_aside(room.motion(first))

    count_hands(room, open_election(room, "Cục Thuế", again=True))
    confirm_waiting_hands(stage)
    assert "đã được thay bằng kết quả biểu quyết lại" in checked(stage)


async def test_removing_hands_does_not_spare_the_consent_to_cancel(stage):
    room, _ = await open_room(stage)
    motion = open_election(room, "Cục Thuế")
    room.by(enter_remaining_hands, motion, ["no"])
    for unit_id, _ in room.units():
        room.by(enter_hand, motion, unit_id, None)

    with refused(stage, ConsentNeeded):
        room.by(cancel_votes, [motion], "Mở nhầm")


@pytest.mark.parametrize("later_hand", [["no"], ["yes"], None])
async def test_a_unit_keeps_the_message_about_its_hand(either_stage, later_hand):
    room, member = await open_room(either_stage)
    motion = open_election(room, "Cục Thuế")
    for hand in (["no"], later_hand):
        room.by(enter_hand, motion, room.unit("Kho bạc"), hand)
        await either_stage.later(seconds=40)

    room.by(cancel_votes, [motion], "Mở nhầm")
    await either_stage.later(seconds=2)

    assert "Mở nhầm" in member.texts[-1]
    assert sum("Không đồng ý" in text for text in member.texts) == 1


async def test_a_unit_still_reads_its_hand_after_a_member_annuls_the_vote(stage):
    await stage.joins("Hải quan")
    room, member = await open_room(stage)
    motion = count_hands(room, open_election(room, "Cục Thuế"))
    await stage.later(seconds=40)

    room.by(dispute_hand, motion, room.unit("Hải quan"), who="Hải quan")
    await stage.later(seconds=40)

    assert room.motion(motion).state is MotionState.VOID
    (message,) = (text for text in member.texts if "đã được ghi là" in text)
    assert "Đồng ý" in message.partition("đã được ghi là")[2]


@pytest.mark.parametrize("is_changed", [False, True])
async def test_a_unit_keeps_a_hand_of_which_only_the_request_for_a_witness_told(stage, is_changed):
    room, member = await open_room(stage)
    count_hands(room, open_election(room, "Kho bạc"))
    confirm_waiting_hands(stage)
    await stage.later(seconds=40)
    earlier = len(member.texts)
    motion = open_election(room, "Cục Thuế", again=True)
    room.by(enter_hand, motion, room.unit("Kho bạc"), ["no"])
    count_hands(room, motion)
    await stage.later(seconds=40)

    if is_changed:
        room.by(enter_hand, motion, room.unit("Kho bạc"), ["yes"])
    else:
        room.by(void_vote, motion, "Mở nhầm")
    await stage.later(seconds=40)

    assert sum("Không đồng ý" in text for text in member.texts[earlier:]) == 1


async def test_an_absent_leaders_dispute_is_noted_and_annuls_nothing(either_stage):
    room, _ = await open_room(either_stage, "Kho bạc")
    room.by(mark_unit_present, room.meeting.id, room.unit("Kho bạc"), 0)
    (stay,) = either_stage.rows(Presence, unit_id=room.unit("Kho bạc"))
    room.by(name_guest, room.meeting.id, stay.id, "Lê Văn Thay")
    motion = count_hands(room, open_election(room, "Cục Thuế"))

    room.by(dispute_hand, motion, stay.unit_id, who="Kho bạc")

    assert room.motion(motion).state is MotionState.CLOSED
    assert [row.unit_id for row in either_stage.rows(HandDispute)] == [stay.unit_id]
    assert "mới có kết quả tạm thời" in checked(either_stage)


@pytest.mark.in_ci
async def test_renaming_the_attendee_afterwards_does_not_silence_the_voter(either_stage):
    room, _ = await open_room(either_stage, "Kho bạc")
    room.by(mark_unit_present, room.meeting.id, room.unit("Kho bạc"), 0)
    (stay,) = either_stage.rows(Presence, unit_id=room.unit("Kho bạc"))
    motion = count_hands(room, open_election(room, "Cục Thuế"))
    room.by(name_guest, room.meeting.id, stay.id, "Lê Văn Thay")

    room.by(dispute_hand, motion, stay.unit_id, who="Kho bạc")

    assert room.motion(motion).state is MotionState.VOID


async def test_deleting_a_paper_count_does_not_spare_the_consent_to_cancel(stage):
    room, _ = await open_room(stage)
    motion = room.add(form=VotingForm.PAPER)
    room.open(motion)
    answers = {"option:yes": 1, "option:no": 7, "option:abstain": 0}
    room.by(put_count, motion, {"issued": 8, "collected": 8, "invalid": 0, **answers})
    room.by(delete_own_count, motion)

    with refused(stage, ConsentNeeded):
        room.by(cancel_votes, [motion], "Mở nhầm")
