"""Decide what a number that somebody enters for an item stands for: its result, or its points.

A reading is written in the notation of `parse_answer`, which buttons and actions take. In that
notation a bare number is a result or the position of a level, so no entered text may skip this.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal
from enum import StrEnum

from models.criteria.rules.answers import (
    IN_POINTS,
    LINE_LIMIT,
    PERCENT,
    Answer,
    is_measured_in_points,
)
from models.criteria.rules.items import compute_item_points, parse_answer, read_points
from models.criteria.rules.kinds import COUNTING, MEASURED, RuleKind
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.partial_answers import read_lone_amount, read_lone_count, write_amount
from models.criteria.rules.sentence_answers.answers import is_asked as is_question
from models.criteria.rules.sentence_answers.levels import read_level
from models.criteria.rules.spoken_answers import strip_wording
from models.criteria.rules.table import Item
from models.shared.refusals import NotANumber, Refusal

_NUMBER = re.compile(r"[-−–+]?\d{1,6}(?:[.,，．]\d{1,2})?")
_HALF = Decimal("0.5")


class Meaning(StrEnum):
    """What somebody says that the numbers of a list or a column are."""

    RESULTS = "results"
    POINTS = "points"

    def choose(self, readings: Sequence[str]) -> str:
        """Return the one of `list_readings` that has this meaning, or else the only one."""
        return readings[-1 if self is Meaning.POINTS else 0]


def list_readings(
    item: Item, text: str, target: Decimal | None = None, *, is_asked: bool = False
) -> list[str]:
    """Return one reading of a text, or its result and its points if these score differently.

    Any text but a bare number says itself what it is, and is returned unchanged. With `is_asked`
    the text replies to the item's own question, so a likely result is not doubted. A reading may
    still be incomplete or invalid.
    """
    number = strip_wording(text) if len(text) <= LINE_LIMIT and not is_question(text) else ""
    if is_measured_in_points(item):
        number = number.removesuffix("diem").strip()
    if item.is_given or not _NUMBER.fullmatch(number):
        return [text]
    try:
        points = read_points(item, number).points or Decimal(0)
    except Refusal:
        is_position = number.isdecimal() and 0 < int(number) <= len(item.tiers)
        # Too high for points, it can still lie in a band: “96” for “Từ 95% trở lên”.
        is_share = number[0].isdigit() and any(PERCENT in tier.vi for tier in item.tiers)
        band = read_level(item, number.replace(",", ".") + PERCENT) if is_share else None
        if is_position:
            return [number + IN_POINTS]
        return [band.figures if band else text]
    stated = write_amount(points) + IN_POINTS
    result = _find_level(item, points) if item.tiers else text
    working = compute_reading(item, result, target)
    if working is None:
        is_begun = read_lone_amount(item, text, target) or read_lone_count(item, text)
        if not is_begun:
            return [stated]
        return [text] if is_asked else [text, stated]
    is_clear = working.points == points or (is_asked and _is_likely_result(item, working, points))
    return [result] if is_clear else [result, stated]


def compute_reading(item: Item, reading: str, target: Decimal | None = None) -> Working | None:
    """Compute the points of a reading; None if it is no whole and valid answer."""
    try:
        answer = parse_answer(item, reading, target)
    except Refusal:
        return None
    return compute_item_points(item, answer, assigned_target=target)


def _find_level(item: Item, number: Decimal) -> str:
    """Return the level that a number may name other than by its points; empty if there is none."""
    gives_points = any(tier.points == number for tier in item.tiers)
    has_shares = any("%" in tier.vi for tier in item.tiers)
    is_no_share = gives_points or number <= len(item.tiers)
    figure = write_amount(number)
    if number > 0 and not (has_shares and is_no_share) and (band := read_level(item, figure)):
        return band.figures
    return "" if gives_points else figure


def _is_likely_result(item: Item, working: Working, number: Decimal) -> bool:
    """Say whether a number that could be the item's points is an ordinary reply to its question."""
    if item.tiers:
        return False
    if working.pending or number < item.max * _HALF or number <= 1:
        return True
    if item.kind is RuleKind.SUBTRACT:
        return working.points != item.lowest
    if item.kind in COUNTING:
        return not working.capped and number >= item.every
    return working.rate is None or working.rate >= _HALF


def parse_points_or_result(item: Item, text: str, target: Decimal | None) -> Answer:
    """Read a field that asks for points; `120/100`, `95%` or `đạt` in it is a result."""
    if not (item.kind in MEASURED and ("/" in text or "%" in text)):
        with suppress(NotANumber):
            return read_points(item, text)
    return parse_answer(item, Meaning.POINTS.choose(list_readings(item, text, target)), target)
