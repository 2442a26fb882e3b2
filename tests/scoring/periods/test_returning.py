"""Talks about sheets that the head sends back, and about what is kept of every change."""

import pytest

from models.scoring.actions.period import return_sheet
from models.scoring.refusals import EnteredByProxy
from models.scoring.tables import Sheet, SheetState
from models.shared.audit import Audit
from models.shared.messaging_tables import Letter
from models.shared.refusals import DateInPast
from tests.scoring.period_changes.steps import WHY, november
from tests.scoring.periods.returning_helpers import returns, to_unit
from tests.scoring.sheets.sheet_helpers import at_item, go_to, sheet_of
from tests.scoring.sheets.submission_helpers import (
    SUBMIT,
    presses,
    state_of,
    submissions,
    submits,
    to_check,
)
from tests.scoring.short_table_helpers import start_appraisal, start_scoring
from tests.scoring.way import PeriodDriver


async def test_the_head_returns_a_sheet_with_a_reason_and_the_unit_submits_again(stage):
    head = await stage.head()
    phone = await submits(stage)
    await stage.later(days=15)
    await returns(head)

    assert "Đã trả lại" in head.card
    letter = phone.texts[-1] if "Lý do" in phone.texts[-1] else "".join(phone.texts)
    assert "Thiếu số liệu mục I.1.2" in letter
    assert "23:59 ngày 27/11/2026" in letter
    assert state_of(stage, phone) == SheetState.RETURNED

    await go_to(phone, 2)
    await phone.send("80/100")
    await to_check(phone)
    await phone.tap(SUBMIT)

    assert state_of(stage, phone) == SheetState.SUBMITTED
    assert [row.late_days for row in submissions(stage, phone)] == [0, 0]
    assert stage.rows(Sheet, id=sheet_of(phone))[0].returned_why == ""


async def test_the_head_is_offered_only_dates_that_will_hold(stage):
    head = await stage.head()
    phone = await submits(stage)
    await to_unit(head, "Cục Hải quan")
    await head.tap("Trả lại để bổ sung")
    await head.send("Thiếu số liệu mục I.1.2")
    dates = [label for label in head.buttons if "Trả lại, hạn" in label]

    assert len(dates) == 1, "the period's own deadline is further off than any other"
    assert "23/11" in dates[0]

    await head.tap(dates[0])

    assert "23:59 ngày 23/11/2026" in phone.texts[-1]


@pytest.mark.in_ci
async def test_a_return_needs_a_reason_and_is_refused_twice_and_by_others(stage):
    head = await stage.head()
    phone = await submits(stage)
    await to_unit(head, "Cục Hải quan")
    await head.tap("Trả lại để bổ sung")
    await head.send("sai")

    assert "Lý do còn thiếu hoặc quá ngắn" in head.card
    assert "Đơn vị cần sửa, bổ sung gì?" in head.card

    await head.send("x" * 1001)

    assert "tối đa 1000" in head.card

    await head.send("Thiếu số liệu")
    data = head.data("Trả lại, hạn")
    await presses(phone, data)

    assert "do Cụm trưởng" in phone.card

    await head.tap("Trả lại, hạn")
    await presses(head, data)

    assert "hiện chưa nộp" in head.card
    assert len(stage.rows(Letter, kind="returned")) == 1


async def test_each_change_is_kept_with_who_when_old_new_and_why(stage):
    head = await stage.head()
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await go_to(phone, 1)
    await phone.send("97")
    await phone.tap("Đúng, lưu")
    await to_check(phone)
    await phone.tap(SUBMIT)
    await returns(head)
    log = stage.rows(Audit, thing=f"sheet:{sheet_of(phone)}")
    changed = [row for row in log if row.verb == "answered"][1]
    returned = log[-1]

    assert [row.verb for row in log] == ["answered", "answered", "submitted", "returned"]
    assert all(row.person_id and row.at == stage.clock() for row in log)
    assert changed.part == "I.1.1"
    assert changed.old["answer"]["actual"].startswith("95")
    assert changed.new["answer"]["actual"].startswith("97")
    assert returned.why == "Thiếu số liệu mục I.1.2"
    assert returned.old["state"] == "submitted"
    assert returned.new["due_at"] == "2026-11-23T16:59:59+00:00", "the date that was told"


@pytest.mark.in_ci
def test_a_return_needs_a_deadline_that_lies_ahead(flat):
    way = start_appraisal(flat)
    with pytest.raises(DateInPast):
        way.do(way.head, return_sheet, WHY, flat.clock())

    way.do(way.head, return_sheet, WHY, november(30, 17))
    assert (way.sheet.state, way.sheet.due_at) == (SheetState.RETURNED, november(30, 17))


@pytest.mark.in_ci
def test_a_sheet_entered_on_a_units_behalf_is_not_returned(flat):
    way = start_scoring(flat)
    way.enter(I=90)

    with pytest.raises(EnteredByProxy):
        way.do(way.head, return_sheet, WHY, november(30, 17))


@pytest.mark.by_page_too
async def test_the_main_button_leads_through_the_correction_of_a_returned_sheet(stage):
    head, unit, way = await stage.head(), await stage.joins("Cục Hải quan"), PeriodDriver(stage)
    way.submit_all()
    await stage.later(minutes=1)
    await unit.send("/start")
    assert unit.card.startswith("Bảng tự chấm điểm Tổng kết năm 2026")

    await returns(head)
    await unit.send("/start")
    assert unit.buttons[0].endswith("Sửa bảng")

    await unit.tap("Sửa bảng")
    assert "Thiếu số liệu mục I.1.2" in unit.card
    assert unit.buttons[0].endswith("Sửa bảng")

    await unit.tap("Sửa bảng")
    await unit.tap("I.1.2")
    await unit.send("115")
    await unit.tap("100%")
    await unit.send("/tucham")

    assert unit.buttons[0].endswith("Kiểm tra và nộp")
