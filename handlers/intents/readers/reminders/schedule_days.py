"""Turn the weeks or dates that the head types for a schedule into days before the deadline."""

import re
from datetime import date

from handlers.toolkit.turn import Turn
from models.reminders.forecast import load_forecast
from models.reminders.refusals import ScheduleLimits
from models.reminders.rules.schedule import LONGEST_AHEAD, MOST_STEPS, read_days
from models.shared.dates import get_local_date
from models.shared.duties import DutyKind
from models.shared.text import fold_text

_WEEKS_IN_WORDS = {"mot": 1, "hai": 2, "ba": 3, "a": 1, "one": 1, "two": 2, "three": 3}
_COUNT = r"\b(?:[0-9]{1,2}|m[oộ]t|hai|ba|a|one|two|three)\b"
# “2 tuần 3 ngày” may be one span of 17 days, so it is left unread.
_WEEKS = re.compile(
    rf"(?P<counts>{_COUNT}(?:(?:, ?| v[aà] | and ){_COUNT})*) (?:weeks?|tu[aầ]n)\b(?! [0-9]+ )",
    re.IGNORECASE,
)
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_DATE = re.compile(
    r"\b(?P<day>[0-9]{1,2})"
    r"(?:(?:/| thang )(?P<month>[0-9]{1,2})(?:(?:/| nam )(?P<year>[0-9]{4}))?"
    rf"| (?P<name>{'|'.join(_MONTHS)})[a-z]*)?\b"
)
_BESIDE_DATES = re.compile(r"[\s,;.&]|\b(?:vao|cac|ngay|va|thoi|nhe|on|and|please)\b")


def write_weeks_in_days(text: str) -> str:
    """Replace “2 và 1 tuần” (2 and 1 weeks) with “14, 7 ngày”."""
    return _WEEKS.sub(_write_days, text)


def _write_days(weeks: re.Match[str]) -> str:
    counts = re.findall(_COUNT, fold_text(weeks["counts"]))
    days = (7 * int(_WEEKS_IN_WORDS.get(count, count)) for count in counts)
    return f"{', '.join(map(str, days))} ngày"


def count_dates(text: str) -> int:
    """Count the dates of a text that holds nothing else, such as “ngày 11 và 14/11”."""
    return len(_list_dates(text))


def _list_dates(text: str) -> list[tuple[int, int, int]]:
    """List each date's year (0 if none is typed), month and day. A bare day shares the next's."""
    folded = fold_text(text)
    if _BESIDE_DATES.sub("", _DATE.sub(" ", folded)):
        return []

    dates: list[tuple[int, int, int]] = []
    for match in reversed([*_DATE.finditer(folded)]):
        day = int(match["day"])
        if match["name"]:
            dates.append((0, _MONTHS.index(match["name"]) + 1, day))
        elif match["month"]:
            dates.append((int(match["year"] or 0), int(match["month"]), day))
        elif dates:
            year, month, _ = dates[-1]
            dates.append((year, month, day))
        else:
            return []
    return dates


def read_schedule_days(turn: Turn, cluster_id: int, kind: DutyKind, text: str) -> tuple[int, ...]:
    """Read numbers of days, or count dates back from the first deadline that follows them all.

    Raises ScheduleLimits, also if no deadline follows soon enough.
    """
    dates = _list_dates(text)
    if not dates:
        return read_days(text)

    duties = load_forecast(turn.session, cluster_id, turn.now).duties
    deadlines = {
        get_local_date(duty.due_at)
        for duty in duties
        if duty.kind is kind and duty.due_at > turn.now
        if not (duty.is_for_early_items or duty.is_optional or duty.is_returned_sheet)
    }
    for deadline in sorted(deadlines):
        days = [_count_days_before(deadline, *typed) for typed in dates]
        if all(0 <= count <= LONGEST_AHEAD for count in days):
            return read_days(" ".join(map(str, days)))
    raise ScheduleLimits(MOST_STEPS, LONGEST_AHEAD)


def _count_days_before(deadline: date, year: int, month: int, day: int) -> int:
    if not year:
        year = deadline.year if month <= deadline.month else deadline.year - 1
    try:
        return (deadline - date(year, month, day)).days
    except ValueError:
        raise ScheduleLimits(MOST_STEPS, LONGEST_AHEAD) from None
