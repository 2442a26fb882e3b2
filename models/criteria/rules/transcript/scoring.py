"""Infer an item's scoring rule from its wording; if in doubt, its points are given freely."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import pairwise
from typing import Any

from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.transcript.model import Direction, Line, Times
from models.criteria.rules.transcript.wording import (
    Priced,
    count_events_per_price,
    find_total_limit,
    has_other_numbers,
    is_degree,
    limits_losses,
    list_point_mentions,
    note_loss,
    parse_deduction,
    parse_level,
    parse_price_each,
    parse_unsigned_price,
    split_clauses,
    states_gain,
    states_rate,
    strip_marks,
)
from models.shared.text import fold_text

SAID_AT_MOST = 300
_FORMULA = re.compile(
    r"công thức|[\w)] ?[*×] ?[\w(]|% (?:tổng )?(?:số )?điểm|\btrừ (?:từ )?(?:[0-9]|hết|toàn bộ)",
    re.IGNORECASE,
)
_LOWER_BOUND = re.compile(r"\btừ [1-9](?!.{0,40}trở (?:xuống|lên))", re.IGNORECASE)
_ON_TOP = re.compile(r"\b(?:cộng|thưởng|thêm):? [0-9]|[^\W\d] \+[0-9]", re.IGNORECASE)
_BEYOND = re.compile(r"\b(?:thêm|vượt|thưởng)\b|[;.] ", re.IGNORECASE)
_BARE_LIMIT = re.compile(r"(?:tối đa|không quá) [0-9.,]+ ?(?:điểm|đ)", re.IGNORECASE)
_NOTHING = re.compile(r"(?::| thì)? không (?:được |có |cho |tính |chấm ){1,2}điểm$", re.IGNORECASE)
_EVERYTHING = re.compile(r"(?::| thì)? (?:đạt|được|cho|chấm) điểm tối đa$", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Scoring:
    """An item's kind and parameters in the document's shape; `left` is the unapplied wording."""

    kind: RuleKind
    values: Mapping[str, Any]
    left: str = ""
    kept: tuple[str, ...] = ()
    """The sentences that `left` is made of."""


def serialize_levels(steps: Sequence[Priced]) -> Mapping[str, Any]:
    """Write levels in the document's shape."""
    return {
        "tiers": [
            {"vi": shorten_text(step.words), "points": convert_to_document_number(step.points)}
            for step in steps
        ]
    }


def are_levels(steps: Sequence[Priced], most: Decimal) -> bool:
    """Tell whether these must be levels: distinct names, with points descending from `most`."""
    points = [step.points for step in steps]
    falling = all(high > low for high, low in pairwise(points))
    names = {fold_text(shorten_text(step.words)) for step in steps}
    return len(points) > 1 and points[0] == most and falling and len(names) == len(steps)


def reaches_bottom(lowest: Priced) -> bool:
    """Tell whether every unit finds a level; below “từ 96% đến 97%: 3 điểm” there is none."""
    return not lowest.points or not _LOWER_BOUND.search(lowest.words)


def are_ordered(lines: Sequence[Line]) -> bool:
    """Tell whether there are several lines, all with points that only fall or only rise."""
    points = [line.points for line in lines if line.points is not None]
    return len(points) == len(lines) > 1 and sorted(set(points)) in (points, points[::-1])


def sounds_like_levels(lines: Sequence[Line]) -> bool:
    """Tell whether lines name degrees of one thing, in the order of their points."""
    return are_ordered(lines) and 2 * sum(is_degree(line.name) for line in lines) > len(lines)


def split_rules(text: str) -> list[str]:
    """Split an explanation into its lines, and a line with several prices into its sentences."""
    rules = []
    for line in text.splitlines():
        parts = split_clauses(line)
        readers = (
            parse_deduction,
            parse_level,
            parse_price_each,
            _NOTHING.search,
            _EVERYTHING.search,
        )
        prices = sum(any(read(part) for read in readers) for part in parts)
        rules += parts if prices > 1 or len(parts) <= 1 else [strip_marks(line.strip(), " -–+•*;.")]
    return rules


def find_points(rule: str) -> list[Decimal]:
    """Return the points that a sentence names, with or without the word for them."""
    priced = parse_level(rule) or parse_deduction(rule)
    return (
        [priced.points]
        if priced
        else [points for points in list_point_mentions(rule) if points is not None]
    )


def is_all_or_nothing(rule: str, most: Decimal | None) -> bool:
    """Tell whether a sentence names an item's full points, and ends with giving none."""
    return bool(_NOTHING.search(rule)) and most in list_point_mentions(rule)


def find_loss(text: str) -> Decimal | None:
    """Return the first price that a text says is taken off."""
    return next(
        (loss.points for rule in split_rules(text) if (loss := parse_deduction(rule))), None
    )


