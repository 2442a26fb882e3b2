"""The interface that each kind of criterion implements, and helpers that the kinds share."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, ClassVar

from models.criteria.rules.answers import Answer
from models.criteria.rules.terms import Terms, Violation
from models.shared.document_validation import (
    Check,
    Fault,
    Path,
    coerce_mapping,
    expect_amount,
    make_fault,
    read_number,
)
from models.shared.points import HUNDREDTH, ZERO, round_points

Taken = tuple[tuple[Violation, int, Decimal], ...]
"""(violation, times, points taken after its cap), in order."""
Agreement = Callable[[Path, Mapping[Any, Any]], Iterator[Fault]]
"""A check that an item's values are consistent. It skips those that the shape check rejects."""

Target = Decimal | None
"""The target that the head has given the unit for the item, if any."""
Times = Mapping[str, int]
"""Source -> how often the system itself has counted something: {"submission_log": 3} days late."""

SECTIONS = "sections"
BONUS = "bonus"
DEDUCTIONS = "deductions"

NONE = Decimal(0)
POINTS = expect_amount(NONE, Decimal(100_000))
MOST = expect_amount(HUNDREDTH, Decimal(100_000))
HIGHEST: Mapping[str, Check] = {"highest": MOST}
"""For kinds that can give more than an item's standard points."""
TAKING: Mapping[str, Check] = {"taken_max": MOST, "below_zero": POINTS}
"""For kinds that take points off: their common cap, and how far below 0 an item may go."""
RATE = expect_amount(NONE, Decimal(1), places=4)


@dataclass(frozen=True, slots=True)
class Working:
    """An item's points, with the steps of their calculation.

    `points`: the item's lowest to its highest, mostly 0.00 to its max; None while `pending`, to be
    computed for the whole cluster.
    `rate`: result / target with four places (0.9250). `raw`: points before limits and item
    deductions. `taken`: what violations cost. `capped`: more was earned than the max; `floored`:
    more was taken than there was; `below_floor`: the result was below the floor rate. `answered`
    False: nothing to count yet, so 0.00. `unproven`: answered, but without the document that must
    prove it, so 0.00.
    """

    points: Decimal | None
    rate: Decimal | None = None
    raw: Decimal | None = None
    taken: Taken = ()
    capped: bool = False
    floored: bool = False
    below_floor: bool = False
    pending: bool = False
    not_assigned: bool = False
    answered: bool = True
    unproven: bool = False


class Rule(ABC):
    """The scoring rule of one kind of criterion: from a unit's answer to points.

    A rule has no state: the item holds the numbers. The kind's questions, wording and spreadsheet
    formula are in `handlers/criteria/kinds`.
    """

    part: ClassVar[str] = SECTIONS
    """Where items of the kind stand: SECTIONS, or in BONUS or DEDUCTIONS alone."""
    parameters: ClassVar[Mapping[str, Check]] = {}
    """The kind's values in a table's document, under `params` or beside the item's other keys."""
    lists: ClassVar[Mapping[str, Check]] = {}
    """The kind's lists: `tiers`, `violations` or `item_deductions`."""
    needed: ClassVar[frozenset[str]] = frozenset()
    """The parameters and lists that an item must have."""
    agreements: ClassVar[tuple[Agreement, ...]] = ()
    """The checks that these agree with each other and with the item's maximum."""

    @abstractmethod
    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        """Parse a typed answer. Raises the refusal that says what is expected."""

    @abstractmethod
    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        """Refuse an answer that is invalid for the item; an incomplete one is accepted."""

    @abstractmethod
    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        """Tell whether `answer` has everything needed to compute the points."""

    @abstractmethod
    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        """Compute the points of a complete answer."""

    @abstractmethod
    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        """Return the answer of a unit that has done everything, and nothing wrong."""


class Compared(Rule):
    """A kind whose points need the results of the whole cluster, once self-scoring is closed."""

    @abstractmethod
    def compare(
        self, item: Terms, answers: Mapping[int, Answer], targets: Mapping[int, Decimal]
    ) -> Mapping[int, Decimal]:
        """Map each unit's id to its points, 0.00 to max; `targets` are the head's."""


def cap_points(item: Terms, points: Decimal, taken: Taken = ()) -> Working:
    """Cap points at the item's highest, subtract what is taken, and apply its lower limit."""
    left = min(points, item.highest) - sum_violation_costs(item, taken)
    return Working(
        points=round_points(max(left, item.lowest)),
        raw=round_points(points),
        taken=taken,
        capped=points > item.highest,
        floored=left < item.lowest,
    )


def sum_violation_costs(item: Terms, taken: Taken) -> Decimal:
    """Return the cost of all violations, after their common cap."""
    whole = sum((points for _, _, points in taken), ZERO)
    return whole if item.taken_max is None else min(whole, item.taken_max)


def check_highest_points(path: Path, node: Mapping[Any, Any]) -> Iterator[Fault]:
    """Check that an item's highest points are not below its standard points."""
    inside = coerce_mapping(node.get("params"))
    most = read_number(node, "max")
    for place, held in ((("highest",), node), (("params", "highest"), inside)):
        highest = read_number(held, "highest")
        if highest is not None and most is not None and highest < most:
            yield make_fault((*path, *place), "highest_below_max", highest=highest, max=most)
