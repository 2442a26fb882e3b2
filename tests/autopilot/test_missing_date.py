"""A review without a date is not forgotten. Its meeting is expected on 15 January 2027."""

from datetime import date, timedelta

import pytest

from handlers.toolkit.route import get_route_name
from models.shared.dates import get_local_date, is_working
from models.shared.messaging_tables import Letter
from models.voting.rules.motion import MotionKind, VotingForm
from models.year.actions.calendar import start_calendar
from tests.autopilot.calendar_helpers import run_on, set_conference
from tests.home.walking import draw, list_buttons
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year

pytestmark = pytest.mark.in_ci


async def live_through(stage, first, last):
    for offset in range((last - first).days + 1):
        day = first + timedelta(days=offset)
        if is_working(day) and day.isoweekday() in (1, 5):
            await run_on(stage, day.year, day.month, day.day)


def list_requests(stage):
    letters = stage.rows(Letter, kind="calendar-question")
    days = {get_local_date(x.made_at) for x in letters if x.params["question"] == "conference"}
    return [f"{day:%d/%m}" for day in sorted(days)]


async def test_from_the_second_request_on_the_head_is_asked_weekly_until_the_meeting(stage):
    await stage.head()

    await live_through(stage, date(2026, 11, 13), date(2027, 1, 25))

    assert list_requests(stage) == ["13/11", "11/12", "18/12", "25/12", "04/01", "11/01"]


async def test_the_requests_end_with_the_date(stage):
    await stage.head()
    await live_through(stage, date(2026, 12, 4), date(2026, 12, 18))

    set_conference(stage, date(2027, 1, 27))
    await live_through(stage, date(2026, 12, 21), date(2026, 12, 28))

    assert list_requests(stage) == ["04/12", "11/12", "18/12"]


def find_main_route(stage, phone):
    buttons = list_buttons(draw(stage, phone, "home.show"))
    [main] = [button.to for button in buttons if button.style == "primary"]
    return get_route_name(main)


async def test_meanwhile_the_date_comes_before_her_report_but_after_a_vote(stage):
    head = await stage.head()
    Year(stage, 2026).does(lambda session, _: start_calendar(session, 1, 2026, stage.clock()))
    await run_on(stage, 2026, 12, 10)
    assert find_main_route(stage, head) == "report.show"

    await run_on(stage, 2026, 12, 11)
    assert find_main_route(stage, head) == "schedule.day"

    sitting = SessionDriver(stage)
    sitting.open(sitting.add(MotionKind.DOCUMENT, VotingForm.OPEN))
    assert find_main_route(stage, head) == "ballot.show"
