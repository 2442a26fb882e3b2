"""Cho điểm: points given freely, from none to the maximum."""

from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.kinds.view import HIGHEST, KindView, Offer, Offers
from handlers.criteria.sheetbook.cells import Check, plain, points_up_to
from handlers.criteria.sheetbook.file import Cell, ItemRows, amount_in, at, typed_text
from handlers.criteria.sheetbook.layout import MOST, RESULT, Block
from handlers.i18n import Translator
from handlers.screen import split_into_rows
from handlers.words import most
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.table import Item
from models.criteria.rules.terms import UNCAPPED
from models.scoring.queries.sheet import ItemState
from models.shared.points import rounded

SINGLE = 5
"""Up to here each whole number of points has its button; above it, each quarter of the most."""


class PointsView(KindView):
    """A number of points."""

    name = "Cho điểm"
    columns = (HIGHEST,)

    def basis(self, state: ItemState, t: Translator) -> Markup:
        if state.item.highest == UNCAPPED:
            return t("Any number of points, without a limit.")
        return t("Any number of points from 0 to %(max)s.", max=most(state.item, t))

    def question(self, state: ItemState, t: Translator) -> Markup:
        return t("How many points?")

    def hint(self, state: ItemState, t: Translator) -> Markup:
        return t("Or type another number")

    def offers(self, state: ItemState, t: Translator) -> Offers:
        given = state.answer.actual if state.answer else None
        return split_into_rows(
            [
                Offer(
                    t("%(points)s points", points=t.points(each)),
                    format(each.normalize(), "f"),
                    chosen=each == given,
                )
                for each in _likely(state.item.highest)
            ],
            3,
        )

    def formula(self, block: Block, working: Working, t: Translator) -> str:
        result, item = f"{RESULT}{block.row}", block.item
        most = f"{MOST}{block.row}" if item.highest == item.max else plain(item.highest)
        fits = f'IF(AND({result}>=0,{result}<={most}),ROUND({result},2),"?")'
        return f'IF(ISNUMBER({result}),{fits},IF({result}="","","?"))'

    def allowed(self, block: Block, t: Translator) -> Check:
        return points_up_to(block.item.highest, t)

    def read(self, rows: ItemRows) -> Answer:
        return rows.checked(rows.result, at(rows.result, lambda cell: _given(cell, rows.item)))


def _given(cell: Cell, item: Item) -> Answer:
    """As it would be typed, with “điểm” behind it or not."""
    if isinstance(cell.value, str):
        return item.rule.read(item, typed_text(cell).strip(), None)
    return Answer(actual=amount_in(cell, item))


def _likely(most: Decimal) -> list[Decimal]:
    """From all points to none."""
    if most == UNCAPPED:
        most = Decimal(SINGLE)
    if most <= SINGLE and not most % 1:
        return [Decimal(each) for each in range(int(most), -1, -1)]
    quarters = [rounded(most * each / 4) for each in (4, 3, 2, 1, 0)]
    return sorted(set(quarters), reverse=True)
