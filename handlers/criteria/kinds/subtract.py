"""Trừ dần: how often each violation happened."""

from markupsafe import Markup

from handlers.criteria.kinds.view import TAKING, KindView, Offer, Offers, taking
from handlers.criteria.sheetbook.cells import Check, a_count, plain, taken
from handlers.criteria.sheetbook.file import ItemRows
from handlers.criteria.sheetbook.layout import MOST, RESULT, Block
from handlers.i18n import Translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Working
from models.scoring.queries.sheet import ItemState


class SubtractView(KindView):
    """A number for each violation."""

    name = "Trừ dần"
    columns = TAKING

    def basis(self, state: ItemState, t: Translator) -> Markup:
        return taking(state.item, t)

    def question(self, state: ItemState, t: Translator) -> Markup:
        if len(state.item.counted) > 1:
            return t("How many times did each happen?")
        return t("How many times did it happen?")

    def hint(self, state: ItemState, t: Translator) -> Markup:
        example = "0 " * (len(state.item.counted) - 1) + "2"
        return t("Times, such as %(example)s", example=example)

    def offers(self, state: ItemState, t: Translator) -> Offers:
        """“None at all”, and one less or one more of each violation."""
        counted = state.item.counted
        now = [state.answer.counts.get(each.code, 0) if state.answer else 0 for each in counted]
        nothing = state.answer is not None and not any(now)
        rows: list[tuple[Offer, ...]] = [(Offer(t("✅ Nothing happened"), "0", chosen=nothing),)]
        for index, each in enumerate(counted):
            times = f"({now[index]}) " if now[index] else ""  # first: a chat cuts a long label
            label = f"➕ {times}{t.pick(each.vi, each.en)}"
            row = (_step(label, now, index, now[index] + 1),)
            rows.append((*row, _step("➖", now, index, now[index] - 1)) if now[index] else row)
        return tuple(rows)

    def formula(self, block: Block, working: Working, t: Translator) -> str:
        left = f"ROUND(MAX({MOST}{block.row}-{taken(block)},{plain(block.item.lowest)}),2)"
        if not block.counted:
            return left
        cells = ",".join(f"{RESULT}{row}" for _, row in block.counted)
        return f'IF(COUNT({cells})={len(block.counted)},{left},"")'

    def allowed(self, block: Block, t: Translator) -> Check:
        return a_count(t)

    def read(self, rows: ItemRows) -> Answer:
        first = next(iter(rows.times.values()), rows.result)
        return rows.checked(first, Answer(counts=rows.counts()))


def _step(label: str | Markup, now: list[int], index: int, times: int) -> Offer:
    """The counts as they are, but for one."""
    counts = [*now[:index], times, *now[index + 1 :]]
    return Offer(label, " ".join(map(str, counts)), stays=True)
