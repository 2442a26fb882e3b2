"""Validate a criteria table's document, finding all faults at once.

After `document_schema.py` has checked each value, these compare values: sums, caps, order and
references. They skip unreadable values, which the shape check has reported.
"""

from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import replace
from decimal import Decimal
from itertools import chain
from typing import Any

from models.criteria.rules.derived_periods import map_period_parts
from models.criteria.rules.document_schema import DEEPEST, TABLE
from models.criteria.rules.kinds import RULES
from models.criteria.rules.kinds.rule import MOST, Agreement
from models.criteria.rules.settings import PERIODS, REVIEWS, Aggregation
from models.shared.document_validation import (
    Fault,
    Path,
    Placed,
    check_repeated_codes,
    coerce_list,
    coerce_mapping,
    coerce_number,
    coerce_text,
    iterate_mappings,
    make_fault,
    read_number,
)
from models.shared.points import ZERO, strip_hidden_characters

# -- tree check -----------------------------------------------------------------------------------


Data = Mapping[Any, Any]


_AGREEMENTS: Mapping[str, Sequence[Agreement]] = {
    kind: rule.agreements for kind, rule in RULES.items()
}
_EVERY_AGREEMENT = tuple(dict.fromkeys(chain.from_iterable(_AGREEMENTS.values())))
"""The checks of all kinds, for an item whose kind is missing or wrong."""


MOST_ROWS = 1_200
"""The most groups and items in a table; the longest that we know has 230."""
MOST_PARTS = 30
"""The most sections in a table; the most that we know of is six."""


def check_tree(data: Data) -> Iterator[Fault]:
    """Check size, codes, sums, caps, levels and evidence of sections, bonus and deductions."""
    nodes = list(_iterate_nodes(data))
    parts = len(coerce_list(data.get("sections")))
    if parts > MOST_PARTS:
        yield make_fault(("sections",), "too_many_parts", count=parts, limit=MOST_PARTS)
    if len(nodes) > MOST_ROWS:
        yield make_fault(("sections",), "too_many_rows", count=len(nodes), limit=MOST_ROWS)
    yield from check_repeated_codes(nodes)
    for path, node in nodes:
        if path[0] == "sections":
            yield from _check_sum(path, node, "children", "sum_differs")
        yield from _check_worth(path, node)
        for agrees in _AGREEMENTS.get(coerce_text(node.get("kind")), _EVERY_AGREEMENT):
            yield from agrees(path, node)
        yield from _check_evidence(path, node, coerce_mapping(data.get("evidence_types")))
    yield from _check_base(data)
    yield from _check_added_parts(data, "bonus", "bonus_max", ZERO)
    yield from _check_added_parts(data, "deductions", "deduction_max", None)


def list_part_codes(data: Data) -> dict[str, list[str]]:
    """Return the readable codes of the sections, and of all parts."""
    sections = [
        coerce_text(section.get("code")) for _, section in iterate_mappings(data, "sections")
    ]
    added = [
        coerce_text(coerce_mapping(data.get(name)).get("code")) for name in ("bonus", "deductions")
    ]
    return {"sections": sections, "parts": [*sections, *filter(None, added)]}


def _iterate_nodes(data: Data) -> Iterator[Placed]:
    for path, section in iterate_mappings(data, "sections"):
        yield from _iterate_descendants(path, section, 1)
    for name in ("bonus", "deductions"):
        if isinstance(data.get(name), Mapping):
            yield (name,), data[name]
        for path, row in iterate_mappings(data, name, "items"):
            yield from _iterate_descendants(path, row, 2)


def _iterate_descendants(path: Path, node: Data, depth: int) -> Iterator[Placed]:
    yield path, node
    if depth <= DEEPEST:
        for place, child in iterate_mappings(node, "children"):
            yield from _iterate_descendants((*path, *place), child, depth + 1)


