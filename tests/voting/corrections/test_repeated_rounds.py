"""A further round that is held again starts under the rules of the first round."""

from dataclasses import replace

import pytest

from models.voting.actions.corrections.revoting import NewQuestion, draft_revote
from models.voting.actions.open_votes import draft_next_round
from models.voting.rules.motion import (
    USUAL_BALLOT,
    MotionKind,
    TieStep,
    read_options,
    read_terms,
    usual_terms,
)
from models.voting.tables import MotionState
from tests.voting.sessions import SessionDriver


@pytest.mark.parametrize("preset", ["more_than_half", ""], ids=["default", "set by the chair"])
async def test_an_election_that_its_run_off_has_decided_can_be_held_again(stage, preset):
    votes = SessionDriver(stage)
    usual = usual_terms(MotionKind.HEAD, USUAL_BALLOT, "")
    terms = replace(usual, preset=preset, ties=(TieStep.RUN_OFF,))
    options = votes.unit_options("Kho bạc", "Hải quan")
    winner, loser = (option.key for option in options)
    first = votes.add(MotionKind.HEAD, options=options, subject={"year": 2027}, terms=terms)
    votes.open(first)
    votes.cast_all(first, *[winner] * 4, *[loser] * 4)
    await votes.run_out(first)
    second = votes.by(lambda session, me, _now: draft_next_round(session, me, first))
    votes.open(second)
    votes.cast_all(second, *[winner] * 5, *[loser] * 3)
    await votes.run_out(second)

    decided = votes.motion(second)
    question = NewQuestion(
        title=decided.title, subject=decided.subject, options=read_options(decided.options)
    )
    why = "Ghi nhầm đơn vị"
    revote = votes.by(
        lambda session, me, now: draft_revote(session, me, second, question, why, "Bầu", now).id
    )
    votes.id = votes.motion(revote).session_id
    votes.open(revote)

    opened = votes.motion(revote)
    assert opened.state is MotionState.OPEN
    assert read_terms(opened.terms).ties == terms.ties
    assert read_terms(opened.terms).thresholds == terms.thresholds
