"""Split a text such as “nộp 30/6, họp 9/7” into a review's deadline and its meeting's day."""

import re
from typing import NamedTuple

from handlers.toolkit.deadlines import is_only_time
from models.shared.text import allow_bare_letters


def _compile(pattern: str) -> re.Pattern[str]:
    return re.compile(allow_bare_letters(pattern), re.IGNORECASE)


_DUE = _compile(
    r"\b(?:hạn(?: chót| cuối)?|nộp|tự chấm|deadline|due|sheets?|submit|submissions?)\b"
    r"(?: (?:bảng|bài|điểm)\b)*"
)
_MEETING = _compile(r"\b(?:(?:ngày )?họp|hội nghị|meeting|meet|conference)\b")
_FILLERS = _compile(r"\b(?:sơ kết|tổng kết|là|đến|trước|và|còn|the|is|are|on|by|and)\b|:(?![0-9])")
_SEPARATOR = _compile(r"[,;\n]| và | and ")
_DATE = re.compile(r"[0-9]/[0-9]")


class TypedDates(NamedTuple):
    """The words for each of the two dates; None for one that the text does not give."""

    due: str | None
    meeting: str | None


def split_dates(text: str) -> TypedDates:
    """Split a text by the names of its dates. One bare date is the meeting's; two are in order."""
    due = _DUE.search(text)
    meeting = _MEETING.search(text)
    if due and meeting:
        first, second = _split_between(text, *sorted((due, meeting), key=re.Match.start))
        parts = (first, second) if due.start() < meeting.start() else (second, first)
        return TypedDates(*map(_strip_names, parts))

    first, *others = _SEPARATOR.split(text)
    if len(others) == 1 and _DATE.search(first) and _DATE.search(others[0]):
        is_meeting_first = _MEETING.search(first) or _DUE.search(others[0])
        parts = (others[0], first) if is_meeting_first else (first, others[0])
        return TypedDates(*map(_strip_names, parts))
    if due:
        return TypedDates(_strip_names(text), None)
    return TypedDates(None, _strip_names(text) if meeting else text)


def _split_between(text: str, first: re.Match[str], second: re.Match[str]) -> tuple[str, str]:
    """Split before the second name, or at a separator if each date stands before its name."""
    is_date_first = any(map(str.isdigit, text[: first.start()]))
    separator = _SEPARATOR.search(text, first.end(), second.start()) if is_date_first else None
    position = (separator or second).start()
    return text[:position], text[position:]


def _strip_names(words: str) -> str:
    for pattern in (_DUE, _MEETING, _FILLERS):
        words = pattern.sub(" ", words)
    return " ".join(words.split()).strip(" ,;.")


def names_deadline(text: str) -> bool:
    """Say whether a text has a word for the sheets' deadline."""
    return _DUE.search(text) is not None


def names_only_deadline(text: str) -> bool:
    """Say whether a text has a word for the sheets' deadline, and none for the meeting."""
    return names_deadline(text) and _MEETING.search(text) is None


def gives_only_dates(text: str) -> bool:
    """Say whether a text holds nothing but one or both dates, with their names."""
    return all(is_only_time(words) for words in split_dates(text) if words is not None)
