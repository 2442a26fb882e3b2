"""The numbers of a criterion that its scoring rule needs."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property

SUBMISSION_LOG = "submission_log"  # whole days late, known to the system
AUTO_SOURCES = frozenset({SUBMISSION_LOG})
UNCAPPED = Decimal(100_000)  # more points than any table has


@dataclass(frozen=True, slots=True)
class Tier:
    """One level of a tiered item and its fixed points."""

    vi: str
    en: str
    points: Decimal


@dataclass(frozen=True, slots=True)
class Violation:
    """One kind of event that costs `points` each time, `cap` at most (None: no cap of its own).

    `auto_from` names the log that counts it; None means the unit counts it. With `every`, the
    price is for each full so many events.
    """

    code: str
    vi: str
    en: str
    points: Decimal
    cap: Decimal | None
    auto_from: str | None
    every: int


@dataclass(frozen=True)
class Terms:
    """What an item is worth, in which unit it is measured, and the parameters of its kind.

    `max` are its standard points (*điểm chuẩn*), which the table's sums are made of. Its points lie
    between `lowest` and `highest`: from 0 to `max`, unless the table says otherwise. A row without
    standard points gives or takes as many as there are.

    `parameters` holds the numbers that the kind names (`Rule.parameters`), as far as they are
    given; `violations` are what a subtract item counts, or the item deductions of a proportional
    one. What the kind has no use for is None or empty.
    """

    code: str
    label: str = field(compare=False)
    """What people read instead of the code; see `read_table`."""
    max: Decimal
    unit: str
    parameters: Mapping[str, Decimal]
    tiers: tuple[Tier, ...]
    violations: tuple[Violation, ...]

    @property
    def target(self) -> Decimal | None:
        """The target that the table itself sets for every unit."""
        return self.parameters.get("target")

    @property
    def floor_rate(self) -> Decimal | None:
        """The share of the target below which there are no points."""
        return self.parameters.get("floor_rate")

    @property
    def per_percent(self) -> Decimal | None:
        """The points that each per cent below the target costs, in place of a plain share."""
        return self.parameters.get("per_percent")

    @property
    def share_at_target(self) -> Decimal | None:
        """The share of the points for reaching the target, where the rest is for exceeding it."""
        return self.parameters.get("share_at_target")

    @property
    def per_unit(self) -> Decimal | None:
        """The points of one event."""
        return self.parameters.get("per_unit")

    @property
    def every(self) -> int:
        """How many units make one event: 100, if points are given for each full 100 million."""
        return int(self.parameters.get("every", 1))

    @property
    def counts_once(self) -> bool:
        """Whether one event gives all the points, so that it only matters if there was any."""
        return self.every == 1 and self.per_unit == self.highest

    @property
    def taken_max(self) -> Decimal | None:
        """The most that all violations together can take."""
        return self.parameters.get("taken_max")

    @cached_property
    def highest(self) -> Decimal:
        """The most points it can have."""
        if "highest" in self.parameters:
            return self.parameters["highest"]
        if not self.max and self.tiers:
            return self.tiers[0].points
        return UNCAPPED if not self.max and self.per_unit else self.max

    @cached_property
    def lowest(self) -> Decimal:
        """The fewest points it can have: 0, or a negative number."""
        if "below_zero" in self.parameters:
            return -self.parameters["below_zero"]
        return -UNCAPPED if not self.max and self.violations else Decimal(0)

    @cached_property
    def counted(self) -> tuple[Violation, ...]:
        """The violations the unit counts itself, in order."""
        return tuple(violation for violation in self.violations if violation.auto_from is None)
