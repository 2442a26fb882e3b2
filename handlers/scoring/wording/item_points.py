"""An item's points as screens show them: a deduction has its minus, so that it looks like no gain.

Input cells, examples to be typed and exported files have the plain figure instead.
"""

import re
from decimal import Decimal

from handlers.toolkit.formatting import format_standard_points
from handlers.toolkit.i18n import Translator
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Item

_ABOVE_ZERO = re.compile(r"[0.,]*[1-9][0-9.,]*")


def sign_figure(item: Item | None, figure: str) -> str:
    """Put a minus before a deduction's written points; leave zero and any other text as it is."""
    is_taken = item and item.kind is RuleKind.DEDUCTION and _ABOVE_ZERO.fullmatch(figure)
    return f"−{figure}" if is_taken else figure


def format_item_points(item: Item | None, points: Decimal | None, t: Translator) -> str:
    """Format an item's points, or a dash for none. A total that stands for items has no `item`."""
    return "–" if points is None else sign_figure(item, t.points(points))


def format_maximum(item: Item, t: Translator) -> str:
    """Format the “/10” that follows an item's points. A deduction has none to reach."""
    return "" if item.kind is RuleKind.DEDUCTION else f"/{format_standard_points(item, t)}"


def format_out_of(item: Item, points: Decimal | None, t: Translator) -> str:
    """Format an item's points over its maximum: “8/10”, or “−2” for a deduction."""
    return format_item_points(item, points, t) + format_maximum(item, t)


def format_caption(item: Item, t: Translator) -> str:
    """Format the words beside an item's points where these are a screen's large figure."""
    if item.kind is RuleKind.DEDUCTION:
        return t("points")
    return t("/%(max)s points", max=format_standard_points(item, t))
