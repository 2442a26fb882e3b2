"""A reminder says each thing once, and none follows the message that has just said it."""

from datetime import date

import pytest

from models.people.rules.features import Feature, write_features
from models.people.tables import Role, ScoringScope
from models.reminders.queries import load_snapshot
from models.shared.dates import ZONE, get_local_date
from tests.autopilot.calendar_helpers import change_cluster, set_conference
from tests.reminders.standing_helpers import live_until, move_clock
from tests.scoring.way import PeriodDriver

pytestmark = pytest.mark.in_ci


async def read_reminder_at(stage, phone, moment):
    known = len(phone.texts)
    await live_until(stage, moment)
    [reminder] = [text for text in phone.texts[known:] if "Kính nhắc" in text]
    return reminder


@pytest.mark.telegram  # for a unit without notifications, a text to pass on is added
@pytest.mark.parametrize(("hour", "news"), [("09:00", " Bot vừa nhắc xong."), ("14:00", "")])
async def test_the_heads_sheet_and_those_of_others_share_one_deadline(stage, hour, news):
    head = await stage.head()
    await stage.joins("Kho bạc")
    PeriodDriver(stage, days=4).submit_all(but=(0, 2))
    await stage.later(minutes=1)

    reminder = await read_reminder_at(stage, head, f"2026-11-13 {hour}")

    assert reminder.count("23:59 ngày 13/11/2026") == 1
    assert reminder.count("sẽ không nhận bảng nữa") == 1
    assert reminder.endswith(f"\nCũng chưa hoàn thành: Kho bạc Nhà nước.{news}")


async def test_units_that_she_must_tell_by_hand_are_named_once(stage):
    head = await stage.head()
    stage.open_period(days=4)
    await live_until(stage, "2026-11-09 10:00")

    reminder = await read_reminder_at(stage, head, "2026-11-13 09:00")

    assert reminder.count("Kho bạc") == 1
    assert "Bot vừa nhắc xong" not in reminder


async def test_calling_the_meeting_has_one_button_beside_the_meetings_reminder(stage):
    head = await stage.head()
    change_cluster(stage, features="")
    set_conference(stage, date(2026, 11, 25))
    change_cluster(stage, scoring_scope=ScoringScope.NONE)
    await stage.later(minutes=1)

    reminder = await read_reminder_at(stage, head, "2026-11-18 09:00")

    assert reminder.startswith("Kính nhắc: Hội nghị tổng kết")
    assert [label for label in head.buttons if "⏰" not in label] == ["Mời họp: Hội nghị tổng kết"]


async def test_a_schedule_of_one_day_still_rings_and_tells_the_head(stage):
    head = await stage.head()
    await stage.joins("Kho bạc", Role.OFFICER)
    leader = await stage.joins("Kho bạc")
    await head.tap_data("ladders.days:1:sheet")
    await head.send("7")
    stage.open_period(days=11)
    await stage.later(minutes=1)

    assert "hoàn thành" in await read_reminder_at(stage, head, "2026-11-13 09:00")
    assert "Kho bạc Nhà nước chưa nộp" in leader.text


@pytest.mark.parametrize(
    ("opened_at", "first_day"),
    [("2026-11-13 08:00", 19), ("2026-11-12 14:00", 19), ("2026-11-10 14:00", 13)],
)
async def test_a_report_is_not_reminded_just_after_the_opening_has_named_it(
    either_stage, opened_at, first_day
):
    stage = either_stage
    change_cluster(stage, features=write_features([Feature.REPORTS]))
    set_conference(stage)
    move_clock(stage, opened_at)
    stage.open_period(days=20 - get_local_date(stage.clock()).day)

    book = stage.do(lambda session: load_snapshot(session, 1, stage.clock()))

    reports = [duty for duty in book.duties if duty.is_report]
    assert {get_local_date(book.list_steps(duty, ZONE.key)[0].at).day for duty in reports} == {
        first_day
    }
