"""A message's surroundings, and the decision on where it goes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Any

from handlers.toolkit.route import get_route_name, pack

SHEET_FIELD = "sheet.typed"


@dataclass(frozen=True, slots=True, repr=False)
class ShownScreen:
    """The screen below which a message was sent. The first fields are those of `Screen`."""

    route: str
    topic: str
    asks: str
    takes: str
    kept: Mapping[str, Any]
    has_waiting_input: bool
    """It reads back input that is not saved yet."""
    waiting: Sequence[Mapping[str, Any]] = ()
    """What is kept with each of the chat's unsaved inputs, on screen or not."""


@dataclass(frozen=True, slots=True, repr=False)
class SentFile:
    """What is known of a photo or a document before it is downloaded."""

    caption: str
    is_document: bool
    is_workbook: bool
    is_of_album: bool
    is_late: bool
    """It was sent before the screen could be read, and so does not answer it."""
    interrupted_handler: str
    """The route that awaited a file when news took the place of its screen."""
    album: str
    """The id that it shares with any files that are sent together with it."""


class Handling(Enum):
    """How far a message may take effect."""

    SAVE = auto()
    """Its handler stores it at once."""
    ANSWER = auto()
    """It is read as if its field were open: a bare answer is saved, and a sentence read back."""
    READ_BACK = auto()
    """It is shown, and saved only when she confirms."""
    PREVIEW = auto()
    """Its handler shows what it would change, together with the earlier input that it continues."""
    OFFER = auto()
    """It waits until she has chosen what it is for."""


@dataclass(frozen=True, slots=True, repr=False)
class Destination:
    """The sheet and the item that a message is for, and what is done with it."""

    handling: Handling
    handler: str
    """The name of the route that takes it; empty for a file that can only be another unit's."""
    text: str
    """What that handler reads: the text, or a caption without its item's code."""
    sheet_id: int = 0
    """0 if only a file's content can tell."""
    item: int = 0
    """The item's running number; 0 if the message is for the whole sheet."""
    options: Sequence[object] = ()
    """The handler's further arguments."""
    kept: Mapping[str, Any] = field(default_factory=dict)
    """The unsaved input that it continues."""

    @property
    def route(self) -> str:
        """The handler with its arguments."""
        return pack(self.handler, *filter(None, (self.sheet_id, self.item)), *self.options)


def is_sheet_field(asks: str) -> bool:
    """Say whether a screen's field takes answers for the unit's sheet."""
    return get_route_name(asks) == SHEET_FIELD
