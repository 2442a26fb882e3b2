"""Shortens names so that each keeps the words that tell it from the others.

Vietnamese names often begin alike: “Công đoàn cơ sở Trường Tiểu học Vĩnh Hải”.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from functools import lru_cache
from itertools import groupby

_ELLIPSIS = "…"
_MARKER = re.compile(r"(?:[^\w\s]+ |[0-9.]+\. )*")
"""The signs and the number before a name in a list."""
_WORDS_OF_A_PLACE = 2
_WORDS_OF_A_PERSON = 3
"""A unit is usually named after a place or a person."""


def cut_end(text: str, limit: int) -> str:
    """Cut a text to `limit` characters, of which the last is an ellipsis."""
    return text if len(text) <= limit else text[: limit - 1].rstrip() + _ELLIPSIS


def cut_middle(name: str, limit: int) -> str:
    """Shorten a name or a title that stands alone. It keeps its end and its last proper name."""
    _, words = _split_marker(name)
    positions = range(len(words))
    proper = [position for position in positions[1:] if words[position][:1].isupper()]
    kept = {*proper[-_WORDS_OF_A_PLACE:], *positions[-_WORDS_OF_A_PERSON:]}
    return _shorten(name, sorted(kept), limit)


def shorten_among(name: str, names: Iterable[str], limit: int) -> str:
    """Shorten one of the `names` as `shorten_each` does."""
    if len(name) <= limit:
        return name
    return _map_short_names(frozenset((name, *names)), limit)[name]


def shorten_each(names: Sequence[str], limit: int) -> tuple[str, ...]:
    """Shorten each name to `limit` characters. Names that would become equal get more room."""
    if all(len(name) <= limit for name in names):
        return tuple(names)
    short_names = _map_short_names(frozenset(names), limit)
    return tuple(short_names[name] for name in names)


@lru_cache(maxsize=64)  # every voter's ballot lists the same names
def _map_short_names(names: frozenset[str], limit: int) -> dict[str, str]:
    differences = _find_differences(names)
    short_names: dict[str, str] = {}
    pending = list(names)
    while pending:
        short_names |= {name: _shorten(name, differences[name], limit) for name in pending}
        uses = Counter(short_names.values())
        pending = [name for name in names if uses[short_names[name]] > 1]
        limit += 1
    return short_names


def _split_marker(name: str) -> tuple[str, tuple[str, ...]]:
    """Split a name into its signs or number, and its words."""
    bare_name = _MARKER.sub("", name, count=1)
    return name.removesuffix(bare_name), tuple(bare_name.split(" "))


def _find_differences(names: Collection[str]) -> dict[str, list[int]]:
    """For each name, list the positions of the words at which it first differs from another."""
    words_of = {name: _split_marker(name)[1] for name in names}
    next_words = defaultdict[tuple[str, ...], set[str]](set)
    for words in words_of.values():
        for position, word in enumerate((*words, "")):
            next_words[words[:position]].add(word)

    differences = {}
    for name, words in words_of.items():
        forks = (end for end in range(len(words) + 1) if len(next_words[words[:end]]) > 1)
        # A name with which another one begins must show where it ends.
        differences[name] = [min(fork, len(words) - 1) for fork in forks]
    return differences


def _shorten(name: str, differences: Sequence[int], limit: int) -> str:
    """Cut a name's end if that spares the words that differ; otherwise leave out other words."""
    marker, words = _split_marker(name)
    last = max(differences, default=0)
    needed = marker + " ".join(words[: last + _WORDS_OF_A_PLACE])
    if len(name) <= limit or len(needed) < limit or not differences:
        return cut_end(name, limit)

    room = limit - len(marker)
    kept: list[int] = []
    for position in _rank_words(len(words), differences):
        if len(_join_kept_words(words, [*kept, position])) > room:
            break
        kept.append(position)
    if not kept:
        return marker + _ELLIPSIS + words[last][-max(room - 1, 1) :]
    return marker + _join_kept_words(words, kept)


def _rank_words(count: int, differences: Sequence[int]) -> list[int]:
    """Order a name's positions by importance: what differs, the words next to it, the start."""
    last = differences[-1]
    place = range(min(last, count - _WORDS_OF_A_PLACE), last + _WORDS_OF_A_PERSON)
    following = [position + 1 for position in differences]
    ranked = dict.fromkeys([*reversed(differences), *place, *following, *range(count)])
    return [position for position in ranked if 0 <= position < count]


def _join_kept_words(words: Sequence[str], kept: Collection[int]) -> str:
    """Join the words at the `kept` positions, with an ellipsis for each gap."""
    text = ""
    for is_kept, positions in groupby(range(len(words)), key=lambda position: position in kept):
        text += "".join(f" {words[position]}" for position in positions) if is_kept else _ELLIPSIS
    return text.lstrip()
