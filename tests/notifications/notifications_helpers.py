"""Helpers and values that `test_notifying.py` shares with other tests."""

from bot.sending.channel import (
    ChannelUnavailable,
)
from models.people.tables import NotificationAddress, Role
from models.reminders.actions.notifications import GATHERED
from tests.bot.sending.letters_helpers import person_of
from tests.reminders.passing_on_helpers import moves_to_the_page
from tests.reminders.reminding_helpers import DUE_IN

GATHERED_BY = {"seconds": GATHERED.seconds}


class Ringer:
    """Rings in a list; says what it was told to say, one trouble after the other."""

    pause, contact = 0.0, "https://zalo.me/1"

    def __init__(self):
        self.arrived, self.errors = [], []

    async def notify(self, sound):
        if self.errors and self.errors[0] is not ChannelUnavailable:
            raise self.errors.pop(0)
        self.arrived.append(sound)
        if self.errors:  # it has arrived, and nobody says so
            raise self.errors.pop(0)

    async def stop(self):
        """Nothing is held."""


async def with_bells(stage, *kinds):
    """Somebody with the page alone, and a bell of each of these kinds."""
    phone = await stage.joins("Kho bạc", Role.OFFICER)
    person = person_of(stage, phone)
    stage.open_period(DUE_IN)
    await stage.settle()
    moves_to_the_page(stage, phone)
    stage.notifiers = {kind: Ringer() for kind in kinds}
    await stage.restart()

    def add(session):
        for kind in kinds:
            session.add(
                NotificationAddress(person_id=person, kind=kind, address=f"{kind} of {person}")
            )

    stage.do(add)
    return person