def _check_sum(path: Path, node: Data, key: str, code: str) -> Iterator[Fault]:
    """Check that a parent's maximum is the sum of its children's; a ceiling may be less."""
    most = read_number(node, "max")
    parts = [
        coerce_number(coerce_mapping(child).get("max")) for child in coerce_list(node.get(key))
    ]
    known = [part for part in parts if part is not None]
    if most is not None and known and len(known) == len(parts):
        together = sum(known, Decimal(0))
        is_capped = node.get("ceiling") is True and together > most > 0
        yield from _check_difference((*path, "max"), code, most if is_capped else together, most)


def _check_worth(path: Path, node: Data) -> Iterator[Fault]:
    """Check that an item without standard points states what it gives or takes."""
    if read_number(node, "max") == 0 and "children" not in node:
        settings = {**coerce_mapping(node.get("params")), **node}
        if not any(settings.get(name) for name in ("highest", "per_unit", "tiers", "violations")):
            yield from MOST((*path, "max"), node["max"])


def _check_difference(path: Path, code: str, together: Decimal, most: Decimal) -> Iterator[Fault]:
    if together != most:
        yield make_fault(path, code, sum=together, max=most, difference=abs(together - most))


def _check_base(data: Data) -> Iterator[Fault]:
    base = read_number(coerce_mapping(data.get("scale")), "base_max")
    sections = {"max": base, "sections": data.get("sections")}
    for sum_fault in _check_sum((), sections, "sections", "base_differs"):
        yield make_fault(("scale", "base_max"), sum_fault.code, **sum_fault.params)


def _check_added_parts(
    data: Data, name: str, scale_key: str, default: Decimal | None
) -> Iterator[Fault]:
    """Check that the bonus or deductions cap equals the scale's, and no item exceeds it."""
    given = coerce_mapping(data.get("scale")).get(scale_key)
    scale_max = default if given is None else coerce_number(given)
    part = data.get(name)
    if part is None and scale_max:
        yield make_fault((name,), "part_missing", max=scale_max)
    if not isinstance(part, Mapping) or (given is not None and scale_max is None):
        return
    cap = read_number(part, "max")
    uncapped = given is None and part.get("max") is None
    if not uncapped and cap != scale_max and (cap is not None or part.get("max") is None):
        yield make_fault(
            (name, "max"), "part_max_differs", max=_format_cap(cap), scale=_format_cap(scale_max)
        )
    for path, item in iterate_mappings(data, name, "items"):
        most = read_number(item, "max")
        if cap is not None and most is not None and most > cap:
            yield make_fault((*path, "max"), "item_above_part", max=most, part=cap)


def _format_cap(cap: Decimal | None) -> str:
    return "" if cap is None else str(cap)


def _check_evidence(path: Path, node: Data, declared: Data) -> Iterator[Fault]:
    for index, code in enumerate(coerce_list(node.get("evidence"))):
        if isinstance(code, str) and code not in declared:
            yield make_fault(
                (*path, "evidence", index), "unknown_evidence", value=strip_hidden_characters(code)
            )
    listed = [
        coerce_mapping(declared.get(coerce_text(code)))
        for code in coerce_list(node.get("evidence"))
    ]
    if node.get("evidence_required") is True and all(
        evidence_type.get("auto") is True for evidence_type in listed
    ):
        yield make_fault((*path, "evidence_required"), "evidence_not_sendable")


# -- settings check -------------------------------------------------------------------------------


def check_settings(data: Data) -> Iterator[Fault]:
    """Check periods, grades, honours, tie breakers, weights and the submission package."""
    yield from _check_codes(data)
    yield from _check_optional_sections(data)
    yield from _check_bands(data)
    yield from _check_honours(data)
    yield from _check_tie_breakers(data)
    yield from _check_weights(coerce_mapping(data.get("final_score")))
    yield from _check_cross_scoring(
        coerce_mapping(coerce_mapping(data.get("final_score")).get("cross"))
    )
    yield from _check_package(data)
    yield from _check_mandatory_rules(data)
    yield from _check_periods(data)


