"""A conference is ahead, past without word, held or not needed, and the clock holds none."""

from datetime import UTC, date, datetime, timedelta

import pytest
from alembic import command

from bot.database import make_alembic_config
from models.dossier.queries.cluster_report import load_cluster_report
from models.meetings.actions.meeting import cancel_meeting
from models.meetings.actions.paper_conference import mark_conference_held
from models.meetings.actions.rollcall import end_meeting, open_roll
from models.meetings.actions.start_now import mark_all_units_present
from models.meetings.refusals import MeetingStarted, MeetingTimePassed
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting
from models.scoring.tables import PeriodCode
from models.voting.rules.motion import VotingForm
from models.year.queries.calendar import load_year_calendar
from models.year.queries.conferences import ConferenceStatus
from models.year.queries.half_years import HalfYear
from models.year.rules.steps import YearStep, make_moment_at_hour
from models.year.tables import CalendarStep
from tests.autopilot.calendar_helpers import (
    call_conference,
    count_letters,
    count_texts,
    note_as_held,
    run_on,
    set_conference,
)
from tests.meetings.meetings import STARTS, Gathering
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year
from tests.year.following import jump_to, press_main

IN_MARCH = make_moment_at_hour(date(2027, 3, 3))


def read_status(stage, step=YearStep.YEAR_REVIEW, year=2026):
    now = stage.clock()
    return stage.do(
        lambda session: load_year_calendar(session, 1, year, now).find_status(step, now)
    )


def give_word(meeting, *, is_held=True):
    review = HalfYear(1, 2026, PeriodCode.YEAR_END)
    meeting.by(
        lambda session, me, now: mark_conference_held(session, me, review, now, is_held=is_held)
    )


def test_a_conference_without_word_can_be_moved_and_cancelled_after_its_day(flat):
    meeting = Gathering(flat)
    jump_to(flat, 2026, 12, 15)
    assert read_status(flat) is ConferenceStatus.AHEAD

    jump_to(flat, 2026, 12, 16)
    assert read_status(flat) is ConferenceStatus.PAST
    with pytest.raises(MeetingTimePassed):
        meeting.change({MeetingField.PLACE: "Hội trường B"})

    meeting.change({MeetingField.STARTS: IN_MARCH})
    assert read_status(flat) is ConferenceStatus.AHEAD

    jump_to(flat, 2027, 3, 4)
    meeting.by(cancel_meeting, meeting.id, "Không họp nữa")
    assert read_status(flat) is ConferenceStatus.NOT_NEEDED


def open_vote(meeting):
    meeting.by(mark_all_units_present, meeting.id)
    votes = SessionDriver(meeting.stage, meeting_id=meeting.id)
    votes.open(votes.add(form=VotingForm.OPEN))


@pytest.mark.parametrize(
    "hold",
    [give_word, open_vote, lambda x: x.by(end_meeting, x.id)],
    ids=["word", "vote", "closing"],
)
def test_a_conference_that_was_held_stays(flat, hold):
    meeting = Gathering(flat)
    flat.clock.set(STARTS)
    hold(meeting)
    jump_to(flat, 2026, 12, 16)

    assert read_status(flat) is ConferenceStatus.HELD
    with pytest.raises(MeetingStarted):
        meeting.change({MeetingField.STARTS: IN_MARCH})
    with pytest.raises(MeetingStarted):
        meeting.by(cancel_meeting, meeting.id, "Không họp nữa")

    give_word(meeting, is_held=False)
    assert (read_status(flat) is ConferenceStatus.PAST) is (hold is give_word)


def test_the_clusters_report_calls_no_conference_held_without_word(flat):
    meeting = Gathering(flat)
    review = HalfYear(1, 2026, PeriodCode.YEAR_END)
    jump_to(flat, 2026, 12, 16)
    assert meeting.by(load_cluster_report, review).meetings == ()

    give_word(meeting)
    assert [held.starts_at for held in meeting.by(load_cluster_report, review).meetings] == [STARTS]


def test_a_roll_call_before_a_postponement_holds_nothing(flat):
    meeting = Gathering(flat)
    flat.clock.set(STARTS - timedelta(minutes=30))
    meeting.by(open_roll, meeting.id, None)
    meeting.change({MeetingField.STARTS: IN_MARCH})
    jump_to(flat, 2027, 3, 4)

    assert read_status(flat) is ConferenceStatus.PAST


