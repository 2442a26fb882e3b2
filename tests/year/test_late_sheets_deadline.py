"""The head opens the scoring with a deadline that lies after the planned appraisal."""

from datetime import date

import pytest

from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep
from tests.autopilot.calendar_helpers import set_conference
from tests.year.following import jump_to
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def read_appraisal_line(person):
    calendar = await person.send("lịch năm")
    return next(line for line in calendar.splitlines() if ". Thẩm định bảng" in line)


@pytest.mark.parametrize(("deadline", "clashes"), [("23/11", False), ("26/11", True)])
async def test_the_appraisal_waits_for_the_sheets_or_she_is_warned(stage, deadline, clashes):
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    jump_to(stage, 2026, 11, 9)
    set_conference(stage, date(2026, 11, 27))
    await notified(stage)

    await head.send("mở đợt tự chấm điểm")
    await head.send(head.key("Tổng kết năm 2026"))
    check = await head.send(deadline)
    assert check.count("1. Hạn:") == 1
    assert ("không kịp làm các bước sau" in check) is clashes
    await head.send("mở")

    jump_to(stage, 2026, 11, 20)
    await notified(stage)
    assert "Quá hạn" not in await read_appraisal_line(member)
    now = stage.clock()
    calendar = stage.do(lambda session: load_year_calendar(session, 1, 2026, now))
    assert calendar.plan[YearStep.APPRAISAL] > stage.period().due_at
