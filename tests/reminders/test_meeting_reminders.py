"""A reminder to everyone that is counted from a meeting. The clock starts on 9 November 2026."""

from datetime import date

import pytest

from models.reminders.requested import Matter, list_pending_reminders
from models.shared.messaging_tables import Letter
from models.year.rules.steps import YearStep
from tests.autopilot.calendar_helpers import call_conference, call_off, count_texts
from tests.meetings.meetings import Gathering
from tests.people.consents import actor
from tests.reminders.standing_helpers import list_due, live_until, move_conference, schedule
from tests.year.calendar_helpers import Year
from tests.zalo.zalo_chat_helpers import join_without_page, notified

CONFERENCE = f"conference:2026:{YearStep.YEAR_REVIEW.value}"
FROM_HEAD = "gửi lời nhắc này"


def read_order(stage, head):
    person_id = actor(head).person_id
    [order] = stage.do(lambda session: list_pending_reminders(session, person_id, stage.clock()))
    return order


@pytest.mark.in_ci
async def test_all_units_hear_of_a_distant_meeting_and_the_head_has_her_receipt(either_stage):
    stage = either_stage
    head = await stage.head()
    member = await stage.joins("Kho bạc")
    await schedule(head, "nhắc cả cụm 60 ngày trước hội nghị tổng kết")
    assert "Nhắc tất cả các đơn vị dự họp: Hội nghị tổng kết năm 2026" in head.card

    await live_until(stage, "2026-11-16 09:00")
    await stage.restart()

    [reminder] = [text for text in member.texts if FROM_HEAD in text]
    assert "Kính nhắc: Hội nghị tổng kết năm 2026" in reminder
    assert "Dự kiến: thứ Sáu 15/01/2027" in reminder
    assert count_texts(head, FROM_HEAD) == 0
    # A browser without notifications is not reached.
    assert count_texts(head, "Chưa báo tin" if stage.by_page else "Đã chuyển lời nhắc") == 1


async def test_a_meeting_that_is_called_meanwhile_is_named_with_its_hour_in_zalo(stage):
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    await head.send("nhắc cả cụm 2 tuần trước hội nghị tổng kết")
    await head.send("nhắc")
    call_conference(stage, date(2026, 12, 18))
    await notified(stage)

    await live_until(stage, "2026-12-04 09:00")
    await notified(stage)

    [reminder] = [text for text in member.received if FROM_HEAD in text]
    assert "Kính nhắc: Dự họp" in reminder
    assert "08:00 ngày 18/12/2026" in reminder


async def test_the_scheduled_reminder_of_the_same_moment_is_not_doubled(stage):
    head = await stage.head()
    member = await stage.joins("Kho bạc")
    await move_conference(stage, head, "18/12")
    await schedule(head, "nhắc cả cụm 1 tuần trước hội nghị tổng kết")

    await live_until(stage, "2026-12-10 09:00")
    await live_until(stage, "2026-12-11 09:00")

    assert count_texts(member, "Kính nhắc: Hội nghị tổng kết năm 2026") == 1
    assert stage.rows(Letter, kind="meeting-reminder") == []


async def test_nobody_is_reminded_of_a_meeting_that_was_called_off(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    await move_conference(stage, head, "18/12")
    await schedule(head, "nhắc cả cụm 2 tuần trước hội nghị tổng kết")
    await head.send("dời lời nhắc sang 9h ngày 02/12")
    await head.tap("Hẹn nhắc")
    assert list_due(stage) == ["02/12 09:00"]
    assert read_order(stage, head).addressees.meeting == CONFERENCE
    call_off(Year(stage, 2026))

    await live_until(stage, "2026-12-02 09:00")

    assert stage.rows(Letter, kind="meeting-reminder") == []
    assert count_texts(head, "Không còn đơn vị nào") == 1


@pytest.mark.parametrize(
    ("text", "meeting", "matter", "words"),
    [
        ("remind everyone 2 weeks before the year-end review", CONFERENCE, None, ""),
        ("remind everyone a week before the year-end meeting", CONFERENCE, None, ""),
        ("10 ngày trước tổng kết nhắc các đơn vị nhé", CONFERENCE, None, ""),
        ("10 ngày trước tổng kết nhắc ai chưa nộp", "", Matter.ANY, ""),
        ("10 ngày trước tổng kết nhắc các đơn vị nộp bảng", "", Matter.SHEET, ""),
        ("10 ngày trước tổng kết nhắc Kho bạc", "", Matter.ANY, ""),
        ("2 ngày sau tổng kết nhắc các đơn vị", "", Matter.ANY, ""),
        ("remind everyone to submit a week before the year-end meeting", "", Matter.ANY, ""),
        ("remind everyone 2 days before the mid-year deadline", "", Matter.ANY, ""),
        (
            "remind everyone a week before the year-end meeting to bring seals",
            "",
            None,
            "Kính nhắc: bring seals",
        ),
    ],
)
async def test_only_a_reminder_without_units_or_task_is_about_the_meeting(
    stage, text, meeting, matter, words
):
    head = await stage.head()
    await schedule(head, text)

    order = read_order(stage, head)
    assert (order.addressees.meeting, order.addressees.matter, order.text) == (
        meeting,
        matter,
        words,
    )


async def test_her_own_reminder_stays_hers_and_keeps_only_her_words(stage):
    head = await stage.head()
    await head.send("remind me a week before the year-end meeting to book the hall")

    order = read_order(stage, head)
    assert (order.addressees, order.text) == (None, "book the hall")


async def test_a_meeting_without_a_name_is_the_next_one_that_was_called(stage):
    head = await stage.head()
    member = await stage.joins("Kho bạc")
    Gathering(stage)
    await stage.later(minutes=1)
    await schedule(head, "nhắc cả cụm trước cuộc họp 20 ngày")

    await live_until(stage, "2026-11-25 09:00")

    [reminder] = [text for text in member.texts if FROM_HEAD in text]
    assert "08:00 ngày 15/12/2026" in reminder
