"""Whatever one person does alone, in any order, the others keep what is theirs or are told."""

import pytest
from hypothesis import HealthCheck, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import initialize, run_state_machine_as_test

from tests.one_person.machine import ROLES
from tests.one_person.seats import OFFICES, SeatRules
from tests.one_person.votes import VoteRules

EXAMPLES = {
    "seats": {"head": 10, "secretary": 2, "desk": 10, "admin": 3},
    "all": {"head": 6, "secretary": 4, "desk": 2, "admin": 1},
}
"""Seats also run alone: among the rules of votes, their long attacks would seldom be completed."""
STEPS = {"seats": 14, "all": 4}


class AllRules(VoteRules, SeatRules):
    """The rules of all subjects together. Every run begins with a vote."""

    @initialize(offices=OFFICES, data=st.data())
    def set_up(self, offices, data):
        super().set_up(offices)
        self.call_a_vote(data)


RULES = {"seats": SeatRules, "all": AllRules}


@pytest.mark.parametrize("role", ROLES)
@pytest.mark.parametrize("subject", RULES)
def test_one_person_with_any_number_of_browsers(
    subject, role, sqlite_template, tmp_path, monkeypatch
):
    monkeypatch.setattr("models.people.rules.pin._COST", 4)

    @seed(ROLES.index(role))
    class Machine(RULES[subject]):
        def __init__(self):
            super().__init__(role, sqlite_template, tmp_path)

    limits = settings(
        max_examples=EXAMPLES[subject][role],
        stateful_step_count=STEPS[subject],
        derandomize=True,
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(Machine, settings=limits)
