"""Collect the numbers that the entries of a table apply, each in its role."""

from dataclasses import dataclass, field
from decimal import Decimal

from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.table import Group, Item
from models.criteria.rules.transcript.mentions import PointAmount
from models.criteria.rules.transcript.model import Direction
from models.criteria.rules.transcript.wording import is_bonus_or_deduction

MINUS = Direction.MINUS
PLUS = Direction.PLUS
Numbers = set[tuple[str, Decimal | None]]
"""Points with their direction, which is empty for standard points."""


@dataclass(slots=True)
class AppliedNumbers:
    """The numbers that some entries of a table apply, by their roles."""

    amounts: Numbers = field(default_factory=set)
    rates: Numbers = field(default_factory=set)
    limits: Numbers = field(default_factory=set)
    shared: Numbers = field(default_factory=set)
    """The limits for all that an entry adds or takes."""
    steps: set[Decimal | None] = field(default_factory=set)
    """For how many occasions the rates are."""
    outer_limit: Decimal | None = None
    """The limit of the block around them, beside which a higher one of their own does nothing."""

    def add_limit(self, direction: str, points: Decimal | None) -> None:
        """Add a limit for all that an entry adds or takes."""
        if points:
            self.limits.add((direction, points))
            self.shared.add((direction, points))

    def add_price(self, direction: str, price: Decimal, cap: Decimal | None, every: int) -> None:
        """Add a price for each occasion, with its own limit."""
        self.rates.add((direction, price))
        self.amounts.add((direction, price))
        self.limits.add((direction, cap))
        if price != cap:
            self.steps |= {Decimal(1), Decimal(every)}

    def add_item(self, item: Item) -> None:
        """Add an item's points, levels, prices and limits."""
        direction = {RuleKind.BONUS: PLUS, RuleKind.DEDUCTION: MINUS}.get(item.kind, "")
        self.amounts |= {(direction, x) for x in (item.max, *(x.points for x in item.tiers)) if x}
        self.amounts |= {("", tier.points) for tier in item.tiers if not tier.points}
        self.add_limit(direction, item.max)
        if item.per_unit:
            self.add_price(direction or PLUS, item.per_unit, item.max, item.every)
            self.add_limit(direction or PLUS, item.max)
        for loss in item.violations:
            self.add_price(MINUS, loss.points, loss.cap, loss.every)
            self.add_limit(MINUS, None if len(item.violations) > 1 else loss.cap)
        if item.kind not in ADDED:
            self.add_limit(MINUS, item.max)
            self.add_limit(MINUS, item.taken_max)

    def add_group(self, group: Group, direction: str) -> None:
        """Add a heading's points and limits."""
        self.amounts |= {(direction, group.max), (MINUS, group.taken_max)}
        self.add_limit(direction, group.max)
        self.add_limit(MINUS, group.taken_max)
        if not direction and is_bonus_or_deduction(group.name_vi):
            self.amounts.add((PLUS, group.max))
            self.add_limit(PLUS, group.max)
        elif not direction and all(item.max for item in group.items):
            self.add_limit(MINUS, group.max)


def has_amount(numbers: Numbers, amount: PointAmount) -> bool:
    """Tell whether an amount is among the numbers, in its direction if it states one."""
    return any(x == amount.points and amount.direction in ("", sign) for sign, x in numbers)
