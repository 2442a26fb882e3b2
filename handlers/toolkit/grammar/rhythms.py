"""Read how often a reminder is to come: “ngày 25 hằng tháng”."""

import re
from dataclasses import replace
from datetime import date, datetime
from typing import NamedTuple

from handlers.toolkit.grammar import dates_and_times as times
from handlers.toolkit.grammar import english_times
from handlers.toolkit.grammar.dates_and_times import DAY, NUMBER, REPEATED
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern
from models.reminders.refusals import OtherRhythm
from models.reminders.rules.timing import LAST_DAY, Frequency, Rhythm
from models.shared.dates import get_local_date, parse_moment
from models.shared.refusals import NoSuchDay
from models.shared.text import fold_text


class Repetition(NamedTuple):
    """What some words say of a rhythm. A bare “every” says nothing but that there is one."""

    frequency: Frequency | None = None
    day: int = 0
    month: int = 0
    is_other: bool = False
    """It is a rhythm in which no reminder comes, such as every day."""


_FREQUENCIES = {
    Frequency.WEEKLY: "tuần|week|weekly",
    Frequency.MONTHLY: "tháng|month|monthly",
    Frequency.QUARTERLY: "quý|quí|quarter|quarterly",
}
_UNIT = (
    r"(?P<unit>ngày|hôm|tuần|tháng|quý|quí|năm|giờ|tiếng|phút"
    r"|(?:minute|hour|day|weekday|week|fortnight|month|quarter|year)s?)"
)
_COUNT = rf"(?P<count>{NUMBER}|nửa|other|two|three)"
_WEEKDAY = rf"{times.WEEKDAY}|{english_times.WEEKDAY}"
_PART = r"(?:buổi )?(?:sáng|trưa|chiều|tối|đêm|morning|afternoon|evening)"
_ONCE = r"(?:một|1) lần"
# “Ngân hàng” is a bank, and without diacritics “giấy mời” ends like “mỗi”.
_NOUNS = ("ngân", "khách", "cửa", "nhà", "giao", "nhận", "mua", "lấy", "đặt", "giấy", "xếp")
_EVERY = "".join(f"(?<!{noun} )" for noun in _NOUNS) + "(?:mỗi|hằng|hàng|every|each)"
_LEAD = r"(?:(?:cứ|định kỳ|đều đặn|lặp lại) )*"
_OTHER_RHYTHMS = (
    r"các ngày (?:từ (?:hôm )?nay|làm việc|trong tuần)|cách (?:ngày|tuần|tháng)"
    r"|daily|hourly|yearly|annually|biweekly|fortnightly"
    rf"|(?:{_EVERY} |một |1 )?(?:ngày|tuần|tháng|quý|năm) (?:[2-9]|hai|ba) lần"
    rf"|(?:[2-9]|hai|ba) lần (?:mỗi |một |1 )?(?:ngày|tuần|tháng|quý|năm)"
    rf"|(?:{_WEEKDAY}|tuần|ngày làm việc)(?: (?:của|tuần|đầu|tiên|cuối|cùng))+"
    rf" {_EVERY} (?:tháng|quý)"
    rf"|(?:(?:{times.WEEKDAY}|ngày [0-9]+)(?: (?:, |và )?[0-9][0-9,-]*)+) {_EVERY} (?:tuần|tháng)"
)
_MONTH_OF_QUARTER = (
    rf"(?:(?<=[0-9] )|(?=.* {_EVERY} quý))"  # else it may be her words: “số liệu tháng cuối quý”
    r"(?:của )?tháng (?P<place>đầu|giữa|cuối|thứ (?:nhất|hai|ba|[123]))(?: tiên| cùng)?(?: của)?"
    rf" (?:{_EVERY} quý|quý(?: {_EVERY} quý)?)"
)
_EDGE_OF_PERIOD = (
    rf"{_LEAD}(?:ngày )?(?P<place>đầu|cuối)(?: tiên| cùng)?(?: của)?(?: tuần| tháng| quý)?"
    rf" {_EVERY} (?P<unit>tuần|tháng|quý)"
)
_INTERVAL_OF = rf"(?:cứ|cách|định kỳ|{_EVERY})(?: sau)?"
_INTERVALS = (
    rf"{_LEAD}{_INTERVAL_OF} {_COUNT} {_UNIT}(?! nữa| trước)(?: {_ONCE})?",
    rf"{_COUNT} {_UNIT} (?:{_ONCE}|lần)",
    rf"{_LEAD}(?:of )?{_EVERY} {_UNIT}(?! này| sau| tới| mai)(?: {_ONCE})?",
    r"(?P<unit>ngày|tuần|tháng|quý|(?<!thứ )năm) nào cũng(?! được)",
    r"(?P<unit>weekly|monthly|quarterly)(?=$| on| at| to)",
)
_EACH = (
    rf"{_LEAD}{_EVERY}(?= (?:{_PART}|{_WEEKDAY}))|(?<!vị )nào cũng(?! được)|định kỳ(?=$| [0-9])"
    rf"|(?:cứ (?:đến|tới|vào)|^cứ|^định kỳ)(?= (?:{_PART} )?(?:{_WEEKDAY}|ngày [0-9]+(?!\S)))"
    rf"|các(?: ngày)?(?= (?:{_PART} )?(?:{_WEEKDAY}))|(?:cứ|định kỳ)(?= .*{REPEATED}$)"
)
_PLACES = {"dau": 1, "nhat": 1, "1": 1, "giua": 2, "hai": 2, "2": 2, "cuoi": 3, "ba": 3, "3": 3}
_FRIDAY = 5


