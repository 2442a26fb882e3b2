"""A unit asks for more time; the head grants or declines it."""

from datetime import timedelta

import pytest

from models.people.refusals import NotForYou
from models.scoring.actions.deadline_extension import ask_for_time, decline_time, grant_time
from models.scoring.actions.sheets import sheet as sheet_act
from models.scoring.actions.sheets import submission
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import (
    AnsweredAlready,
    NeedsNoTime,
    NoMoreTime,
    NotYourUnit,
    SheetsAwaited,
)
from models.scoring.tables import (
    SheetState,
)
from models.shared.audit import Audit
from models.shared.messaging_tables import Letter
from models.shared.refusals import DateInPast, ReasonNeeded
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
    was_told,
)
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.way import PeriodDriver


@pytest.mark.by_page_too
async def test_lateness_and_reminders_follow_the_time_granted_to_one_unit(either_stage):
    stage = either_stage
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    await stage.later(days=16)
    await presses(unit, f"sheet.show:{way.sheet_of(UNIT)}")
    await unit.tap("Xin gia hạn")
    await unit.send("Chờ <b>số liệu</b>")
    await unit.tap("Gửi đề nghị")
    await head.tap("Trả lời xin gia hạn")
    await head.send("27/11 14:30")
    await head.tap("✅ Gia hạn")
    assert "hạn riêng 14:30 ngày 27/11/2026" in head.card
    assert was_told(unit, "Chờ <b>số liệu</b>")
    moved = [duty.unit_id for duty in list_duties(way) if duty.due_at == november(27, 14, 30)]
    assert moved == [read_sheet(way).unit_id]

    way.submit_all()
    assert (read_sheet(way).late_days, read_sheet(way, "Kho bạc").late_days) == (0, 2)


async def test_the_head_lets_one_unit_hand_in_after_self_scoring_is_closed(stage):
    head, way = await stage.head(), PeriodDriver(stage)
    as_head(way, end_timer, way.period_id, Timer.SHEETS)
    await stage.settle()
    await from_board(head, UNIT, "Gia hạn nộp", "10/11")
    await head.send(WHY)
    await head.tap("✅ Gia hạn")
    assert stage.rows(Audit, verb="granted-time")[0].why == WHY
    assert [duty.unit_id for duty in list_duties(way, "sheet:")] == [read_sheet(way).unit_id]
    with pytest.raises(SheetsAwaited):
        way.open()

    as_unit(way, sheet_act.record_answer, way.sheet_of(UNIT), "1", "95", None)
    as_unit(way, submission.submit_sheet, way.sheet_of(UNIT))
    assert (read_sheet(way).state, read_sheet(way).late_days) == (SheetState.SUBMITTED, 0)


@pytest.mark.in_ci
async def test_a_request_comes_once_from_the_unit_and_is_declined_once_by_the_head(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    before = read_sheet(way)
    with pytest.raises(NotYourUnit):
        as_head(way, ask_for_time, before.id, WHY)
    for _ in range(2):
        as_unit(way, ask_for_time, before.id, WHY)
        await stage.later(seconds=5)
    with pytest.raises(NotForYou):
        as_unit(way, decline_time, before.id)

    await from_board(head, UNIT, "Trả lời xin gia hạn", "Không gia hạn")
    assert len(stage.rows(Letter, kind="time-asked")) == 1
    assert was_told(unit, "Đơn vị không được gia hạn")
    assert read_sheet(way) == before
    with pytest.raises(AnsweredAlready):
        as_head(way, decline_time, before.id)


@pytest.mark.in_ci
async def test_a_grant_needs_the_head_a_reason_a_later_time_and_a_missing_sheet(stage):
    way = PeriodDriver(stage)
    way.submit_all(but=(find_place(way),))
    for person, unit, day, why, refusal in (
        (as_unit, UNIT, 27, WHY, NotForYou),
        (as_head, UNIT, 27, "", ReasonNeeded),
        (as_head, UNIT, 20, WHY, NoMoreTime),
        (as_head, UNIT, 8, WHY, DateInPast),
        (as_head, "Kho bạc", 27, WHY, NeedsNoTime),
    ):
        with pytest.raises(refusal):
            person(way, grant_time, way.sheet_of(unit), november(day, 17), why)
        assert read_sheet(way, unit).due_at is None

    for _ in range(2):
        as_head(way, grant_time, way.sheet_of(UNIT), november(27, 17), WHY)
    assert len(stage.rows(Audit, verb="granted-time")) == 1


async def test_the_head_is_never_offered_to_ask_herself(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    own = way.sheet_of("Cục Thuế")
    await stage.later(days=10)
    await unit.tap_data(f"sheet.show:{way.sheet_of(UNIT)}")
    await head.tap_data(f"sheet.show:{own}")
    assert "Xin gia hạn" in " ".join(unit.buttons)
    assert "Xin gia hạn" not in " ".join(head.buttons)

    await head.send("xin gia hạn")
    assert "Xin gia hạn" not in head.buttons

    await stage.later(days=30)
    for route in ("home.show", f"extension.ask:{own}"):
        await head.tap_data(route)
        assert "Xin gia hạn" not in " ".join((head.card, *head.buttons))
    assert "Gia hạn đến khi nào?" in head.card


@pytest.mark.in_ci
def test_more_time_takes_the_deduction_for_lateness_out_of_a_drafts_total(flat):
    way = PeriodDriver(flat)
    flat.clock.advance(timedelta(days=16))
    as_unit(way, sheet_act.record_answer, way.sheet_of(UNIT), "III.3.2", "0", None)
    assert read_sheet(way).points == 17, "two late days cost 1.5 points each"

    as_head(way, grant_time, way.sheet_of(UNIT), november(27, 17), WHY)
    assert read_sheet(way).points == 20
