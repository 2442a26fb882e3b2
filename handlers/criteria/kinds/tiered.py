"""Theo mức: one level of several."""

from markupsafe import Markup

from handlers.criteria.kinds.view import HIGHEST, KindView, Offers, SuggestedAnswer
from handlers.criteria.sheetbook.cells import Check, allow_choices
from handlers.criteria.sheetbook.file import ItemRows, WorkbookCell, read_as_typed, read_cell
from handlers.criteria.sheetbook.layout import (
    MARKS,
    RESULT,
    ItemBlock,
    list_level_labels,
    strip_markup,
)
from handlers.toolkit.i18n import LOCALES, Translator, translator
from models.criteria.refusals import LevelOrPoints
from models.criteria.rules.answers import LINE_LIMIT, Answer
from models.criteria.rules.items import parse_answer
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.kinds.tiered import read_level
from models.criteria.rules.readings import list_readings
from models.scoring.queries.sheets.sheet import ItemState
from models.shared.text import clean_line, fold_text


class TieredView(KindView):
    """The levels to choose from."""

    name = "Theo mức"
    columns = (HIGHEST,)

    def word_question(self, state: ItemState, t: Translator) -> Markup:
        return t("Which level was reached?")

    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        chosen = state.answer.tier if state.answer else None
        rows = []
        for n, tier in enumerate(state.item.tiers, start=1):
            label = f"{t.pick(tier.vi, tier.en)} · {t.points(tier.points)}"
            rows.append((SuggestedAnswer(label, str(n), chosen=chosen == n),))
        return tuple(rows)

    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        """Look the level up by comparison; MATCH would take a question mark for any letter."""
        first, last = block.levels
        words = f"{MARKS}!$C${first}:$C${last}"
        points = f"{MARKS}!$D${first}:$D${last}"
        result = f"{RESULT}{block.row}"
        chosen = f"SUMPRODUCT(({words}={result})*{points})"
        known = f"SUMPRODUCT(--({words}={result}))=1"
        return f'IF({result}="","",IF({known},{chosen},"?"))'

    def make_validation(self, block: ItemBlock, t: Translator) -> Check:
        first, last = block.levels
        words = strip_markup(t("Please choose from the list."))
        return allow_choices(f"={MARKS}!$C${first}:$C${last}", words)

    def read(self, rows: ItemRows) -> Answer:
        answer = read_cell(rows.result, lambda cell: _read_level_cell(rows, cell))
        return rows.check_answer(rows.result, answer)


def _read_level_cell(rows: ItemRows, cell: WorkbookCell) -> Answer:
    """Read a level by its label in the list, or else as it would be typed."""
    item = rows.item
    typed = clean_line(read_as_typed(cell), LINE_LIMIT)
    for locale in LOCALES:
        labels = list_level_labels(item, translator(locale))
        matches = [
            n for n, label in enumerate(labels, start=1) if fold_text(label) == fold_text(typed)
        ]
        if len(matches) == 1:
            return Answer(tier=matches[0])
    reading, *others = [typed] if rows.numbers_levels else list_readings(item, typed)
    if others:
        raise LevelOrPoints(typed)
    if reading == typed:
        return Answer(tier=read_level(item.tiers, typed))
    return parse_answer(item, reading)
