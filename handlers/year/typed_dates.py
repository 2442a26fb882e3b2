"""Find a review's deadline, its meeting's start and its venue in a sentence.

“nộp 10/12, họp 8h 28/12 tại hội trường tầng 3” gives all three. Names decide which date is which,
and other words are ignored. A text that could mean something else is refused.
"""

import re
from dataclasses import replace
from datetime import time
from itertools import groupby, pairwise
from typing import NamedTuple
from unicodedata import normalize

from handlers.toolkit.deadlines import is_only_time
from handlers.toolkit.grammar.dates_and_times import (
    DAY,
    DEADLINE_HOURS,
    HOUR,
    MEETING_HOURS,
    MINUTES,
    MOVING,
    SPAN,
    VAGUE,
    WEEKDAY,
    find_hour,
    mark_times,
)
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern
from handlers.toolkit.grammar.venues import resembles_venue
from handlers.year.typed_venue import cut_out_venue
from models.meetings.rules import PLACE_LIMIT
from models.year.refusals import UnclearDates
from models.year.rules.steps import YearStep

DUE = "xdue"
MEETING = "xmeeting"

_LONGEST = 2 * PLACE_LIMIT
_HOURS_OF = {DUE: DEADLINE_HOURS, MEETING: MEETING_HOURS}
_DUE_NAMES = "hạn|nộp|tự chấm|gửi|deadline|due|sheets?|submit|submissions?"
_MEETING_NAMES = (
    "(?<!phòng )(?<!trung tâm )(?<!nơi )(?<!điểm )(?:họp|hội nghị)|tổ chức"
    "|(?:meeting|meet|conference)(?! room| hall| cent)"
)
_CONFERENCE_NAMES = {
    YearStep.MID_REVIEW: "sơ kết|mid year",
    YearStep.YEAR_REVIEW: "tổng kết|year end",
    YearStep.SIGNING: "(?:ký (?:kết )?)?giao ước|ký kết|phát động|signing|launch",
}
_OTHER_MATTER = (
    "trù bị|giao ban|chuyên đề|thẩm định|chấm chéo|giải trình|bàn giao|nộp muộn(?! nhất)|nhắc"
    "|thông báo|hủy|không(?!$)|đã họp|xong rồi|họp xong"
    "|preparatory|appraisal|late|remind|announce|cancel|not"
)
"""Beside these words, a date is not the deadline or the start that is asked for."""
_CLAUSE_BREAK = ",|;|và|còn|and"
_NO_DATE = rf"(?<!{DAY} )(?<!{DAY} năm )20[0-9]{{2}}(?:-20[0-9]{{2}})?|6 tháng|kỳ [12]"
"""The figures in a review's name."""
_SPACED_DATE = re.compile(r"(?<![0-9/])[0-9]{1,2} ?/ ?[0-9]{1,2}(?: ?/ ?20[0-9]{2})?(?![0-9/])")
_RESPELLINGS = (
    (r"(?<![\w./])([0-9]{1,2})\.(0?[1-9]|1[0-2])\.([0-9]{2,4})\b", r"\1/\2/\3"),
    (r"(?<![\w./])(?<!lúc )([0-9]{1,2})\.(0?[1-9]|1[0-2])\b", r"\1/\2"),
    (r"(?<![\w./])([0-9]{1,2})\.([0-5][0-9])\b", r"\1:\2"),
    (r"(/[0-9]+),(?=[0-9])", r"\1;"),
    (r"([0-9][hg:][0-9]{0,2}) [-–] (?=[0-9]{1,2}[hg:])", r"\1   "),
)
"""For “10.12”, “8.30”, “10/12,28/12” and “8h - 11h”. Each keeps the length of the text."""


class TypedMoment(NamedTuple):
    """The words for a day, and an hour. Either may be missing."""

    day: str = ""
    hour: time | None = None


class TypedDates(NamedTuple):
    """What a text says of a review; None for whatever it leaves out."""

    due: TypedMoment | None = None
    meeting: TypedMoment | None = None
    venue: str | None = None
    """Empty if the text says that there is none yet."""
    conference: YearStep | None = None
    """The meeting that it calls by its own name, such as “sơ kết”."""


class _Part(NamedTuple):
    """Some words that hold a time, with DUE or MEETING if a name says whose it is."""

    name: str
    words: Sentence


