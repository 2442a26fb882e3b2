"""Parsing of dates and times as officials type them, and Vietnam's working days.

Local time is Vietnam's, which has no summer time.
"""

import re
from calendar import monthrange
from collections.abc import Callable, Iterable, Mapping
from datetime import UTC, date, datetime, time, timedelta
from functools import cache
from unicodedata import normalize
from zoneinfo import ZoneInfo

from models.shared.grammar.month_names import write_months_as_numbers
from models.shared.grammar.number_words import SMALL_NUMBER, read_small_number
from models.shared.grammar.time_parsing import LAST_SECOND, Hour, split_off_hour
from models.shared.grammar.vocabulary import CLOSING, OPENING, THANKS
from models.shared.refusals import DateInFuture, DateInPast, DateTooFar, NoSuchDay, NotADate
from models.shared.text import fold_text

ZONE = ZoneInfo("Asia/Ho_Chi_Minh")
YEARS_AHEAD = 2
LONGEST = 60
"""The most characters in a typed date and time."""


def compute_day_end(day: date) -> datetime:
    """Return 23:59:59 of a local day in UTC, when a deadline such as "ngày 15/11" ends."""
    return _combine_moment(day, LAST_SECOND)


def convert_to_local(moment: datetime) -> datetime:
    """Convert an aware moment to Vietnam's time zone."""
    if moment.tzinfo is None:
        raise ValueError("a moment needs its time zone")
    return moment.astimezone(ZONE)


def get_local_date(moment: datetime) -> date:
    """Return the date in Vietnam at an aware moment."""
    return convert_to_local(moment).date()


def count_days_between(earlier: datetime, later: datetime) -> int:
    """Count the local calendar days from `earlier` to `later`; negative if they are swapped."""
    return (get_local_date(later) - get_local_date(earlier)).days


def round_up_to_minute(moment: datetime) -> datetime:
    """Round a moment up to a full minute."""
    truncated = moment.replace(second=0, microsecond=0)
    return truncated if truncated == moment else truncated + timedelta(minutes=1)


def parse_moment(text: str, now: datetime, end_of_day_default: bool = True) -> datetime:
    """Parse a typed date and time into a UTC moment at or after `now`.

    Read are a day (`15/11`, `15-11-2026`, `ngày 15 tháng 11`, `2026-11-15`, `ngày 15`, `thứ Sáu`,
    `thứ 6 tới`, `cuối tuần`, `ngày mai`, `+7`, `7 ngày nữa`, `cuối tháng`), an hour (`17:00`,
    `17h30`, `17 giờ 30`, `5h chiều`), or both in either order, with or without diacritics.
    Courtesies and lead-ins (`dạ`, `hạn chót là`, `nhé`) are ignored. `2h` is in the afternoon;
    `2h sáng` and `02:00` are at night. An English month may stand before or after its day
    (`January 20`, `20 Jan 2027`); among numbers the day is always first.

    Without a year it is the next such day, today included, but one that has lately passed is
    refused. Without a day it is today. A weekday beside a date must be right. "24h" is the end of
    its day. Without an hour it is the end of the day, or with `end_of_day_default` off its
    beginning (and for today, `now`).

    Raises:
        NotADate, NoSuchDay, DateInPast, DateTooFar (more than two years ahead).
    """
    hour, wording, shown = _split_moment(text)
    today = get_local_date(now)
    try:
        day = _read_day(wording, today, shown, {_read_date: _compute_first_recent_day(today)})
    except NoSuchDay:  # a weekday beside the date may show that next year is meant
        day = _read_day(wording, today, shown)
    return _require_within_reach(_resolve_moment(day, hour, now, end_of_day_default), now)


def _compute_first_recent_day(today: date) -> date:
    """Return the first day that has lately passed: a quarter back in this year, at least a month.

    In January, “1/11” is still to come, though “28/12” has just passed.
    """
    in_this_year = max(_add_months(today, -3), today.replace(month=1, day=1))
    return min(in_this_year, _add_months(today, -1))


def parse_next_moment(text: str, start: datetime) -> datetime:
    """Do what `parse_moment` does, where a date may well be almost a year after `start`."""
    hour, wording, shown = _split_moment(text)
    day = _read_day(wording, get_local_date(start), shown)
    return _require_within_reach(_resolve_moment(day, hour, start, end_of_day_default=True), start)


