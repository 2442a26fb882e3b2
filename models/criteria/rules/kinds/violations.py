"""Violations: counted events that take points away, each with its price and its cap."""

import re
from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any

from models.criteria.refusals import CountedByTheSystem, CountsNeeded
from models.criteria.rules.answers import Answer, check_times, read_times, strip_counting_words
from models.criteria.rules.kinds.rule import MOST, Taken
from models.criteria.rules.terms import AUTO_SOURCES, Terms, Violation
from models.shared.document_validation import (
    Fault,
    Path,
    check_repeated_codes,
    coerce_mapping,
    expect_choice,
    expect_code,
    expect_integer,
    expect_record,
    expect_text,
    iterate_mappings,
    make_fault,
    read_number,
)

VIOLATION = expect_record(
    {"code": expect_code(40), "vi": expect_text(300), "points": MOST},
    {
        "en": expect_text(300),
        "cap": MOST,
        "auto_from": expect_choice(AUTO_SOURCES),
        "every": expect_integer(1, 1000),
    },
)
_BETWEEN_COUNTS = re.compile(r"\s*;\s*|\s*,\s+|\s+")


def check_prices_within_caps(path: Path, node: Mapping[Any, Any]) -> Iterator[Fault]:
    """Check that a violation's price exceeds neither its own cap nor the item's maximum.

    It may be more where the item says how far below 0 it goes, or has no standard points.
    """
    inside = read_number(coerce_mapping(node.get("params")), "below_zero")
    below = read_number(node, "below_zero") if inside is None else inside
    most = (read_number(node, "max") or None) if below is None else None
    for key in ("violations", "item_deductions"):
        entries = list(iterate_mappings(node, key))
        for repetition in check_repeated_codes(entries):
            yield make_fault((*path, *repetition.path), repetition.code, **repetition.params)
        for place, violation in entries:
            points = read_number(violation, "points")
            cap = read_number(violation, "cap")
            if points is not None and cap is not None and cap < points:
                yield make_fault((*path, *place, "cap"), "cap_below_points", cap=cap, points=points)
            if points is not None and most is not None and points > most:
                where = (*path, *place, "points")
                yield make_fault(where, "violation_above_max", points=points, max=most)
            if "every" in violation and "auto_from" in violation:  # lateness is priced by the day
                yield make_fault((*path, *place, "every"), "unknown_key", key="every")


def read_counts(item: Terms, line: str) -> dict[str, int]:
    """Parse one number for each violation that the unit counts; a single 0 means none at all.

    Between numbers: spaces, semicolons, or commas with a space ("2 0", "2; 0", "2, 0").
    """
    times = [read_times(piece) for piece in _BETWEEN_COUNTS.split(strip_counting_words(line))]
    codes = [violation.code for violation in item.counted]
    if times == [0]:
        return dict.fromkeys(codes, 0)
    if not codes and item.violations:
        raise CountedByTheSystem(item.label)
    if len(times) != len(codes):
        raise CountsNeeded(len(codes), len(times))
    return dict(zip(codes, times, strict=True))


def check_counts(item: Terms, counts: Mapping[str, int]) -> None:
    """Refuse counts that only the system makes, and negative or implausibly large ones."""
    known = {violation.code: violation for violation in item.violations}
    for name, times in counts.items():
        if known[name].auto_from is not None:
            raise CountedByTheSystem(item.label)
        check_times(times)


def list_violation_costs(item: Terms, answer: Answer, automatic: Mapping[str, int]) -> Taken:
    """Return each violation with its count and its cost after its cap."""
    return tuple(
        _compute_violation_cost(violation, answer, automatic) for violation in item.violations
    )


def _compute_violation_cost(
    violation: Violation, answer: Answer, automatic: Mapping[str, int]
) -> tuple[Violation, int, Decimal]:
    if violation.auto_from is None:
        times = answer.counts.get(violation.code, 0)
    else:
        times = automatic.get(violation.auto_from, 0)
    points = violation.points * (times // violation.every)
    return violation, times, points if violation.cap is None else min(points, violation.cap)
