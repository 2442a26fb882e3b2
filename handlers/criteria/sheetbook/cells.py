"""Pieces for an item's cells: of formulas, and of what a spreadsheet lets somebody fill in."""

from decimal import Decimal
from typing import Any

from handlers.criteria.sheetbook.layout import RESULT, Block, plain_text
from handlers.i18n import Translator
from models.criteria.rules.answers import MOST_TIMES
from models.criteria.rules.terms import Violation

# -- formulas -------------------------------------------------------------------------------------


def text(words: str) -> str:
    """Words inside a formula."""
    return '"' + words.replace('"', '""') + '"'


def plain(value: Decimal | None) -> str:
    """A number inside a formula, which is always written in the English way."""
    return format(value or Decimal(0), "f")


def if_number(cell: str, formula: str) -> str:
    """`formula` once the cell holds a number; "?" for anything else."""
    return f'IF(ISNUMBER({cell}),{formula},IF({cell}="","","?"))'


def taken(block: Block) -> str:
    """What the violations below the item cost; what is not filled in counts as none."""
    whole = "(" + ("+".join(_one_taken(*each) for each in block.below) or "0") + ")"
    together = block.item.taken_max
    return whole if together is None else f"MIN({whole},{plain(together)})"


def _one_taken(violation: Violation, row: int) -> str:
    points = f"N({RESULT}{row})*{plain(violation.points)}"
    return points if violation.cap is None else f"MIN({points},{plain(violation.cap)})"


# -- checks ---------------------------------------------------------------------------------------


Check = dict[str, Any]


def one_of(source: list[str] | str, words: str) -> Check:
    """One entry of a list, or of a range that holds it."""
    return {"validate": "list", "source": source, "error_message": words}


def an_amount(t: Translator) -> Check:
    """A result or a target."""
    words = plain_text(t("A number, 0 or more, with at most two decimals."))
    return {"validate": "decimal", "criteria": ">=", "value": 0, "error_message": words}


def points_up_to(most: Decimal, t: Translator) -> Check:
    """Points that are given freely."""
    words = plain_text(t("A number of points from 0 to %(max)s.", max=t.points(most)))
    return {
        "validate": "decimal",
        "criteria": "between",
        "minimum": 0,
        "maximum": float(most),
        "error_message": words,
    }


def a_count(t: Translator, every: int = 1) -> Check:
    """How many times something happened."""
    words = plain_text(t("A whole number, 0 or more."))
    return {
        "validate": "integer",
        "criteria": "between",
        "minimum": 0,
        "maximum": MOST_TIMES * every,
        "error_message": words,
    }
