"""A review ends with its conference's day, also if that is held on paper."""

from datetime import date

import pytest

from models.autopilot.tables import CalendarNotice
from models.meetings.actions.paper_conference import mark_conference_held
from models.meetings.actions.rollcall import open_roll
from models.people.tables import Office, OfficeTerm
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.refusals import StaleCard
from models.year.queries.half_years import HalfYear
from models.year.rules.steps import YearStep
from tests.autopilot.calendar_helpers import (
    call_conference,
    count_letters,
    count_texts,
    note_as_held,
    run_on,
    set_conference,
)
from tests.home.walking import draw
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year
from tests.year.following import find_main, jump_to, press_main

FRIDAY = date(2026, 12, 4)
QUESTION = "Hội nghị tổng kết năm 2026 đã họp chưa?"


async def test_the_head_says_that_it_was_held_and_records_her_successor(either_stage):
    stage = either_stage
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    set_conference(stage, FRIDAY)
    await run_on(stage, 2026, 12, 4)
    assert count_texts(head, QUESTION) == 0

    await run_on(stage, 2026, 12, 7)
    await run_on(stage, 2026, 12, 8)
    assert (count_letters(head, QUESTION), count_texts(member, QUESTION)) == (1, 0)

    await note_as_held(head)
    await head.send("/start")
    await press_main(head)
    await head.tap("Kho bạc")
    await head.tap("Ghi nhận")

    assert Year(stage, 2026).state(YearStep.YEAR_REVIEW).done
    terms = stage.rows(OfficeTerm, cluster_id=1, office=Office.HEAD)
    assert terms[-1].from_on == date(2027, 1, 1)


async def test_after_her_yes_home_leads_to_the_dossier_and_not_to_the_conference(stage):
    head = await stage.head()
    set_conference(stage, FRIDAY)
    period = PeriodDriver(stage)
    for advance in (period.submit_all, period.close, period.appraise_all, period.open):
        advance()
    await run_on(stage, 2026, 12, 7)
    period.agree()
    await note_as_held(head)

    assert find_main(stage, head) == "dossier.show:1:2026"


async def test_a_wrong_yes_is_taken_back_in_the_calendar(stage):
    head = await stage.head()
    set_conference(stage, FRIDAY)
    await run_on(stage, 2026, 12, 7)
    await note_as_held(head)
    await head.tap_data("calendar.step:1:2026:year_review")
    await head.tap("Báo chưa hoàn thành")

    assert not Year(stage, 2026).state(YearStep.YEAR_REVIEW).done


async def test_a_conference_that_was_put_off_is_reminded_and_asked_about_again(stage):
    head = await stage.head()
    year = Year(stage, 2026)
    set_conference(stage, FRIDAY)
    await run_on(stage, 2026, 12, 7)
    await head.tap("Chưa họp")
    await head.send("24/12")
    await head.tap(head.buttons[0])

    assert len(year.rung_for("year_review")) == 8 + 1  # the units attend, and the head invites
    review = HalfYear(1, 2026, PeriodCode.YEAR_END)
    with pytest.raises(StaleCard):
        year.does(lambda s, me: mark_conference_held(s, me, review, stage.clock(), is_held=True))

    await run_on(stage, 2026, 12, 25)
    assert count_letters(head, "ngày họp là thứ Năm 24/12") == 1


async def test_after_a_roll_call_home_offers_the_write_up_and_nothing_rings(stage):
    head = await stage.head()
    call_conference(stage, FRIDAY)
    jump_to(stage, 2026, 12, 4)
    Year(stage).does(lambda session, me: open_roll(session, me, 1, None, stage.clock()))
    await run_on(stage, 2026, 12, 7)

    assert count_texts(head, QUESTION) == 0
    assert find_main(stage, head) == "writeup.show:1:year_end:2026:1"


async def test_silence_stops_the_reminders_and_she_can_still_finish(stage):
    head = await stage.head()
    year = Year(stage, 2026)
    set_conference(stage, FRIDAY)
    period = PeriodDriver(stage)
    period.submit_all(but=(3,))
    jump_to(stage, 2026, 12, 4)
    assert len(year.rung_for("close")) == 1

    jump_to(stage, 2026, 12, 7)
    assert year.rung_for("close") == []

    jump_to(stage, 2027, 2, 22)
    await head.send("/start")
    assert "quá hạn" not in head.card.lower()

    period.close()
    assert {duty.kind for duty in year.rung_for(period.period_id)} == {"appraisal"}
    assert stage.rows(Period)[0].stage is Stage.APPRAISAL


async def test_nobody_is_asked_about_a_conference_before_their_time(stage):
    jump_to(stage, 2027, 7, 12)
    await stage.head()
    await run_on(stage, 2027, 7, 14)

    assert [row.key for row in stage.rows(CalendarNotice) if "outcome" in row.key] == []


@pytest.mark.parametrize("is_closed", [False, True])
async def test_an_ended_review_is_not_overdue_and_leads_nobodys_home(stage, is_closed):
    people = [await stage.head(), await stage.joins("Bảo hiểm")]
    set_conference(stage, FRIDAY)
    period = PeriodDriver(stage)
    period.submit_all(but=range(2, 8))
    jump_to(stage, 2026, 12, 4)
    if is_closed:
        period.close()
    jump_to(stage, 2026, 12, 28)

    assert [find_main(stage, x) for x in people] == ["handover.show:1:2026", "calendar.show:1"]
    for person in people:
        for route in ("home.show", "reminders.mine"):
            assert "quá hạn" not in draw(stage, person, route).text.lower()
