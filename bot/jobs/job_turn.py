"""The turn in which a job acts in somebody's name."""

from datetime import datetime
from random import SystemRandom

from sqlmodel import Session

from handlers.toolkit.i18n import choose_translator
from handlers.toolkit.turn import Turn
from models.people.access import Actor


def make_job_turn(session: Session, person: Actor | None, now: datetime) -> Turn:
    """Return a turn that belongs to no chat."""
    return Turn(
        session=session,
        now=now,
        t=choose_translator(),
        rng=SystemRandom(),
        chat_id=0,
        person=person,
    )
