"""Route names and arguments <-> a button's payload: `feature.verb:arg:arg`, at most 64 bytes."""

from datetime import UTC, datetime
from urllib.parse import quote

from models.shared.dates import compute_day_end, get_local_date
from models.shared.refusals import UnknownButton

GUIDES_PATH = "/huong-dan/"
"""Where the page serves the guides."""
HOME = "home.show"
LIMIT = 64
STAMP = "%Y%m%dT%H%MZ"
"""A moment inside a button: minutes are enough, :59 seconds end a day."""


def pack(name: str, *args: object) -> str:
    """Build a payload. Raises ValueError if it is too long or an argument holds a colon."""
    parts = [name, *(encode_moment(arg) if isinstance(arg, datetime) else str(arg) for arg in args)]
    payload = ":".join(parts)
    if payload.count(":") != len(args):
        raise ValueError(f"a colon in {parts}")
    if len(payload.encode()) > LIMIT:
        raise ValueError(f"longer than {LIMIT} bytes: {payload}")
    return payload


def unpack(payload: str) -> tuple[str, tuple[str, ...]]:
    """Split a payload into name and arguments. Raises UnknownButton if it cannot be ours."""
    name, *args = payload.split(":")
    if "." not in name or len(payload.encode()) > LIMIT:
        raise UnknownButton
    return name, tuple(args)


def read_subject_id(route: str) -> int:
    """Return a route's first argument: the id of the motion, meeting or sheet that it is about."""
    _, (subject, *_) = unpack(route)
    return int(subject)


def get_route_name(route: str) -> str:
    """Return a route without its arguments."""
    return route.partition(":")[0]


def is_home(route: str) -> bool:
    """Say whether a route is that of the home screen."""
    return route == HOME


def is_reply_route(route: str) -> bool:
    """Say whether a route belongs to the bot's reply to a typed text, and not to a feature."""
    return route.startswith("ask.")


def is_draft_order(route: str) -> bool:
    """Say whether a route may hold an unconfirmed order: a reply's read-back, or a quick vote."""
    return is_reply_route(route) or route.startswith("quick.")


def is_ballot_route(route: str) -> bool:
    """Say whether a route shows, marks or casts a ballot, and so may tell of a voter's choice.

    This follows from the name, and is not declared, so that no new route of a ballot can lack it.
    """
    return route.startswith("ballot.")


def encode_moment(moment: datetime) -> str:
    """Encode a moment for a payload, to the minute."""
    return moment.astimezone(UTC).strftime(STAMP)


def decode_moment(word: str) -> datetime | None:
    """Decode a payload's moment; a local 23:59 is the very end of that day. None if malformed."""
    try:
        moment = datetime.strptime(word, STAMP).replace(tzinfo=UTC)
    except ValueError:
        return None
    last = compute_day_end(get_local_date(moment))
    return last if moment == last.replace(second=0) else moment


def url_of(route: str) -> str:
    """Return the path at which a screen can be opened."""
    return f"/s/{quote(route, safe=':')}" if route else "/"
