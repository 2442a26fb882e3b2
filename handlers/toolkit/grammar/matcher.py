"""Index short phrases: to correct typing slips by them, and to find the most similar ones.

Words, concepts and pairs of each are weighed by rarity (TF-IDF). An intent's score is the
mean of two cosines: to its nearest example, and to the centre of all its examples.
"""

import math
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import combinations, pairwise
from typing import NamedTuple

from handlers.toolkit.grammar.normalization import Words, drop_courtesies, split_words
from models.shared.text import is_syllable

Vector = dict[str, float]
Postings = dict[str, list[tuple[int, float]]]

PAIR_WEIGHT = 0.6
CONCEPT_WEIGHT = 2.0
CONCEPT_PAIR_WEIGHT = 0.9
FILLER_WEIGHT = 0.35
UNKNOWN_WEIGHT = 0.5
"""The weight of a word or pair that no example has; it lowers every score."""
_FILLERS = frozenset(
    split_words(
        "toi minh em anh chi cho cua la co khong duoc thi ma va voi de nay do cai mot cac nhung "
        "muon can xem vao roi the nao sao lam o ve ra xin phan ben gio bay dang se hay vay a an i "
        "me to of is are do does did can for in on at it this that want need would like let show "
        "see what how s "
    )
)
LONGEST_TERM = 4
LONGEST_JOINED = 32
"""The most letters that are cut into words: the longest name of a command in Telegram."""
SHORTLIST = 10
"""How many intents have their examples compared one by one."""
SHORTEST_CORRECTED = 3
"""The fewest letters of a corrected word; a shorter one is one slip from too many others."""


class Match(NamedTuple):
    """An intent with its score from 0 to 1, and the example that came nearest."""

    intent: str
    score: float
    example: Words


class Matcher:
    """An index of example phrases by intent."""

    def __init__(
        self, phrases: Mapping[str, Sequence[str]], concepts: Mapping[str, Sequence[str]]
    ) -> None:
        terms = [(name, split_words(text)) for name, texts in concepts.items() for text in texts]
        self._concepts: dict[Words, list[str]] = {}
        for name, term in terms:
            self._concepts.setdefault(term, []).append(name)
        self._intents = list(phrases)
        spelt = [(n, split_words(x)) for n, texts in enumerate(phrases.values()) for x in texts]
        self._examples = [(n, drop_courtesies(words)) for n, words in spelt]
        self._exact = {words: n for n, words in self._examples}
        self._counts = Counter(word for _, words in (*spelt, *terms) for word in words)
        self._pairs = Counter(pair for _, words in (*spelt, *terms) for pair in pairwise(words))
        self._neighbours = defaultdict(list)
        for word in self._counts:
            for shorter in _list_deletions(word):
                self._neighbours[shorter].append(word)

    @cached_property
    def _index(self) -> _Index:
        """What only `rank` needs."""
        examples = [(n, words, self._count_features(words)) for n, words in self._examples]
        return _Index(examples, len(self._intents))

    def split(self, text: str) -> Words:
        """Return the words of a text, however it was typed."""
        return split_words(text, self._counts)

    def separate_words(self, joined: str) -> Words:
        """Cut `ketqua` into known words that follow each other in examples; else leave it whole."""
        cuts: dict[int, Words] = {0: ()}
        for end in range(1, min(len(joined), LONGEST_JOINED) + 1):
            longer = ((*words, joined[start:end]) for start, words in cuts.items())
            known = [x for x in longer if self.has_phrase(x)]
            if known:
                cuts[end] = min(known, key=len)
        return cuts.get(len(joined), (joined,))

    def find_exact(self, words: Words) -> str:
        """Return the intent that has these very words as an example; empty if none has."""
        return self._intents[self._exact[words]] if words in self._exact else ""

    def begins_example(self, words: Words) -> bool:
        """Say whether some example is these words, or begins with them."""
        return any(example[: len(words)] == words for example in self._exact)

    def has_phrase(self, words: Words) -> bool:
        """Say whether some example or term has each word, and has it after the one before it."""
        are_known = all(word in self._counts for word in words)
        return are_known and all(pair in self._pairs for pair in pairwise(words))

    def correct(self, words: Words) -> Words:
        """Replace an unknown word by a known one that is one slip away and fits its neighbours."""
        corrected = list(words)
        for n, word in enumerate(words):
            if word in self._counts or len(word) < SHORTEST_CORRECTED or not word.isalpha():
                continue
            before, after = corrected[n - 1] if n else "", "".join(words[n + 1 : n + 2])
            fits = {
                near: self._pairs[before, near] + self._pairs[near, after]
                for shorter in _list_deletions(word)
                for near in self._neighbours.get(shorter, ())
            }
            best = max(sorted(fits), key=lambda x: (fits[x], self._counts[x]), default=word)
            if fits.get(best) or (len(word) > SHORTEST_CORRECTED and not is_syllable(word)):
                corrected[n] = best
        return tuple(corrected)

    def rank(self, words: Words) -> list[Match]:
        """Return the likeliest intents, the best first."""
        index = self._index
        exact = self._exact.get(words)
        query = index.weigh(self._count_features(words))
        centres = _multiply(query, index.by_centre, len(self._intents))
        likely = sorted(range(len(centres)), key=lambda n: (n != exact, -centres[n]))[:SHORTLIST]
        matches = []
        for n in likely:
            cosine, example = max(
                (_find_cosine(query, index.weigh(self._count_features(example))), example)
                for example in index.examples[n]
            )
            score = 1.0 if n == exact else (cosine + centres[n]) / 2
            matches.append(Match(self._intents[n], score, example))
        return sorted(matches, key=lambda match: -match.score)

    def _count_features(self, words: Words) -> Vector:
        words = tuple("0" if word.isdecimal() else word for word in words)
        concepts = sorted(set(self.list_concepts(words)))
        return {
            **{" ".join(x): PAIR_WEIGHT for x in pairwise(words) if not _FILLERS.issuperset(x)},
            **{word: FILLER_WEIGHT if word in _FILLERS else 1.0 for word in words},
            **{f"@{concept}": CONCEPT_WEIGHT for concept in concepts},
            **{f"@{a} @{b}": CONCEPT_PAIR_WEIGHT for a, b in combinations(concepts, 2)},
        }

    def list_concepts(self, words: Words) -> Iterator[str]:
        """Yield the concepts of the terms among the words; the longest term wins."""
        start = 0
        while start < len(words):
            terms = (words[start : start + n] for n in range(LONGEST_TERM, 0, -1))
            term = next((candidate for candidate in terms if candidate in self._concepts), ())
            yield from self._concepts.get(term, ())
            start += len(term) or 1


