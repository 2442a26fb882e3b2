"""What is counted from a conference moves or waits with it, and whoever knew its day is told."""

from datetime import date, time

import pytest

from models.announcements.tables import Announcement
from models.meetings.actions.meeting import cancel_meeting, change_meeting
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting
from models.shared.dates import convert_to_local, get_local_date
from models.shared.messaging_tables import Letter, LetterState
from models.year.actions.calendar import drop_preparatory_date
from models.year.rules.steps import YearStep, make_moment_at_hour
from tests.autopilot.calendar_helpers import (
    call_conference,
    call_off,
    count_texts,
    run_on,
    set_conference,
    vote_on_table,
)
from tests.bot.group_helpers import linked
from tests.home.walking import draw
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year
from tests.year.following import jump_to, press_main
from tests.zalo.platforms import Group
from tests.zalo.zalo_chat_helpers import start

FIRST, LATER = date(2026, 12, 16), date(2027, 1, 20)
DOSSIER_DAY = date(2027, 1, 29)
"""Seven working days after `LATER`."""
QUESTION = "Hội nghị tổng kết năm 2026 chưa có ngày mới"


def read_dossier_day(year):
    return get_local_date(year.state(YearStep.DOSSIER).at)


def lock_table(stage):
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.open()
    vote_on_table(stage)


@pytest.mark.parametrize("by_calendar", [False, True])
async def test_a_telegram_group_hears_of_each_change_once(stage, by_calendar):
    _, group = await linked(stage)
    year = Year(stage, 2026)

    async def list_news():
        known = len(group.posts)
        await stage.later(minutes=1)
        return [post.data["text"] for post in group.posts[known:]]

    set_conference(stage, FIRST)
    assert await list_news() == []

    for _ in range(2):
        if by_calendar:
            year.moves(YearStep.YEAR_REVIEW, make_moment_at_hour(LATER))
        else:
            set_conference(stage, LATER)
    [moved] = await list_news()
    assert "Hội nghị tổng kết năm 2026" in moved
    assert "20/01/2027" in moved

    call_off(year)
    [cancelled] = await list_news()
    assert "Hủy lịch: Hội nghị tổng kết năm 2026" in cancelled

    set_conference(stage, FIRST)
    [again] = await list_news()
    assert "16/12/2026" in again


async def test_a_group_that_was_reminded_of_an_expected_day_hears_of_the_real_one(either_stage):
    stage = either_stage
    _, group = await linked(stage)
    jump_to(stage, 2027, 1, 7)
    for _ in range(2):
        await stage.later(days=1)
        await stage.later(minutes=1)
    assert "15/01" in group.last

    Year(stage, 2026).moves(YearStep.YEAR_REVIEW, make_moment_at_hour(LATER))
    await stage.later(minutes=1)
    assert "20/01/2027" in group.last


async def test_a_zalo_group_hears_only_the_last_of_two_quick_changes(stage):
    group = Group(await start(stage))
    await group.link(await stage.head())
    set_conference(stage, FIRST)
    await group.wait(minutes=1)
    known = len(group.posts)

    set_conference(stage, LATER)
    await stage.later(seconds=1)
    call_off(Year(stage, 2026))
    await group.wait(minutes=1)

    assert ["Hủy lịch: Hội nghị tổng kết" in post for post in group.posts[known:]] == [True]


async def test_the_units_hear_that_a_preparatory_meeting_is_off(stage):
    member = await stage.joins("Bảo hiểm")
    year = Year(stage, 2026)
    set_conference(stage, LATER)
    year.moves(YearStep.PREPARATORY, make_moment_at_hour(date(2027, 1, 12)), along=False)
    year.does(lambda session, head: drop_preparatory_date(session, head, 1, 2026, stage.clock()))
    await stage.later(minutes=1)

    assert "Hủy lịch" in member.text
    assert "12/01/2027" in member.text


@pytest.mark.in_ci
async def test_a_reminder_waits_for_the_conferences_new_day(stage):
    head = await stage.head()
    set_conference(stage, FIRST)
    await head.send("3 ngày trước tổng kết nhắc các đơn vị mang dấu")
    await head.tap("Hẹn nhắc")
    call_off(Year(stage, 2026))
    await run_on(stage, 2026, 12, 14)

    assert stage.rows(Announcement) == []
    assert "(chờ ngày họp)" in draw(stage, head, "reminders.pending").text

    await head.send("2 ngày trước tổng kết nhắc tôi in tài liệu")
    assert "hiện chưa có ngày" in head.text

    set_conference(stage, LATER)
    await run_on(stage, 2027, 1, 16)
    assert stage.rows(Announcement) == []
    await run_on(stage, 2027, 1, 17)
    assert len(stage.rows(Announcement)) == 1


