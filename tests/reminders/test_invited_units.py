"""An invited unit is reminded of the meeting; of its reply, only when the head orders that.

The clock starts on 9 November 2026, and the meeting is on Tuesday 15 December.
"""

from datetime import timedelta

import pytest

from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.rules import MeetingField
from models.meetings.tables import Reply
from models.people.outbox import enqueue_letter_at
from models.people.tables import Role
from models.reminders.actions.requested import schedule_units_reminder
from models.reminders.queries import load_reminder_schedules
from models.reminders.requested import Addressees, Matter
from models.reminders.rules.schedule import USUAL
from models.reminders.tables import ScheduleSetting
from models.shared.duties import DutyKind
from models.shared.messaging_tables import Letter
from tests.autopilot.calendar_helpers import count_texts
from tests.meetings.meetings import TITLE, Gathering
from tests.people.consents import actor
from tests.reminders.standing_helpers import live_until, schedule
from tests.zalo.zalo_chat_helpers import join_without_page, notified

VENUE = "Hội trường tầng 3"
UNANSWERED = "chưa trả lời giấy mời"


def call_meeting(stage):
    meeting = Gathering(stage)
    meeting.change({MeetingField.PLACE: VENUE})
    return meeting


@pytest.mark.in_ci
async def test_a_silent_unit_gets_the_meetings_two_reminders_and_an_excused_one_none(stage):
    silent = await stage.joins("Kho bạc")
    excused = await stage.joins("Bảo hiểm")
    meeting = call_meeting(stage)
    meeting.answer("Bảo hiểm", InvitationAnswer(Reply.EXCUSED, why="Đi công tác"))
    await stage.settle()
    told = len(silent.texts), len(excused.texts)

    for day in (7, 8, 9, 10, 11, 14):
        await live_until(stage, f"2026-12-{day:02} 09:00")

    assert (len(silent.texts), len(excused.texts)) == (told[0] + 2, told[1])
    assert "Kính nhắc: Dự họp" in silent.text
    assert VENUE in silent.text


async def test_in_zalo_a_silent_unit_reads_the_venue_and_can_still_answer(stage):
    _, silent = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    call_meeting(stage)
    await notified(stage)

    await live_until(stage, "2026-12-08 09:00")
    await notified(stage)

    assert "Kính nhắc: Dự họp" in silent.last
    assert VENUE in silent.last
    await silent.send("A")
    assert "Xin vắng" in silent.last


async def test_the_head_gets_the_venue_to_pass_on_to_units_that_have_not_joined(stage):
    head = await stage.head()
    call_meeting(stage)
    await stage.settle()

    await live_until(stage, "2026-12-08 09:00")

    [passed_on] = [text for text in head.texts if "🔔 Dự họp" in text]
    assert VENUE in passed_on.partition("🔔 Dự họp")[2]


@pytest.mark.parametrize("order", ["typed", "standing", "stored"])
async def test_the_head_has_those_reminded_who_have_not_answered_by_then(stage, order):
    head = await stage.head()
    silent = await stage.joins("Kho bạc")
    coming = await stage.joins("Bảo hiểm")
    meeting = call_meeting(stage)
    await stage.settle()
    if order == "typed":
        await schedule(head, "8h thứ năm nhắc ai chưa trả lời giấy mời")
        assert f"Trả lời giấy mời “{TITLE}”" in head.card
    else:
        whom = Addressees(1, things=(f"invite:{meeting.id}",))
        if order == "standing":
            whom = Addressees(1, matter=Matter.INVITATION)
        me = actor(head)
        at = stage.clock() + timedelta(days=2, hours=22)
        stage.do(lambda s: schedule_units_reminder(s, me, whom, "", at, stage.clock(), None))
    meeting.answer("Bảo hiểm")
    await head.send("/lichnhac")
    assert "12/11" in head.card

    await live_until(stage, "2026-11-12 08:00")
    await stage.restart()

    assert (count_texts(silent, UNANSWERED), count_texts(coming, UNANSWERED)) == (1, 0)


@pytest.mark.in_ci
async def test_a_stored_schedule_and_a_queued_reminder_for_replies_still_open(either_stage):
    stage = either_stage
    head = await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    meeting = call_meeting(stage)
    await stage.settle()
    now = stage.clock()
    steps = USUAL[DutyKind.BALLOT].serialize()
    stored = {"cluster_id": 1, "rungs": steps, "after_days": 2, "by": actor(head).person_id}
    for kind in ("invitation", "sheet"):
        stage.do(lambda s, kind=kind: s.add(ScheduleSetting(kind=kind, at=now, **stored)))
    reader = actor(officer).person_id
    params = dict.fromkeys(("slot", "meant"), now.isoformat())
    params |= {"asked": [[1, f"invite:{meeting.id}"]], "by": "head"}
    stage.do(lambda s: enqueue_letter_at(s, now, now, "remind", "queued", reader, params))

    await stage.later(minutes=1)
    await head.tap_data("ladders.list:1")

    assert f"Kính nhắc: Dự họp “{TITLE}”" in officer.text
    assert [letter.error for letter in stage.rows(Letter) if letter.error] == []
    assert list(stage.do(lambda s: load_reminder_schedules(s, [1]))[1]) == [DutyKind.SHEET]
    assert head.card.count("đã điều chỉnh") == 1