def parse_day(text: str, today: date, days_back: int) -> date:
    """Parse a day that may lie behind or ahead, in the wordings of `parse_moment`.

    A date without its year is the first such day from `days_back` days ago. Raises NotADate,
    NoSuchDay, DateTooFar.
    """
    _, wording, shown = _split_moment(text)
    day = _read_day(wording, today, shown, {_read_date: today - timedelta(days=days_back)})
    _refuse_too_far(compute_day_end(day), today)
    return day


def parse_past_day(text: str, today: date, months_back: int = 12) -> date:
    """Parse a day that is not in the future, in the wordings of `parse_moment`.

    `28/12`, `ngày 28` and `thứ Sáu` are the latest such day, today included. A date without its
    year that would be `months_back` months old counts as a future one. Raises NotADate, NoSuchDay,
    DateInFuture.
    """
    if numbers := _LOOSE_DATE.fullmatch(text.strip()):
        text = "/".join(filter(None, numbers.groups()))
    _, wording, shown = _split_moment(text)
    earliest: dict[_DayReader, date] = {}
    if not _COUNTS_FROM_TODAY.search(wording):
        earliest = {
            _read_date: _add_months(today, -months_back) + timedelta(days=1),
            _read_day_of_month: _add_months(today, -1) + timedelta(days=1),
            _find_next_weekday: today - timedelta(days=6),
        }

    day = _read_day(wording, today, shown, earliest)
    if day > today:
        raise DateInFuture(day)
    return day


def _add_months(day: date, months: int) -> date:
    years, month = divmod(day.month - 1 + months, 12)
    last_day = monthrange(day.year + years, month + 1)[1]
    return date(day.year + years, month + 1, min(day.day, last_day))


def _split_moment(text: str) -> tuple[time | None, str, str]:
    """Return a text's hour, the plain wording of its day, and the text as a refusal quotes it."""
    shown = normalize("NFC", " ".join(text.split()))
    wording = _reword_moment(shown) if len(shown) <= 2 * LONGEST else shown
    shown = shown[:LONGEST] + "…" * (len(shown) > LONGEST)
    if len(wording) > LONGEST:
        raise NotADate(shown)
    hour, rest = _take_hour(wording, shown)
    if hour is None and not rest:
        raise NotADate(shown)
    return hour, rest, shown


def read_hour(text: str) -> Hour | None:
    """Return the time of day in a text, as `parse_moment` reads it; None if it has no valid one."""
    hour, _ = split_off_hour(_reword_moment(text))
    return hour if hour and hour.convert_to_time() else None


def names_day(text: str) -> bool:
    """Say whether a typed moment is more than a time of day. Raises NotADate."""
    return bool(_split_moment(text)[1])


def _resolve_moment(
    day: date, hour: time | None, now: datetime, end_of_day_default: bool
) -> datetime:
    if hour is None and end_of_day_default:
        return compute_day_end(day)
    if hour is None and day == get_local_date(now):
        return now.astimezone(UTC)
    return _combine_moment(day, hour or time())


def _combine_moment(day: date, hour: time) -> datetime:
    return datetime.combine(day, hour, ZONE).astimezone(UTC)


def _require_within_reach(moment: datetime, now: datetime) -> datetime:
    if moment < now:
        raise DateInPast(moment)
    _refuse_too_far(moment, get_local_date(now))
    return moment


def _refuse_too_far(moment: datetime, today: date) -> None:
    if moment > compute_day_end(_add_months(today, 12 * YEARS_AHEAD)):
        raise DateTooFar(moment)


# -- spoken wordings --------------------------------------------------------------------------

