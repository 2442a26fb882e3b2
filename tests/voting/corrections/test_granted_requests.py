"""A request that names its action changes nothing while it waits, and is carried out by consent."""

import pytest

from models.people.actions.consent import ask_consent, call_for_second_office
from models.people.actions.person_moves import move_person
from models.people.queries.consent import has_lapsed
from models.people.refusals import ConsentNeeded, RequestOver
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest, Mandate
from models.scoring.actions.stage_changes import ask_reopening
from models.scoring.rules.stages import Stage
from models.scoring.tables import Agreed
from models.shared.dates import get_local_date
from models.voting.actions.corrections.decision_guard import require_second_office
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.units.consent import grant_request
from tests.scoring.score_table.correcting_helpers import ask_own_correction
from tests.voting.conference.sitting_helpers import WHY, Sitting
from tests.voting.corrections.repair_helpers import DEPUTY
from tests.voting.refusing import refused
from tests.voting.room import SparseSitting
from tests.voting.sessions import SessionDriver

pytestmark = pytest.mark.in_ci


def ask(sitting, action, *args):
    """Have the head try an action that needs consent, and file her request."""
    stage = sitting.stage
    with pytest.raises(ConsentNeeded) as needed:
        sitting.by(action, *args)
    stage.do(lambda session: ask_consent(session, needed.value.change, stage.clock()))


def grant(sitting):
    (request,) = sitting.stage.rows(ConsentRequest)
    sitting.by(grant_request, request.id, who=DEPUTY)


@pytest.mark.parametrize("kind", ["criteria", "not_awarded", "term", "period", "ranking"])
def test_a_stored_request_of_a_retired_kind_has_lapsed(flat, kind):
    sitting = SessionDriver(flat)

    def store(session, me, now):
        needed = call_for_second_office(me, 1, ConsentKind(kind), {})
        ask_consent(session, needed.change, now)

    sitting.by(store)

    (request,) = flat.rows(ConsentRequest)
    assert flat.do(lambda session: has_lapsed(session, request, flat.clock()))
    with refused(flat, RequestOver):
        grant(sitting)


def test_locked_points_are_corrected_by_consent(flat):
    room = Sitting(flat)
    room.by(lock_table, room.way.period_id)
    room.by(ask_own_correction, room.sheet_id, "I.1.1", "80", WHY)
    assert flat.rows(Agreed) == []

    grant(room)

    assert [row.points for row in flat.rows(Agreed)] == [80]
    assert flat.period().stage is Stage.LOCKED


def test_a_locked_table_is_reopened_by_consent(flat):
    room = Sitting(flat)
    room.by(lock_table, room.way.period_id)
    room.by(ask_reopening, room.way.period_id, WHY)
    assert flat.period().stage is Stage.LOCKED

    grant(room)

    assert flat.period().stage is Stage.REVIEW


def test_a_voter_moves_to_another_unit_by_consent(flat):
    sitting = SessionDriver(flat)
    person, mandate = sitting.voter("Hải quan")
    unit_id = sitting.unit("Kho bạc")

    def list_units():
        return [seat.unit_id for seat in flat.rows(Mandate, person_id=person.id, to_on=None)]

    ask(
        sitting,
        lambda s, me, now: move_person(s, me, mandate.id, unit_id, now, get_local_date(now)),
    )
    assert list_units() == [mandate.unit_id]

    grant(sitting)

    assert list_units() == [unit_id]


def test_a_lower_rule_needs_consent_only_once_another_unit_has_joined(flat):
    def lower_rule(session, me, _now):
        require_second_office(session, me, 1, ConsentKind.LOWER_RULE, {})

    SparseSitting(flat).by(lower_rule)
    with pytest.raises(ConsentNeeded):
        SessionDriver(flat).by(lower_rule)
