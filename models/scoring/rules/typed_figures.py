"""Read figures that are typed for several items at once: `46, 30, 18` and `1: 46, 2: 30`.

A comma without a space after it is a decimal comma, so `8,5` is one figure.
"""

import re

_LONGEST = 2000
_FIGURE = r"[0-9]{1,6}(?:[.,][0-9]{1,2})?%?"
_SEPARATOR = r"(?:\s*;\s*|\s*,\s+|\s+)"
_KEY = r"(?:[A-Za-z]{1,4}\.)?[0-9]{1,4}(?:\.[0-9]{1,3}){0,3}(?:\.?[a-zđ])?"
_PAIR = rf"({_KEY}) ?: ?({_FIGURE})"
_FIGURE_LIST = re.compile(rf"{_FIGURE}(?:{_SEPARATOR}{_FIGURE})+")
_PAIR_LIST = re.compile(rf"{_PAIR}(?:{_SEPARATOR}{_PAIR})*")
_CLOCK_TIME = re.compile(r"(?<![\w.])[0-9]{1,2}:[0-9]{2}")


def split_figure_list(text: str) -> list[str]:
    """Return the figures of a text that has two or more and nothing else; otherwise none."""
    listed = _strip_ending(text)
    return re.split(_SEPARATOR, listed) if _FIGURE_LIST.fullmatch(listed) else []


def rewrite_colon_pairs(text: str) -> str:
    """Return `1: 46, 2: 30` as the lines `1=46` and `2=30`, and any other text unchanged.

    `10:30` is no pair, since it may be a time.
    """
    listed = _strip_ending(text)
    if not _PAIR_LIST.fullmatch(listed) or _CLOCK_TIME.search(listed):
        return text
    return "\n".join(f"{key}={figure}" for key, figure in re.findall(_PAIR, listed))


def _strip_ending(text: str) -> str:
    """Return a text without its closing punctuation; nothing of one that is too long for a list."""
    return text.strip().rstrip(".,;") if len(text) <= _LONGEST else ""
