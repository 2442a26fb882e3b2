"""The lines of a transcript as a tree."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from decimal import Decimal

from models.criteria.rules.transcript.model import Line
from models.criteria.rules.transcript.scoring import find_points, reaches_bottom, shorten_text
from models.criteria.rules.transcript.wording import (
    Priced,
    clean_text,
    is_bonus_or_deduction,
    spell_rate,
)
from models.shared.text import fold_text

ZERO = Decimal(0)
_BARE_PRICE = re.compile(r"(?:[-−–+]|trừ |cộng )?[0-9][0-9.,]* ?(?:điểm|đ)(?!\w)", re.IGNORECASE)
"""A rule that begins with its amount is for what its row names."""


@dataclass(slots=True)
class Node:
    """A line with what stands below it."""

    at: int
    line: Line
    children: list[Node] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """The headings that it stood under before it was moved to the bonuses or deductions."""
    levels: bool = False
    """Only one of the children counts."""
    details: list[Node] = field(default_factory=list)
    """Lines that are not items, but explain how this one is scored."""
    whole: bool = False
    """The head has said that it is one item, whatever stands inside."""
    ceiling: bool = False
    """It counts the sum of its children up to its own points."""
    is_guess: bool = False
    """Only the sums above it suggest that ceiling."""
    holds_prices: bool = False
    """Some of its rows count for each occasion, as far as its own points allow."""
    takes: bool = False
    """It is a deduction of the heading above it, or a block of such deductions."""
    gives: Node | None = None
    """The bonus, or block of bonuses, for which it stands among the rows of a heading."""
    sources: tuple[int, ...] = ()
    """The other lines whose words it has taken over."""

    @property
    def stated(self) -> Decimal | None:
        """The standard points that its own line states."""
        return self.line.points if self.line.is_scored else None

    @property
    def worth(self) -> Decimal | None:
        """Its own points, else those of what is inside; none if nothing there has any."""
        if self.stated:
            return self.stated
        inside = [child.worth or ZERO for child in self.children]
        return (max(inside, default=ZERO) if self.levels else sum(inside, ZERO)) or None

    @property
    def added(self) -> Decimal:
        """What the lines inside add up to."""
        return sum((child.worth or ZERO for child in self.children), ZERO)

    @property
    def is_aside(self) -> bool:
        """Whether it heads bonuses or deductions that no sum of standard points counts."""
        return not self.line.counted and is_bonus_or_deduction(self.line.name)

    @property
    def is_level(self) -> bool:
        """Whether its points could be those of a level; these may be 0."""
        return self.line.is_scored or self.line.points == 0

    @property
    def is_rule(self) -> bool:
        """Whether it, or a line inside, names a price."""
        lines = (node.line for node in self.walk())
        return any(
            line.points is not None or line.minus is not None or find_points(line.text)
            for line in lines
        )

    def walk(self) -> Iterator[Node]:
        """Yield the node and everything below it, in the order of the file."""
        yield self
        for child in sorted((*self.children, *self.details), key=lambda node: node.at):
            yield from child.walk()

    def make_item(self, *, levels: bool = False) -> None:
        """Make it a single item: the lines inside become its levels, or else its details.

        Ranges of points, and levels with further prices, are kept as words.
        """
        self.line = replace(self.line, points=self.worth, each=False)
        tiers = [child for child in self.children if child.is_level]
        rest = [child for child in self.children if not child.is_level]
        rest += [inner for tier in tiers for inner in (*tier.children, *tier.details)]
        is_exact = not any(tier.line.up_to for tier in tiers)
        is_exact &= len({bool(tier.line.written) for tier in tiers}) == 1
        is_complete = not any(node.is_rule or node.line.number for node in (*rest, *self.details))
        best = list_levels(self) if levels and is_exact and is_complete else []
        self.levels = (
            len(best) > 1 and best[0].points == self.line.points and reaches_bottom(best[-1])
        )
        self.details += rest if self.levels else self.children
        self.children = [Node(tier.at, tier.line) for tier in tiers] if self.levels else []


def list_levels(node: Node) -> list[Priced]:
    """List the lines inside as levels, the best first, merging those with equal points."""
    words: dict[Decimal, list[str]] = {}
    for child in node.children:
        if child.is_level:
            words.setdefault(child.worth or ZERO, []).append(clean_text(child.line.text))
    levels = [Priced("; ".join(words[points]), points) for points in sorted(words, reverse=True)]
    if len({fold_text(shorten_text(step.words)) for step in levels}) == len(levels):
        return levels
    return [replace(step, words=f"{step.points:f}: {step.words}") for step in levels]


def describe_line(line: Line) -> str:
    """Return a line's words together with the points that its cells give it."""
    named_points = set(find_points(line.name))
    prices = []
    is_spelled = line.each and bool(rate := spell_rate(line.written)) and rate in line.more
    if (
        line.points is not None
        and (abs(line.points) not in named_points or line.each)
        and not is_spelled
    ):
        unit = "" if "đ" in line.written.lower() or line.each else " điểm"
        written = re.sub(r"(?<=[0-9]) ?/", " điểm/", line.written) if line.each else line.written
        prices.append(f"{written or _format_points(line.points)}{unit}")
    for verb, points in (("cộng", line.plus), ("trừ", line.minus)):
        if points and points not in named_points:
            prices.append(f"{verb} {_format_points(points)} điểm")
    name = f"{line.name.rstrip(':.;')}: {', '.join(prices)}" if prices else line.name
    is_price = not (prices or named_points) and _BARE_PRICE.match(line.more)
    return f"{name.rstrip(':.;')}: {line.more}" if is_price else f"{name}\n{line.more}".strip()


def _format_points(points: Decimal) -> str:
    return f"{points:f}".replace(".", ",")
