"""A period scores the units that were members on its last day."""

from datetime import date

import pytest
from sqlmodel import col, delete, update

from bot.commands.cluster_import import Take
from models.people.tables import Membership, OfficeTerm
from models.reports.queries.report import list_unit_reports
from models.scoring.actions.deadline_extension import grant_time
from models.scoring.actions.membership import align_sheets
from models.scoring.queries.period_units import PlannedPeriod, list_period_units
from models.scoring.refusals import SheetsAwaited
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode, Sheet, SheetState
from models.shared.dates import compute_day_end
from models.voting.rules.motion import MotionKind
from models.year.queries.half_years import HalfYear
from tests.people.units_helpers import ADD, END, MERGE
from tests.scoring.period_changes.january_helpers import (
    LEAVER,
    NEW_YEAR,
    NEWCOMER,
    ChangingCluster,
    move_clock,
)
from tests.scoring.period_changes.steps import as_head
from tests.voting.sessions import SessionDriver

JULY = date(2026, 7, 1)


def align(cluster):
    cluster.stage.do(lambda s: align_sheets(s, cluster.cluster_id, cluster.stage.clock()))


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("code", "today", "has_changed"),
    [
        ("SK6", date(2026, 11, 9), False),
        ("Q2", date(2026, 11, 9), False),
        ("T6", date(2026, 11, 9), False),
        ("T7", date(2026, 11, 9), True),
        ("TK", date(2026, 6, 30), False),
        ("TK", JULY, True),
        ("W30", date(2026, 11, 9), False),
    ],
)
def test_the_units_are_the_members_on_the_last_day_or_today(flat, code, today, has_changed):
    cluster = ChangingCluster(flat)
    before = [unit.unit_id for unit in cluster.list_members()]
    cluster.change_from(JULY, MERGE, LEAVER, "Dự trữ", name=NEWCOMER)
    after = [unit.unit_id for unit in cluster.list_members()]
    due_at = compute_day_end(date(2026, 6, 28))
    period = PlannedPeriod(cluster.cluster_id, 2026, PeriodCode(code), due_at)

    units = flat.do(lambda session: list_period_units(session, period, today))

    assert units == (after if has_changed else before)


@pytest.mark.in_ci
@pytest.mark.parametrize("opened_on", [date(2026, 12, 28), date(2027, 1, 5)])
def test_a_change_at_new_year_leaves_the_old_years_units_as_they_were(flat, opened_on):
    cluster = ChangingCluster(flat)
    of_the_year = set(cluster.ids.values())
    cluster.change_from(NEW_YEAR, END, LEAVER)
    cluster.change_from(NEW_YEAR, ADD, name=NEWCOMER)
    way = cluster.open_scoring(opened_on)
    move_clock(flat, date(2027, 1, 6))
    align(cluster)

    assert cluster.list_scored(way) == of_the_year
    assert [duty.kind for duty in cluster.list_duties(cluster.find(LEAVER))] == ["sheet"]
    assert cluster.list_duties(cluster.find(NEWCOMER)) == []


@pytest.mark.in_ci
def test_a_unit_that_leaves_on_the_last_day_is_not_scored_but_its_successor_is(flat):
    cluster = ChangingCluster(flat)
    way = cluster.open_scoring()
    cluster.change_from(date(2026, 12, 31), MERGE, LEAVER, "Dự trữ", name=NEWCOMER)

    assert cluster.list_scored(way) == {unit.unit_id for unit in cluster.list_members()}
    assert cluster.list_duties(cluster.find(LEAVER)) == []


@pytest.mark.in_ci
def test_a_cluster_that_begins_in_january_scores_its_first_units_for_last_year(flat):
    cluster = ChangingCluster(flat)
    first_units = set(cluster.ids.values())

    def begin_at_new_year(session):
        session.execute(update(Membership).values(from_on=NEW_YEAR, to_on=None))
        session.execute(update(OfficeTerm).values(from_on=NEW_YEAR, to_on=date(2027, 12, 31)))

    flat.do(lambda s: s.execute(delete(Membership).where(col(Membership.to_on) < NEW_YEAR)))
    flat.do(begin_at_new_year)
    way = cluster.open_scoring()
    cluster.change_from(date(2027, 1, 5), ADD, name=NEWCOMER)
    assert cluster.list_scored(way) == first_units

    forgotten = cluster.change_from(date(2026, 12, 31), ADD, name="Sở Cũ").unit_id
    assert cluster.list_scored(way) == {*first_units, forgotten}


@pytest.mark.in_ci
def test_a_period_of_an_earlier_release_loses_no_sheet_and_gains_the_leavers(flat):
    cluster = ChangingCluster(flat)
    cluster.change_from(NEW_YEAR, MERGE, LEAVER, "Dự trữ", name=NEWCOMER)
    way = cluster.open_scoring()
    excused, missing = (cluster.find_sheet(way, name).id for name in (LEAVER, "Dự trữ"))

    def score_todays_members(session):
        session.get_one(Sheet, excused).excused_at = flat.clock()
        session.delete(session.get_one(Sheet, missing))
        unit_id = cluster.find(NEWCOMER)
        session.add(Sheet(period_id=way.period_id, unit_id=unit_id, state=SheetState.DRAFT))

    flat.do(score_todays_members)
    align(cluster)

    assert cluster.list_scored(way) == set(cluster.ids.values())


