"""Which entered hands stay in the count, and when they become final."""

from datetime import timedelta

import pytest

from models.meetings.actions import rollcall
from models.meetings.tables import Presence
from models.voting.actions.show_of_hands import (
    enter_hand,
    enter_remaining_hands,
    note_departure_before_vote,
    strike_with_hands,
)
from models.voting.actions.witnessing import (
    ask_to_confirm_results,
    dispute_hand,
    finalize_without_witness,
)
from models.voting.refusals import MarksInvalid, WitnessNeeded
from models.voting.rules.motion import VotingForm
from models.voting.tables import HandCheck, HandDispute, MotionState
from tests.voting.refusing import read_database
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver
from tests.voting.witnesses import confirm_waiting_hands, witness_before_count

UNIT = "Kho bạc"


def enter_all_hands(stage):
    room = Room(stage)
    SessionDriver.everybody_joins(room)
    motion = room.add(form=VotingForm.OPEN)
    room.open()
    room.by(enter_remaining_hands, motion, ["yes"])
    return room, motion


def find_stay(room, name=UNIT):
    return room.stage.rows(Presence, unit_id=room.unit(name))[0].id


@pytest.mark.in_ci
def test_the_same_hand_again_changes_nothing(flat):
    room, motion = enter_all_hands(flat)
    entered = read_database(flat)

    room.by(enter_hand, motion, room.unit(UNIT), ["yes"])

    assert read_database(flat) == entered


@pytest.mark.in_ci
def test_a_unit_that_has_left_loses_its_hand_but_not_its_own_vote(flat):
    room, motion = enter_all_hands(flat)
    room.cast(motion, "Hải quan", "no")

    for name in (UNIT, "Hải quan"):
        room.by(note_departure_before_vote, room.meeting.id, find_stay(room, name))

    marks = room.list_marks(motion)
    assert room.unit(UNIT) not in marks
    assert marks[room.unit("Hải quan")] == ["no"]


@pytest.mark.in_ci
def test_a_struck_stay_takes_one_hand_with_it_once(flat):
    room, motion = enter_all_hands(flat)
    stay = find_stay(room)

    assert room.by(strike_with_hands, room.meeting.id, stay) == 1
    assert room.by(strike_with_hands, room.meeting.id, stay) is None
    assert room.by(note_departure_before_vote, room.meeting.id, stay) is None
    assert len(room.list_marks(motion)) == 7


@pytest.mark.in_ci
def test_a_unit_that_is_back_keeps_its_hand_when_its_first_stay_is_struck(flat):
    room, motion = enter_all_hands(flat)
    stay = find_stay(room)
    room.by(rollcall.mark_unit_departed, room.meeting.id, stay)
    flat.clock.advance(timedelta(minutes=10))
    room.by(rollcall.mark_unit_present, room.meeting.id, room.unit(UNIT), 1)

    assert room.by(strike_with_hands, room.meeting.id, stay) == 0
    assert room.list_marks(motion)[room.unit(UNIT)] == ["yes"]


@pytest.mark.in_ci
def test_asking_for_a_witness_again_does_not_restart_the_wait(flat, monkeypatch):
    witness_before_count(monkeypatch)
    room, motion = enter_all_hands(flat)
    room.count_or_ask(motion)

    flat.clock.advance(timedelta(minutes=4))
    room.count_or_ask(motion)
    assert room.motion(motion).state is MotionState.OPEN

    flat.clock.advance(timedelta(minutes=1))
    room.count_or_ask(motion)
    assert room.motion(motion).state is MotionState.CLOSED


@pytest.mark.in_ci
def test_after_the_meetings_day_a_witness_is_asked_before_the_count(flat):
    room, motion = enter_all_hands(flat)
    flat.clock.advance(timedelta(days=1))

    room.count_or_ask(motion)

    assert room.motion(motion).state is MotionState.OPEN
    assert [check.asked_at for check in flat.rows(HandCheck)] == [flat.clock()]


@pytest.mark.in_ci
def test_unconfirmed_hands_become_final_once_and_only_after_five_minutes(flat):
    room, motion = enter_all_hands(flat)
    room.count_or_ask(motion)
    room.by(ask_to_confirm_results, room.id)

    flat.clock.advance(timedelta(minutes=4))
    with pytest.raises(WitnessNeeded):
        room.by(finalize_without_witness, room.id)

    flat.clock.advance(timedelta(minutes=1))
    room.by(finalize_without_witness, room.id)
    assert [check.is_pending for check in flat.rows(HandCheck)] == [False]

    final = read_database(flat)
    room.by(finalize_without_witness, room.id)
    assert read_database(flat) == final


@pytest.mark.in_ci
def test_a_dispute_cannot_name_the_answer_that_was_entered(flat):
    room, motion = enter_all_hands(flat)
    unit_id = room.unit(UNIT)
    room.count_or_ask(motion)
    confirm_waiting_hands(flat)

    def dispute(session, me, answer, now):
        dispute_hand(session, me, motion, unit_id, now, answer)

    with pytest.raises(MarksInvalid):
        room.by(dispute, "yes", who=UNIT)

    room.by(dispute, "no", who=UNIT)
    assert [row.answer for row in flat.rows(HandDispute)] == ["no"]
