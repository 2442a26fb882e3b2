"""Theo tỷ lệ: the share of the target that was reached."""

from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.kinds.measured import MeasuredView
from handlers.criteria.kinds.view import (
    HIGHEST,
    TAKING,
    Offers,
    SuggestedAnswer,
    ask_result,
    describe_deduction_limits,
    format_unit_suffix,
    get_target,
)
from handlers.criteria.sheetbook.cells import (
    build_deduction_formula,
    format_formula_number,
    format_highest_formula,
    wrap_if_number,
)
from handlers.criteria.sheetbook.layout import MOST, RESULT, TARGET, ItemBlock
from handlers.documents.list_workbook.layout import NUMBER, SHARE, ListColumn
from handlers.toolkit.formatting import format_highest_points
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, split_into_rows
from models.criteria.rules.answers import PERCENT
from models.criteria.rules.kinds.proportional import get_full_percent
from models.criteria.rules.kinds.rule import Working
from models.scoring.queries.sheets.sheet import ItemState

QUICK_RATES = ("100", "95", "90", "80")
NOISE = 8
"""Decimals behind which a difference is only binary arithmetic."""


class ProportionalView(MeasuredView):
    """The result, and after it the item's own deductions."""

    name = "Theo tỷ lệ"
    columns = (
        ListColumn("Chỉ tiêu", "target", NUMBER, 8, hint="Chỉ tiêu chung; để trống nếu giao riêng"),
        ListColumn("Mức sàn", "floor_rate", SHARE, 7, hint="0,7: dưới 70% chỉ tiêu được 0 điểm"),
        HIGHEST,
        *TAKING,
        ListColumn(
            "Trừ mỗi 1% thiếu",
            "per_percent",
            NUMBER,
            8,
            hint="0,5: đạt 97% chỉ tiêu bị trừ 1,5 điểm",
            later=True,
        ),
    )

    def explain_points(self, state: ItemState, t: Translator) -> Markup:
        floor = state.item.floor_rate
        return join_lines(
            _describe_share(state, t),
            floor and t("Below %(rate)s%% of the target: 0 points.", rate=t.points(floor * 100)),
            describe_deduction_limits(state.item, t),
        )

    def word_question(self, state: ItemState, t: Translator) -> Markup:
        item = state.item
        if item.unit == PERCENT:
            return t("What percentage was reached?")
        return ask_result(item, t)

    def word_hint(self, state: ItemState, t: Translator) -> Markup:
        if get_target(state) is None:
            return t("Type the number, for example 120")
        if state.item.unit == PERCENT:
            return t("Another number, such as 92.5")
        return t("Or type another number")

    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        goal = get_target(state)
        sign = format_unit_suffix(state.item)
        if goal is None:
            return ()
        quick = QUICK_RATES if state.item.unit == PERCENT else (f"{goal.normalize():f}",)
        given = state.answer.actual if state.answer and state.answer.target is None else None
        offers = [
            SuggestedAnswer(f"{result}{sign}", result, chosen=Decimal(result) == given)
            for result in quick
        ]
        return split_into_rows(offers, 4)

    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        item = block.item
        row = block.row
        result = f"{RESULT}{row}"
        most = f"{MOST}{row}"
        target = f"{TARGET}{row}"
        if block.takes_target and item.target is not None:
            target = f'IF({target}="",{format_formula_number(item.target)},{target})'
        highest = format_highest_formula(block)
        earned = f"{result}*{most}/{target}"
        if item.per_percent:
            cost = format_formula_number(item.per_percent * get_full_percent(item))
            earned = f"IF({result}<{target},MAX({most}-(1-{result}/{target})*{cost},0),{earned})"
        if item.floor_rate:
            short = f"ROUND({result}-{target}*{format_formula_number(item.floor_rate)},{NOISE})<0"
            earned = f"IF({short},0,{earned})"
        deducted = build_deduction_formula(block)
        lowest = format_formula_number(item.lowest)
        left = f"ROUND(MAX(MIN({earned},{highest})-{deducted},{lowest}),2)"
        return wrap_if_number(result, f'IF(N({target})>0,{left},"")')


def _describe_share(state: ItemState, t: Translator) -> Markup:
    goal = get_target(state)
    highest = format_highest_points(state.item, t)
    if price := state.item.per_percent:
        return t(
            "Full points at %(target)s; each 1%% short costs %(points)s points.",
            target=f"{t.points(goal)}{format_unit_suffix(state.item)}" if goal else "100%",
            points=t.points(price),
        )
    if goal is None:
        return t("Points: share of the target reached, at most %(max)s.", max=highest)
    return t(
        "Points: share of the target reached (%(target)s%(unit)s), at most %(max)s.",
        target=t.points(goal),
        unit=format_unit_suffix(state.item),
        max=highest,
    )
