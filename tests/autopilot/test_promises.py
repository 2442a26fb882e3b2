"""What the calendar says of a coming review is what it then does."""

from datetime import date

from models.people.tables import OpeningMode
from tests.autopilot.calendar_helpers import change_cluster, count_texts, run_on, set_conference
from tests.year.calendar_helpers import Year
from tests.year.following import jump_to
from tests.year.next_year_helpers import finish_year


async def test_after_the_dossier_an_undated_conference_is_neither_asked_for_nor_reminded(stage):
    head = await stage.head()
    finish_year(stage, elected=None)
    await run_on(stage, 2027, 1, 4)

    assert count_texts(head, "chưa có ngày") == 0
    assert Year(stage, 2026).rung_for("year_review") == []


async def test_a_yes_that_comes_too_late_for_the_opening_leads_to_opening_by_hand(stage):
    head = await stage.head()
    set_conference(stage)
    change_cluster(stage, opening_mode=OpeningMode.UNDECIDED)
    await run_on(stage, 2026, 12, 7)
    await run_on(stage, 2026, 12, 21)
    await head.tap_data("autopilot.opening:1:1")

    assert "Tổng kết năm 2026" in head.card
    assert "period.due:1:2026" in head.data("Mở đợt")


async def test_a_question_about_one_conference_gets_its_own_date(stage):
    member = await stage.joins("Bảo hiểm")
    jump_to(stage, 2027, 5, 4)
    set_conference(stage, date(2027, 12, 10))
    await stage.later(seconds=5)

    await member.send("khi nào họp sơ kết")
    assert "Hội nghị sơ kết năm 2027, thứ Sáu 09/07" in member.text

    await member.send("khi nào họp tổng kết")
    assert "Hội nghị tổng kết năm 2027, 08:00 thứ Sáu 10/12" in member.text
