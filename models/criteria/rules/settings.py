"""A criteria table's settings: scale, periods, grades, honours and ballots."""

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import Any

from models.criteria.rules.default_names import read_names
from models.shared.document_validation import (
    coerce_list,
    coerce_mapping,
    coerce_text,
    read_number,
    read_setting,
    read_texts,
    read_translations,
)
from models.shared.points import ZERO

Data = Mapping[Any, Any]

# -- closed lists ---------------------------------------------------------------------------------
# The allowed values of a criteria table's enumerated settings.


RESCALE = "rescale"
FULL_MARKS = "full_marks"
TREATMENTS = frozenset({RESCALE, FULL_MARKS})

UNGRADED = "KAD"
"""The code of the one grade of a table that grades nobody."""

PEER = "peer"
SYSTEM = "system"
VERIFIERS = frozenset({"head", PEER, SYSTEM})
ALL = "all"
CROSS_ITEMS = frozenset({PEER, ALL})  # what peers score: what they verify, or all they can
REVIEWS = {"SK6": "Sơ kết 6 tháng đầu năm", "TK": "Tổng kết năm"}
WEEKS = tuple(f"W{n}" for n in range(1, 54))
SIZES = (
    {*WEEKS},
    {f"T{n}" for n in range(1, 13)},
    {f"Q{n}" for n in range(1, 5)},
    {"SK6"},
    {"TK"},
)
"""Every period that can be scored, the shortest first: weeks, months, quarters, half a year."""
PERIODS = frozenset().union(*SIZES)
AVERAGE = "average"
SUM = "sum"
ADDED_UP = frozenset({AVERAGE, SUM})  # how a period is derived from shorter ones
LAYERS = frozenset({"self", "cross", "standing", "agreed"})
FORMATS = frozenset({"pdf", "docx", "xlsx", "image", "url", "system"})
FINAL_METHODS = frozenset({"agreed", "standing", "mean_cross", "weighted"})
EFFECTS = frozenset({"no_flag", "no_honour", "deferred", "unranked"})
BREAKERS = frozenset({"section", "deductions", "bonus", "layer_mean", "secret_ballot"})
PASS_BASES = frozenset({"members_total", "present", "issued", "collected", "valid"})


class Layer(StrEnum):
    """Whose scores: the unit's own, its peers', the appraisers', the conference's."""

    SELF = "self"
    CROSS = "cross"
    STANDING = "standing"
    AGREED = "agreed"


class Aggregation(StrEnum):
    """How several peers' scores of one item become one."""

    DEFAULT = "default"  # by how many there are: median, drop_extremes, trimmed
    MEAN = "mean"
    MEDIAN = "median"
    DROP_EXTREMES = "drop_extremes"  # without one highest and one lowest
    TRIMMED = "trimmed"  # without a quarter at each end


# -- settings -------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Scale:
    """The limits of a table's points. `deduction_max` is None if deductions have no common cap."""

    base_max: Decimal
    bonus_max: Decimal
    deduction_max: Decimal | None
    final_min: Decimal
    may_exceed_base: bool


@dataclass(frozen=True, slots=True)
class EvidenceType:
    """A kind of document that proves a result. `auto`: the system has it already.

    `decision`: a decision, known by its number, its date and who issued it.
    """

    code: str
    vi: str
    en: str
    formats: tuple[str, ...]
    auto: bool
    decision: bool = False


@dataclass(frozen=True, slots=True)
class PeriodSettings:
    """A scoring period of the year; its `optional_sections` may stay blank.

    `from_periods` is one of ADDED_UP if the period is derived from shorter ones and not filled in.
    """

    code: str
    name_vi: str
    name_en: str
    ranked: bool
    optional_sections: frozenset[str]
    from_periods: str = ""


@dataclass(frozen=True, slots=True)
class Band:
    """A grade: the least percentage of the total, of every section, and of every item."""

    code: str
    vi: str
    en: str
    min_total: Decimal
    min_each_section: Decimal
    min_each_item: Decimal = ZERO


@dataclass(frozen=True, slots=True)
class Ground:
    """A ground of ineligibility; `effect` is one of EFFECTS. It never changes the points."""

    code: str
    effect: str
    vi: str
    en: str


@dataclass(frozen=True, slots=True)
class TieBreaker:
    """One step of telling equals apart, when a single place must be filled."""

    by: str
    section: str | None
    direction: str | None
    layer: str | None


@dataclass(frozen=True, slots=True)
class Honour:
    """An honour for the best units: how many, the grade needed, and whether a vote confirms it."""

    rank: int
    code: str
    vi: str
    en: str
    count: int
    needs_grade: str | None
    needs_ballot: bool


@dataclass(frozen=True, slots=True)
class FinalScore:
    """How the layers of scores become one. `weights` sum to 1, or are empty.

    Of the cross layer: `aggregate` is one of Aggregation; with fewer than `min_received`
    scores an item has none; `items` (CROSS_ITEMS) says which items peers score.
    """

    method: str
    fallback_order: tuple[str, ...]
    weights: Mapping[str, Decimal]
    reviewers_per_unit: int
    trim_extremes_from: int | None
    aggregate: str
    min_received: int
    items: str


@dataclass(frozen=True, slots=True)
class PackagePiece:
    """A document that a unit hands in together with its scores."""

    evidence: str
    required: bool
    signed_by_vi: str