def read_dates(text: str, alone: str = MEETING) -> TypedDates:
    """Read a text. One unnamed date is that of `alone`; two are the deadline, then the meeting.

    Raises UnclearDates.
    """
    if len(text) > _LONGEST:
        raise UnclearDates(text)
    sentence, venue = cut_out_venue(_mark_words(text), DUE, MEETING)
    if sentence.find(_OTHER_MATTER):
        raise UnclearDates(text)

    conference = _find_conference(sentence)
    if sentence.find(rf"{SPAN}|{MINUTES}|{VAGUE}|[0-9]\S*"):
        # The parser of dates knows more wordings, such as “+7”, if they stand alone.
        if venue or sentence.find(f"{DUE}|{MEETING}|{DAY}|{HOUR}|trước|before"):
            raise UnclearDates(text)
        moments = {alone: TypedMoment(text)}
    else:
        parts = _name_parts(_join_parts(_list_parts(sentence)), alone)
        moments = {part.name: _read_moment(part) for part in parts}

    if venue is None and not (moments or conference):
        moments = {_find_name(sentence) or alone: TypedMoment(text)}
    return TypedDates(moments.get(DUE), moments.get(MEETING), venue, conference)


def _mark_words(text: str) -> Sentence:
    """Put slots in place of the times and their names. A conference's slot holds its step."""
    text = _SPACED_DATE.sub(lambda date: date[0].replace(" ", ""), normalize("NFC", text))
    respelt = text
    for pattern, spelling in _RESPELLINGS:
        respelt = re.sub(pattern, spelling, respelt)

    sentence = _mark_days(mark_times(Sentence.read(respelt)))
    for step, names in _CONFERENCE_NAMES.items():
        sentence = _mark_conference(sentence, names, step)
    sentence = sentence.mark(_MEETING_NAMES, MEETING, str).mark(_DUE_NAMES, DUE, str)
    return replace(sentence.drop(_NO_DATE), text=text)


def _mark_conference(sentence: Sentence, names: str, step: YearStep) -> Sentence:
    return sentence.mark(names, MEETING, lambda _: step)


def _mark_days(timed: Sentence) -> Sentence:
    """Mark the days that only an answer about dates can be trusted to mean."""

    def add_weekday(match: re.Match[str]) -> str | None:
        day, weekday = timed.extract(match).list_values(DAY)
        return f"{weekday} {day}" if compile_pattern(WEEKDAY).fullmatch(weekday) else None

    dated = timed.mark(f"{DAY} (?:, )?{DAY}", DAY, add_weekday).mark_typed(
        "20[0-9]{2}-[0-9]{2}-[0-9]{2}|(?:may|sep) [0-9]{1,2}|[0-9]{1,2} (?:may|sep)",
        DAY,
        lambda match: match[0],
    )
    if dated.find(MOVING):  # a length is then not counted from today
        return dated
    return dated.mark(
        f"{SPAN} nữa|in {SPAN}", DAY, lambda match: f"+{dated.extract(match).list_values(SPAN)[0]}"
    )


def _find_conference(sentence: Sentence) -> YearStep | None:
    """Return the named meeting. The agreement is often signed at a review's conference."""
    named = {step for step in sentence.list_values(MEETING) if isinstance(step, YearStep)}
    reviews = named - {YearStep.SIGNING}
    if len(reviews) > 1:
        raise UnclearDates(sentence.text)
    return next(iter(reviews or named), None)


def _has_hour(words: Sentence) -> bool:
    return bool(words.find(HOUR)) or find_hour(words, _HOURS_OF[MEETING]) is not None


def _list_parts(sentence: Sentence) -> list[_Part]:
    """List the times with their names. A name that stands alone is for the next clause."""
    parts: list[_Part] = []
    heading = ""
    for clause in sentence.split(_CLAUSE_BREAK):
        if clause.find(DAY) or _has_hour(clause):
            parts += (_Part(name or heading, words) for name, words in _split_clause(clause))
            heading = ""
        elif name := _find_name(clause):
            if parts and not parts[-1].name:  # or is it for the last one?
                raise UnclearDates(sentence.text)
            heading = name
    return parts


def _find_name(words: Sentence) -> str:
    """Return whose time some words name. “Hạn nộp cho hội nghị” is the deadline."""
    return next((name for name in (DUE, MEETING) if words.find(name)), "")


