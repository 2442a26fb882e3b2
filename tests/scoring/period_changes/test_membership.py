"""A running period follows the units that leave and join its cluster."""

from datetime import date

import pytest
from sqlmodel import select

from models.people.tables import Membership, Unit, UnitName
from models.scoring.actions import explanations
from models.scoring.actions.membership import align_sheets
from models.scoring.actions.period import return_sheet
from models.scoring.actions.sheets import sheet as sheet_act
from models.scoring.actions.time_limits import set_timer
from models.scoring.queries.time_limits import Timer
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Sheet,
)
from models.shared.audit import Audit
from tests.scoring.period_changes.steps import (
    UNIT,
    WHY,
    as_head,
    as_unit,
    find_place,
    from_board,
    list_duties,
    november,
    read_sheet,
)
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.short_table_helpers import (
    derive_period,
    lock_quarter,
    start_appraisal,
    start_quarter,
    start_scoring,
)
from tests.scoring.way import PeriodDriver


def end_membership(stage, unit_id, last_day):
    def work(session):
        session.exec(select(Membership).where(Membership.unit_id == unit_id)).one().to_on = last_day

    stage.do(work)


def add_member(stage, first_day):
    cluster_id = stage.period().cluster_id

    def work(session):
        unit = Unit(code="moi")
        session.add(unit)
        session.flush()
        session.add(
            UnitName(unit_id=unit.id, from_on=first_day, name="Sở Mới", short_name="Sở Mới")
        )
        session.add(Membership(cluster_id=cluster_id, unit_id=unit.id, from_on=first_day))
        return unit.id

    return stage.do(work)


@pytest.mark.in_ci
async def test_a_merger_entered_ahead_takes_effect_on_its_day(either_stage):
    stage = either_stage
    head, way = await stage.head(), PeriodDriver(stage)
    end_membership(stage, read_sheet(way).unit_id, date(2026, 11, 24))
    new = add_member(stage, date(2026, 11, 25))
    await stage.later(days=15)
    await from_board(head)
    assert (UNIT in head.card, "Sở Mới" in head.card) == (True, False)

    await stage.later(days=1)
    await from_board(head)
    assert (UNIT in head.card, "Sở Mới" in head.card) == (False, True)
    [duty] = [duty for duty in list_duties(way) if duty.unit_id == new]
    assert duty.due_at.date() == date(2026, 11, 30)


async def test_a_unit_dissolved_before_a_start_blocks_nothing(stage):
    head, way = await stage.head(), PeriodDriver(stage)
    sheet = read_sheet(way)
    way.submit_all(but=(find_place(way),))
    for unit_id in (sheet.unit_id, read_sheet(way, "Dự trữ").unit_id):
        end_membership(stage, unit_id, date(2026, 11, 8))
    await stage.restart()
    await stage.restart()
    assert [row.unit_id for row in stage.rows(Audit, verb="excused")] == [sheet.unit_id]
    assert list_duties(way, f"begin:{way.period_id}:close")

    await presses(head, f"board.unit:{sheet.id}")
    assert "không còn trong cụm" in head.card

    await from_board(head, "➡️ Chốt", "✅ Chốt", "Mở bảng điểm", "📂")
    assert stage.period().stage is Stage.REVIEW
    assert (UNIT in head.card, "Dự trữ" in head.card) == (False, True)


async def test_a_unit_that_was_ended_by_mistake_has_its_work_back(stage):
    way = PeriodDriver(stage)
    as_unit(way, sheet_act.record_answer, way.sheet_of(UNIT), "1", "95", None)
    before = read_sheet(way)
    for last_day in (date(2026, 11, 8), None):
        end_membership(stage, before.unit_id, last_day)
        await stage.later(days=1)
    assert stage.rows(Audit, verb="excused")
    assert read_sheet(way) == before


@pytest.mark.in_ci
async def test_a_unit_that_joins_after_self_scoring_was_closed_owes_no_sheet(stage):
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    new = add_member(stage, date(2026, 11, 10))
    await stage.later(days=1)
    assert not stage.rows(Sheet, unit_id=new)


async def test_a_unit_that_leaves_amid_cross_scoring_blocks_nothing(stage, caplog):
    head, way = await stage.head(), PeriodDriver(stage)
    sheet = read_sheet(way)
    way.submit_all()
    way.close()
    way.appraise_all({find_place(way): {"I.1.1": ("80", WHY)}})
    as_unit(way, explanations.explain_item, sheet.id, "I.1.1", WHY)
    stage.do(lambda session: way._open_round(session, 2))
    as_head(way, return_sheet, sheet.id, WHY, november(30, 17))
    end_membership(stage, sheet.unit_id, date(2026, 11, 9))
    await stage.later(days=1)

    await from_board(head, "Bảng tổng hợp điểm", "Mở bảng điểm", "chấm chéo", "Kết thúc ngay")
    await head.tap("Kết quả")
    await from_board(head, "Bảng tổng hợp điểm", "Mở bảng điểm", "📂")
    assert stage.period().stage is Stage.REVIEW
    assert "trouble" not in caplog.text


def align(stage):
    cluster_id = stage.period().cluster_id
    stage.do(lambda session: align_sheets(session, cluster_id, stage.clock()))


@pytest.mark.in_ci
def test_a_sheet_returned_during_the_appraisal_stays_when_its_unit_leaves(flat):
    way = start_appraisal(flat)
    way.do(way.head, return_sheet, WHY, november(30, 17))
    end_membership(flat, way.unit_id, date(2026, 11, 8))

    align(flat)
    assert way.sheet.excused_at is None


@pytest.mark.in_ci
def test_a_new_member_has_no_time_beyond_the_end_that_the_head_has_set(flat):
    way = start_scoring(flat)
    as_head(way, set_timer, way.period_id, Timer.SHEETS, november(10, 17))
    new = add_member(flat, date(2026, 11, 9))

    align(flat)
    assert [row.due_at for row in flat.rows(Sheet, unit_id=new)] == [november(10, 17)]


@pytest.mark.in_ci
def test_a_period_that_comes_of_others_asks_no_sheet_of_a_new_member(flat):
    way = start_quarter(flat)
    lock_quarter(way)
    derive_period(way)
    new = add_member(flat, date(2026, 11, 8))

    align(flat)
    assert not flat.rows(Sheet, unit_id=new)
