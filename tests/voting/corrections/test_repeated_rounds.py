"""A further round that is held again starts under the rules of the first round."""

import json
from dataclasses import replace
from hashlib import sha256

import pytest
from sqlmodel import select

from models.criteria.tables import CriteriaSet
from models.voting.actions.corrections.revoting import NewQuestion, draft_revote
from models.voting.actions.open_votes import draft_next_round
from models.voting.rules.motion import (
    USUAL_BALLOT,
    MotionKind,
    TieStep,
    build_usual_terms,
    read_options,
    read_terms,
)
from models.voting.tables import MotionState
from tests.voting.sessions import SessionDriver


def inherit_voting_rules(stage, rules):
    def work(session):
        for row in session.exec(select(CriteriaSet)).all():
            data = json.loads(row.content)
            data["ballot_defaults"] = rules
            data["origins"] = {"ballot_defaults": "earlier"}
            row.content = json.dumps(data)
            row.content_hash = sha256(row.content.encode()).hexdigest()

    stage.do(work)


@pytest.mark.parametrize("preset", ["more_than_half", ""], ids=["default", "set by the chair"])
async def test_an_election_that_its_run_off_has_decided_can_be_held_again(stage, preset):
    inherit_voting_rules(stage, {})
    votes = SessionDriver(stage)
    usual = build_usual_terms(MotionKind.HEAD, USUAL_BALLOT, "")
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


@pytest.mark.parametrize(("is_inherited", "is_plurality"), [(True, False), (False, True)])
async def test_an_inherited_majority_holds_for_terms_that_do_not_show_it(
    stage, is_inherited, is_plurality
):
    inherit_voting_rules(stage, {"pass": {"min_share": 0.5}} if is_inherited else {})
    votes = SessionDriver(stage)
    options = votes.unit_options("Kho bạc", "Hải quan")
    terms = build_usual_terms(MotionKind.HEAD, USUAL_BALLOT, "")
    first = votes.add(MotionKind.HEAD, options=options, subject={"year": 2027}, terms=terms)
    votes.open(first)
    votes.cast_all(first, *[option.key for option in options] * 4)
    await votes.run_out(first)

    second = votes.by(lambda session, me, _now: draft_next_round(session, me, first))

    assert read_terms(votes.motion(second).terms).is_plurality is is_plurality