_LEAD_IN = re.compile(
    f"^(?:(?:{fold_text(OPENING)}|thi|la|vay|thoi|khoang|tam(?= [0-9])|(?:cham|muon) nhat"
    r"|han (?:chot|cuoi|nop)|a|(?:toi )?nham(?: roi)?|xin loi|sua (?:lai|thanh)"
    r"|(?:thoi )?han|(?:doi|chuyen|lui) (?:sang|thanh|lai|den|toi)|toi(?= het| ngay| [0-9]+/))"
    r"[ ,:]+)+"
)
_COURTESY = re.compile(
    rf"(?:[ ,]+(?:{fold_text(CLOSING)}|nhen|chu|di|thoi|vay|dong chi|please"
    f"|(?:xin )?(?:{fold_text(THANKS)})))*[ .!]*$"
)
_SMALL = fold_text(SMALL_NUMBER)
_IN_WORDS = re.compile(
    rf"(?<!thu )\b(?:{_SMALL})(?= (?:gio|ruoi|thang|tay)\b| (?:ngay|tuan)(?: nua|$))"
    rf"|(?:(?<=ngay )(?!mot\b)|(?<=thang )|(?<=m[uo]ng ))(?!sau\b)(?:{_SMALL})\b(?! 20[0-9][0-9])"
)
_ONLY_WITH_DIACRITICS = re.compile(r"(?:(?<=ngày )|(?<=tháng )|(?<=m[ùồ]ng ))(?:sáu|một)\b")
"""Without diacritics these read as “tháng sau”, next month, and “ngày mốt”, in two days."""
_ENGLISH_HOUR = re.compile(r"(?<![\w/.:-])(?<!thang )(1[0-2]|[1-9])(?= ?[ap]m\b(?! lich))")
"""The hour of “2pm”. Without diacritics, the lunar “tháng 2 âm” looks like one."""
_REWORDINGS = (
    (re.compile(r"(?<=[0-9]) ?(?:(?:gio|h|g) ?)?ruoi\b"), ":30"),
    (re.compile(r"\b(?:ngay )?(?:mung|mong|hom) (?=[0-9])"), "ngay "),
    (re.compile(r"\b(?:ngay )?([0-9]+) tay\b"), r"ngay \1"),
    (re.compile(r"\bbuoi "), ""),
    (re.compile(r"\bthang gieng\b"), "thang 1"),
    (re.compile(r"\bthang tu\b"), "thang 4"),
    (re.compile(r"\b(?:cuoi|het) tuan(?= (?:nay|sau|toi)\b)"), "thu 6 tuan"),
    (re.compile(r"\b(?:cuoi|het) tuan\b"), "thu 6"),
    (re.compile(r"\bdau tuan\b(?! (?:nay|sau|toi)\b)"), "dau tuan sau"),
    (re.compile(r"\bdau tuan\b"), "thu 2 tuan"),
    (re.compile(r"\b(tuan (?:nay|sau|toi)),? (thu \w+|t[2-7]|chu nhat|cn)\b"), r"\2 \1"),
    (re.compile(r"\b(sang|trua|chieu|toi|dem) nay\b"), r"\1 hom nay"),
    (
        re.compile(r"^toi (hom nay|mai),? (?:luc )?([0-9]+ ?(?:gio|h|:)(?: ?[0-9]+)?)$"),
        r"\2 toi \1",
    ),
)


def _reword_moment(shown: str) -> str:
    """Fold a typed moment, drop its courtesies, and write “năm giờ rưỡi” as 5:30."""
    wording = write_months_as_numbers(_ENGLISH_HOUR.sub(r"\1:00", shown.lower()))
    wording = fold_text(_ONLY_WITH_DIACRITICS.sub(_write_digits, wording))
    wording = _IN_WORDS.sub(_write_digits, _LEAD_IN.sub("", _COURTESY.sub("", wording, count=1)))
    for pattern, plain in _REWORDINGS:
        wording = pattern.sub(plain, wording)
    return wording


def _write_digits(words: re.Match[str]) -> str:
    return str(read_small_number(words[0]))


# -- the hour ---------------------------------------------------------------------------------

_PART_OF_DAY = re.compile(r"\b(sang|trua|chieu|dem)\b")
"""A part of the day, which may also stand before the date: “sáng thứ Sáu, 8h”."""
_ISO_SEPARATOR = re.compile(r"(?<=[0-9])t(?=[0-9]{2}:)")


def _take_hour(folded: str, shown: str) -> tuple[time | None, str]:
    """Split `folded` into its time of day, if it has one, and the remaining text."""
    hour, rest = split_off_hour(_ISO_SEPARATOR.sub(" ", folded))
    if hour is None:
        return None, _strip_fillers(rest)
    part = ""
    if not hour.part and (elsewhere := _PART_OF_DAY.search(rest)):
        part = elsewhere[1]
        rest = _PART_OF_DAY.sub(" ", rest, count=1)
    if (time_of_day := hour.convert_to_time(part)) is None:
        raise NotADate(shown)
    return time_of_day, _strip_fillers(rest)


_FILLERS = re.compile(
    r"\b(?:luc|vao|truoc|den|(?:cuoi|het)(?! (?:thang|quy|nam)\b)|han|at|on|by|before)\b"
    r"|[,;()]|(?<!\S)-(?!\S)"
)


