"""Whatever one person does alone, in any order, the others keep what is theirs or are told."""

import pytest
from hypothesis import HealthCheck, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.one_person.counts import CountRules
from tests.one_person.machine import ROLES
from tests.one_person.seats import SeatRules

SEAT_RUNS = {"head": 7, "secretary": 2, "desk": 7, "admin": 3}
VOTE_RUNS = {"head": 2, "secretary": 1, "desk": 2}
"""Each run holds four votes. The first is the simplest, which reaches all of the below.

An administrator gets into a vote as the desk does, by taking a seat.
"""
STEPS_A_REPEAT = 2000
"""A long search (`--steps`) multiplies the runs."""
FORMS, KINDS = {"open", "secret", "paper"}, {"quick", "honour", "head"}
WAYS = {"hand", "provisional", "written opinion", "proxy", "own secret vote", "real teller"}


@pytest.fixture
def explore(sqlite_template, tmp_path, monkeypatch, pytestconfig):
    """Return a function that runs a machine, and returns what its invariants got to judge."""
    monkeypatch.setattr("models.people.rules.pin._COST", 4)

    def run(rules, role, runs, steps):
        reached = set()

        @seed(ROLES.index(role))
        class Machine(rules):
            def __init__(self):
                super().__init__(role, sqlite_template, tmp_path)
                self.reached = reached

        limits = settings(
            max_examples=runs * (1 + pytestconfig.getoption("steps") // STEPS_A_REPEAT),
            stateful_step_count=steps,
            derandomize=True,
            suppress_health_check=list(HealthCheck),
        )
        run_state_machine_as_test(Machine, settings=limits)
        return reached

    return run


@pytest.mark.parametrize("role", ROLES)
def test_one_person_changes_no_held_seat(explore, role):
    explore(SeatRules, role, SEAT_RUNS[role], steps=14)


@pytest.mark.parametrize("role", VOTE_RUNS)
def test_one_person_decides_no_joined_units_vote(explore, role):
    reached = explore(CountRules, role, VOTE_RUNS[role], steps=1)

    assert (FORMS | KINDS | WAYS) - reached == set(), "no count of these was judged"
