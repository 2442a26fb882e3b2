"""The shape of a criteria table's document: which keys stand where, and what each may hold.

The shape looks at one value at a time; what values must be to each other is the business of
`validation.py`.
"""

from collections.abc import Iterator, Mapping
from datetime import date
from decimal import Decimal

from models.criteria.rules import settings
from models.criteria.rules.import_report import SOURCE, check_quoted_number
from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.kinds.rule import DEDUCTIONS, MOST, NONE, POINTS, RATE, SECTIONS, Rule
from models.criteria.rules.setting_origins import ORIGINS
from models.shared.document_validation import (
    Check,
    Fault,
    Path,
    abbreviate_value,
    accept_anything,
    check_flag,
    check_share,
    expect_amount,
    expect_choice,
    expect_code,
    expect_integer,
    expect_list,
    expect_mapping,
    expect_record,
    expect_text,
    make_fault,
)
from models.shared.points import HUNDREDTH

DEEPEST = 5  # headings inside headings; a phone's screen shows no more

_NAME = expect_text(300)
_CODE = expect_code(20)  # fits a button's payload
_LONG_CODE = expect_code(40)
_ID = expect_code(60)
_PERCENT = expect_amount(NONE, Decimal(100))

_LONG_NAME = expect_text(1000)  # conditions are whole sentences; lists cut them, the item shows all
_ASKED: Mapping[str, Check] = {"name_vi": _LONG_NAME}
_ASKED_TOO: Mapping[str, Check] = {"name_en": _LONG_NAME}
_NAMED: Mapping[str, Check] = {"name_vi": _NAME}
_NAMED_TOO: Mapping[str, Check] = {"name_en": _NAME}
_SCORED_BY: Mapping[str, Check] = {"scored_by": _NAME}
"""A body from outside the cluster that scores what is below; the nearest one named counts."""
_SAID: Mapping[str, Check] = {"vi": _NAME}
_SAID_TOO: Mapping[str, Check] = {"en": _NAME}


def _check_day(path: Path, value: object) -> Iterator[Fault]:
    """Check a date, either as YAML reads it or as the text in a stored table."""
    try:
        date.fromisoformat(str(value))
    except ValueError:
        yield make_fault(path, "not_a_date", value=abbreviate_value(value))


def _expect_item(kind: RuleKind) -> Check:
    """Build the check for an item of `kind`, with parameters in `params` or among its keys."""
    rule = kind.rule
    base: dict[str, Check] = {
        "unit": expect_text(30),
        "evidence": expect_list(_CODE),
        "verifier": expect_choice(settings.VERIFIERS),
        "late_evidence_allowed": check_flag,
        "due": _check_day,
        **_SCORED_BY,
    }
    if rule.part == SECTIONS:
        base["na_allowed"] = check_flag
    if rule.part != DEDUCTIONS:
        base["evidence_required"] = check_flag
    needed = {name: check for name, check in rule.lists.items() if name in rule.needed}
    worth: Mapping[str, Check] = {"max": POINTS if rule.part == SECTIONS else MOST}
    shape = expect_record(
        {
            "code": _CODE,
            **_ASKED,
            "kind": accept_anything,
            **(worth if rule.part == SECTIONS else {}),
            **needed,
        },
        {
            **worth,
            **_ASKED_TOO,
            **base,
            **rule.lists,
            **rule.parameters,
            "params": expect_record({}, rule.parameters),
        },
    )

    def check(path: Path, value: object) -> Iterator[Fault]:
        yield from shape(path, value)
        if isinstance(value, Mapping):
            yield from _check_parameters(path, value, rule)

    return check


def _check_parameters(path: Path, item: Mapping[object, object], rule: Rule) -> Iterator[Fault]:
    """Check that each required parameter is given, and that none is given in both places."""
    params = item.get("params")
    inner = params if isinstance(params, Mapping) else {}
    for name in rule.parameters:
        places = [item.get(name) is not None, inner.get(name) is not None]
        if all(places):
            yield make_fault((*path, name), "repeated_parameter", key=name)
        elif name in rule.needed and not any(places):
            yield make_fault((*path, "params", name), "missing_key", key=name)


