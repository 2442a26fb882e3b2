"""The votes that a step of a meeting drafts: who stands in them, and who may vote."""

from dataclasses import replace

import pytest

from models.voting.actions.conferences.conference import draft_votes
from models.voting.actions.conferences.voting_method import apply_manner
from models.voting.actions.open_votes import void_vote
from models.voting.queries.conferences.conference_plan import NextVotes
from models.voting.rules.motion import Absent, MotionKind, VotingForm, read_terms
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion, MotionState
from tests.voting.room import Room
from tests.voting.sessions import USUAL, SessionDriver

pytestmark = pytest.mark.in_ci


def test_a_void_election_is_repeated_without_the_unit_that_has_the_other_office(flat):
    sitting = SessionDriver(flat)
    elected, *others = sitting.unit_options("Kho bạc", "Hải quan", "Thống kê")
    void_id = sitting.add(MotionKind.DEPUTY, options=[elected, *others])
    sitting.open(void_id)
    sitting.by(void_vote, void_id, "Mở nhầm")
    votes = NextVotes(again=(sitting.motion(void_id),), elected=frozenset({elected.unit_id}))

    sitting.by(draft_votes, sitting.id, votes, str)

    (draft,) = flat.rows(Motion, state=MotionState.DRAFT)
    assert draft.round == 1
    assert [option["unit_id"] for option in draft.options] == [unit.unit_id for unit in others]


def test_a_draft_that_moves_to_paper_takes_no_written_opinions(flat):
    room = Room(flat)
    motion_id = room.add(form=VotingForm.OPEN, terms=replace(USUAL, absent=Absent.WRITTEN))

    room.by(apply_manner, [motion_id], Manner.PAPER)

    draft = room.motion(motion_id)
    assert (draft.form, read_terms(draft.terms).absent) == (VotingForm.PAPER, Absent.NONE)
