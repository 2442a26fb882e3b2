"""The rules that were read from a file's wording are proposals: no sum can confirm them.

Each is shown with worked examples. One that is declined becomes freely given points.
"""

from collections.abc import Collection, Iterator, Mapping
from copy import deepcopy
from dataclasses import dataclass
from decimal import Decimal
from itertools import chain
from typing import Any

from models.criteria.rules.answers import PERCENT, Answer
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import CriteriaTable, Item, read_table
from models.criteria.rules.transcript.entries import IMPORTED, list_siblings, remove_rule
from models.criteria.rules.transcript.scoring import find_points
from models.criteria.rules.transcript.wording import (
    count_events_per_price,
    lacks_gain,
    lacks_loss,
    parse_deduction,
    split_clauses,
)
from models.shared.points import ZERO

_SHORT_BY = 3
"""The per cent by which an example misses its target."""
_TIMES = 2
"""How often something happens in an example."""


@dataclass(frozen=True, slots=True)
class Example:
    """What an item gives: for a level's `words`, or if something happens so many `times`."""

    words: str
    times: int | None
    points: Decimal


@dataclass(frozen=True, slots=True)
class RuleProposal:
    """An item with a rule, and what that rule gives. The points of a deduction are negative."""

    item: Item
    examples: tuple[Example, ...]


def list_proposals(data: Mapping[str, Any]) -> list[RuleProposal]:
    """List the rules of an imported table's document, which must be valid."""
    proposals = (
        RuleProposal(item, tuple(_compute_examples(item))) for item in read_table(data).items
    )
    return [proposal for proposal in proposals if proposal.examples]


def _compute_examples(item: Item) -> Iterator[Example]:
    def score(answer: Answer) -> Decimal:
        points = compute_item_points(item, answer).points or ZERO
        return ZERO - points if item.kind is RuleKind.DEDUCTION else points

    for place, tier in enumerate(item.tiers, 1):
        yield Example(tier.vi, None, score(Answer(tier=place)))
    if item.kind is RuleKind.SUBTRACT:
        none = {violation.code: 0 for violation in item.violations}
        yield Example("", 0, score(Answer(counts=none)))
        for violation in item.violations:
            times = _TIMES * violation.every
            yield Example(violation.vi, times, score(Answer(counts=none | {violation.code: times})))
    elif item.kind is RuleKind.PROPORTIONAL and item.unit == PERCENT and item.target:
        for result in (item.target, max(item.target - _SHORT_BY, ZERO)):
            yield Example(f"{result.normalize():f}%".replace(".", ","), None, score(Answer(result)))
    elif item.per_unit:
        for times in (0, item.every, _TIMES * item.every):
            yield Example("", times, score(Answer(count=times)))


def decline_rules(data: Mapping[str, Any], codes: Collection[str]) -> dict[str, Any]:
    """Return the document with these items scored freely; their rules stay in their words."""
    changed = deepcopy(dict(data))
    for entry in chain.from_iterable(list_siblings(changed)):
        inside = entry.get("children") or entry.get("items")
        # A deduction inside a part has no points that could be given freely.
        if entry.get("code") in codes and not inside and entry.get("max") != 0:
            remove_rule(entry)
    return changed


def find_contradictions(table: CriteriaTable) -> list[RuleProposal]:
    """List the rules that go beyond their own words, as earlier versions could read them.

    These are a penalty that earns points, a price for several events that is paid for each, and
    in an imported table a price whose direction was guessed.
    """
    is_imported = table.id.startswith(IMPORTED)
    items = (x for x in table.items if _contradicts_wording(x) or (is_imported and _is_guessed(x)))
    return [RuleProposal(item, tuple(_compute_examples(item))) for item in items]


def _is_guessed(item: Item) -> bool:
    if item.kind is RuleKind.COUNT:
        return lacks_gain(item.name_vi)
    return any(lacks_loss(loss.vi) for loss in item.violations)


def _contradicts_wording(item: Item) -> bool:
    if item.kind is RuleKind.SUBTRACT:
        return any(loss.every == 1 < count_events_per_price(loss.vi) for loss in item.violations)
    priced = [rule for rule in split_clauses(item.name_vi) if item.per_unit in find_points(rule)]
    earns = item.kind is RuleKind.COUNT and any(map(parse_deduction, priced))
    return earns or (item.every == 1 and any(count_events_per_price(rule) > 1 for rule in priced))