_LEAVES: Mapping[str, Check] = {
    kind: _expect_item(kind) for kind in RuleKind if kind is not RuleKind.GROUP
}


def _expect_group(depth: int) -> Check:
    own = {"stated_max": check_quoted_number, "ceiling": check_flag, "taken_max": MOST}
    return expect_record(
        {
            "code": _CODE,
            **_ASKED,
            "max": POINTS,
            "children": expect_list(_expect_node(depth + 1), least=1),
        },
        {**_ASKED_TOO, **_SCORED_BY, "kind": expect_choice({RuleKind.GROUP}), **own},
    )


def _expect_node(depth: int) -> Check:
    """Build the check for a group or an item at this depth, according to its kind."""
    allowed = sorted(str(kind) for kind in RuleKind if kind not in ADDED)

    def check(path: Path, value: object) -> Iterator[Fault]:
        kind = value.get("kind") if isinstance(value, Mapping) else None
        if not isinstance(value, Mapping):
            yield make_fault(path, "not_a_mapping")
        elif kind is None:
            yield make_fault((*path, "kind"), "missing_key", key="kind")
        elif kind in list(ADDED):
            yield make_fault((*path, "kind"), "kind_not_here", kind=kind)
        elif kind not in allowed:
            yield from expect_choice(allowed)((*path, "kind"), kind)
        elif kind != RuleKind.GROUP:
            yield from _LEAVES[str(kind)](path, value)
        elif depth > DEEPEST:
            yield make_fault(path, "too_deep", limit=DEEPEST)
        else:
            yield from _expect_group(depth)(path, value)

    return check


def _expect_added_node(kind: RuleKind, depth: int) -> Check:
    """Build the check for a bonus or deduction, or for a group of them."""

    def check(path: Path, value: object) -> Iterator[Fault]:
        own = value.get("kind") if isinstance(value, Mapping) else None
        if own in (None, kind):
            yield from _LEAVES[kind](path, value)
        elif own != RuleKind.GROUP:
            yield make_fault((*path, "kind"), "kind_not_here", kind=abbreviate_value(own))
        elif depth > DEEPEST:
            yield make_fault(path, "too_deep", limit=DEEPEST)
        else:
            rows = expect_list(_expect_added_node(kind, depth + 1), least=1)
            yield from expect_record(
                {"code": _CODE, **_ASKED, "kind": accept_anything, "children": rows},
                {**_ASKED_TOO, **_SCORED_BY, "max": MOST, "ceiling": check_flag},
            )(path, value)

    return check


def _expect_added_part(kind: RuleKind) -> Check:
    """Build the check for the bonus or deductions part, which holds only items of that kind."""
    return expect_record(
        {"code": _CODE, **_NAMED, "items": expect_list(_expect_added_node(kind, 2), least=1)},
        {**_NAMED_TOO, **_SCORED_BY, "rules_vi": expect_list(_NAME), "max": MOST},
    )


