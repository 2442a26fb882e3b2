"""Trừ dần: how often each violation happened."""

from markupsafe import Markup

from handlers.criteria.kinds.view import (
    TAKING,
    KindView,
    Offers,
    SuggestedAnswer,
    describe_deduction_limits,
)
from handlers.criteria.kinds.wording import name_fault
from handlers.criteria.sheetbook.cells import (
    Check,
    allow_count,
    build_deduction_formula,
    format_formula_number,
)
from handlers.criteria.sheetbook.file import ItemRows
from handlers.criteria.sheetbook.layout import MOST, RESULT, ItemBlock
from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Working
from models.scoring.queries.sheets.sheet import ItemState


class SubtractView(KindView):
    """A number for each violation."""

    name = "Trừ dần"
    columns = TAKING

    def explain_points(self, state: ItemState, t: Translator) -> Markup:
        return describe_deduction_limits(state.item, t)

    def word_question(self, state: ItemState, t: Translator) -> Markup:
        if len(state.item.counted) > 1:
            return t("Did any of these happen?")
        return t("How many times did it happen?")

    def word_hint(self, state: ItemState, t: Translator) -> Markup:
        return t("Or type how many times")

    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        """Offer “none at all”, and one less or one more of each violation."""
        counted = state.item.counted
        counts = [
            state.answer.counts.get(violation.code, 0) if state.answer else 0
            for violation in counted
        ]
        nothing = state.answer is not None and state.answer.points is None and not any(counts)
        rows: list[tuple[SuggestedAnswer, ...]] = [
            (SuggestedAnswer(t("✅ Nothing happened"), "0", chosen=nothing),)
        ]
        for index, violation in enumerate(counted):
            count = counts[index]
            times = f"({count}) " if count else ""  # first: a chat cuts a long label
            label = f"➕ {times}{name_fault(t.pick(violation.vi, violation.en))}"
            more = _offer_count(label, counts, index, count + 1)
            rows.append((more, _offer_count("➖", counts, index, count - 1)) if count else (more,))
        return tuple(rows)

    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        deducted = build_deduction_formula(block)
        lowest = format_formula_number(block.item.lowest)
        left = f"ROUND(MAX({MOST}{block.row}-{deducted},{lowest}),2)"
        if not block.counted:
            return left
        cells = ",".join(f"{RESULT}{row}" for _, row in block.counted)
        return f'IF(COUNT({cells})={len(block.counted)},{left},"")'

    def make_validation(self, block: ItemBlock, t: Translator) -> Check:
        return allow_count(t)

    def read(self, rows: ItemRows) -> Answer:
        first = next(iter(rows.times.values()), rows.result)
        return rows.check_answer(first, Answer(counts=rows.read_counts()))


def _offer_count(
    label: str | Markup, current: list[int], index: int, times: int
) -> SuggestedAnswer:
    """Offer the present counts with one of them changed."""
    counts = [*current[:index], times, *current[index + 1 :]]
    return SuggestedAnswer(label, " ".join(map(str, counts)), stays=True)
