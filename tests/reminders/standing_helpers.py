"""Order reminders that come much later, and move the clock to them."""

from datetime import datetime

from models.shared.dates import ZONE, convert_to_local
from models.shared.messaging_tables import Letter, LetterState


def move_clock(stage, moment):
    stage.clock.advance(datetime.fromisoformat(moment).replace(tzinfo=ZONE) - stage.clock())


async def live_until(stage, moment):
    """Start the jobs at that moment; to the program, the time between was an absence."""
    move_clock(stage, moment)
    await stage.later(seconds=1)


def list_due(stage, kind="units-reminder"):
    letters = stage.rows(Letter, kind=kind, state=LetterState.WAITING)
    return [f"{convert_to_local(letter.not_before):%d/%m %H:%M}" for letter in letters]


async def schedule(head, text):
    await head.send(text)
    await head.tap("Hẹn nhắc")


async def move_conference(stage, head, day):
    await head.send(f"dời hội nghị tổng kết sang ngày {day}")
    await head.tap("Dùng các thời hạn này")
    await stage.later(minutes=1)
