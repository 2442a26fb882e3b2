"""Find days, hours and durations anywhere in a sentence."""

import re
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from handlers.intents.sentence import Sentence
from models.shared.days import local_date, parse_moment
from models.shared.refusals import NotADate
from models.shared.text import fold

DAY, HOUR, SPAN, MINUTES, VAGUE = "xday", "xhour", "xspan", "xminutes", "xvague"
TIMES = (DAY, HOUR, SPAN, MINUTES, VAGUE)
"""The words that stand for a day, an hour, some days, some minutes, and “next week”."""

_DIGITS = {"mot": 1, "hai": 2, "ba": 3, "bon": 4, "tu": 4, "nam": 5, "lam": 5, "sau": 6, "bay": 7}
_DIGITS |= {"tam": 8, "chin": 9, "nua": 0}
_ONES = "một|hai|ba|bốn|năm|sáu|bảy|tám|chín"
_NUMBER = (
    rf"[0-9]{{1,3}}|(?:(?:hai|ba) mươi|mười)(?: (?:{_ONES}|mốt|tư|lăm))?|hai (?:mốt|lăm)|{_ONES}"
)
_PART = "sáng|trưa|chiều|tối|đêm"
_WEEKDAY = r"thứ (?:hai|ba|tư|năm|sáu|bảy|[2-7])|t[2-7]|chủ nhật|cn"
_WEEK = r"tuần (?:này|sau|tới)"
_DATE = r"[0-9]{1,2}[/-][0-9]{1,2}(?:[/-][0-9]{2,4})?"
_DAYS = (
    rf"(?:(?:{_WEEKDAY})(?: {_WEEK})?(?: ,)? )?(?:ngày )?(?P<date>{_DATE})"
    rf"|(?:ngày )?(?:mùng |mồng )?(?P<day>{_NUMBER}) tháng (?P<month>{_NUMBER}|tư|này|sau|tới)"
    r"(?! đầu| cuối)(?: năm (?P<year>20[0-9]{2}))?"
    rf"|(?:(?P<week>{_WEEK}) )?(?P<weekday>{_WEEKDAY})(?: (?P<which>{_WEEK}|này|tới))?"
    rf"|(?:(?:ngày|mùng|mồng|hôm) |(?=(?:{_NUMBER}) tây))(?P<bare>{_NUMBER})(?: tây)?"
    r"(?! ngày| xhour)"
    r"|(?:(?<=đến )|(?<=sang )|(?<=hết )|(?<=tới )|(?<=thành ))(?P<number>[0-9]{1,2})"
    r"(?=$| (?:cơ|nhé|đi|thôi|chứ|được|có|ạ|vì|,|;))"
    r"|(?P<edge>(?:cuối|hết|đầu) tuần)(?: (?P<edge_week>này|sau|tới))?"
    r"|(?P<plain>hôm nay|(?:ngày )?mai|ngày (?:kia|mốt)|(?:(?<=sáng )|(?<=chiều ))(?:nay|mốt)"
    r"|(?:cuối|hết) tháng(?: (?:này|sau|[0-9]{1,2}))?|tomorrow|(?:mon|tues|wednes|thurs|fri)day)"
)
_HOURS = (
    r"(?:(?P<clock>[0-9]{1,2})[hg:](?P<past>[0-9]{2})?"
    rf"|(?P<hour>{_NUMBER})(?: giờ(?: (?P<minute>[0-5][05])(?: phút)?(?! tháng))?"
    r"|(?= rưỡi(?! tỷ| triệu| ph| tiếng))))"
    r"(?P<half> rưỡi)?"
    r"(?: (?P<part>sáng|trưa|chiều|đêm|tối(?! (?:không|sẽ|muốn|bận))))?"
)
_DAWN, _NOON, _FRIDAY, _WEEK_DAYS = 5, 12, "thu 6", 7


class Hour(NamedTuple):
    """A time of day as it was said; `part` is “sang”, “chieu” and so on, or empty."""

    hour: int
    minute: int
    part: str

    def to_time(self, part: str = "") -> time:
        """Return it on the 24-hour clock; without a part of the day, in office hours."""
        part = self.part or part
        is_late = part in ("chieu", "toi") or (part == "dem" and self.hour > _DAWN)
        is_early_afternoon = part in ("", "trua") and 0 < self.hour <= _DAWN
        hour = self.hour + _NOON * (self.hour < _NOON and (is_late or is_early_afternoon))
        return time(hour, self.minute) if hour < 2 * _NOON else time(23, 59)


def read_number(words: str) -> int:
    """Return a number below 40 that is written in digits or in words."""
    if words.isdecimal():
        return int(words)
    parts = fold(words).split()
    if parts[0] == "muoi":
        return 10 + sum(_DIGITS[word] for word in parts[1:])
    first, *rest = (_DIGITS[word] for word in parts if word != "muoi")
    return first * 10 + sum(rest) if len(parts) > 1 else first


def mark_times(sentence: Sentence, today: date) -> Sentence:
    """Put slots in place of the days, hours and durations."""
    timed = sentence.mark(_HOURS, HOUR, _read_hour)
    named = timed.mark(_DAYS, DAY, lambda match: _read_day(timed, match, today))
    return (
        named.mark(
            rf"(?P<count>{_NUMBER}|nửa) (?P<unit>ngày|hôm|tuần|days?|weeks?"
            r"|nguoi(?=$| nua| nhé| vì| đi| ,| duoc))",
            SPAN,
            _count_days,
        )
        .mark(rf"(?P<count>{_NUMBER}|nửa) (?P<unit>phút|tiếng)", MINUTES, _count_minutes)
        .mark(r"(?:tuần|tháng) (?:sau|tới)|(?:vài|ít|dăm) (?:ba )?(?:ngày|hôm)", VAGUE, str)
    )


