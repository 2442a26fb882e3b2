"""The calendar reminds of its conferences, also where nobody invites or scores in the bot."""

from datetime import date, timedelta

import pytest

from models.autopilot.tables import CalendarNotice
from models.criteria.tables import CriteriaSet, SetState
from models.meetings.actions.meeting import call_meeting, cancel_meeting, create_draft
from models.meetings.tables import MeetingKind
from models.people.tables import OfficeTerm, ScoringScope
from models.scoring.actions.period import open_period
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import Letter
from models.year.rules.steps import YearStep, make_moment_at_hour
from tests.autopilot.calendar_helpers import change_cluster, run_on, set_conference
from tests.autopilot.years_helpers import create_cluster, enter_conference, set_clock
from tests.journeys.installation_helpers import install
from tests.year.calendar_helpers import Year
from tests.year.following import jump_to, live_until


async def list_reminded_days(stage, phone):
    """Return the days of January on which somebody is reminded."""
    await live_until(stage, 2027, 1, 20)
    letters = stage.rows(Letter, kind="remind", chat_id=phone.user_id)
    return [get_local_date(x.sent_at).day for x in letters if x.sent_at and x.sent_at.year == 2027]


async def test_opening_the_scoring_leaves_the_conferences_reminders(stage):
    member = await stage.joins("Bảo hiểm")
    set_conference(stage)
    stage.open_period()

    assert await list_reminded_days(stage, member) == [6, 12]


async def test_a_day_that_nobody_chose_is_called_expected(stage):
    member = await stage.joins("Bảo hiểm")
    await live_until(stage, 2027, 1, 8)

    assert "Dự kiến: thứ Sáu 15/01" in member.text
    assert await list_reminded_days(stage, member) == [8, 14]


async def test_a_conference_that_was_called_off_is_not_reminded(stage):
    member = await stage.joins("Bảo hiểm")
    set_conference(stage)

    def call_and_cancel(session, head):
        now = stage.clock()
        at = make_moment_at_hour(date(2027, 1, 13))
        meeting_id = create_draft(session, head, 1, MeetingKind.YEAR_END, "Tổng kết", at, now)
        call_meeting(session, head, meeting_id, now)
        cancel_meeting(session, head, meeting_id, "Chờ hướng dẫn của tỉnh", now)

    Year(stage).does(call_and_cancel)

    assert await list_reminded_days(stage, member) == []


async def test_the_head_stops_the_calendar(stage):
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    set_conference(stage)
    await head.tap_data("calendar.show:1:2026")
    await head.tap("Việc bot tự làm")
    await head.tap("Thôi nhắc theo lịch năm")
    await run_on(stage, 2026, 12, 7)

    assert stage.rows(CalendarNotice) == []
    assert await list_reminded_days(stage, member) == []


async def test_a_cluster_without_scoring_keeps_its_conference_and_hears_of_no_sheet(stage):
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    change_cluster(stage, features="")
    await run_on(stage, 2026, 11, 9)
    await head.tap("Không chấm điểm")
    set_conference(stage)
    for day in (7, 14):
        await run_on(stage, 2026, 12, day)

    for route in ("home.show", "calendar.show:1:2026"):
        await head.tap_data(route)
        assert "tự chấm" not in head.card.lower()
    assert await list_reminded_days(stage, member) == [6, 12]
    assert [text for text in member.texts if "tự chấm" in text.lower()] == []
    assert stage.rows(Period) == []


@pytest.mark.parametrize(
    ("scope", "periods"), [(ScoringScope.ALL, 1), (ScoringScope.NOT_MID_YEAR, 0)]
)
async def test_a_cluster_can_do_without_scoring_at_mid_year(stage, scope, periods):
    await stage.head()
    Year(stage).moves(YearStep.MID_REPORT, compute_day_end(date(2027, 6, 16)))
    change_cluster(stage, scoring_scope=scope)
    for day in (1, 2):
        await run_on(stage, 2027, 6, day)

    assert len(stage.rows(Period)) == periods


@pytest.mark.parametrize(
    ("beginning", "day", "year"),
    [
        ("calendar-2026-review", date(2027, 1, 22), 2026),
        ("calendar-2027-start", date(2027, 12, 10), 2027),
    ],
    ids=["january", "december"],
)
async def test_at_set_up_the_year_is_the_one_that_was_chosen(
    beginning, day, year, empty_url, tmp_path, monkeypatch
):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        set_clock(stage, date(2027, 1, 4), 9)
        pc = await create_cluster(stage, beginning=beginning)
        await enter_conference(pc, day)

        assert f"· {year}" in pc.text
        assert [table.year for table in stage.rows(CriteriaSet, state=SetState.ADOPTED)] == [year]
        assert {term.to_on for term in stage.rows(OfficeTerm)} == {date(year, 12, 31)}


async def test_a_cluster_that_starts_late_has_no_past_mid_year_conference(stage):
    member = await stage.joins("Bảo hiểm")
    set_conference(stage)
    await member.tap_data("calendar.show:1:2026")

    assert "Hội nghị tổng kết" in member.card
    assert "Hội nghị sơ kết" not in member.card


async def test_the_head_closes_the_scoring_no_later_than_the_appraisal_ends(stage):
    jump_to(stage, 2026, 12, 31)
    set_conference(stage, date(2027, 1, 7))
    year = Year(stage, 2026)
    due_at = year.state(YearStep.YEAR_REPORT).at
    year.does(
        lambda s, head: open_period(s, head, 1, 2026, PeriodCode.YEAR_END, due_at, 0, stage.clock())
    )
    stage.clock.advance(due_at - stage.clock() + timedelta(minutes=1))

    assert [duty.due_at for duty in year.rung_for("close")] == [year.state(YearStep.APPRAISAL).at]


async def test_the_next_year_inherits_the_day_to_which_a_january_conference_was_moved(stage):
    set_conference(stage)
    await run_on(stage, 2027, 1, 4)
    set_conference(stage, date(2027, 1, 20))
    await run_on(stage, 2027, 1, 28)

    assert get_local_date(Year(stage).state(YearStep.YEAR_REVIEW).at) == date(2028, 1, 20)
