"""Quiet hours and time zones: when a person may be disturbed."""

from collections.abc import Mapping
from datetime import UTC, datetime, time, timedelta
from functools import cache
from typing import Any
from zoneinfo import ZoneInfo, available_timezones

from models.people.refusals import UnknownZone

LONGEST = 40
"""The most characters in a zone's name."""


def read_zone(text: str) -> str:
    """Return the IANA spelling of a typed time zone: "asia/tokyo" is Asia/Tokyo.

    Raises:
        UnknownZone: there is no zone of that name.
    """
    typed = "_".join(text.split())
    zone = _map_zone_names().get(typed.casefold()) if len(typed) <= LONGEST else None
    if zone is None:
        raise UnknownZone(text)
    return zone


@cache
def _map_zone_names() -> Mapping[str, str]:
    """Map folded zone names to their spelling. Only places and UTC, as others vary by machine."""
    places = (name for name in available_timezones() if "/" in name or name == "UTC")
    return {name.casefold(): name for name in places}


QUIET_HOURS = ((20, 7), (21, 7), (22, 6), (0, 0))
"""What the settings offer; equal hours mean no quiet hours."""
_EVENING = range(17, 24)
_MORNING = range(4, 10)


def is_quiet_span(quiet_from: int, quiet_to: int) -> bool:
    """Say whether these can be quiet hours: none, or from an evening to the next morning."""
    return (quiet_from, quiet_to) in QUIET_HOURS or (
        quiet_from in _EVENING and quiet_to in _MORNING
    )


def make_local_moment(day: Any, hour: int, zone: ZoneInfo) -> datetime:
    """Convert a local day and hour to UTC; an hour that summer time skips comes an hour later."""
    return datetime.combine(day, time(hour), zone).astimezone(UTC)


def skip_quiet_hours(at: datetime, zone: str, quiet_from: int, quiet_to: int) -> datetime:
    """Return the first moment from `at` on that is outside the person's quiet hours.

    `quiet_from` and `quiet_to` are hours of the zone's clock; equal ones mean no quiet hours.
    """
    local = at.astimezone(ZoneInfo(zone))
    hour = local.hour
    overnight = quiet_from > quiet_to
    quiet = hour >= quiet_from or hour < quiet_to if overnight else quiet_from <= hour < quiet_to
    if not quiet:
        return at
    day = local.date() + timedelta(days=overnight and hour >= quiet_from)
    return make_local_moment(day, quiet_to, ZoneInfo(zone))