def _check_periods(data: Data) -> Iterator[Fault]:
    """Check that each period has a known code, and each derived one has periods to add up."""
    periods = list(iterate_mappings(data, "periods"))
    made = map_period_parts(
        (coerce_text(period.get("code")), coerce_text(period.get("from_periods")))
        for _, period in periods
    )
    for path, period in periods:
        code = coerce_text(period.get("code"))
        if made.get(code) == ():
            yield make_fault((*path, "from_periods"), "no_periods_to_add")
        if code and code not in PERIODS:
            yield make_fault((*path, "code"), "unknown_period", value=strip_hidden_characters(code))


_ALWAYS: Mapping[Path, str] = {
    ("final_score", "reason_required_when_changed"): "reason_always_needed",
    ("final_score", "explanation_round"): "explanation_always_heard",
    ("final_score", "cross", "own_unit_excluded"): "own_unit_always_excluded",
}


def _check_mandatory_rules(data: Data) -> Iterator[Fault]:
    """Yield a fault for each mandatory rule that the table switches off."""
    for path, code in _ALWAYS.items():
        inside: object = data
        for step in path:
            inside = coerce_mapping(inside).get(step)
        if inside is False:
            yield make_fault(path, code)
    for path, period in iterate_mappings(data, "periods"):
        if period.get("scored") is False:
            yield make_fault((*path, "scored"), "period_always_scored")


def correct_obsolete_settings(data: Data) -> Data:
    """Return a stored table with its obsolete settings corrected, so that an export is valid.

    Tables from earlier releases may switch off mandatory rules, or name periods that nobody could
    open. Neither had any effect.
    """
    held: dict[Any, Any] = {**deepcopy(data)}
    known = [period for period in coerce_list(held.get("periods")) if period.get("code") in PERIODS]
    held["periods"] = known or [{"code": code, "name_vi": name} for code, name in REVIEWS.items()]
    for problem in list(_check_mandatory_rules(held)):
        *way, last = problem.path
        inside: Any = held
        for step in way:
            inside = inside[step]
        inside[last] = True
    return held


def _check_codes(data: Data) -> Iterator[Fault]:
    lists = (("periods",), ("grades", "bands"), ("ineligibility",), ("honours",), ("score_layers",))
    for keys in lists:
        yield from check_repeated_codes(list(iterate_mappings(data, *keys)))


def _check_optional_sections(data: Data) -> Iterator[Fault]:
    known = list_part_codes(data)["parts"]
    for path, period in iterate_mappings(data, "periods"):
        for index, code in enumerate(coerce_list(period.get("optional_sections"))):
            yield from _check_known_code(
                code, known, (*path, "optional_sections", index), "unknown_section"
            )


def _check_known_code(code: object, known: list[str], path: Path, kind: str) -> Iterator[Fault]:
    if isinstance(code, str) and coerce_text(code) not in known:
        yield make_fault(path, kind, value=strip_hidden_characters(code))


def _check_bands(data: Data) -> Iterator[Fault]:
    """Check that grades descend and that the last has no minimum, so that everyone has one."""
    bands = list(iterate_mappings(data, "grades", "bands"))
    for key, strictly in (
        ("min_total", True),
        ("min_each_section", False),
        ("min_each_item", False),
    ):
        above: Decimal | None = None
        for path, band in bands:
            least = _read_minimum(band, key)
            if _is_rising(above, least, strictly):
                yield make_fault((*path, key), "bands_not_descending", value=least, above=above)
            above = above if least is None else least
        if bands and above:
            yield make_fault((*bands[-1][0], key), "last_band_not_zero", value=above)


def _read_minimum(band: Data, key: str) -> Decimal | None:
    """Return a grade's minimum under `key`: 0 if it is left out, None if it is no number."""
    return Decimal(0) if band.get(key) is None else read_number(band, key)


def _is_rising(above: Decimal | None, least: Decimal | None, strictly: bool) -> bool:
    if above is None or least is None:
        return False
    return least > above or (strictly and least == above)


def _check_honours(data: Data) -> Iterator[Fault]:
    grades = [
        coerce_text(band.get("code")) for _, band in iterate_mappings(data, "grades", "bands")
    ]
    for path, honour in iterate_mappings(data, "honours"):
        yield from _check_known_code(
            honour.get("needs_grade"), grades, (*path, "needs_grade"), "unknown_grade"
        )


