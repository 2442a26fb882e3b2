"""A request that names its action changes nothing while it waits, and is carried out by consent."""

from contextlib import nullcontext
from datetime import date

import pytest

from models.criteria.actions import add_version
from models.criteria.tables import CriteriaSet
from models.honours.actions.honours import forward_proposals
from models.honours.tables import HonourState
from models.people.actions.consent import ask_consent, call_for_second_office
from models.people.actions.person_moves import move_person
from models.people.refusals import ConsentNeeded, RequestOutdated
from models.people.rules.consent import ConsentKind
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import ConsentRequest, Mandate, OfficeTerm
from models.scoring.actions.score_table.review import record_agreed_points
from models.scoring.actions.stage_changes import ask_reopening
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.time_limits import Timer
from models.scoring.rules.stages import Stage
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import Agreed, Ineligible, Period, ProxySheet, Sheet, SheetState
from models.shared.dates import get_local_date
from models.voting.actions.corrections.decision_guard import require_second_office
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.units.consent import grant_request
from models.voting.rules.motion import MotionKind
from tests.elections.election_helpers import USUAL, Elections
from tests.honours.honours_helpers import FLAG, TWO, Honours
from tests.scoring.score_table.correcting_helpers import ask_own_correction
from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.way import PeriodDriver
from tests.voting.conference.criteria_helpers import (
    decide_criteria,
    edit_newest,
    list_states,
    make_table,
)
from tests.voting.conference.sitting_helpers import WHY, Sitting, score_units
from tests.voting.corrections.repair_helpers import DEPUTY, NO, confirm_from_home, join_deputy
from tests.voting.corrections.table_votes_helpers import Review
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


def store_named_request(sitting, kind, **details):
    """File the head's request as 0.6.0 did: it names its action and holds the arguments."""

    def store(session, me, now):
        ask_consent(session, call_for_second_office(me, 1, kind, details).change, now)

    sitting.by(store)


def store_ranking_request(room, step, **arguments):
    period = room.stage.period()
    shown = {"version": period.version, "is_favoured": True, "voted": [], "totals": []}
    store_named_request(
        room, ConsentKind.RANKING, step=step, period=period.id, **shown, **arguments
    )


def store_ground_request(room, step):
    store_ranking_request(room, step, unit=room.unit("Kho bạc"), ground="K.1", why=WHY)


def grant(sitting):
    (request,) = sitting.stage.rows(ConsentRequest)
    sitting.by(grant_request, request.id, who=DEPUTY)


def test_rejected_criteria_are_adopted_by_consent(flat):
    sitting = SessionDriver(flat)
    flat.do(lambda session: add_version(session, 1, make_table("Bảng mới"), flat.clock()))
    decide_criteria(sitting, NO)
    (draft,) = flat.rows(CriteriaSet, id=edit_newest(sitting))
    shown = {"stamp": draft.stamp, "is_voted": True, "changed": []}
    store_named_request(sitting, ConsentKind.CRITERIA, set=draft.id, **shown)
    assert list_states(flat)[-1] == "draft"

    grant(sitting)

    assert list_states(flat)[-1] == "adopted"


def test_a_period_with_other_units_sheets_is_cancelled_by_consent(flat):
    sitting = SessionDriver(flat)
    way = PeriodDriver(flat)
    way.submit_all(but=range(3, 8))
    store_named_request(sitting, ConsentKind.PERIOD, period=way.period_id)
    assert [period.stage for period in flat.rows(Period)] == [Stage.SCORING]

    grant(sitting)

    assert [period.stage for period in flat.rows(Period)] == [Stage.CANCELLED]


def test_a_voted_honour_is_recorded_as_refused_by_consent(flat):
    year = Honours(flat, TWO)
    year.voted("Kho bạc", FLAG)
    year.by(forward_proposals, year.cluster_id, 2026, get_local_date(flat.clock()))
    store_named_request(
        year, ConsentKind.NOT_AWARDED, proposal=year.proposal("Kho bạc").id, why=WHY
    )
    assert year.proposal("Kho bạc").state is HonourState.FORWARDED

    grant(year)

    assert year.proposal("Kho bạc").state is HonourState.NOT_AWARDED


@pytest.mark.parametrize("is_overtaken", [False, True])
def test_a_short_term_is_recorded_by_consent_unless_another_was_recorded(flat, is_overtaken):
    sitting, day = Elections(flat), (USUAL[0], USUAL[0])
    motion = sitting.elected(MotionKind.HEAD, "Kho bạc")
    shown = {"unit": sitting.unit("Kho bạc"), "office": "head", "days": ["2027-01-01"] * 2}
    store_named_request(sitting, ConsentKind.TERM, motion=motion, **shown)
    if is_overtaken:
        sitting.records(motion)

    with pytest.raises(RequestOutdated) if is_overtaken else nullcontext():
        grant(sitting)

    (term,) = flat.rows(OfficeTerm, motion_id=motion)
    assert (term.from_on, term.to_on) == (USUAL if is_overtaken else day)


def test_a_ground_is_recorded_by_consent(flat):
    room = Sitting(flat)
    store_ground_request(room, "record_ground")

    grant(room)

    grounds = [(row.unit_id, row.ground) for row in flat.rows(Ineligible)]
    assert grounds == [(room.unit("Kho bạc"), "K.1")]


def test_a_ground_is_not_recorded_once_the_table_has_changed(flat):
    room = Sitting(flat)
    store_ground_request(room, "record_ground")
    room.by(record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)

    with refused(flat, RequestOutdated):
        grant(room)


async def test_a_unit_leaves_without_a_rank_by_consent(stage):
    deputy = await join_deputy(stage)
    way = score_units(stage)
    way.open()
    room = SparseSitting(stage)
    change = UnitRequest(ChangeKind.END, date(2026, 11, 30), room.unit("Kho bạc"), unranked=True)
    store_ranking_request(room, "unrank", request=change.serialize())

    await confirm_from_home(deputy)

    assert [row.id for row in stage.rows(Sheet, unranked=True)] == [way.sheet_of("Kho bạc")]


def test_a_paper_sheet_is_entered_by_consent(flat):
    room = Review(flat)
    received = {"answers": {WHOLE: {"actual": "949"}}, "on": "2026-11-09", "files": {}, "notes": {}}
    sheet = {"sheets": [room.way.sheet_id], "seen": [0]}
    store_ranking_request(room, "enter_sheet", received=received, **sheet)

    grant(room)

    assert room.way.sheet.points == 949


def test_a_paper_sheet_is_removed_by_consent(flat):
    room = Review(flat)
    room.enter_sheet()
    store_ranking_request(room, "remove_sheet", sheets=[room.way.sheet_id], seen=[1])

    grant(room)

    assert room.way.sheet.state is SheetState.DRAFT


def test_a_paper_sheet_is_moved_by_consent(flat):
    way = Absent(flat)
    target_id = way.sheet_of("Kho bạc")
    target = [sheet.id for sheet in flat.do(way.sheets)].index(target_id)
    way.submit_all(but=(way.place, target))
    way.enter()
    room = SessionDriver(flat)
    room.by(end_timer, way.period_id, Timer.SHEETS)
    way.open()
    store_ranking_request(room, "move_sheet", sheets=[way.sheet_id, target_id], seen=[1, 0])

    grant(room)

    assert [row.sheet_id for row in flat.rows(ProxySheet)] == [target_id]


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