def _strip_fillers(text: str) -> str:
    return " ".join(_FILLERS.sub(" ", text).split())


# -- the day ----------------------------------------------------------------------------------

_NUMBERS = {"hai": 0, "ba": 1, "tu": 2, "nam": 3, "sau": 4, "bay": 5, "chu": 6, "cn": 6}
_NUMBERS |= {str(number): number - 2 for number in range(2, 8)}
_NUMBERS |= {"mon": 0, "tue": 1, "wed": 2, "thu": 3, "fri": 4, "sat": 5, "sun": 6}
_VIETNAMESE = r"(?:thu |t)(?P<vi>hai|ba|tu|nam|sau|bay|[2-7])|(?P<sunday>chu(?= nhat)|cn)(?: nhat)?"
_ENGLISH = r"mon(?:day)?|tue(?:sday)?|wed(?:nesday)?|thu{}|fri(?:day)?|sat(?:urday)?|sun(?:day)?"
# "Thu" alone is the beginning of a Vietnamese weekday; before a date it may be Thursday.
_WEEKDAY = rf"(?:{_VIETNAMESE}|(?P<en>{_ENGLISH.format('rsday')}))"
_WEEKDAY_BEFORE = (
    rf"(?:(?:{_VIETNAMESE}|(?P<en>{_ENGLISH.format('(?:rsday)?')}))"
    r"(?: tuan (?:nay|toi|sau))? )?(?:ngay )?"
)
_YEAR = r"(?P<year>[12][0-9]{3}|[0-9]{2})"
_DAY = r"(?P<day>[0-9]{1,2})"
_MONTH = r"(?P<month>[0-9]{1,2})"
_LOOSE_DATE = re.compile(
    rf"(?:ngày\s*)?{_DAY}\s*[/.-]\s*{_MONTH}(?:\s*[/.-]\s*{_YEAR})?", re.IGNORECASE
)
"""A date with spaced or mixed separators, which is clear only where no hour is expected."""
_COUNTS_FROM_TODAY = re.compile(r"\b(?:nay|toi|next|(?<!thu )sau)\b")
_DayReader = Callable[[re.Match[str], date], date | None]


def _read_day(
    text: str, today: date, shown: str, earliest: Mapping[_DayReader, date] | None = None
) -> date:
    """Read a day. A shape's reader looks forward from today, or from its day in `earliest`."""
    earliest = earliest or {}
    if not text:
        return today
    for shape, reader in _SHAPES:
        match = shape.fullmatch(text)
        if match:
            day = reader(match, earliest.get(reader, today))
            if day is None:
                raise NoSuchDay(shown)
            return day
    raise NotADate(shown)


def _read_date(match: re.Match[str], today: date) -> date | None:
    """Read a day, a month and an optional year; None if no such date has the given weekday."""
    day = int(match["day"])
    month = int(match["month"])
    year = match["year"]
    if year:
        result = _make_day(int(year) + (_CENTURY if len(year) == len("26") else 0), month, day)
    else:
        years = range(today.year, today.year + _LEAP_YEARS_APART + 1)
        days = (_make_day(candidate_year, month, day) for candidate_year in years)
        result = next((candidate for candidate in days if candidate and candidate >= today), None)
    return result if result and _read_weekday(match) in (None, result.weekday()) else None


def _read_day_of_month(match: re.Match[str], today: date) -> date | None:
    """Read a day of this month or the next; if neither is named, the next such day."""
    day = int(match["day"])
    is_next = match["which"] != "nay" if match["which"] else day < today.day
    years, month = divmod(today.month - 1 + is_next, 12)
    return _make_day(today.year + years, month + 1, day)


_CENTURY = 2000
_LEAP_YEARS_APART = 8
"""The longest gap between leap years, as from 1896 to 1904."""


def _make_day(year: int, month: int, day: int) -> date | None:
    try:
        return date(year, month, day)
    except ValueError:
        return None


def _read_weekday(match: re.Match[str]) -> int | None:
    """Return the matched weekday, with Monday as 0; None if there is none."""
    name = match["vi"] or match["sunday"] or (match["en"] or "")[:3]
    return _NUMBERS[name] if name else None


