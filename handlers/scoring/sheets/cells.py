"""An item's answer as cells, and those cells as the text that would be typed in the chat."""

from collections.abc import Mapping
from decimal import Decimal

from handlers.criteria.sheetbook.layout import list_level_labels, list_met_labels
from handlers.toolkit.grid import Cell, write_number
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from models.criteria.rules.answers import (
    IN_POINTS,
    Answer,
    is_measured_in_points,
    read_times,
    says_not_assigned,
)
from models.criteria.rules.items import find_stated_points
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.partial_answers import lacks_target
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import ItemState

NOT_ASSIGNED = "không giao"


def format_answer_for_cell(answer: Answer, t: Translator) -> str:
    """Write an answer as it is typed, without its counts of violations."""
    if answer.not_assigned:
        return NOT_ASSIGNED
    stated = (answer.tier, answer.met, answer.count, answer.actual, answer.target)
    return "/".join(write_number(value, t) for value in stated if value is not None)


def make_cells(state: ItemState, t: Translator) -> dict[str, Cell]:
    """Return the cells `result` and `target` where the item has them, and one for each count."""
    item = state.item
    answer = state.answer or Answer()
    cells = {
        event.code: Cell(
            f"count{index}", write_number(answer.counts.get(event.code), t), t("times")
        )
        for index, event in enumerate(item.counted)
    }
    if item.kind is not RuleKind.SUBTRACT or not cells:
        return {"result": _make_result(state, t), **_make_target(state, t), **cells}
    if answer.not_assigned:
        cells[item.counted[0].code] = Cell("count0", NOT_ASSIGNED)
    elif answer.points is not None:
        cells[item.counted[0].code] = Cell("count0", _write_points(item, answer.points, t))
    return cells


def _write_points(item: Item, points: Decimal, t: Translator) -> str:
    figure = write_number(points, t)
    if is_measured_in_points(item):
        return f"{figure} {IN_POINTS}"
    return to_plain_text(t("%(points)s points", points=figure))


def _make_result(state: ItemState, t: Translator) -> Cell:
    item = state.item
    value = format_answer_for_cell(state.answer or Answer(), t)
    points = state.answer.points if state.answer else None
    if points is not None:
        value = _write_points(item, points, t)
    if choices := _list_choices(item, t):
        if item.na_allowed:
            choices.append((NOT_ASSIGNED, to_plain_text(t("Not assigned"))))
        if item.kind is RuleKind.SUBTRACT and state.answer == Answer():
            value = "0"
        if item.counts_once and state.answer and state.answer.count:
            value = "1"
        return Cell("result", value, choices=tuple(choices))
    if points is not None:
        return Cell("result", value)
    if isinstance(item.rule, Measured):
        return Cell("result", value.partition("/")[0], item.unit)
    return Cell("result", value, t("points") if item.is_given else item.unit or t("times"))


def _make_target(state: ItemState, t: Translator) -> dict[str, Cell]:
    stated = state.answer.target if state.answer else None
    if stated is None and not lacks_target(state.item, state.target):
        return {}
    return {"target": Cell("target", write_number(stated, t), t("target"))}


def _list_choices(item: Item, t: Translator) -> list[tuple[str, str]]:
    if item.tiers:
        return [
            (str(level), label) for level, label in enumerate(list_level_labels(item, t), start=1)
        ]
    if item.counts_once:
        return [("1", to_plain_text(t("Yes"))), ("0", to_plain_text(t("No")))]
    if item.kind is RuleKind.BINARY:
        return list(zip("10", list_met_labels(t), strict=True))
    return [("0", to_plain_text(t("no incidents")))] if item.kind is RuleKind.SUBTRACT else []


def edit_cells(state: ItemState, edits: Mapping[str, str], t: Translator) -> dict[str, str]:
    """Return an item's cells by name, with these edits. Any edit replaces stated points."""
    is_stated = state.answer is not None and state.answer.points is not None
    cells = make_cells(state, t).values()
    return {cell.name: edits.get(cell.name, "" if is_stated else cell.value) for cell in cells}


def combine_cells_into_answer(item: Item, values: Mapping[str, str]) -> str:
    """Return the answer that the cells give together; empty if they take it back.

    An empty count beside a filled cell is 0. Raises a Refusal for a count that is no number.
    """
    counts = [values[f"count{index}"] for index in range(len(item.counted))]
    result = values.get("result", "")
    if any(map(says_not_assigned, (result, *counts))):
        return NOT_ASSIGNED
    if find_stated_points(item, first := values.get("result", values.get("count0", ""))):
        return first
    if result and values.get("target") and "/" not in result:
        measure, semicolon, rest = result.partition(";")
        result = f"{measure.strip()}/{values['target']}{semicolon}{rest}"
    times = " ".join(str(read_times(count or "0")) for count in counts)
    if "result" not in values:
        return times if any(counts) else ""
    return f"{result}; {times}" if result and counts and ";" not in result else result
