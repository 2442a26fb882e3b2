"""Starting again after a trial keeps the set-up, archives the work, and overrules no vote."""

import json
from datetime import date, timedelta

import pytest
from sqlmodel import SQLModel

from bot import verify
from handlers.people.second_office import give_consent
from models.admin.actions.clusters import set_archived
from models.criteria.tables import CriteriaSet, SetState
from models.dossier.actions.dossier import record_sent
from models.people.actions.consent import ask_consent
from models.people.actions.person_names import correct_name
from models.people.queries.members import list_member_units
from models.people.refusals import ConsentNeeded, NotForYou, NotYourCluster, NotYoursToConfirm
from models.people.tables import Cluster, ConsentRequest, Office
from models.record.tables import RecordEntry
from models.scoring.tables import Entry, Period
from models.voting.actions.units import trial_reset
from models.voting.queries.units.trial_reset import load_trial
from models.voting.refusals import NoLongerATrial, TrialIsVoting
from models.voting.rules.motion import MotionKind
from models.year.tables import CalendarStep
from tests.databases import CLUSTER
from tests.elections.election_helpers import Elections
from tests.people.consents import actor, do_with_consent, invite, seat, use
from tests.people.units_helpers import ADD, RENAME, Units
from tests.record.record_helpers import add, exported
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

NEXT = f"{CLUSTER}-2"
ARCHIVED = """agreement alarm announcement audit consultation dossier dossierdraft dossierfact
dossierpaper goalitem goalreport grouppost handover honourchoice honourproposal inquiry issuedpaper
letter meeting motion movement period practice recordentry registration reminderhold reviewsession
calendarnotice stepdone transcription unitreport writeupversion"""


def restart(units, by=None):
    who, stage = by or units.head, units.stage
    return lambda session: trial_reset.restart_cluster(
        session, who(session), units.cluster_id, stage.clock()
    )


def hold_vote(stage):
    sitting = SessionDriver(stage)
    motion_id = sitting.add()
    sitting.open()
    sitting.cast_all(motion_id, *["yes"] * 8)
    return sitting, motion_id


def ask(units):
    def work(session):
        with pytest.raises(ConsentNeeded) as needed:
            restart(units)(session)
        return ask_consent(session, needed.value.change, units.stage.clock()).id

    return units.stage.do(work)


def test_every_table_of_a_cluster_is_either_kept_or_archived():
    tables = {name for name, table in SQLModel.metadata.tables.items() if "cluster_id" in table.c}
    kept = {
        *trial_reset.COPIED,
        *trial_reset.INHERITED,
        *trial_reset.MOVED,
        "officeterm",
        "criteriaset",
    }

    assert tables - kept - {"consentrequest"} == set(ARCHIVED.split())


def test_the_set_up_goes_on_without_the_work_and_both_records_verify(either_stage):
    stage, units = either_stage, Units(either_stage)
    units.change(ADD, name="Sở Mới")
    Units(stage).in_force_with_preparatory()
    stage.open_period()
    sitting, motion_id = hold_vote(stage)
    sitting.close_early(motion_id)
    before, dates = units.export(), stage.rows(CalendarStep)
    do_with_consent(stage, restart(units))
    (old,), (new,) = (stage.rows(Cluster, code=code) for code in (CLUSTER, NEXT))
    units.cluster_id = new.id
    (table,) = stage.rows(CriteriaSet, cluster_id=new.id)

    assert units.export() == before | {"cluster": before["cluster"] | {"code": NEXT}}
    assert (
        [x.at for x in stage.rows(CalendarStep, cluster_id=new.id)] == [x.at for x in dates] != []
    )
    assert (table.state, stage.rows(Period, cluster_id=new.id)) == (SetState.ADOPTED, [])
    assert (old.name, old.archived_at) == (f"{new.name} (dùng thử 09/11/2026)", stage.clock())
    assert stage.open_period(cluster=NEXT)

    last = stage.rows(RecordEntry, cluster_id=old.id)[-1]
    facts = json.loads(stage.rows(RecordEntry, cluster_id=new.id)[0].body)["facts"]
    assert facts == {"trial": CLUSTER, "successor": NEXT, "consent": "operator", "head": last.hash}
    for code in (CLUSTER, NEXT):
        verify.verify(exported(stage, code=code))