def _split_clause(clause: Sentence) -> list[_Part]:
    """Split a clause by its names, which stand either all before their times or all after."""
    slots = [
        (index, token.word in (DUE, MEETING))
        for index, token in enumerate(clause.tokens)
        if token.word in (DUE, MEETING, DAY, HOUR)
    ]
    runs = [list(run) for _, run in groupby(slots, key=lambda slot: slot[1])]
    names = [(run[0][0], run[-1][0] + 1) for run in runs if run[0][1]]
    if not names and len(slots) > 1 and not clause.find(f"{HOUR}|từ|from"):
        cuts = [index + 1 for index, _ in slots[:-1]]
    elif not (clause.find(DUE) and clause.find(MEETING)):
        cuts = []
    elif slots[0][1]:
        cuts = [start for start, _ in names[1:]]
    elif slots[-1][1] or len(names) == 1:
        cuts = [stop for _, stop in names[:-1]]
    else:
        raise UnclearDates(clause.text)

    pieces = (clause.cut(*span) for span in pairwise([0, *cuts, len(clause.tokens)]))
    return [_Part(_find_name(x), x) for x in pieces if x.find(DAY) or _has_hour(x)]


def _join_parts(parts: list[_Part]) -> list[_Part]:
    """Join the day and the hour that “họp 8h, ngày 28/12” gives apart."""
    joined = parts[:1]
    for name, words in parts[1:]:
        last = joined[-1]
        repeats = any(words.find(slot) and last.words.find(slot) for slot in (DAY, HOUR))
        is_lead = not last.name and not last.words.find(DAY)
        if repeats or not (is_lead or name in ("", last.name)):
            joined.append(_Part(name, words))
        else:
            tokens = (*last.words.tokens, *words.tokens)
            joined[-1] = _Part(last.name or name, replace(words, tokens=tokens))
    return joined


def _name_parts(parts: list[_Part], alone: str) -> list[_Part]:
    """Give the unnamed times the names that are left. Refuse a third time."""
    if len(parts) == 1:
        return [_Part(parts[0].name or alone, parts[0].words)]

    taken = [part.name for part in parts if part.name]
    left = [name for name in (DUE, MEETING) if name not in taken]
    has_stray_hour = any(not (part.name or part.words.find(DAY)) for part in parts)
    if has_stray_hour or len(parts) - len(taken) > len(left) or len(taken) > len(set(taken)):
        raise UnclearDates(parts[0].words.text)
    return [_Part(part.name or left.pop(0), part.words) for part in parts]


def _read_moment(part: _Part) -> TypedMoment:
    """Read one time. Of “từ 28/12 sang 30/12” the last counts, and of a meeting's end nothing."""
    words = part.words
    is_moved = bool(words.find(MOVING))
    until = "|đến|tới|to" if is_moved or part.name == DUE else ""
    change = words.find(rf"(?:{DAY}|{HOUR}) (?:sang|thành|qua|xuống|lên{until})(?= .*x)")
    if change and (is_moved or words.find("từ|from")):
        words = words.cut(words.locate(change)[1])

    days = words.list_values(DAY)
    hour = find_hour(words, _HOURS_OF[part.name])
    if len(days) > 1 or not (days or hour) or (words.find(HOUR) and hour is None):
        raise UnclearDates(words.text)
    return TypedMoment(days[0] if days else "", hour)


def names_only_deadline(text: str) -> bool:
    """Say whether a text has a word for the sheets' deadline, and none for a meeting."""
    sentence = Sentence.read(text).drop("gửi")
    return bool(sentence.find(_DUE_NAMES)) and not sentence.find(_MEETING_NAMES)


def names_both_dates(text: str) -> bool:
    """Say whether a text gives both the deadline and the meeting's day by their names."""
    try:
        typed = read_dates(text)
    except UnclearDates:
        return False
    has_days = typed.due and typed.due.day and typed.meeting and typed.meeting.day
    sentence = _mark_words(text)
    return bool(has_days and sentence.find(DUE) and sentence.find(MEETING))


def answers_for_dates(text: str) -> bool:
    """Say whether a text is only a time or a place, or gives a time with its name or a venue."""
    try:
        typed = read_dates(text)
    except UnclearDates:
        return False
    sentence = _mark_words(text)
    if not sentence.find(f"{DAY}|{HOUR}") and typed.venue is not None:
        return not typed.venue or resembles_venue(text)
    is_named = typed.venue or sentence.find(f"{DUE}|{MEETING}")
    return bool(is_named and sentence.find(f"{DAY}|{HOUR}")) or is_only_time(text)
