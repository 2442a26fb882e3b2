"""Read English days, hours and durations into the values that Vietnamese ones have.

Each table maps a pattern for `Sentence.mark_typed` to its reader; an earlier pattern wins.
"""

import re
from collections.abc import Callable

from models.shared.dates import read_hour
from models.shared.grammar.month_names import MONTHS, write_months_as_numbers
from models.shared.grammar.time_parsing import Hour

Readers = dict[str, Callable[[re.Match[str]], object]]

WEEKDAY = r"(?:mon|tues|wednes|thurs|fri|satur|sun)day"
PARTS = {"morning": "sang", "afternoon": "chieu", "evening": "toi", "tonight": "toi"}

_SHORT_DAYS = {
    "monday": "mon",
    "tuesday": "tue tues",
    "wednesday": "wed weds",
    "thursday": "thu thur thurs",
    "friday": "fri",
    "saturday": "sat",
    "sunday": "sun",
    "tomorrow": "tmr tmrw tmw tomorow tommorow tommorrow",
}
FULL_DAYS = {short: day for day, forms in _SHORT_DAYS.items() for short in forms.split()}
"""These hold only in an English sentence: “thu” and “mon” are also Vietnamese."""

NUMBER_WORDS = (
    *("one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven"),
    *("twelve", "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen"),
)
_NUMBER = rf"[0-9]{{1,3}}|{'|'.join(NUMBER_WORDS)}"
_COUNT = rf"(?P<count>{_NUMBER}|an?|another)(?: more| extra| further| additional)?"
_LEAD = "(?:(?<=on )|(?<=by )|(?<=to )|(?<=until )|(?<=till )|(?<=before ))"
_DATE_LEAD = re.compile(r"\b(?:on|by|to|until|before|for|is) $", re.IGNORECASE)
_WEEKDAY_BEFORE = rf"(?:(?:this |next )?(?P<weekday>{WEEKDAY})(?: ,)? )?"
_MONTH = f"(?P<month>{'|'.join(MONTHS)})"
_SUFFIX = "(?:st|nd(?: nd)?|rd|th)"
"""“nd” is also short for “nội dung”, and so has become two words."""
_ORDINAL = rf"(?:the )?(?P<day>[0-9]{{1,2}})(?: {_SUFFIX})?"
_YEAR = r"(?:(?: ,)? (?P<year>20[0-9]{2}))?"
_CLOCK = rf"(?P<count>{_NUMBER})(?:[:.](?P<minute>[0-9]{{2}}))?"
_AFTER_HOUR = f"on|this|next|in|to|about|today|tomorrow|tonight|{WEEKDAY}"
_AFTER_DAY = "|".join(
    f"(?<={word} at )" for word in ("day", "week", "tomorrow", "remind me", *PARTS)
)
"""Elsewhere, a bare number after “at” may be an address or a score."""
_WEEK_DAYS = 7


def _read_count(match: re.Match[str]) -> int:
    count = match["count"].lower()
    if count.isdecimal():
        return int(count)
    return NUMBER_WORDS.index(count) + 1 if count in NUMBER_WORDS else 1


def _read_date(match: re.Match[str]) -> str | None:
    """Return a date in numbers; None where “may” or “sep” is likely to be “mấy” or “sếp”."""
    is_also_vietnamese = match["month"].lower() in ("may", "sep") and not match["weekday"]
    if is_also_vietnamese and not _DATE_LEAD.search(match.string[: match.start()]):
        return None
    words = filter(None, match.group("weekday", "day", "month", "year"))
    return write_months_as_numbers(" ".join(words))


def _read_clock(match: re.Match[str]) -> Hour | None:
    hour = match["count"] if match["count"].isdecimal() else _read_count(match)
    half = match.groupdict().get("half")
    return read_hour(f"{hour}:{match['minute'] or '00'}" + (f" {half}m" if half else ""))


def _read_half_past(match: re.Match[str]) -> Hour | None:
    return read_hour(f"{_read_count(match)}:30 {match['half'] or ''}".strip())


HOURS: Readers = {
    f"half past (?P<count>{_NUMBER})(?: (?P<half>[ap]m))?": _read_half_past,
    # Without diacritics, the lunar “tháng 2 âm” looks like an hour.
    rf"(?<!tháng )(?<!mùng )(?<!ngày ){_CLOCK} (?P<half>[ap])(?:m(?! lịch)| \. m(?: \.)?)": (
        _read_clock
    ),
    rf"{_CLOCK} o['’]?clock": _read_clock,
    f"{_CLOCK}(?= (?:in the|this) (?:morning|afternoon|evening)| tonight| at night)": _read_clock,
    rf"(?<=\bat ){_CLOCK}(?= (?:{_AFTER_HOUR})\b)": _read_clock,
    f"(?:{_AFTER_DAY}){_CLOCK}": _read_clock,
    "(?:12 )?(?:noon|midday)": lambda _: Hour(12),
}
DAYS: Readers = {
    f"{_WEEKDAY_BEFORE}{_ORDINAL}(?: of)? {_MONTH}{_YEAR}": _read_date,
    f"{_WEEKDAY_BEFORE}{_MONTH} {_ORDINAL}{_YEAR}": _read_date,
    rf"{WEEKDAY}(?: ,)? [0-9]{{1,2}}/[0-9]{{1,2}}(?:/[0-9]{{2,4}})?": lambda match: match[0],
    rf"(?:{WEEKDAY} |{_LEAD})(?:the )?([0-9]{{1,2}}) {_SUFFIX}(?! item| floor| place)": (
        lambda match: f"ngày {match[1]}"
    ),
    f"({WEEKDAY})(?: of)? next week|next week(?: on)? ({WEEKDAY})": (
        lambda match: f"{match[1] or match[2]} tuần sau"
    ),
    f"(?:this )?(?:coming )?((?:next )?{WEEKDAY})": lambda match: match[1].lower(),
    "(?:the )?day after tomorrow": lambda _: "ngày kia",
    "tomorrow": lambda _: "tomorrow",
    "today|this(?= morning| afternoon| evening)": lambda _: "hôm nay",
    "(?:the )?end of (?:the |this )?week": lambda _: "cuối tuần",
    "(?:the )?end of next week": lambda _: "cuối tuần sau",
    "(?:the )?end of (?:the |this )?month": lambda _: "cuối tháng",
}
SPANS: Readers = {
    # “a day” is left out: without diacritics it is “ạ đây”.
    f"(?!an? day){_COUNT} days?": lambda match: _read_count(match) or None,
    "a fortnight": lambda _: 2 * _WEEK_DAYS,
    f"{_COUNT} week(?:['’]?s)?": lambda match: _read_count(match) * _WEEK_DAYS or None,
}
MINUTES: Readers = {
    "half an hour": lambda _: 30,
    f"{_COUNT} (?:hours?|hrs?)": lambda match: _read_count(match) * 60,
    f"(?P<count>{_NUMBER}) (?:minutes?|mins?)": _read_count,
}
VAGUE_TIMES: Readers = {"next (?:week|month)|a (?:few|couple of) (?:more |extra )?days": str}
