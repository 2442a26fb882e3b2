"""Tables of handlers that also answer for a name which they do not hold.

Buttons, open questions and queued letters outlive the release that has named their handlers.
"""

import logging
from collections.abc import Callable, Mapping
from typing import Any

from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.refusals import UnknownButton

Handler = Callable[[Turn], Screen]
LetterWriter = Callable[[Turn, Mapping[str, Any]], Screen | None]

_LOG = logging.getLogger("thidua")


class HandlerTable(dict[str, Handler]):
    """Handlers by their routes' names. Looking up an unknown name raises UnknownButton."""

    def __missing__(self, name: str) -> Handler:
        raise UnknownButton


class LetterTable(dict[str, LetterWriter]):
    """Writers by their letters' kinds. A letter of an unknown kind is logged and dropped."""

    def __missing__(self, kind: str) -> LetterWriter:
        log_unknown_letter(kind)
        return _write_nothing


def log_unknown_letter(kind: str) -> None:
    """Log that a queued letter or post is dropped, because nothing can write its kind."""
    _LOG.warning("dropped a letter of the unknown kind %s", kind)


def _write_nothing(_turn: Turn, _params: Mapping[str, Any]) -> None:
    return None
