"""The context in which a write-up's actions run, for real or as a rehearsal."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from random import Random

from sqlmodel import Session

from models.people.access import Actor
from models.scoring.access import forget_sheets
from models.shared.kept_reads import watch_statements
from models.shared.savepoint import open_savepoint
from models.voting.actions.agenda import Wording


@dataclass(frozen=True, slots=True)
class Recorder:
    """Who acts on a write-up and when, and what the live actions need besides."""

    session: Session
    me: Actor
    now: datetime
    rng: Random
    title: str
    """The meeting's title; the usual one if it was never prepared."""
    words: Wording
    source: str
    """The name of the criteria table, for the majorities that it states."""
    sign_by: datetime
    """The deadline for the units that have not signed a new agreement."""
    store_agreement: Callable[[int, bool], None]
    """Stores an agreement's paper, given its id and whether its day or venue was corrected."""


@contextmanager
def rehearse_changes(session: Session) -> Iterator[None]:
    """Undo whatever the block writes, so that a screen can show what a draft would do."""
    watch_statements(session)  # the scores that it only reads are still good afterwards
    try:
        with open_savepoint(session) as savepoint:
            yield
            savepoint.undo()
    finally:
        forget_sheets(session)
