"""Derive from a cluster's names the parts by which people call a unit: “Tân Phú”, “Hilltop”."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple
from unicodedata import normalize

from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.normalization import Words, split_words
from models.shared.text import fold_text, is_syllable

Names = tuple[tuple[int, str, str], ...]
"""Each unit's id, name and short name."""
_MOST_NAMESAKES = 3
"""A part that more units have, such as their province, names none of them."""
_MARKS = re.compile("[\u0300-\u036f]")
_MIN_WORDS_OF_SHORTENED = 2


class NamePart(NamedTuple):
    """Some words of a name as they are written there, and the units whose names have them."""

    words: Words
    unit_ids: tuple[int, ...]

    def is_meant_by(self, typed: str, *, begins_text: bool) -> bool:
        """Say whether words that are the same without diacritics are this name.

        Diacritics must agree where they were typed. A single syllable, or an everyday phrase such
        as “Thống Nhất”, is a name only with its capitals.
        """
        typed_words = _split_name(typed)
        if len(typed_words) != len(self.words):
            return False
        pairs = list(zip(typed_words, self.words, strict=True))
        if any(not x.isascii() and _list_marks(x) != _list_marks(y) for x, y in pairs):
            return False
        is_distinct = len(self.words) > 1 or _is_english_name(self.words[0])
        if is_distinct and not load_matcher().has_phrase(split_words(typed)):
            return True
        capitals = [x[0].isupper() for x, y in pairs[begins_text:] if y[0].isupper()]
        return bool(capitals) and all(capitals)


@lru_cache(maxsize=64)
def map_name_parts(units: Names) -> dict[str, NamePart]:
    """Map each distinctive part of a name, without diacritics, to its spelling and its units."""
    names = {(unit_id, _split_name(name)) for unit_id, *both in units for name in both}
    stems = _drop_common_endings(names)
    beginnings = Counter(
        beginning
        for _, beginning in {
            (unit_id, _fold(words[:length]))
            for unit_id, words in names
            for length in range(1, len(words) + 1)
        }
    )
    owners: dict[str, set[int]] = defaultdict(set)
    spellings: dict[str, Words] = {}
    parts = [
        (unit_id, part)
        for unit_id, words in sorted(names | stems)
        for part in (*_list_parts(words, beginnings), *_list_english_parts(words))
    ]
    for unit_id, part in (*parts, *sorted(stems)):
        owners[_fold(part)].add(unit_id)
        spellings.setdefault(_fold(part), part)

    # “Mỹ An” is all that one unit is called, so no answer to “which one?” could say more.
    whole = [(unit_id, _fold(words)) for unit_id, words in names | stems]
    for key, unit_ids in owners.items():
        owners[key] = {unit_id for unit_id, name in whole if name == key} or unit_ids

    most = min(_MOST_NAMESAKES, len(units) - 1)
    return {
        key: NamePart(spellings[key], tuple(sorted(unit_ids)))
        for key, unit_ids in owners.items()
        if len(unit_ids) <= most and not key.isdecimal()
    }


def _drop_common_endings(names: set[tuple[int, Words]]) -> set[tuple[int, Words]]:
    """Return the names without an ending that most units share: “Commune”, “tỉnh Thanh Hóa”."""
    owners: dict[Words, set[int]] = defaultdict(set)
    for unit_id, words in names:
        for start in range(1, len(words)):
            # The last syllable of “Đông Sơn” and “Nam Sơn” is no word of its own.
            if len(words) > start + 1 or not is_syllable(_fold(words[start:])):
                owners[words[start:]].add(unit_id)

    half = len({unit_id for unit_id, _ in names}) / 2
    common = {ending for ending, unit_ids in owners.items() if len(unit_ids) > half}
    return {
        (unit_id, words[:stop])
        for unit_id, words in names
        for stop in range(1, len(words))
        if words[stop:] in common
    }


def _list_english_parts(words: Words) -> Iterator[Words]:
    """Yield the beginnings of an English name's own words, which come first or after “of”."""
    starts = [index for index, word in enumerate(words, 1) if word.lower() in ("of", "the")]
    own = words[max(starts, default=0) :]
    if own and _is_english_name(own[0]):
        yield from (own[:length] for length in range(1, len(own) + 1))


def _is_english_name(word: str) -> bool:
    return word.isascii() and word.istitle() and not is_syllable(word.lower())


def _list_parts(words: Words, beginnings: Counter[str]) -> Iterator[Words]:
    """Yield what follows a beginning that other units share, and a proper name at the end."""
    for start in range(1, len(words)):
        rest = words[start:]
        is_proper = len(rest) > 1 and not any(word[0].islower() for word in rest)
        # A small letter continues a word: “Bảo hiểm” and “Bảo tàng” share no beginning.
        follows_shared = beginnings[_fold(words[:start])] > 1 and not rest[0][0].islower()
        if not (is_proper or follows_shared):
            continue
        # “trường Tân Phú” leaves out the middle of “Trường THCS Tân Phú”.
        yield from ((*words[:length], *rest) for length in range(start))
        if len(rest) > _MIN_WORDS_OF_SHORTENED and (follows_shared or rest[-1].isdecimal()):
            shorter = (rest[:length] for length in range(_MIN_WORDS_OF_SHORTENED, len(rest)))
            yield from (part for part in shorter if not part[0].isupper() or len(part[0]) == 1)


def _split_name(name: str) -> Words:
    return tuple(re.findall(r"[^\W_]+", normalize("NFC", name)))


def _fold(words: Words) -> str:
    return fold_text(" ".join(words))


def _list_marks(word: str) -> list[str]:
    """List a word's diacritics in an order that is the same for “hoà” and “hòa”."""
    return sorted(_MARKS.findall(normalize("NFD", word)))