_SCALE = expect_record(
    {"base_max": MOST},
    {
        "bonus_max": POINTS,
        "deduction_max": POINTS,
        "final_min": POINTS,
        "decimals": expect_integer(2, 2),
        "rounding": expect_choice({"half_up"}),
        "may_exceed_base": check_flag,
    },
)
_EVIDENCE = expect_record(
    _SAID,
    {
        **_SAID_TOO,
        "formats": expect_list(expect_choice(settings.FORMATS)),
        "auto": check_flag,
        "decision": check_flag,
    },
)
_PERIOD = expect_record(
    {"code": _CODE, **_NAMED},
    {
        **_NAMED_TOO,
        "scored": check_flag,
        "ranked": check_flag,
        "optional_sections": expect_list(_CODE),
        "from_periods": expect_choice(settings.ADDED_UP),
    },
)
_BAND = expect_record(
    {"code": _CODE, **_SAID, "min_total": expect_amount(NONE, Decimal(100), places=4)},
    {**_SAID_TOO, "min_each_section": _PERCENT, "min_each_item": _PERCENT},
)
_GROUND = expect_record(
    {"code": _CODE, "effect": expect_choice(settings.EFFECTS), **_SAID}, _SAID_TOO
)
_HONOUR = expect_record(
    {"rank": expect_integer(1, 100), "code": _CODE, **_SAID},
    {
        **_SAID_TOO,
        "count": expect_integer(1, 100),
        "needs_grade": _CODE,
        "needs_ballot": check_flag,
    },
)
_BREAKER = expect_record(
    {"by": expect_choice(settings.BREAKERS)},
    {
        "section": _CODE,
        "direction": expect_choice({"asc", "desc"}),
        "layer": expect_choice(settings.LAYERS),
    },
)
_LAYER = expect_choice(settings.LAYERS)
_FINAL = expect_record(
    {"method": expect_choice(settings.FINAL_METHODS)},
    {
        "fallback_order": expect_list(_LAYER),
        "weights": expect_mapping(_LAYER, RATE),
        "cross": expect_record(
            {},
            {
                "reviewers_per_unit": expect_integer(0, 100),
                "own_unit_excluded": check_flag,
                "trim_extremes_from": expect_integer(3, 100),
                "aggregate": expect_choice(settings.Aggregation),
                "min_received": expect_integer(1, 100),
                "items": expect_choice(settings.CROSS_ITEMS),
            },
        ),
        "reason_required_when_changed": check_flag,
        "explanation_round": check_flag,
    },
)
_BALLOT = expect_record(
    {},
    {
        "electorate": _LONG_CODE,
        "quorum": check_share,
        "pass": expect_record(
            {"basis": expect_choice(settings.PASS_BASES)},
            {"min_share": expect_amount(HUNDREDTH, Decimal(1), places=4)},
        ),
        "secret": check_flag,
        "own_unit_vote_allowed": check_flag,
        "options_vi": expect_list(_NAME, least=2),
        "absent": _LONG_CODE,
        "reopen_on_tie": check_flag,
    },
)

TABLE = expect_record(
    {
        "id": _ID,
        "title_vi": _NAME,
        "year": expect_integer(2000, 2100),
        "scale": _SCALE,
        "periods": expect_list(_PERIOD, least=1),
        "sections": expect_list(_expect_group(1), least=1),
        "grades": expect_record(
            {"bands": expect_list(_BAND, least=1)},
            {
                "basis": expect_choice({"percent_of_base"}),
                "fallback": expect_choice({"next_lower_band"}),
            },
        ),
    },
    {
        "schema_version": expect_integer(1, 1),
        "title_en": _NAME,
        "status": expect_choice({"sample", "draft", "adopted", "frozen", "retired"}),
        "version_label_vi": _NAME,
        "applies_to": _ID,
        "adopted_by": expect_record(
            {},
            {
                "document_no": accept_anything,
                "document_date": accept_anything,
                "legal_basis_vi": expect_list(_NAME),
            },
        ),
        "submission_package": expect_list(
            expect_record({"evidence": _CODE}, {"required": check_flag, "signed_by_vi": _NAME})
        ),
        "score_layers": expect_list(
            expect_record({"code": _LAYER, **_NAMED}, {**_NAMED_TOO, "by": _LONG_CODE})
        ),
        "final_score": _FINAL,
        "rule_kinds": accept_anything,
        "evidence_types": expect_mapping(_CODE, _EVIDENCE),
        "bonus": _expect_added_part(RuleKind.BONUS),
        "deductions": _expect_added_part(RuleKind.DEDUCTION),
        "ineligibility": expect_list(_GROUND),
        "not_assigned_rule": expect_record(
            {},
            {
                "approval_by": _LONG_CODE,
                "treatment": expect_choice(settings.TREATMENTS),
                "show_as_vi": _NAME,
            },
        ),
        "ranking": expect_record(
            {},
            {
                "order": expect_choice({"final_score_desc"}),
                "ties": expect_choice({"shared"}),
                "tie_breakers": expect_list(_BREAKER),
            },
        ),
        "honours": expect_list(_HONOUR),
        "ballot_defaults": _BALLOT,
        "worked_examples": accept_anything,
        "origins": ORIGINS,
        "source": SOURCE,
    },
)
