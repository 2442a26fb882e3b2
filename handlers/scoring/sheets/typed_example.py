"""Show by an example how the items of a list are answered in one message."""

from collections.abc import Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from models.criteria.rules.answers import PERCENT
from models.criteria.rules.kinds import MEASURED
from models.criteria.rules.partial_answers import is_answer
from models.criteria.rules.terms import UNCAPPED
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails

_ITEMS_SHOWN = 2
_SMALL_ITEM = 5


def suggest_typing(
    view: SheetDetails, states: Sequence[ItemState], t: Translator, *, has_buttons: bool
) -> Markup:
    """Say how the open ones of these items are answered; nothing if all have an answer."""
    unanswered = [state for state in states if not state.complete]
    example = write_example(view, unanswered, t)
    if not has_buttons:
        sentence = t("You can send several items at once, such as %(example)s.", example=example)
        return sentence if len(example.split()) > 1 else Markup()
    if not example:
        return t("Choose an item to score it.") if unanswered else Markup()
    if all(state.item.is_given for state in unanswered):
        return t("Send your points, such as %(example)s, or choose an item.", example=example)
    return t("Send your answers, such as %(example)s, or choose an item.", example=example)


def write_example(view: SheetDetails, states: Sequence[ItemState], t: Translator) -> str:
    """Return a line such as `1=49 3=95%` that answers the first of these items that allow one."""
    values = ((state, _choose_value(state, t)) for state in states)
    pairs = [
        f"{view.loaded.write_row_number(state.item.code)}={value}"
        for state, value in values
        if value and is_answer(state.item, value, state.target)
    ]
    return " ".join(pairs[:_ITEMS_SHOWN])


def _choose_value(state: ItemState, t: Translator) -> str:
    """Return a likely answer in one word; empty if the item takes a choice or several figures."""
    item = state.item
    if item.is_given and item.highest != UNCAPPED:
        step = Decimal(1) if item.highest > _SMALL_ITEM else Decimal("0.5")
        return t.points(item.highest - step if item.highest > step else item.highest)
    return f"95{PERCENT}" if item.kind in MEASURED and item.unit == PERCENT else ""
