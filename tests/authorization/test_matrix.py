"""Every route that writes or hands out a file does so for the roles in `matrix.txt` alone.

Each route's actions are also called directly, since a check in the handler would hide a missing one
in the action.
"""

import pytest

from tests.authorization.cast import postpone_change_of_head
from tests.authorization.matrix import RULES, list_guarded_routes, list_tables
from tests.authorization.scenarios import SCENARIOS

IN_CI = {"seats", "sheet", "proxy", "appraisal", "vote", "slip", "tellers", "hands", "write_up"}
"""The scenarios in which a wrong right could take a seat, or change a sheet or a vote."""


def test_every_route_that_writes_or_hands_out_a_file_has_a_row():
    missing = list_guarded_routes() - RULES.keys()

    assert not missing, f"add to matrix.txt and to a scenario: {sorted(missing)}"


def test_every_section_of_the_matrix_has_a_scenario():
    assert {rule.scenario for rule in RULES.values()} == SCENARIOS.keys()


@pytest.mark.parametrize(
    "scenario",
    [
        name if name in IN_CI else pytest.param(name, marks=pytest.mark.before_release)
        for name in SCENARIOS
    ],
)
def test_a_request_takes_effect_for_those_who_may_and_for_nobody_else(play, scenario):
    SCENARIOS[scenario](play)

    rows = [row for row, rule in RULES.items() if rule.scenario == scenario]
    untried = {(table, row) for row in rows for table in list_tables(row)} - play.tried
    assert not play.faults, "\n".join(play.faults)
    assert not untried, f"the scenario has no step for {sorted(untried)}"


@pytest.mark.before_release
@pytest.mark.parametrize(
    "scenario",
    [
        "seats",
        "period",
        "proxy",
        "appraisal",
        "table",
        "reports",
        "vote",
        "deciding",
        "honours",
        "meeting",
        "rollcall",
    ],
)
def test_the_outgoing_head_finishes_her_year_and_runs_nothing_else(play, scenario):
    play.database.do(postpone_change_of_head)
    play.roles = ["outgoing"]

    SCENARIOS[scenario](play)

    assert play.tried
    assert not play.faults, "\n".join(play.faults)
