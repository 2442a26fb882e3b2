"""Times of day as people say them: “17:30”, “5h chiều”, and “2h” for the afternoon."""

import re
from datetime import time
from typing import NamedTuple

LAST_SECOND = time(23, 59, 59)
_DAWN = 5
_NOON = 12
_MIDNIGHT = 24
_HOUR = re.compile(
    r"(?<![0-9])([0-9]{1,2})(?:"
    r":([0-9]{2})(?::([0-9]{2}))?(?![0-9:])"
    # Digits that begin a date are not minutes: "17h 15/11".
    r"| ?(?:gio|h|g)(?![a-z])(?: ?([0-9]{2})(?![0-9]|[.-][0-9]| ?/| thang)"
    r"(?: ?(?:phut|p|')(?![a-z]))?)?"
    r")(?: ?(sang|trua|chieu|toi|dem|am|pm)(?![a-z]))?"
)


class Hour(NamedTuple):
    """A time of day as it was said; `part` is “sang”, “chieu” and so on, or empty."""

    hour: int
    minute: int = 0
    part: str = ""
    second: int = 0
    has_leading_zero: bool = False
    """It was written like “02:00”, which only the 24-hour clock does."""

    def convert_to_time(self, part: str = "") -> time | None:
        """Return it on the 24-hour clock; None if there is no such time.

        `part` is a part of the day that was named elsewhere in the text. Without any, the hours
        from 1 to 5 are in the afternoon. Midnight is the last second of its day.
        """
        hour = self._count_from_midnight(self.part or part)
        if (hour, self.minute, self.second) == (_MIDNIGHT, 0, 0):
            return LAST_SECOND
        try:
            return time(hour, self.minute, self.second)
        except ValueError:
            return None

    def _count_from_midnight(self, part: str) -> int:
        if self.hour == _NOON:
            return {"toi": _MIDNIGHT, "dem": _MIDNIGHT, "am": 0}.get(part, _NOON)
        if part in ("sang", "am") or (self.has_leading_zero and not part):
            return self.hour
        early, late = range(1, _DAWN + 1), range(_DAWN + 1, _NOON)
        after_noon = {"": early, "trua": early, "dem": late}.get(part, range(1, _NOON))
        return self.hour + _NOON if self.hour in after_noon else self.hour


def split_off_hour(text: str) -> tuple[Hour | None, str]:
    """Return the first time of day in a text without diacritics, and the text without it."""
    match = _HOUR.search(text)
    if not match:
        return None, text
    minute, second = int(match[2] or match[4] or 0), int(match[3] or 0)
    hour = Hour(int(match[1]), minute, match[5] or "", second, match[1].startswith("0"))
    return hour, f"{text[: match.start()]} {text[match.end() :]}"
