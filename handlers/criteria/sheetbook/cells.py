"""Build the formulas and validations of an item's cells in a self-score workbook."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import groupby
from typing import Any

from handlers.criteria.sheetbook.layout import MOST, RESULT, ItemBlock, strip_markup
from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import MOST_TIMES
from models.criteria.rules.table import Group, Item
from models.criteria.rules.terms import Violation

# -- formulas -------------------------------------------------------------------------------------


def quote_formula_string(words: str) -> str:
    """Quote a text for a formula."""
    return '"' + words.replace('"', '""') + '"'


def format_formula_number(value: Decimal | None) -> str:
    """Format a number for a formula, which always has a decimal point."""
    return format(value or Decimal(0), "f")


def wrap_if_number(cell: str, formula: str) -> str:
    """Wrap a formula so that it applies only to a number, and gives "?" for other content."""
    return f'IF(ISNUMBER({cell}),{formula},IF({cell}="","","?"))'


def format_highest_formula(block: ItemBlock) -> str:
    """Return an item's highest points for a formula: their cell, if they are its maximum."""
    item = block.item
    return f"{MOST}{block.row}" if item.highest == item.max else format_formula_number(item.highest)


def build_sum_formula(group: Group, add_rows: Callable[[Sequence[Group | Item]], str]) -> str:
    """Build the formula of `Group.add_rows`; `add_rows` sums neighbouring rows without limits."""
    terms = []
    for has_limits, rows in groupby(group.children, _has_limits):
        if has_limits:
            groups = (row for row in rows if isinstance(row, Group))
            terms += [limit_formula(row, build_sum_formula(row, add_rows)) for row in groups]
        else:
            terms += _weigh_rows(rows, add_rows)
    return "+".join(terms)


def _weigh_rows(
    rows: Iterable[Group | Item], add_rows: Callable[[Sequence[Group | Item]], str]
) -> Iterator[str]:
    """Yield a term for each run of rows that count equally often."""
    for weight, run in groupby(rows, lambda row: row.weight if isinstance(row, Item) else 1):
        added = add_rows(list(run))
        yield added if weight == 1 else f"{weight}*({added})"


def build_points_formula(
    group: Group,
    add_rows: Callable[[Sequence[Group | Item]], str],
    name_cell: Callable[[Item], str],
) -> str:
    """Build the formula of `Group.add_up`; `name_cell` names the cell of an item's points."""

    def add_faultless(rows: Sequence[Group | Item]) -> str:
        items = (x for row in rows for x in (row.items if isinstance(row, Group) else [row]))
        cells = (
            (name_cell(x), format_formula_number(x.max)) for x in items if x in group.deducting
        )
        losses = (f"IF(ISNUMBER({cell}),{most}-{cell},0)" for cell, most in cells)
        return "+".join((add_rows(rows), *losses))

    terms = []
    for has_limits, rows in groupby(group.children, _has_limits):
        if has_limits:
            groups = (row for row in rows if isinstance(row, Group))
            terms += [build_points_formula(row, add_rows, name_cell) for row in groups]
        else:
            terms += _weigh_rows(rows, add_rows)
    added = "+".join(terms)
    if group.taken_max is None or not group.max:
        return limit_formula(group, added)
    start = build_sum_formula(group, add_faultless)
    added = f"MAX({added},{start}-{format_formula_number(group.taken_max)})"
    return limit_formula(replace(group, taken_max=None), added)


def _has_limits(row: Group | Item) -> bool:
    return isinstance(row, Group) and (row.is_limited or bool(row.limited))


def limit_formula(group: Group, added: str) -> str:
    """Keep the formula of a group's sum within the group's own limits."""
    if group.taken_max is not None:
        added = f"MAX({added},-{format_formula_number(group.taken_max)})"
    return f"MIN({added},{format_formula_number(group.max)})" if group.has_ceiling else added


def build_deduction_formula(block: ItemBlock) -> str:
    """Build the formula of what an item's violations cost; an empty cell counts as none."""
    costs = "+".join(_build_violation_formula(violation, row) for violation, row in block.below)
    total = f"({costs or 0})"
    together = block.item.taken_max
    return total if together is None else f"MIN({total},{format_formula_number(together)})"


def _build_violation_formula(violation: Violation, row: int) -> str:
    times = f"N({RESULT}{row})"
    times = times if violation.every == 1 else f"INT({times}/{violation.every})"
    points = f"{times}*{format_formula_number(violation.points)}"
    return (
        points if violation.cap is None else f"MIN({points},{format_formula_number(violation.cap)})"
    )


# -- checks ---------------------------------------------------------------------------------------


Check = dict[str, Any]


def allow_choices(source: list[str] | str, words: str) -> Check:
    """Allow one entry of a list, or of a range that holds it."""
    return {"validate": "list", "source": source, "error_message": words}


def allow_amount(t: Translator) -> Check:
    """Allow a result or a target: any number from 0."""
    message = strip_markup(t("A number, 0 or more, with at most two decimals."))
    return {"validate": "decimal", "criteria": ">=", "value": 0, "error_message": message}


def allow_points(most: Decimal, t: Translator) -> Check:
    """Allow any points from 0 to `most`."""
    message = strip_markup(t("A number of points from 0 to %(max)s.", max=t.points(most)))
    return {
        "validate": "decimal",
        "criteria": "between",
        "minimum": 0,
        "maximum": float(most),
        "error_message": message,
    }


def allow_count(t: Translator, every: int = 1) -> Check:
    """Allow a whole number of times."""
    message = strip_markup(t("A whole number, 0 or more."))
    return {
        "validate": "integer",
        "criteria": "between",
        "minimum": 0,
        "maximum": MOST_TIMES * every,
        "error_message": message,
    }
