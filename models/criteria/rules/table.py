"""A cluster's criteria table for one year, read from its document.

The numbers are data: a real cluster changes the tree every year. Points and maxima are exact
Decimals, rates run from 0 to 1, percentages from 0 to 100.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import repeat
from typing import Any

from models.criteria.rules import settings
from models.criteria.rules.answers import Answer
from models.criteria.rules.default_names import read_names
from models.criteria.rules.kinds import GIVEN, WITH_LEVELS, RuleKind
from models.criteria.rules.kinds.rule import Rule, Working
from models.criteria.rules.labels import find_hidden_prefix, write_label
from models.criteria.rules.setting_origins import BALLOT, RuleOrigin, find_origin
from models.criteria.rules.settings import (
    RESCALE,
    UNGRADED,
    BallotRules,
    Band,
    EvidenceType,
    FinalScore,
    Ground,
    Honour,
    PackagePiece,
    PeriodSettings,
    Scale,
    TieBreaker,
)
from models.criteria.rules.terms import UNCAPPED, Terms, Tier, Violation
from models.shared.document_validation import (
    coerce_list,
    coerce_mapping,
    coerce_number,
    coerce_text,
    read_number,
    read_setting,
    read_texts,
    read_translations,
)
from models.shared.points import ZERO

Data = Mapping[Any, Any]


@dataclass(frozen=True)
class Item(Terms):
    """A criterion that is scored: a leaf of the tree.

    `evidence_required`: without a document that proves it, the item counts 0.00.
    """

    name_vi: str
    name_en: str
    kind: RuleKind
    na_allowed: bool
    evidence: tuple[str, ...]
    verifier: str
    late_evidence_allowed: bool
    evidence_required: bool = False
    due: date | None = None
    """The last day on which a unit may score it, where that is earlier than its whole sheet."""
    weight: int = 1
    """How many times its points count; more than once only for a period in an average."""

    @property
    def rule(self) -> Rule:
        """The rule that computes its points."""
        if self.tiers and self.kind in WITH_LEVELS:
            return WITH_LEVELS[self.kind]
        return GIVEN[self.kind] if self._has_no_price else self.kind.rule

    @property
    def is_given(self) -> bool:
        """Whether the points themselves are stated."""
        return self.kind is RuleKind.POINTS or self._has_no_price

    @property
    def _has_no_price(self) -> bool:
        return self.kind in GIVEN and self.per_unit is None and not self.tiers


@dataclass(frozen=True)
class Group:
    """A heading at any depth. Its rows add or take away; `max` is their sum, or their ceiling."""

    code: str
    name_vi: str
    name_en: str
    max: Decimal
    children: tuple[Group | Item, ...]
    label: str = field(compare=False, kw_only=True)
    taken_max: Decimal | None = None
    """The most that its rows take away together: all that its `deducting` items fall short."""

    @cached_property
    def items(self) -> tuple[Item, ...]:
        """Every leaf below, in the order of the document."""
        return tuple(node for node in walk_tree(self.children) if isinstance(node, Item))

    @cached_property
    def codes(self) -> frozenset[str]:
        """The codes of the leaves."""
        return frozenset(item.code for item in self.items)

    @cached_property
    def worth(self) -> Decimal:
        """What all leaves together could give, before any ceiling."""
        return sum((item.max * item.weight for item in self.items), ZERO)

    @cached_property
    def has_weights(self) -> bool:
        """Whether any leaf counts more than once."""
        return any(item.weight > 1 for item in self.items)

    @cached_property
    def added(self) -> Decimal:
        """What its rows give together, each up to its own ceiling."""
        rows = (
            row.standard if isinstance(row, Group) else row.max * row.weight
            for row in self.children
        )
        return sum(rows, ZERO)

    @cached_property
    def standard(self) -> Decimal:
        """What its rows give together, up to its ceiling."""
        return min(self.max or self.added, self.added)

    @cached_property
    def has_ceiling(self) -> bool:
        """Whether its rows could give more than it counts."""
        return self.standard < self.added

    @property
    def is_limited(self) -> bool:
        """Whether it limits what its rows add or take away."""
        return self.has_ceiling or self.taken_max is not None

    @cached_property
    def limited(self) -> tuple[Group, ...]:
        """The groups with a limit at any depth below it."""
        groups = [row for row in self.children if isinstance(row, Group)]
        return tuple(x for group in groups for x in (group, *group.limited) if x.is_limited)

    @cached_property
    def deducting(self) -> tuple[Item, ...]:
        """The leaves that start from their standard points and lose some for each violation."""
        return tuple(item for item in self.items if item.kind is RuleKind.SUBTRACT)

    @cached_property
    def excess(self) -> Decimal:
        """How far its items can go above its standard points; no way under a ceiling."""
        rows = (
            x.excess if isinstance(x, Group) else (x.highest - x.max) * x.weight
            for x in self.children
        )
        return ZERO if self.has_ceiling else sum(rows, ZERO)

    def add_rows(self, points: Mapping[str, Decimal]) -> Decimal:
        """Add up its items' points within the limits of the groups below, but not its own."""
        if not (self.limited or self.has_weights):
            return sum(map(points.get, self.codes, repeat(ZERO)), ZERO)
        rows = (
            row.add_up(points)
            if isinstance(row, Group)
            else points.get(row.code, ZERO) * row.weight
            for row in self.children
        )
        return sum(rows, ZERO)

    def add_up(self, points: Mapping[str, Decimal]) -> Decimal:
        """Add up its items' points within all limits; an item without points adds none."""
        total = self.add_rows(points)
        if self.taken_max is not None:
            faultless = {item.code: item.max for item in self.deducting if item.code in points}
            start = self.add_rows({**points, **faultless}) if self.max else ZERO
            total = max(total, start - self.taken_max)
        return min(total, self.max) if self.has_ceiling else total

    @cached_property
    def highest(self) -> Decimal:
        """Its max; without one, what its items can give, which may be UNCAPPED."""
        return self.max or min(sum((item.highest for item in self.items), ZERO), UNCAPPED)


