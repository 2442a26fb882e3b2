"""The head adds, renames, merges and ends units in chat."""

from datetime import date, timedelta

import pytest

from models.meetings.actions.rollcall import mark_unit_present, open_roll
from models.meetings.queries.rollcall import load_roll_call
from models.meetings.tables import Invitee
from models.people.actions.mandates import create_seat
from models.people.refusals import (
    ChangeBuiltOn,
    DayOutOfRange,
    HeadCannotLeave,
    NotForYou,
    NotYourCluster,
    RosterOutdated,
    UnitHasLeft,
    UnitIsShared,
    UnitNameTaken,
)
from models.people.rules.roster_check import check_roster
from models.people.rules.unit_change import read_effective_day
from models.people.tables import Cluster, ConsentRequest, Membership, Office, Role, Unit, UnitChange
from models.pledges.actions.agreement import record_paper_signature
from models.pledges.queries.agreement import load_agreement
from models.pledges.tables import Agreement
from models.scoring.tables import Sheet
from models.shared.audit import Audit
from models.voting.refusals import UnitLeavesFirst
from models.voting.tables import Ballot, Elector
from models.year.rules.steps import YearStep
from tests.databases import OTHER_CLUSTER
from tests.meetings.meetings import STARTS, Gathering
from tests.people.consents import confirm_latest
from tests.people.units_helpers import ADD, END, MERGE, RENAME, Units
from tests.pledges.agreement_helpers import put_up
from tests.stage import MONDAY
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year
from tests.year.rules.schedule_helpers import at

NEW = "Chi cục Khu vực X"
CONFIRM = "Ghi thay đổi"


async def begin_change(stage, *labels):
    head = await stage.head()
    await stage.later(seconds=1)
    await head.seeks("👥 Đơn vị")
    for label in labels:
        await head.tap(label)
    return head


@pytest.mark.by_page_too
async def test_two_units_form_a_new_one_and_the_mistake_is_taken_back(either_stage):
    stage, units = either_stage, Units(either_stage)
    member, before = await stage.joins("Hải quan"), units.export()
    stage.open_period()
    head = await begin_change(stage, "Hải quan", "Sáp nhập", "Dự trữ", "đơn vị mới")
    await head.send(f"{NEW} <b>; Khu vực X")
    await head.send("01/11")

    assert f"hợp nhất thành {NEW} <b>" in head.card
    assert units.export() == before

    press = head.data(CONFIRM)
    await head.tap(CONFIRM)
    await head.tap_data(press)
    await confirm_latest(stage)
    (change,) = stage.rows(UnitChange)
    awaited = {sheet.unit_id for sheet in stage.rows(Sheet, excused_at=None)}

    assert awaited == {unit.unit_id for unit in units.list_members()}
    assert len(awaited) == 7
    assert change.unit_id in awaited
    assert len(stage.rows(Audit, verb="unit-changed")) == 1
    assert any("Từ ngày 01/11/2026" in text for text in member.texts)

    await head.tap_data(f"units.show:{units.cluster_id}")
    await head.tap("Hoàn tác")
    await head.tap("Hoàn tác")
    await stage.later(seconds=5)
    await member.send("/start")

    assert units.export() == before
    assert {sheet.unit_id for sheet in stage.rows(Sheet, excused_at=None)} == {*units.ids.values()}
    assert "Chưa nộp" in member.card


@pytest.mark.parametrize(
    ("labels", "typed", "members"),
    [
        (["Thêm đơn vị"], NEW, 9),
        (["Hải quan", "Sửa tên đơn vị"], NEW, 8),
        (["Hải quan", "Giải thể"], "hôm nay", 7),
        (["Cục Thuế", "Sáp nhập", "Hải quan"], "1/7/2026", 7),
    ],
)
async def test_each_change_survives_export_and_import_and_is_undone(stage, labels, typed, members):
    units = Units(stage)
    before = units.list_members()
    head = await begin_change(stage, *labels)
    await head.send(typed)
    if "Đơn vị đổi tên mới" in head.buttons:
        await head.tap("Đơn vị đổi tên mới")
    await head.tap(CONFIRM)
    after, exported = units.list_members(), units.export()
    units.take(exported)

    assert not check_roster(exported)
    assert units.list_members() == after != before
    assert len(after) == members

    await head.tap("Hoàn tác")
    await head.tap("Hoàn tác")

    assert units.list_members() == before
    assert not check_roster(units.export())


def test_only_the_head_changes_and_undoes(flat):
    units = Units(flat)
    wrong = ((units.member, NotForYou), (Year(flat, cluster=OTHER_CLUSTER).head, NotYourCluster))
    change = units.change(END, "Hải quan")
    for who, refusal in wrong:
        with pytest.raises(refusal):
            units.change(END, "Dự trữ", by=who)
        with pytest.raises(refusal):
            units.undo(change, by=who)

    assert len(units.list_members()) == 7


