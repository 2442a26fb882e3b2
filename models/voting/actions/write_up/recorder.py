"""The context in which a write-up's actions run, for real or as a rehearsal."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from random import Random

from sqlmodel import Session

from models.people.access import Actor
from models.scoring.access import forget_sheets
from models.shared.savepoint import open_savepoint
from models.voting.actions.agenda import Wording
from models.voting.ballot_sealing import Keys


@dataclass(frozen=True, slots=True)
class Recorder:
    """Who records a write-up and when, and what the live actions need besides."""

    session: Session
    keys: Keys
    me: Actor
    now: datetime
    rng: Random
    title: str
    """For a meeting that was never prepared."""
    words: Wording
    source: str
    """The name of the criteria table, for the majorities that it states."""
    sign_by: datetime
    """The deadline for the units that have not signed a new agreement."""


@contextmanager
def rehearse_changes(session: Session) -> Iterator[None]:
    """Undo whatever the block writes, so that a screen can show what a draft would do."""
    try:
        with open_savepoint(session) as savepoint:
            yield
            savepoint.undo()
    finally:
        forget_sheets(session)
