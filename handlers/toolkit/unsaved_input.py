"""What a route declares about input that awaits confirmation; `bot/turns` enforces it."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, Concatenate

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from handlers.toolkit.turn import Turn

ORDER_PART = "order"
"""The part that all typed orders share, so that a newer one replaces the one that was read back."""
FILE_PART = "file:"
"""How the part of a received file begins. It waits until she files it, or presses its own “no”."""


class Work(StrEnum):
    """What is confirmed or handed in as a whole, and so must not leave any input behind."""

    SHEET = "sheet"
    APPRAISAL = "appraisal"
    ALL_APPRAISALS = "all_appraisals"
    """Several sheets at once. Its route names none, so the input for any appraisal holds it up."""
    CROSS_SCORES = "cross_scores"


@dataclass(frozen=True, slots=True)
class UnsavedInput:
    """The input that a screen holds."""

    name: Markup
    """What a sentence calls it: “the answer for I.5”."""
    parts: Mapping[str, int] = field(default_factory=dict)
    """What it would change, each with its present version. Newer input for them replaces it."""
    work: Work | None = None
    is_file: bool = False
    ends_at_field: bool = False
    """Whatever the screen's own field accepts has saved or replaced it."""
    work_ids: tuple[int, ...] = ()
    """The sheets or tasks whose conclusion it holds up. Their routes take this id first."""
    is_kept: bool = True
    """False if it is only right at this moment. Once it has left the screen, it is dropped."""
    drop_parts: Callable[[Collection[str]], dict[str, Any]] | None = None
    """Returns what its screen keeps without these parts. None if it is only saved as a whole."""
    source: str = ""
    """Where a filled table came from. She is told if one from another source replaces it."""


Describer = Callable[Concatenate[Turn, ...], UnsavedInput | None]
"""Takes a route's leading arguments; returns None if the screen holds nothing that can be saved."""


def describe_text(text: str, t: Translator) -> UnsavedInput | None:
    """Describe a text that its field has read back; None if it is empty."""
    if not text:
        return None
    return UnsavedInput(t("the text “%(text)s”", text=to_plain_text(text)), ends_at_field=True)


def describe_order(name: Markup) -> UnsavedInput:
    """Describe a typed order that is read back, and that no later button may bring back."""
    return UnsavedInput(name, parts={ORDER_PART: 0}, ends_at_field=True, is_kept=False)


def describe_kept_text(*keys: str) -> Describer:
    """Return the describer of a screen that keeps what was typed under these keys."""

    def describe(turn: Turn) -> UnsavedInput | None:
        texts = (turn.get_kept_text(key) for key in keys)
        return describe_text(", ".join(filter(None, texts)), turn.t)

    return describe