async def test_a_unit_on_an_open_roll_casts_its_one_vote_before_it_merges(stage):
    units, sitting = Units(stage), SessionDriver(stage)
    motion_id = sitting.add()
    sitting.open(minutes=24 * 60)
    with pytest.raises(DayOutOfRange):
        units.change(MERGE, "Hải quan", "Dự trữ", name=NEW, days=1)
    units.change(MERGE, "Hải quan", "Dự trữ", name=NEW, days=2)
    units.change(ADD, name="Sở Mới")
    stage.clock.advance(timedelta(hours=23))
    sitting.cast_all(motion_id, *["yes"] * 8)
    await sitting.run_out(motion_id)

    assert len(stage.rows(Ballot)) == len(stage.rows(Elector)) == 8


@pytest.mark.in_ci
def test_a_change_that_something_rests_on_is_not_undone(flat):
    units = Units(flat)
    first, second = units.change(ADD, name=NEW), units.change(END, "Hải quan")
    with pytest.raises(ChangeBuiltOn):
        units.undo(first)
    sitting = SessionDriver(flat)
    sitting.open(sitting.add())
    with pytest.raises(ChangeBuiltOn):
        units.undo(second)

    assert len(flat.rows(UnitChange, undone_at=None)) == 2


@pytest.mark.parametrize("now", ["09/11 09:00", "05/01 09:00"])
def test_the_cluster_keeps_its_offices_when_the_heads_unit_merges(flat, now):
    flat.clock.advance(at(now) - flat.clock())
    units = Units(flat)
    deputy = units.find_holder(Office.DEPUTY)
    with pytest.raises(HeadCannotLeave):
        units.change(END, "Cục Thuế")
    change = units.change(MERGE, "Cục Thuế", "Hải quan", name=NEW)
    flat.clock.advance(timedelta(days=2))

    assert (units.find_holder(Office.HEAD), units.find_holder(Office.DEPUTY)) == (NEW, deputy)

    units.undo(change)
    units.change(MERGE, "Cục Thuế", deputy)

    assert (units.find_holder(Office.HEAD), units.find_holder(Office.DEPUTY)) == (deputy, None)


def test_a_unit_of_two_clusters_leaves_only_this_one_and_keeps_its_name(flat):
    units, other = Units(flat), Year(flat, cluster=OTHER_CLUSTER).cluster_id
    there = {"cluster_id": other, "unit_id": units.find("Hải quan")}
    flat.do(lambda s: s.add(Membership(**there, from_on=date(2026, 1, 1))))
    with pytest.raises(UnitIsShared):
        units.change(RENAME, "Hải quan", name=NEW)
    units.change(MERGE, "Hải quan", "Dự trữ")

    assert flat.rows(Membership, **there)[0].to_on is None
    assert flat.rows(Unit, id=there["unit_id"])[0].merged_into_id is None


def test_names_that_are_taken_and_units_that_are_not_there_are_refused(flat):
    units = Units(flat)
    units.change(END, "Hải quan")
    other = Year(flat, cluster=OTHER_CLUSTER).cluster_id
    units.ids["foreign"] = flat.rows(Membership, cluster_id=other)[0].unit_id
    with pytest.raises(UnitNameTaken):
        units.change(ADD, name="cuc thue")
    with pytest.raises(UnitHasLeft):
        units.change(MERGE, "Dự trữ", "Hải quan")
    with pytest.raises(NotYourCluster):
        units.change(RENAME, "foreign", name=NEW)

    assert len(flat.rows(UnitChange)) == 1


@pytest.mark.parametrize(("kind", "name"), [(END, ""), (RENAME, NEW)])
def test_an_old_roster_file_does_not_undo_a_change(flat, kind, name):
    units = Units(flat)
    old = units.export()
    units.change(kind, "Hải quan", name=name)

    with pytest.raises(RosterOutdated):
        units.take(old)


@pytest.mark.in_ci
def test_a_new_unit_is_overdue_for_nothing_and_an_ended_one_owes_nothing(flat):
    units = Units(flat)
    units.in_force()
    flat.open_period()
    Gathering(flat)
    flat.clock.advance(STARTS - timedelta(days=1) - flat.clock())
    owed = units.list_duties(units.change(MERGE, "Hải quan", "Dự trữ", name=NEW).unit_id)

    assert {duty.kind for duty in owed} == {"sheet", "meeting"}
    assert all(duty.due_at > flat.clock() for duty in owed)
    assert not units.list_duties(units.find("Hải quan"))


