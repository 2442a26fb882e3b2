"""People without Telegram: their page in a browser, and their mail or Zalo messages."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from starlette.responses import Response

from bot.playground.bot_api.params import Json
from bot.playground.mail_and_zalo_log import ArrivedMessage


@dataclass(slots=True)
class Window:
    """A person who uses the page, with the mailbox or messenger that notifies them."""

    id: int
    first_name: str
    note: str
    way: str
    """The label of the tab for mail or Zalo; empty if there is none."""
    port: int = 0
    """Where their page listens on this machine."""
    cookie: tuple[str, str] = field(default=("", ""), repr=False)
    """The name and value of the cookie that signs the browser in to their page."""
    arrived: Callable[[], Sequence[ArrivedMessage]] = tuple
    write: Callable[..., None] | None = None
    """Sends a text, or a caption and a photo, as this person; None if the channel takes none."""
    path: str = "/"
    """Where their page opens."""
    hall: str = field(default="", repr=False)
    """The path of the hall screen, if the person chairs a meeting."""
    group: Window | None = None
    """The Zalo group in which this person reads and writes."""


def describe_arrival(arrival: ArrivedMessage) -> Json:
    """Describe a mail or Zalo message as JSON."""
    return {
        "subject": arrival.subject,
        "text": arrival.text,
        "at": arrival.at.isoformat(),
        "mine": arrival.mine,
        "bold": arrival.bold,
        "has_file": arrival.has_file,
    }


def describe_window(window: Window) -> Json:
    """Describe a window as an entry in the list of people."""
    return {
        "id": window.id,
        "first_name": window.first_name,
        "note": window.note,
        "window": {
            "port": window.port,
            "way": window.way,
            "writes": window.write is not None,
            "path": window.path,
            "hall": window.hall,
            "group": window.group.way if window.group else "",
        },
    }


def set_sign_in_cookies(response: Response, windows: Mapping[int, Window]) -> None:
    """Set every window's sign-in cookie. This works because cookies ignore ports."""
    for window in windows.values():
        name, value = window.cookie
        if name:
            response.set_cookie(name, value, httponly=True, samesite="lax")
