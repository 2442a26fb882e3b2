"""Find the lists of times in a request for a reminder: “on Tuesday and Thursday”."""

from collections.abc import Iterator
from typing import NamedTuple

from handlers.toolkit.grammar.dates_and_times import (
    AHEAD,
    DAY,
    HOUR,
    MINUTES,
    NUMBER,
    PART,
    REVIEW,
    SPAN,
)
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern


class Shortened(NamedTuple):
    """A text in which only the first time of a list is left."""

    text: str
    """Spaces stand in for the other times, so that each word keeps its position."""
    position: int
    """The position of a character of the time that is left."""
    left_out: str
    """The other times, as they were typed."""


_AND = "(?:(?:, )?(?:and|và))"
_UNIT = "(?:ngày|hôm|tuần|days?|weeks?)"
_COUNTS = (
    rf"(?P<first>(?:{NUMBER})(?: (?P<own_unit>{_UNIT}))?)"
    rf"(?P<rest>(?: , (?:{NUMBER})(?: {_UNIT})?)*(?: (?:{_AND}|,) (?:{NUMBER})) (?P<unit>{_UNIT}))"
)
_DAYS = f"{DAY}|{SPAN}|{MINUTES}|{AHEAD}|{REVIEW}"
_HOURS = f"{HOUR}|{PART}"
_TIME = rf"(?:(?:again|vào|lúc|sau|at|on|in) )*(?:{_DAYS}|{_HOURS})(?: nữa)?"
_TIMES = rf"{_TIME}(?: {_TIME})*"
_LIST = rf"(?P<first>{_TIMES})(?P<rest>(?: , {_TIMES})*(?: {_AND} {_TIMES})+)"
_DURATION = f"(?:{SPAN}|{MINUTES})"


def shorten_counts(words: Sentence) -> Iterator[Shortened]:
    """Shorten each list such as “10, 5 and 2 days before …”, in words without marked times."""
    for match in compile_pattern(_COUNTS).finditer(words.line):
        start, stop = words.locate(match)
        is_distance = words.cut(stop, stop + 1).find("trước|before|beo") or (
            words.cut(0, start).find("trước")
        )
        if is_distance:
            rest = words.extract(match, "rest")
            cut = rest if match["own_unit"] else rest.cut(0, -1)
            yield _shorten(words.extract(match, "first"), cut, rest)


def shorten_times(timed: Sentence) -> Iterator[Shortened]:
    """Shorten each list of marked times. An hour or a day that they share is kept."""
    for match in compile_pattern(_LIST).finditer(timed.line):
        first = timed.extract(match, "first")
        rest = timed.extract(match, "rest")
        kinds = "|".join(kind for kind in (_DAYS, _HOURS) if first.find(kind))
        repeats = [*compile_pattern(f"(?:{kinds})(?: nữa)?").finditer(rest.line)]
        if repeats and not (_is_sum(first, rest) or _shares_part_of_day(first, rest)):
            cut = rest.cut(0, rest.locate(repeats[-1])[1])
            yield _shorten(first, cut, cut)


def _is_sum(first: Sentence, rest: Sentence) -> bool:
    """Say whether two durations in different units are one, as “1 hour and 30 minutes” is."""
    if not (first.find(f"{_DURATION}$") and rest.find(f"^{_AND} {_DURATION}(?: nữa)?$")):
        return False
    durations = (*first.list_typed(SPAN, MINUTES), *rest.list_typed(SPAN, MINUTES))
    return len({typed.split()[-1].removesuffix("s") for typed in durations}) > 1


def _shares_part_of_day(first: Sentence, rest: Sentence) -> bool:
    """Say whether the first hour may depend on a later one, as in “8h và 10h tối”."""
    is_open = any(not hour.part for hour in first.list_values(HOUR)) and not first.find(PART)
    return is_open and any(hour.part for hour in rest.list_values(HOUR))


def _shorten(first: Sentence, cut: Sentence, others: Sentence) -> Shortened:
    start = cut.tokens[0].start
    end = cut.tokens[-1].end
    text = first.text[:start] + " " * (end - start) + first.text[end:]
    position = first.drop("nữa").tokens[-1].start
    return Shortened(text, position, others.drop(f"^(?:{_AND}|,)").typed)