def close_without_leavers_sheet(stage):
    """Return a period that an earlier release opened without the leaver, after it was aligned."""
    cluster = ChangingCluster(stage)
    cluster.change_from(NEW_YEAR, END, LEAVER)
    way = cluster.open_scoring()
    stage.do(lambda s: s.execute(delete(Sheet).filter_by(unit_id=cluster.find(LEAVER))))
    way.submit_all()
    way.close()
    align(cluster)
    return way, cluster.find_sheet(way, LEAVER)


def test_a_closed_period_of_an_earlier_release_does_not_wait_for_a_leaver(flat):
    way, sheet = close_without_leavers_sheet(flat)
    way.open()

    assert (sheet.due_at, flat.period().stage) == (None, Stage.REVIEW)


def test_a_closed_period_waits_for_a_leaver_to_which_the_head_gives_time(flat):
    way, sheet = close_without_leavers_sheet(flat)
    as_head(way, grant_time, sheet.id, compute_day_end(date(2027, 1, 20)), "Đơn vị nộp bổ sung")

    with pytest.raises(SheetsAwaited):
        way.open()


def test_the_years_reports_are_those_of_its_units(flat):
    cluster = ChangingCluster(flat)
    of_the_year = list(cluster.ids.values())
    cluster.change_from(NEW_YEAR, MERGE, LEAVER, "Dự trữ", name=NEWCOMER)
    year_end = HalfYear(cluster.cluster_id, 2026, PeriodCode.YEAR_END)

    reports = flat.do(lambda session: list_unit_reports(session, year_end, date(2027, 1, 5)))

    assert [report.unit_id for report in reports] == of_the_year


def test_a_later_member_can_open_its_report_but_owes_none(flat):
    cluster = ChangingCluster(flat)
    newcomer = cluster.change_from(NEW_YEAR, ADD, name=NEWCOMER).unit_id
    year_end = HalfYear(cluster.cluster_id, 2026, PeriodCode.YEAR_END)

    reports = flat.do(lambda s: list_unit_reports(s, year_end, date(2027, 1, 5), own={newcomer}))

    assert [report.unit_id for report in reports if not report.is_missing] == [newcomer]


def test_a_later_member_owes_no_registration_for_the_year_before(flat):
    cluster = ChangingCluster(flat)
    move_clock(flat, date(2026, 1, 5))
    cluster.in_force()
    cluster.change_from(date(2026, 12, 31), ADD, name="Sở Cũ")
    cluster.change_from(NEW_YEAR, ADD, name=NEWCOMER)
    move_clock(flat, date(2027, 1, 5))

    def owes(name):
        return "step:2026:registration" in {
            x.thing for x in cluster.list_duties(cluster.find(name))
        }

    assert (owes("Sở Cũ"), owes(NEWCOMER)) == (True, False)


async def test_only_the_years_units_can_be_proposed_for_its_honours(stage):
    head = await stage.head()
    cluster = ChangingCluster(stage)
    cluster.change_from(NEW_YEAR, MERGE, LEAVER, "Dự trữ", name=NEWCOMER)
    sitting = SessionDriver(stage)
    motion_id = sitting.add(MotionKind.HONOUR)
    move_clock(stage, date(2027, 1, 5))

    await head.tap_data(f"agenda.honours:{motion_id}:{cluster.find(LEAVER)}")
    assert LEAVER in head.card

    await head.tap_data(f"agenda.honours:{motion_id}:{cluster.find(NEWCOMER)}")
    assert NEWCOMER not in head.card


async def begin_change(stage, *labels):
    head = await stage.head()
    await stage.later(seconds=1)
    await head.seeks("👥 Đơn vị")
    for label in labels:
        await head.tap(label)
    return head


async def test_the_read_back_says_whether_a_leaver_is_still_scored(stage):
    ChangingCluster(stage)
    head = await begin_change(stage, LEAVER, "Giải thể")
    assert "Tổng kết năm 2026: không chờ bảng của" in head.card

    await head.send("01/01")
    assert "Tổng kết năm 2026: vẫn chấm điểm" in head.card
    assert "không chờ" not in head.card.lower()


async def test_the_head_takes_a_forgotten_unit_into_last_years_review(either_stage):
    stage = either_stage
    await stage.head()
    cluster = ChangingCluster(stage)
    way = cluster.open_scoring()
    head = await begin_change(stage, "Thêm đơn vị")
    await head.send(NEWCOMER)
    assert f"Tổng kết năm 2026: không chấm điểm {NEWCOMER}." in head.card

    await head.tap("Chấm cả Tổng kết năm 2026")
    assert f"Tổng kết năm 2026: chấm điểm cả {NEWCOMER}." in head.card
    assert "Từ ngày 31/12/2026" in head.card

    await head.tap("Ghi thay đổi")
    assert len(cluster.list_scored(way)) == 9


@pytest.mark.parametrize(("first_day", "is_scored"), [(date(2026, 1, 1), True), (NEW_YEAR, False)])
def test_an_import_says_whether_the_review_scores_an_added_unit(flat, capsys, first_day, is_scored):
    cluster = ChangingCluster(flat)
    way = cluster.open_scoring()
    roster = cluster.export()
    added = {"code": "so-moi", "name": NEWCOMER, "short_name": NEWCOMER, "from": first_day}
    roster["units"].append(added)

    Take(yes=True, check=False, same_people=False, same_units=False).import_files(
        flat.database, [roster], flat.clock()
    )

    said = f"scores {NEWCOMER} too" if is_scored else f"does not score {NEWCOMER}"
    assert f"2026: {said}." in capsys.readouterr().out
    assert len(cluster.list_scored(way)) == 8 + is_scored
