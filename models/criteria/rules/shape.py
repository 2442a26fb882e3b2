"""The shape of a criteria table's document: which keys stand where, and what each may hold.

The shape looks at one value at a time; what values must be to each other is the business of
`check.py`.
"""

from collections.abc import Iterator, Mapping
from datetime import date
from decimal import Decimal

from models.criteria.rules import settings
from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.kinds.rule import DEDUCTIONS, MOST, NONE, POINTS, RATE, SECTIONS, Rule
from models.criteria.rules.origins import ORIGINS
from models.criteria.rules.source import SOURCE, any_number
from models.shared.documents import (
    Check,
    Fault,
    Path,
    amount,
    anything,
    brief,
    choice,
    code,
    entries,
    fault,
    flag,
    listing,
    record,
    share,
    text,
    whole,
)
from models.shared.points import HUNDREDTH

DEEPEST = 5  # headings inside headings; a phone's screen shows no more

_NAME = text(300)
_CODE = code(20)  # fits a button's payload
_LONG_CODE = code(40)
_ID = code(60)
_PERCENT = amount(NONE, Decimal(100))

_LONG_NAME = text(1000)  # conditions are whole sentences; lists cut them, the item shows all
_ASKED: Mapping[str, Check] = {"name_vi": _LONG_NAME}
_ASKED_TOO: Mapping[str, Check] = {"name_en": _LONG_NAME}
_NAMED: Mapping[str, Check] = {"name_vi": _NAME}
_NAMED_TOO: Mapping[str, Check] = {"name_en": _NAME}
_SCORED_BY: Mapping[str, Check] = {"scored_by": _NAME}
"""A body from outside the cluster that scores what is below; the nearest one named counts."""
_SAID: Mapping[str, Check] = {"vi": _NAME}
_SAID_TOO: Mapping[str, Check] = {"en": _NAME}


def _day(path: Path, value: object) -> Iterator[Fault]:
    """Check a date, either as YAML reads it or as the text in a stored table."""
    try:
        date.fromisoformat(str(value))
    except ValueError:
        yield fault(path, "not_a_date", value=brief(value))


def _leaf(kind: RuleKind) -> Check:
    """Build the check for an item of `kind`, with parameters in `params` or among its keys."""
    rule = kind.rule
    base: dict[str, Check] = {
        "unit": text(30),
        "evidence": listing(_CODE),
        "verifier": choice(settings.VERIFIERS),
        "late_evidence_allowed": flag,
        "due": _day,
        **_SCORED_BY,
    }
    if rule.part == SECTIONS:
        base["na_allowed"] = flag
    if rule.part != DEDUCTIONS:
        base["evidence_required"] = flag
    needed = {name: check for name, check in rule.lists.items() if name in rule.needed}
    worth: Mapping[str, Check] = {"max": POINTS if rule.part == SECTIONS else MOST}
    shape = record(
        {
            "code": _CODE,
            **_ASKED,
            "kind": anything,
            **(worth if rule.part == SECTIONS else {}),
            **needed,
        },
        {
            **worth,
            **_ASKED_TOO,
            **base,
            **rule.lists,
            **rule.parameters,
            "params": record({}, rule.parameters),
        },
    )

    def check(path: Path, value: object) -> Iterator[Fault]:
        yield from shape(path, value)
        if isinstance(value, Mapping):
            yield from _parameters(path, value, rule)

    return check


def _parameters(path: Path, item: Mapping[object, object], rule: Rule) -> Iterator[Fault]:
    """Check that each required parameter is given, and that none is given in both places."""
    params = item.get("params")
    inner = params if isinstance(params, Mapping) else {}
    for name in rule.parameters:
        places = [item.get(name) is not None, inner.get(name) is not None]
        if all(places):
            yield fault((*path, name), "repeated_parameter", key=name)
        elif name in rule.needed and not any(places):
            yield fault((*path, "params", name), "missing_key", key=name)


_LEAVES: Mapping[str, Check] = {
    kind: _leaf(kind) for kind in RuleKind if kind is not RuleKind.GROUP
}


def _group(depth: int) -> Check:
    own = {"stated_max": any_number, "ceiling": flag, "taken_max": MOST}
    return record(
        {"code": _CODE, **_ASKED, "max": POINTS, "children": listing(_node(depth + 1), least=1)},
        {**_ASKED_TOO, **_SCORED_BY, "kind": choice({RuleKind.GROUP}), **own},
    )


def _node(depth: int) -> Check:
    """Build the check for a group or an item at this depth, according to its kind."""
    allowed = sorted(str(kind) for kind in RuleKind if kind not in ADDED)

    def check(path: Path, value: object) -> Iterator[Fault]:
        kind = value.get("kind") if isinstance(value, Mapping) else None
        if not isinstance(value, Mapping):
            yield fault(path, "not_a_mapping")
        elif kind is None:
            yield fault((*path, "kind"), "missing_key", key="kind")
        elif kind in list(ADDED):
            yield fault((*path, "kind"), "kind_not_here", kind=kind)
        elif kind not in allowed:
            yield from choice(allowed)((*path, "kind"), kind)
        elif kind != RuleKind.GROUP:
            yield from _LEAVES[str(kind)](path, value)
        elif depth > DEEPEST:
            yield fault(path, "too_deep", limit=DEEPEST)
        else:
            yield from _group(depth)(path, value)

    return check


