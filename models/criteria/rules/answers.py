"""A unit's answer to one criterion, and helpers that parse it from what an official types."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import lru_cache
from typing import Any
from unicodedata import normalize

from models.criteria.refusals import WrongUnit
from models.criteria.rules.terms import Terms
from models.shared.points import PLACES, parse_decimal, strip_hidden_characters
from models.shared.refusals import NegativeNumber, OutOfRange, TooManyDecimals, WholeNumberNeeded
from models.shared.text import fold_text

# -- values ---------------------------------------------------------------------------------------


PERCENT = "%"
MOST_PERCENT = Decimal(1000)  # a plan done ten times over; above it a comma was forgotten
MOST_TIMES = 1000  # events or violations in one year


@dataclass(frozen=True, slots=True)
class Answer:
    """What a unit states for one item; the fields its kind has no use for stay None.

    `actual` and `target` are in the item's unit; `tier` is the number of the level, 1 for the
    first in the document; `count` is events of a count, bonus or deduction item; `counts` is
    violation code -> times. `not_assigned`: the unit was not given this task.
    """

    actual: Decimal | None = None
    target: Decimal | None = None
    tier: int | None = None
    met: bool | None = None
    count: int | None = None
    counts: Mapping[str, int] = field(default_factory=dict)
    not_assigned: bool = False
    points: Decimal | None = None
    """Points that the unit states, without the result that they come from."""

    @property
    def said(self) -> tuple[Any, ...]:
        """All its values, as a hashable key."""
        counts = tuple(self.counts.items())
        amounts = (self.actual, self.target, self.tier, self.count, self.points)
        return (*amounts, self.met, self.not_assigned, counts)


def serialize_answer(answer: Answer) -> dict[str, Any]:
    """Convert an answer for a JSON column: decimals as text, unstated fields left out."""
    stated: dict[str, Any] = {
        "actual": None if answer.actual is None else str(answer.actual),
        "target": None if answer.target is None else str(answer.target),
        "points": None if answer.points is None else str(answer.points),
        "tier": answer.tier,
        "met": answer.met,
        "count": answer.count,
        "counts": dict(answer.counts) or None,
        "not_assigned": answer.not_assigned or None,
    }
    return {name: value for name, value in stated.items() if value is not None}


def deserialize_answer(data: Mapping[str, Any]) -> Answer:
    """Restore an answer that `serialize_answer` wrote."""
    decimals = {
        name: Decimal(data[name]) for name in ("actual", "target", "points") if name in data
    }
    return Answer(**{**data, **decimals})


@lru_cache(maxsize=5000)
def parse_stored_answer(data: str) -> Answer | None:
    """Parse an answer from a JSON column's text. Cached, since most are read repeatedly."""
    stated = json.loads(data)
    return None if stated is None else deserialize_answer(stated)


def choose_target(item: Terms, answer: Answer, assigned_target: Decimal | None) -> Decimal | None:
    """Return the target that applies: the head's, else the unit's own, else the table's."""
    if assigned_target is not None:
        return assigned_target
    return item.target if answer.target is None else answer.target


def keep_counts(earlier: Answer | None, given: Answer) -> Answer:
    """Keep an item's earlier deduction counts if the new answer gives only a result.

    Typing "95; 0" clears them.
    """
    if given.actual is None or given.counts or earlier is None:
        return given
    return replace(given, counts=earlier.counts)


def check_amount(amount: Decimal | None, limit: Decimal) -> None:
    """Refuse an amount below zero, above `limit` or with a third decimal."""
    if amount is None:
        return
    if amount < 0:
        raise NegativeNumber(str(amount))
    if amount * 100 % 1:
        raise TooManyDecimals(str(amount), PLACES)
    if amount > limit:
        raise OutOfRange(limit)


def check_times(times: int, every: int = 1) -> None:
    """Refuse a negative or implausibly large count; `every` units make one event."""
    if times < 0:
        raise NegativeNumber(str(times))
    if times > MOST_TIMES * every:
        raise OutOfRange(Decimal(MOST_TIMES * every))


# -- typed ----------------------------------------------------------------------------------------
# Helpers for the kinds' `read` methods.


LINE_LIMIT = 200  # characters; the longest level of a table still fits
NOTE_LIMIT = 1000  # characters of the note to an item

IN_POINTS = "pts"
"""Follows a number in a button to say that it is points, whatever the item is measured in."""

_NOT_ASSIGNED = frozenset({"khong giao", "khong giao chi tieu", "khong duoc giao", "kgct", "na"})
_FIGURE = re.compile(r"[0-9０-９.,，．\s]+")
_TIMES = re.compile(
    r"([0-9０-９])\s*(?:lần|lượt|lan|đợt|cuộc|buổi|vụ|việc|người|trường hợp|mô hình|sáng kiến)\b",
    re.IGNORECASE,
)
_NONE = frozenset({"khong", "khong co", "khong phat sinh", "khong xay ra", "-", "–"})
_WHOLE = re.compile(r"[0-9０-９]{1,20}")


def append_target(declared: Answer | None, typed: str) -> str:
    """Append the target of the `declared` answer to a typed result that names none."""
    if declared is None or declared.target is None or "/" in typed or says_not_assigned(typed):
        return typed
    measure, semicolon, rest = typed.partition(";")
    return f"{measure.strip()}/{declared.target:f}{semicolon}{rest}"


def says_not_assigned(line: str) -> bool:
    """Tell whether `line` says that the task was not assigned: "không giao", "kgct", "n/a"."""
    return fold_text(line).replace("/", "") in _NOT_ASSIGNED


def is_measured_in_points(item: Terms) -> bool:
    """Tell whether “85 điểm” may be the item's result, as that of an index is."""
    return fold_text(item.unit).startswith(("diem", "point"))


def read_amount(item: Terms, typed: str, beside: str = "") -> Decimal:
    """Parse a result or a target, with or without the item's unit: "120 tỷ đồng".

    `beside` is the number on the other side of the slash, which may show how thousands are written.
    """
    number = _strip_unit(item, typed)
    if number.endswith(("%", "％")):
        if item.unit != PERCENT:
            raise WrongUnit(item.unit)
        number = number[:-1].rstrip()
    return parse_decimal(number, _strip_unit(item, beside))


def _strip_unit(item: Terms, typed: str) -> str:
    """Strip the item's unit from a number, however it is typed ("ty dong", "TỈ ĐỒNG")."""
    number = typed.strip()
    figure = _FIGURE.match(number)
    suffix = number[figure.end() :] if figure else ""
    if figure and suffix and _fold_unit(suffix) == _fold_unit(item.unit):
        return figure[0].rstrip()
    return number


def _fold_unit(words: str) -> str:
    return fold_text(words).replace("y", "i")


def strip_counting_words(typed: str) -> str:
    """Strip counting words such as “lần” from after numbers; “không có” becomes 0."""
    if fold_text(typed) in _NONE:
        return "0"
    return _TIMES.sub(r"\1", normalize("NFC", typed)).strip()


def read_times(typed: str, item: Terms | None = None) -> int:
    """Parse a count of events: "2", "2 lần", or "3 cuộc" if that is the item's unit."""
    typed = strip_counting_words(typed if item is None else _strip_unit(item, typed))
    if _WHOLE.fullmatch(typed):
        return int(parse_decimal(typed))
    parse_decimal(typed)
    raise WholeNumberNeeded(strip_hidden_characters(typed))