@dataclass(frozen=True)
class CriteriaTable:
    """Everything one year's scoring needs to know."""

    id: str
    title_vi: str
    title_en: str
    year: int
    applies_to: str
    scale: Scale
    sections: tuple[Group, ...]
    bonus: Group | None
    deductions: Group | None
    evidence_types: Mapping[str, EvidenceType]
    periods: tuple[PeriodSettings, ...]
    not_assigned_treatment: str
    grades: tuple[Band, ...]
    ineligibility: tuple[Ground, ...]
    tie_breakers: tuple[TieBreaker, ...]
    honours: tuple[Honour, ...]
    final_score: FinalScore
    package: tuple[PackagePiece, ...]
    ballot: BallotRules

    @property
    def has_grades(self) -> bool:
        """Whether the table grades the units (*xếp loại*) besides giving them points."""
        return any(band.code != UNGRADED for band in self.grades)

    @cached_property
    def parts(self) -> tuple[Group, ...]:
        """Sections, then bonus and deductions where the table has them."""
        extra = (self.bonus, self.deductions)
        return self.sections + tuple(part for part in extra if part is not None)

    @cached_property
    def caps(self) -> Mapping[str, Decimal]:
        """Part code -> the most it counts: a section's items may go above their standard points."""
        sections = {part.code: part.max + part.excess for part in self.sections}
        return {part.code: sections.get(part.code, part.highest) for part in self.parts}

    @cached_property
    def items(self) -> tuple[Item, ...]:
        """Every leaf, in the order of the document."""
        return tuple(item for part in self.parts for item in part.items)

    @cached_property
    def standard_codes(self) -> frozenset[str]:
        """The items that screens count: bonuses and deductions need no answer."""
        return frozenset(code for section in self.sections for code in section.codes)

    @cached_property
    def dated(self) -> tuple[Item, ...]:
        """The items that have a deadline of their own."""
        return tuple(item for item in self.items if item.due)

    @cached_property
    def by_code(self) -> Mapping[str, Item]:
        """Code -> leaf, in the order of the document."""
        return {item.code: item for item in self.items}

    @cached_property
    def codes(self) -> tuple[str, ...]:
        """The codes of all leaves, in the order of the document."""
        return tuple(self.by_code)

    @cached_property
    def labels(self) -> Mapping[str, str]:
        """Code -> label, of all headings and items."""
        return {node.code: node.label for node in walk_tree(self.parts)}

    @cached_property
    def workings(self) -> dict[tuple[Any, ...], Working]:
        """The cache of recently computed item points; see `sum_sheet`."""
        return {}

    @cached_property
    def full_marks(self) -> dict[tuple[str, Decimal | None], Answer | None]:
        """The cache of the answers that stand for full marks, by item code and assigned target."""
        return {}

    def get_optional_parts(self, period_code: str) -> frozenset[str]:
        """Return the codes of the parts that a unit may leave blank in a period."""
        own = (period.optional_sections for period in self.periods if period.code == period_code)
        return next(own, frozenset())

    def get_item(self, code: str) -> Item:
        """Return the item with this code. Raises KeyError."""
        return self.by_code[code]

    def get_label(self, code: str) -> str:
        """Return what people read for a stored code; the code itself if it is no row's."""
        return self.labels.get(code, code)

    def find_code(self, text: str) -> str:
        """Return the stored code that a label stands for; any other text as it is."""
        codes = {label: code for code, label in self.labels.items()}
        return codes.get(text, text)

    def get_part(self, code: str) -> Group:
        """Return the top-level part that holds the group or item `code`. Raises KeyError."""
        for part in self.parts:
            if any(node.code == code for node in walk_tree([part])):
                return part
        raise KeyError(code)