def _added_node(kind: RuleKind, depth: int) -> Check:
    """Build the check for a bonus or deduction, or for a group of them."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        own = value.get("kind") if isinstance(value, Mapping) else None
        if own in (None, kind):
            yield from _LEAVES[kind](path, value)
        elif own != RuleKind.GROUP:
            yield fault((*path, "kind"), "kind_not_here", kind=brief(own))
        elif depth > DEEPEST:
            yield fault(path, "too_deep", limit=DEEPEST)
        else:
            rows = listing(_added_node(kind, depth + 1), least=1)
            yield from record(
                {"code": _CODE, **_ASKED, "kind": anything, "children": rows},
                {**_ASKED_TOO, **_SCORED_BY, "max": MOST, "ceiling": flag},
            )(path, value)

    return check


def _part(kind: RuleKind) -> Check:
    """Build the check for the bonus or deductions part, which holds only items of that kind."""
    return record(
        {"code": _CODE, **_NAMED, "items": listing(_added_node(kind, 2), least=1)},
        {**_NAMED_TOO, **_SCORED_BY, "rules_vi": listing(_NAME), "max": MOST},
    )


_SCALE = record(
    {"base_max": MOST},
    {
        "bonus_max": POINTS,
        "deduction_max": POINTS,
        "final_min": POINTS,
        "decimals": whole(2, 2),
        "rounding": choice({"half_up"}),
        "may_exceed_base": flag,
    },
)
_EVIDENCE = record(
    _SAID,
    {**_SAID_TOO, "formats": listing(choice(settings.FORMATS)), "auto": flag, "decision": flag},
)
_PERIOD = record(
    {"code": _CODE, **_NAMED},
    {
        **_NAMED_TOO,
        "scored": flag,
        "ranked": flag,
        "optional_sections": listing(_CODE),
        "from_periods": choice(settings.ADDED_UP),
    },
)
_BAND = record(
    {"code": _CODE, **_SAID, "min_total": amount(NONE, Decimal(100), places=4)},
    {**_SAID_TOO, "min_each_section": _PERCENT, "min_each_item": _PERCENT},
)
_GROUND = record({"code": _CODE, "effect": choice(settings.EFFECTS), **_SAID}, _SAID_TOO)
_HONOUR = record(
    {"rank": whole(1, 100), "code": _CODE, **_SAID},
    {**_SAID_TOO, "count": whole(1, 100), "needs_grade": _CODE, "needs_ballot": flag},
)
_BREAKER = record(
    {"by": choice(settings.BREAKERS)},
    {"section": _CODE, "direction": choice({"asc", "desc"}), "layer": choice(settings.LAYERS)},
)
_LAYER = choice(settings.LAYERS)
_FINAL = record(
    {"method": choice(settings.FINAL_METHODS)},
    {
        "fallback_order": listing(_LAYER),
        "weights": entries(_LAYER, RATE),
        "cross": record(
            {},
            {
                "reviewers_per_unit": whole(0, 100),
                "own_unit_excluded": flag,
                "trim_extremes_from": whole(3, 100),
                "aggregate": choice(settings.Aggregation),
                "min_received": whole(1, 100),
                "items": choice(settings.CROSS_ITEMS),
            },
        ),
        "reason_required_when_changed": flag,
        "explanation_round": flag,
    },
)
_BALLOT = record(
    {},
    {
        "electorate": _LONG_CODE,
        "quorum": share,
        "pass": record(
            {"basis": choice(settings.PASS_BASES)},
            {"min_share": amount(HUNDREDTH, Decimal(1), places=4)},
        ),
        "secret": flag,
        "own_unit_vote_allowed": flag,
        "options_vi": listing(_NAME, least=2),
        "absent": _LONG_CODE,
        "reopen_on_tie": flag,
    },
)

TABLE = record(
    {
        "id": _ID,
        "title_vi": _NAME,
        "year": whole(2000, 2100),
        "scale": _SCALE,
        "periods": listing(_PERIOD, least=1),
        "sections": listing(_group(1), least=1),
        "grades": record(
            {"bands": listing(_BAND, least=1)},
            {"basis": choice({"percent_of_base"}), "fallback": choice({"next_lower_band"})},
        ),
    },
    {
        "schema_version": whole(1, 1),
        "title_en": _NAME,
        "status": choice({"sample", "draft", "adopted", "frozen", "retired"}),
        "version_label_vi": _NAME,
        "applies_to": _ID,
        "adopted_by": record(
            {},
            {"document_no": anything, "document_date": anything, "legal_basis_vi": listing(_NAME)},
        ),
        "submission_package": listing(
            record({"evidence": _CODE}, {"required": flag, "signed_by_vi": _NAME})
        ),
        "score_layers": listing(
            record({"code": _LAYER, **_NAMED}, {**_NAMED_TOO, "by": _LONG_CODE})
        ),
        "final_score": _FINAL,
        "rule_kinds": anything,
        "evidence_types": entries(_CODE, _EVIDENCE),
        "bonus": _part(RuleKind.BONUS),
        "deductions": _part(RuleKind.DEDUCTION),
        "ineligibility": listing(_GROUND),
        "not_assigned_rule": record(
            {},
            {
                "approval_by": _LONG_CODE,
                "treatment": choice(settings.TREATMENTS),
                "show_as_vi": _NAME,
            },
        ),
        "ranking": record(
            {},
            {
                "order": choice({"final_score_desc"}),
                "ties": choice({"shared"}),
                "tie_breakers": listing(_BREAKER),
            },
        ),
        "honours": listing(_HONOUR),
        "ballot_defaults": _BALLOT,
        "worked_examples": anything,
        "origins": ORIGINS,
        "source": SOURCE,
    },
)