def mark_bare_day(sentence: Sentence, today: date) -> Sentence:
    """Take the number in “19 cơ” or “20 được không” for a day, where nothing else can be meant."""
    if sentence.list_typed(*TIMES):
        return sentence
    bare = r"(?:[12]?[0-9]|3[01])(?=$| (?:cơ|nhé|đi|thôi|chứ|được|ạ|vậy|,|;))"
    return sentence.mark(bare, DAY, lambda match: _word_day(int(match[0]), today))


def _word_day(day: int, today: date) -> str:
    return f"{day}/{today.month % 12 + 1 if day < today.day else today.month}"


def _read_hour(match: re.Match[str]) -> Hour | None:
    hour = read_number(match["clock"] or match["hour"])
    minute = 30 if match["half"] else int(match["past"] or match["minute"] or 0)
    is_valid = hour <= 2 * _NOON and minute in range(60)
    return Hour(hour, minute, fold(match["part"] or "")) if is_valid else None


def _read_day(sentence: Sentence, match: re.Match[str], today: date) -> str | None:
    """Reword a day for `parse_moment`; None for a word that only looks like one."""
    if match["date"]:  # a weekday beside it stays, so that it is checked
        return re.sub(r" tuan \w+| ,", "", fold(match[0]))
    if match["day"] or match["bare"] or match["number"]:
        return _word_date(match, today)
    if match["weekday"]:
        return fold(f"{match['weekday']} {match['week'] or match['which'] or ''}")
    if match["edge"]:
        is_start = fold(match["edge"]).startswith("dau")
        week = fold(match["edge_week"] or ("sau" if is_start else ""))
        return f"{'thu 2' if is_start else _FRIDAY} {week and 'tuan'} {week}"
    is_name = sentence.extract(match).typed == "Mai" and match.start() > 0
    return None if is_name else re.sub("^nay$", "hom nay", fold(match["plain"]))


def _word_date(match: re.Match[str], today: date) -> str:
    day, month = (
        read_number(match["day"] or match["bare"] or match["number"]),
        fold(match["month"] or ""),
    )
    is_next = (month in ("sau", "toi") and match["month"] != "sáu") or (
        not month and day < today.day
    )
    number = today.month % 12 + 1 if is_next else today.month
    if month not in ("", "nay") and not is_next:
        number = read_number(month)
    return "/".join(map(str, filter(None, (day, number, match["year"])))) if day else "0/0"


def _count_days(match: re.Match[str]) -> int | None:
    is_weeks = fold(match["unit"]).startswith(("tu", "week"))
    return read_number(match["count"]) * (_WEEK_DAYS if is_weeks else 1) or None


def _count_minutes(match: re.Match[str]) -> int:
    count = read_number(match["count"])
    return count if fold(match["unit"]).startswith("ph") else count * 60 or 30


def read_moment(
    sentence: Sentence, now: datetime, hours: dict[str, time], day: date | None = None
) -> datetime | None:
    """Return the moment that a sentence names; None if it names no day or hour.

    `hours` gives the usual hour for each part of the day, and under "" for none; without that, a
    day means its end. An hour alone is on `day`, or today. Of “from … to …” the last day counts.
    Raises NotADate, NoSuchDay, DateInPast, DateTooFar.
    """
    days, said = sentence.list_values(DAY), sentence.list_values(HOUR)
    found = sentence.find(
        rf"(?P<part>{_PART}) (?:{DAY}|{HOUR})|{DAY} (?:buổi |vào buổi )?(?P<after>sáng|chiều)"
        rf"|buổi (?P<alone>{_PART})"
    )
    part = fold(found["part"] or found["after"] or found["alone"]) if found else ""
    if found and found["part"] == "toi":  # also “tới”, until
        part = ""
    if not days and not said and not (part and day):
        return None
    if not days and sentence.list_values(VAGUE):
        raise NotADate(", ".join(sentence.list_typed(*TIMES)))
    # In “dời từ 8h sang 14h” the last hour counts, and in “từ 8h đến 11h” the first.
    said = (
        said[-1:]
        if sentence.find(rf"{HOUR}(?: \S+){{0,2}} (?:sang|thành|xuống|qua)(?: \S+)? {HOUR}")
        else said
    )
    hour = said[0].to_time(part) if said else hours.get(part, hours.get(""))
    wording = days[-1] if days else f"{day or local_date(now):%d/%m/%Y}"
    moment = parse_moment(f"{hour:%H:%M} {wording}" if hour else wording, now)
    _refuse_passed_date(wording, moment, now)
    return moment


def _refuse_passed_date(wording: str, moment: datetime, now: datetime) -> None:
    """Read a date without a year that has just passed as this year's, which raises DateInPast."""
    has_no_year = re.search(r"(?<![0-9/-])[0-9]{1,2}[/-][0-9]{1,2}$", wording)
    if has_no_year and moment - now > timedelta(days=270):
        parse_moment(f"{local_date(moment):%d/%m}/{local_date(moment).year - 1}", now)
