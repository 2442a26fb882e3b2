"""Match criteria items to targets or good practices, and derive the items' answers."""

from decimal import Decimal
from fractions import Fraction

from models.criteria.rules.answers import PERCENT
from models.criteria.rules.kinds import MEASURED, RuleKind
from models.criteria.rules.table import Item
from models.pledges.rules.agreement import AgreementItem
from models.shared.points import round_half_up, round_points
from models.shared.text import fold_text

CONTENTS = "contents"
"""Links an item to the share of the agreement's contents that the unit has carried out."""
PRACTICES = "practices"
"""Links an item to the number of good practices that the unit has shared in the year."""
COMMENDED = "commended"
"""Links an item to the number of the unit's practices that the head has commended."""
ALIKE = Fraction(3, 5)
"""The least share of the shorter name's words that the other name must contain to match."""
FULL = Decimal(100)
EVENTS = (RuleKind.COUNT, RuleKind.BONUS, RuleKind.BINARY)
"""Kinds that are answered by how often something happened, or whether it did."""


def asks_result(item: Item) -> bool:
    """Return whether the item compares a result with a target."""
    return item.kind in MEASURED


def takes_target(item: Item) -> bool:
    """Return whether the item can be linked to a target: it asks for a result, or free points."""
    return asks_result(item) or (item.kind is RuleKind.POINTS and item.max > 0)


def _format_share_of_points(item: Item, share: Fraction) -> str:
    return format_as_typed(round_half_up(min(share, Fraction(1)) * Fraction(item.max)))


def names_match(item: Item, content: AgreementItem) -> bool:
    """Return whether the item's and the target's names are similar enough to suggest a link."""
    one, other = (frozenset(fold_text(text).split()) for text in (item.name_vi, content.text))
    shorter = min(len(one), len(other))
    return shorter > 1 and Fraction(len(one & other), shorter) >= ALIKE


def asks_contents(item: Item) -> bool:
    """Return whether the item asks how much of the agreement is carried out."""
    return (item.unit == PERCENT or item.is_given) and "giao uoc" in fold_text(item.name_vi)


def asks_practices(item: Item) -> bool:
    """Return whether the item asks for new models, good practices or advanced examples."""
    wording = fold_text(f"{item.name_vi} {item.unit}")
    counted = item.kind in EVENTS or (asks_result(item) and item.unit != PERCENT)
    if item.is_given or not counted:
        return False
    return any(phrase in wording for phrase in ("mo hinh", "cach lam", "dien hinh"))


def guess_practice_source(item: Item) -> str:
    """Guess `PRACTICES` or `COMMENDED` from the item's name; empty if outsiders recognise them."""
    name = f" {fold_text(item.name_vi)} "
    if not any(phrase in name for phrase in (" duoc ", " cong nhan ", " bieu duong ")):
        return PRACTICES
    return COMMENDED if " cum " in name or " khoi " in name else ""


def format_practice_answer(item: Item, assigned: Decimal | None, count: int) -> str | None:
    """Format a count of practices as the item's answer; None if the item lacks a needed target."""
    if asks_result(item) and item.target is None and assigned is None:
        return None
    return str(min(count, 1) if item.kind == RuleKind.BINARY else count)


def share_answer(item: Item, assigned: Decimal | None, part: int, whole: int) -> str | None:
    """Format `part` of `whole` as the item's answer; None unless it takes per cent or points."""
    if item.is_given and whole:
        return _format_share_of_points(item, Fraction(part, whole))
    target = item.target if assigned is None else assigned
    if item.unit != PERCENT or not whole or target not in (None, FULL):
        return None
    share = format_as_typed(round_half_up(Fraction(100 * part, whole)))
    return share if target else f"{share}/100"


def format_result_answer(
    item: Item, assigned: Decimal | None, content: AgreementItem, actual: Decimal, plan: Decimal
) -> str | None:
    """Format a target's result as the item's answer; None if it does not fit the item.

    In the same unit it is the result itself, with the plan where the item has no target of its own
    or takes another one. An item in per cent takes the share of the plan that is done; one with
    freely given points takes that share of its points.
    """
    if item.is_given:
        return _format_share_of_points(item, Fraction(actual) / Fraction(plan)) if plan else None
    target = item.target if assigned is None else assigned
    unit = fold_text(item.unit)
    measure = fold_text(content.measure)
    if unit and measure.split()[:1] == unit.split()[:1]:
        own = target is None or (unit == PERCENT and assigned is None)
        return (
            format_as_typed(actual)
            if target == plan or not own
            else f"{format_as_typed(actual)}/{format_as_typed(plan)}"
        )
    if item.unit != PERCENT or target not in (None, FULL):
        return None
    share = format_as_typed(round_half_up(Fraction(actual) / Fraction(plan) * 100))
    return share if target else f"{share}/100"


def format_as_typed(value: Decimal) -> str:
    """Format a number as a user would type it: at most two decimals, without trailing zeros."""
    return f"{round_points(value):f}".rstrip("0").rstrip(".")