def _check_tie_breakers(data: Data) -> Iterator[Fault]:
    """Check that each tie breaker names the section or layer that it compares."""
    sections = list_part_codes(data)["sections"]
    needs = {"section": "section", "layer_mean": "layer"}
    for path, breaker in iterate_mappings(data, "ranking", "tie_breakers"):
        needed = needs.get(coerce_text(breaker.get("by")))
        if needed and breaker.get(needed) is None:
            yield make_fault((*path, needed), "missing_key", key=needed)
        yield from _check_known_code(
            breaker.get("section"), sections, (*path, "section"), "unknown_section"
        )


def _check_weights(final: Data) -> Iterator[Fault]:
    """Check that weights add up to 1, and that the weighted method has some."""
    weights = coerce_mapping(final.get("weights"))
    values = [read_number(weights, layer) for layer in weights]
    known = [value for value in values if value is not None]
    if not weights and final.get("method") == "weighted":
        yield make_fault(("final_score", "weights"), "weights_missing")
    if known and len(known) == len(values) and sum(known) != 1:
        yield make_fault(("final_score", "weights"), "weights_differ", sum=sum(known))


def _check_cross_scoring(cross: Data) -> Iterator[Fault]:
    """Check that `min_received` can be reached, and only `drop_extremes` has a threshold."""
    path = ("final_score", "cross")
    reviewers = read_number(cross, "reviewers_per_unit")
    least = read_number(cross, "min_received")
    if reviewers and least and least > reviewers:
        yield make_fault(
            (*path, "min_received"), "out_of_range", value=least, low=1, high=reviewers
        )
    policy = coerce_text(cross.get("aggregate")) or Aggregation.DROP_EXTREMES
    if cross.get("trim_extremes_from") is not None and policy != Aggregation.DROP_EXTREMES:
        yield make_fault(
            (*path, "trim_extremes_from"), "trim_unused", value=strip_hidden_characters(policy)
        )


def _check_package(data: Data) -> Iterator[Fault]:
    declared = [coerce_text(code) for code in coerce_mapping(data.get("evidence_types"))]
    for path, piece in iterate_mappings(data, "submission_package"):
        yield from _check_known_code(
            piece.get("evidence"), declared, (*path, "evidence"), "unknown_evidence"
        )


# -- criteria check -------------------------------------------------------------------------------


LARGEST_DOCUMENT = 50_000  # values; a table of MOST_ROWS rows has fewer


def check_table(data: object) -> list[Fault]:
    """List all faults of `data`, in the order shape, tree, settings; without any it is valid.

    `data` is the output of a YAML or JSON parser, and may be any value.
    """
    if _is_too_large(data):
        return [make_fault((), "too_large", limit=LARGEST_DOCUMENT)]
    faults = list(TABLE((), data))
    if isinstance(data, Mapping):
        faults += [*check_tree(data), *check_settings(data)]
    return [_add_nearest_code(data, table_fault) for table_fault in faults]


def _is_too_large(data: object) -> bool:
    """Tell whether a document has too many values, as with a loop of YAML references."""
    waiting = [data]
    seen = 0
    while waiting and seen <= LARGEST_DOCUMENT:
        value = waiting.pop()
        seen += 1
        if isinstance(value, Mapping):
            waiting += value.values()
        elif isinstance(value, list | tuple):
            waiting += value
    return seen > LARGEST_DOCUMENT


def _add_nearest_code(data: object, table_fault: Fault) -> Fault:
    """Add to a fault the code of the nearest enclosing entry that has one."""
    nearest = coerce_text(coerce_mapping(data).get("code"))
    here = data
    for step in table_fault.path:
        here = coerce_list(here)[step] if isinstance(step, int) else coerce_mapping(here).get(step)
        nearest = coerce_text(coerce_mapping(here).get("code")) or nearest
    return (
        replace(
            table_fault, params={"code": strip_hidden_characters(nearest), **table_fault.params}
        )
        if nearest
        else table_fault
    )