def test_an_absent_dissolved_unit_leaves_the_quorum_but_a_present_one_stays(flat):
    units, meeting = Units(flat), Gathering(flat)
    flat.clock.advance(STARTS - flat.clock())
    meeting.by(open_roll, meeting.id, None)
    meeting.by(mark_unit_present, meeting.id, units.find("Dự trữ"), 0)
    units.change(END, "Hải quan")
    with pytest.raises(DayOutOfRange):
        units.change(END, "Dự trữ")

    assert (
        units.does(lambda s, head: load_roll_call(s, head, meeting.id, units.today)).quorum.units
        == 7
    )


async def test_the_agreement_is_complete_without_a_dissolved_unit_and_keeps_signed_names(stage):
    units = Units(stage)
    units.in_force()
    await put_up(stage)
    stage.do(lambda s: setattr(s.get_one(Agreement, 1), "year", 2026))
    for unit_id in {*units.ids.values()} - {units.find("Hải quan")}:
        units.does(
            lambda s, me, unit=unit_id: record_paper_signature(s, me, 1, unit, "a" * 64, "", MONDAY)
        )
    stage.clock.advance(timedelta(days=1))
    units.change(RENAME, "Dự trữ", name=NEW)
    units.change(END, "Hải quan")
    agreement = units.does(lambda s, head: load_agreement(s, head, 1, units.today))

    assert units.state(YearStep.SIGNING).done
    assert "Dự trữ" in agreement.get_unit(units.find("Dự trữ")).name


@pytest.mark.parametrize(
    ("typed", "day"),
    [
        ("07/06", date(2026, 6, 7)),
        ("ngày 1 tháng 1", date(2027, 1, 1)),
        ("1/7/2025", date(2025, 7, 1)),
        ("ngày mai", date(2026, 11, 10)),
    ],
)
def test_an_effective_day_may_lie_behind_or_ahead(typed, day):
    assert read_effective_day(typed, MONDAY) == day


def test_no_vote_is_opened_that_outlasts_a_unit_on_its_roll(flat):
    Units(flat).change(END, "Hải quan", days=1)
    sitting = SessionDriver(flat)
    sitting.add()
    with pytest.raises(UnitLeavesFirst):
        sitting.open(minutes=24 * 60)
    sitting.open(minutes=60)

    assert len(flat.rows(Elector)) == 8


@pytest.mark.in_ci
def test_a_repeated_change_adds_one_unit_and_a_repeated_undo_removes_one(flat):
    units = Units(flat)
    change = units.change(ADD, name=NEW)
    assert units.change(ADD, name=NEW).id == change.id
    assert len(units.list_members()) == 9

    units.undo(change)
    units.undo(change)

    assert len(units.list_members()) == 8


@pytest.mark.in_ci
def test_a_unit_that_was_ended_by_consent_comes_back_with_its_one_invitation(flat):
    units = Units(flat)
    SessionDriver(flat).everybody_joins()
    Gathering(flat)
    change = units.change(END, "Hải quan")
    assert [request.state for request in flat.rows(ConsentRequest)] == ["given"]
    assert len(units.list_members()) == 7

    units.undo(change)

    assert len(units.list_members()) == 8
    assert len(flat.rows(Invitee, unit_id=units.find("Hải quan"))) == 1


@pytest.mark.in_ci
def test_a_new_unit_is_not_taken_back_once_its_voter_has_joined(flat):
    units = Units(flat)
    change = units.change(ADD, name=NEW)

    def name_leader(session, head):
        cluster = session.get_one(Cluster, units.cluster_id)
        seat = (change.unit_id, "Lê Thị Lan", Role.LEADER)
        create_seat(session, head, cluster, *seat, flat.clock(), units.today)

    units.does(name_leader)
    SessionDriver(flat).everybody_joins()

    with pytest.raises(ChangeBuiltOn):
        units.undo(change)
    assert len(units.list_members()) == 9


@pytest.mark.by_page_too
@pytest.mark.parametrize("is_new", [True, False])
async def test_a_mergers_typed_day_outlasts_the_choice_of_its_result(stage, is_new):
    head = await begin_change(stage, "Hải quan", "Sáp nhập", "Dự trữ")
    await head.send("01/01/2027")
    await head.tap("đơn vị mới")
    await (head.send(NEW) if is_new else head.tap("Hải quan"))

    assert "01/01/2027" in head.card


@pytest.mark.parametrize(
    ("change", "needs_code"), [((END, "Hải quan"), False), ((MERGE, "Hải quan", "Dự trữ"), True)]
)
async def test_only_a_mergers_letter_speaks_of_a_new_invitation(stage, change, needs_code):
    member = await stage.joins("Kho bạc")
    Units(stage).change(*change)
    await stage.later(seconds=5)

    assert "Hải quan" in member.text
    assert ("mã mời mới" in member.text) == needs_code