def mark_rhythms(sentence: Sentence) -> Sentence:
    """Put a slot with a `Repetition` in place of the words that ask for a series."""
    marked = (
        sentence.mark(_OTHER_RHYTHMS, REPEATED, lambda _: Repetition(is_other=True))
        .mark(_MONTH_OF_QUARTER, REPEATED, _read_month_of_quarter)
        .mark(_EDGE_OF_PERIOD, REPEATED, _read_edge)
    )
    for pattern in _INTERVALS:
        marked = marked.mark(pattern, REPEATED, _read_interval)
    marked = marked.mark(_EACH, REPEATED, _read_each)
    if not marked.find(REPEATED):
        return sentence

    edge = r"(?:ngày )?(?P<place>đầu|cuối) (?P<unit>tuần|tháng|quý)(?! này| sau| tới)"
    bare_day = rf"(?<!thứ )(?<!ngày )(?<!mùng )(?<!mồng )(?<!giờ )[0-9]{{1,2}}(?= {REPEATED})"
    marked = marked.mark(bare_day, DAY, lambda match: f"ngày {match[0]}")
    return marked.mark(edge, REPEATED, _read_edge)


def _read_frequency(unit: str) -> Frequency | None:
    for frequency, words in _FREQUENCIES.items():
        if compile_pattern(f"(?:{words})s?").fullmatch(unit):
            return frequency
    return None


def _read_interval(match: re.Match[str]) -> Repetition:
    frequency = _read_frequency(match["unit"])
    count = fold_text(match.groupdict().get("count") or "1")
    if frequency is Frequency.MONTHLY and count in ("3", "ba", "three"):
        return Repetition(Frequency.QUARTERLY)
    return Repetition(frequency, is_other=frequency is None or count not in ("1", "mot"))


def _read_each(match: re.Match[str]) -> Repetition | None:
    """Read a bare “every”. After other words, “moi” and “hàng” rather end a noun."""
    before = fold_text(match.string[: match.start()])
    is_after_words = before and not re.search(r"(?:vao|,|[0-9]\S*)$", before)
    return None if is_after_words and match[0] in ("moi", "hang", "hàng") else Repetition()


def _read_month_of_quarter(match: re.Match[str]) -> Repetition:
    return Repetition(Frequency.QUARTERLY, month=_PLACES[fold_text(match["place"]).split()[-1]])


