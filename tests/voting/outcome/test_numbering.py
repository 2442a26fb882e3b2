"""When minutes get their number."""

import pytest

from models.voting.actions.counting import (
    MINUTES,
    find_obstacle_to_minutes,
    number_count_minutes,
    number_paper,
)
from models.voting.refusals import ResultProvisional, StillOpen
from models.voting.rules.motion import VotingForm
from models.voting.tables import ReviewSession
from tests.voting.conference.provisional_helpers import count_by_hands
from tests.voting.refusing import refused
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver
from tests.voting.witnesses import confirm_waiting_hands


def find_obstacle(session, _me, session_id, now):
    return find_obstacle_to_minutes(session, session.get_one(ReviewSession, session_id), now)


@pytest.mark.in_ci
def test_count_minutes_wait_for_a_witness_and_for_a_further_vote(flat):
    room = Room(flat)
    SessionDriver.everybody_joins(room)
    count_by_hands(room)
    assert isinstance(room.by(find_obstacle, room.id), ResultProvisional)

    confirm_waiting_hands(flat)
    assert room.by(find_obstacle, room.id) is None

    room.open(room.add(form=VotingForm.OPEN))
    assert isinstance(room.by(find_obstacle, room.id), StillOpen)
    with refused(flat, StillOpen):
        room.by(number_count_minutes, room.id)


@pytest.mark.in_ci
def test_a_paper_keeps_its_number(flat):
    sitting = SessionDriver(flat)
    cluster_id = sitting.cluster_id

    def number(session, me, subject, now):
        return number_paper(session, me, cluster_id, 2026, MINUTES, subject, now).number

    subjects = ("meeting:1", "meeting:2", "meeting:1")
    assert [sitting.by(number, subject) for subject in subjects] == [1, 2, 1]
