"""Theo số lần: fixed points for each event."""

from collections.abc import Iterator, Mapping
from typing import Any, ClassVar

from models.criteria.rules.answers import Answer, check_times, read_times
from models.criteria.rules.kinds.rule import (
    HIGHEST,
    MOST,
    Agreement,
    Rule,
    Target,
    Times,
    Working,
    cap_points,
    check_highest_points,
)
from models.criteria.rules.terms import Terms
from models.shared.document_validation import (
    Fault,
    Path,
    coerce_mapping,
    expect_integer,
    make_fault,
    read_number,
)
from models.shared.grammar.vocabulary import BARE_NO, BARE_YES
from models.shared.points import ZERO
from models.shared.text import fold_text

_HAPPENED = dict.fromkeys((*BARE_YES, "x"), 1) | dict.fromkeys(BARE_NO, 0)


def check_price_within_maximum(path: Path, node: Mapping[Any, Any]) -> Iterator[Fault]:
    """Check that one event is worth no more than the item's maximum."""
    inside = read_number(coerce_mapping(node.get("params")), "per_unit")
    beside = read_number(node, "per_unit")
    per_unit = inside if beside is None else beside
    most = read_number(node, "max")
    if per_unit is not None and most and per_unit > most:
        where = (*path, "per_unit") if inside is None else (*path, "params", "per_unit")
        yield make_fault(where, "per_unit_above_max", per_unit=per_unit, max=most)


class CountRule(Rule):
    """`per_unit` points for each full `every` events, up to the item's highest."""

    parameters = {"per_unit": MOST, "every": expect_integer(1, 1_000_000), **HIGHEST}
    needed = frozenset({"per_unit"})
    agreements: ClassVar[tuple[Agreement, ...]] = (check_price_within_maximum, check_highest_points)

    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        if item.counts_once and (word := fold_text(line).rstrip(".")) in _HAPPENED:
            return Answer(count=_HAPPENED[word])
        return Answer(count=read_times(line, item))

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        check_times(answer.count or 0, item.every)

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        return answer.count is not None

    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        return cap_points(item, (item.per_unit or ZERO) * ((answer.count or 0) // item.every))

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        """Return the fewest events that reach the maximum."""
        return Answer(count=item.every * int(-(-item.max // (item.per_unit or item.max))))
