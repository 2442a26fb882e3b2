"""Who confirms a request of the head's unit, by the units that would gain."""

import pytest

from models.people.rules.second_offices import Candidates, Confirmers, choose_confirmers

pytestmark = pytest.mark.in_ci

HEAD, DEPUTY, SECRETARY, MEMBER, OTHER = range(1, 6)
EVERYBODY = (DEPUTY, SECRETARY, MEMBER, OTHER)
WITHOUT_SECRETARY = (DEPUTY, MEMBER, OTHER)
OFFICES = {DEPUTY, SECRETARY}


def list_candidates(joined, lost=()):
    return Candidates(
        units=set(EVERYBODY),
        offices=OFFICES,
        seats=[{unit_id} for unit_id in joined],
        reachable_seats=[{unit_id} for unit_id in joined if unit_id not in lost],
    )


@pytest.mark.parametrize(
    ("joined", "lost", "gaining", "asked"),
    [
        (EVERYBODY, (), {HEAD, MEMBER}, OFFICES),
        (EVERYBODY, OFFICES, {MEMBER}, OFFICES),
        (EVERYBODY, (), {DEPUTY}, {SECRETARY}),
        (EVERYBODY, (), {HEAD, DEPUTY}, {SECRETARY}),
        (EVERYBODY, (), OFFICES, {MEMBER, OTHER}),
        (EVERYBODY, [SECRETARY], {DEPUTY}, {SECRETARY, MEMBER, OTHER}),
        (WITHOUT_SECRETARY, (), {DEPUTY}, {SECRETARY, MEMBER, OTHER}),
        (WITHOUT_SECRETARY, [MEMBER, OTHER], {DEPUTY}, OFFICES),
        ([DEPUTY], (), {HEAD, DEPUTY}, OFFICES),
        ([MEMBER, OTHER], (), {HEAD, MEMBER}, {DEPUTY, SECRETARY, OTHER}),
    ],
)
def test_one_confirmation_is_enough(joined, lost, gaining, asked):
    confirmers = choose_confirmers(list_candidates(joined, lost), gaining)

    assert (confirmers.units, confirmers.needs_seconding) == (asked, False)


@pytest.mark.parametrize("also_gaining", [HEAD, MEMBER])
@pytest.mark.parametrize("later", ["is_endorsed", "is_overdue"])
def test_a_deputy_who_is_not_the_only_one_to_gain_answers_first(also_gaining, later):
    candidates = list_candidates(WITHOUT_SECRETARY)
    gaining = {DEPUTY, also_gaining}

    first = choose_confirmers(candidates, gaining)
    second = choose_confirmers(candidates, gaining, **{later: True})

    assert first == Confirmers(OFFICES, needs_seconding=True)
    assert second == Confirmers(set(EVERYBODY) - gaining, barred=gaining)


def test_a_deputy_who_also_speaks_for_the_gaining_unit_gives_way():
    seats = [{DEPUTY, MEMBER}, {OTHER}]
    candidates = Candidates(set(EVERYBODY), OFFICES, seats, reachable_seats=seats)

    confirmers = choose_confirmers(candidates, {MEMBER})

    assert confirmers == Confirmers({DEPUTY, SECRETARY, OTHER}, barred={MEMBER})