@pytest.mark.parametrize(
    ("order", "times"),
    [
        ("dời lời nhắc in tài liệu sang 9h ngày 5/1", ["05/01/2027 09:00"]),
        ("hủy lời nhắc in tài liệu", []),
    ],
)
async def test_a_waiting_reminder_can_be_given_a_day_or_cancelled(stage, order, times):
    head = await stage.head()
    set_conference(stage, FIRST)
    await head.send("2 ngày trước tổng kết nhắc tôi in tài liệu")
    call_off(Year(stage, 2026))
    await stage.later(minutes=1)
    await head.send(order)

    waiting = stage.rows(Letter, kind="own-reminder", state=LetterState.WAITING)
    assert [f"{convert_to_local(letter.not_before):%d/%m/%Y %R}" for letter in waiting] == times
    assert "2999" not in head.text


@pytest.mark.in_ci
def test_the_dossier_follows_a_conference_that_moves_after_the_lock(stage):
    year = Year(stage, 2026)
    set_conference(stage, FIRST)
    lock_table(stage)
    assert read_dossier_day(year) == date(2026, 12, 25)

    set_conference(stage, LATER)
    assert read_dossier_day(year) == DOSSIER_DAY
    assert get_local_date(year.state(YearStep.HANDOVER).at) >= DOSSIER_DAY


@pytest.mark.parametrize(
    ("typed", "expected"), [(None, DOSSIER_DAY), (date(2027, 1, 22), date(2027, 1, 22))]
)
def test_the_dossier_follows_a_moved_invitation_unless_its_day_was_typed(stage, typed, expected):
    year = Year(stage, 2026)
    set_conference(stage, FIRST)
    call_conference(stage, FIRST)
    if typed:
        year.moves(YearStep.DOSSIER, make_moment_at_hour(typed, time(17)))
    [meeting] = stage.rows(Meeting)
    change = {MeetingField.STARTS: make_moment_at_hour(LATER)}
    year.does(lambda s, me: change_meeting(s, me, meeting.id, change, 1, stage.clock()))

    assert read_dossier_day(year) == expected


@pytest.mark.parametrize("way", ["date", "invitation", "after the lock"])
async def test_without_a_day_the_head_is_asked_for_one_and_nothing_is_overdue(stage, way):
    head = await stage.head()
    year = Year(stage, 2026)
    set_conference(stage, FIRST)
    if way == "after the lock":
        lock_table(stage)
    jump_to(stage, 2026, 12, 14)
    if way == "invitation":
        call_conference(stage, FIRST)
        year.does(lambda s, me: cancel_meeting(s, me, 1, "Lãnh đạo bận", stage.clock()))
    else:
        call_off(year)

    for day in (18, 21, 22, 28):
        await run_on(stage, 2026, 12, day)
    letters = [text for text in head.texts[1:] if "chưa có ngày mới" in text]
    assert len(letters) == 1
    dossiers = [duty.is_overdue(stage.clock()) for duty in year.rung_for("dossier")]
    assert dossiers == ([False] if way == "after the lock" else [])

    await head.send("/start")
    # A decided year leads to its dossier, since the conference may have been cancelled for good.
    assert (QUESTION in head.card) == (way != "after the lock")
    await head.tap("Chọn ngày hội nghị")
    await head.send("20/1")
    await press_main(head)

    assert get_local_date(year.state(YearStep.YEAR_REVIEW).at) == LATER
    assert read_dossier_day(year) == DOSSIER_DAY
    assert QUESTION not in draw(stage, head, "home.show").text


async def test_nobody_is_asked_once_the_units_have_decided_without_the_conference(stage):
    head = await stage.head()
    set_conference(stage, FIRST)
    call_off(Year(stage, 2026))
    await stage.later(hours=1)
    lock_table(stage)
    await run_on(stage, 2026, 11, 18)

    assert QUESTION not in draw(stage, head, "home.show").text
    assert count_texts(head, QUESTION) == 0
