"""Everything that the templates need to draw one tab."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime

from handlers.toolkit.route import is_ballot_route, url_of
from models.shared.stored_screen import StoredScreen

_LONG_AGO = datetime.min.replace(tzinfo=UTC)


@dataclass(frozen=True, slots=True)
class LetterView:
    """A message that the bot sent by itself."""

    id: int
    screen: StoredScreen = field(repr=False)
    at: datetime
    unread: bool
    """It has never been on screen."""
    is_open: bool
    """It stands below the screen, and not among the folded earlier messages."""
    is_new_echo: bool
    """It repeats the screen, so the browser reports it as seen once it has shown that."""
    is_missed: bool
    """It came before her last act, so the page does not scroll away from the screen to it."""


@dataclass(frozen=True, slots=True, repr=False)
class Download:
    """A file that the bot sent. Its caption is HTML."""

    url: str
    name: str
    size: int
    photo: bool
    caption: str
    reply: int = 0
    """The id of the update that has just asked for it. The browser then saves it at once."""

    @property
    def is_titled(self) -> bool:
        """Whether the caption is only a bold title, which the page shows in place of the name."""
        return re.fullmatch(r"<b>[^<\n]+</b>", self.caption) is not None


@dataclass(frozen=True, slots=True, repr=False)
class Bubble:
    """A recent line of the chat: the person's answer or the bot's confirmation, as plain text."""

    text: str
    mine: bool
    at: datetime = _LONG_AGO
    """Gives it its place among the earlier letters."""


@dataclass(frozen=True, slots=True, repr=False, kw_only=True)
class View:
    """One tab: its screen, the chat around it, and what its forms send back."""

    screen: StoredScreen
    """In the form of `bot.sending.screen_json.serialize_screen`."""
    route: str
    hidden: Mapping[str, str]
    """The hidden fields of the screen's forms."""
    version: str = ""
    """What the browser passes to `/moi` to wait for a change."""
    person: str = ""
    """An opaque id of the signed-in person."""
    cluster: str = ""
    unit: str = ""
    asks: str = ""
    """The route that takes a typed answer."""
    takes: bool = False
    """The screen asks for a file."""
    has_encrypted_choice: bool
    """The screen is the paper of a secret ballot."""
    letters: Sequence[LetterView] = ()
    bubbles: Sequence[Bubble] = ()
    """Oldest first. The screen's own notice follows them."""
    files: Sequence[Download] = ()
    secrets: Sequence[str] = ()
    """Messages with one-time codes, as HTML."""
    toast: str = ""
    """The answer to the last press, unless the screen says it already."""
    loud: bool = False
    typed: str = ""
    """Refused text, which comes back in its field."""
    filled: Mapping[str, str] = field(default_factory=dict)
    offers_pin: bool = False
    warns_of_zalo: bool = False
    follow: str = ""
    """The URL of a ballot that has just opened."""
    drawn_at: str = ""
    """The server's time in ISO format, from which countdowns run."""
    unencrypted: bool = False
    """The page came over plain HTTP."""
    double_tap_ms: int = 0
    """For so long after a press has drawn this screen, a tap on the same spot is ignored."""
    folded_bubbles: Sequence[Bubble] = ()
    """Today's exchanges, on a screen that does not continue them."""

    @property
    def url(self) -> str:
        """The tab's address."""
        return url_of(self.route)

    @property
    def private(self) -> bool:
        """Whether the browser must keep nothing of this screen."""
        return self.has_encrypted_choice or is_ballot_route(self.route)

    @property
    def draft_key(self) -> str:
        """The key under which the browser keeps unsent text; empty where it must keep none."""
        if self.private:
            return ""
        # Without the question's numbers: a colleague's change raises the version among them.
        words = [part for part in self.asks.split(":") if part and not part.isdecimal()]
        return " ".join([self.route, *words])