def read_table(data: Data) -> CriteriaTable:
    """Build the table from a document in which `check_table` finds no fault."""
    hidden = find_hidden_prefix(data)
    title_vi, title_en = read_names(data, "title_vi", "title_en")
    ranking = coerce_mapping(data.get("ranking"))
    return CriteriaTable(
        id=data["id"],
        title_vi=title_vi,
        title_en=title_en,
        year=data["year"],
        applies_to=coerce_text(data.get("applies_to")),
        scale=settings.read_scale(data["scale"]),
        sections=tuple(_read_group(section, hidden) for section in data["sections"]),
        bonus=_read_added_part(data.get("bonus")),
        deductions=_read_added_part(data.get("deductions")),
        evidence_types=settings.read_evidence_types(coerce_mapping(data.get("evidence_types"))),
        periods=tuple(map(settings.read_period, coerce_list(data.get("periods")))),
        not_assigned_treatment=read_setting(
            coerce_mapping(data.get("not_assigned_rule")), "treatment", RESCALE
        ),
        grades=tuple(map(settings.read_band, coerce_list(data["grades"]["bands"]))),
        ineligibility=tuple(map(settings.read_ground, coerce_list(data.get("ineligibility")))),
        tie_breakers=tuple(
            map(settings.read_tie_breaker, coerce_list(ranking.get("tie_breakers")))
        ),
        honours=tuple(map(settings.read_honour, coerce_list(data.get("honours")))),
        final_score=settings.read_final_score(coerce_mapping(data.get("final_score"))),
        package=settings.read_package(data.get("submission_package")),
        ballot=settings.read_ballot(
            coerce_mapping(data.get(BALLOT)), from_file=find_origin(data, BALLOT) is RuleOrigin.FILE
        ),
    )


