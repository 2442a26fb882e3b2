"""What the kinds share that set a result against a target."""

from decimal import Decimal

from handlers.criteria.kinds.view import KindView
from handlers.criteria.sheetbook.cells import Check, allow_amount
from handlers.criteria.sheetbook.file import (
    ItemRows,
    WrongCell,
    is_filled,
    read_amount_cell,
    read_cell,
)
from handlers.criteria.sheetbook.layout import ItemBlock
from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import Answer, choose_target
from models.criteria.rules.items import parse_answer
from models.scoring.refusals import CellEmpty


class MeasuredView(KindView):
    """A result, and a target where nobody else has set one."""

    def make_validation(self, block: ItemBlock, t: Translator) -> Check:
        return allow_amount(t)

    def read(self, rows: ItemRows) -> Answer:
        if _is_typed_whole(rows):
            line = str(rows.result.value).strip()
            assigned = rows.state.target
            return read_cell(rows.result, lambda _: parse_answer(rows.item, line, assigned))
        actual = read_cell(rows.result, lambda cell: read_amount_cell(cell, rows.item))
        rows.check_answer(rows.result, Answer(actual=actual))
        target = _read_own_target(rows)
        answer = Answer(actual, target, counts=rows.read_counts() if rows.is_counted else {})
        blamed = rows.target if rows.block.takes_target else rows.result
        if choose_target(rows.item, answer, rows.state.target) is None:
            raise WrongCell(blamed.place, CellEmpty())
        return rows.check_answer(blamed, answer)


def _is_typed_whole(rows: ItemRows) -> bool:
    """Whether result and target stand in one cell, as they are typed in the chat: 120/100."""
    typed = rows.result.value
    alone = not rows.is_counted and not (rows.block.takes_target and is_filled(rows.target))
    return isinstance(typed, str) and "/" in typed and alone


def _read_own_target(rows: ItemRows) -> Decimal | None:
    """Read the unit's own target; the table's default, left standing, does not count as one."""
    if not rows.block.takes_target or not is_filled(rows.target):
        return None
    target = read_cell(rows.target, lambda cell: read_amount_cell(cell, rows.item))
    return None if target == rows.item.target else target