def _find_next_weekday(match: re.Match[str], today: date) -> date:
    """Return the next date with the matched weekday, today included.

    "Tới" excludes today. "Tuần này" and "tuần sau" choose a week, which begins on Monday.
    """
    weekday = _read_weekday(match) or 0
    which = match["which"] or ("toi" if match["next"] else "")
    if which == "toi":
        today += timedelta(days=1)
    elif which not in ("", "nay"):
        today += timedelta(days=(0 if which == "tuan nay" else 7) - today.weekday())
    return today + timedelta(days=(weekday - today.weekday()) % 7)


def _read_near_day(match: re.Match[str], today: date) -> date:
    if match["today"]:
        return today
    return today + timedelta(days=1 if match["tomorrow"] else 2)


def _read_last_day(match: re.Match[str], today: date) -> date | None:
    """Return the last day of a month, quarter or year; without a number, of the present one."""
    in_a_year = _PARTS_OF_A_YEAR[match["unit"]]
    ordinal = match["number"]
    months = 12 // in_a_year
    if ordinal:
        number = int(_QUARTERS.get(ordinal, ordinal))
        over = not match["year"] and number * months < today.month
    else:
        number = (today.month - 1) // months + 1 + (match["which"] in ("sau", "toi"))
        over = False
    if ordinal and not 1 <= number <= in_a_year:
        return None
    year = int(match["year"] or today.year) + over + (number - 1) // in_a_year
    month = ((number - 1) % in_a_year + 1) * months
    return date(year, month, monthrange(year, month)[1])


_PARTS_OF_A_YEAR = {"thang": 12, "quy": 4, "nam": 1}
_QUARTERS = {"i": "1", "ii": "2", "iii": "3", "iv": "4"}


def _read_days_ahead(match: re.Match[str], today: date) -> date:
    weeks = (match["unit"] or "").startswith(("tuan", "week"))
    return today + timedelta(days=int(match["count"]) * (7 if weeks else 1))


def _read_days_ago(match: re.Match[str], today: date) -> date:
    return today - timedelta(days=2 if match["two"] else 1)


_SHAPES: tuple[tuple[re.Pattern[str], _DayReader], ...] = (
    (
        re.compile(
            rf"{_WEEKDAY_BEFORE}{_DAY}(?P<sep> ?/ ?|[.-]){_MONTH}(?:(?:(?P=sep)| nam ){_YEAR})?"
        ),
        _read_date,
    ),
    (re.compile(rf"{_WEEKDAY_BEFORE}{_DAY} thang {_MONTH}(?: ?/? ?nam {_YEAR})?"), _read_date),
    (re.compile(rf"{_WEEKDAY_BEFORE}{_YEAR}-{_MONTH}-{_DAY}"), _read_date),
    (
        re.compile(rf"(?:ngay |(?=[0-9]+ thang)){_DAY}(?: thang (?P<which>nay|sau|toi))?"),
        _read_day_of_month,
    ),
    (
        re.compile(rf"(?P<next>next )?{_WEEKDAY}(?: (?P<which>nay|toi|sau|tuan (?:nay|toi|sau)))?"),
        _find_next_weekday,
    ),
    (
        re.compile(
            r"(?P<today>hom nay|today)|(?P<tomorrow>(?:ngay )?mai|tomorrow)|ngay kia|(?:ngay )?mot"
        ),
        _read_near_day,
    ),
    (re.compile(r"(?:ngay )?hom (?:qua|(?P<two>kia))|yesterday"), _read_days_ago),
    (
        re.compile(
            r"(?:ngay )?(?:cuoi|het) (?P<unit>thang|quy|nam)"
            r"(?: (?P<which>nay|sau|toi)| (?P<number>[0-9]{1,2}|i{1,3}|iv)(?![0-9]))?"
            r"(?:(?:/| nam | )(?P<year>20[0-9]{2}))?"
        ),
        _read_last_day,
    ),
    (
        re.compile(r"(?:\+ ?|in )(?P<count>[0-9]{1,4})(?: (?P<unit>ngay|tuan|days?|weeks?))?"),
        _read_days_ahead,
    ),
    (
        re.compile(r"(?:sau )?(?P<count>[0-9]{1,4}) (?P<unit>ngay|tuan|days?|weeks?)(?: nua)?"),
        _read_days_ahead,
    ),
)


# -- workdays -------------------------------------------------------------------------------------
# Working days of Vietnam: no weekends, no public holidays.
#
# Lunar holidays and days off in lieu come from the `holidays` package. The operator enters what
# the Government decrees later: a holiday, or a working Saturday in exchange for a day off.