def read_stated_scoring(
    name: str,
    more: str,
    most: Decimal,
    losses: Sequence[Priced] = (),
    direction: str = "",
    times: Mapping[str, str] | None = None,
) -> Scoring:
    """Return the kind that an item's words give it; free points unless every price is understood.

    `losses` are prices that stand in a column. A price without a sign has the `direction`.
    `times` says for some sentences how often they count; their other numbers are then conditions.
    """
    explained = split_rules(more)
    named = [
        clause
        for clause in split_clauses(name)
        if set(find_points(clause)) - {most} or not explained
    ]
    rules = [*named, *explained]
    scoring = _read_losses(rules, most, losses, direction, times or {})
    if not losses and not any(map(_FORMULA.search, rules)):
        scoring = scoring or _read_levels(rules, most)
        scoring = scoring or _read_count(rules, most, name, direction, times or {})
    scoring = scoring or Scoring(RuleKind.POINTS, {}, kept=tuple(rules))
    left = set(scoring.kept)
    kept = tuple(rule for rule in explained if rule in left or len(rule) > SAID_AT_MOST)
    return replace(scoring, left="; ".join(kept), kept=kept)


def _read_losses(
    rules: Sequence[str],
    most: Decimal,
    given: Sequence[Priced],
    direction: str,
    times: Mapping[str, str],
) -> Scoring | None:
    losses = list(given)
    caps = []
    rest = []
    for rule in rules:
        if loss := parse_deduction(rule) or (
            direction == Direction.MINUS and parse_unsigned_price(rule)
        ):
            losses.append(loss)
        elif limits_losses(rule) or (
            _BARE_LIMIT.fullmatch(rule) and find_total_limit(rule) != most
        ):
            caps.append(find_total_limit(rule) or most)
            rest.append(rule)
        elif set(find_points(rule)) - {most} or _FORMULA.search(rule) or _NOTHING.search(rule):
            return None
        else:
            rest.append(rule)
    if not losses or len(caps) > 1 or any(loss.points > most for loss in losses):
        return None
    if any(has_other_numbers(loss.words) and loss.words not in times for loss in losses):
        return None
    # A common limit that the amounts cannot reach together shows that they repeat.
    do_repeat = bool(caps) and caps[0] > sum(loss.points for loss in losses)
    for at, loss in enumerate(losses):
        usual = Times.EACH if do_repeat or states_rate(loss.words) else Times.ONCE
        if loss.cap is None and times.get(loss.words, usual) == Times.ONCE:
            losses[at] = replace(loss, cap=loss.points)
    values = {
        **_build_violations(losses),
        **({"params": {"taken_max": convert_to_document_number(caps[0])}} if caps else {}),
    }
    return Scoring(RuleKind.SUBTRACT, values, kept=tuple(rest))


def _read_levels(rules: Sequence[str], most: Decimal) -> Scoring | None:
    read = [
        parse_level(_EVERYTHING.sub(f": {most:f}", _NOTHING.sub(": 0", rule))) for rule in rules
    ]
    steps = [step for step in read if step]
    rest = [rule for rule, step in zip(rules, read, strict=True) if not step]
    if any(set(find_points(rule)) - {most} or is_degree(rule) for rule in rest):
        return None
    if any(map(_ON_TOP.search, rules)):
        return None
    for order in (steps, steps[::-1]):
        if are_levels(order, most) and reaches_bottom(order[-1]):
            return Scoring(RuleKind.TIERED, serialize_levels(order), kept=tuple(rest))
    return None


def _read_count(
    rules: Sequence[str], most: Decimal, name: str, direction: str, times: Mapping[str, str]
) -> Scoring | None:
    priced = [rule for rule in rules if set(find_points(rule)) - {most} or parse_level(rule)]
    gain = parse_price_each(priced[0]) if len(priced) == 1 else None
    if gain is None or gain.points >= most or gain.cap not in (None, most):
        return None
    # “Cộng” may come on top of the item's points, unless the price is all that the item says.
    is_whole_item = gain.words in name and not goes_beyond(name)
    is_on_top = (
        _ON_TOP.search(gain.words)
        and not is_whole_item
        and most not in map(find_total_limit, rules)
    )
    is_stated = states_gain(gain.words) and not is_on_top
    is_told = direction == Direction.PLUS and gain.words in times
    if (has_other_numbers(gain.words) and not is_told) or not (
        is_stated or direction == Direction.PLUS
    ):
        return None
    params = {"per_unit": convert_to_document_number(gain.points), **write_every(gain.words)}
    return Scoring(RuleKind.COUNT, {"params": params}, kept=tuple(rules))


def goes_beyond(words: str) -> bool:
    """Tell whether words speak of more than what is asked for."""
    return _BEYOND.search(words) is not None


def write_every(rule: str) -> dict[str, int]:
    """Write for how many events a sentence's price is, unless it is for each."""
    return {"every": every} if (every := count_events_per_price(rule)) > 1 else {}


def _build_violations(losses: Sequence[Priced]) -> Mapping[str, Any]:
    entries = []
    for at, loss in enumerate(losses, 1):
        words = shorten_text(note_loss(loss.words))
        entry = {"code": f"v{at}", "vi": words, "points": convert_to_document_number(loss.points)}
        if loss.cap is not None and loss.cap >= loss.points:
            entry["cap"] = convert_to_document_number(loss.cap)
        entries.append(entry | write_every(loss.words))
    return {"violations": entries}


def shorten_text(words: str, limit: int = SAID_AT_MOST) -> str:
    """Cut a text to the limit, after a whole word, with an ellipsis."""
    if len(words) <= limit:
        return words
    whole_words = words[:limit].rpartition(" ")[0].rstrip(" ,;:")
    return (whole_words or words[: limit - 1]) + "…"


def convert_to_document_number(points: Decimal) -> int | float:
    """Convert points to an int or float for a document."""
    return int(points) if points == points.to_integral_value() else float(points)