def _read_edge(match: re.Match[str]) -> Repetition:
    """Read the beginning or the end of each working week, month or quarter."""
    frequency = _read_frequency(match["unit"])
    place = _PLACES[fold_text(match["place"])]
    last_day = _FRIDAY if frequency is Frequency.WEEKLY else LAST_DAY
    month = place if frequency is Frequency.QUARTERLY else 0
    return Repetition(frequency, 1 if place == 1 else last_day, month)


def read_rhythm(
    when: Sentence, now: datetime, earlier: Rhythm | datetime | None = None
) -> Rhythm | None:
    """Return the rhythm that marked words ask for, whose day may be open; None if they ask none.

    What they leave out is that of the `earlier` rhythm or time, which they correct.
    Raises OtherRhythm, NoSuchDay.
    """
    said: list[Repetition] = when.list_values(REPEATED)
    if not said and not isinstance(earlier, Rhythm):
        return None
    days = [_read_day(wording, now) for wording in when.list_values(DAY)]
    has_several_times = len(days) > 1 or len(when.list_values(times.HOUR)) > 1
    if has_several_times or times.list_other_days(when) or any(x.is_other for x in said):
        raise OtherRhythm

    rhythm = _begin_rhythm(_choose_frequency(said, days, earlier), earlier)
    for part in (*said, *days):
        is_weekly = rhythm.frequency is Frequency.WEEKLY
        if part.frequency and (part.frequency is Frequency.WEEKLY) != is_weekly:
            raise OtherRhythm  # “thứ Sáu hằng tháng”
        rhythm = replace(rhythm, day=part.day or rhythm.day, month=part.month or rhythm.month)

    hour = times.choose_hour(when, rhythm.hour)
    is_once = when.find(f"{times.SPAN}|{times.MINUTES}|{times.VAGUE}|{times.AHEAD}|{times.REVIEW}")
    if hour is None or is_once or not all(day.day for day in days):
        rhythm = replace(rhythm, day=0)
    return replace(rhythm, hour=hour or rhythm.hour)


def _choose_frequency(
    said: list[Repetition], days: list[Repetition], earlier: Rhythm | datetime | None
) -> Frequency:
    """Return the frequency that is named or kept, or that “every” has before a day."""
    if not said and isinstance(earlier, Rhythm):
        return earlier.frequency
    named = {x.frequency for x in said if x.frequency} or {x.frequency for x in days if x.frequency}
    if len(named) != 1:
        raise OtherRhythm
    return named.pop()


def _begin_rhythm(frequency: Frequency, earlier: Rhythm | datetime | None) -> Rhythm:
    """Return a rhythm with as much of an earlier rhythm or time as suits the frequency."""
    is_weekly = frequency is Frequency.WEEKLY
    if isinstance(earlier, Rhythm):
        keeps_day = is_weekly == (earlier.frequency is Frequency.WEEKLY)
        return replace(earlier, frequency=frequency, day=earlier.day if keeps_day else 0)

    hour = times.get_default_hour(earlier)
    if earlier is None:
        return Rhythm(frequency, 0, hour)
    first = get_local_date(earlier)
    if frequency is Frequency.QUARTERLY:
        return Rhythm(frequency, first.day, hour, _find_month_of_quarter(first))
    return Rhythm(frequency, first.isoweekday() if is_weekly else first.day, hour)


def _find_month_of_quarter(day: date) -> int:
    return (day.month - 1) % 3 + 1


def _read_day(wording: str, now: datetime) -> Repetition:
    """Read a day that every week or month has; nothing for a single one, such as “mai”."""
    if compile_pattern(f"{_WEEKDAY}|(?:đầu|cuối) tuần").fullmatch(wording):
        return Repetition(Frequency.WEEKLY, get_local_date(parse_moment(wording, now)).isoweekday())
    if compile_pattern("(?:cuối|hết) tháng").fullmatch(wording):
        return Repetition(Frequency.MONTHLY, LAST_DAY)
    if match := compile_pattern("ngày ([0-9]+)").fullmatch(wording):
        day = int(match[1])
        if not 1 <= day <= LAST_DAY:
            raise NoSuchDay(wording)
        return Repetition(Frequency.MONTHLY, day)
    return Repetition()
