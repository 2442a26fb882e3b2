"""The head ends the time for sheets, cross-scores, explanations and objections."""

from datetime import timedelta

import pytest

from models.people.refusals import NotForYou
from models.scoring.actions import explanations
from models.scoring.actions.period import return_sheet
from models.scoring.actions.score_table import review
from models.scoring.actions.sheets import sheet as sheet_act
from models.scoring.actions.time_limits import end_timer, set_timer
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import (
    ExplanationLate,
    ObjectionLate,
    ObjectionsWaiting,
    PeriodOver,
    WrongStage,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    CrossRound,
    Submission,
)
from models.shared.audit import Audit
from models.shared.refusals import DateInPast
from models.year.rules.steps import YearStep
from models.year.tables import CalendarStep
from tests.scoring.period_changes.steps import (
    UNIT,
    WHY,
    as_deputy,
    as_head,
    as_unit,
    find_place,
    from_board,
    list_duties,
    november,
    read_sheet,
    was_told,
)
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.short_table_helpers import start_scoring
from tests.scoring.way import PeriodDriver


@pytest.mark.by_page_too
async def test_the_head_gets_from_a_missing_sheet_to_an_agreed_table_in_one_day(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    way.submit_all(but=(find_place(way),))
    await stage.settle()
    await from_board(head, "Chốt tự chấm")
    assert f"03/12/2026 · {UNIT}" in head.card

    await head.tap("Kết thúc ngay")
    assert stage.period().stage is Stage.APPRAISAL
    assert was_told(unit, "đã kết thúc nhận bảng")
    assert stage.rows(Audit, verb="set-timer")[0].new["units"] == [read_sheet(way).unit_id]
    assert not list_duties(way, "sheet:")

    way.appraise_all({1: {"I.1.1": ("90", WHY)}})
    await stage.settle()
    await from_board(head, "Bảng tổng hợp điểm", "Mở bảng điểm")
    assert "Còn được giải trình" in head.card

    await head.send("09/11 14:30")
    await head.tap("đến 14:30")
    assert stage.period().review_due_at == november(9, 14, 30)

    for label in ("➡️ Thống nhất", "Kết thúc nhận ý kiến", "Kết thúc ngay", "🔒"):
        await head.tap(label)
    assert stage.period().stage is Stage.LOCKED
    assert was_told(unit, "đã kết thúc nhận ý kiến")


async def test_late_days_end_at_a_typed_time_and_stay_late_days(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    await stage.later(days=16)
    await from_board(head, "Chốt tự chấm")
    await head.send("25/11 10:00")
    press = head.data("Đặt hạn này")
    await presses(unit, press)
    assert stage.period().late_until is None

    await head.tap_data(press)
    await presses(head, press)
    assert len(stage.rows(Audit, verb="set-timer")) == 1
    assert was_told(unit, "10:00 ngày 25/11/2026")
    assert {duty.until for duty in list_duties(way, "sheet:")} == {november(25, 10)}

    way.submit_all(but=(find_place(way),))
    await stage.later(hours=2)
    assert {row.late_days for row in stage.rows(Submission)} == {2}
    assert list_duties(way, f"begin:{way.period_id}:close")
    with pytest.raises(PeriodOver) as refused:
        as_unit(way, sheet_act.record_answer, way.sheet_of(UNIT), "1", "95", None)
    assert refused.value.at == november(25, 10)


@pytest.mark.in_ci
async def test_only_the_head_ends_a_timer_and_only_at_its_stage(stage):
    way = PeriodDriver(stage)
    before = stage.period()
    with pytest.raises(NotForYou):
        as_deputy(way, end_timer, way.period_id, Timer.SHEETS)
    with pytest.raises(NotForYou):
        as_deputy(way, set_timer, way.period_id, Timer.SHEETS, november(10, 10))
    with pytest.raises(WrongStage):
        as_head(way, end_timer, way.period_id, Timer.OBJECTIONS)
    with pytest.raises(DateInPast):
        as_head(way, set_timer, way.period_id, Timer.SHEETS, november(8, 10))
    assert stage.period() == before

    for _ in range(2):
        as_head(way, end_timer, way.period_id, Timer.SHEETS)
    assert len(stage.rows(Audit, verb="set-timer")) == 1


@pytest.mark.in_ci
async def test_the_end_of_explanations_binds_later_results_too_and_can_be_moved_again(stage):
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    as_head(way, set_timer, way.period_id, Timer.EXPLANATIONS, november(10, 11))
    way.appraise_all({find_place(way): {"I.1.1": ("90", WHY)}})
    assert read_sheet(way).explain_until == november(10, 11)

    as_head(way, end_timer, way.period_id, Timer.EXPLANATIONS)
    with pytest.raises(ExplanationLate):
        as_unit(way, explanations.explain_item, way.sheet_of(UNIT), "1", WHY)

    as_head(way, set_timer, way.period_id, Timer.EXPLANATIONS, november(9, 17))
    assert as_unit(way, explanations.explain_item, way.sheet_of(UNIT), "1", WHY) == "I.1.1"


async def test_ending_objections_takes_no_new_ones_and_drops_none(stage):
    way = await under_review(stage)
    as_unit(way, review.object_to, way.sheet_of(UNIT), "I.1.1", WHY)
    with pytest.raises(NotForYou):
        as_deputy(way, end_timer, way.period_id, Timer.OBJECTIONS)
    as_head(way, end_timer, way.period_id, Timer.OBJECTIONS)
    with pytest.raises(ObjectionLate):
        as_unit(way, review.object_to, way.sheet_of(UNIT), "I.1.3", WHY)
    with pytest.raises(ObjectionsWaiting):
        way.agree()


async def test_a_returned_sheet_and_cross_scoring_each_offer_their_end(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    way.submit_all()
    way.close()
    as_head(way, return_sheet, way.sheet_of(UNIT), WHY, november(30, 17))
    stage.do(lambda session: way._open_round(session, 2))
    await stage.settle()
    await from_board(head, "Bảng tổng hợp điểm", "Mở bảng điểm", "Kết thúc nhận bảng")
    assert f"lần nộp gần nhất: {UNIT}" in head.card

    await head.tap("Kết thúc ngay")
    await head.tap("Kết thúc chấm chéo")
    await presses(unit, head.data("Kết thúc ngay"))
    assert stage.rows(CrossRound)[0].closed_at is None

    await head.tap("Kết thúc ngay")
    await from_board(head, "Bảng tổng hợp điểm", "Mở bảng điểm", "📂")
    assert stage.period().stage is Stage.REVIEW


def plan_conference(way, at):
    period = way.stage.period()
    step = CalendarStep(
        cluster_id=period.cluster_id,
        year=period.year,
        code=YearStep.YEAR_REVIEW.value,
        at=at,
        by=period.opened_by,
        set_at=period.opened_at,
    )
    way.stage.do(lambda session: session.add(step))


@pytest.mark.parametrize("path", [["Thay đổi hạn nộp"], ["Chốt tự chấm"], [UNIT, "Gia hạn nộp"]])
async def test_each_change_of_a_deadline_warns_if_it_misses_the_conference(stage, path):
    head, way = await stage.head(), PeriodDriver(stage)
    plan_conference(way, november(30, 14) + timedelta(days=21))
    await stage.settle()
    for typed, warns in (("22/12", True), ("24/11", False)):
        await from_board(head, *path)
        await head.send(typed)
        assert ("14:00 ngày 21/12/2026" in head.card) is warns


async def test_proposed_times_to_explain_and_to_object_end_before_the_conference(stage):
    head, way = await stage.head(), PeriodDriver(stage)
    plan_conference(way, november(10, 14))
    way.submit_all()
    way.close()
    way.appraise_all(tell_but=(find_place(way),))
    await stage.settle()
    await presses(head, f"appraisal.tell:{way.sheet_of(UNIT)}")
    await from_board(head, "Bảng tổng hợp điểm", "Mở bảng điểm", "📂")
    assert read_sheet(way).explain_until < stage.period().review_due_at < november(10, 14)


@pytest.mark.in_ci
def test_the_same_limit_set_twice_is_set_once(flat):
    way = start_scoring(flat)
    for _ in range(2):
        as_head(way, set_timer, way.period_id, Timer.SHEETS, november(25, 10))
        assert len(flat.rows(Audit, verb="set-timer")) == 1
    assert flat.period().late_until == november(25, 10)


@pytest.mark.in_ci
def test_a_limit_that_affects_no_unit_is_logged_once(flat):
    way = start_scoring(flat)
    way.submit_all()

    for _ in range(2):
        as_head(way, set_timer, way.period_id, Timer.SHEETS, november(20, 17, 0))

    assert [entry.new["units"] for entry in flat.rows(Audit, verb="set-timer")] == [[]]
