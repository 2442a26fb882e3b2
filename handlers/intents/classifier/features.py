"""Describe a sentence to the models. Training and reading must agree: retrain after a change."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import pairwise

from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.normalization import Words
from handlers.toolkit.grammar.sentence import BREAKS, Sentence
from models.shared.text import fold_text, is_syllable

ELLIPTIC = 7
"""The most words in a sentence whose meaning depends on the last exchange."""
FIELDS = ("item", "field")
"""The contexts in which a text may be the answer to the open question."""
_ENDING = 5


def list_words(sentence: Sentence) -> Words:
    """Return one word for each token: without diacritics and typing slips, and 0 for a figure."""
    words = tuple(_fold_word(token.word) for token in sentence.tokens)
    is_odd = [
        token.value is None and word.isalpha() and not is_syllable(word)
        for token, word in zip(sentence.tokens, words, strict=True)
    ]
    if not any(is_odd):
        return words
    corrected = load_matcher().correct(words)
    return tuple(
        new if odd else old for old, new, odd in zip(words, corrected, is_odd, strict=True)
    )


@lru_cache(maxsize=8192)
def _fold_word(word: str) -> str:
    return "0" if word[0].isdigit() else fold_text(word)


def describe_sentence(sentence: Sentence, context: str) -> set[str]:
    """Return the features by which a sentence's intent is chosen."""
    words = tuple(word for word in list_words(sentence) if word not in BREAKS or word == ":")
    concepts = [f"@{concept}" for concept in load_matcher().list_concepts(words)]
    is_in_context = context in FIELDS or (context and len(words) <= ELLIPTIC)
    return {
        *words,
        *concepts,
        *(token.word for token in sentence.tokens if not token.word.isascii()),
        *map(" ".join, pairwise(("^", *words, "$"))),
        *map("~".join, zip(words, words[2:], strict=False)),
        *map("~".join, zip(words, words[3:], strict=False)),
        *map("".join, pairwise(concepts)),
        # After a polite run-up, the request stands at the end.
        *(f"${word}" for word in (*words[-_ENDING:], *concepts[-2:])),
        *(f"{context}>{word}" for word in ("", *words) if is_in_context),
        f"#{len(words).bit_length()}",
    }


def describe_halves(sentence: Sentence, joint: int) -> set[str]:
    """Return the features by which two requests are told from one with its run-up or reason."""
    around = ("^", "^", "^", *list_words(sentence), "$", "$", "$")[joint : joint + 7]
    return {
        *(f"<{feature}" for feature in describe_sentence(sentence.cut(0, joint), "")),
        *(f">{feature}" for feature in describe_sentence(sentence.cut(joint), "")),
        *_describe_window(around),
    }


def describe_words(sentence: Sentence, intent: str = "") -> list[list[str]]:
    """Return the features of each token, by which the parts of a sentence are told apart."""
    words = list_words(sentence)
    padded = ("^", "^", "^", *words, "$", "$", "$")
    described = []
    for index, token in enumerate(sentence.tokens):
        around = padded[index : index + 7]
        is_capital = sentence.text[token.start].isupper() and index > 0
        features = [*_describe_window(around), f"={token.word}", f"#{index.bit_length()}"]
        features += [f"{intent}:{name}" for name in ("", around[3], f"<{around[2]}") if intent]
        described.append([*features, "capital"] if is_capital else features)
    return described


def _describe_window(around: Sequence[str]) -> Iterator[str]:
    yield from (f"{place}:{word}" for place, word in enumerate(around))
    yield from (f"{place}:{a} {b}" for place, (a, b) in enumerate(pairwise(around)))
