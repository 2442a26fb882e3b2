"""The head cancels a period, restores it, and takes back the return of a sheet."""

import pytest

from models.people.refusals import NotForYou
from models.scoring.actions.cancelling import cancel_period, restore_period, undo_return
from models.scoring.actions.period import return_sheet
from models.scoring.actions.sheets import evidence
from models.scoring.actions.sheets import sheet as sheet_act
from models.scoring.refusals import (
    PeriodCancelled,
    PeriodExists,
    ReturnStands,
    WrongStage,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Entry,
    Period,
    Sheet,
    SheetState,
)
from tests.scoring.period_changes.steps import (
    UNIT,
    WHY,
    as_deputy,
    as_head,
    as_unit,
    from_board,
    list_duties,
    november,
    read_sheet,
    was_told,
)
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.short_table_helpers import start_appraisal
from tests.scoring.way import PeriodDriver
from tests.voting.corrections.repair_helpers import confirm_from_home, join_deputy


@pytest.mark.by_page_too
async def test_a_cancelled_period_leaves_every_screen_and_can_be_opened_again(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    as_unit(way, sheet_act.record_answer, way.sheet_of(UNIT), "1", "95", None)
    await stage.settle()
    await from_board(head, "Điều chỉnh đợt", "Hủy đợt này")
    assert f"Đang chấm: {UNIT} (1/32)" in head.card

    await head.tap("Đồng ý hủy")
    assert stage.period().stage is Stage.SCORING
    await confirm_from_home(await join_deputy(stage))
    assert stage.period() is None
    assert not list_duties(way)
    assert was_told(unit, "Đã hủy đợt")

    for label in ("Mở đợt", "Tổng kết", "16/11", "✅ Mở"):
        await head.tap(label)
    assert [row.stage for row in stage.rows(Period)] == [Stage.CANCELLED, Stage.SCORING]
    assert len(stage.rows(Entry)) == 1


async def test_the_head_alone_cancels_a_period_in_which_only_she_has_answered(stage):
    head = await stage.head()
    await join_deputy(stage)
    await stage.joins(UNIT)
    way = PeriodDriver(stage)
    as_head(way, sheet_act.record_answer, way.sheet_of("Cục Thuế"), "1", "95", None)

    await from_board(head, "Điều chỉnh đợt", "Hủy đợt này", "Đồng ý hủy")

    assert stage.period() is None


@pytest.mark.in_ci
async def test_buttons_of_a_cancelled_period_touch_neither_it_nor_its_successor(stage):
    head, way = await stage.head(), PeriodDriver(stage)
    as_head(way, cancel_period, way.period_id)
    stage.open_period()
    await stage.settle()
    before = stage.rows(Period)
    for press in (
        "period.cancelled:{}",
        "timer.end:{}:sheets",
        "board.show:{}",
        "ranking.show:{}:0",
    ):
        await presses(head, press.format(way.period_id))
        assert "đã hủy đợt" in head.card
    with pytest.raises(PeriodCancelled):
        as_unit(way, sheet_act.record_answer, way.sheet_of(UNIT), "1", "95", None)
    with pytest.raises(PeriodExists):
        as_head(way, restore_period, way.period_id)
    assert stage.rows(Period) == before


async def test_only_the_head_cancels_and_restores_and_never_an_open_table(stage):
    head, way = await stage.head(), PeriodDriver(stage)
    way.submit_all()
    way.close()
    before = stage.rows(Period), stage.rows(Sheet)
    with pytest.raises(NotForYou):
        as_deputy(way, cancel_period, way.period_id)
    as_head(way, cancel_period, way.period_id)
    with pytest.raises(NotForYou):
        as_deputy(way, restore_period, way.period_id)

    await presses(head, f"period.due:{before[0][0].cluster_id}:2026:TK")
    await head.tap("Khôi phục")
    assert (stage.rows(Period), stage.rows(Sheet)) == before

    way.open()
    with pytest.raises(WrongStage):
        as_head(way, cancel_period, way.period_id)


async def test_a_return_taken_back_leaves_the_sheet_as_it_was(either_stage):
    stage = either_stage
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    await stage.later(days=16)
    way.submit_all()
    way.close()
    before = read_sheet(way)
    as_head(way, return_sheet, before.id, WHY, november(30, 17))
    await stage.settle()
    await from_board(head, UNIT)
    await presses(unit, head.data("Hủy việc trả lại"))
    assert read_sheet(way).state == SheetState.RETURNED

    await head.tap("Hủy việc trả lại")
    assert read_sheet(way) == before
    assert was_told(unit, "đã hủy việc trả lại")
    assert not list_duties(way, "sheet:")


@pytest.mark.parametrize(
    ("action", "args"),
    [(sheet_act.record_answer, ("80", None)), (evidence.attach_link, ("https://example.org/a",))],
)
async def test_a_return_stands_once_the_unit_has_changed_its_sheet(stage, action, args):
    way = PeriodDriver(stage)
    way.submit_all()
    as_head(way, return_sheet, way.sheet_of(UNIT), WHY, november(30, 17))
    as_unit(way, action, way.sheet_of(UNIT), "I.1.1", *args)
    with pytest.raises(ReturnStands):
        as_head(way, undo_return, way.sheet_of(UNIT))
    assert read_sheet(way).state == SheetState.RETURNED


@pytest.mark.in_ci
def test_restoring_again_does_not_close_a_table_that_was_opened_since(flat):
    way = start_appraisal(flat)
    as_head(way, cancel_period, way.period_id)
    as_head(way, restore_period, way.period_id)
    way.open()

    as_head(way, restore_period, way.period_id)
    assert flat.period().stage is Stage.REVIEW


@pytest.mark.in_ci
def test_taking_a_return_back_twice_is_the_same_as_once(flat):
    way = start_appraisal(flat)
    before = way.sheet
    way.do(way.head, return_sheet, WHY, november(30, 17))

    for _ in range(2):
        way.do(way.head, undo_return)
        assert way.sheet == before
