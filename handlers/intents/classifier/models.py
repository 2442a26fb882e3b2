"""Load the trained models, and ask them for a sentence's intent, free text and second request.

English sentences have small models of their own, and only this module chooses between them.
"""

import math
from collections.abc import Sequence
from enum import StrEnum
from functools import cache
from itertools import groupby
from mmap import ACCESS_READ, mmap
from operator import add
from pathlib import Path
from threading import Lock

from handlers.intents.classifier import english_features as english
from handlers.intents.classifier.features import (
    describe_halves,
    describe_sentence,
    describe_words,
    list_words,
)
from handlers.intents.classifier.network import Guess, Network
from handlers.intents.definitions import load_intents
from handlers.toolkit.grammar.sentence import BREAKS, Sentence

SECOND = "B-second"
"""The tag of the first word of a second request."""
ANSWER = "answer"
"""The label of a text that is meant for the open field, or else for nobody."""
PAIR = "two"
"""The label of a message with two requests."""
OWN_REMINDER, UNITS_REMINDER = "remind_me", "remind_later"
"""The labels of English requests for a reminder at a given time."""
SURE = 0.8
"""The probability from which a reading is served; below it, the bot offers choices."""
_UNLIKELY = 0.02
_DOUBTFUL = 0.2
_LINKS = frozenset({"and", "also", "then", "plus"})


class FreeTextKind(StrEnum):
    """A kind of free text in a command."""

    TEXT = "text"
    PLACE = "place"
    NAME = "name"
    TITLE = "title"


class Tagger:
    """A conditional random field that tags the words of a sentence."""

    def __init__(self, path: Path) -> None:
        import pycrfsuite  # late, to keep start-up short

        # The library reads from these bytes without copying them. It takes no mapped file.
        self._weights = path.read_bytes()
        self._tagger = pycrfsuite.Tagger()
        self._lock = Lock()
        self._tagger.open_inmemory(self._weights)

    def tag(self, words: Sequence[Sequence[str]]) -> list[str]:
        """Return the likeliest tags of a sentence's words."""
        with self._lock:
            return list(self._tagger.tag(words))

    def weigh_tag(self, words: Sequence[Sequence[str]], tag: str) -> list[float]:
        """Return for each word the probability that it has this tag."""
        with self._lock:
            self._tagger.set(words)
            return [self._tagger.marginal(tag, index) for index in range(len(words))]


def locate_model(name: str) -> Path:
    """Return the file of one of the models."""
    return Path(__file__).with_name(f"{name}.model")


@cache
def _load_network(name: str) -> Network:
    with locate_model(name).open("rb") as file:
        return Network.from_bytes(mmap(file.fileno(), 0, access=ACCESS_READ))


@cache
def _load_tagger(name: str) -> Tagger:
    return Tagger(locate_model(name))


def classify(sentence: Sentence, context: str = "") -> list[Guess]:
    """Rank the labels of a sentence. `context` is the last question, or the kind of open field."""
    if sentence.is_english:
        return _load_network("english_intents").rank(english.describe_sentence(sentence, context))

    network = _load_network("intents")
    words = [word for word in list_words(sentence) if word not in BREAKS]
    if 2 * sum(map(network.knows, words)) < len(words):  # it would only guess
        return [Guess(ANSWER, 1.0)]
    return network.rank(describe_sentence(sentence, context))


def is_familiar(words: str) -> bool:
    """Say whether several training examples have a word, or two in a row, without diacritics."""
    return _load_network("intents").knows(words)


def find_parts(sentence: Sentence, intent: str) -> dict[FreeTextKind, list[range]]:
    """Return the runs of tokens of each kind of free text in a command."""
    if sentence.is_english:
        tagger = _load_tagger("english_parts")
        words = english.describe_words(sentence, intent)
    else:
        tagger = _load_tagger("parts")
        words = describe_words(sentence, intent)

    tags = tagger.tag(words)
    if not any(tag.endswith(FreeTextKind.TEXT) for tag in tags):
        # A doubtful reason is shown on the confirmation, while a dropped one goes unnoticed.
        by_tag = (tagger.weigh_tag(words, f"{x}-{FreeTextKind.TEXT}") for x in "BI")
        weights = map(add, *by_tag, strict=True)
        tags = [
            f"I-{FreeTextKind.TEXT}" if x > _DOUBTFUL else tag
            for tag, x in zip(tags, weights, strict=True)
        ]
    parts: dict[FreeTextKind, list[range]] = {}
    start = 0
    for name, run in groupby(tag.partition("-")[2] for tag in tags):
        stop = start + len(list(run))
        if name:
            parts.setdefault(FreeTextKind(name), []).append(range(start, stop))
        start = stop
    return parts


def find_joint(sentence: Sentence) -> tuple[int, float]:
    """Return the token with which a second request would begin, and the probability that one does.

    The tagger finds the place well; whether both halves ask for something takes all their words.
    """
    if sentence.is_english:
        return _find_english_joint(sentence)

    weights = _load_tagger("joints").weigh_tag(describe_words(sentence), SECOND)
    joint = max(range(1, len(weights)), key=weights.__getitem__)
    tagged = min(sum(weights), 0.99)
    if tagged < _UNLIKELY:
        return joint, 0
    judged = dict(_load_network("pairs").rank(describe_halves(sentence, joint)))[PAIR]
    odds = math.sqrt(tagged / (1 - tagged) * judged / (1.001 - judged))
    return joint, odds / (1 + odds)


def _find_english_joint(sentence: Sentence) -> tuple[int, float]:
    """Find the first clause before which and from which on the words are clear requests.

    Without “and” or a question before it, a clause may only give the reason for the other one.
    """
    is_one_request = _weigh_request(sentence) >= SURE
    words = [token.word for token in sentence.tokens]
    for joint in range(2, len(words) - 1):
        is_linked = words[joint] in _LINKS or words[joint - 1] == "?"
        if is_linked or (words[joint - 1] in BREAKS and not is_one_request):
            halves = (sentence.cut(0, joint), sentence.cut(joint))
            if (likelihood := min(map(_weigh_request, halves))) >= SURE:
                return joint, likelihood
    return 1, 0


def _weigh_request(sentence: Sentence) -> float:
    label, probability = classify(sentence)[0]
    return probability if label in load_intents() else 0
