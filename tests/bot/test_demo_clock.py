"""The demo's button for the next reminder."""

from bot.demo.clock_controls import find_next_reminder
from models.shared.dates import convert_to_local


def find_next_time(stage):
    at = stage.do(lambda session: find_next_reminder(session, stage.clock()))
    return at and convert_to_local(at).strftime("%H:%M")


async def test_the_clock_stops_at_a_reminder_that_somebody_has_asked_for(stage):
    phone = await stage.joins("Cục Hải quan")
    stage.open_period()
    assert find_next_time(stage) == "09:00"

    await phone.send("7h30 sáng mai nhắc tôi uống thuốc")
    assert find_next_time(stage) == "07:30"

    await phone.tap("Hủy lời nhắc")
    assert find_next_time(stage) == "09:00"
