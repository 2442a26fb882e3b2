"""Lets the clock buttons of the playground's page move a bot that runs in the same process."""

from datetime import datetime
from functools import partial

from sqlmodel import Session

from bot.playground.telegram.state import World
from bot.wiring.app import App
from models.reminders.queries import find_next_deadline, find_next_reminder_time
from models.reminders.requested import find_next_requested_time


def connect_clock_controls(world: World, app: App) -> None:
    """Offer the bot's next deadline and reminder, and have it catch up after each move."""
    read = app.database.read
    world.next_deadline = lambda: read(partial(find_next_deadline, now=world.clock()))
    world.next_reminder = lambda: read(partial(find_next_reminder, now=world.clock()))
    world.clock_moved.append(app.upkeep.force_daily_redraw)
    # These jobs go by the machine's clock, and would otherwise come minutes later.
    world.clock_moved.append(partial(app.jobs.bring_forward, "calendar", "terms"))


def find_next_reminder(session: Session, now: datetime) -> datetime | None:
    """Return when the next reminder is due, be it a scheduled one or one that was asked for."""
    moments = (find_next_reminder_time(session, now), find_next_requested_time(session, now))
    return min(filter(None, moments), default=None)
