"""Tell English from Vietnamese, which may lack its diacritics or hold raw Telex keys."""

import json
import re
from functools import cache
from itertools import pairwise
from pathlib import Path

from handlers.toolkit.grammar.english_times import FULL_DAYS
from handlers.toolkit.grammar.normalization import split_words
from models.shared.text import allow_bare_letters, fold_text, is_syllable

LANGUAGE_MODEL = Path(__file__).with_suffix(".model")
"""`make intents` writes it."""
_VIETNAMESE = -5
"""It weighs more, because Vietnamese borrows English words, and its models know those."""
_MAYBE_TELEX = -1
_ENOUGH = 2
_WORD = re.compile(r"(?<![\w.])[^\W\d_]{2,}(?!\w|\.[0-9])")
_DICTATING = re.compile(allow_bare_letters("(?:thông báo|nhắc|biểu quyết|lấy ý kiến) "))
"""The orders that take free text. Other words with a capital may begin a unit's name."""
_IN_BOTH = frozenset({*FULL_DAYS, "cos"})
"""Short forms that show no language: in Telex, “cos” is “có”."""


@cache
def load_english_words() -> dict[str, int]:
    """Return the words of the English examples, each with the log odds that it is English."""
    weights: dict[str, int] = json.loads(LANGUAGE_MODEL.read_bytes())
    return weights


def drop_apostrophes(text: str) -> str:
    """Write “don't” as “dont”, as many people do."""
    return text.replace("'", "").replace("’", "")


def list_telling_words(text: str) -> list[str]:
    """List the words that show a text's language, in lower case: no names, codes or letters."""
    words = _WORD.findall(drop_apostrophes(text))
    telling = words[:1]
    for before, word in pairwise(words):
        continues_name = before.istitle() and not before.isascii() and is_syllable(fold_text(word))
        if not (word.istitle() or continues_name):
            telling.append(word)
    return [word.lower() for word in telling]


def is_english(text: str) -> bool:
    """Say whether a request is worded in English. A Vietnamese order may dictate English."""
    if _DICTATING.match(text.lower()):
        return False

    order = list_telling_words(text.partition(": ")[0])
    begins_in_vietnamese = text[:1].islower() and not "".join(order[:1]).isascii()
    if begins_in_vietnamese or sum(map(_weigh_word, order)) < 0:
        return False
    return sum(map(_weigh_word, list_telling_words(text))) >= _ENOUGH


def _weigh_word(word: str) -> int:
    if not word.isascii():
        return _VIETNAMESE
    if word in _IN_BOTH:
        return 0
    if word in load_english_words():
        return load_english_words()[word]
    if all(map(is_syllable, split_words(word))):
        return _VIETNAMESE
    return _MAYBE_TELEX if all(map(is_syllable, split_words(word, known=()))) else 0
