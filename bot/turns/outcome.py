"""How a turn ends: with effects to perform after its commit, or with a rollback."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from markupsafe import Markup

from bot.files.worker_process import Job
from bot.sending.cards import CardDelivery
from bot.turns.events import FileRef
from handlers.toolkit.screen import File
from handlers.toolkit.turn import Upload
from models.shared.refusals import Refusal


@dataclass(frozen=True, slots=True)
class Effects:
    """What to send after the commit. Each part is either retried or harmless to lose."""

    update_id: int = 0
    kind: str = ""
    route: str = ""
    delivery: CardDelivery | None = None
    callback_id: str = ""
    toast: str = ""
    alert: bool = False
    remove: int = 0
    """The id of the person's message to delete, so that the card stays the last one."""
    chat_id: int = 0
    secrets: tuple[Markup, ...] = field(default=(), repr=False)
    files: tuple[File, ...] = field(default=(), repr=False)
    """To be sent before the card, which is then shown below them."""
    awaited: bool = False
    """A browser's request waits for the turn."""


MOST_JOBS = 12
"""Parsing jobs of one turn; more mean that a handler's arguments differ on every run."""


@dataclass(slots=True)
class Prepared:
    """What has been prepared for an update outside the transaction."""

    update_id: int
    result: Upload | Refusal | None = field(default=None, repr=False)
    """The update's file, or why there is none."""
    parsed: list[tuple[Job, Any]] = field(default_factory=list, repr=False)
    """The finished jobs, each with its result or exception."""

    def get_parse_result(self, function: Callable[..., Any], args: tuple[Any, ...]) -> Any:
        """Return a job's result or raise its exception; ParsingNeeded if it has not run yet."""
        job = Job(function, args)
        for done, outcome in self.parsed:
            if done == job:
                if isinstance(outcome, Exception):
                    raise outcome
                return outcome
        if len(self.parsed) >= MOST_JOBS:
            raise RuntimeError("a turn keeps asking for new parsing jobs")
        raise ParsingNeeded(job)


class PreparationNeeded(Exception):  # noqa: N818 - a state of the turn, not an error
    """The turn needs slow work: it is rolled back, and run again when that is done."""

    update_id = 0


class DownloadNeeded(PreparationNeeded):
    """The turn needs the file that was sent."""

    def __init__(self, chat_id: int, file: FileRef) -> None:
        super().__init__(file.id)
        self.chat_id = chat_id
        self.file = file


class ParsingNeeded(PreparationNeeded):
    """The turn needs the result of a parsing job."""

    def __init__(self, job: Job) -> None:
        super().__init__()
        self.job = job


class TurnRefused(Exception):  # noqa: N818 - an expected end of a turn
    """A handler raised a Refusal: the turn is rolled back, and the card shows the reason."""

    def __init__(self, update_id: int, refusal: Refusal) -> None:
        super().__init__(type(refusal).__name__)
        self.update_id = update_id
        self.refusal = refusal


class TurnFailed(Exception):  # noqa: N818 - carries a bug out of the transaction
    """A handler raised an unexpected exception, which is this one's cause."""

    def __init__(self, update_id: int) -> None:
        super().__init__(str(update_id))
        self.update_id = update_id
