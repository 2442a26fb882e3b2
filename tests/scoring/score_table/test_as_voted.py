"""One truth about who is proposed: once an honour is voted on, the votes say it, not the places."""

from dataclasses import replace

import pytest

from handlers.scoring.score_table.ranking import _apply_votes
from models.honours.queries.proposed import VotedHonours
from tests.scoring.score_tables import score_table


@pytest.fixture
def state():
    """The first unit stands for the flag by its place; equals stand undecided for the other."""
    made = score_table(8)
    flag, certificate = (honour.code for honour in made.table.honours[:2])
    rows = [replace(row, honour="") for row in made.rows]
    rows[0] = replace(rows[0], honour=flag, decided_by="section:I")
    return replace(made, rows=tuple(rows), undecided=(certificate,))


def honours(found):
    return [row.honour for row in found.rows]


def test_without_a_vote_the_places_propose(state):
    assert _apply_votes(state, VotedHonours()) == state


def test_only_units_that_passed_the_vote_stay_proposed(state):
    first, second = state.rows[0], state.rows[1]
    flag = first.honour
    table = _apply_votes(state, VotedHonours({flag: frozenset({second.unit_id})}))

    assert honours(table)[:2] == ["", flag]
    assert table.rows[0].decided_by == ""


def test_an_honour_settled_by_ballot_is_no_longer_undecided(state):
    (certificate,) = state.undecided
    table = _apply_votes(state, VotedHonours({certificate: frozenset({state.rows[2].unit_id})}))

    assert table.undecided == ()
    assert honours(table)[:3] == [state.rows[0].honour, "", certificate]


def test_equals_whom_the_votes_did_not_tell_apart_still_wait(state):
    flag = state.rows[0].honour
    table = _apply_votes(state, VotedHonours({flag: frozenset()}, frozenset({flag})))

    assert table.undecided == (flag, *state.undecided)
    assert not any(honours(table))
