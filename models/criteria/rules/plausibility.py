"""Recognise typed answers that are valid but probably a slip, so that they are read back first."""

import re
from dataclasses import dataclass
from decimal import Decimal

from models.criteria.rules.answers import PERCENT, Answer, choose_target
from models.criteria.rules.items import parse_answer
from models.criteria.rules.spoken_answers import strip_wording
from models.criteria.rules.table import Item
from models.shared.points import round_points
from models.shared.refusals import Refusal
from models.shared.text import fold_text

HIGHEST_LIKELY_RATE = 3
"""A percentage above this multiple of its target has probably lost its decimal comma."""
OTHER_UNIT_RATE = 100
"""An amount from this multiple of its target is probably in another unit: đồng for millions."""
LIKELY_PERCENTAGE = 50
"""From here, a count of violations is probably a share of the plan."""
_DAY_AND_MONTH = re.compile(r"^\D*(0?[1-9]|[12][0-9]|3[01])/(0?[1-9]|1[0-2])\D*$")
_OUT_OF = re.compile(r"(?<=[0-9]) (?:tr[eê]n|out of|of) ", re.IGNORECASE)
_YES_OR_NO = frozenset({"khong", "khong co", "chua", "chua co", "dat", "duoc", "dung", "not"})


@dataclass(frozen=True, slots=True)
class Doubt:
    """How a doubtful text was read, and the result that was more probably meant, if any."""

    answer: Answer
    likely: Decimal | None = None


def find_doubt(item: Item, typed: str, assigned_target: Decimal | None = None) -> Doubt | None:
    """Return a doubt about `typed`; None if it is plausible, or no valid answer at all."""
    try:
        answer = parse_answer(item, typed, assigned_target)
    except Refusal:
        return None
    if answer.tier is not None:
        tier = item.tiers[answer.tier - 1]
        is_vague = strip_wording(typed) in _YES_OR_NO - {fold_text(tier.vi), fold_text(tier.en)}
        return Doubt(answer) if is_vague else None
    target = choose_target(item, answer, assigned_target)
    if not answer.actual or not target:
        return (
            Doubt(answer) if max(answer.counts.values(), default=0) >= LIKELY_PERCENTAGE else None
        )
    if item.unit != PERCENT:
        return Doubt(answer) if answer.actual >= target * OTHER_UNIT_RATE else None
    if _DAY_AND_MONTH.search(typed):
        return Doubt(answer)
    likely = _shift_comma(answer.actual, target)
    return None if likely is None else Doubt(answer, likely)


def is_implausible(item: Item, answer: Answer, assigned_target: Decimal | None = None) -> bool:
    """Tell whether a stored percentage looks as if its decimal comma had slipped."""
    target = choose_target(item, answer, assigned_target)
    if item.unit != PERCENT or not answer.actual or not target:
        return False
    return _shift_comma(answer.actual, target) is not None


def _shift_comma(percent: Decimal, target: Decimal) -> Decimal | None:
    """Return 95 for 950 and for 0.95; None for a percentage of the target's magnitude."""
    if percent > target * HIGHEST_LIKELY_RATE:
        return round_points(percent / 10)
    if percent <= 1 and percent * 100 <= target * HIGHEST_LIKELY_RATE:
        return percent * 100
    return None


def replace_result(typed: str, result: Decimal) -> str:
    """Return `typed` with another result; a target and deductions after it are kept."""
    return re.sub(r"^[^/;]*", format(result.normalize(), "f"), re.sub(_OUT_OF, "/", typed))