_SATURDAY = 5
_DAY_AND_NAME = re.compile(r"(\d{1,2})[/.-](\d{1,2})[/.-](\d{4})\b|(\d{4})-(\d{1,2})-(\d{1,2})\b")
_decreed: dict[date, str] = {}
"""Days off that the operator has entered, with their names."""
_swapped: set[date] = set()
"""Weekend days on which offices are open."""


def read_days(typed: str) -> dict[date, str]:
    """Parse dates with optional names: `31/12/2027 Nghỉ Tết Dương lịch; 2026-01-02`.

    Raises ValueError, which names the entry that is no date.
    """
    entries = filter(None, map(str.strip, re.split(r"[;\n]", typed)))
    return dict(map(_parse_day_and_name, entries))


def _parse_day_and_name(entry: str) -> tuple[date, str]:
    match = _DAY_AND_NAME.match(entry)
    numbers = [int(group) for group in match.groups() if group] if match else [0, 0, 0]
    year, month, day = numbers if match and match[4] else reversed(numbers)
    name = entry[match.end() :] if match else ""
    try:
        return date(year, month, day), " ".join(name.split()).strip(" ,:-–")
    except ValueError:
        raise ValueError(f"{entry!r} is no day such as 27/07/2027") from None


def enter_days(off: Mapping[date, str], open_days: Iterable[date]) -> None:
    """Set the operator's days off and working days, which override the `holidays` package."""
    _decreed.clear()
    _decreed.update({day: name or "Ngày nghỉ" for day, name in off.items()})
    _swapped.clear()
    _swapped.update(open_days)


_INVALIDS_DAY_SINCE = 2027
"""By the amendment of the Labour Code of 21 November 2026, which `holidays` does not know yet.

The source is second-hand: other projects report the amendment, but its text has not been seen.
"""
_CORRECTED_NAMES = {
    "29 Tết": "Nghỉ Tết Nguyên Đán",
    "29 of Lunar New Year": "Lunar New Year holiday",
}
"""`holidays` calls the day before the eve the 29th, though in a short month it is the 28th."""


@cache
def map_days_off(year: int, locale: str = "vi") -> Mapping[date, str]:
    """Map a year's public holidays in Vietnam to their names in "vi" or "en"."""
    from holidays.countries.vietnam import Vietnam  # late: it takes a fifth of a second

    days = dict(Vietnam(years=year, language="vi" if locale == "vi" else "en_US"))
    days = {day: _CORRECTED_NAMES.get(name, name) for day, name in days.items()}
    if year >= _INVALIDS_DAY_SINCE:
        day = date(year, 7, 27)
        name = "Ngày Thương binh - Liệt sĩ" if locale == "vi" else "War Invalids and Martyrs Day"
        days.setdefault(day, name)
        if day.weekday() >= _SATURDAY:  # a holiday on a weekend is made up for on Monday
            days.setdefault(day + timedelta(days=7 - day.weekday()), name)
    return days


@cache
def _list_working_weekends(year: int) -> frozenset[date]:
    """Return the Saturdays and Sundays that the government has swapped for a day off."""
    from holidays.countries.vietnam import Vietnam

    return frozenset(Vietnam(years=year).weekend_workdays)


def name_holiday(day: date, locale: str = "vi") -> str:
    """Return the name of the holiday on that day; empty on any other day."""
    if day in _swapped:
        return ""
    return _decreed.get(day) or map_days_off(day.year, locale).get(day, "")


def is_working(day: date) -> bool:
    """Return whether offices are open on that day."""
    if day in _swapped or day in _decreed:
        return day in _swapped
    if day.weekday() >= _SATURDAY:
        return day in _list_working_weekends(day.year)
    return day not in map_days_off(day.year)


def find_working_day_by(day: date) -> date:
    """Return `day` if it is a working day, else the last one before it."""
    while not is_working(day):
        day -= timedelta(days=1)
    return day


def find_working_day_from(day: date) -> date:
    """Return `day` if it is a working day, else the next one after it."""
    while not is_working(day):
        day += timedelta(days=1)
    return day


def add_working_days(day: date, count: int) -> date:
    """Return the `count`-th working day after `day`."""
    for _ in range(count):
        day = find_working_day_from(day + timedelta(days=1))
    return day


def compute_working_day_end(moment: datetime, days: int) -> datetime:
    """Return the end of the `days`-th working day after the local day of `moment`."""
    return compute_day_end(add_working_days(get_local_date(moment), days))
