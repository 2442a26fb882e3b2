"""A request that names its action changes nothing while it waits, and is carried out by consent."""

import pytest

from models.criteria.actions import add_version
from models.honours.actions.honours import forward_proposals
from models.honours.tables import HonourState
from models.people.actions.consent import ask_consent
from models.people.actions.person_moves import move_person
from models.people.refusals import ConsentNeeded
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest, Mandate
from models.released import guarded_changes as guarded
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.actions.stage_changes import ask_reopening
from models.scoring.rules.stages import Stage
from models.scoring.tables import Agreed, Period, ProxySheet
from models.shared.dates import local_date
from models.voting.actions.corrections.decision_guard import require_second_office
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.units.consent import grant_request
from tests.honours.honours_helpers import FLAG, TWO, Honours
from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.way import PeriodDriver
from tests.voting.conference.criteria_helpers import (
    decide_criteria,
    edit_newest,
    list_states,
    make_table,
)
from tests.voting.conference.sitting_helpers import WHY, Sitting
from tests.voting.corrections.repair_helpers import DEPUTY, NO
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


def test_rejected_criteria_are_adopted_by_consent(flat):
    sitting = SessionDriver(flat)
    flat.do(lambda session: add_version(session, 1, make_table("Bảng mới"), flat.clock()))
    decide_criteria(sitting, NO)
    ask(sitting, guarded.adopt_criteria, edit_newest(sitting))
    assert list_states(flat)[-1] == "draft"

    grant(sitting)

    assert list_states(flat)[-1] == "adopted"


def test_a_period_with_other_units_sheets_is_cancelled_by_consent(flat):
    sitting = SessionDriver(flat)
    way = PeriodDriver(flat)
    way.submit_all(but=range(3, 8))
    ask(sitting, guarded.cancel_scoring, way.period_id)
    assert [period.stage for period in flat.rows(Period)] == [Stage.SCORING]

    grant(sitting)

    assert [period.stage for period in flat.rows(Period)] == [Stage.CANCELLED]


def test_a_voted_honour_is_recorded_as_refused_by_consent(flat):
    year = Honours(flat, TWO)
    year.voted("Kho bạc", FLAG)
    year.by(forward_proposals, year.cluster_id, 2026, local_date(flat.clock()))
    ask(year, guarded.record_refused_honour, year.proposal("Kho bạc").id, WHY)
    assert year.proposal("Kho bạc").state is HonourState.FORWARDED

    grant(year)

    assert year.proposal("Kho bạc").state is HonourState.NOT_AWARDED


def test_locked_points_are_corrected_by_consent(flat):
    room = Sitting(flat)
    room.by(lock_table, room.way.period_id)
    room.by(ask_correction, room.sheet_id, "I.1.1", "80", WHY)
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

    ask(sitting, lambda s, me, now: move_person(s, me, mandate.id, unit_id, now, local_date(now)))
    assert list_units() == [mandate.unit_id]

    grant(sitting)

    assert list_units() == [unit_id]


def test_a_paper_sheet_is_moved_without_consent_before_the_review(flat):
    way = Absent(flat)
    way.enter()
    target_id = way.sheet_of("Kho bạc")

    SessionDriver(flat).by(guarded.move_paper_sheet, (way.sheet_id, 1), (target_id, 0))

    assert [row.sheet_id for row in flat.rows(ProxySheet)] == [target_id]


def test_a_lower_rule_needs_consent_only_once_another_unit_has_joined(flat):
    def lower_rule(session, me, _now):
        require_second_office(session, me, 1, ConsentKind.LOWER_RULE, {})

    SparseSitting(flat).by(lower_rule)
    with pytest.raises(ConsentNeeded):
        SessionDriver(flat).by(lower_rule)
