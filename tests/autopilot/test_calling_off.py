"""A conference that has only a date can be cancelled until it is held, and dated again."""

from datetime import date, timedelta

import pytest

from models.scoring.tables import PeriodCode
from models.shared.messaging_tables import Letter
from models.year.queries.review_deadlines import load_schedule
from models.year.refusals import NoConferenceToCancel, StepHasMeeting, StepMovedMeanwhile
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import YearStep, make_moment_at_hour
from tests.autopilot.calendar_helpers import (
    call_conference,
    call_off,
    count_texts,
    run_on,
    set_conference,
)
from tests.home.walking import draw
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year
from tests.year.following import jump_to, press_main
from tests.zalo.zalo_chat_helpers import join_without_page, notified

FRIDAY = date(2026, 12, 4)
REVIEW = YearStep.YEAR_REVIEW
NEWS = "Hủy lịch: Hội nghị tổng kết năm 2026"


@pytest.mark.by_page_too
async def test_the_units_are_told_and_no_screen_keeps_the_date(stage):
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    set_conference(stage, FRIDAY)
    await stage.later(minutes=1)

    await head.send("hoãn hội nghị tổng kết, ngày họp báo sau")
    await head.tap("Hoãn chưa có ngày, hoặc hủy")
    await head.tap("Hoãn hoặc hủy lịch họp")
    await stage.later(minutes=1)

    assert count_texts(member, NEWS) == 1
    for person in (head, member):
        for route in ("home.show", "calendar.show:1:2026"):
            assert "04/12" not in draw(stage, person, route).text
    await member.send("hội nghị tổng kết ngày nào")
    assert "chưa có ngày" in member.text


@pytest.mark.parametrize("order", ["hủy hội nghị tổng kết", "hoãn họp", "cancel the conference"])
async def test_an_order_in_zalo_is_read_back_first(stage, order):
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    set_conference(stage, FRIDAY)
    await notified(stage)

    assert "04/12/2026" in await head.send(order)
    assert not Year(stage, 2026).state(REVIEW).is_called_off

    await head.send("chốt")
    await notified(stage)
    assert NEWS in member.last


async def test_the_question_for_a_date_in_zalo_offers_to_postpone_without_one(stage):
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    set_conference(stage, FRIDAY)
    await notified(stage)
    assert "chưa có ngày" not in await member.send("thế bao giờ họp?")

    assert "A. Hoãn chưa có ngày" in await head.send("hoãn hội nghị tổng kết")
    question = await head.send("A")
    assert "CHỐT để hoãn hoặc hủy" in question
    assert "A. Đổi ngày" in question
    assert "A. 📅 Chọn ngày hội nghị" in await head.send("chốt")

    await notified(stage)
    assert "tổng kết năm 2026 chưa có ngày" in await member.send("thế bao giờ họp?")


async def test_after_its_day_it_revives_nothing_and_a_new_date_keeps_the_year(stage):
    head = await stage.head()
    year = Year(stage, 2026)
    set_conference(stage)
    PeriodDriver(stage).submit_all(but=(3,))
    jump_to(stage, 2027, 1, 14)
    call_off(year)
    await run_on(stage, 2027, 1, 18)

    assert count_texts(head, "đã họp chưa") == 0
    assert "quá hạn" not in draw(stage, head, "home.show").text.lower()

    await head.send("dời hội nghị tổng kết sang 8h ngày 3/3")
    await press_main(head)
    state = year.state(REVIEW)
    assert (state.at, state.is_called_off) == (make_moment_at_hour(date(2027, 3, 3)), False)


@pytest.mark.parametrize(
    ("step", "day"),
    [(YearStep.SIGNING, date(2027, 2, 26)), (YearStep.MID_REVIEW, date(2027, 7, 20))],
)
async def test_reminders_stop_and_resume_even_with_the_same_date(stage, step, day):
    await stage.joins("Bảo hiểm")
    year = Year(stage)
    jump_to(stage, day.year, day.month, 15)
    year.moves(step, make_moment_at_hour(day))

    for _ in range(2):
        call_off(year, step)
        stage.clock.advance(timedelta(minutes=1))
    assert year.rung_for(step) == []
    assert len(stage.rows(Letter, kind="conference-cancelled")) == 1

    year.moves(step, make_moment_at_hour(day))
    assert sum(duty.is_expected for duty in year.rung_for(step)) == 8
    assert len(stage.rows(Letter, kind="plan-moved")) == 2


def test_an_expected_date_can_be_cancelled(either_stage):
    year = Year(either_stage, 2026)
    jump_to(either_stage, 2027, 1, 5)
    assert len(year.rung_for(REVIEW)) == 8

    call_off(year)
    assert year.rung_for(REVIEW) == []


def test_announced_deadlines_and_late_days_stay(flat):
    def read_limits():
        schedule = flat.do(lambda session: load_schedule(session, 1, 2026, PeriodCode.YEAR_END))
        due_at = schedule.get_planned(Milestone.SCORING, flat.clock())
        return due_at.date(), schedule.fit_grace_days(due_at, 5)

    year = Year(flat, 2026)
    set_conference(flat)
    call_off(year)
    assert read_limits() == (date(2026, 12, 21), 2)

    set_conference(flat)
    assert not year.state(REVIEW).is_called_off


async def test_a_conference_that_is_moved_called_or_held_is_refused(stage):
    head = await stage.head()
    year = Year(stage, 2026)
    set_conference(stage)
    with pytest.raises(StepMovedMeanwhile):
        call_off(year, shown_at=make_moment_at_hour(FRIDAY))

    call_conference(stage, FRIDAY)
    with pytest.raises(StepHasMeeting):
        call_off(year)

    await head.tap_data("autopilot.held:1:2026:SK6:1")
    with pytest.raises(NoConferenceToCancel):
        call_off(year, YearStep.MID_REVIEW)
