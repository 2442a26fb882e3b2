"""Theo tỷ lệ: the share of the target that was reached."""

from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.kinds.measured import MeasuredView
from handlers.criteria.kinds.view import (
    HIGHEST,
    TAKING,
    Offer,
    Offers,
    goal_of,
    name_unit,
    taking,
    unit_sign,
)
from handlers.criteria.sheetbook.cells import if_number, plain, taken
from handlers.criteria.sheetbook.layout import MOST, RESULT, TARGET, Block
from handlers.documents.listbook.layout import NUMBER, SHARE, Column
from handlers.i18n import Translator
from handlers.screen import lines, split_into_rows
from handlers.words import most
from models.criteria.rules.answers import PERCENT
from models.criteria.rules.kinds.rule import Working
from models.scoring.queries.sheet import ItemState

QUICK_RATES = ("100", "95", "90", "80")
NOISE = 8
"""Decimals behind which a difference is only binary arithmetic."""


class ProportionalView(MeasuredView):
    """The result, and after it the item's own deductions."""

    name = "Theo tỷ lệ"
    columns = (
        Column("Chỉ tiêu", "target", NUMBER, 8, hint="Chỉ tiêu chung; để trống nếu giao riêng"),
        Column("Mức sàn", "floor_rate", SHARE, 7, hint="0,7: dưới 70% chỉ tiêu được 0 điểm"),
        HIGHEST,
        *TAKING,
    )

    def basis(self, state: ItemState, t: Translator) -> Markup:
        floor = state.item.floor_rate
        return lines(
            _share_words(state, t),
            floor and t("Below %(rate)s%% of the target: 0 points.", rate=t.points(floor * 100)),
            taking(state.item, t),
        )

    def question(self, state: ItemState, t: Translator) -> Markup:
        goal, item = goal_of(state), state.item
        if goal is None:
            return t("Result and target%(unit)s? Type both numbers.", unit=name_unit(item))
        if item.unit == PERCENT:
            return t("How many per cent were reached?")
        return t("What was the result%(unit)s?", unit=name_unit(item))

    def hint(self, state: ItemState, t: Translator) -> Markup:
        if goal_of(state) is None:
            return t("For example 120/100")
        if state.item.unit == PERCENT:
            return t("Another number, such as 92,5")
        return t("Or type another number")

    def offers(self, state: ItemState, t: Translator) -> Offers:
        goal, sign = goal_of(state), unit_sign(state.item)
        if goal is None:
            return ()
        quick = QUICK_RATES if state.item.unit == PERCENT else (_shortest(goal),)
        given = state.answer.actual if state.answer and state.answer.target is None else None
        offers = [Offer(f"{each}{sign}", each, chosen=Decimal(each) == given) for each in quick]
        return split_into_rows(offers, 4)

    def formula(self, block: Block, working: Working, t: Translator) -> str:
        item, row = block.item, block.row
        result, most, target = f"{RESULT}{row}", f"{MOST}{row}", f"{TARGET}{row}"
        if block.takes_target and item.target is not None:
            target = f'IF({target}="",{plain(item.target)},{target})'
        highest = most if item.highest == item.max else plain(item.highest)
        earned = f"{result}*{most}/{target}"
        if item.floor_rate:
            short = f"ROUND({result}-{target}*{plain(item.floor_rate)},{NOISE})<0"
            earned = f"IF({short},0,{earned})"
        left = f"ROUND(MAX(MIN({earned},{highest})-{taken(block)},{plain(item.lowest)}),2)"
        return if_number(result, f'IF(N({target})>0,{left},"")')


def _share_words(state: ItemState, t: Translator) -> Markup:
    goal, highest = goal_of(state), most(state.item, t)
    if goal is None:
        return t("Points: share of the target reached, at most %(max)s.", max=highest)
    return t(
        "Points: share of the target reached (%(target)s%(unit)s), at most %(max)s.",
        target=t.points(goal),
        unit=unit_sign(state.item),
        max=highest,
    )


def _shortest(value: Decimal) -> str:
    return format(value.normalize(), "f")