def _read_group(data: Data, hidden: str) -> Group:
    children = tuple(
        _read_group(child, hidden) if child["kind"] == RuleKind.GROUP else _read_item(child, hidden)
        for child in data["children"]
    )
    most = read_number(data, "max") or ZERO
    taken_max = read_number(data, "taken_max")
    label = write_label(data["code"], hidden)
    return Group(data["code"], *_read_both_names(data), most, children, taken_max, label=label)


def _read_added_part(data: Data | None) -> Group | None:
    """Read the bonus or deductions; without a cap of its own, the sum of its items is the cap.

    An item without a cap of its own has that of the part. Where neither has one, both have a max
    of 0 and their highest is UNCAPPED, like other rows without standard points.
    """
    if data is None:
        return None
    cap = read_number(data, "max")
    rows = tuple(_read_added_row(row, cap) for row in data["items"])
    label = write_label(data["code"])
    part = Group(data["code"], *_read_both_names(data), cap or ZERO, rows, label=label)
    bounded = all(item.max for item in part.items)
    return replace(part, max=part.added) if cap is None and bounded else part


def _read_added_row(data: Data, cap: Decimal | None) -> Group | Item:
    if data["kind"] != RuleKind.GROUP:
        return _read_added_item(data, cap)
    own = read_number(data, "max")
    rows = tuple(_read_added_row(child, own or cap) for child in data["children"])
    label = write_label(data["code"])
    return Group(data["code"], *_read_both_names(data), own or ZERO, rows, label=label)


def _read_added_item(data: Data, cap: Decimal | None) -> Item:
    item = _read_item({**data, "max": data.get("max") or cap})
    if item.tiers:
        # A unit that reached no level needs an answer too.
        nothing = (Tier("Không có", "None", ZERO),) if item.tiers[-1].points else ()
        return replace(item, max=item.tiers[0].points, tiers=item.tiers + nothing)
    return item if item.max else replace(item, parameters={**item.parameters, "highest": UNCAPPED})


def _read_item(data: Data, hidden: str = "") -> Item:
    """Read an item, whose parameters may stand under `params` or beside `max`."""
    params = {**coerce_mapping(data.get("params")), **data}
    counted = (*coerce_list(data.get("violations")), *coerce_list(data.get("item_deductions")))
    name_vi, name_en = _read_both_names(data)
    kind = RuleKind(data["kind"])
    numbers = {name: read_number(params, name) for name in kind.rule.parameters}
    return Item(
        code=data["code"],
        label=write_label(data["code"], hidden),
        max=read_number(data, "max") or ZERO,
        unit=coerce_text(data.get("unit")),
        parameters={name: value for name, value in numbers.items() if value is not None},
        tiers=tuple(map(_read_tier, coerce_list(data.get("tiers")))),
        violations=tuple(map(_read_violation, counted)),
        name_vi=name_vi,
        name_en=name_en,
        kind=kind,
        na_allowed=read_setting(data, "na_allowed", False),
        evidence=read_texts(data.get("evidence")),
        verifier=read_setting(data, "verifier", "head"),
        late_evidence_allowed=read_setting(data, "late_evidence_allowed", False),
        evidence_required=read_setting(data, "evidence_required", False),
        due=date.fromisoformat(str(data["due"])) if data.get("due") else None,
        weight=data.get("weight", 1),
    )


def _read_both_names(data: Data) -> tuple[str, str]:
    return read_names(data, "name_vi", "name_en")


def _read_tier(data: Data) -> Tier:
    return Tier(*read_translations(data), coerce_number(data["points"]) or ZERO)


def _read_violation(data: Data) -> Violation:
    return Violation(
        data["code"],
        *read_translations(data),
        points=coerce_number(data["points"]) or ZERO,
        cap=read_number(data, "cap"),
        auto_from=data.get("auto_from"),
        every=data.get("every", 1),
    )


def walk_tree(nodes: Iterable[Group | Item]) -> Iterator[Group | Item]:
    """Yield these headings and items, and all below them, in document order."""
    for node in nodes:
        yield node
        if isinstance(node, Group):
            yield from walk_tree(node.children)
