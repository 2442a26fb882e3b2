"""Whatever one person does alone, in any order, the others keep what is theirs or are told."""

import pytest
from hypothesis import HealthCheck, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.one_person.machine import ROLES
from tests.one_person.seats import SeatRules

EXAMPLES = {"head": 10, "secretary": 2, "desk": 10, "admin": 3}
STEPS = 14


@pytest.mark.parametrize("role", ROLES)
def test_one_person_with_any_number_of_browsers(role, sqlite_template, tmp_path, monkeypatch):
    monkeypatch.setattr("models.people.rules.pin._COST", 4)

    @seed(ROLES.index(role))
    class Machine(SeatRules):
        """The rules of all subjects together."""

        def __init__(self):
            super().__init__(role, sqlite_template, tmp_path)

    limits = settings(
        max_examples=EXAMPLES[role],
        stateful_step_count=STEPS,
        derandomize=True,
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(Machine, settings=limits)
