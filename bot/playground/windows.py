"""People without this Telegram: their page in a browser, and what arrives at their addresses."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from starlette.responses import Response

from bot.playground.arrivals import Arrival
from bot.playground.params import Json


@dataclass(slots=True)
class Window:
    """Somebody whose cards are a page, and the mailbox or messenger that tells them of news."""

    id: int
    first_name: str
    note: str
    way: str
    """What the second tab is called; empty without one."""
    port: int = 0
    """Where their page listens on this machine."""
    cookie: tuple[str, str] = field(default=("", ""), repr=False)
    """What lets this browser in there."""
    arrived: Callable[[], Sequence[Arrival]] = tuple
    write: Callable[[str], None] | None = None
    """Answer there; none where only the program writes."""
    path: str = "/"
    """Where their page opens."""
    hall: str = field(default="", repr=False)
    """The path of the hall screen, for who chairs a meeting."""


def seen(arrival: Arrival) -> Json:
    """As its reader sees it."""
    return {
        "subject": arrival.subject,
        "text": arrival.text,
        "at": arrival.at.isoformat(),
        "mine": arrival.mine,
    }


def described(window: Window) -> Json:
    """As the list of people names it."""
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
        },
    }


def let_in(response: Response, windows: Mapping[int, Window]) -> None:
    """Give this browser each one's cookie: cookies know a host, not its ports."""
    for window in windows.values():
        name, value = window.cookie
        if name:
            response.set_cookie(name, value, httponly=True, samesite="lax")
