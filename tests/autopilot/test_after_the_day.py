"""What home, the calendar and the invitation say once a conference's day has passed."""

from datetime import date

import pytest

from models.meetings.actions.meeting import change_meeting
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting
from models.reminders.queries import load_snapshots
from models.shared.duties import DutyKind
from models.year.actions.calendar import list_step_changes, move_step
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep, make_moment_at_hour
from models.year.tables import CalendarStep
from tests.autopilot.calendar_helpers import (
    call_conference,
    count_texts,
    note_as_held,
    run_on,
    set_conference,
    vote_on_table,
)
from tests.home.walking import draw, list_buttons
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year
from tests.year.following import find_main, jump_to, press_main

FRIDAY = date(2026, 12, 4)
HELD = "writeup.show:1:year_end:2026:1"


def list_routes(stage, phone, route="home.show"):
    return [button.to for button in list_buttons(draw(stage, phone, route))]


@pytest.mark.parametrize(
    ("plan", "held"), [(call_conference, HELD), (set_conference, "writeup.show:1:year_end:2026:0")]
)
async def test_home_asks_whether_it_was_held_before_it_asks_for_a_successor(stage, plan, held):
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    plan(stage, FRIDAY)
    jump_to(stage, 2026, 12, 4)
    assert find_main(stage, head) != held

    jump_to(stage, 2026, 12, 7)
    assert find_main(stage, head) == held
    assert held not in list_routes(stage, member)

    await head.send("/start")
    assert "Chưa họp, chọn ngày mới" in head.buttons
    await note_as_held(head)
    assert Year(stage, 2026).state(YearStep.YEAR_REVIEW).done
    assert find_main(stage, head) == "handover.show:1:2026"


async def test_a_meeting_without_word_offers_both_answers_and_is_not_said_to_have_begun(stage):
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    call_conference(stage, FRIDAY)
    await stage.later(minutes=1)
    await run_on(stage, 2026, 12, 7)
    await stage.later(minutes=1)
    assert count_texts(member, "Giấy mời này đã hết hạn trả lời") == 1

    await head.tap_data("meeting.show:1")
    await head.tap("Chưa họp")
    await head.send("24/12 8:00")
    await press_main(head)
    assert stage.rows(Meeting)[0].starts_at == make_moment_at_hour(date(2026, 12, 24))
    assert HELD not in list_routes(stage, head, "meeting.show:1")

    jump_to(stage, 2026, 12, 25)
    await head.tap_data("meeting.show:1")
    await note_as_held(head)
    assert stage.rows(Meeting)[0].is_held_on_paper
    assert HELD not in list_routes(stage, head, "meeting.show:1")


@pytest.mark.parametrize(("missing", "status"), [((), "Xong"), ((3,), "Quá hạn")])
async def test_self_scoring_is_overdue_only_while_a_sheet_is_missing(either_stage, missing, status):
    stage = either_stage
    head = await stage.head()
    set_conference(stage)
    PeriodDriver(stage).submit_all(but=missing)
    jump_to(stage, 2027, 1, 5)

    assert status in draw(stage, head, "calendar.step:1:2026:year_report").text


@pytest.mark.parametrize(("is_appraised", "status"), [(True, "Xong"), (False, "Không cần nữa")])
async def test_the_appraisal_is_done_only_if_somebody_appraised(stage, is_appraised, status):
    head = await stage.head()
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    if is_appraised:
        period.appraise_all()
    period.open()

    assert status in draw(stage, head, "calendar.step:1:2026:appraisal").text


async def test_what_a_late_vote_leaves_undone_stops_leading_home_and_can_still_be_done(stage):
    head = await stage.head()
    set_conference(stage)
    period = PeriodDriver(stage)
    for advance in (period.submit_all, period.close, period.appraise_all, period.open):
        advance()
    jump_to(stage, 2027, 2, 22)
    period.agree()
    vote_on_table(stage)
    next_vote = find_main(stage, head)
    assert next_vote.startswith("decide.")

    jump_to(stage, 2027, 3, 9)
    assert find_main(stage, head) == "dossier.show:1:2026"
    await stage.later(minutes=1)  # the news of the vote comes first
    await head.send("/vote")
    assert any(head.data(label).endswith(next_vote) for label in head.buttons)

    jump_to(stage, 2027, 4, 12)
    assert find_main(stage, head) == "handover.show:1:2026"
    assert "dossier.show:1:2026" in list_routes(stage, head)


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_postponement_does_not_make_the_appraisal_overdue_again(stage, is_closed):
    head = await stage.head()
    set_conference(stage, FRIDAY)
    call_conference(stage, FRIDAY)
    period = PeriodDriver(stage)
    period.submit_all()
    if is_closed:
        period.close()
    appraisal = "calendar.step:1:2026:appraisal"
    jump_to(stage, 2026, 12, 3)
    assert "Quá hạn" in draw(stage, head, appraisal).text

    jump_to(stage, 2026, 12, 7)
    start = {MeetingField.STARTS: make_moment_at_hour(date(2026, 12, 24))}
    version = stage.rows(Meeting)[0].version
    Year(stage).does(lambda s, me: change_meeting(s, me, 1, start, version, stage.clock()))

    for route in (appraisal, "home.show", "reminders.mine"):
        lines = draw(stage, head, route).text.lower().splitlines()
        # Her unit's own report is still owed.
        assert [line for line in lines if "quá hạn" in line and "báo cáo" not in line] == []


def move_alone(stage, step, day):
    def move(session, head):
        now = stage.clock()
        calendar = load_year_calendar(session, 1, 2026, now)
        shown = list_step_changes(calendar, step, make_moment_at_hour(day), now, along=False)
        move_step(session, head, 1, 2026, step, make_moment_at_hour(day), shown, now)

    Year(stage).does(move)


@pytest.mark.parametrize(
    ("old", "new", "is_overdue"),
    [
        (FRIDAY, date(2026, 12, 18), False),
        (date(2026, 12, 24), date(2026, 12, 18), True),
        (None, date(2026, 12, 18), True),
        (None, date(2027, 1, 20), True),
    ],
)
async def test_only_a_postponement_excuses_a_late_appraisal(stage, old, new, is_overdue):
    await stage.head()
    if old:
        move_alone(stage, YearStep.YEAR_REVIEW, old)
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    move_alone(stage, YearStep.APPRAISAL, date(2026, 11, 27))
    jump_to(stage, 2026, 11, 30)
    move_alone(stage, YearStep.YEAR_REVIEW, new)

    now = stage.clock()
    duties = stage.do(lambda session: load_snapshots(session, [1], now)[1].duties)
    appraisals = [duty for duty in duties if duty.kind is DutyKind.APPRAISAL]
    assert {duty.is_overdue(now) for duty in appraisals} == {is_overdue}


async def test_new_deadlines_note_a_postponement_and_keep_it(either_stage):
    stage = either_stage
    await stage.head()
    set_conference(stage, FRIDAY)
    assert stage.rows(CalendarStep, code="year_review")[0].postponed_at is None

    put_off_at = stage.clock()
    set_conference(stage, date(2026, 12, 24))
    jump_to(stage, 2026, 11, 16)
    set_conference(stage, date(2026, 12, 18))
    assert stage.rows(CalendarStep, code="year_review")[0].postponed_at == put_off_at
