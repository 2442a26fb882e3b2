"""Route names and arguments <-> a button's payload: `feature.verb:arg:arg`, at most 64 bytes."""

from datetime import UTC, datetime
from urllib.parse import quote

from models.shared.days import end_of_day, local_date
from models.shared.refusals import UnknownButton

GUIDES_PATH = "/huong-dan/"
"""Where the page serves the guides."""
LIMIT = 64
STAMP = "%Y%m%dT%H%MZ"
"""A moment inside a button: minutes are enough, :59 seconds end a day."""


def pack(name: str, *args: object) -> str:
    """A payload; ValueError if it would not fit, or an argument holds the separator."""
    parts = [name, *(stamp(arg) if isinstance(arg, datetime) else str(arg) for arg in args)]
    if any(":" in part for part in parts):
        raise ValueError(f"a colon in {parts}")
    payload = ":".join(parts)
    if len(payload.encode()) > LIMIT:
        raise ValueError(f"longer than {LIMIT} bytes: {payload}")
    return payload


def unpack(payload: str) -> tuple[str, tuple[str, ...]]:
    """Name and arguments; UnknownButton for what cannot be ours."""
    name, *args = payload.split(":")
    if "." not in name or len(payload.encode()) > LIMIT:
        raise UnknownButton
    return name, tuple(args)


def get_route_name(route: str) -> str:
    """Return a route without its arguments."""
    return route.partition(":")[0]


def stamp(moment: datetime) -> str:
    """A moment as a button holds it."""
    return moment.astimezone(UTC).strftime(STAMP)


def stamped(word: str) -> datetime | None:
    """A button's moment; a local 23:59 is the very end of that day. None if it is none."""
    try:
        found = datetime.strptime(word, STAMP).replace(tzinfo=UTC)
    except ValueError:
        return None
    last = end_of_day(local_date(found))
    return last if found == last.replace(second=0) else found


def url_of(route: str) -> str:
    """Return the path at which a screen can be opened."""
    return f"/s/{quote(route, safe=':')}" if route else "/"
