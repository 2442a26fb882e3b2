"""What every way to people can do, and the kinds of trouble that it may have."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Literal, NamedTuple, Protocol

from markupsafe import Markup

LARGEST_FILE = 20 * 2**20
"""Bytes of a file that is taken, whichever way it comes."""
LARGEST_SENT = 48 * 2**20
"""Bytes of a file that can be sent, whichever way it goes: Telegram takes 50 MB from a bot."""

Shown = Mapping[str, Any]
"""A drawn screen as its card's row keeps it: `text`, and `rows` of buttons."""
Photo = tuple[str, bytes, Markup]
"""Name, content, caption."""


class Trouble(Exception):  # noqa: N818 - kinds of an expected end
    """What a channel raises; by itself, one that it has no better word for."""


class Wait(Trouble):
    """This chat takes nothing for a while."""

    def __init__(self, seconds: float) -> None:
        super().__init__(str(seconds))
        self.seconds = seconds


class Away(Trouble):
    """No answer: whether it arrived, nobody knows."""


class Gone(Trouble):
    """The chat cannot be written to: its person has blocked us, or a group has thrown us out."""


class Barred(Trouble):
    """In this group only who has been appointed may do that."""


class Moved(Trouble):
    """The chat has another number."""

    def __init__(self, chat: int) -> None:
        super().__init__(str(chat))
        self.chat = chat


class Lost(Trouble):
    """The message is no more: a new one is needed."""


class Refused(Trouble):
    """What was sent is ill-formed: a bug of ours."""


class Closed(Trouble):
    """This person must write to us there first: they have not, or not for long."""


class Spent(Trouble):
    """What may be sent there in a month is used up."""


class NotSetUp(Trouble):
    """Nobody can be written to that way until the operator has mended something: `words`."""

    def __init__(self, words: str) -> None:
        super().__init__(words)
        self.words = words


class Channel(Protocol):
    """One way to people. `chat` is our number of a chat, `message` the channel's of a message.

    Every call may raise any Trouble. That a message reads so already is none.
    """

    @property
    def username(self) -> str:
        """What people call us there; empty as long as nobody knows."""

    @property
    def account(self) -> int:
        """Our own number there; 0 where there is none, or as long as nobody knows."""

    async def send(self, chat: int, shown: Shown, *, silent: bool = False, letter: int = 0) -> int:
        """A new message; its number. `letter`: which one it is; without that, it is the card."""

    async def edit(self, chat: int, message: int, shown: Shown) -> None:
        """Change a message in place."""

    async def disarm(self, chat: int, message: int) -> None:
        """Take the buttons from a message that is no longer the card."""

    async def pin(self, chat: int, message: int) -> None:
        """Have a group's card at hand."""

    async def remove(self, chat: int, message: int) -> None:
        """Delete what a person has typed or sent."""

    async def say(self, chat: int, words: Markup) -> None:
        """A message that is kept nowhere by us."""

    async def answer(self, chat: int, press: str, words: str, *, loud: bool) -> None:
        """What a press has led to, in a line."""

    async def announce(self, chat: int, kind: Literal["photo", "document"]) -> None:
        """That a file is being made."""

    async def document(self, chat: int, name: str, content: bytes, caption: Markup) -> None:
        """A file."""

    async def photos(self, chat: int, photos: Sequence[Photo]) -> None:
        """One picture, or an album of up to ten."""

    async def fetch(self, chat: int, file: str) -> bytes:
        """A file that was sent in this chat. Raises FileTooLarge, too."""

    async def stop(self) -> None:
        """Let go of what it holds."""


@dataclass(frozen=True, slots=True)
class Sound:
    """A short text that rings, as it leaves. Repeated, it has the same `key`."""

    address: str = field(repr=False)
    subject: str = field(repr=False)
    text: str = field(repr=False)
    key: str
    at: datetime


class Ringer(Protocol):
    """One way to ring people whose messages make no sound: short texts, to an address of theirs.

    What its server says is told in kinds of trouble; no secret and no address is in their words.
    """

    pause: float
    """Seconds between two texts."""

    @property
    def place(self) -> str:
        """Where people write to be bound: a link or a name; empty where they need not."""

    async def ring(self, sound: Sound) -> None:
        """Send it. May raise any Trouble."""

    async def check(self) -> str:
        """Look whether it could be sent, without sending; what answered. May raise any Trouble."""

    async def stop(self) -> None:
        """Let go of what it holds."""


class VapidKey(NamedTuple):
    """The key pair by which push services know this installation."""

    private_pem: str
    public_pem: str
    application_server_key: str


@dataclass(frozen=True, slots=True)
class PushMessage:
    """A notification for one browser: its endpoint and keys, and what its service worker reads."""

    endpoint: str = field(repr=False)
    p256dh: str = field(repr=False)
    auth: str = field(repr=False)
    payload: Mapping[str, str] = field(repr=False)


class Pusher(Protocol):
    """Delivers notifications to browsers."""

    def make_key(self) -> VapidKey:
        """Generate a key pair."""

    async def push(self, message: PushMessage, key: VapidKey) -> None:
        """Hand a message to its push service. May raise any Trouble."""

    async def stop(self) -> None:
        """Close the connections."""
