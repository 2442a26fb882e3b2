"""The interfaces of chat channels and notifiers, and the errors that they raise."""

# ruff: noqa: N818 - the errors are named after the condition, like the Refusal classes

import errno
import re
import socket
import ssl
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal, NamedTuple, Protocol

from markupsafe import Markup

from models.shared.stored_screen import StoredScreen

LARGEST_FILE = 20 * 2**20
"""The largest upload in bytes, on every channel."""
LARGEST_SENT = 48 * 2**20
"""The largest file that is sent, in bytes: Telegram accepts 50 MB from a bot."""

Photo = tuple[str, bytes, Markup]
"""File name, content and caption."""
BoldRuns = tuple[tuple[int, int], ...]
"""The start and length of each bold part of a text, in UTF-16 units."""


class ChannelError(Exception):
    """A call to a channel failed. Raised directly when no subclass fits."""

    code = "refused"
    """For the operator: the step that failed and its code, without any secret or address."""

    def __init__(self, *args: object, code: str = "") -> None:
        super().__init__(*args)
        if code:
            self.code = code


class RateLimited(ChannelError):
    """The channel accepts nothing for this chat during the next `seconds`."""

    def __init__(self, seconds: float, code: str = "asked to wait") -> None:
        super().__init__(str(seconds), code=code)
        self.seconds = seconds


class ChannelUnavailable(ChannelError):
    """The channel did not answer, so the message may or may not have arrived."""

    code = "no answer"


class CertificateUntrusted(ChannelUnavailable):
    """The server's certificate is not trusted, as when an office inspects HTTPS."""

    code = "certificate not trusted"


class GatewayAnswered(ChannelUnavailable):
    """A firewall, proxy or login portal has answered in place of the service.

    Whatever its status, such an answer says nothing about the token, the person or the message.
    """

    def __init__(self, status: int) -> None:
        super().__init__(code=f"gateway: HTTP {status}")


def convert_network_error(error: BaseException) -> ChannelUnavailable:
    """Convert a client's error to the failed step and its code. Its text may hold a token."""
    for cause in _walk_causes(error):
        if isinstance(cause, ChannelUnavailable):
            return ChannelUnavailable(code=cause.code)
        if isinstance(cause, ssl.SSLCertVerificationError):
            # aiohttp wraps the error in a subclass that lacks OpenSSL's reason.
            reason = getattr(getattr(cause, "certificate_error", cause), "verify_message", "")
            return CertificateUntrusted(code=reason and f"TLS: {reason}")
        if code := _name_failed_step(cause):
            return ChannelUnavailable(code=code)
    return ChannelUnavailable()


def _walk_causes(error: BaseException | None) -> Iterator[BaseException]:
    while error is not None:
        yield error
        if isinstance(error, BaseExceptionGroup):  # one error for each address of the host
            error = error.exceptions[0]
        else:
            error = error.__cause__ or error.__context__


def _name_failed_step(error: BaseException) -> str:
    """Name the step of a connection that raises this error, with its code; empty if unknown."""
    # Matched by name, because httpx and aiohttp are imported only if a channel needs them.
    is_from_proxy = type(error).__name__ in ("ProxyError", "ClientHttpProxyError")
    if is_from_proxy and (status := re.match(r"\d{3}\b", str(error))):
        return f"proxy: HTTP {status[0]}"
    if isinstance(error, socket.gaierror):
        return f"DNS: error {error.errno}"
    if isinstance(error, ssl.SSLError):
        reason = getattr(error, "reason", None)
        return f"TLS: {reason}" if reason else ""
    is_from_system = type(error).__module__ == "builtins"  # a wrapper copies any cause's number
    if is_from_system and isinstance(error, OSError) and error.errno:
        return f"connection: {errno.errorcode.get(error.errno, error.errno)}"
    return ""


class ChatUnreachable(ChannelError):
    """The person has blocked the bot, or the group has removed it."""


class PermissionDenied(ChannelError):
    """The bot lacks the right to do this in the group."""


class ChatMoved(ChannelError):
    """The group has a new id, `chat`."""

    def __init__(self, chat: int) -> None:
        super().__init__(str(chat))
        self.chat = chat


class MessageNotFound(ChannelError):
    """The message was deleted or can no longer be edited."""


class MessageRejected(ChannelError):
    """The channel found the message malformed, which is a bug of ours."""


class ConversationClosed(ChannelError):
    """The channel lets the bot write only after the person has written again."""


class QuotaExhausted(ChannelError):
    """The channel's monthly message quota is used up."""


class NothingToSend(ChannelError):
    """The channel words a notification itself, and found all of it outdated."""


