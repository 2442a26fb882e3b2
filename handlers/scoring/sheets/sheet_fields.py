"""The page's form of all items: a field for each number, as in the worksheet."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from handlers.criteria.scoring_words import describe_violation
from handlers.scoring.sheets.cells import combine_cells_into_answer, edit_cells, make_cells
from handlers.scoring.wording.item_view import list_form_fields
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import InputField, to_plain_text
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.refusals import Refusal

_FURTHER_KEY = re.compile(r"([0-9]+)\.(target|count[0-9]+)")
MAX_REASON_LENGTH = 200
"""Characters of the sentence that says why an answer was refused."""


def list_fields(view: SheetDetails, t: Translator) -> tuple[InputField, ...]:
    """Return each item's field, followed by those for its target and its further counts."""
    states = {str(state.number): state for state in view.items.values()}
    fields = []
    for field in list_form_fields(view, t):
        fields += [field, *_list_further_fields(states[field.key], t)]
    return tuple(fields)


def _list_further_fields(state: ItemState, t: Translator) -> Iterator[InputField]:
    item = state.item
    prices = {
        violation.code: describe_violation(item, index, t)
        for index, violation in enumerate(item.violations)
    }
    for code, cell in list(make_cells(state, t).items())[1:]:
        title = t("Target") if cell.name == "target" else t("How many times?")
        hint = to_plain_text(prices.get(code, ""), 300)
        key = f"{state.number}.{cell.name}"
        yield InputField(key, f"{item.label} · {to_plain_text(title)}", hint, cell.value)


def write_lines(view: SheetDetails, filled: Mapping[str, str], t: Translator) -> str:
    """Return the filled fields as lines such as `3=8`, one for each item."""
    typed = {key: " ".join(text.split()) for key, text in filled.items() if text.strip()}
    further: dict[str, dict[str, str]] = {}
    for key, text in typed.items():
        match = _FURTHER_KEY.fullmatch(key)
        number, name = match.groups() if match else (key, "")
        further.setdefault(number, {})[name] = text
    states = {str(state.number): state for state in view.items.values()}
    return "\n".join(
        f"{number}={_combine(states[number], texts, t) if number in states else texts.get('', '?')}"
        for number, texts in further.items()
    )


def _combine(state: ItemState, texts: Mapping[str, str], t: Translator) -> str:
    """Combine an item's fields with what is stored; what cannot be combined is refused later."""
    first = next(iter(make_cells(state, t).values())).name
    values = edit_cells(state, {name or first: text for name, text in texts.items()}, t)
    try:
        return combine_cells_into_answer(state.item, values) or "?"
    except Refusal:
        return " ".join(texts.values())


def mark_refused_fields(
    fields: Sequence[InputField], refused: Sequence[tuple[str, str, Refusal]], t: Translator
) -> tuple[InputField, ...]:
    """Put each refused value back into its field, with the reason beside it."""
    errors: dict[str, dict[str, Any]] = {
        key: {"value": text, "wrong": to_plain_text(refusal.describe(t), MAX_REASON_LENGTH)}
        for key, text, refusal in refused
    }
    return tuple(replace(field, **errors.get(field.key, {})) for field in fields)