@dataclass(frozen=True, slots=True)
class BallotRules:
    """How a ballot is held unless its opener says otherwise. `min_share` runs from 0 to 1."""

    quorum: str  # a share of the member units, "2/3"
    pass_basis: str
    min_share: Decimal
    secret: bool
    own_unit_vote_allowed: bool
    reopen_on_tie: bool
    citable: bool
    """Whether the cluster's own table states this majority, so that a paper may cite it."""
    is_form_binding: bool
    """Whether the cluster's own table states `secret`, so that no chair may choose otherwise."""
    is_majority_set: bool
    """Whether the cluster has set the majority, also if in an earlier table or in the workbook."""


def read_scale(data: Data) -> Scale:
    """Read the scale of a valid document."""
    return Scale(
        base_max=read_number(data, "base_max") or ZERO,
        bonus_max=read_number(data, "bonus_max") or ZERO,
        deduction_max=read_number(data, "deduction_max"),
        final_min=read_number(data, "final_min") or ZERO,
        may_exceed_base=read_setting(data, "may_exceed_base", True),
    )


def read_evidence_types(data: Data) -> dict[str, EvidenceType]:
    """Read the evidence types by their codes, in the order of the document."""
    return {code: _read_evidence_type(code, entry) for code, entry in data.items()}


def _read_evidence_type(code: str, data: Data) -> EvidenceType:
    vi, en = read_translations(data)
    return EvidenceType(
        code,
        vi,
        en,
        read_texts(data.get("formats")),
        auto=read_setting(data, "auto", False),
        decision=read_setting(data, "decision", False),
    )


def read_period(data: Data) -> PeriodSettings:
    """Read a period; by default it is ranked."""
    name_vi, name_en = read_names(data, "name_vi", "name_en")
    return PeriodSettings(
        code=data["code"],
        name_vi=name_vi,
        name_en=name_en,
        ranked=read_setting(data, "ranked", True),
        optional_sections=frozenset(read_texts(data.get("optional_sections"))),
        from_periods=coerce_text(data.get("from_periods")),
    )


def read_band(data: Data) -> Band:
    """Read a grade with its minimums."""
    vi, en = read_names(data)
    return Band(
        code=data["code"],
        vi=vi,
        en=en,
        min_total=read_number(data, "min_total") or ZERO,
        min_each_section=read_number(data, "min_each_section") or ZERO,
        min_each_item=read_number(data, "min_each_item") or ZERO,
    )


def read_ground(data: Data) -> Ground:
    """Read a ground of ineligibility."""
    return Ground(data["code"], data["effect"], *read_translations(data))


def read_tie_breaker(data: Data) -> TieBreaker:
    """Read a tie breaker; the fields that it does not use are None."""
    return TieBreaker(data["by"], data.get("section"), data.get("direction"), data.get("layer"))


def read_honour(data: Data) -> Honour:
    """Read an honour; by default it is for one unit and confirmed by a vote."""
    vi, en = read_translations(data)
    return Honour(
        rank=data["rank"],
        code=data["code"],
        vi=vi,
        en=en,
        count=read_setting(data, "count", 1),
        needs_grade=data.get("needs_grade"),
        needs_ballot=read_setting(data, "needs_ballot", True),
    )


def read_final_score(data: Data) -> FinalScore:
    """Read the final score's method; by default agreed, else appraised, else self-scored."""
    cross = coerce_mapping(data.get("cross"))
    weights = coerce_mapping(data.get("weights"))
    return FinalScore(
        method=read_setting(data, "method", "agreed"),
        fallback_order=read_texts(data.get("fallback_order")) or ("agreed", "standing", "self"),
        weights={layer: read_number(weights, layer) or ZERO for layer in weights},
        reviewers_per_unit=read_setting(cross, "reviewers_per_unit", 2),
        trim_extremes_from=cross.get("trim_extremes_from"),
        aggregate=read_setting(cross, "aggregate", _choose_default_aggregate(cross)),
        min_received=read_setting(cross, "min_received", 1),
        items=read_setting(cross, "items", PEER),
    )


def _choose_default_aggregate(cross: Data) -> str:
    """Return the default aggregation: `drop_extremes` if the table sets its threshold."""
    trims = cross.get("trim_extremes_from") is not None
    return Aggregation.DROP_EXTREMES if trims else Aggregation.DEFAULT


def read_package(data: object) -> tuple[PackagePiece, ...]:
    """Read the documents that are handed in with the scores, in order."""
    return tuple(
        PackagePiece(
            evidence=piece["evidence"],
            required=read_setting(piece, "required", True),
            signed_by_vi=coerce_text(piece.get("signed_by_vi")),
        )
        for piece in coerce_list(data)
    )


def read_ballot(data: Data, *, from_file: bool = True) -> BallotRules:
    """Read the voting rules; by default secret, two thirds present, more than half of all."""
    rule = coerce_mapping(data.get("pass"))
    return BallotRules(
        quorum=read_setting(data, "quorum", "2/3"),
        pass_basis=read_setting(rule, "basis", "members_total"),
        min_share=read_number(rule, "min_share") or Decimal("0.5"),
        secret=read_setting(data, "secret", True),
        own_unit_vote_allowed=read_setting(data, "own_unit_vote_allowed", True),
        reopen_on_tie=read_setting(data, "reopen_on_tie", True),
        citable=from_file and bool(rule),
        is_form_binding=from_file and data.get("secret") is not None,
        is_majority_set=bool(rule),
    )
