"""Count what is left to be written in by hand in a drafted paper."""

import re
from typing import Any

from handlers.toolkit.screen import File

_DOTS = re.compile(r"…{2,}|\.{6,}")


def count_dotted_blanks(file: File) -> int:
    """Return how many dotted places a file's wording has, apart from the optional ones."""
    optional: int = file.wording["data"].get("optional_blanks", 0) if file.wording else 0
    return _count(file.wording) - optional


def shorten_dots(text: str) -> str:
    """Return quoted text in which a writer's long ellipsis does not look like a gap."""
    return _DOTS.sub("…", text)


def _count(wording: Any) -> int:
    blanks = 0
    texts = []
    parts = [wording]
    while parts:
        part = parts.pop()
        if isinstance(part, str):
            texts.append(part)
        elif isinstance(part, dict) and part.get("block") == "blank":
            blanks += 1
        elif isinstance(part, dict):
            parts += part.values()
        elif isinstance(part, list | tuple):
            parts += part
    # One search for all: a large score table has tens of thousands of cells.
    return blanks + len(_DOTS.findall("\n".join(texts)))