class _Index:
    """The rarity of each feature, and each intent's examples and centre, by the intent's number.

    The examples' own vectors would take megabytes, and a query needs few of them.
    """

    def __init__(self, examples: Sequence[tuple[int, Words, Vector]], intent_count: int) -> None:
        used = {(n, x) for n, _, features in examples for x in features}
        spread = Counter(feature for _, feature in used)
        self._rarity = {x: math.log(1 + intent_count / count) for x, count in spread.items()}
        self._unknown_rarity = math.log(1 + intent_count) * UNKNOWN_WEIGHT
        self.examples: list[list[Words]] = [[] for _ in range(intent_count)]
        counted: list[list[Vector]] = [[] for _ in range(intent_count)]
        for n, words, features in examples:
            self.examples[n].append(words)
            counted[n].append(features)
        self.by_centre = _invert(_find_centre(list(map(self.weigh, own))) for own in counted)

    def weigh(self, features: Vector) -> Vector:
        """Return the features as a vector of length 1, in which the rare ones count more."""
        rarity = self._rarity
        unknown = self._unknown_rarity
        return _normalise({x: weight * rarity.get(x, unknown) for x, weight in features.items()})


def _find_centre(vectors: Sequence[Vector]) -> Vector:
    """Return the centre of an intent's examples.

    The square root keeps a word that every example repeats from drowning the others.
    """
    sums: Vector = defaultdict(float)
    for vector in vectors:
        for feature, weight in vector.items():
            sums[feature] += weight
    return _normalise({feature: math.sqrt(weight) for feature, weight in sums.items()})


def _list_deletions(word: str) -> Iterator[str]:
    """Yield the word, and the word without each one of its letters.

    Two words are one slip apart if they have one of these in common.
    """
    yield word
    yield from (word[:n] + word[n + 1 :] for n in range(len(word)))


def _normalise(vector: Vector) -> Vector:
    length = math.hypot(*vector.values()) or 1.0
    return {feature: weight / length for feature, weight in vector.items()}


def _find_cosine(query: Vector, example: Vector) -> float:
    return sum(weight * example[feature] for feature, weight in query.items() if feature in example)


def _invert(vectors: Iterable[Vector]) -> Postings:
    postings = defaultdict(list)
    for n, vector in enumerate(vectors):
        for feature, weight in vector.items():
            postings[feature].append((n, weight))
    return dict(postings)


def _multiply(query: Vector, postings: Postings, size: int) -> list[float]:
    products = [0.0] * size
    for feature, weight in query.items():
        for n, other in postings.get(feature, ()):
            products[n] += weight * other
    return products
