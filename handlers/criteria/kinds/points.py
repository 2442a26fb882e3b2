"""Cho điểm: points given freely, from none to the maximum."""

from decimal import Decimal
from math import ceil

from markupsafe import Markup

from handlers.criteria.kinds.view import HIGHEST, KindView, Offers, SuggestedAnswer
from handlers.criteria.sheetbook.cells import (
    Check,
    allow_points,
    format_highest_formula,
    wrap_if_number,
)
from handlers.criteria.sheetbook.file import (
    ItemRows,
    WorkbookCell,
    read_amount_cell,
    read_as_typed,
    read_cell,
)
from handlers.criteria.sheetbook.layout import RESULT, ItemBlock
from handlers.toolkit.formatting import format_highest_points
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import split_into_rows
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.table import Item
from models.criteria.rules.terms import UNCAPPED
from models.scoring.queries.sheets.sheet import ItemState
from models.shared.points import ZERO

SINGLE = 5
"""An item of up to so many points goes down by halves, and a larger one by whole points."""
_LOWER_OFFERS = 3


class PointsView(KindView):
    """A number of points."""

    name = "Cho điểm"
    columns = (HIGHEST,)

    def explain_points(self, state: ItemState, t: Translator) -> Markup:
        if state.item.highest == UNCAPPED:
            return t("Any score, with no limit.")
        return t("Any score from 0 to %(max)s.", max=format_highest_points(state.item, t))

    def word_question(self, state: ItemState, t: Translator) -> Markup:
        return t("How many points?")

    def word_hint(self, state: ItemState, t: Translator) -> Markup:
        return t("Or type another number")

    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        given = state.answer.actual if state.answer else None
        offers = []
        for points in _list_quick_points(state.item.highest):
            label = t("%(points)s points", points=t.points(points))
            offers.append(SuggestedAnswer(label, f"{points.normalize():f}", chosen=points == given))
        return split_into_rows(offers, 3)

    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        result = f"{RESULT}{block.row}"
        most = format_highest_formula(block)
        fits = f'IF(AND({result}>=0,{result}<={most}),ROUND({result},2),"?")'
        return wrap_if_number(result, fits)

    def make_validation(self, block: ItemBlock, t: Translator) -> Check:
        return allow_points(block.item.highest, t)

    def read(self, rows: ItemRows) -> Answer:
        return rows.check_answer(
            rows.result, read_cell(rows.result, lambda cell: _read_points(cell, rows.item))
        )


def _read_points(cell: WorkbookCell, item: Item) -> Answer:
    """Read a cell as typed points, with or without “điểm” behind them."""
    if isinstance(cell.value, str):
        return item.rule.read(item, read_as_typed(cell).strip(), None)
    return Answer(actual=read_amount_cell(cell, item))


def _list_quick_points(most: Decimal) -> list[Decimal]:
    """List the points that get a button: all, the next few below, and none."""
    if most == UNCAPPED:
        return [Decimal(points) for points in range(SINGLE, -1, -1)]
    step = Decimal("0.5") if most <= SINGLE else Decimal(1)
    lower = (step * (ceil(most / step) - count) for count in range(1, _LOWER_OFFERS + 1))
    return sorted({most, *(points for points in lower if points > 0), ZERO}, reverse=True)
