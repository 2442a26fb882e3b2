"""How a turn ends: what is to be done after the commit, or why it was rolled back."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from markupsafe import Markup

from bot.files.worker import Job
from bot.sending.cards import Showing
from bot.turns.events import FileRef
from handlers.screen import File
from handlers.turn import Upload
from models.shared.refusals import Refusal


@dataclass(frozen=True, slots=True)
class Effects:
    """What is to be done after the commit. All of it is repeatable or worthless later."""

    update_id: int = 0
    kind: str = ""
    route: str = ""
    showing: Showing | None = None
    callback_id: str = ""
    toast: str = ""
    alert: bool = False
    remove: int = 0
    """What was typed or sent, and taken: the card stays the last message."""
    chat_id: int = 0
    secrets: tuple[Markup, ...] = field(default=(), repr=False)
    files: tuple[File, ...] = field(default=(), repr=False)
    """To be sent before the card, which is then shown below them."""
    awaited: bool = False
    """A browser's request waits for the turn."""


MOST_JOBS = 12
"""Parsing jobs of one turn; more mean that a handler's arguments differ on every run."""


@dataclass(slots=True)
class Fetched:
    """What has been prepared for an update outside the transaction."""

    update_id: int
    result: Upload | Refusal | None = field(default=None, repr=False)
    """The update's file, or why there is none."""
    parsed: list[tuple[Job, Any]] = field(default_factory=list, repr=False)
    """The finished jobs, each with its result or exception."""

    def look_up(self, function: Callable[..., Any], args: tuple[Any, ...]) -> Any:
        """Return a job's result or raise its exception; ParseWanted if it has not run yet."""
        job = Job(function, args)
        for done, outcome in self.parsed:
            if done == job:
                if isinstance(outcome, Exception):
                    raise outcome
                return outcome
        if len(self.parsed) >= MOST_JOBS:
            raise RuntimeError("a turn keeps asking for new parsing jobs")
        raise ParseWanted(job)


class Wanted(Exception):  # noqa: N818 - a state of the turn, not an error
    """The turn needs slow work: it is rolled back, and taken again when that is done."""

    update_id = 0


class FileWanted(Wanted):
    """The turn needs the file that was sent."""

    def __init__(self, chat_id: int, file: FileRef) -> None:
        super().__init__(file.id)
        self.chat_id, self.file = chat_id, file


class ParseWanted(Wanted):
    """The turn needs the result of a parsing job."""

    def __init__(self, job: Job) -> None:
        super().__init__()
        self.job = job


class TurnRefused(Exception):  # noqa: N818 - an expected end of a turn
    """A handler refused: what it did is rolled back, and the card is drawn again with why."""

    def __init__(self, update_id: int, refusal: Refusal) -> None:
        super().__init__(type(refusal).__name__)
        self.update_id, self.refusal = update_id, refusal


class TurnFailed(Exception):  # noqa: N818 - carries a bug out of the transaction
    """A bug of ours in this update."""

    def __init__(self, update_id: int) -> None:
        super().__init__(str(update_id))
        self.update_id = update_id
