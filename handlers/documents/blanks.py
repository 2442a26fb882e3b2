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


def _count(part: Any) -> int:
    if isinstance(part, str):
        return len(_DOTS.findall(part))
    if isinstance(part, dict):
        return 1 if part.get("block") == "blank" else sum(map(_count, part.values()))
    return sum(map(_count, part)) if isinstance(part, list | tuple) else 0