@pytest.mark.in_ci
def test_after_a_vote_it_takes_a_second_office_or_every_unit(flat):
    units, (sitting, motion_id) = Units(flat), hold_vote(flat)
    with pytest.raises(TrialIsVoting):
        flat.do(restart(units))
    sitting.close_early(motion_id)
    request_id = ask(units)

    def agree(unit):
        flat.do(lambda s: give_consent(s, sitting.actor(s, unit), request_id, flat.clock()))

    with pytest.raises(NotYoursToConfirm):
        agree("Cục Thuế")
    agree("Hải quan")
    assert flat.rows(Cluster, code=NEXT) == []

    agree("Quản lý thị trường")
    assert flat.rows(ConsentRequest)[0].given_as == "office"
    assert len(flat.rows(Cluster, code=NEXT)) == 1


def test_a_sent_dossier_needs_consent_even_if_nobody_else_has_joined(flat):
    units = Units(flat)
    units.does(lambda s, me: record_sent(s, me, units.cluster_id, 2026, units.today, flat.clock()))

    with pytest.raises(ConsentNeeded):
        flat.do(restart(units))


def test_only_the_head_starts_again_once_and_only_in_the_first_year(flat):
    units = Units(flat)
    head = flat.do(units.head)
    with pytest.raises(NotForYou):
        flat.do(restart(units, by=units.member))
    flat.do(restart(units))
    with pytest.raises(NotYourCluster):
        flat.do(restart(units, by=lambda _: head))

    flat.clock.advance(timedelta(days=-366))
    add(flat, year=2025, code=NEXT)
    flat.clock.advance(timedelta(days=366))
    units.cluster_id = flat.rows(Cluster, code=NEXT)[0].id
    with pytest.raises(NoLongerATrial):
        flat.do(restart(units))


@pytest.mark.in_ci
def test_the_head_that_a_trial_elected_does_not_take_office(flat):
    units, elections = Units(flat), Elections(flat)
    elections.records(elections.elected(MotionKind.HEAD, "Hải quan"))
    do_with_consent(flat, restart(units))
    cluster_id = flat.rows(Cluster, code=NEXT)[0].id
    members = flat.do(lambda session: list_member_units(session, cluster_id, date(2027, 2, 1)))

    assert ["Cục Thuế" in x.name for x in members if Office.HEAD in x.offices] == [True]


async def test_codes_names_and_the_guard_of_seats_go_on_and_the_archive_can_be_opened(stage):
    units, head, member = Units(stage), await stage.head(), await stage.joins("Hải quan")
    unused, trial_id = stage.code_for("Kho bạc"), units.cluster_id
    units.cluster_id = stage.do(restart(units))
    await stage.later(seconds=2)
    newcomer = await use(stage.stranger(), unused)
    intruder = await use(stage.stranger(), invite(head, seat(member).mandate_id))
    units.change(RENAME, "Dự trữ", name="Chi cục Khu vực X")
    me, person_id = actor(head), actor(member).person_id
    stage.do(lambda session: correct_name(session, me, person_id, "Lê Văn An", stage.clock()))

    assert seat(newcomer).cluster_id == seat(member).cluster_id == units.cluster_id
    assert seat(intruder) is None

    stage.do(lambda session: set_archived(session, trial_id, stage.clock(), archived=False))

    assert {held_seat.cluster_id for held_seat in actor(head).seats} == {trial_id, units.cluster_id}


async def test_another_units_unfinished_sheet_is_counted_and_needs_consent(either_stage):
    stage, units = either_stage, Units(either_stage)
    member, way = actor(await stage.joins("Kho bạc")), PeriodDriver(stage)

    def count_work(session):
        trial = load_trial(session, units.head(session), units.cluster_id, stage.clock())
        return trial.sheets, len(trial.consenting_units)

    assert stage.do(count_work) == (0, 0)
    entry = Entry(
        sheet_id=way.sheet_of("Kho bạc"), code="I.1.1", by=member.person_id, at=stage.clock()
    )
    stage.do(lambda session: session.add(entry))

    assert stage.do(count_work) == (1, 1)
