"""The fields in an item's card on the page: a result, and its target."""

import re
from collections.abc import Mapping

from handlers.criteria.kinds.view import get_target
from handlers.scoring.sheets.item_hints_view import KnownTarget
from handlers.toolkit.grid import write_number
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import InputField, to_plain_text
from models.criteria.rules.answers import PERCENT, says_not_assigned
from models.criteria.rules.kinds import MEASURED
from models.criteria.rules.partial_answers import lacks_target
from models.scoring.queries.sheets.sheet import ItemState
from models.shared.refusals import UnknownButton

_RESULT, _TARGET = "result-", "target-"
"""A key ends in the version that was on screen, which thus comes back with the values."""
_RESULT_KEY = re.compile(rf"{_RESULT}([0-9]{{1,9}})")


def list_item_fields(
    state: ItemState, known: KnownTarget | None, t: Translator
) -> tuple[InputField, ...]:
    """Return the fields of an item whose result is no usual percentage; else none."""
    item = state.item
    if item.kind not in MEASURED or (item.unit == PERCENT and get_target(state)):
        return ()
    actual = state.answer.actual if state.answer else None
    result = InputField(
        f"{_RESULT}{state.version}",
        to_plain_text(t("Result")),
        kind="amount",
        value=write_number(actual, t),
        needed=True,
    )
    if not lacks_target(item, state.target):
        return (result,)
    value = write_number(known.value if known else None, t)
    target = InputField(
        f"{_TARGET}{state.version}", to_plain_text(t("Target")), kind="amount", value=value
    )
    return result, target


def read_item_fields(filled: Mapping[str, str]) -> tuple[str, int]:
    """Return the answer as it would be typed, and the version for which it was entered."""
    version = next((match[1] for match in map(_RESULT_KEY.fullmatch, filled) if match), None)
    if version is None:
        raise UnknownButton
    result = filled[_RESULT + version]
    target = filled.get(_TARGET + version)
    is_whole = not target or "/" in result or says_not_assigned(result)
    return result if is_whole else f"{result}/{target}", int(version)