@pytest.mark.parametrize(
    ("hours", "status"), [(13, ConferenceStatus.HELD), (11, ConferenceStatus.PAST)]
)
def test_a_meeting_that_counted_as_held_stays_so_at_the_upgrade(either_stage, hours, status):
    stage = either_stage
    meeting = Gathering(stage)
    began = datetime.now(UTC) - timedelta(hours=hours)  # migrations read the system's clock
    stage.do(lambda s: s.get_one(Meeting, meeting.id).sqlmodel_update({"starts_at": began}))
    config = make_alembic_config(stage.url)
    command.downgrade(config, "0093")

    command.upgrade(config, "head")

    later = began + timedelta(days=2)
    calendar = stage.do(lambda session: load_year_calendar(session, 1, 2026, later))
    assert calendar.find_status(YearStep.YEAR_REVIEW, later) is status


@pytest.mark.parametrize("plan", [call_conference, set_conference])
async def test_an_order_after_the_day_moves_that_years_conference(stage, plan):
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    plan(stage, date(2027, 1, 13))
    await run_on(stage, 2027, 1, 18)
    assert count_letters(head, "Hội nghị tổng kết năm 2026 đã họp chưa?") == 1

    await head.send("dời hội nghị tổng kết sang 8h ngày 3/3")
    await press_main(head)
    await stage.later(minutes=1)

    assert Year(stage, 2026).state(YearStep.YEAR_REVIEW).at == IN_MARCH
    assert [row.code for row in stage.rows(CalendarStep, year=2027) if row.by] == []
    news = "thay đổi" if plan is call_conference else "đã dời sang"
    assert sum(news in text.lower() and "03/03" in text for text in member.texts) == 1


@pytest.mark.before_release
@pytest.mark.parametrize("day", ["3/3", "20/4"])
async def test_an_order_to_move_a_held_conference_proposes_no_later_year(stage, day):
    head = await stage.head()
    call_conference(stage, date(2027, 1, 13))
    await run_on(stage, 2027, 1, 18)
    await note_as_held(head)

    await head.send(f"dời hội nghị tổng kết sang 8h ngày {day}")

    assert count_texts(head, "Tổng kết năm 2027") == 0
    assert "⚠️" in head.text


@pytest.mark.before_release
async def test_the_question_leads_to_a_new_time_and_the_units_hear_of_a_late_cancelling(stage):
    head = await stage.head()
    member = await stage.joins("Bảo hiểm")
    call_conference(stage, date(2026, 12, 4))
    await run_on(stage, 2026, 12, 7)
    await head.tap("Chưa họp")
    await head.send("24/12 8:00")
    await press_main(head)
    assert stage.rows(Meeting)[0].starts_at == make_moment_at_hour(date(2026, 12, 24))

    await run_on(stage, 2026, 12, 25)
    await head.send("hủy hội nghị tổng kết")
    await head.tap("Hủy cuộc họp")
    await head.send("trùng lịch họp của tỉnh")
    await head.tap("Hủy cuộc họp")
    await stage.later(minutes=1)

    assert "trùng lịch họp của tỉnh" in member.texts[-1]


def test_only_a_launch_with_a_date_is_reminded_and_it_lapses(flat):
    year = Year(flat)
    jump_to(flat, 2027, 2, 15)
    assert read_status(flat, YearStep.SIGNING, 2027) is ConferenceStatus.NOT_NEEDED

    year.moves(YearStep.SIGNING, make_moment_at_hour(date(2027, 2, 26)))
    assert sum(duty.is_expected for duty in year.rung_for("signing")) == 8

    jump_to(flat, 2027, 3, 1)
    now = flat.clock()
    assert read_status(flat, YearStep.SIGNING, 2027) is ConferenceStatus.PAST
    assert year.rung_for("signing") == []
    assert (
        flat.do(lambda session: load_year_calendar(session, 1, 2027, now).list_overdue(now)) == ()
    )


@pytest.mark.before_release
async def test_a_postponement_without_a_day_has_the_button_that_its_reply_names(stage):
    head = await stage.head()
    call_conference(stage, date(2027, 1, 13))
    await stage.later(minutes=1)

    await head.send("hoãn hội nghị tổng kết, ngày họp báo sau")
    assert "“Sửa, hoãn, hủy cuộc họp”" in head.text

    await head.tap("Sửa, hoãn, hủy cuộc họp")
    assert "Hủy cuộc họp" in head.buttons
