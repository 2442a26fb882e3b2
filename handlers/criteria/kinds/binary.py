"""The view of items that are met or not (*đạt hoặc không đạt*)."""

from markupsafe import Markup

from handlers.criteria.kinds.view import KindView, Offers, SuggestedAnswer
from handlers.criteria.sheetbook.cells import Check, allow_choices, quote_formula_string
from handlers.criteria.sheetbook.file import ItemRows, read_as_typed, read_cell
from handlers.criteria.sheetbook.layout import (
    MOST,
    RESULT,
    ItemBlock,
    list_met_labels,
    strip_markup,
)
from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.binary import read_met
from models.criteria.rules.kinds.rule import Working
from models.scoring.queries.sheets.sheet import ItemState


class BinaryView(KindView):
    """Met, or not met."""

    name = "Đạt hoặc không đạt"

    def word_question(self, state: ItemState, t: Translator) -> Markup:
        return t("Was this met?")

    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        met = state.answer.met if state.answer else None
        yes = SuggestedAnswer(t("Met"), "1", chosen=met is True)
        no = SuggestedAnswer(t("Not met"), "0", chosen=met is False)
        return ((yes, no),)

    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        result = f"{RESULT}{block.row}"
        most = f"{MOST}{block.row}"
        met, not_met = map(quote_formula_string, list_met_labels(t))
        return f'IF({result}="","",IF({result}={met},{most},IF({result}={not_met},0,"?")))'

    def make_validation(self, block: ItemBlock, t: Translator) -> Check:
        return allow_choices(
            list(list_met_labels(t)), strip_markup(t("Please choose from the list."))
        )

    def read(self, rows: ItemRows) -> Answer:
        return Answer(met=read_cell(rows.result, lambda cell: read_met(read_as_typed(cell))))
