"""Theo số lần, điểm thưởng, điểm trừ: how often something happened."""

from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.kinds.view import (
    HIGHEST,
    KindView,
    Offers,
    SuggestedAnswer,
    ask_result,
    format_count,
)
from handlers.criteria.kinds.wording import find_counted_noun
from handlers.criteria.sheetbook.cells import (
    Check,
    allow_count,
    format_formula_number,
    format_highest_formula,
    wrap_if_number,
)
from handlers.criteria.sheetbook.file import ItemRows, read_cell, read_count_cell
from handlers.criteria.sheetbook.layout import RESULT, ItemBlock
from handlers.documents.list_workbook.layout import NUMBER, ListColumn
from handlers.toolkit.formatting import format_highest_points
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS, split_into_rows
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.table import Item
from models.criteria.rules.terms import UNCAPPED
from models.scoring.queries.sheets.sheet import ItemState

QUICK_COUNTS = 6


class CountView(KindView):
    """A number of events."""

    name = "Theo số lần"
    columns = (
        ListColumn(
            "Điểm mỗi lần",
            "per_unit",
            NUMBER,
            7,
            hint="Điểm thưởng, điểm trừ để trống: cho điểm tự do",
        ),
        ListColumn(
            "Cứ mỗi",
            "every",
            NUMBER,
            7,
            hint="100: cứ đủ 100 (triệu, lượt…) tính một lần",
            later=True,
        ),
        HIGHEST,
    )

    def explain_points(self, state: ItemState, t: Translator) -> Markup:
        item = state.item
        points = t.points(item.per_unit or Decimal(0))
        highest = format_highest_points(item, t)
        if item.counts_once:
            return t("%(points)s points, counted once.", points=points)
        if item.every > 1:
            every = format_count(item, item.every, t)
            if item.highest == UNCAPPED:
                return t("%(points)s points for each full %(every)s.", points=points, every=every)
            return t(
                "%(points)s points for each full %(every)s, at most %(max)s.",
                points=points,
                every=every,
                max=highest,
            )
        unit = item.unit or t("occurrence")
        if item.highest == UNCAPPED:
            return t("%(points)s points per %(unit)s, with no limit.", points=points, unit=unit)
        return t(
            "%(points)s points per %(unit)s, up to %(max)s.",
            points=points,
            unit=unit,
            max=highest,
        )

    def word_question(self, state: ItemState, t: Translator) -> Markup:
        item = state.item
        if item.counts_once:
            return t("Does this apply to the unit?")
        if item.every > 1:
            return ask_result(item, t)
        if item.unit:
            return t("How many does the unit have (%(unit)s)?", unit=item.unit)
        noun = find_counted_noun(t.pick(item.name_vi, item.name_en))
        return t("How many are there (%(noun)s)?", noun=noun) if noun else t("How many times?")

    def word_hint(self, state: ItemState, t: Translator) -> Markup:
        return NO_WORDS if state.item.counts_once else t("Or type another number")

    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        given = state.answer.count if state.answer else None
        if state.item.counts_once:
            yes = SuggestedAnswer(t("Yes"), "1", chosen=bool(given))
            return ((yes, SuggestedAnswer(t("No"), "0", chosen=given == 0)),)
        offers = [
            SuggestedAnswer(str(n), str(n), chosen=n == given)
            for n in _list_quick_counts(state.item)
        ]
        return split_into_rows(offers, QUICK_COUNTS)

    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        item = block.item
        result = f"{RESULT}{block.row}"
        times = result if item.every == 1 else f"INT({result}/{item.every})"
        highest = format_highest_formula(block)
        earned = f"ROUND(MIN({times}*{format_formula_number(item.per_unit)},{highest}),2)"
        return wrap_if_number(result, earned)

    def make_validation(self, block: ItemBlock, t: Translator) -> Check:
        return allow_count(t, block.item.every)

    def read(self, rows: ItemRows) -> Answer:
        return rows.check_answer(rows.result, Answer(count=read_cell(rows.result, read_count_cell)))


class BonusView(CountView):
    """Events on top of the base."""

    name = "Điểm thưởng"


class DeductionView(CountView):
    """Events off the total."""

    name = "Điểm trừ"

    def explain_points(self, state: ItemState, t: Translator) -> Markup:
        item = state.item
        points = t.points(item.per_unit or Decimal(0))
        if item.counts_once:
            return t("%(points)s points off, counted once.", points=points)
        if item.every > 1:
            every = format_count(item, item.every, t)
            price = t("%(points)s points off for each full %(every)s", points=points, every=every)
        else:
            unit = item.unit or t("occurrence")
            price = t("%(points)s points off per %(unit)s", points=points, unit=unit)
        if item.highest == UNCAPPED:
            return t("%(price)s, without a limit.", price=price)
        return t("%(price)s, at most %(max)s off.", price=price, max=format_highest_points(item, t))


def _list_quick_counts(item: Item) -> list[int]:
    """List the counts that get a button, from none to the one that reaches the cap."""
    per_unit = item.per_unit or Decimal(1)
    reach = int(-(-item.highest // per_unit)) if item.highest < UNCAPPED else QUICK_COUNTS - 1
    counts = [*range(min(reach + 1, QUICK_COUNTS))]
    if reach >= QUICK_COUNTS:
        counts[-1] = reach
    return [times * item.every for times in counts]
