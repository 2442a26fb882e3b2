"""Theo mức: one level of several."""

from markupsafe import Markup

from handlers.criteria.kinds.view import HIGHEST, KindView, Offer, Offers
from handlers.criteria.sheetbook.cells import Check, one_of
from handlers.criteria.sheetbook.file import Cell, ItemRows, at, typed_text
from handlers.criteria.sheetbook.layout import MARKS, RESULT, Block, level_words, plain_text
from handlers.i18n import LOCALES, Translator, translator
from models.criteria.rules.answers import LINE_LIMIT, Answer
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.kinds.tiered import read_level
from models.criteria.rules.table import Item
from models.scoring.queries.sheet import ItemState
from models.shared.text import fold, one_line


class TieredView(KindView):
    """The levels to choose from."""

    name = "Theo mức"
    columns = (HIGHEST,)

    def question(self, state: ItemState, t: Translator) -> Markup:
        return t("Which level was reached?")

    def offers(self, state: ItemState, t: Translator) -> Offers:
        chosen = state.answer.tier if state.answer else None
        return tuple(
            (
                Offer(
                    f"{n}. {t.pick(tier.vi, tier.en)} · {t.points(tier.points)}",
                    str(n),
                    chosen=chosen == n,
                ),
            )
            for n, tier in enumerate(state.item.tiers, start=1)
        )

    def formula(self, block: Block, working: Working, t: Translator) -> str:
        """By comparing, not by MATCH: that would take a question mark for any letter."""
        first, last = block.levels
        words, points = f"{MARKS}!$C${first}:$C${last}", f"{MARKS}!$D${first}:$D${last}"
        result = f"{RESULT}{block.row}"
        chosen = f"SUMPRODUCT(({words}={result})*{points})"
        known = f"SUMPRODUCT(--({words}={result}))=1"
        return f'IF({result}="","",IF({known},{chosen},"?"))'

    def allowed(self, block: Block, t: Translator) -> Check:
        first, last = block.levels
        words = plain_text(t("Please choose from the list."))
        return one_of(f"={MARKS}!$C${first}:$C${last}", words)

    def read(self, rows: ItemRows) -> Answer:
        tier = at(rows.result, lambda cell: _level(rows.item, cell))
        return rows.checked(rows.result, Answer(tier=tier))


def _level(item: Item, cell: Cell) -> int:
    """A level by the words of the list, else as it would be typed."""
    typed = one_line(typed_text(cell), LINE_LIMIT)
    for locale in LOCALES:
        words = level_words(item, translator(locale))
        found = [n for n, each in enumerate(words, start=1) if fold(each) == fold(typed)]
        if len(found) == 1:
            return found[0]
    return read_level(item.tiers, typed)
