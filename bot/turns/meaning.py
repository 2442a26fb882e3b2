"""What an event can mean. `reading.py` returns one of these values, and `routing.py` acts on it."""

from dataclasses import dataclass

from handlers.intents.current_screen import TypingPlace
from handlers.intents.replies import ScreenOpening
from handlers.sheet_messages.message import Destination
from handlers.toolkit.screen import Screen


@dataclass(frozen=True, slots=True, repr=False)
class Press:
    """The words stand for a button of the card, as “yes” does for its main button."""

    route: str


@dataclass(frozen=True, slots=True, repr=False)
class Open:
    """The words ask for a screen, as “show the ranking” does."""

    target: str | ScreenOpening
    """The route of a button whose label was typed, or the screen that a request has led to."""
    typed_on: TypingPlace | None = None
    """The card's screen, if the words were typed there. Opening it again may need a notice."""


@dataclass(frozen=True, slots=True, repr=False)
class Say:
    """A reader has answered the words itself, so no handler is left to call."""

    screen: Screen
    is_withheld: bool = False
    """Whether the words may be a secret choice, and so are not read, and deleted from the chat."""


@dataclass(frozen=True, slots=True, repr=False)
class Deliver:
    """The text is for a sheet whichever question is open, as `3=95` or a pasted table is."""

    destination: Destination


@dataclass(frozen=True, slots=True, repr=False)
class Answer:
    """The text answers a letter: it is for the field `asks` of a screen that she has not opened."""

    route: str
    asks: str


@dataclass(frozen=True, slots=True, repr=False)
class Direct:
    """The event goes to its own handler: it is a press, a command, a form, a file or an answer."""

    destination: Destination | None = None
    """The sheet and item that take the file or the answer; without one, the card takes it."""


Meaning = Press | Open | Say | Deliver | Answer | Direct