class NotConfigured(ChannelError):
    """The operator must fix the channel's settings; `words` says how."""

    def __init__(self, words: str) -> None:
        super().__init__(words)
        self.words = words


class LoginRefused(NotConfigured):
    """The mail server has refused the login. No mail leaves for a while, whoever it is for."""


class Channel(Protocol):
    """A chat with screens: the page, Telegram or Zalo.

    `chat` is our id of a chat and `message` the channel's id of a message. Every call may raise
    ChannelError. An edit that changes nothing is not an error.
    """

    @property
    def username(self) -> str:
        """The bot's name on the channel; empty until it is known."""

    @property
    def account(self) -> int:
        """The bot's id on the channel; 0 if it has none or until it is known."""

    async def send(
        self, chat: int, shown: StoredScreen, *, silent: bool = False, letter: int = 0
    ) -> int:
        """Send a message and return its id. `letter` is its outbox id, or 0 for the card."""

    async def edit(self, chat: int, message: int, shown: StoredScreen) -> None:
        """Replace a message's text and buttons."""

    async def remove_buttons(self, chat: int, message: int) -> None:
        """Remove the buttons from a message."""

    async def pin(self, chat: int, message: int) -> None:
        """Pin a message in a group."""

    async def delete_message(self, chat: int, message: int) -> None:
        """Delete a message from the chat."""

    async def send_secret(self, chat: int, words: Markup) -> None:
        """Send a text that must not be stored, such as an invitation code."""

    async def answer_callback(self, chat: int, press: str, words: str, *, loud: bool) -> None:
        """Acknowledge a button press with a toast, or with an alert if `loud`."""

    async def show_upload_status(self, chat: int, kind: Literal["photo", "document"]) -> None:
        """Show that a file is on its way."""

    async def send_document(self, chat: int, name: str, content: bytes, caption: Markup) -> None:
        """Send a file."""

    async def send_photos(self, chat: int, photos: Sequence[Photo]) -> None:
        """Send one picture, or an album of up to ten."""

    async def download_file(self, chat: int, file: str) -> bytes:
        """Return the content of a file that was sent in this chat. May raise FileTooLarge."""

    async def stop(self) -> None:
        """Close the connections."""


class TextOnlyChannel:
    """Base of the page and Zalo, which have no groups and cannot push files or change a chat."""

    async def remove_buttons(self, chat: int, message: int) -> None:
        """Do nothing: old messages have no buttons."""

    async def pin(self, chat: int, message: int) -> None:
        """Do nothing: there are no groups."""

    async def delete_message(self, chat: int, message: int) -> None:
        """Do nothing: messages cannot be deleted."""

    async def answer_callback(self, chat: int, press: str, words: str, *, loud: bool) -> None:
        """Do nothing: the reply itself answers a press."""

    async def show_upload_status(self, chat: int, kind: Literal["photo", "document"]) -> None:
        """Do nothing: there is no status line."""

    async def send_document(self, chat: int, name: str, content: bytes, caption: Markup) -> None:
        """Refuse: a file is handed out only in the reply to a browser's request."""
        del chat, name, content, caption
        raise MessageRejected

    async def send_photos(self, chat: int, photos: Sequence[Photo]) -> None:
        """Refuse: a picture is handed out only in the reply to a browser's request."""
        del chat, photos
        raise MessageRejected


@dataclass(frozen=True, slots=True)
class Notification:
    """A short text for one address. A retry has the same `key`."""

    address: str = field(repr=False)
    subject: str = field(repr=False)
    text: str = field(repr=False)
    key: str
    at: datetime
    bold: BoldRuns = ()
    letters: tuple[int, ...] = ()
    """The ids of the letters that it sums up, for a channel that can say more of them."""
    calendars: tuple[Callable[[], bytes], ...] = field(default=(), repr=False)
    """Each renders the .ics file of a meeting, for a mail."""
    pdfs: tuple[tuple[str, bytes], ...] = field(default=(), repr=False)
    """The name and content of each paper that a mail carries."""


class Notifier(Protocol):
    """Sends notifications by mail or Zalo, for people who read their messages on the page.

    Its errors contain no secret and no address.
    """

    pause: float
    """Seconds between two notifications."""

    @property
    def contact(self) -> str:
        """The link or name to which people write to subscribe; empty if they need not."""

    async def notify(self, notification: Notification) -> None:
        """Send a notification. May raise ChannelError."""

    async def check_connection(self) -> str:
        """Test the settings without sending, and return who answered. May raise ChannelError."""

    async def stop(self) -> None:
        """Close the connections."""


class WordingNotifier:
    """Marks a notifier that words a notification's letters itself, at the moment of sending."""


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
        """Hand a message to its push service. May raise ChannelError."""

    async def stop(self) -> None:
        """Close the connections."""
